/** The extra gas that the callee of a call with value receives. */
const STIPEND = 2300n

/**
 * Searches the lowest gas limit with which a transaction succeeds, given that it used `used` gas under the limit
 * `enough`. The result exceeds `used` after a refund, and when a call keeps back a 64th of its gas.
 */
export function leastGasLimit(
  used: bigint,
  enough: bigint,
  isEnough: (limit: bigint) => boolean,
): bigint {
  let high = enough
  // Ignores `used` as a lower bound if it exceeds the limit. Under the rules of 2.x, a large refund
  // can make it wrap around to a huge number.
  let low = used > 0n && used <= high ? used - 1n : 0n
  const narrow = (gas: bigint): void => {
    if (gas <= low || gas >= high) return
    if (isEnough(gas)) high = gas
    else low = gas
  }
  // Tries two likely gas limits first. One is the gas used. The other adds the 2300 gas that a call
  // with value passes on, and the 64th of the gas that a call keeps back (EIP-150).
  narrow(low + 1n)
  narrow(((low + STIPEND) * 64n) / 63n)
  const isOpen = (): boolean => high - low > 1n
  while (isOpen()) {
    const [middle, double] = [(low + high) / 2n, 2n * low + 1n]
    narrow(middle < double ? middle : double)
  }
  return high
}
