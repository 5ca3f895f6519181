/**
 * Copies blocks from a database into its archive, and compares the copy. Nothing here changes the database.
 * @module
 */
import { assert, isBcosError, textToBytes, whenLoaded } from '@bcos-ts/common/internal'
import { type CryptoSuite, SystemTableName } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, StoreCipher, TableStorage } from '@bcos-ts/protocol/ports'
import { ArchiveError } from '@bcos-ts/storage-crud/internal'
import {
  type ArchivedRange,
  archivedRows,
  archiveFileName,
  archivesAmong,
  type BlockArchive,
} from '@bcos-ts/storage-crud/internal/archive'
import { archivePieces, blockHashOf } from '@bcos-ts/storage-crud/internal/maintenance'
import { ArchiveCopyError, TargetUnwritableError } from '../errors.ts'
import { WRITE_REASONS } from '../target-folder.ts'
import { type Place, refusalOf, type UploadProgress } from './place.ts'
import { blockComparer } from './same-block.ts'

/** The most blocks in one file. */
export const FILE_BLOCKS = 10_000
/** The blocks that leave the database in one write. */
const BATCH_BLOCKS = 500

/** The rows as the database has them, without the archive. */
type Database = Pick<TableStorage, 'select'>

/** Blocks `first` to `last`, both included. */
export type BlockRange = Omit<ArchivedRange, 'path'>

export interface BlockCopy {
  readonly groupId: number
  readonly database: Database
  readonly dataFolder: string
  readonly target: Place
  readonly archive: BlockArchive
  readonly cipher: StoreCipher | undefined
  readonly suite: CryptoSuite | undefined
  readonly uploadProgress?: UploadProgress | undefined
}

export function rowsOfBlock(database: Database, number: number): RowsOfKey {
  const table = SystemTableName.hashToBlock
  const [row] = database.select(SystemTableName.numberToHash, String(number))
  const key = row?.fields.get('value') ?? ''
  return { table, key, rows: database.select(table, key) }
}

const valueOf = (database: Database, number: number): string | undefined =>
  rowsOfBlock(database, number).rows[0]?.fields.get('value')

function blockOf(database: Database, number: number): Uint8Array {
  const value = valueOf(database, number)
  assert(value !== undefined && value !== '', 'the database has all blocks after the archived ones')
  return textToBytes(value)
}

/** A node that has joined from a snapshot downloads older blocks in descending order. */
export const hasFirstBlock = (database: Database): boolean => valueOf(database, 1) !== undefined

/** The last block that has left the database; 0 for none. Blocks leave it in order. */
export function lastArchived(database: Database, height: number): number {
  let low = 0
  for (let high = height; high - low > 1;) {
    const middle = Math.floor((low + high) / 2)
    if (valueOf(database, middle) === '') low = middle
    else high = middle
  }
  return low
}

/** The node reads all archived blocks from one place. Throws `STORAGE_ARCHIVE` unless that is the target. */
export async function assertContinued(copy: BlockCopy, last: number): Promise<void> {
  const { database, archive, target } = copy
  if (last === 0) return
  const refuse = (reason: string, cause?: unknown): never => {
    const remedy = `Blocks 1 to ${last} were archived before: name their place, or move their files here first`
    throw new ArchiveError(target.place, `${reason}. ${remedy}`, cause)
  }
  const block = await whenLoaded(() => archive.block(last)).catch((error: unknown) => {
    if (!isBcosError<ArchiveError>(error, 'STORAGE_ARCHIVE')) throw error
    // A file in cold storage shows the right place too.
    return refusalOf(error) === 'cold' ? undefined : refuse(error.details.reason, error)
  })
  if (block !== undefined && blockHashOf(block) !== rowsOfBlock(database, last).key)
    refuse('the archive belongs to another chain')
}

/**
 * Puts one file of the wanted blocks into the archive, and returns the last block of it that the node can read there. Throws
 * `NODE_ARCHIVE_COPY`, `NODE_TARGET_UNWRITABLE` and `STORAGE_ARCHIVE`.
 */
export async function copyBlocks(copy: BlockCopy, { first, last }: BlockRange): Promise<number> {
  const names = await copy.target.names(`group${copy.groupId}-0`)
  const next = archivesAmong(names, copy.groupId).find((file) => file.last >= first)
  const lastMax = Math.min(first + FILE_BLOCKS - 1, last, (next?.first ?? Infinity) - 1)
  // An interrupted call, a restore or a new download leaves blocks in the database that have a file.
  const file =
    next !== undefined && next.first <= first ? next : await addFile(copy, { first, last: lastMax })
  const range = { ...file, first, last: Math.min(file.last, last) }
  await compareBlocks(copy, range)
  return range.last
}

async function addFile(copy: BlockCopy, range: BlockRange): Promise<ArchivedRange> {
  const { groupId, database, cipher, target } = copy
  const name = archiveFileName(groupId, range.first, range.last)
  const pieces = archivePieces({
    groupId,
    ...range,
    blockOf: (one) => blockOf(database, one),
    cipher,
  })
  try {
    await target.add(name, pieces, { drafts: copy.dataFolder, progress: copy.uploadProgress })
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error
    const { place, reason } = error.details
    const isUnwritable = [...WRITE_REASONS.values()].includes(reason)
    throw isUnwritable ? new TargetUnwritableError(place, reason, error) : error
  }
  return { ...range, path: name }
}

/** Reads the blocks as the node will. */
async function compareBlocks(
  { archive, database, suite }: BlockCopy,
  { path, first, last }: ArchivedRange,
): Promise<void> {
  const differenceOf = blockComparer(suite)
  for (let number = first; number <= last; number++) {
    const own = blockOf(database, number)
    const difference = await whenLoaded(() => differenceOf(archive.block(number), own)).catch(
      (error: unknown) => {
        if (isBcosError<ArchiveError>(error, 'STORAGE_ARCHIVE')) return error.details.reason
        if (isBcosError(error, 'PROTOCOL_INVALID_RLP')) return error.message
        throw error
      },
    )
    if (difference !== undefined) throw new ArchiveCopyError(path, number, difference)
  }
}

/** The rows that replace those of the blocks, in batches for `rewrite`. */
export function* removalsOf(
  database: Database,
  { first, last }: BlockRange,
): Iterable<readonly RowsOfKey[]> {
  for (let from = first; from <= last; from += BATCH_BLOCKS) {
    const length = Math.min(BATCH_BLOCKS, last - from + 1)
    yield Array.from({ length }, (_, i) => archivedRows(rowsOfBlock(database, from + i)))
  }
}
