import { isBcosError } from '@bcos-ts/common'
import { TransactionStatus as Status } from '@bcos-ts/protocol'
import type { CallFailedError, TransactionFailedError } from '@bcos-ts/sdk/internal'
import type { TextName, Translate } from './language.ts'

const OF_STATUS: Readonly<Record<number, TextName>> = {
  [Status.outOfGas]: 'callOutOfGas',
  [Status.notEnoughCash]: 'callWithoutCoins',
  [Status.permissionDenied]: 'callForbidden',
  [Status.callAddressError]: 'callWithoutContract',
  [Status.contractFrozen]: 'callFrozen',
  [Status.accountFrozen]: 'callFrozen',
}

/** Why a function has failed, in the language of the user. Any other error is thrown again. */
export function failureText(t: Translate, error: unknown): string {
  if (isBcosError(error, 'PROTOCOL_INVALID_ABI') && error.details['type'] === 'data')
    return t('callMisfit')
  if (isBcosError<CallFailedError>(error, 'SDK_CALL_FAILED')) return textOf(t, error, error.output)
  if (isBcosError<TransactionFailedError>(error, 'SDK_TRANSACTION_FAILED'))
    return textOf(t, error, error.receipt.output)
  throw error
}

function textOf(
  t: Translate,
  error: CallFailedError | TransactionFailedError,
  output: Uint8Array | undefined,
): string {
  const { contractError, details } = error
  const { status, reason, nativeCode } = details
  const known = OF_STATUS[status]
  if (known !== undefined) return t(known)
  if (status !== Status.revertInstruction && nativeCode === null)
    return t('callFailed', { status, reason })
  return output?.length === 0
    ? t('callRevertedSilently')
    : t('callReverted', { reason: contractError?.text ?? reason })
}
