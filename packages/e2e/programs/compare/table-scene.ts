/** Blocks of random programs over tables, made on a model that knows what would end a C++ node. */
import { concatBytes } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { type RunnerCall, runnerData } from '@bcos-ts/fixtures/node/call-runner'
import type { Call } from '@bcos-ts/fixtures/precompiled/model/contracts'
import {
  firstBlock,
  type Frame,
  randomBlock,
  type Step,
} from '@bcos-ts/fixtures/precompiled/model/programs'
import type { Committed } from '@bcos-ts/fixtures/precompiled/model/rows'
import type { Address } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { PlannedTransaction, Scene } from './scene.ts'

export interface TableSceneInit {
  readonly seed: number
  readonly blocks: number
  readonly suite: CryptoSuite
  /** The contract that makes the calls of a frame. */
  readonly runner: Address
}

export class TableScene implements Scene {
  readonly #init: TableSceneInit
  #committed: Committed = { rows: new Map(), lastId: 0 }
  #number = 0
  #draw = 0

  constructor(init: TableSceneInit) {
    this.#init = init
  }

  next(): readonly PlannedTransaction[] | undefined {
    if (this.#number === this.#init.blocks) return undefined
    this.#number += 1
    for (;;) {
      this.#draw += 1
      const program =
        this.#number === 1
          ? firstBlock(this.#committed)
          : randomBlock(100_000 * this.#init.seed + this.#draw, this.#committed)
      // The reference would end, or its threads would decide.
      if (program.next === undefined || program.isByChance) continue
      this.#committed = program.next
      return program.transactions.map((step) => this.#transaction(step))
    }
  }

  #transaction(step: Step): PlannedTransaction {
    const label = labelOf(step)
    if ('steps' in step) return { label, to: this.#init.runner, data: this.#frameData(step) }
    return { label, to: step.call.to, data: this.#callData(step.call) }
  }

  #frameData({ steps, isUndone }: Frame): Uint8Array {
    return runnerData(
      steps.map((step) => this.#runnerCall(step)),
      isUndone ? 'revert' : 'stay',
    )
  }

  #runnerCall(step: Step): RunnerCall {
    if ('steps' in step) return { to: this.#init.runner, data: this.#frameData(step) }
    const { call, gas } = step
    return { to: call.to, data: this.#callData(call), ...(gas !== undefined && { gas }) }
  }

  #callData({ signature, values }: Call): Uint8Array {
    const types = signature.slice(signature.indexOf('(') + 1, -1)
    const list = types === '' ? [] : types.split(',')
    return concatBytes(selectorOf(signature, this.#init.suite), encodeAbi(list, values))
  }
}

/** Such as `#3.insert("p", #7)`. */
function labelOf(step: Step): string {
  if ('steps' in step) {
    return `run${step.isUndone ? '+undo' : ''}{ ${step.steps.map(labelOf).join('; ')} }`
  }
  const { to, signature, values } = step.call
  const name = signature.slice(0, signature.indexOf('('))
  const limit = step.gas === undefined ? '' : ` with ${step.gas} gas`
  return `${placeOf(to)}.${name}(${values.map((value) => shown(String(value))).join(', ')})${limit}`
}

function placeOf(address: string): string {
  const number = Number(`0x${address.replace(/^0x/, '')}`)
  return number > 0x10000 && number < 0x20000 ? `#${number - 0x10000}` : `0x${number.toString(16)}`
}

function shown(value: string): string {
  return /^0x0{26}/.test(value) ? placeOf(value) : JSON.stringify(value)
}
