/** Random calls of all native contracts by several accounts, with arguments that mostly mean something. */
import { keccak256, sm3 } from '@bcos-ts/crypto'
import { Chance } from '@bcos-ts/fixtures/evm-adapter/programs/generator'
import { type RunnerCall, runnerData } from '@bcos-ts/fixtures/node/call-runner'
import { BORDER_NUMBERS } from '@bcos-ts/fixtures/precompiled/model/programs'
import { builtInContracts, type NativeFunction } from '@bcos-ts/precompiled/internal'
import type { Address, Receipt } from '@bcos-ts/protocol'
import type { AbiValue } from '@bcos-ts/protocol/abi'
import { callData, type NamedAccount, namedAccounts, native } from './calls.ts'
import { BLOCK_SIZE } from './reference-node.ts'
import type { PlannedTransaction, Scene } from './scene.ts'
import type { SceneInit } from './scenes.ts'

/** Functions that answer with the place of a source file, or need a library of their own. */
const LEFT_OUT = new Set(['rotateWorkingSealer', 'curve25519VRFVerify'])
/** Contracts of table objects have a scene of their own. */
const CONTRACTS = [
  0x1000, 0x1003, 0x1004, 0x1005, 0x1006, 0x1007, 0x1008, 0x1008, 0x1008, 0x1009, 0x5002, 0x5006,
]
const ACCOUNTS = ['ann', 'bob', 'cat', 'dan', 'eve']
/** Calls that name nobody are executed at any time by the reference, also before those that stand before them. */
const DAG_TRANSFER = 0x5002
const NOBODY = 'ab'.repeat(20)

/** A chain accepts them as its gas limit, which no loop then ever reaches. */
const HUGE_NUMBERS = ['9007199254740993', '9223372036854775807']
const NUMBERS_AS_TEXT = [
  '',
  '0',
  '1',
  '2',
  '3',
  '-1',
  '99999',
  '100000',
  '300000000',
  '+300000000',
  '0300000000',
  '4294966',
  '4294967',
  ...HUGE_NUMBERS,
  '9223372036854775808',
  'off',
  'on ',
  'x',
]

/**
 * Other values would change how many transactions a block has, charge accounts that have no gas, or let a loop run
 * without end.
 */
const SAFE_VALUES: Readonly<Record<string, readonly string[]>> = {
  tx_count_limit: ['', '0', '-1', 'x', String(BLOCK_SIZE), `+${BLOCK_SIZE}`, `00${BLOCK_SIZE}`],
  enable_charge_mgr: ['off', 'On', '1', ''],
  tx_gas_limit: NUMBERS_AS_TEXT.map((text) => (HUGE_NUMBERS.includes(text) ? '300000001' : text)),
}

const TEXTS: Readonly<Record<string, readonly string[]>> = {
  key: [
    'tx_gas_limit',
    'TX_Gas_Limit',
    'tx_count_limit',
    'rpbft_epoch_sealer_num',
    'rpbft_epoch_block_num',
    'consensus_timeout',
    'enable_charge_mgr',
    'notify_rotate',
    'charger_list',
    'other',
    '',
  ],
  value: NUMBERS_AS_TEXT,
  name: ['n1', 'n2', 'n3', '', 'n'.repeat(128), 'n'.repeat(129)],
  version: ['1', '2', '1.0', '', 'v'.repeat(128), 'v'.repeat(129)],
  abi: ['[]', '{}', '', '"quoted"\n\t', 'a\u0001b'],
  tableName: [
    '_sys_config_',
    '_sys_tables_',
    '_sys_cns_',
    '_sys_consensus_',
    '_sys_table_access_',
    't',
    'u_t',
    '',
  ],
  signature: ['f(uint256)', 'g(string,uint256)', 'h()', '', 'f( uint256 )', 'nonsense', 'k(uint8)'],
  user: ['ua', 'ub', 'uc', ''],
  from: ['ua', 'ub', 'uc', ''],
  to: ['ua', 'ub', 'uc', ''],
}

type Declared = Pick<NativeFunction, 'name' | 'inputs'>

export interface NativeSceneOptions {
  /** Allows any `tx_gas_limit`. Only for a chain on which no code runs until its gas is gone. @default false */
  readonly hasHugeGasLimits?: boolean
}

export class NativeScene implements Scene {
  readonly #init: SceneInit
  readonly #chance: Chance
  readonly #accounts: readonly NamedAccount[]
  readonly #functions: ReadonlyMap<number, readonly Declared[]>
  readonly #values: Readonly<Record<string, readonly string[]>>
  /** Deployed by others on the same chain. */
  readonly #contracts: Address[] = []
  #left: number

  constructor(
    init: SceneInit,
    blocks: number,
    { hasHugeGasLimits = false }: NativeSceneOptions = {},
  ) {
    this.#init = init
    this.#values = hasHugeGasLimits
      ? { ...SAFE_VALUES, tx_gas_limit: NUMBERS_AS_TEXT }
      : SAFE_VALUES
    this.#left = blocks
    this.#chance = new Chance(init.seed)
    this.#accounts = namedAccounts(init.suite, ACCOUNTS)
    const crypto = {
      keccak256: (message: Uint8Array) => keccak256(message),
      sm3: (message: Uint8Array) => sm3(message),
      verifySm2: () => false,
      verifyVrf: () => undefined,
    }
    this.#functions = new Map(
      builtInContracts(crypto).map(({ address, functions }) => [
        address,
        functions.filter(({ name }) => !LEFT_OUT.has(name)),
      ]),
    )
  }

  next(last: readonly Receipt[]): readonly PlannedTransaction[] | undefined {
    for (const { contractAddress } of last) {
      if (!/^0*$/.test(contractAddress)) this.#contracts.push(contractAddress)
    }
    if (this.#left === 0) return undefined
    this.#left -= 1
    return Array.from({ length: BLOCK_SIZE }, () => this.#transaction())
  }

  #transaction(): PlannedTransaction {
    const { name, keys } = this.#chance.of(this.#accounts)
    const first = this.#call()
    if (!first.isUnordered && !this.#chance.oneIn(8)) {
      return { label: `${name}: ${first.label}`, to: first.to, data: first.data, signer: keys }
    }
    const calls = [first, ...Array.from({ length: this.#chance.below(4) }, () => this.#call())]
    const isUndone = this.#chance.oneIn(3)
    return {
      label: `${name}: run${isUndone ? '+undo' : ''}{ ${calls.map((call) => `${call.kind} ${call.label}`).join('; ')} }`,
      to: this.#init.runner,
      data: runnerData(calls, isUndone ? 'revert' : 'stay'),
      signer: keys,
    }
  }

  #call(): RunnerCall & { readonly label: string; readonly isUnordered: boolean } {
    const chance = this.#chance
    const address = chance.of(CONTRACTS)
    const { name, inputs } = chance.of(this.#functions.get(address) ?? [])
    const values: AbiValue[] = []
    for (const input of inputs) values.push(this.#value(name, input, String(values[0])))
    const signature = `${name}(${inputs.map(({ type }) => type).join(',')})`
    const data = callData(this.#init.suite, signature, values)
    // Words that are missing at the end count as empty.
    const isCut = inputs.length > 0 && chance.oneIn(40)
    const kind = chance.of(['call', 'call', 'static', 'delegate'] as const)
    return {
      kind,
      label: `0x${address.toString(16)}.${name}(${values.map(shown).join(', ')})${isCut ? ' cut off' : ''}`,
      to: native(address),
      isUnordered:
        address === DAG_TRANSFER && (isCut || name === 'userBalance' || values.includes('')),
      data: isCut ? data.subarray(0, 4 + chance.below(data.length - 4)) : data,
    }
  }

  #value(name: string, input: Declared['inputs'][number], first: string): AbiValue {
    const chance = this.#chance
    switch (input.type) {
      case 'address':
        return `0x${this.#address()}`
      case 'uint256':
        return BigInt.asUintN(256, this.#number())
      case 'int256':
        return this.#number()
      case 'bool':
        return chance.oneIn(2)
      case 'bytes32':
        return new Uint8Array(32).fill(chance.below(3))
      case 'bytes':
        return new Uint8Array(chance.of([0, 1, 31, 32, 33, 64, 65])).fill(chance.below(256))
      case 'string':
        return this.#text(name, input.name, first)
    }
  }

  #text(name: string, parameter: string, first: string): string {
    const chance = this.#chance
    if (parameter === 'nodeId') return this.#nodeId(name)
    if (parameter === 'value')
      return chance.of(this.#values[first.toLowerCase()] ?? NUMBERS_AS_TEXT)
    if (/^(?:account|contractAddress)$/.test(parameter)) {
      const address = this.#address()
      return chance.of([
        `0x${address}`,
        `0x${address}`,
        address,
        address.toUpperCase(),
        '0x12',
        'xyz',
        '',
      ])
    }
    return chance.of(TEXTS[parameter] ?? ['', 'text', 't'.repeat(300)])
  }

  /** A second sealer would stop the chain: only the node itself is ever made one. */
  #nodeId(name: string): string {
    const { nodeId } = this.#init
    const others = [`${'ab'.repeat(63)}0${this.#chance.below(3)}`, 'AB'.repeat(64), 'zz'.repeat(64)]
    const wrong = ['', 'ab', 'ab'.repeat(65)]
    return this.#chance.of([
      nodeId,
      nodeId.toUpperCase(),
      ...wrong,
      ...(name === 'addSealer' ? [] : others),
    ])
  }

  #address(): Address {
    const known = this.#accounts.map(({ address }) => address)
    const contracts = this.#contracts.slice(-6)
    return this.#chance.of([
      ...known,
      ...contracts,
      ...contracts,
      this.#init.runner,
      NOBODY,
      '00'.repeat(20),
    ])
  }

  #number(): bigint {
    return this.#chance.oneIn(2) ? BigInt(this.#chance.below(100)) : this.#chance.of(BORDER_NUMBERS)
  }
}

function shown(value: AbiValue): string {
  if (value instanceof Uint8Array) return `${value.length} bytes ${value[0]}`
  return typeof value === 'string' ? JSON.stringify(value) : String(value)
}
