/**
 * A block as Ethereum's methods see it: without skipped transactions and heartbeats, with running totals.
 * @module
 */
import { assert, to0x } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import {
  type Block,
  type BlockHeader,
  type CryptoSuite,
  logBloom,
  type Receipt,
  recoverSenders,
  type Transaction,
  TransactionStatus,
  unitedBloom,
} from '@bcos-ts/protocol/internal'
import { isHeartbeat, isSkipped } from '@bcos-ts/protocol/internal/ethereum'
import type { Context } from './context.ts'
import { baseFeeOf, hasExtension } from './settings.ts'

export const BLOOM_BYTES = 256
/** Number of signatures that are recovered without a pause. */
const SENDERS_AT_ONCE = 128

export interface ListedTransaction {
  readonly transaction: Transaction
  readonly receipt: Receipt
  /** The index of the transaction among the listed transactions of its block. */
  readonly index: number
  /** The position of the transaction in the stored block. */
  readonly position: number
  readonly gasUsed: bigint
  readonly cumulativeGas: bigint
  readonly firstLogIndex: number
}

/** What the views of transactions, receipts and logs show of their block. */
export interface BlockHead {
  readonly header: BlockHeader
  /** The hash of the block, with `0x`. */
  readonly hash: string
  readonly baseFee: bigint
}

export interface ListedBlock extends BlockHead {
  readonly transactions: readonly ListedTransaction[]
  /** The listed transactions by their position in the stored block. */
  readonly byPosition: readonly (ListedTransaction | undefined)[]
  readonly gasUsed: bigint
}

/** The listed form of each decoded block. An entry ends when the block store drops its block from the cache. */
const listed = new WeakMap<Block, ListedBlock>()
const blooms = new WeakMap<ListedBlock, Uint8Array>()

export function headOf(
  { group: { chain } }: Context,
  number: number,
  header: BlockHeader | undefined,
): BlockHead {
  const hash = chain.hashOf(number)
  assert(header !== undefined && hash !== undefined, 'a chain has the blocks up to its height')
  return { header, hash: to0x(hash), baseFee: baseFeeOf(chain, number) }
}

/** A block as Ethereum's methods list it. Its number must not be above the height of the chain. */
export function listedBlock(context: Context, number: number): ListedBlock {
  const { chain } = context.group
  const { rules } = context
  const block = chain.block(number)
  assert(block !== undefined, 'a chain has the blocks up to its height')
  const known = listed.get(block)
  if (known !== undefined) return known
  const hasHeartbeats = hasExtension(chain, number)
  const transactions: ListedTransaction[] = []
  let cumulativeGas = 0n
  let logCount = 0
  const byPosition = block.transactions.map((transaction, position) => {
    const receipt = block.receipts[position]
    assert(receipt !== undefined, 'every transaction of a stored block has a receipt')
    if (isSkipped(transaction, receipt) || (hasHeartbeats && isHeartbeat(transaction))) {
      return undefined
    }
    const before = rules?.sumsReceiptGas === true ? block.receipts[position - 1]?.gasUsed : 0n
    // Refunds of 2.x can make the gas negative.
    const gas = BigInt.asIntN(256, receipt.gasUsed - (before ?? 0n))
    const gasUsed = gas < 0n ? 0n : gas
    cumulativeGas += gasUsed
    const [index, firstLogIndex] = [transactions.length, logCount]
    const one = { transaction, index, position, receipt, gasUsed, cumulativeGas, firstLogIndex }
    logCount += receipt.logs.length
    transactions.push(one)
    return one
  })
  const head = headOf(context, number, block.header)
  const result = { ...head, transactions, byPosition, gasUsed: cumulativeGas }
  listed.set(block, result)
  return result
}

/** The bloom of a receipt for Ethereum's methods, which uses keccak256 also on a national chain. */
export function receiptBloom(receipt: Receipt, suite: CryptoSuite): Uint8Array {
  return suite.name === 'standard' ? receipt.logBloom : logBloom(receipt.logs, standardSuite)
}

export function blockBloom(block: ListedBlock, suite: CryptoSuite): Uint8Array {
  const known = blooms.get(block)
  if (known !== undefined) return known
  const withLogs = block.transactions.filter(({ receipt }) => receipt.logs.length > 0)
  const bloom = unitedBloom(withLogs.map(({ receipt }) => receiptBloom(receipt, suite)))
  blooms.set(block, bloom)
  return bloom
}

/** Recovers the senders of a block, with pauses for other work. A block from the disk has none yet. */
export async function withSenders(
  { suite, signatures, turns }: Context,
  block: ListedBlock,
): Promise<ListedBlock> {
  const open = block.transactions.map((one) => one.transaction).filter((one) => !one.isSenderKnown)
  if (signatures === undefined) {
    for (const one of open) await turns.run(() => one.sender(suite))
    return block
  }
  for (let at = 0; at < open.length; at += SENDERS_AT_ONCE) {
    await turns.run(() => recoverSenders(open.slice(at, at + SENDERS_AT_ONCE), signatures))
  }
  return block
}

/**
 * The price that a transaction has paid for its gas. With a base fee of 0, gas is free whatever it offers. A transaction
 * above the limit of work has not run, and pays no tip.
 */
export function effectivePrice(
  one: Pick<ListedTransaction, 'transaction' | 'receipt'>,
  baseFee: bigint,
): bigint {
  const { ethereum } = one.transaction
  if (ethereum === undefined || baseFee === 0n) return baseFee
  if (one.receipt.status === TransactionStatus.gasOverflow) return baseFee
  const price = baseFee + ethereum.maxPriorityFeePerGas
  return price < ethereum.maxFeePerGas ? price : ethereum.maxFeePerGas
}

/** What the views of its logs need of a listed transaction. */
export interface ListedLogs extends Pick<ListedTransaction, 'index' | 'receipt' | 'firstLogIndex'> {
  readonly transaction: Pick<ListedTransaction['transaction'], 'hashText'>
}
