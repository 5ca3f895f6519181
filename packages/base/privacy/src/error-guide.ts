import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  PRIVACY_FALSE_RECEIPT: {
    cause: 'A node has reported that a hidden payment failed, and then a balance that contains it.',
    evidence: 'Thrown to the program. The error passes `isOutcomeUnknown`.',
    remedy:
      'Do not repeat the payment. Ask a node that you trust for the receipt of `details.hash`.',
  },
  PRIVACY_INVALID_INPUT: {
    cause:
      'A key, a ciphertext, a signature or a parameter text is damaged, belongs to another key or group, or has an unsupported size.',
    evidence: 'Thrown to the program: `not a usable …: …`.',
    remedy:
      'Pass the text exactly as it was created, without added line breaks. Paillier keys need 2048 or 4096 bits.',
  },
  PRIVACY_OLD_RULES: {
    cause:
      'A hidden asset has version 1 of the rules, which keeps no records, or the node is of a release that has no version 2.',
    evidence: 'Thrown to the program: `this needs version 2 of hidden assets: …`.',
    remedy:
      'Update all nodes of the group. Then let the issuer run `upgradeHiddenAsset` in the console, or an administrator `upgradeHiddenGroup`.',
  },
  PRIVACY_REFUSED: {
    cause:
      'The group lacks the extension `hidden_settlement`, or an asset, offer or account is not as the step expects: another token backs it, it has other terms, it has asked for no recovery, its auditor is not the one of the wallet, or the receiver may no longer write.',
    evidence: 'Thrown to the program: `refused: …`. The step has moved no money.',
    remedy:
      'Compare your terms with `getHiddenAsset` and `listHiddenOffers` in the console. A group switches the extension on with `bcos-ts extension`.',
  },
  PRIVACY_UNFINISHED: {
    cause:
      'A deposit, a change of a viewing key or a request for recovery needs several transactions, and the outcome of one before the last is unknown. Or a payment has waited behind others that got no receipt.',
    evidence:
      'Thrown to the program: `the … has not happened`. No money has moved, but a change of a key may have paused the account.',
    remedy: 'Repeat the whole operation with the same arguments when the node answers again.',
  },
  PRIVACY_UNKNOWN_BALANCE: {
    cause:
      'The note of a hidden account does not fit its balance. The balance is too large to be searched for, and the records do not go back far enough.',
    evidence: 'Thrown to the program: `the balance in … cannot be read`.',
    remedy:
      'Compute the available amount from your books, and pass it to `wallet.restore` or to `restoreHiddenBalance` in the console. It may be up to 2^40 too low.',
  },
  PRIVACY_UNSIGNABLE_MESSAGE: {
    cause:
      'The contract would not check this message as it is: it is empty, contains `*` or a NUL character, or is longer than what a group signature covers.',
    evidence: 'Thrown to the program: `a group cannot sign this message: …`.',
    remedy: 'Sign the Base64 text of a hash of the message, 44 characters.',
  },
}

/** What `code` can be in the errors of this package. */
export type PrivacyErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const privacyErrorGuide: Readonly<Record<PrivacyErrorCode, ErrorGuide>> = GUIDE
