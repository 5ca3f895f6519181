/** Transactions that may use more gas than a double counts exactly, in calls that return it, burn it, and look at it. */
import { Chance } from '@bcos-ts/fixtures/evm-adapter/programs/generator'
import { type RunnerCall, runnerData } from '@bcos-ts/fixtures/node/call-runner'
import { deployer } from '@bcos-ts/fixtures/node/memory-chain'
import type { Address, Receipt } from '@bcos-ts/protocol'
import { callData, native } from './calls.ts'
import { BLOCK_SIZE } from './reference-node.ts'
import type { PlannedTransaction, Scene } from './scene.ts'
import type { SceneInit } from './scenes.ts'

/** By how a call ends. None may run until its gas is gone: it never would be. */
const CODES = {
  good: '00',
  'tells its gas': '5a60005260206000f3',
  'reverts with its gas': '5a60005260206000fd',
  'bad instruction': 'fe',
  'empty stack': '50',
  'creates, badly': '60fe60005360016000 6000f0 5a60005260206000f3'.replaceAll(' ', ''),
}
const LIMITS = [2n ** 53n - 1n, 2n ** 53n + 1n, 2n ** 53n + 21_000n, 2n ** 60n, 2n ** 63n - 1n]
const GAS = [0, 1000, 50_000, 2 ** 52, 2 ** 54]

export class WideGasScene implements Scene {
  readonly #init: SceneInit
  readonly #chance: Chance
  readonly #contracts: Address[] = []
  #left: number

  constructor(init: SceneInit, blocks: number) {
    this.#init = init
    this.#chance = new Chance(init.seed)
    this.#left = blocks
  }

  next(last: readonly Receipt[]): readonly PlannedTransaction[] | undefined {
    if (this.#left === 0) return undefined
    this.#left -= 1
    if (last.length === 0) {
      return Object.entries(CODES).map(([label, code]) => ({
        label,
        to: undefined,
        data: deployer(code),
      }))
    }
    for (const { contractAddress } of last) {
      if (!/^0*$/.test(contractAddress)) this.#contracts.push(contractAddress)
    }
    const calls = Array.from({ length: BLOCK_SIZE - 1 }, () => this.#transaction())
    return [this.#limit(), ...calls]
  }

  #limit(): PlannedTransaction {
    const limit = String(this.#chance.of(LIMITS))
    const signature = 'setValueByKey(string,string)'
    const data = callData(this.#init.suite, signature, ['tx_gas_limit', limit])
    return { label: `the limit is ${limit}`, to: native(0x1000), data }
  }

  #transaction(): PlannedTransaction {
    const { label, to, data } = this.#call(2)
    return { label, to, data, gas: this.#chance.of([0n, 2n ** 55n, 2n ** 255n]) }
  }

  #call(depth: number): RunnerCall & { readonly label: string } {
    const chance = this.#chance
    const kind = chance.of(['call', 'static', 'delegate'] as const)
    const gas = chance.of(GAS)
    if (depth === 0 || chance.oneIn(3)) {
      const index = chance.below(this.#contracts.length)
      const label = `${kind} ${Object.keys(CODES)[index]} with ${gas}`
      return { label, kind, gas, to: this.#contracts[index] ?? '', data: new Uint8Array(4) }
    }
    const calls = Array.from({ length: 1 + chance.below(3) }, () => this.#call(depth - 1))
    const label = `${kind} run{ ${calls.map((one) => one.label).join('; ')} } with ${gas}`
    return { label, kind, gas, to: this.#init.runner, data: runnerData(calls) }
  }
}
