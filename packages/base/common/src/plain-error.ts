import { BcosError, type ErrorDetails, isBcosError, messageOf } from './errors.ts'

/** An error as plain data. Messages between threads lose the codes of errors. */
export interface PlainError {
  readonly message: string
  readonly code?: string | undefined
  /** Of a {@link BcosError}. */
  readonly details?: ErrorDetails | undefined
  readonly cause?: PlainError | undefined
}

/** Turns anything thrown into data that can be posted to another thread. The stack is lost. */
export function plainErrorOf(error: unknown): PlainError {
  const message = messageOf(error)
  if (!(error instanceof Error)) return { message }
  const cause = error.cause === undefined ? undefined : plainErrorOf(error.cause)
  if (isBcosError(error)) return { message, code: error.code, details: error.details, cause }
  const code = 'code' in error ? String(error.code) : undefined
  return { message, code, cause }
}

/** Restores an error that came from another thread, with its code, details and causes, but not its subclass. */
export function errorOf({ message, code, details, cause: plain }: PlainError): Error {
  const cause = plain && errorOf(plain)
  if (code !== undefined && details !== undefined) {
    return new BcosError(code, message, { details, cause })
  }
  const error = new Error(message, cause && { cause })
  return code === undefined ? error : Object.assign(error, { code })
}
