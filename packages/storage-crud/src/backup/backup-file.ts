/**
 * Backups of tables as a stream of bytes.
 *
 * A line of text names the format, a line of JSON describes the content. Then come pieces of about a megabyte:
 * `length, 4 bytes | compressed records`. The end is a length of 0 and the SHA-256 of everything before it. A record is
 * `length | table and key | length | rows`, with rows as in the database.
 *
 * @example
 * ```ts
 * import { createWriteStream } from 'node:fs'
 * import { pipeline } from 'node:stream/promises'
 * import { encodeBackup } from '@bcos-ts/storage-crud/backup'
 *
 * await pipeline(encodeBackup(header, storage.scan()), createWriteStream('group1.backup'))
 * ```
 * @module
 */
import { createHash, type Hash } from 'node:crypto'
import {
  bytesArgument,
  concatBytes,
  equalBytes,
  fromUtf8,
  isBcosError,
  messageOf,
  type Timers,
  utf8,
} from '@bcos-ts/common/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { RowEncoder } from '../drivers/row-codec.ts'
import { InvalidBackupError } from '../errors.ts'
import { ByteSource } from './byte-source.ts'
import { withHeartbeat } from './heartbeat.ts'
import { packPiece, PIECE_BYTES_MAX, unpackPiece } from './packing.ts'
import { decodeRecords, encodeRecord, LENGTH_BYTES, lengthBytes } from './records.ts'

/** The header of a backup, which describes its content. */
export interface BackupHeader {
  readonly groupId: number
  /** The hash of the chain's genesis block, 64 hex digits. */
  readonly genesisHash: string
  /** The number of the last block in the backup. */
  readonly height: number
  /** The hash of the last block in the backup, 64 hex digits. */
  readonly hash: string
  /** The block after which the rows of an incremental backup were written; -1 for a full backup. */
  readonly since: number
  /** The custom parts, such as a virtual machine, without which a node cannot continue this chain. */
  readonly parts?: readonly string[]
  /** The versions of custom native contracts that the node had. */
  readonly contracts?: readonly unknown[]
}

/** Encrypts the pieces of a backup. */
export interface BackupCipher {
  seal(entry: { readonly name: Uint8Array; readonly value: Uint8Array }): Uint8Array
  open(sealed: Uint8Array): { readonly value: Uint8Array }
}

/** An opened backup, whose rows are read as they are iterated. */
export interface Backup {
  readonly header: BackupHeader
  /** The rows of the backup. Iterating throws `STORAGE_INVALID_BACKUP` for damage, at the latest after the last row. */
  readonly rows: AsyncIterable<RowsOfKey>
}

const TITLE = 'bcos-ts backup 1'
const ENCRYPTED_TITLE = 'bcos-ts encrypted backup 1'
const TITLE_BYTES_MAX = 100
const HEADER_BYTES_MAX = 131_072
const DIGEST_BYTES = 32
const PIECE_BYTES = 1_048_576
const PIECE_NAME = utf8('backup')

/**
 * Streams the bytes of a backup file. The header stays readable when the rows are encrypted. With `timers`, an empty piece
 * follows each ten seconds without another one, so that a reader does not give up while unchanged rows are skipped.
 */
export async function* encodeBackup(
  header: BackupHeader,
  rows: AsyncIterable<RowsOfKey>,
  cipher?: BackupCipher,
  timers?: Timers,
): AsyncIterable<Uint8Array> {
  const digest = createHash('sha256')
  const hashed = (bytes: Uint8Array): Uint8Array => {
    digest.update(bytes)
    return bytes
  }
  yield hashed(
    utf8(`${cipher === undefined ? TITLE : ENCRYPTED_TITLE}\n${JSON.stringify(header)}\n`),
  )
  const pieces = piecesOf(rows, header.since)
  for await (const records of timers === undefined ? pieces : withHeartbeat(pieces, timers)) {
    const value = await packPiece(records)
    const content = cipher === undefined ? value : cipher.seal({ name: PIECE_NAME, value })
    yield hashed(concatBytes(lengthBytes(content.length), content))
  }
  yield hashed(lengthBytes(0))
  yield new Uint8Array(digest.digest())
}

/** The records of the keys that were written after the block `since`. */
async function* piecesOf(rows: AsyncIterable<RowsOfKey>, since: number): AsyncIterable<Uint8Array> {
  let records: Uint8Array[] = []
  let length = 0
  const encoder = new RowEncoder()
  for await (const one of rows) {
    if (!one.rows.some(({ blockNumber }) => blockNumber > since)) continue
    const record = encodeRecord(one, encoder)
    records.push(record)
    length += record.length
    if (length < PIECE_BYTES) continue
    yield concatBytes(...records)
    records = []
    length = 0
  }
  if (records.length > 0) yield concatBytes(...records)
}

/** Reads the header. `name` is the file or address, for errors. Throws `STORAGE_INVALID_BACKUP`. */
export async function decodeBackup(
  bytes: AsyncIterable<Uint8Array>,
  name: string,
  cipher?: BackupCipher,
): Promise<Backup> {
  const digest = createHash('sha256')
  const source = new ByteSource(bytes)
  const title = await source.line(TITLE_BYTES_MAX)
  if (title !== TITLE && title !== ENCRYPTED_TITLE) {
    const isNewer = title?.startsWith('bcos-ts') === true
    throw new InvalidBackupError(name, isNewer ? 'a newer release wrote it' : 'it is no backup')
  }
  if (title === ENCRYPTED_TITLE && cipher === undefined) {
    throw new InvalidBackupError(name, 'it is encrypted, and storage_security is disabled')
  }
  const text = await source.line(HEADER_BYTES_MAX)
  digest.update(utf8(`${title}\n${text}\n`))
  const used = title === ENCRYPTED_TITLE ? cipher : undefined
  return { header: headerOf(text, name), rows: readRecords(source, { name, digest, cipher: used }) }
}

function headerOf(text: string | undefined, name: string): BackupHeader {
  try {
    const header: unknown = JSON.parse(text ?? '')
    if (isHeader(header)) return header
  } catch {}
  throw new InvalidBackupError(name, 'its second line is damaged')
}

function isHeader(value: unknown): value is BackupHeader {
  const {
    groupId,
    genesisHash,
    height,
    hash,
    since,
    parts = [],
  } = (value ?? {}) as Partial<Record<keyof BackupHeader, unknown>>
  return (
    Array.isArray(parts) &&
    [groupId, height, since].every(Number.isInteger) &&
    [genesisHash, hash].every((one) => typeof one === 'string')
  )
}

interface Reading {
  readonly name: string
  readonly digest: Hash
  readonly cipher: BackupCipher | undefined
}

async function* readRecords(source: ByteSource, reading: Reading): AsyncIterable<RowsOfKey> {
  try {
    yield* checkedRecords(source, reading)
  } finally {
    await source.close()
  }
}

async function* checkedRecords(
  source: ByteSource,
  { name, digest, cipher }: Reading,
): AsyncIterable<RowsOfKey> {
  for (;;) {
    const head = await source.take(LENGTH_BYTES)
    const length = head && new DataView(head.buffer, head.byteOffset).getUint32(0)
    if (head === undefined || length === undefined) throw new InvalidBackupError(name, CUT)
    digest.update(head)
    if (length === 0) break
    const content = length > PIECE_BYTES_MAX ? undefined : await source.take(length)
    if (content === undefined) throw new InvalidBackupError(name, CUT)
    digest.update(content)
    yield* await recordsIn(content, name, cipher)
  }
  const expected = await source.take(DIGEST_BYTES)
  if (expected === undefined || !equalBytes(expected, new Uint8Array(digest.digest()))) {
    throw new InvalidBackupError(name, expected === undefined ? CUT : 'its checksum is wrong')
  }
}

const CUT = 'it is truncated or damaged'

async function recordsIn(
  content: Uint8Array,
  name: string,
  cipher: BackupCipher | undefined,
): Promise<readonly RowsOfKey[]> {
  try {
    const packed = cipher === undefined ? content : cipher.open(content).value
    const bytes = await unpackPiece(packed)
    return decodeRecords(bytes)
  } catch (error) {
    const isCipher = isBcosError(error, 'CRYPTO_CIPHER')
    const reason = isCipher ? 'it was encrypted with another data key' : messageOf(error)
    throw new InvalidBackupError(name, reason, error)
  }
}

/** The header of a file that starts with these bytes, without reading the rest. */
export function readBackupHeader(start: Uint8Array, name: string): BackupHeader {
  const [title, text] = fromUtf8(bytesArgument(start, 'start')).split('\n', 2)
  if (title !== TITLE && title !== ENCRYPTED_TITLE)
    throw new InvalidBackupError(name, 'it is no backup')
  return headerOf(text, name)
}
