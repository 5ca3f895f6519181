/**
 * Full volumes of a list in the archive of its group. The file of a volume has its entries, as
 * `length of the key (4) | length of the value (4) | key | value`, compressed. Its name has its SHA-256, so that no index
 * overwrites a file of another one.
 * @module
 */
import { createHash } from 'node:crypto'
import {
  bytesToText,
  type ByteText,
  concatBytes,
  equalBytes,
  LruMap,
  messageOf,
  textToBytes,
} from '@bcos-ts/common/internal'
import type { StoreCipher } from '@bcos-ts/protocol/ports'
import { packPiece, unpackPiece } from '@bcos-ts/storage-crud/internal/backup'
import { IndexUnavailableError } from '../errors.ts'

const HEAD_BYTES = 8
const CACHE_BYTES = 33_554_432
const SEALED_NAME = textToBytes('index')

/** Files beside the archived blocks of a group. */
export interface IndexArchive {
  /** How far behind the latest block the archive normally ends. `undefined` when nothing more is archived. */
  readonly distance: number | undefined
  readonly cipher: StoreCipher | undefined
  /** The last archived block. */
  lastBlock(): Promise<number>
  /** The file is durable when the call resolves. */
  write(name: string, bytes: Uint8Array): Promise<void>
  read(name: string, length: number): Promise<Uint8Array>
}

/** What stays in the index of an archived volume. */
export interface VolumeFile {
  readonly hash: string
  readonly length: number
  readonly isEncrypted: boolean
}

export type VolumeEntries = ReadonlyMap<ByteText, Uint8Array>

const hashOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

export class ArchivedVolumes {
  readonly #archive: IndexArchive | undefined
  readonly #loaded = new LruMap<string, { entries: VolumeEntries; bytes: number }>(
    CACHE_BYTES,
    ({ bytes }) => bytes,
  )
  readonly #loading = new Map<string, Promise<void>>()

  constructor(archive: IndexArchive | undefined) {
    this.#archive = archive
  }

  /** `undefined` until {@link load} has ended. */
  entriesOf({ hash }: VolumeFile): VolumeEntries | undefined {
    return this.#loaded.get(hash)?.entries
  }

  /** Throws `INDEX_UNAVAILABLE`. */
  load(file: VolumeFile): Promise<void> {
    const { hash } = file
    const loading =
      this.#loading.get(hash) ??
      this.#read(file)
        .then((bytes) => this.#loaded.set(hash, { entries: decode(bytes), bytes: bytes.length }))
        .finally(() => this.#loading.delete(hash))
    this.#loading.set(hash, loading)
    return loading
  }

  /** Writes the file, reads it back and compares it. */
  async add(entries: VolumeEntries): Promise<VolumeFile> {
    const { cipher } = this.#required()
    const plain = encode(entries)
    const value = await packPiece(plain)
    const bytes = cipher?.seal({ name: SEALED_NAME, value }).slice() ?? value
    const file = { hash: hashOf(bytes), length: bytes.length, isEncrypted: cipher !== undefined }
    await this.#required().write(file.hash, bytes)
    if (equalBytes(await this.#read(file), plain)) return file
    throw new IndexUnavailableError(
      `its file ${file.hash} has another content after it was written`,
    )
  }

  async #read({ hash, length, isEncrypted }: VolumeFile): Promise<Uint8Array> {
    try {
      const archive = this.#required()
      const bytes = await archive.read(hash, length)
      if (hashOf(bytes) !== hash) throw new RangeError(`the file ${hash} is damaged`)
      return await unpackPiece(isEncrypted ? archive.cipher!.open(bytes).value : bytes)
    } catch (error) {
      throw new IndexUnavailableError(
        `its older part is in the archive, which cannot be read (${messageOf(error)}); repair the archive, or run "bcos-ts index rebuild"`,
      )
    }
  }

  #required(): IndexArchive {
    if (this.#archive === undefined) throw new RangeError('storage.archive names no place')
    return this.#archive
  }
}

function encode(entries: VolumeEntries): Uint8Array {
  const parts = [...entries].flatMap(([key, value]) => {
    const head = new DataView(new ArrayBuffer(HEAD_BYTES))
    head.setUint32(0, key.length)
    head.setUint32(4, value.length)
    return [concatBytes(new Uint8Array(head.buffer), textToBytes(key), value)]
  })
  return concatBytes(...parts)
}

function decode(bytes: Uint8Array): VolumeEntries {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const entries = new Map<ByteText, Uint8Array>()
  for (let at = 0; at < bytes.length;) {
    const valueAt = at + HEAD_BYTES + view.getUint32(at)
    const end = valueAt + view.getUint32(at + 4)
    entries.set(bytesToText(bytes.subarray(at + HEAD_BYTES, valueAt)), bytes.subarray(valueAt, end))
    at = end
  }
  return entries
}
