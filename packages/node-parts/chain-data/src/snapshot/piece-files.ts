/**
 * Snapshots of a group in a folder: a file for each piece, named after its SHA-256, and a small file for each snapshot.
 * Pieces that two snapshots have in common exist once. The folder is a cache: whatever is read from it is checked, and a
 * damaged file is reported and removed.
 * @module
 */
import { createHash } from 'node:crypto'
import { mkdir, readdir, readFile, rm } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { fromHex, messageOf, recordOf, utf8 } from '@bcos-ts/common/internal'
import { replaceFileAsync } from '@bcos-ts/common/internal/files'
import {
  decodePieceList,
  encodePieceList,
  FalseSnapshotError,
  PIECE_HEADERS,
  type SnapshotPoint,
} from '@bcos-ts/ledger/internal'
import type { HashText } from '@bcos-ts/protocol'
import { type BackupCipher, packPiece, unpackPiece } from '@bcos-ts/storage-crud/internal/backup'

/** In the data folder of a group. */
export const SNAPSHOTS_FOLDER = 'snapshots'
/** Snapshots of version 1, without headers, had no version in the name. */
const POINT_FILE = /^\d+-v2\.json$/
const pointFile = (height: number): string => `${height}-v2.json`

const HASH = /^[0-9a-f]{64}$/
/** Pieces of each snapshot that a check reads: all of a small one. The others are checked when they are used. */
const PIECES_CHECKED = 64

const sha256 = (bytes: Uint8Array): HashText => createHash('sha256').update(bytes).digest('hex')

/** Decompresses a piece. Throws `SYNC_FALSE_SNAPSHOT` when it has another content. */
export async function openPiece(hash: HashText, packed: Uint8Array): Promise<Uint8Array> {
  let bytes: Uint8Array
  try {
    bytes = await unpackPiece(packed)
  } catch (error) {
    throw new FalseSnapshotError('a piece cannot be decompressed', error)
  }
  if (sha256(bytes) !== hash) throw new FalseSnapshotError('a piece has another content')
  return bytes
}

/** A snapshot that has all its files. */
export interface StoredSnapshot {
  readonly point: SnapshotPoint
  readonly pieces: readonly HashText[]
}

/** Gets each file that was found damaged or missing. */
export type OnDamage = (file: string, reason: string) => void

/** The pieces of snapshots in one folder, encrypted if there is a cipher. */
export class PieceFiles {
  readonly #folder: string
  readonly #cipher: BackupCipher | undefined
  readonly #onDamage: OnDamage

  constructor(folder: string, cipher?: BackupCipher, onDamage: OnDamage = () => {}) {
    this.#folder = folder
    this.#cipher = cipher
    this.#onDamage = onDamage
  }

  /** The snapshots that can be offered, the latest first. It removes the others. */
  async check(): Promise<readonly StoredSnapshot[]> {
    const names = new Set((await this.#use('', (path) => readdir(path))) ?? [])
    const found: StoredSnapshot[] = []
    for (const name of names) {
      if (!POINT_FILE.test(name)) continue
      const snapshot = await this.#use(name, (path) => this.#snapshotIn(path, names))
      if (snapshot !== undefined) found.push(snapshot)
    }
    return found.toSorted((a, b) => b.point.height - a.point.height)
  }

  async #snapshotIn(path: string, names: ReadonlySet<string>): Promise<StoredSnapshot> {
    const { height, hash, digest } = recordOf(JSON.parse(await readFile(path, 'utf8')))
    const isPoint = typeof height === 'number' && isHash(hash) && isHash(digest)
    if (!isPoint || basename(path) !== pointFile(height))
      throw new RangeError('it does not name its snapshot')
    const point = { height, hash, digest }
    const list = await this.#open(digest)
    if (list === undefined) throw lacks(digest)
    const pieces = decodePieceList(point, list.bytes)
    // Each snapshot has another digest, and so checks other pieces of the headers that all snapshots share.
    const step = Math.ceil(pieces.length / PIECES_CHECKED)
    const first = Number.parseInt(digest.slice(0, 8), 16) % step
    for (const [at, piece] of pieces.entries()) {
      if (!names.has(piece) || (at % step === first && (await this.#open(piece)) === undefined))
        throw lacks(piece)
    }
    return { point, pieces }
  }

  /** Writes a snapshot that begins with known pieces, and returns its digest with its place. */
  async write(
    place: Omit<SnapshotPoint, 'digest'>,
    pieces: AsyncIterable<Uint8Array>,
    known: readonly HashText[] = [],
  ): Promise<SnapshotPoint> {
    await mkdir(this.#folder, { recursive: true })
    const hashes: HashText[] = [...known]
    for await (const piece of pieces) hashes.push(await this.#put(piece))
    const digest = await this.#put(encodePieceList(place, hashes))
    const point = { ...place, digest }
    await replaceFileAsync(join(this.#folder, pointFile(place.height)), utf8(JSON.stringify(point)))
    return point
  }

  /** The compressed piece; `undefined` when it is missing or damaged. */
  async read(hash: HashText): Promise<Uint8Array | undefined> {
    return (await this.#open(hash))?.packed
  }

  /** Removes everything but these snapshots. */
  async keepOnly(kept: readonly StoredSnapshot[]): Promise<void> {
    const used = new Set(
      kept.flatMap(({ point, pieces }) => [pointFile(point.height), point.digest, ...pieces]),
    )
    const unused = (await readdir(this.#folder)).filter((name) => !used.has(name))
    // Snapshots go before their pieces, so that an interruption leaves none that looks damaged.
    const { points = [], others = [] } = Object.groupBy(unused, (name) =>
      POINT_FILE.test(name) ? 'points' : 'others',
    )
    for (const name of [...points, ...others]) await remove(join(this.#folder, name))
  }

  #open(hash: HashText): Promise<{ packed: Uint8Array; bytes: Uint8Array } | undefined> {
    return this.#use(hash, async (path) => {
      const stored = new Uint8Array(await readFile(path))
      // Copied, because a cipher may reuse its memory.
      const packed = this.#cipher?.open(stored).value.slice() ?? stored
      return { packed, bytes: await openPiece(hash, packed) }
    })
  }

  /** The result of reading a file; `undefined` when it is missing. After any other failure, the file is reported and removed. */
  async #use<T>(name: string, read: (path: string) => Promise<T>): Promise<T | undefined> {
    const path = join(this.#folder, name)
    try {
      return await read(path)
    } catch (error) {
      if (recordOf(error)['code'] === 'ENOENT') return undefined
      const isFalse = error instanceof FalseSnapshotError
      this.#onDamage(path, isFalse ? 'it has another content' : messageOf(error))
      // A file that cannot be removed is not used either.
      await remove(path).catch(() => {})
      return undefined
    }
  }

  async #put(bytes: Uint8Array): Promise<HashText> {
    const hash = sha256(bytes)
    if ((await this.#open(hash)) !== undefined) return hash
    const value = await packPiece(bytes)
    const content = this.#cipher?.seal({ name: fromHex(hash), value }) ?? value
    await replaceFileAsync(join(this.#folder, hash), content, 0o600)
    return hash
  }
}

/** The pieces of a snapshot whose headers are also those of the next one. */
export function completeHeadersOf({ point, pieces }: StoredSnapshot): readonly HashText[] {
  return pieces.slice(0, Math.floor(point.height / PIECE_HEADERS))
}

const isHash = (value: unknown): value is HashText => typeof value === 'string' && HASH.test(value)

const lacks = (piece: HashText): Error => new RangeError(`its file ${piece} is missing or damaged`)

const remove = (path: string): Promise<void> => rm(path, { recursive: true, force: true })
