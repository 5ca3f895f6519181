/** Account gas: senders with none, too little, enough, and exempt ones, in transactions that end in every way. */
import { Chance } from '@bcos-ts/fixtures/evm-adapter/programs/generator'
import { runnerData } from '@bcos-ts/fixtures/node/call-runner'
import { deployer } from '@bcos-ts/fixtures/node/memory-chain'
import { BORDER_NUMBERS } from '@bcos-ts/fixtures/precompiled/model/programs'
import type { Receipt } from '@bcos-ts/protocol'
import type { AbiValue } from '@bcos-ts/protocol/abi'
import { callData, type NamedAccount, namedAccounts, native } from './calls.ts'
import { BLOCK_SIZE } from './reference-node.ts'
import type { PlannedTransaction, Scene } from './scene.ts'
import type { SceneInit } from './scenes.ts'

const SYSTEM = native(0x1000)
const TABLES = native(0x1001)
const PERMISSION = native(0x1005)
const LIFE = native(0x1007)
const GOVERNANCE = native(0x1008)
const CHARGING = native(0x1009)

/** The member of the committee and the charger pay nothing. */
const ACCOUNTS = ['member', 'charger', 'rich', 'poor', 'tiny', 'empty', 'frozen', 'nobody']

/** Contracts by how a call of them ends. The last one clears and fills a slot in turn. */
const CODES: Readonly<Record<string, string>> = {
  good: '00',
  returns: '60206000f3',
  reverts: '60206000fd',
  'bad instruction': 'fe',
  'bad jump': '600056',
  'empty stack': '50',
  'full stack': '5b5a600056',
  'out of gas': '5b600056',
  'return data that is not there': '6020600060003e',
  destroys: '33ff',
  flips: '600054156000550000',
}

const AMOUNTS = [0n, 1n, 485n, 21_000n, 21_272n, 30_000n, 53_000n, 1_000_000n, 10n ** 12n]

export class GasScene implements Scene {
  readonly #init: SceneInit
  readonly #chance: Chance
  readonly #accounts: readonly NamedAccount[]
  readonly #contracts: string[] = []
  #number = 0
  readonly #blocks: number

  constructor(init: SceneInit, blocks: number) {
    this.#init = init
    this.#blocks = blocks
    this.#chance = new Chance(init.seed)
    this.#accounts = namedAccounts(init.suite, ACCOUNTS)
  }

  next(last: readonly Receipt[]): readonly PlannedTransaction[] | undefined {
    this.#number += 1
    if (this.#number === 1) return this.#deployments()
    if (this.#number === 2) {
      for (const { contractAddress } of last) this.#contracts.push(contractAddress)
      this.#contracts.length = Object.keys(CODES).length
      return this.#offices()
    }
    if (this.#number === 3) return this.#gifts()
    if (this.#number > this.#blocks) return undefined
    return Array.from({ length: BLOCK_SIZE }, () => this.#transaction())
  }

  #deployments(): readonly PlannedTransaction[] {
    return Object.entries(CODES).map(([name, code]) => ({
      label: name,
      to: undefined,
      data: deployer(code),
      signer: this.#account('member').keys,
    }))
  }

  #offices(): readonly PlannedTransaction[] {
    return [
      this.#by('member', GOVERNANCE, 'grantCommitteeMember(address)', this.#address('member')),
      this.#by('member', CHARGING, 'grantCharger(address)', this.#address('charger')),
    ]
  }

  #gifts(): readonly PlannedTransaction[] {
    const gifts = { rich: 10n ** 15n, poor: 500_000n, tiny: 485n, frozen: 10n ** 9n }
    return [
      ...Object.entries(gifts).map(([name, amount]) =>
        this.#by('charger', CHARGING, 'charge(address,uint256)', this.#address(name), amount),
      ),
      this.#by('member', GOVERNANCE, 'freezeAccount(address)', this.#address('frozen')),
      this.#by('member', SYSTEM, 'setValueByKey(string,string)', 'enable_charge_mgr', 'on'),
    ]
  }

  #transaction(): PlannedTransaction {
    const chance = this.#chance
    const draw = chance.below(20)
    if (draw === 0) return this.#change()
    if (draw === 1) return this.#undoneChange()
    if (draw === 2) return this.#office()
    if (draw === 3) {
      const who = chance.of(['member', 'charger', 'rich', 'nobody'])
      return this.#by(who, CHARGING, 'queryRemainGas(address)', this.#anybody())
    }
    return this.#operation(chance.of(ACCOUNTS))
  }

  /** Any transaction at all. */
  #operation(who: string): PlannedTransaction {
    const chance = this.#chance
    const { keys: signer } = this.#account(who)
    const gas = chance.of([0n, 1000n, 300_000_000n, 2n ** 250n])
    const filled = (length: number): Uint8Array => new Uint8Array(length).fill(chance.below(2))
    const draw = chance.below(12)
    if (draw < 6) {
      const index = chance.below(this.#contracts.length)
      const data = filled(4 + chance.below(40))
      const label = `${who}: calls ${Object.keys(CODES)[index]} with ${data.length} × ${data[0]}, gas ${gas}`
      return { label, to: this.#contracts[index], data, signer, gas }
    }
    if (draw < 8) {
      // Of which some cost more than a transaction may.
      const data = chance.oneIn(4) ? filled(1000 + chance.below(4000)) : filled(chance.below(60))
      const value = BigInt(chance.below(2))
      const label = `${who}: deploys ${data.length} × ${data[0]}, value ${value}`
      return { label, to: undefined, data, signer, gas, value }
    }
    if (draw < 10) {
      const [to, data] = [native(1 + chance.below(9)), filled(4 + chance.below(200))]
      const label = `${who}: calls ${Number(`0x${to}`)} with ${data.length} × ${data[0]}`
      return { label, to, data, signer, gas }
    }
    if (draw === 10) {
      return this.#by(
        who,
        TABLES,
        'createTable(string,string,string)',
        `t${chance.below(9)}`,
        'k',
        'a',
      )
    }
    return this.#by(who, 'ab'.repeat(20), 'nobody(uint256)', 1n)
  }

  #amount(): bigint {
    const chance = this.#chance
    return chance.oneIn(4) ? BigInt.asUintN(256, chance.of(BORDER_NUMBERS)) : chance.of(AMOUNTS)
  }

  #change(): PlannedTransaction {
    const chance = this.#chance
    const who = chance.oneIn(6) ? 'rich' : 'charger'
    const name = chance.of(['charge', 'deduct'])
    return this.#by(who, CHARGING, `${name}(address,uint256)`, this.#anybody(), this.#amount())
  }

  /** In an inner call that is undone, after which the contract goes on or is undone itself. */
  #undoneChange(): PlannedTransaction {
    const chance = this.#chance
    const { suite, runner } = this.#init
    const signature = `${chance.of(['charge', 'deduct'])}(address,uint256)`
    const values = [this.#anybody(), this.#amount()]
    const change = { to: CHARGING, data: callData(suite, signature, values) }
    const ask = {
      to: CHARGING,
      data: callData(suite, 'queryRemainGas(address)', [values[0] ?? '']),
    }
    const inner = { to: runner, data: runnerData([change, ask], 'revert') }
    const isUndone = chance.oneIn(2)
    return {
      label: `charger: run${isUndone ? '+undo' : ''}{ run+undo{ ${signature} ${values.join(' ')} } }`,
      to: runner,
      data: runnerData([inner, ask], isUndone ? 'revert' : 'stay'),
      signer: this.#account('charger').keys,
    }
  }

  /** What decides about everybody's transactions. */
  #office(): PlannedTransaction {
    const chance = this.#chance
    const contract = `0x${chance.of(this.#contracts)}`
    const draw = chance.below(10)
    if (draw === 6) {
      const name = chance.oneIn(3) ? 'grantOperator' : 'revokeOperator'
      return this.#by('member', GOVERNANCE, `${name}(address)`, this.#address('rich'))
    }
    if (draw > 6) {
      const name = chance.oneIn(2) ? 'grantWrite' : 'revokeWrite'
      const user = this.#address(chance.of(['rich', 'poor']))
      return this.#by('member', PERMISSION, `${name}(address,address)`, contract, user)
    }
    if (draw === 0) {
      const limit = chance.of(['100000', '200000', '300000000', '300000000'])
      return this.#by('member', SYSTEM, 'setValueByKey(string,string)', 'tx_gas_limit', limit)
    }
    if (draw === 1) return this.#by('member', LIFE, 'freeze(address)', contract)
    if (draw < 4) return this.#by('member', LIFE, 'unfreeze(address)', contract)
    const name = draw === 4 ? 'freezeAccount' : 'unfreezeAccount'
    return this.#by('member', GOVERNANCE, `${name}(address)`, this.#address('frozen'))
  }

  #anybody(): string {
    return this.#address(this.#chance.of(ACCOUNTS))
  }

  #account(name: string): NamedAccount {
    const account = this.#accounts.find((one) => one.name === name)
    if (account === undefined) throw new Error(`nobody is called ${name}`)
    return account
  }

  #address(name: string): string {
    return `0x${this.#account(name).address}`
  }

  #by(
    who: string,
    to: string,
    signature: string,
    ...values: readonly AbiValue[]
  ): PlannedTransaction {
    return {
      label: `${who}: 0x${to.replace(/^0+/, '')}.${signature} ${values.join(' ')}`,
      to,
      data: callData(this.#init.suite, signature, values),
      signer: this.#account(who).keys,
    }
  }
}
