import { BcosError, type ErrorDetails } from '@bcos-ts/common'
import type { ProtocolErrorCode } from './guides/errors.ts'

/** Base class of the errors of this package. Tell them apart by `code`. */
export class ProtocolError<
  TCode extends ProtocolErrorCode = ProtocolErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'ProtocolError'
}

/** Invalid RLP, or RLP of another structure. */
export class InvalidRlpError extends ProtocolError<
  'PROTOCOL_INVALID_RLP',
  { readonly reason: string; readonly offset: number }
> {
  constructor(reason: string, offset: number) {
    super('PROTOCOL_INVALID_RLP', `invalid RLP at byte ${offset}: ${reason}`, {
      details: { reason, offset },
    })
  }
}

/** Valid RLP that is not a transaction. `field` is the first invalid field. */
export class InvalidTransactionError extends ProtocolError<
  'PROTOCOL_INVALID_TRANSACTION',
  { readonly field: string; readonly reason: string }
> {
  constructor(field: string, reason: string, cause?: unknown) {
    super('PROTOCOL_INVALID_TRANSACTION', `invalid transaction, field ${field}: ${reason}`, {
      details: { field, reason },
      cause,
    })
  }
}

/** Valid RLP that is not a block, header or receipt. */
export class InvalidBlockError extends ProtocolError<
  'PROTOCOL_INVALID_BLOCK',
  { readonly part: string; readonly reason: string }
> {
  constructor(part: string, reason: string, cause?: unknown) {
    super('PROTOCOL_INVALID_BLOCK', `invalid block, ${part}: ${reason}`, {
      details: { part, reason },
      cause,
    })
  }
}

/** Invalid genesis parameters. */
export class InvalidGenesisError extends ProtocolError<
  'PROTOCOL_INVALID_GENESIS',
  { readonly parameter: string; readonly reason: string }
> {
  constructor(parameter: string, reason: string) {
    super('PROTOCOL_INVALID_GENESIS', `invalid genesis, ${parameter}: ${reason}`, {
      details: { parameter, reason },
    })
  }
}

/** Invalid ABI data or ABI description. */
export class InvalidAbiError extends ProtocolError<
  'PROTOCOL_INVALID_ABI',
  { readonly type: string; readonly reason: string }
> {
  constructor(type: string, reason: string) {
    super('PROTOCOL_INVALID_ABI', `ABI type ${type}: ${reason}`, { details: { type, reason } })
  }
}

/** Invalid channel frame. Later data on the connection cannot be read. */
export class InvalidChannelFrameError extends ProtocolError<
  'PROTOCOL_INVALID_FRAME',
  { readonly reason: string }
> {
  constructor(reason: string) {
    super('PROTOCOL_INVALID_FRAME', `invalid channel frame: ${reason}`, { details: { reason } })
  }
}

/** Unsupported format version of a chain. `reason` contains the version and the supported ones. */
export class UnsupportedVersionError extends ProtocolError<
  'PROTOCOL_UNSUPPORTED_VERSION',
  { readonly version: string }
> {
  constructor(version: string, reason = 'it is not supported') {
    super('PROTOCOL_UNSUPPORTED_VERSION', `supported_version "${version}": ${reason}`, {
      details: { version },
    })
  }
}

/** Data on disk in the format of a later release. */
export class NewerDataError extends ProtocolError<
  'PROTOCOL_NEWER_DATA',
  { readonly what: string; readonly format: number; readonly known: number }
> {
  constructor(what: string, format: number, known: number) {
    super(
      'PROTOCOL_NEWER_DATA',
      `${what} was written by a newer release (format ${format}, this one reads up to ${known}); install that release again`,
      { details: { what, format, known } },
    )
  }
}

/** A program has passed an option that a function cannot use. */
export class InvalidOptionError extends ProtocolError<
  'PROTOCOL_INVALID_OPTION',
  { readonly option: string; readonly expected: string }
> {
  constructor(option: string, expected: string, value: number | string) {
    super('PROTOCOL_INVALID_OPTION', `the option ${option} is ${value}: give ${expected}`, {
      details: { option, expected },
    })
  }
}

/** A table would drop a part of a condition, or compare it wrongly. */
export class InvalidConditionError extends ProtocolError<
  'PROTOCOL_INVALID_CONDITION',
  { readonly part: string }
> {
  constructor(part: string, problem: string) {
    super('PROTOCOL_INVALID_CONDITION', `${part} ${problem}`, { details: { part } })
  }
}

/** A document cannot be sent, stored or read. */
export class DocumentError extends ProtocolError<'PROTOCOL_DOCUMENT', { readonly reason: string }> {
  constructor(reason: string) {
    super('PROTOCOL_DOCUMENT', reason, { details: { reason } })
  }
}
