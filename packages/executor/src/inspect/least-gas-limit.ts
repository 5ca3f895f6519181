/** A call with value passes on this much gas in addition. */
const STIPEND = 2300n

/**
 * The lowest gas limit that is enough for a transaction, which has used `used` of the limit `enough`. It is more than
 * `used` after a refund, and when a call keeps back a 64th of its gas.
 */
export function leastGasLimit(
  used: bigint,
  enough: bigint,
  isEnough: (limit: bigint) => boolean,
): bigint {
  let high = enough
  // Refunds of 2.x can make the gas used wrap around.
  let low = used > 0n && used <= high ? used - 1n : 0n
  const narrow = (gas: bigint): void => {
    if (gas <= low || gas >= high) return
    if (isEnough(gas)) high = gas
    else low = gas
  }
  // Most transactions need the gas that they use, or that and the part which a call keeps back.
  narrow(low + 1n)
  narrow(((low + STIPEND) * 64n) / 63n)
  const isOpen = (): boolean => high - low > 1n
  while (isOpen()) {
    const [middle, double] = [(low + high) / 2n, 2n * low + 1n]
    narrow(middle < double ? middle : double)
  }
  return high
}
