/** Random contracts that call one another, and the contracts of Ethereum. */
import { toHex } from '@bcos-ts/common'
import { Chance, randomContracts } from '@bcos-ts/fixtures/evm-adapter/programs/generator'
import { deployer } from '@bcos-ts/fixtures/node/memory-chain'
import type { Receipt } from '@bcos-ts/protocol'
import { type NamedAccount, namedAccounts } from './calls.ts'
import { BLOCK_SIZE } from './reference-node.ts'
import type { PlannedTransaction, Scene } from './scene.ts'
import type { SceneInit } from './scenes.ts'

/** Contracts of Ethereum, and nobody. */
const OTHERS = [1n, 2n, 3n, 4n, 5n, 6n, 7n, 8n, 9n, 0xdeadn]
const GAS_FIELDS = [0n, 1000n, 100_000n, 2n ** 28n, 300_000_000n, 2n ** 200n]
/** Of every block, so many transactions bring new contracts. */
const DEPLOYMENTS = 8

export class CodeScene implements Scene {
  readonly #chance: Chance
  readonly #accounts: readonly NamedAccount[]
  readonly #contracts: string[] = []
  readonly #seed: number
  #left: number

  constructor({ seed, suite }: SceneInit, blocks: number) {
    this.#seed = seed
    this.#chance = new Chance(seed)
    this.#accounts = namedAccounts(suite, ['ann', 'bob'])
    this.#left = blocks
  }

  next(last: readonly Receipt[]): readonly PlannedTransaction[] | undefined {
    for (const { contractAddress, status } of last) {
      if (status === 0 && !/^0*$/.test(contractAddress)) this.#contracts.push(contractAddress)
    }
    if (this.#left === 0) return undefined
    this.#left -= 1
    const known = this.#contracts.slice(-12).map((address) => BigInt(`0x${address}`))
    const targets = [...known, ...known, ...OTHERS]
    const codes = randomContracts(1000 * this.#seed + this.#left, DEPLOYMENTS, targets)
    const deployments = codes.map((code) => this.#signed('deploy', undefined, this.#initCode(code)))
    if (this.#contracts.length === 0) return deployments
    const calls = Array.from({ length: BLOCK_SIZE - DEPLOYMENTS }, () => this.#call())
    return [...deployments, ...calls]
  }

  /** Mostly init code that returns the code, now and then the code itself. */
  #initCode(code: Uint8Array): Uint8Array {
    return this.#chance.oneIn(5) ? code : deployer(toHex(code))
  }

  #call(): PlannedTransaction {
    const to = this.#chance.of(this.#contracts.slice(-20))
    const length = 4 + this.#chance.below(100)
    const data = Uint8Array.from({ length }, () => this.#chance.below(256))
    return this.#signed('call', to, data)
  }

  #signed(operation: string, to: string | undefined, data: Uint8Array): PlannedTransaction {
    const { name, keys } = this.#chance.of(this.#accounts)
    const gas = this.#chance.of(GAS_FIELDS)
    const label = `${name}: ${operation} ${to ?? ''} ${toHex(data)} gas ${gas}`
    return { label, to, data, signer: keys, gas }
  }
}
