/**
 * The errors of failed calls. Libraries match geth's texts.
 * @module
 */
import { bytesToBigInt, fromUtf8, to0x, toHex } from '@bcos-ts/common/internal'
import { statusMessage, TransactionStatus as Status } from '@bcos-ts/protocol'
import type { SimulationResult } from '@bcos-ts/protocol/internal/ports'
import type { RpcError } from '../errors.ts'
import { refused, reverted, withGroupHint } from './errors.ts'

const TEXTS: Readonly<Record<number, string>> = {
  [Status.outOfGasIntrinsic]: 'intrinsic gas too low',
  [Status.outOfGasBase]: 'intrinsic gas too low',
  [Status.notEnoughCash]: 'insufficient funds for gas * price + value',
  [Status.badInstruction]: 'invalid opcode',
  [Status.badJumpDestination]: 'invalid jump destination',
  [Status.outOfGas]: 'out of gas',
  [Status.outOfStack]: 'stack limit reached 1024',
  [Status.stackUnderflow]: 'stack underflow',
  [Status.addressAlreadyUsed]: 'contract address collision',
}

/** Selector of `Error(string)`. Offset and length follow it, then the text. */
const ERROR_SELECTOR = '08c379a0'
const TEXT_START = 68

function reasonIn(output: Uint8Array): string | undefined {
  if (output.length < TEXT_START || toHex(output.subarray(0, 4)) !== ERROR_SELECTOR)
    return undefined
  const end = TEXT_START + Number(bytesToBigInt(output, TEXT_START - 32, TEXT_START))
  return end > output.length ? undefined : fromUtf8(output.subarray(TEXT_START, end))
}

/** The error for a failed call or receipt: 3 with the bytes of a revert, otherwise -32000. */
export function failureOf({ status, output }: Omit<SimulationResult, 'gas'>): RpcError {
  const reason = reasonIn(output)
  const text = TEXTS[status]
  // The extension `ethereum` gives a reason also to a transaction that could not start.
  if (text !== undefined) return refused(withGroupHint(reason ?? text))
  if (status === Status.revertInstruction || reason !== undefined) {
    return reverted(to0x(output), reason && withGroupHint(reason))
  }
  return refused(`execution failed with status ${status} (${statusMessage(status)})`)
}
