/**
 * Limits the transactions per block by past timeouts (protocol/pbft §12) and by measured execution time.
 * @module
 */

/** Target for the execution time of a block, ms. All sealers execute the block after the leader. */
const EXECUTION_MS = 1000

/** What a sealer has learnt about how many transactions a block can have without a timeout. */
export interface BlockSize {
  /** `tx_count_limit` of the system configuration. */
  readonly limit: number
  /** The number of transactions in a block that consensus finishes in time. */
  readonly current: number
  readonly timeouts: number
  /** Largest block that consensus finished in time. */
  readonly largestGood: number
  /** Smallest block that timed out; `Infinity` for none. */
  readonly smallestBad: number
  /**
   * Number of transactions that can be executed within `EXECUTION_MS`, as far as known; `Infinity` when no block
   * took longer.
   */
  readonly executable: number
}

/** Maximum number of transactions for the next block. */
export function nextBlockSize({ current, executable }: BlockSize): number {
  return Math.min(current, executable)
}

/** Starts at the configured limit, with nothing learnt yet. */
export function initialBlockSize(limit: number): BlockSize {
  return {
    limit,
    current: limit,
    timeouts: 0,
    largestGood: 0,
    smallestBad: Infinity,
    executable: Infinity,
  }
}

/** Applies a new `tx_count_limit` from the system configuration. */
export function withLimit(size: BlockSize, limit: number): BlockSize {
  if (size.limit === limit) return size
  const wasFull = size.current === size.limit
  return { ...size, limit, current: wasFull ? limit : Math.min(size.current, limit) }
}

/** Consensus did not finish an executed proposal in time: halves the limit. */
export function afterTimeout(size: BlockSize, txCount: number): BlockSize {
  const { current, largestGood, smallestBad, timeouts } = size
  return {
    ...size,
    timeouts: timeouts + 1,
    smallestBad: txCount > largestGood ? Math.min(smallestBad, txCount) : smallestBad,
    current: current > 2 ? Math.floor(current / 2) : current,
  }
}

/**
 * A block was committed: raises the limit, but stays below sizes that timed out. The first commit after a timeout does
 * not raise it.
 */
export function afterCommit(size: BlockSize, txCount: number): BlockSize {
  if (size.timeouts > 0) return { ...size, timeouts: 0 }
  const { limit, current } = size
  const largestGood = Math.max(size.largestGood, txCount)
  if (current >= limit) return { ...size, largestGood }
  const smallestBad = size.smallestBad > largestGood ? size.smallestBad : grown(largestGood)
  // C++ nodes store the configured growth factor in a boolean, so every setting doubles the limit.
  const next = current < smallestBad ? Math.min(2 * current, smallestBad, limit) : current
  return { ...size, largestGood, smallestBad, current: next }
}

function grown(good: number): number {
  return good < 10 ? 2 * good : Math.floor(1.1 * good)
}

/** A block was executed. A slow one sets the limit from its measured speed, a fast one doubles it. */
export function afterExecution(
  size: BlockSize,
  { txCount, tookMs }: { readonly txCount: number; readonly tookMs: number },
): BlockSize {
  if (tookMs > EXECUTION_MS) {
    return { ...size, executable: Math.max(1, Math.floor((txCount * EXECUTION_MS) / tookMs)) }
  }
  if (size.executable === Infinity || tookMs > EXECUTION_MS / 2) return size
  const executable = 2 * Math.max(size.executable, txCount)
  return { ...size, executable: executable >= size.limit ? Infinity : executable }
}
