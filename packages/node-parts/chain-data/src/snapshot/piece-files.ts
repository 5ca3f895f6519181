/**
 * Snapshots of a group in a folder: a file for each piece, named after its SHA-256, and a small file for each snapshot.
 * Pieces that two snapshots have in common exist once.
 * @module
 */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fromHex } from '@bcos-ts/common'
import { replaceFile, replaceFileAsync } from '@bcos-ts/common/internal/files'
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

/** The pieces of snapshots in one folder, encrypted if there is a cipher. */
export class PieceFiles {
  readonly #folder: string
  readonly #cipher: BackupCipher | undefined

  constructor(folder: string, cipher?: BackupCipher) {
    this.#folder = folder
    this.#cipher = cipher
  }

  /** The latest first. */
  points(): readonly SnapshotPoint[] {
    if (!existsSync(this.#folder)) return []
    return readdirSync(this.#folder)
      .filter((name) => POINT_FILE.test(name))
      .map((name): SnapshotPoint => JSON.parse(readFileSync(join(this.#folder, name), 'utf8')))
      .toSorted((a, b) => b.height - a.height)
  }

  /** The pieces of the latest snapshot whose headers are also those of the next one. */
  async completeHeaders(): Promise<readonly HashText[]> {
    const [latest] = this.points()
    const list = latest && (await this.#listOf(latest))
    return list?.slice(0, Math.floor((latest?.height ?? 0) / PIECE_HEADERS)) ?? []
  }

  async #listOf(point: SnapshotPoint): Promise<readonly HashText[] | undefined> {
    const packed = await this.read(point.digest)
    return packed && decodePieceList(point, await openPiece(point.digest, packed))
  }

  /** Writes a snapshot that begins with known pieces, and returns its digest with its place. */
  async write(
    place: Omit<SnapshotPoint, 'digest'>,
    pieces: AsyncIterable<Uint8Array>,
    known: readonly HashText[] = [],
  ): Promise<SnapshotPoint> {
    mkdirSync(this.#folder, { recursive: true })
    const hashes: HashText[] = [...known]
    for await (const piece of pieces) hashes.push(await this.#put(piece))
    const digest = await this.#put(encodePieceList(place, hashes))
    const point = { ...place, digest }
    replaceFile(join(this.#folder, pointFile(place.height)), JSON.stringify(point))
    return point
  }

  /** The compressed piece. Throws `CRYPTO_CIPHER` for a damaged file of an encrypted node. */
  async read(hash: HashText): Promise<Uint8Array | undefined> {
    const path = join(this.#folder, hash)
    if (!existsSync(path)) return undefined
    const bytes = new Uint8Array(await readFile(path))
    return this.#cipher === undefined ? bytes : this.#cipher.open(bytes).value
  }

  /** Removes all but the latest snapshots. */
  async prune(kept: number): Promise<void> {
    const points = this.points()
    const used = new Set<string>()
    for (const point of points.slice(0, kept)) {
      const list = await this.#listOf(point)
      if (list === undefined) continue
      used.add(pointFile(point.height)).add(point.digest)
      for (const hash of list) used.add(hash)
    }
    for (const name of readdirSync(this.#folder)) {
      if (!used.has(name)) rmSync(join(this.#folder, name), { recursive: true, force: true })
    }
  }

  async #put(bytes: Uint8Array): Promise<HashText> {
    const hash = sha256(bytes)
    const path = join(this.#folder, hash)
    if (existsSync(path)) return hash
    const value = await packPiece(bytes)
    const content = this.#cipher?.seal({ name: fromHex(hash), value }) ?? value
    await replaceFileAsync(path, content, 0o600)
    return hash
  }
}
