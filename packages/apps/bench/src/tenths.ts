import { percentilesOf, type Tenth } from './measurement.ts'
import { cpuUs, mostMemory, type ProcessUse } from './processes.ts'

const TENTHS = 10
const MS = 1000

export interface TenthsInit {
  /** Expected number of transactions. */
  readonly count: number
  readonly fromMs: number
  /** Resource use of each node; empty for nodes that are not local processes. */
  readonly use: () => readonly ProcessUse[]
}

/** Progress at the time of a block. */
export interface Mined {
  /** Latency of each transaction in block order, ms. */
  readonly latencies: readonly number[]
  readonly atMs: number
}

/** Divides a load into tenths at block limits, to show changes of speed and memory. */
export class Tenths {
  readonly #init: TenthsInit
  readonly #done: Tenth[] = []
  #from: { readonly atMs: number; readonly mined: number; readonly use: readonly ProcessUse[] }

  constructor(init: TenthsInit) {
    this.#init = init
    this.#from = { atMs: init.fromMs, mined: 0, use: init.use() }
  }

  get done(): readonly Tenth[] {
    return this.#done
  }

  seen({ latencies, atMs }: Mined): void {
    const { count } = this.#init
    const mined = latencies.length
    const from = this.#from
    if (mined < (count * (this.#done.length + 1)) / TENTHS || mined === from.mined) return
    const use = this.#init.use()
    const transactions = mined - from.mined
    this.#from = { atMs, mined, use }
    this.#done.push({
      perSecond: Math.round((MS * transactions) / Math.max(1, atMs - from.atMs)),
      latencyMs: percentilesOf(latencies.slice(from.mined)),
      cpuUs: cpuUs(from.use, use, { transactions, of: 'cpuMs' }),
      memoryMiB: use.length === 0 ? null : mostMemory(use),
    })
  }
}
