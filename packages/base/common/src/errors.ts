const BRAND = Symbol.for('@bcos-ts/error')

/** Details are plain data: they are logged, sent over RPC and compared in tests. */
export type ErrorDetails = Readonly<Record<string, string | number | bigint | boolean | null>>

/** The facts that a program can read from an error, and the error that led to it. */
export interface BcosErrorOptions<TDetails extends ErrorDetails> {
  readonly details: TDetails
  readonly cause?: unknown
}

/**
 * Base class of all errors. `code` is stable; `message` may change at any time.
 *
 * An error informs the caller of bad input, invalid data of a peer, or a full disk. A broken invariant is a bug and not
 * an error: use {@link assert}, which stops the current step.
 */
export class BcosError<
  TCode extends string = string,
  TDetails extends ErrorDetails = ErrorDetails,
> extends Error {
  override readonly name: string = 'BcosError'
  readonly code: TCode
  readonly details: TDetails

  constructor(code: TCode, message: string, options: BcosErrorOptions<TDetails>) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause })
    this.code = code
    this.details = options.details
    Object.defineProperty(this, BRAND, { value: true })
  }
}

/**
 * Use this instead of `instanceof`: it also works when two copies of the package are loaded.
 * `isBcosError<BlockGapError>(error, 'STORAGE_BLOCK_GAP')` also types the details.
 */
export function isBcosError<TError extends BcosError = BcosError>(
  error: unknown,
  code?: TError['code'],
): error is TError {
  if (typeof error !== 'object' || error === null || !(BRAND in error)) return false
  return code === undefined || ('code' in error && error.code === code)
}

/** The message of any thrown value. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

/** Thrown by {@link assert}. Do not catch it to continue. */
export class InvariantViolation extends Error {
  override readonly name = 'InvariantViolation'
}

/** Checks an invariant. Active in production. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantViolation(message)
}

/** Marks the end of a `switch` over all cases. A new case then becomes a compile error here. */
export function unreachable(value: never): never {
  throw new InvariantViolation(`unreachable case: ${JSON.stringify(value)}`)
}

/** Whether an error, or one of its causes, is a stack overflow. Only the message of that `RangeError` tells. */
export function isStackOverflow(error: unknown): boolean {
  if (error instanceof RangeError && error.message.includes('call stack')) return true
  return error instanceof Error && isStackOverflow(error.cause)
}
