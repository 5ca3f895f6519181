/**
 * The backup files of a group in a folder: a full one, and those with the changes since an earlier one.
 * @module
 */
import { closeSync, createReadStream, existsSync, openSync, readdirSync, readSync } from 'node:fs'
import { join } from 'node:path'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { InvalidBackupError } from '@bcos-ts/storage-crud/internal'
import {
  type BackupCipher,
  type BackupHeader,
  decodeBackup,
  readBackupHeader,
} from '@bcos-ts/storage-crud/internal/backup'
import { OtherHistoryError } from '../errors.ts'

/** A backup in a folder, and the blocks that it covers. */
export interface BackupFile {
  readonly path: string
  readonly header: BackupHeader
}

const START_BYTES = 4096
const DIGITS = 10
const digits = (number: number): string => String(number).padStart(DIGITS, '0')

/** `group1-0000000000-0000000120.backup`: the first and the last block in it. */
export function backupFileName({ groupId, since, height }: BackupHeader): string {
  return `group${groupId}-${digits(since + 1)}-${digits(height)}.backup`
}

/** Backups of a group, in the order of their blocks. Throws `STORAGE_INVALID_BACKUP`. */
export function backupsIn(folder: string, groupId: number): readonly BackupFile[] {
  if (!existsSync(folder)) return []
  return readdirSync(folder)
    .filter((name) => name.startsWith(`group${groupId}-`) && name.endsWith('.backup'))
    .toSorted()
    .map((name) => {
      const path = join(folder, name)
      return { path, header: readBackupHeader(startOf(path), path) }
    })
}

function startOf(path: string): Uint8Array {
  const file = openSync(path, 'r')
  try {
    const bytes = new Uint8Array(START_BYTES)
    return bytes.subarray(0, readSync(file, bytes))
  } finally {
    closeSync(file)
  }
}

/**
 * The files that together contain the state after the latest block, or after `height`: a full backup, and the changes
 * after it. Throws `STORAGE_INVALID_BACKUP` when one is missing.
 */
export function seriesOf(
  files: readonly BackupFile[],
  height: number = Math.max(-1, ...files.map(({ header }) => header.height)),
): readonly BackupFile[] {
  const series: BackupFile[] = []
  for (let next = height; next >= 0; next = series[0]?.header.since ?? -1) {
    const found = files
      .filter(({ header }) => header.height === next && isOfChain(header, series[0]?.header))
      .toSorted((a, b) => a.header.since - b.header.since)[0]
    if (found === undefined) {
      const path = series[0]?.path ?? 'the folder'
      const reason = series[0] === undefined ? noBackupAt(next, files) : MISSING
      throw new InvalidBackupError(path, reason.replace('%', String(next)))
    }
    series.unshift(found)
  }
  return series
}

const MISSING = 'the backup before it, up to block %, is missing'

function noBackupAt(height: number, files: readonly BackupFile[]): string {
  const heights = [...new Set(files.map(({ header }) => header.height))].toSorted((a, b) => a - b)
  const nearest = [heights.findLast((one) => one < height), heights.find((one) => one > height)]
  const known = nearest.filter((one) => one !== undefined).join(' and ')
  return `it has no backup up to block ${height}${known === '' ? '' : `; the nearest end with block ${known}`}`
}

function isOfChain(header: BackupHeader, later: BackupHeader | undefined): boolean {
  return later === undefined || later.genesisHash === header.genesisHash
}

/** Throws `NODE_OTHER_HISTORY` unless every file ends with a block of the node. `hashes` are those of the node, by number. */
export function assertSameHistory(
  files: readonly BackupFile[],
  hashes: ReadonlyMap<number, string | undefined>,
): void {
  for (const { path, header } of files) {
    const hash = hashes.get(header.height)
    if (hash !== header.hash) throw new OtherHistoryError(path, header.height, hash !== undefined)
  }
}

/** Reads a whole file, and returns its header. `progress` gets the bytes read so far. Throws `STORAGE_INVALID_BACKUP`. */
export async function checkBackup(
  path: string,
  cipher?: BackupCipher,
  progress?: (bytes: number) => void,
): Promise<BackupHeader> {
  const counted = async function* (): AsyncIterable<Uint8Array> {
    const file = createReadStream(path)
    for await (const piece of file) {
      progress?.(file.bytesRead)
      yield piece
    }
  }
  const { header, rows } = await decodeBackup(counted(), path, cipher)
  for await (const _ of rows) {
    // The checksum is compared after the last row.
  }
  return header
}

/** The rows of all files, the earliest first. Later rows of a key replace earlier ones. */
export async function* rowsOfSeries(
  series: readonly BackupFile[],
  cipher?: BackupCipher,
): AsyncIterable<RowsOfKey> {
  for (const { path } of series) {
    const { rows } = await decodeBackup(createReadStream(path), path, cipher)
    yield* rows
  }
}
