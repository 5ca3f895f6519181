import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  PRECOMPILED_INVALID_DECLARATION: {
    cause:
      'The declaration of a native contract is invalid: a signature has a syntax error or an unknown type, two functions have the same selector, another contract begins at the same address and block, or a version changes the type of a state variable.',
    evidence: 'Thrown before the node starts, with the name of the contract.',
    remedy: 'Correct the signature, the address or the variable in the message.',
  },
  PRECOMPILED_CALL_REFUSED: {
    cause: 'A native contract has refused a call of testContract, or has made a mistake in it.',
    evidence: 'The message has the text of the receipt. The changes of the call are rolled back.',
    remedy:
      'Correct the arguments, the sender or the contract. If the test expects the refusal, assert that the call throws.',
  },
}

/** What `code` can be in the errors of this package. */
export type PrecompiledErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const precompiledErrorGuide: Readonly<Record<PrecompiledErrorCode, ErrorGuide>> = GUIDE
