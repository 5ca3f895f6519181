/**
 * The service words its causes in English, for the users of its commands. The pages recognise them by their reasons.
 * @module
 */
import { BcosError, isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { Explanation, InvoiceStop } from '@bcos-ts/service/internal'

/** Why something was not done. Only an answer of the service has a code. */
export interface Refusal extends Explanation {
  readonly code?: string | undefined
  readonly invoice?: InvoiceStop | undefined
}

/** An answer of the service that refuses a request. */
export class RefusalError extends BcosError {
  readonly refusal: Refusal

  constructor(refusal: Refusal) {
    super(refusal.code ?? '', refusal.message, { details: {} })
    this.refusal = refusal
  }
}

export function refusalOf(error: unknown): Refusal {
  if (error instanceof RefusalError) return error.refusal
  // `fetch` rejects with these two types of errors.
  const reason =
    error instanceof TypeError || error instanceof DOMException ? 'noAnswer' : undefined
  return { message: messageOf(error), code: isBcosError(error) ? error.code : undefined, reason }
}
