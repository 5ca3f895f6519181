import { BcosError, type ErrorDetails } from '@bcos-ts/common'

/** Reasons why a block store refuses a block or its own data. */
export type ChainErrorCode =
  | 'LEDGER_NOT_NEXT_BLOCK'
  | 'LEDGER_OTHER_GENESIS'
  | 'LEDGER_CORRUPT'
  | 'LEDGER_BLOCK_PENDING'

/** Base class of the errors of the block store. */
class ChainError<
  TCode extends ChainErrorCode = ChainErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'ChainError'
}

/** The block does not extend the head of the chain. Nothing was written. */
export class NotNextBlockError extends ChainError<
  'LEDGER_NOT_NEXT_BLOCK',
  { readonly number: number; readonly head: number; readonly reason: string }
> {
  constructor(number: number, head: number, reason: string) {
    super('LEDGER_NOT_NEXT_BLOCK', `block ${number} does not follow block ${head}: ${reason}`, {
      details: { number, head, reason },
    })
  }
}

/** The data directory belongs to another chain. */
export class OtherGenesisError extends ChainError<
  'LEDGER_OTHER_GENESIS',
  { readonly stored: string; readonly configured: string }
> {
  constructor(stored: string, configured: string) {
    super(
      'LEDGER_OTHER_GENESIS',
      `the data directory holds the chain with genesis ${stored}, but the genesis file makes ${configured}; ` +
        'restore the genesis file of that chain, or give this node another data directory',
      { details: { stored, configured } },
    )
  }
}

/** Invalid data in the database of a chain. */
export class CorruptChainError extends ChainError<'LEDGER_CORRUPT', { readonly what: string }> {
  constructor(what: string, cause?: unknown) {
    super(
      'LEDGER_CORRUPT',
      `the stored chain is damaged: ${what}; restore a backup, or stop the node and rename its database, so that it downloads the blocks again; keep the rest of its data`,
      { details: { what }, cause },
    )
  }
}

/** The node joined from a snapshot and does not have the block, or the transaction of an old block, yet. */
export class BlockPendingError extends ChainError<
  'LEDGER_BLOCK_PENDING',
  { readonly what: string; readonly first: number }
> {
  constructor(what: string, first: number) {
    super(
      'LEDGER_BLOCK_PENDING',
      `${what} is not here yet: this node has the blocks from ${first} on and downloads the older ones; ` +
        'ask another node, or ask again later',
      { details: { what, first } },
    )
  }
}
