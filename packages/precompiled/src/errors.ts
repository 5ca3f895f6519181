import { BcosError, type ErrorDetails } from '@bcos-ts/common'
import type { PrecompiledErrorCode } from './error-guide.ts'

export type { PrecompiledErrorCode }

/** Base class of the errors of this package. Tell them apart by `code`. */
export class PrecompiledError<
  TCode extends PrecompiledErrorCode = PrecompiledErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'PrecompiledError'
}

/** Invalid declaration of a native contract: a signature, a selector or an address. */
export class InvalidDeclarationError extends PrecompiledError<
  'PRECOMPILED_INVALID_DECLARATION',
  { readonly what: string; readonly reason: string }
> {
  constructor(what: string, reason: string) {
    super('PRECOMPILED_INVALID_DECLARATION', `native contract, ${what}: ${reason}`, {
      details: { what, reason },
    })
  }
}

/** A call of `testContract` has failed. `details.reason` is the text that its receipt would have, and `cause` the exception of the contract. */
export class CallRefusedError extends PrecompiledError<
  'PRECOMPILED_CALL_REFUSED',
  { readonly reason: string }
> {
  constructor(reason: string, { text = reason, cause }: { text?: string; cause?: unknown } = {}) {
    super('PRECOMPILED_CALL_REFUSED', `the call was refused: ${text}`, {
      details: { reason },
      cause,
    })
  }
}
