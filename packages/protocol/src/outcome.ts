import type { Address } from './primitives.ts'

/** `refused`: the receipt has status 0, but a native contract answered with an error code. */
export type Outcome = 'success' | 'failed' | 'refused'

/** Native contracts of 2.x are at 0x1000 to 0xffff. */
const NATIVE = /^0{36}[^0]/
const WORD_BYTES = 32

/** What became of a transaction to `to` (40 digits, `undefined` for a creation). */
export function outcomeOf(
  to: Address | undefined,
  { status, output }: { readonly status: number; readonly output: Uint8Array },
): Outcome {
  if (status !== 0) return 'failed'
  const isNegative = output.length === WORD_BYTES && output[0] === 0xff && output[1] === 0xff
  return isNegative && to !== undefined && NATIVE.test(to) && isSmall(output)
    ? 'refused'
    : 'success'
}

/** A hash can start like a negative number, but a code has only four bytes of its own. */
function isSmall(word: Uint8Array): boolean {
  return word.subarray(0, WORD_BYTES - 4).every((byte) => byte === 0xff)
}
