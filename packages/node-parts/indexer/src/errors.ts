import { BcosError, type ErrorDetails } from '@bcos-ts/common'
import type { IndexErrorCode } from './error-guide.ts'

/** Base of all errors of this package. */
class IndexError<
  TCode extends IndexErrorCode = IndexErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'IndexError'
}

/** A condition of a query is unknown or has a wrong value. */
export class InvalidFilterError extends IndexError<
  'INDEX_INVALID_FILTER',
  { readonly condition: string }
> {
  constructor(condition: string, reason: string) {
    super('INDEX_INVALID_FILTER', `the condition ${JSON.stringify(condition)} ${reason}`, {
      details: { condition },
    })
  }
}

/** The index cannot answer at present. */
export class IndexUnavailableError extends IndexError<'INDEX_UNAVAILABLE'> {
  constructor(reason: string) {
    super('INDEX_UNAVAILABLE', `the index cannot answer: ${reason}`, { details: {} })
  }
}

/** The node does not have the last block of the index. */
export class OtherChainError extends IndexError<
  'INDEX_OTHER_CHAIN',
  { readonly block: number; readonly reason: string }
> {
  /** `height` is that of the node's chain. */
  constructor(block: number, height: number) {
    const reason =
      block > height
        ? `it is ahead of the chain: it has block ${block}, and the chain ends at block ${height}`
        : `its block ${block} differs from that of the chain`
    super(
      'INDEX_OTHER_CHAIN',
      `the node does not have block ${block} of the index; wait for the node, or use another folder for another chain`,
      { details: { block, reason } },
    )
  }
}
