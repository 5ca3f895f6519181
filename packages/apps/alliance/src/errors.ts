import { BcosError, type ErrorDetails, recordOf } from '@bcos-ts/common/internal'
import type { AllianceErrorCode } from './error-guide.ts'

export type { AllianceErrorCode }

/** The base of all errors of this package. */
export class AllianceError<
  TCode extends AllianceErrorCode = AllianceErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'AllianceError'
}

/** An invitation cannot be used, for example because it is damaged, expired or already used. */
export class InvitationError extends AllianceError<
  'ALLIANCE_INVITATION',
  { readonly reason: string }
> {
  constructor(reason: string) {
    super('ALLIANCE_INVITATION', `the invitation cannot be used: ${reason}`, {
      details: { reason },
    })
  }
}

/** The member that sent an invitation does not answer. */
export class UnreachableError extends AllianceError<
  'ALLIANCE_UNREACHABLE',
  { readonly endpoint: string; readonly reason: string }
> {
  constructor(endpoint: string, reason: string, cause?: unknown) {
    super('ALLIANCE_UNREACHABLE', `the member at ${endpoint} cannot be reached: ${reason}`, {
      details: { endpoint, reason },
      cause,
    })
  }
}

/** The server that a candidate has reached is not the member or the alliance that its invitation names. */
export class UntrustedError extends AllianceError<
  'ALLIANCE_UNTRUSTED',
  { readonly reason: string }
> {
  constructor(reason: string) {
    super('ALLIANCE_UNTRUSTED', `do not join: ${reason}`, { details: { reason } })
  }
}

/** The alliance's rules reject a statement or request, so it has no effect. */
export class RefusedError extends AllianceError<'ALLIANCE_REFUSED', { readonly reason: string }> {
  /** `reason` is normally the sentence for the user. If it is a code such as `wrongWords`, `text` gives the sentence. */
  constructor(reason: string, text: string = reason) {
    super('ALLIANCE_REFUSED', `the alliance does not accept this: ${text}`, {
      details: { reason },
    })
  }
}

/** A statement was sent, but is not in the log yet, because group 1 makes no blocks. */
export class WaitingError extends AllianceError<'ALLIANCE_WAITING', { readonly reason: string }> {
  constructor(reason: string, cause?: unknown) {
    super(
      'ALLIANCE_WAITING',
      `this is queued, and counts if group 1 continues within ten minutes: ${reason}`,
      { details: { reason }, cause },
    )
  }
}

/** Bytes or a request body that cannot be parsed as a valid statement. */
export class InvalidStatementError extends AllianceError<
  'ALLIANCE_STATEMENT',
  { readonly reason: string }
> {
  constructor(reason: string) {
    super('ALLIANCE_STATEMENT', `this is not a statement of an alliance: ${reason}`, {
      details: { reason },
    })
  }
}

/** The agent of this organisation does not answer. */
export class NoAgentError extends AllianceError<'ALLIANCE_NO_AGENT', { readonly folder: string }> {
  constructor(folder: string, cause?: unknown) {
    const remedy =
      recordOf(cause)['code'] === 'ECONNRESET'
        ? 'it has stopped or restarted during the request, which may have taken effect; "bcos-ts alliance history" shows that'
        : `run ${folder}/start_all.sh, or name another folder with --folder`
    super('ALLIANCE_NO_AGENT', `no agent answers for ${folder}: ${remedy}`, {
      details: { folder },
      cause,
    })
  }
}

/**
 * The log has a statement that only a newer release understands and that may affect this organisation, so its agent
 * stops acting.
 */
export class OutdatedAgentError extends AllianceError<'ALLIANCE_STATEMENT'> {
  constructor() {
    super(
      'ALLIANCE_STATEMENT',
      'the agent has stopped acting, because the log has a statement that is unknown to this release; install the newest release that this organisation has run, and restart. If it has run no newer one, another program has signed with its root key: replace that key, as the guide "When something is lost" describes for a stolen one',
      { details: {} },
    )
  }
}
