/**
 * Instructions that start another frame.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import type { CallKind, NestedResult, VmMessage } from '@bcos-ts/protocol/ports'
import { COUNTED_GAS_MAX, HASH_WORD, wordsOf } from '../gas.ts'
import type { Frame } from '../machine.ts'
import { fromWord, toWord, type Word } from '../words.ts'
import { toAddress } from './environment.ts'

const DEPTH_MAX = 1024
/** An amount of gas that is more than any frame has. */
const ALL = toWord(2n ** 64n)

/** The requested gas, but at most 63/64 of the remaining gas (EIP-150). */
function forwardable(left: number, wanted: Word): number {
  const most = left - Math.floor(left / 64)
  return wanted < most ? Number(wanted) : most
}

/** Gas of the callee, and gas that the caller pays for it, which is lower by the stipend. */
interface Forwarded {
  readonly given: number
  readonly paid: number
  readonly spareGas?: bigint
}

/** The same as {@link forwardable} for amounts beyond the range of a number. */
function forwardableWide(frame: Frame, left: number, wanted: Word): Forwarded {
  const all = BigInt(left) + frame.spareGas
  const most = all - all / 64n
  const given = fromWord(wanted) < most ? fromWord(wanted) : most
  const counted = given > BigInt(COUNTED_GAS_MAX) ? COUNTED_GAS_MAX : Number(given)
  return { given: counted, paid: counted, spareGas: given - BigInt(counted) }
}

function forward(frame: Frame, left: number, wanted: Word): Forwarded {
  if (frame.spareGas !== 0n) return forwardableWide(frame, left, wanted)
  const gas = forwardable(left, wanted)
  frame.host.tracer?.forwards?.(gas, left)
  return { given: gas, paid: gas }
}

function payFor(frame: Frame, { paid, spareGas }: Forwarded, result: NestedResult): void {
  if (spareGas === undefined) frame.charge(paid - result.gasLeft)
  else frame.chargeWide(BigInt(paid) + spareGas, BigInt(result.gasLeft) + (result.spareGas ?? 0n))
}

interface CallOperands {
  readonly kind: CallKind
  readonly wantedGas: Word
  readonly target: Address
  readonly value: Word
  readonly inputAt: Word
  readonly inputSize: Word
  readonly outputAt: Word
  readonly outputSize: Word
}

function operands(frame: Frame, kind: CallKind): CallOperands {
  return {
    kind,
    wantedGas: frame.pop(),
    target: toAddress(frame.pop()),
    value: kind === 'call' || kind === 'callcode' ? frame.pop() : 0,
    inputAt: frame.pop(),
    inputSize: frame.pop(),
    outputAt: frame.pop(),
    outputSize: frame.pop(),
  }
}

const expandFor = (frame: Frame, call: CallOperands): boolean =>
  frame.expand(call.inputAt, call.inputSize) && frame.expand(call.outputAt, call.outputSize)

/** CALL and CALLCODE. With a value they cost more and fail immediately, because no contract has a balance. */
export const callWithValue =
  (kind: 'call' | 'callcode') =>
  (frame: Frame): void => {
    const call = operands(frame, kind)
    const { schedule } = frame.environment
    if (!expandFor(frame, call)) return
    const hasValue = call.value !== 0
    if (kind === 'call' && hasValue && frame.message.isStatic) return frame.stop('staticViolation')
    const cost = hasValue ? priceOfValue(frame, kind, call.target) : 0
    const left = frame.gasHere() - cost
    if (left < 0) return frame.stop('outOfGas')
    const forwarded = forward(frame, left, call.wantedGas)
    frame.returnData = EMPTY_BYTES
    frame.gas -= cost
    const isRefused =
      frame.message.depth >= DEPTH_MAX ||
      (hasValue && frame.host.getBalance(frame.message.recipient) < fromWord(call.value))
    const stipend = hasValue ? schedule.callStipend : 0
    const passed = hasValue ? { ...forwarded, given: forwarded.given + stipend } : forwarded
    if (isRefused) {
      skipCall(frame, call, passed)
      frame.charge(-stipend)
      return
    }
    enterCall(frame, call, passed)
  }

function priceOfValue(frame: Frame, kind: CallKind, target: Address): number {
  const { callValue, callNewAccount } = frame.environment.schedule
  const isNew = kind === 'call' && frame.host.getCodeHash(target) === undefined
  return callValue + (isNew ? callNewAccount : 0)
}

export function delegatecall(frame: Frame): void {
  callWithoutValue(frame, operands(frame, 'delegatecall'))
}

export function staticcall(frame: Frame): void {
  callWithoutValue(frame, operands(frame, 'staticcall'))
}

function callWithoutValue(frame: Frame, call: CallOperands): void {
  if (!expandFor(frame, call)) return
  const forwarded = forward(frame, frame.gasHere(), call.wantedGas)
  // Keeps the return data of an earlier call, unlike CALL.
  if (frame.message.depth >= DEPTH_MAX) return skipCall(frame, call, forwarded)
  enterCall(frame, call, forwarded)
}

function skipCall(frame: Frame, call: CallOperands, forwarded: Forwarded): void {
  frame.host.tracer?.charged?.(forwarded.given)
  frame.host.tracer?.skipped?.(calleeOf(frame, call, forwarded))
  frame.push(0)
}

function calleeOf(frame: Frame, call: CallOperands, forwarded: Forwarded): VmMessage {
  const { message } = frame
  const keepsRecipient = call.kind === 'callcode' || call.kind === 'delegatecall'
  const isDelegate = call.kind === 'delegatecall'
  const sentValue = call.value === 0 ? 0n : fromWord(call.value)
  const callee = {
    kind: call.kind,
    isStatic: message.isStatic || call.kind === 'staticcall',
    depth: message.depth + 1,
    gas: forwarded.given,
    sender: isDelegate ? message.sender : message.recipient,
    recipient: keepsRecipient ? message.recipient : call.target,
    codeAddress: call.target,
    value: isDelegate ? message.value : sentValue,
    data: frame.memory.callData(Number(call.inputAt), Number(call.inputSize)),
  }
  return forwarded.spareGas === undefined ? callee : { ...callee, spareGas: forwarded.spareGas }
}

function enterCall(frame: Frame, call: CallOperands, forwarded: Forwarded): void {
  frame.host.tracer?.charged?.(forwarded.paid)
  frame.call(calleeOf(frame, call, forwarded), (result) => {
    frame.returnData = result.returnData
    frame.push(result.isSuccess ? 1 : 0)
    const length = Math.min(Number(call.outputSize), result.returnData.length)
    frame.memory.write(Number(call.outputAt), length, { bytes: result.returnData, from: 0 })
    payFor(frame, forwarded, result)
  })
}

export const create =
  (kind: 'create' | 'create2') =>
  (frame: Frame): void => {
    const { message } = frame
    if (message.isStatic) return frame.stop('staticViolation')
    const value = frame.pop()
    const offset = frame.pop()
    const size = frame.pop()
    const salt = kind === 'create2' ? frame.pop() : undefined
    if (!frame.expand(offset, size)) return
    const length = Number(size)
    if (salt !== undefined && !frame.charge(HASH_WORD * wordsOf(length))) return
    frame.returnData = EMPTY_BYTES
    const isRefused =
      message.depth >= DEPTH_MAX ||
      (value !== 0 && frame.host.getBalance(message.recipient) < fromWord(value))
    const forwarded = forward(frame, frame.gasHere(), ALL)
    const creation = (): VmMessage => ({
      kind,
      isStatic: false,
      depth: message.depth + 1,
      gas: forwarded.given,
      ...(forwarded.spareGas !== undefined && { spareGas: forwarded.spareGas }),
      sender: message.recipient,
      recipient: message.recipient,
      codeAddress: message.recipient,
      value: fromWord(value),
      data: frame.memory.copy(Number(offset), length),
      ...(salt !== undefined && { salt: fromWord(salt) }),
    })
    if (isRefused) {
      frame.host.tracer?.skipped?.(creation())
      return frame.push(0)
    }
    frame.call(creation(), (result) => {
      frame.returnData = result.returnData
      const created = result.isSuccess ? result.createdAddress : undefined
      frame.push(created === undefined ? 0 : toWord(BigInt(`0x${created}`)))
      payFor(frame, forwarded, result)
    })
  }
