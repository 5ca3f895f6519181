/** Result of a benchmark, in the form of the result file. */
export interface Measurement {
  readonly workload: string
  readonly nodes: number
  /** Cores of each node, if they were limited. */
  readonly cores?: number
  readonly transactions: number
  /** Transactions before the measurement. */
  readonly warmUp: number
  /** Whether each transaction was a frame to a Channel port. Latencies then end with the pushed receipt. */
  readonly isChannel?: boolean
  readonly batch: number
  readonly concurrency: number
  /** Offered transactions per second; `null` in a closed loop. */
  readonly ratePerSecond: number | null
  readonly conflicts: number
  /** Holders or rows, if a number was given. */
  readonly stateSize?: number
  /** Number of accepted transactions, and refusals by reason. */
  readonly accepted: number
  readonly refused: Readonly<Record<string, number>>
  /** In a block with a status other than 0. */
  readonly failed: number
  /** Time from the first request to the block with the last transaction. */
  readonly seconds: number
  readonly perSecond: number
  readonly latencyMs: Percentiles
  readonly blocks: number
  readonly largestBlock: number
  /** Longest time between two blocks, or between a request and the first block. */
  readonly longestGapMs: number
  /** Number of blocks, without the first, that needed more than one view. */
  readonly viewChanges: number
  /** CPU time per transaction, µs; `null` for nodes that are not local processes. */
  readonly cpuUsPerTransaction: { readonly node: number | null; readonly load: number }
  readonly memoryMiB: {
    readonly before: number
    readonly after: number
    readonly most: number
  } | null
  /** Bytes that a node writes to its disk per transaction; `null` for nodes that are not local processes on Linux. */
  readonly writtenBytes?: number | null
  /** Tenths of the load, in block order. Fewer when a block is larger than a tenth. */
  readonly tenths: readonly Tenth[]
  /** CPU time of a node per transaction by stage, µs, largest first, including the rest of the process. */
  readonly stagesUs: Readonly<Record<string, number>> | null
  /** CPU time by thread, busiest first; empty for nodes that are not local processes on Linux. */
  readonly threads?: readonly ThreadTime[]
}

/** CPU time per transaction and node of the threads with one name, µs. */
export interface ThreadTime {
  readonly name: string
  /** Of all of them. */
  readonly us: number
  /** Of the busiest one. */
  readonly busiestUs: number
}

/** A tenth of the load. */
export interface Tenth {
  readonly perSecond: number
  readonly latencyMs: Percentiles
  /** CPU time of a node per transaction, µs; `null` for nodes that are not local processes, like `memoryMiB`. */
  readonly cpuUs: number | null
  /** Resident memory at its end, of the node with the most. */
  readonly memoryMiB: number | null
}

export interface Percentiles {
  readonly p50: number
  readonly p95: number
  readonly p99: number
  readonly max: number
}

/** Of values in any order; all 0 when there are none. */
export function percentilesOf(values: readonly number[]): Percentiles {
  const sorted = Float64Array.from(values).toSorted()
  const at = (share: number): number =>
    Math.round(sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? 0)
  return { p50: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) }
}
