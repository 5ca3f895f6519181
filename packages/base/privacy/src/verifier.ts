import type { ByteText } from '@bcos-ts/common'
import { type GroupClaim, GroupVerifier } from './group/verify.ts'
import { addCiphertexts } from './paillier/ciphertext.ts'
import { checkRingSignature } from './ring/verify.ts'

/** The arguments of `ringSigVerify`. */
export interface RingClaim {
  readonly signature: ByteText
  readonly message: ByteText
  readonly parameters: ByteText
}

/** Whether about this many milliseconds of work are allowed. The number depends only on the arguments. */
export type MayWork = (ms: number) => boolean

/**
 * The functions of the native contracts 0x5003 to 0x5005. Texts have one character per byte. `undefined` is the error
 * code of the contract.
 */
export interface PrivacyVerifier {
  addPaillier(first: ByteText, second: ByteText): ByteText | undefined
  /** `'failed'` is a call that fails, for example because it may not take so much work. */
  verifyGroupSignature(claim: GroupClaim, mayWork?: MayWork): boolean | 'failed' | undefined
  verifyRingSignature(claim: RingClaim, mayWork?: MayWork): boolean | 'failed' | undefined
}

/** For one thread of a node. */
export function createPrivacyVerifier(): PrivacyVerifier {
  const groups = new GroupVerifier()
  return {
    addPaillier: addCiphertexts,
    verifyGroupSignature: (claim, mayWork) => groups.check(claim, mayWork),
    verifyRingSignature: ({ signature, message, parameters }, mayWork) =>
      checkRingSignature(signature, message, parameters, mayWork),
  }
}
