/**
 * Small reads of a block as Ethereum's methods see it. A plain block lists all its transactions, so they come from single
 * parts of the stored block. Every other block is read through `listedBlock`.
 * @module
 */
import { assert, rangeToHex } from '@bcos-ts/common/internal'
import type { HashText, Transaction } from '@bcos-ts/protocol'
import type { BlockParts } from '@bcos-ts/protocol/internal/codecs'
import type { Context } from './context.ts'
import {
  blockBloom,
  type BlockHead,
  headOf,
  type ListedBlock,
  listedBlock,
  type ListedTransaction,
} from './listed-block.ts'

const HASH_BYTES = 32

/** The listed transactions of a block. Each member reads only what it returns. */
export interface BlockListing extends BlockHead {
  readonly count: number
  /** By its index among the listed transactions. */
  at(index: number): ListedTransaction | undefined
  /** By its position in the stored block. A caller that has the transaction saves its second read. */
  atPosition(position: number, transaction?: Transaction): ListedTransaction | undefined
  gasUsed(): bigint
  bloom(): Uint8Array
  hashes(): readonly HashText[]
  transactionBytes(): number
}

/** The block must not be above the height. */
export function openListing(context: Context, number: number): BlockListing {
  // The receipts of old chain formats have sums of gas, which the stored totals would add up again.
  const parts =
    context.rules?.sumsReceiptGas === true ? undefined : context.group.chain.parts(number)
  return parts?.totalsBefore(0) === undefined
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
    gasUsed: () => block.gasUsed,
    bloom: () => blockBloom(block, suite),
    hashes: () => transactions.map(({ transaction }) => transaction.hashText),
    transactionBytes: () => transactions.reduce((sum, one) => sum + one.transaction.raw.length, 0),
  }
}

function plainListing(context: Context, number: number, parts: BlockParts): BlockListing {
  const { count } = parts
  const { header, hash, baseFee } = headOf(context, number, context.group.chain.header(number))
  const receiptAt = (position: number) => {
    const [receipt, before] = [parts.receipt(position), parts.totalsBefore(position)]
    assert(receipt !== undefined && before !== undefined, 'a plain block has receipts and totals')
    const { gasUsed } = receipt
    const cumulativeGas = BigInt(before.gas) + gasUsed
    return { receipt, gasUsed, cumulativeGas, firstLogIndex: before.logs }
  }
  const at = (position: number, transaction = parts.transaction(position)) =>
    transaction && { transaction, index: position, position, ...receiptAt(position) }
  return {
    header,
    hash,
    baseFee,
    count,
    at,
    atPosition: at,
    gasUsed: () => receiptAt(count - 1).cumulativeGas,
    // The stored blooms of a national chain are not those of keccak256.
    bloom: () =>
      context.suite.name === 'standard'
        ? parts.logBloom()
        : blockBloom(listedBlock(context, number), context.suite),
    hashes: () => {
      const all = parts.transactionHashes()
      return Array.from({ length: count }, (_, index) =>
        rangeToHex(all, HASH_BYTES * index, HASH_BYTES * (index + 1)),
      )
    },
    transactionBytes: () => parts.transactionBytes(),
  }
}
