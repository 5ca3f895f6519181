/**
 * Blocks that arrive after the state. A node that joined from a snapshot takes part at once, and adds the blocks before
 * the snapshot from the latest to the first.
 * @module
 */
import { bytesToText, type ByteText, isBcosError, messageOf, toHex } from '@bcos-ts/common'
import {
  type CryptoSuite,
  decodeBlock,
  type DecodedBlock,
  decodeList,
  encodeNonces,
  SYSTEM_TABLES,
  SystemTableName as Name,
  type VersionRules,
} from '@bcos-ts/protocol'
import { settledTransactions } from '@bcos-ts/protocol/ethereum'
import type { OlderBlock, RowsOfKey } from '@bcos-ts/protocol/ports'
import { assertContent } from './block-content.ts'
import { CorruptChainError } from './errors.ts'

/** Row next to the counters of the chain. C++ nodes do not have it. */
export const FIRST_BLOCK = 'first_block'
/** Below the first id of a table, and different from that of the proof of a commit. */
const FIRST_BLOCK_ID = 3
/** Ids come from execution. These rows are the only ones of their keys, so their ids have no meaning. */
const INDEX_ROW_ID = 0

/**
 * The row with the lowest block from which on all are present. It has the number of the snapshot's block, so that it
 * stays out of later backups of changes, which do not contain the added blocks either.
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
 * Reads a block of a peer and checks its hash, transactions and receipts. Whether it belongs to the chain follows from
 * its hash. `check` can refuse it too. Throws `LEDGER_CORRUPT`.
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

/** The same rows that a node writes when it commits the block. */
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
