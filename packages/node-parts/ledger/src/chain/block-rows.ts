/**
 * Writes the rows whose size grows with a block: the encoded block, and the index from each transaction hash to its
 * position in the block.
 * @module
 */
import {
  allocBytes,
  bytesToText,
  type ByteText,
  compareText,
  toHex,
} from '@bcos-ts/common/internal'
import {
  type Block,
  type CryptoSuite,
  type DecodedBlock,
  SystemTableName as Name,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type { BlockWrite } from '@bcos-ts/protocol/internal/cells'
import { hashesOf, ReceiptList, writeBlock } from '@bcos-ts/protocol/internal/codecs'
import { isSkipped, settledTransactions } from '@bcos-ts/protocol/internal/ethereum'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { RowWriter } from './row-writer.ts'

const HASH_BYTES = 32

/**
 * Adds the encoded block and its transaction index to a commit. Call the returned function after `tables.finish`. That
 * function returns the rows as bytes for the storage, or `undefined` if they had to be written through `tables`.
 */
export function addBlockRows(
  tables: StateTables,
  { block, hash }: DecodedBlock,
  suite: CryptoSuite,
  rules: VersionRules,
): () => BlockWrite | undefined {
  const encode: BlockWrite['encode'] = (reserve) =>
    writeBlock(block, ReceiptList.ofExecuted(block.receipts, rules), suite, reserve)
  const hashes = hashesOf(block.transactions)
  const order = settledByHash(block, hashes)
  const firstIds =
    order &&
    tables.reserveIds(
      new Map([
        [Name.hashToBlock, 1],
        [Name.txHashToBlock, order.length],
      ]),
    )
  if (order === undefined || firstIds === undefined) {
    const value = bytesToText(encode(allocBytes))
    new RowWriter(tables).putOnly(Name.hashToBlock, toHex(hash), { value })
    putPlaces(tables, block)
    return () => undefined
  }
  return () => ({
    id: firstIds.get(Name.hashToBlock)!,
    hash: toHex(hash),
    encode,
    places: { hashes, order, firstId: firstIds.get(Name.txHashToBlock)! },
  })
}

/**
 * The positions of the block's transactions, sorted by ascending hash. Leaves out those that
 * execution skipped. `undefined` if a hash occurs twice.
 */
function settledByHash(
  { transactions, receipts }: Block,
  hashes: Uint8Array,
): Uint32Array | undefined {
  const view = new DataView(hashes.buffer, hashes.byteOffset, hashes.length)
  const startOf = (index: number): number => view.getUint32(HASH_BYTES * index)
  // A typed array sorts without a comparison callback. So each key is one number: the start of a hash, then a position.
  const keys = new Float64Array(transactions.length)
  const positions = 2 ** (32 - Math.clz32(transactions.length))
  // A float has 53 exact bits, so the hash prefix is scaled down to leave room for the position.
  const scale = Math.min(1, 2 ** 21 / positions)
  let count = 0
  transactions.forEach((transaction, index) => {
    const receipt = receipts[index]
    if (receipt === undefined || !isSkipped(transaction, receipt))
      keys[count++] = Math.floor(startOf(index) * scale) * positions + index
  })
  keys.subarray(0, count).sort()
  const order = new Uint32Array(count)
  for (let rank = 0; rank < count; rank++) order[rank] = keys[rank]! & (positions - 1)
  if (order.every((index, rank) => rank === 0 || startOf(order[rank - 1]!) < startOf(index)))
    return order
  const textOf = (index: number): string => transactions[index]!.hashText
  order.sort((a, b) => compareText(textOf(a), textOf(b)))
  return order.some((index, rank) => rank > 0 && textOf(order[rank - 1]!) === textOf(index))
    ? undefined
    : order
}

function putPlaces(tables: StateTables, block: Block): void {
  const value = String(block.header.number)
  const settled = settledTransactions(block)
  const places = new Map<ByteText, Map<string, ByteText>>()
  for (const [hash, index] of settled) {
    places.set(hash, new Map<string, ByteText>().set('value', value).set('index', `${index}`))
  }
  // Writes all rows at once, unless a transaction is in the block twice. It then needs two rows, with two ids.
  if (places.size === settled.length && tables.putAll(Name.txHashToBlock, places)) return
  const rows = new RowWriter(tables)
  for (const [hash, index] of settled)
    rows.put(Name.txHashToBlock, hash, { value, index: `${index}` })
}
