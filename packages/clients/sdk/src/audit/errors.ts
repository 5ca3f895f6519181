import { SdkError } from '../errors.ts'

/** A day, an amount or another part of an auditor's question cannot be read. */
export class InvalidQuestionError extends SdkError<
  'SDK_INVALID_QUESTION',
  { readonly condition: string }
> {
  constructor(condition: string, reason: string) {
    super('SDK_INVALID_QUESTION', `the condition "${condition}" ${reason}`, {
      details: { condition },
    })
  }
}

/** A report would lack the latest blocks. */
export class IndexIncompleteError extends SdkError<'SDK_INDEX_INCOMPLETE'> {
  constructor(reason: string) {
    super('SDK_INDEX_INCOMPLETE', `the index is not complete: ${reason}`, { details: {} })
  }
}
