import { bytesArgument } from '@bcos-ts/common/internal'
import { addressOfNative } from './addresses.ts'
import { ResultCode } from './native-codes.ts'
import type { Address } from './primitives.ts'

/** `refused`: the receipt has status 0, but a native contract answered with an error code. */
export type Outcome = 'success' | 'failed' | 'refused'

/** Native contracts of 2.x are at 0x1000 to 0xffff. */
const NATIVE = /^0{36}[^0]/
const GAS_CHARGE_MANAGE = /* @__PURE__ */ addressOfNative('gasChargeManage')
const WORD_BYTES = 32
const CODE_AT = 28
const LOW_64_BITS_AT = 24

/** What became of a transaction to `to` (40 digits, `undefined` for a creation). A vote that counts is a success. */
export function outcomeOf(
  to: Address | undefined,
  { status, output }: { readonly status: number; readonly output: Uint8Array },
): Outcome {
  if (status !== 0) return 'failed'
  const code = errorCodeOf(to, output)
  return code === undefined || code === ResultCode.voteCounted ? 'success' : 'refused'
}

/** The negative code in the first word of a native contract's output; `undefined` when there is none. */
export function errorCodeOf(to: Address | undefined, output: Uint8Array): number | undefined {
  output = bytesArgument(output, 'output')
  if (to === undefined || output.length < WORD_BYTES || output[CODE_AT] !== 0xff) return undefined
  if (!NATIVE.test(to)) return undefined
  // A hash can start like a negative number, but a code has only four bytes of its own. Chains of 2.11 cut some to 64 bits.
  const from = to === GAS_CHARGE_MANAGE ? LOW_64_BITS_AT : 0
  if (!output.subarray(from, CODE_AT).every((byte) => byte === 0xff)) return undefined
  return new DataView(output.buffer, output.byteOffset).getInt32(CODE_AT)
}
