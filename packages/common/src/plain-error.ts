import { BcosError, type ErrorDetails, isBcosError, messageOf } from './errors.ts'

/** An error as plain data. Messages between threads lose the codes of errors. */
export interface PlainError {
  readonly message: string
  readonly code?: string | undefined
  /** Of a {@link BcosError}. */
  readonly details?: ErrorDetails | undefined
  readonly cause?: PlainError | undefined
}

export function plainErrorOf(error: unknown): PlainError {
  const message = messageOf(error)
  if (!(error instanceof Error)) return { message }
  const cause = error.cause === undefined ? undefined : plainErrorOf(error.cause)
  if (isBcosError(error)) return { message, code: error.code, details: error.details, cause }
  const code = 'code' in error ? String(error.code) : undefined
  return { message, code, cause }
}

export function errorOf({ message, code, details, cause: plain }: PlainError): Error {
  const cause = plain && errorOf(plain)
  if (code !== undefined && details !== undefined) {
    return new BcosError(code, message, { details, cause })
  }
  const error = new Error(message, cause && { cause })
  return code === undefined ? error : Object.assign(error, { code })
}
