import { BcosError, type ErrorDetails, messageOf } from '@bcos-ts/common/internal'
import type { Hazard, UnsafeTransaction, WorkExcess } from '@bcos-ts/protocol/internal/ports'
import type { ExecutorErrorCode } from './error-guide.ts'

/** Base class of the errors of this package. Tell them apart by `code`. */
class ExecutorError<
  TCode extends ExecutorErrorCode = ExecutorErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'ExecutorError'
}

/** The block does not extend the latest committed one. */
export class WrongParentError extends ExecutorError<
  'EXECUTOR_WRONG_PARENT',
  { readonly expected: number; readonly actual: number }
> {
  constructor(expected: number, actual: number) {
    super(
      'EXECUTOR_WRONG_PARENT',
      `block ${actual} cannot be executed now: block ${expected} is next`,
      {
        details: { expected, actual },
      },
    )
  }
}

/** The block cannot be executed. */
export class InvalidBlockError extends ExecutorError<
  'EXECUTOR_INVALID_BLOCK',
  { readonly number: number; readonly reason: string }
> {
  constructor(number: number, reason: string) {
    super('EXECUTOR_INVALID_BLOCK', `block ${number} cannot be executed: ${reason}`, {
      details: { number, reason },
    })
  }
}

/**
 * A proposed block, or one of its transactions, exceeds the limit on work. Work is a count of
 * execution effort that also covers what gas does not.
 */
export class WorkLimitError extends ExecutorError<'EXECUTOR_WORK_LIMIT', WorkExcess> {
  constructor(details: WorkExcess) {
    const { scope, index, limit } = details
    const who =
      scope === 'block' ? `the first ${index} transactions need` : `transaction ${index} needs`
    super('EXECUTOR_WORK_LIMIT', `${who} more work than ${limit} gas, the limit of a ${scope}`, {
      details,
    })
  }
}

const HAZARDS: Readonly<Record<Hazard, string>> = {
  undoneWrites: 'a refused CREATE undoes its earlier writes, and it goes on',
  endsCppNodes: 'a call of a native contract would end the C++ nodes of the group',
  indirectAdministration: 'a contract administers the group with the rights of its signer',
  foreignRow: 'a contract changes a row of a table that it may not write',
  differentResults: 'sealers get different results for it',
  exception: 'its execution throws',
  timeout: 'its execution does not end in time',
}

/**
 * A proposed block has a transaction that is valid but unsafe, so that sealers refuse it.
 * `details.hazard` names the unsafe behaviour.
 */
export class UnsafeTransactionError extends ExecutorError<
  'EXECUTOR_UNSAFE_TRANSACTION',
  UnsafeTransaction
> {
  constructor(details: UnsafeTransaction, cause?: unknown) {
    const thrown = cause === undefined ? '' : `: ${messageOf(cause)}`
    const message = `transaction ${details.index} is unsafe: ${HAZARDS[details.hazard]}${thrown}`
    super('EXECUTOR_UNSAFE_TRANSACTION', message, { details, cause })
  }
}

/** A component, such as a custom virtual machine, lacks a method that the extension `ethereum` or a tracer needs. */
export class OlderPartError extends ExecutorError<
  'EXECUTOR_OLDER_PART',
  { readonly part: string }
> {
  constructor(part: string, method: string, task = 'run a group with the extension ethereum') {
    super('EXECUTOR_OLDER_PART', `${part} cannot ${task}: the method "${method}" is missing`, {
      details: { part },
    })
  }
}

/** The configured engine runs only groups with the extension `ethereum`. */
export class EngineNeedsExtensionError extends ExecutorError<
  'EXECUTOR_ENGINE_NEEDS_EXTENSION',
  { readonly engine: string }
> {
  constructor(engine: string) {
    super(
      'EXECUTOR_ENGINE_NEEDS_EXTENSION',
      `tx_execute.evm=${engine} needs a group with the extension ethereum: remove the key from group.N.ini until the group has it`,
      { details: { engine } },
    )
  }
}

/** A read-only call was cancelled before it had a result. */
export class CallTooLongError extends ExecutorError<
  'EXECUTOR_CALL_TOO_LONG',
  { readonly limitMs: number; readonly key: string }
> {
  constructor(limitMs: number, key: string) {
    super(
      'EXECUTOR_CALL_TOO_LONG',
      `the call was cancelled after ${limitMs / 1000} s, the limit of this node (${key})`,
      { details: { limitMs, key } },
    )
  }
}

/** A read-only call was refused, because too many expensive calls already wait on this node. */
export class CallsWaitError extends ExecutorError<
  'EXECUTOR_CALLS_WAIT',
  { readonly waiting: number }
> {
  constructor(waiting: number) {
    super(
      'EXECUTOR_CALLS_WAIT',
      `${waiting} expensive calls are waiting on this node: try again later`,
      { details: { waiting } },
    )
  }
}

/** The node no longer has, or does not yet have, the state after the requested block. */
export class NoHistoryError extends ExecutorError<
  'EXECUTOR_NO_HISTORY',
  { readonly block: number; readonly oldest: number; readonly latest: number }
> {
  constructor(block: number, oldest: number, latest: number) {
    super(
      'EXECUTOR_NO_HISTORY',
      `the state of block ${block} is not available: the oldest block with state on this node is ${oldest}, and the latest is ${latest} (storage.history)`,
      { details: { block, oldest, latest } },
    )
  }
}

/** A read-only call has exceeded its limit of memory. */
export class CallTooLargeError extends ExecutorError<
  'EXECUTOR_CALL_TOO_LARGE',
  { readonly limitMiB: number }
> {
  constructor(limitMiB: number, key: string) {
    super(
      'EXECUTOR_CALL_TOO_LARGE',
      `the call needs more than ${limitMiB} MiB of memory (${key})`,
      { details: { limitMiB } },
    )
  }
}

/** A trace would take too much memory. */
export class TraceTooLargeError extends ExecutorError<
  'EXECUTOR_TRACE_TOO_LARGE',
  { readonly bytesMax: number }
> {
  constructor(bytesMax: number) {
    super(
      'EXECUTOR_TRACE_TOO_LARGE',
      `the trace is larger than ${bytesMax / 2 ** 20} MiB: ask for fewer transactions, or use onlyTopCall, disableStack or limit`,
      { details: { bytesMax } },
    )
  }
}
