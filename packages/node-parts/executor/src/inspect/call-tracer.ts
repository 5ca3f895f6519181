/**
 * The tree of a transaction's frames, in the form of geth's `callTracer`.
 * @module
 */
import { bytesToBigInt, equalBytes } from '@bcos-ts/common'
import { type CryptoSuite, TransactionStatus as Status } from '@bcos-ts/protocol'
import { decodeErrorText, selectorOf } from '@bcos-ts/protocol/internal/abi'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'
import type { TracerChoice } from '@bcos-ts/protocol/internal/ports'
import type { ExecutableTransaction } from '../executable.ts'
import { executeTransaction } from '../execute-transaction.ts'
import type { World } from '../world.ts'
import { FrameTracer, type TracedFrame } from './frame-tracer.ts'
import { hex, quantity, STOP_TEXTS, type TraceBudget } from './trace-text.ts'

/** The error text of each status. Tools match geth's texts, so those are used for every failure that Ethereum has too. */
const ERRORS: Readonly<Record<number, string>> = {
  [Status.outOfGasIntrinsic]: 'intrinsic gas too low',
  [Status.invalidNonce]: 'invalid nonce',
  [Status.notEnoughCash]: 'insufficient balance for transfer',
  [Status.outOfGasBase]: 'out of gas',
  [Status.badInstruction]: 'invalid opcode',
  [Status.badJumpDestination]: 'invalid jump destination',
  [Status.outOfGas]: 'out of gas',
  [Status.outOfStack]: 'stack limit reached',
  [Status.stackUnderflow]: 'stack underflow',
  [Status.precompiledError]: 'execution reverted',
  [Status.revertInstruction]: 'execution reverted',
  [Status.addressAlreadyUsed]: 'contract address collision',
  [Status.permissionDenied]: 'permission denied',
  [Status.callAddressError]: 'no contract at this address',
  [Status.contractFrozen]: 'contract frozen',
  [Status.accountFrozen]: 'account frozen',
  [Status.notEnoughRemainGas]: 'not enough account gas',
}

/** The codes of Solidity's `Panic(uint256)`, as geth names them. */
const PANICS: Readonly<Record<number, string>> = {
  0x00: 'generic panic',
  0x01: 'assert(false)',
  0x11: 'arithmetic underflow or overflow',
  0x12: 'division or modulo by zero',
  0x21: 'enum overflow',
  0x22: 'invalid encoded storage byte array accessed',
  0x31: 'out-of-bounds array access; popping on an empty array',
  0x32: 'out-of-bounds access of an array or bytesN',
  0x41: 'out of memory',
  0x51: 'uninitialized function',
}

type Options = Extract<TracerChoice, { name: 'callTracer' }> & { readonly firstLogIndex: number }

/** Executes a transaction and returns its trace and the number of logs in its receipt. */
export function traceCalls(
  transaction: ExecutableTransaction,
  world: World,
  options: Options,
  budget: TraceBudget,
): { readonly calls: JsonObject; readonly logCount: number } {
  const tracer = new FrameTracer(options, budget)
  const receipt = executeTransaction(transaction, { ...world, tracer })
  const gas = transaction.ethereum === undefined ? world.txGasLimit : transaction.gas
  const calls = jsonOf(tracer.tree({ ...transaction, gas }, receipt), world.suite, false)
  return { calls, logCount: receipt.logs.length }
}

/** Converts a frame and its calls to geth's JSON. Omits the logs of a failed frame, and of the frames within it. */
function jsonOf(frame: TracedFrame, suite: CryptoSuite, isUndone: boolean): JsonObject {
  const { kind, from, to, gas, gasUsed, input, output, value, status, calls, logs } = frame
  const isFailed = status !== Status.none
  const revertReason = isFailed ? reasonOf(output, suite) : undefined
  return {
    from: `0x${from}`,
    gas: quantity(gas),
    gasUsed: quantity(gasUsed),
    ...(to !== undefined && { to: `0x${to}` }),
    input: hex(input),
    ...(output.length > 0 && { output: hex(output) }),
    ...(isFailed && { error: errorOf(frame) }),
    ...(revertReason !== undefined && revertReason !== '' && { revertReason }),
    ...(calls.length > 0 && {
      calls: calls.map((one) => jsonOf(one, suite, isUndone || isFailed)),
    }),
    ...(logs.length > 0 && !isUndone && !isFailed && { logs: logs.map(logJson) }),
    ...(value !== undefined && { value: quantity(value) }),
    type: kind.toUpperCase(),
  }
}

const logJson = ({
  address,
  topics,
  data,
  index,
  position,
}: TracedFrame['logs'][number]): JsonObject => ({
  address: `0x${address}`,
  topics: topics.map(hex),
  data: hex(data),
  index: quantity(index),
  position: quantity(position),
})

function errorOf({ stop, status }: TracedFrame): string {
  if (stop === 'tooDeep') return 'max call depth exceeded'
  return (stop && STOP_TEXTS[stop]) ?? ERRORS[status] ?? `execution failed with status ${status}`
}

function reasonOf(output: Uint8Array, suite: CryptoSuite): string | undefined {
  const isPanic =
    output.length === 36 && equalBytes(output.subarray(0, 4), selectorOf('Panic(uint256)', suite))
  if (!isPanic) return decodeErrorText(output, suite)
  const code = bytesToBigInt(output.subarray(4))
  return PANICS[Number(code)] ?? `unknown panic code: ${quantity(code)}`
}
