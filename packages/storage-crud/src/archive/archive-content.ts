import { gunzipSync } from 'node:zlib'
import { fromUtf8, isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { BackupCipher } from '../backup/backup-file.ts'
import { type ArchiveError, DamagedArchiveError } from '../errors.ts'

export const TITLE = 'bcos-ts archive 1\n'
export const ENCRYPTED_TITLE = 'bcos-ts encrypted archive 1\n'
const POSITION_BYTES = 8
const DIGEST_BYTES = 32
/** Size of the tail of an archive file: the position of its index, and the checksum of everything before. */
export const TAIL_BYTES: number = POSITION_BYTES + DIGEST_BYTES

/** One piece of an archive file, which holds consecutive blocks. */
export interface ArchivePiece {
  readonly first: number
  readonly at: number
  readonly length: number
  /** The size of each encoded block in the piece. */
  readonly sizes: readonly number[]
}

export interface ArchivePlace {
  /** File or address, for errors. */
  readonly path: string
  readonly cipher?: BackupCipher | undefined
}

/** Finds blocks in a file whose parts come from anywhere. All methods throw `STORAGE_ARCHIVE`. */
export class ArchiveContent {
  readonly #place: ArchivePlace
  readonly #isEncrypted: boolean
  readonly #index: readonly ArchivePiece[]

  /** `index`: the bytes from {@link indexStart} to the tail. */
  constructor(place: ArchivePlace, title: Uint8Array, index: Uint8Array) {
    this.#place = place
    const text = fromUtf8(title.subarray(0, ENCRYPTED_TITLE.length))
    this.#isEncrypted = text === ENCRYPTED_TITLE
    if (!this.#isEncrypted && !text.startsWith(TITLE)) throw this.#damage('it is no archive')
    this.#index = this.#guarded(() => JSON.parse(fromUtf8(gunzipSync(index))))
  }

  /** The piece that contains the block with this number. */
  pieceOf(number: number): ArchivePiece {
    const piece = this.#index.findLast(({ first }) => first <= number)
    if (piece?.sizes[number - piece.first] === undefined) {
      throw this.#damage(`it has no block ${number}`)
    }
    return piece
  }

  /** Opens the stored bytes of a piece, and returns its blocks, one after the other. */
  open(content: Uint8Array): Uint8Array {
    const { cipher } = this.#place
    if (this.#isEncrypted && cipher === undefined) {
      throw this.#damage('it is encrypted, and storage_security is disabled')
    }
    return this.#guarded(() => {
      const packed = this.#isEncrypted ? cipher?.open(content).value : content
      return new Uint8Array(gunzipSync(packed ?? content))
    })
  }

  #guarded<T>(read: () => T): T {
    try {
      return read()
    } catch (error) {
      const isCipher = isBcosError(error, 'CRYPTO_CIPHER')
      throw this.#damage(isCipher ? 'it has another data key' : messageOf(error), error)
    }
  }

  #damage(reason: string, cause?: unknown): ArchiveError {
    return new DamagedArchiveError(this.#place.path, reason, cause)
  }
}

/** Position of the index, from the tail of a file. */
export function indexStart(tail: Uint8Array): number {
  return Number(new DataView(tail.buffer, tail.byteOffset).getBigUint64(0))
}

/** One block of an opened piece. */
export function blockIn(
  { first, sizes }: ArchivePiece,
  blocks: Uint8Array,
  number: number,
): Uint8Array {
  const place = number - first
  let start = 0
  for (const earlier of sizes.slice(0, place)) start += earlier
  return blocks.slice(start, start + (sizes[place] ?? 0))
}
