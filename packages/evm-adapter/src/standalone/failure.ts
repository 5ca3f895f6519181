import { to0x } from '@bcos-ts/common'
import { type StopReason, VM_STATUS } from '@bcos-ts/executor/internal'
import { TransactionStatus as Status } from '@bcos-ts/protocol'
import type { ContractError } from '@bcos-ts/protocol/internal/abi'
import type { EvmFailure } from './calls.ts'

type FailureStatus = EvmFailure['status']

const REASONS: Readonly<Record<FailureStatus, string>> = {
  revert: 'reverted without a reason',
  outOfGas: 'out of gas; code above 256 KiB fails in this way too',
  badInstruction: 'invalid instruction',
  badJump: 'jump to an invalid destination',
  stackOverflow: 'stack overflow',
  stackUnderflow: 'stack underflow',
  invalidMemoryAccess: 'read beyond the return data',
  staticViolation: 'write in a static call',
  insufficientFunds: 'the sender has less than the value; give it a balance with setBalance',
  noContract: 'the address has no code',
  invalidInput: 'invalid input',
  addressTaken: 'the address of the new contract is taken',
}

/** The failures that the executor finds before or after the code runs. */
const OF_RECEIPT: Readonly<Record<number, FailureStatus>> = {
  [Status.outOfGas]: 'outOfGas',
  [Status.outOfGasBase]: 'outOfGas',
  [Status.outOfGasIntrinsic]: 'outOfGas',
  [Status.badInstruction]: 'badInstruction',
  [Status.notEnoughCash]: 'insufficientFunds',
  [Status.callAddressError]: 'noContract',
  [Status.addressAlreadyUsed]: 'addressTaken',
}

/** The word for the status of a receipt. The end of the code tells more, unless the executor has overruled it. */
export function statusOf(
  receiptStatus: number,
  stop: StopReason | undefined,
  isNativeFailure: boolean,
): FailureStatus {
  if (isNativeFailure) return 'revert'
  if (stop === 'invalidInput') return stop
  const hasFailed = stop !== undefined && stop !== 'success' && stop !== 'permissionDenied'
  if (hasFailed && VM_STATUS[stop] === receiptStatus) return stop
  return OF_RECEIPT[receiptStatus] ?? 'invalidInput'
}

export function reasonOf(
  { status, output, error }: Pick<EvmFailure, 'status' | 'output' | 'error'>,
  advice: string | undefined,
): string {
  const cause = status === 'revert' ? revertReason(output, error) : REASONS[status]
  const detail = status === 'invalidInput' ? error?.text : undefined
  return [cause, detail, advice].filter((part) => part !== undefined).join(': ')
}

function revertReason(output: Uint8Array, error: ContractError | undefined): string {
  if (output.length === 0 || error?.text === '') return REASONS.revert
  const selector = to0x(output.subarray(0, 4))
  return error?.text ?? `reverted with the unknown error ${selector}; pass its ABI to evm.at`
}
