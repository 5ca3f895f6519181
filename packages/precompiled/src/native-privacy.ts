/**
 * Cryptography for the three native contracts of privacy. It is the same on standard and guomi chains.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'

/** Whether about this many milliseconds of work are allowed. The number depends only on the arguments. */
export type MayWork = (ms: number) => boolean

/**
 * The cryptography of the privacy contracts. Its functions return `undefined` for arguments that the contract answers with its error code,
 * and never throw.
 */
export interface NativePrivacy {
  /** The sum of two Paillier ciphertexts. */
  addPaillier(first: ByteText, second: ByteText): ByteText | undefined
  verifyGroupSignature(
    claim: {
      readonly signature: ByteText
      readonly message: ByteText
      readonly groupKey: ByteText
      readonly parameters: ByteText
    },
    mayWork: MayWork,
  ): boolean | 'failed' | undefined
  /** Whether a ring signature is valid. The result `'failed'` fails the call. */
  verifyRingSignature(
    claim: {
      readonly signature: ByteText
      readonly message: ByteText
      readonly parameters: ByteText
    },
    mayWork: MayWork,
  ): boolean | 'failed' | undefined
}
