/**
 * Small reads of a block as Ethereum's methods see it. A plain block lists all its transactions, so they come from single
 * parts of the stored block. Every other block is read through `listedBlock`.
 * @module
 */
import { rangeToHex } from '@bcos-ts/common/internal'
import type { HashText, Receipt, ReceiptPlace, Transaction } from '@bcos-ts/protocol/internal'
import type { BlockParts } from '@bcos-ts/protocol/internal/codecs'
import type { Context } from './context.ts'
import {
  blockBloom,
  type BlockHead,
  headOf,
  type ListedBlock,
  listedBlock,
  type ListedLogs,
  type ListedTransaction,
} from './listed-block.ts'

const HASH_BYTES = 32

/** The listed transactions of a block. Each member reads only what it returns. */
export interface BlockListing extends BlockHead {
  readonly count: number
  /** The transaction at an index among the listed transactions. */
  at(index: number): ListedTransaction | undefined
  /** The listed transaction at a position in the stored block. A caller that has the transaction passes it, to save a second read. */
  atPosition(position: number, transaction?: Transaction): ListedTransaction | undefined
  logsAt(place: ReceiptPlace): ListedLogs | undefined
  gasUsed(): bigint
  bloom(): Uint8Array
  hashes(): readonly HashText[]
  transactionBytes(): number
}

/** Opens the listing of a block, whose number must not be above the height of the chain. */
export function openListing(context: Context, number: number): BlockListing {
  // The receipts of old chain formats have sums of gas, which the stored totals would add up again.
  const parts =
    context.rules?.sumsReceiptGas === true ? undefined : context.group.chain.parts(number)
  return parts?.isPlain !== true
    ? listingOf(context, listedBlock(context, number))
    : plainListing(context, number, parts)
}

export function listingOf({ suite }: Context, block: ListedBlock): BlockListing {
  const { header, hash, baseFee, transactions, byPosition } = block
  return {
    header,
    hash,
    baseFee,
    count: transactions.length,
    at: (index) => transactions[index],
    atPosition: (position) => byPosition[position],
    logsAt: ({ position }) => byPosition[position],
    gasUsed: () => block.gasUsed,
    bloom: () => blockBloom(block, suite),
    hashes: () => transactions.map(({ transaction }) => transaction.hashText),
    transactionBytes: () => transactions.reduce((sum, one) => sum + one.transaction.raw.length, 0),
  }
}

function plainListing(context: Context, number: number, parts: BlockParts): BlockListing {
  const { header, hash, baseFee } = headOf(context, number, context.group.chain.header(number))
  const at = (position: number, transaction = parts.transaction(position)) =>
    transaction && new PlainTransaction(parts, position, transaction)
  return {
    header,
    hash,
    baseFee,
    get count() {
      return parts.count
    },
    at,
    atPosition: at,
    logsAt: (place) => new PlainTransaction(parts, place.position, place),
    gasUsed: () => gasUpTo(parts, parts.count - 1, parts.receipt(parts.count - 1)!),
    // The stored blooms of a national chain are not those of keccak256.
    bloom: () =>
      context.suite.name === 'standard'
        ? parts.logBloom()
        : blockBloom(listedBlock(context, number), context.suite),
    hashes: () => {
      const all = parts.transactionHashes()
      return Array.from({ length: parts.count }, (_, index) =>
        rangeToHex(all, HASH_BYTES * index, HASH_BYTES * (index + 1)),
      )
    },
    transactionBytes: () => parts.transactionBytes(),
  }
}

/** The gas of the receipts of a plain block up to this one, which is at `position`. */
function gasUpTo(parts: BlockParts, position: number, { gasUsed }: Receipt): bigint {
  return BigInt(parts.totalsBefore(position)!.gas) + gasUsed
}

/** A transaction of a plain block. Its receipt is in another piece of the block, and is read only for a view that shows it. */
class PlainTransaction<TTransaction> {
  readonly transaction: TTransaction
  readonly index: number
  readonly position: number
  readonly #parts: BlockParts
  #receipt: Receipt | undefined
  #firstLogIndex: number | undefined

  constructor(parts: BlockParts, position: number, transaction: TTransaction) {
    this.#parts = parts
    this.index = position
    this.position = position
    this.transaction = transaction
  }

  get receipt(): Receipt {
    return (this.#receipt ??= this.#parts.receipt(this.position)!)
  }

  get gasUsed(): bigint {
    return this.receipt.gasUsed
  }

  get cumulativeGas(): bigint {
    return gasUpTo(this.#parts, this.position, this.receipt)
  }

  get firstLogIndex(): number {
    return (this.#firstLogIndex ??= this.#parts.totalsBefore(this.position)!.logs)
  }
}
