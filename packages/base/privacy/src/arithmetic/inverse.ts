/** Leading bits with which steps are planned. Sums and quotients of such numbers are exact as `number`. */
const LEADING_BITS = 48

/** Leads from (a, b) to (aa·a + ab·b, ba·a + bb·b). */
type Steps = readonly [aa: bigint, ab: bigint, ba: bigint, bb: bigint]

/**
 * The inverse of a value from 0 to `modulus - 1`, between `-modulus` and `modulus`; 0 if there is none. This is the algorithm
 * of Euclid with several steps at once (Lehmer, Amer. Math. Monthly 1938).
 */
export function inverseOf(value: bigint, modulus: bigint): bigint {
  let [a, b] = [modulus, value]
  let [x, y] = [0n, 1n]
  while (b !== 0n) {
    const shift = BigInt(Math.max(0, 4 * a.toString(16).length - LEADING_BITS))
    const [aa, ab, ba, bb] = certainSteps(Number(a >> shift), Number(b >> shift)) ?? [
      0n,
      1n,
      1n,
      -(a / b),
    ]
    ;[a, b] = [aa * a + ab * b, ba * a + bb * b]
    ;[x, y] = [aa * x + ab * y, ba * x + bb * y]
  }
  return a === 1n ? x : 0n
}

/** The steps that are the same for all numbers with these leading bits, if there are any. */
function certainSteps(larger: number, smaller: number): Steps | undefined {
  let a = { rest: larger, ofA: 1, ofB: 0 }
  let b = { rest: smaller, ofA: 0, ofB: 1 }
  while (b.rest + b.ofA !== 0 && b.rest + b.ofB !== 0) {
    const quotient = Math.floor((a.rest + a.ofA) / (b.rest + b.ofA))
    if (quotient !== Math.floor((a.rest + a.ofB) / (b.rest + b.ofB))) break
    const next = {
      rest: a.rest - quotient * b.rest,
      ofA: a.ofA - quotient * b.ofA,
      ofB: a.ofB - quotient * b.ofB,
    }
    a = b
    b = next
  }
  return a.ofB === 0 ? undefined : [BigInt(a.ofA), BigInt(a.ofB), BigInt(b.ofA), BigInt(b.ofB)]
}
