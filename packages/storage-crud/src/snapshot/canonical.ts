/**
 * Rows in a form that is equal on all nodes of a group.
 *
 * Each node stores the signatures of the first quorum that it heard of, so blocks differ. Their rows are kept without
 * the block and without its signatures.
 * @module
 */
import { bytesArgument, bytesToText, type ByteText, compareText } from '@bcos-ts/common/internal'
import { decodeList, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, StoredRow } from '@bcos-ts/protocol/ports'

/** Rows of the ledger that differ between nodes: the proof of the last block, and the first block that a node has. */
const OWN_ROWS: ReadonlySet<string> = new Set(['commit_proof', 'first_block'])

const BODY_FIELDS: Readonly<Record<string, readonly string[]>> = {
  [Name.hashToBlock]: ['value'],
  [Name.hashToHeader]: ['value', 'sigs'],
}

/** Blocks and their indexes. All their rows follow from the blocks. */
export const BLOCK_TABLES: readonly string[] = [
  Name.hashToBlock,
  Name.hashToHeader,
  Name.txHashToBlock,
  Name.numberToHash,
  Name.blockToNonces,
]

/** The rows of a key in the form that is equal on all nodes; `undefined` for rows that belong to one node. */
export function canonicalRows({ table, key, rows }: RowsOfKey): RowsOfKey | undefined {
  if (table === Name.currentState && OWN_ROWS.has(key)) return undefined
  const emptied = BODY_FIELDS[table] ?? []
  // Nodes that have not executed the block do not know the ids of these rows.
  const hasIds = !BLOCK_TABLES.includes(table)
  return {
    table,
    key,
    rows: rows.map((row) => canonicalRow(row, { emptied, id: hasIds ? row.id : 0 })),
  }
}

function canonicalRow(
  row: StoredRow,
  { emptied, id }: { readonly emptied: readonly string[]; readonly id: number },
): StoredRow {
  const fields = [...row.fields].toSorted(([a], [b]) => compareText(a, b))
  return {
    id,
    blockNumber: row.blockNumber,
    isRemoved: row.isRemoved,
    fields: new Map(fields.map(([name, value]) => [name, emptied.includes(name) ? '' : value])),
  }
}

/**
 * Puts the content of blocks back into canonical rows. `blockOf` returns the encoded block with a hash. It is called for the rows of blocks
 * only, in ascending order of hashes, and once for each of their two tables.
 */
export function withBlocks(one: RowsOfKey, blockOf: (hash: string) => Uint8Array): RowsOfKey {
  if (BODY_FIELDS[one.table] === undefined) return one
  const block = bytesArgument(blockOf(one.key), 'a block')
  const rows = one.rows.map((row): StoredRow => {
    return { ...row, fields: new Map([...row.fields, ...bodyOf(one.table, block)]) }
  })
  return { ...one, rows }
}

function bodyOf(table: string, block: Uint8Array): readonly (readonly [string, ByteText])[] {
  if (table === Name.hashToBlock) return [['value', bytesToText(block)]]
  const items = decodeList(block)
  return [
    ['value', bytesToText(items.raw(0))],
    ['sigs', bytesToText(items.raw(3))],
  ]
}
