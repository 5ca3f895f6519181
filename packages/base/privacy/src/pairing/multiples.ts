/** Points that can be added and negated. */
export interface Additive<T> {
  readonly infinity: T
  double(a: T): T
  add(a: T, b: T): T
  negate(a: T): T
}

/** Bits that one addition processes. */
const WINDOW = 5

/** The sum of non-negative multiples. The doublings are shared by all of them. */
export function sumOfMultiples<T>(
  group: Additive<T>,
  multiples: readonly (readonly [point: T, factor: bigint])[],
): T {
  const parts = multiples.map(([point, factor]) => ({
    digits: signedDigits(factor, WINDOW),
    odd: oddMultiples(group, point),
  }))
  let sum: T | undefined
  for (let at = Math.max(0, ...parts.map(({ digits }) => digits.length)) - 1; at >= 0; at--) {
    if (sum !== undefined) sum = group.double(sum)
    for (const { digits, odd } of parts) {
      const digit = digits[at] ?? 0
      const point = odd[Math.abs(digit) >> 1]
      if (digit === 0 || point === undefined) continue
      const summand = digit < 0 ? group.negate(point) : point
      sum = sum === undefined ? summand : group.add(sum, summand)
    }
  }
  return sum ?? group.infinity
}

/** 1, 3, 5 … 15 times the point. */
function oddMultiples<T>(group: Additive<T>, point: T): readonly T[] {
  const twice = group.double(point)
  const multiples = [point]
  let last = point
  while (multiples.length < 2 ** (WINDOW - 2)) {
    last = group.add(last, twice)
    multiples.push(last)
  }
  return multiples
}

/**
 * Binary digits, lowest first: odd numbers below 2^(width - 1) in size, with at least `width - 1` zeros between them.
 */
export function signedDigits(factor: bigint, width: number): readonly number[] {
  const bits = Array.from(factor.toString(2), Number).toReversed()
  const digits: number[] = []
  let carry = 0
  for (let at = 0; at < bits.length || carry > 0;) {
    const low = (bits[at] ?? 0) + carry
    if (low % 2 === 0) {
      digits.push(0)
      carry = low / 2
      at += 1
      continue
    }
    let digit = carry
    for (let i = 0; i < width; i++) digit += (bits[at + i] ?? 0) << i
    carry = digit >= 2 ** (width - 1) ? 1 : 0
    digits.push(digit - carry * 2 ** width)
    for (let i = 1; i < width; i++) digits.push(0)
    at += width
  }
  return digits
}
