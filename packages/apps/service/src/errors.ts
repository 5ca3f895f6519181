import { BcosError, hasReason, isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { Operation, Problem } from './api/types.ts'
import { type ServiceErrorCode, serviceErrorGuide } from './error-guide.ts'
import {
  explain,
  type Explanation,
  type Reason,
  REFUSALS,
  type ValuesOf,
} from './refusals/reasons.ts'

/**
 * An error of the service. In its details, `operation` is the operation concerned, and `operations` are all operations
 * of the same request, both as JSON. If a payment was refused because of an invoice, `receivable` is that invoice's
 * number on the chain, and `invoice` has the facts as JSON. `refusal` has the reason and its values as JSON.
 */
export class ServiceError extends BcosError<
  ServiceErrorCode,
  {
    readonly operation: string | null
    readonly operations: string | null
    readonly receivable: number | null
    readonly invoice: string | null
    readonly refusal: string | null
  }
> {
  override readonly name = 'ServiceError'

  constructor(
    code: ServiceErrorCode,
    cause: string | Explanation,
    subject?: Operation | Pick<Problem, 'receivable' | 'invoice' | 'reason' | 'values'>,
    batch?: readonly Operation[],
  ) {
    const isOperation = subject !== undefined && 'id' in subject
    const { receivable, invoice } = (isOperation ? subject.problem : subject) ?? {}
    // The reason of an operation's own problem need not be that of a request about it.
    const { message, reason, values }: Explanation =
      typeof cause === 'string' ? { ...(!isOperation && subject), message: cause } : cause
    super(code, message, {
      details: {
        operation: isOperation ? JSON.stringify(subject) : null,
        operations: batch === undefined ? null : JSON.stringify(batch),
        receivable: receivable ?? null,
        invoice: invoice === undefined ? null : JSON.stringify(invoice),
        refusal: reason === undefined ? null : JSON.stringify({ reason, values }),
      },
    })
  }
}

/** The operation that an error concerns, also when the error has come from another thread or process. */
export function operationOf(error: unknown): Operation | undefined {
  const text = isBcosError(error) ? error.details['operation'] : undefined
  return typeof text === 'string' ? JSON.parse(text) : undefined
}

/**
 * Extracts the operations from the error of a request for many payments, of which some have failed. Returns `undefined`
 * for other errors.
 */
export function operationsOf(error: unknown): readonly Operation[] | undefined {
  const text = isBcosError(error) ? error.details['operations'] : undefined
  return typeof text === 'string' ? JSON.parse(text) : undefined
}

/** A clerk must understand a refusal with one of these codes, so it needs a reason, and with that a Chinese text. */
type CodeWithReason =
  | 'SERVICE_REFUSED'
  | 'SERVICE_NOT_FOUND'
  | 'SERVICE_NOT_READY'
  | 'SERVICE_FAILED'

/** Throws for an outage, damaged data or a malformed request of a program. Pages show the text of its code. */
export function fail(code: Exclude<ServiceErrorCode, CodeWithReason>, message: string): never {
  throw new ServiceError(code, message)
}

/** The error of a reason. */
export function refusal<TReason extends Reason>(
  reason: TReason,
  ...values: ValuesOf<TReason>
): ServiceError {
  return new ServiceError(REFUSALS[reason][0], explain(reason, ...values))
}

export function refuse<TReason extends Reason>(
  reason: TReason,
  ...values: ValuesOf<TReason>
): never {
  throw refusal(reason, ...values)
}

/**
 * Maps those error codes of other packages that mean an invalid request or a contract's refusal to the service's codes.
 * All other codes of other packages become `SERVICE_UNAVAILABLE`.
 */
const FOREIGN: readonly (readonly [RegExp, ServiceErrorCode])[] = [
  [
    /^(?:PROTOCOL_INVALID_ABI|SDK_INVALID_ARTIFACT|SDK_TIME_UNIT|COMMON_INVALID_JSON|COMMON_JSON_LIMIT)/,
    'SERVICE_INVALID_REQUEST',
  ],
  [/^SDK_(?:UNKNOWN|AMBIGUOUS)_FUNCTION|^SDK_NO_EVIDENCE/, 'SERVICE_NOT_FOUND'],
  [/^PRIVACY_(?!UNFINISHED)|^PROTOCOL_DOCUMENT|^ALLIANCE_REFUSED/, 'SERVICE_REFUSED'],
  [/^SDK_(?:CALL_FAILED|UNUSABLE_ACCOUNT|SUCCESSOR_DEPLOYS)/, 'SERVICE_REFUSED'],
]

const isOwnCode = (code: string): code is ServiceErrorCode => Object.hasOwn(serviceErrorGuide, code)

/** Converts any error into the code, message and remedy that the service reports. */
export function problemOf(error: unknown): Problem {
  const given = isBcosError(error) ? error.code : ''
  const code = isOwnCode(given)
    ? given
    : (FOREIGN.find(([pattern]) => pattern.test(given))?.[1] ?? 'SERVICE_UNAVAILABLE')
  const { receivable, invoice, refusal: reason } = isBcosError(error) ? error.details : {}
  return {
    code,
    message: messageOf(error),
    remedy: serviceErrorGuide[code].remedy,
    ...(typeof reason === 'string' && JSON.parse(reason)),
    ...(typeof receivable === 'number' && { receivable }),
    ...(typeof invoice === 'string' && { invoice: JSON.parse(invoice) }),
  }
}

/** For `catch`: ignores that a contract has refused a call, or lacks the function. */
export function unlessRefused(error: unknown): undefined {
  if (isBcosError(error, 'SDK_CALL_FAILED') || isBcosError(error, 'PROTOCOL_INVALID_ABI'))
    return undefined
  throw error
}

/**
 * For `catch`: rethrows an outage, such as an unreachable node, and ignores every other error. A contract call that the
 * node has cancelled is ignored too, because another member's contract can provoke that.
 */
export function unlessOutage(error: unknown): undefined {
  const isCancelled = hasReason(error, 'callCancelled')
  if (isCancelled || problemOf(error).code !== 'SERVICE_UNAVAILABLE') return undefined
  throw error
}
