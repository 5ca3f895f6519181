/** What a successful run of a transaction has shown. */
export interface SuccessfulRun {
  readonly limit: bigint
  readonly used: bigint
  /** The results of a `SpareGasTracer`. */
  readonly spare: number
  readonly failures: string
}

/**
 * Searches the lowest gas limit with which a transaction ends as it has. The result exceeds the used gas after a refund, and
 * when a call keeps back a 64th of its gas. A usual transaction needs one further run.
 */
export function leastGasLimit(
  { limit, used, spare, failures }: SuccessfulRun,
  isEnough: (limit: bigint) => boolean,
): bigint {
  let high = limit
  // Ignores `used` as a lower bound if it exceeds the limit. Under the rules of 2.x, a large refund
  // can make it wrap around to a huge number.
  let low = used > 0n && used <= high ? used - 1n : 0n
  const narrow = (gas: bigint): void => {
    if (gas <= low || gas >= high) return
    if (isEnough(gas)) high = gas
    else low = gas
  }
  const likely = limit - BigInt(spare)
  narrow(likely)
  // A frame that fails, or works until its gas is gone, can show a need that it does not have.
  if (high === likely && failures === '' && 2n * likely < limit) return likely
  narrow(likely - 1n)
  narrow(low + 1n)
  const isOpen = (): boolean => high - low > 1n
  while (isOpen()) {
    const [middle, double] = [(low + high) / 2n, 2n * low + 1n]
    narrow(middle < double ? middle : double)
  }
  return high
}
