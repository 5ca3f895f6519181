import { BcosError, type ErrorDetails, messageOf } from '@bcos-ts/common/internal'
import type { EvmErrorCode } from './error-guide.ts'
import type { EvmFailure } from './standalone/calls.ts'

/** Base class of the errors of this package. Tell them apart by `code`. */
export class EvmError<
  TCode extends EvmErrorCode = EvmErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'EvmError'
}

/** A function or constructor has failed. */
export class EvmCallFailedError extends EvmError<
  'EVM_CALL_FAILED',
  { readonly status: string; readonly reason: string }
> {
  /** The failure as a value, with the decoded error. */
  readonly result: EvmFailure

  constructor(subject: string, result: EvmFailure) {
    const { status, reason, cause } = result
    const options = { details: { status, reason }, ...(cause !== undefined && { cause }) }
    super('EVM_CALL_FAILED', `${subject} failed: ${reason}`, options)
    this.result = result
  }
}

/** Saved bytes cannot be loaded. */
export class InvalidEvmStateError extends EvmError<
  'EVM_INVALID_STATE',
  { readonly reason: string }
> {
  constructor(reason: string) {
    super('EVM_INVALID_STATE', `the state cannot be loaded: ${reason}`, { details: { reason } })
  }
}

/** The option `state` has answered with a promise outside of `evm.fetching`. */
export class StateNotFetchedError extends EvmError<
  'EVM_STATE_NOT_FETCHED',
  { readonly subject: string }
> {
  constructor(subject: string) {
    super(
      'EVM_STATE_NOT_FETCHED',
      `${subject} is still being fetched: run the call as await evm.fetching(() => …)`,
      { details: { subject } },
    )
  }
}

/** The option `state` has thrown, or has given an invalid answer. */
export class StateSourceError extends EvmError<
  'EVM_STATE_SOURCE_FAILED',
  { readonly subject: string }
> {
  constructor(subject: string, cause: unknown) {
    super(
      'EVM_STATE_SOURCE_FAILED',
      `the option "state" has not supplied ${subject}: ${messageOf(cause)}`,
      { details: { subject }, cause },
    )
  }
}

/** The node of a fork has not given what was asked of it. */
export class ForkNodeError extends EvmError<'EVM_FORK_FAILED'> {
  constructor(problem: string, cause?: unknown) {
    super('EVM_FORK_FAILED', `the node of the fork ${problem}`, { details: {}, cause })
  }
}

/** Code that runs within a call has used the EVM of that call. */
export class EvmBusyError extends EvmError<'EVM_BUSY'> {
  constructor() {
    super(
      'EVM_BUSY',
      'the EVM is running a call: a native contract or a source of state cannot use it',
      { details: {} },
    )
  }
}

/** The curves of Osaka's precompiled contracts are not available. */
export class MissingCurvesError extends EvmError<'EVM_MISSING_CURVES'> {
  constructor(cause: unknown) {
    super(
      'EVM_MISSING_CURVES',
      'the precompiled contracts for KZG, BLS12-381 and P-256 cannot be loaded here: pass the option "curves", ' +
        'such as osakaCurves() of @bcos-ts/crypto/node in a bundle for Node.js',
      { details: {}, cause },
    )
  }
}
