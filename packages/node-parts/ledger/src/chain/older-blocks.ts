/**
 * Checks and stores the blocks before a snapshot. A node that joined from a snapshot takes part at once, and adds those
 * blocks later, from the latest to the first.
 * @module
 */
import { bytesToText, type ByteText, isBcosError, messageOf, toHex } from '@bcos-ts/common/internal'
import {
  type CryptoSuite,
  decodeBlock,
  type DecodedBlock,
  decodeList,
  encodeNonces,
  SYSTEM_TABLES,
  SystemTableName as Name,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { settledTransactions } from '@bcos-ts/protocol/internal/ethereum'
import type { OlderBlock, RowsOfKey } from '@bcos-ts/protocol/internal/ports'
import { assertContent } from './block-content.ts'
import { CorruptChainError } from './errors.ts'

/** Key of the row that stores the lowest block number of a node that joined from a snapshot. C++ nodes lack it. */
export const FIRST_BLOCK = 'first_block'
/** Fixed id of the `FIRST_BLOCK` row. The id is below those that tables assign, and differs from that of the commit proof. */
const FIRST_BLOCK_ID = 3
/**
 * The row id for the blocks that are downloaded after joining from a snapshot. Row ids normally
 * come from executing the block, but each of these rows is alone under its key, so any id works.
 */
const INDEX_ROW_ID = 0

/**
 * Builds the row that says that the node has every block from `first` on. The row is stored as if
 * the snapshot's block `joinedAt` had written it. That keeps it out of later incremental backups,
 * which do not contain the older blocks either.
 */
export function firstBlockRow(first: number, joinedAt: number): RowsOfKey {
  const fields = new Map([
    ['key', FIRST_BLOCK],
    ['value', String(first)],
  ])
  const row = { id: FIRST_BLOCK_ID, blockNumber: joinedAt, isRemoved: false, fields }
  return { table: Name.currentState, key: FIRST_BLOCK, rows: [row] }
}

/**
 * Decodes a peer's block and checks its transactions and receipts against its header. `check` can refuse the block too.
 * The caller must check by the hash that the block belongs to the chain. Throws `LEDGER_CORRUPT`.
 */
export function readOlderBlock(
  bytes: Uint8Array,
  { suite, rules }: { readonly suite: CryptoSuite; readonly rules: VersionRules },
  check: (decoded: DecodedBlock) => void,
): OlderBlock {
  try {
    const decoded = decodeBlock(bytes, suite)
    assertContent(decoded.block, suite, rules)
    check(decoded)
    const { number, parentHash } = decoded.block.header
    return { number, hash: decoded.hash, parentHash, rows: rowsOf(decoded, bytes) }
  } catch (error) {
    if (!isBcosError(error) || isBcosError(error, 'LEDGER_CORRUPT')) throw error
    throw new CorruptChainError(`a block cannot be read (${messageOf(error)})`, error)
  }
}

/**
 * Builds the rows that store a block and its indexes, as a node writes them when it commits the
 * block.
 */
function rowsOf({ block, hash }: DecodedBlock, bytes: Uint8Array): readonly RowsOfKey[] {
  const { header, transactions } = block
  const number = String(header.number)
  const hashText = toHex(hash)
  const items = decodeList(bytes)
  const row = (
    table: string,
    key: ByteText,
    values: Readonly<Record<string, ByteText>>,
  ): RowsOfKey => {
    const keyField = SYSTEM_TABLES.get(table)?.keyField ?? 'key'
    const fields = new Map([...Object.entries(values), [keyField, key]])
    const stored = { id: INDEX_ROW_ID, blockNumber: header.number, isRemoved: false, fields }
    return { table, key, rows: [stored] }
  }
  return [
    row(Name.numberToHash, number, { value: hashText }),
    row(Name.hashToBlock, hashText, { value: bytesToText(bytes) }),
    row(Name.hashToHeader, hashText, {
      value: bytesToText(items.raw(0)),
      sigs: bytesToText(items.raw(3)),
    }),
    ...settledTransactions(block).map(([transaction, index]) =>
      row(Name.txHashToBlock, transaction, { value: number, index: String(index) }),
    ),
    row(Name.blockToNonces, number, { value: bytesToText(encodeNonces(transactions)) }),
  ]
}
