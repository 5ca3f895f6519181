import {
  bytesToText,
  type ByteText,
  textToBytes,
  toHex,
  whenLoaded,
} from '@bcos-ts/common/internal'
import { decodeList, encodeList, SystemTableName } from '@bcos-ts/protocol/internal'
import { scanWithout } from '@bcos-ts/protocol/internal/parts'
import type { RowsOfKey, StorageSnapshot, StoredRow, TableStorage } from '@bcos-ts/protocol/ports'
import { ArchiveError } from '../errors.ts'
import type { BlockArchive } from './block-archive.ts'

const BLOCKS = SystemTableName.hashToBlock
/** The position of the signatures in the list of an encoded block. */
const SIGNATURES = 3

/** The hash that an encoded block names, in hex digits. */
export const blockHashOf = (block: Uint8Array): string => toHex(decodeList(block).bytes(2))

/** The row of an archived block: everything but the block. */
export function archivedRows({ table, key, rows }: RowsOfKey): RowsOfKey {
  const emptied = rows.map((row) => ({ ...row, fields: new Map([...row.fields, ['value', '']]) }))
  return { table, key, rows: emptied }
}

/** A storage whose archived blocks are read from files, so that all readers, exports and backups find them. */
export function archivedStorage(inner: TableStorage, archive: BlockArchive): TableStorage {
  return {
    takesDeltas: inner.takesDeltas ?? false,
    start: () => inner.start(),
    stop: () => {
      archive.close()
      return inner.stop()
    },
    ...archivedReader(inner, archive),
    commit: (batch) => inner.commit(batch),
    committedBlock: () => inner.committedBlock(),
    ...(inner.snapshot && { snapshot: () => archivedSnapshot(inner.snapshot!(), archive) }),
    ...(inner.prefetch && { prefetch: inner.prefetch.bind(inner) }),
    ...(inner.prefetchAsync && { prefetchAsync: inner.prefetchAsync.bind(inner) }),
    ...(inner.load && { load: inner.load.bind(inner) }),
    ...(inner.rewrite && { rewrite: inner.rewrite.bind(inner) }),
  }
}

/** A snapshot whose archived blocks are read from files. Scans do not read the blocks up to the block `after`. */
export function archivedSnapshot(
  inner: StorageSnapshot,
  archive: BlockArchive,
  after = -1,
): StorageSnapshot {
  return {
    ...archivedReader(inner, archive, after),
    committedBlock: () => inner.committedBlock(),
    ...(inner.rowsOf && { rowsOf: inner.rowsOf.bind(inner) }),
    ...(inner.prefetch && { prefetch: inner.prefetch.bind(inner) }),
    scanWithoutArchive: () => inner.scanWithoutArchive?.() ?? inner.scan(),
    scanWithout: (tables, since) => {
      const scan = () => scanWithout(inner, tables, since)
      if (tables.includes(BLOCKS)) return scan()
      return archivedReader({ select: inner.select.bind(inner), scan }, archive, after).scan()
    },
    close: () => inner.close(),
  }
}

function archivedReader(
  inner: Pick<TableStorage, 'select' | 'scan'>,
  archive: BlockArchive,
  after = -1,
): Pick<TableStorage, 'select' | 'scan'> {
  const filled = (table: string, key: ByteText, rows: readonly StoredRow[]) =>
    table === BLOCKS ? rows.map((row) => withBlock(row, key, archive, inner)) : rows
  return {
    select: (table, key) => filled(table, key, inner.select(table, key)),
    async *scan(): AsyncIterable<RowsOfKey> {
      for await (const one of inner.scan()) {
        const { table, key, rows } = one
        const isRead = table === BLOCKS && rows.some(({ blockNumber }) => blockNumber > after)
        yield isRead ? { table, key, rows: await whenLoaded(() => filled(table, key, rows)) } : one
      }
    },
  }
}

function withBlock(
  row: StoredRow,
  hash: ByteText,
  archive: BlockArchive,
  database: Pick<TableStorage, 'select'>,
): StoredRow {
  if (row.fields.get('value') !== '') return row
  const block = archive.block(row.blockNumber)
  if (blockHashOf(block) !== hash) {
    throw new ArchiveError(`block ${row.blockNumber}`, 'the archive belongs to another chain')
  }
  const signatures = database.select(SystemTableName.hashToHeader, hash)[0]?.fields.get('sigs')
  const value = bytesToText(signatures ? withSignatures(block, signatures) : block)
  return { ...row, fields: new Map([...row.fields, ['value', value]]) }
}

/** An archived block with the signatures that the database has kept with its header. They replace those in the file, which no hash covers. */
function withSignatures(block: Uint8Array, signatures: ByteText): Uint8Array {
  const list = decodeList(block)
  if (bytesToText(list.raw(SIGNATURES)) === signatures) return block
  return encodeList(
    list.items.map((_, at) => (at === SIGNATURES ? textToBytes(signatures) : list.raw(at))),
  )
}
