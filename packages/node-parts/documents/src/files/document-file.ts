/**
 * One encrypted document (protocol/documents §5): `salt (32) | length of the manifest (4) | sealed pieces`.
 * @module
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { type FileHandle, open, writeFile } from 'node:fs/promises'
import {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  EMPTY_BYTES,
  fromHex,
  recordOf,
} from '@bcos-ts/common/internal'
import type { CryptoSuite, HashText } from '@bcos-ts/protocol'
import {
  decodeManifest,
  lastPieceOf,
  PIECE_BYTES,
  pieceBytesOf,
} from '@bcos-ts/protocol/internal/documents'

const SALT_BYTES = 32
const HEAD_BYTES = 36
const TAG_BYTES = 16
/** The error codes that mean that a file is lost. Other errors, such as too many open files, say nothing about the file. */
const LOST_FILE_CODES: ReadonlySet<unknown> = new Set(['ENOENT', 'EIO'])

interface Gcm {
  seal(nonce: Uint8Array, plain: Uint8Array, associated: Uint8Array): Uint8Array
  open(nonce: Uint8Array, sealed: Uint8Array, associated: Uint8Array): Uint8Array
}

export interface DocumentCrypto {
  readonly suite: Pick<CryptoSuite, 'name' | 'hash'>
  /** Loads SM4-GCM, for the national suite. */
  readonly sm4Gcm: () => { withKey(key: Uint8Array): Gcm }
}

function aesGcm(key: Uint8Array): Gcm {
  return {
    seal(nonce, plain) {
      const cipher = createCipheriv('aes-256-gcm', key, nonce)
      return concatBytes(cipher.update(plain), cipher.final(), cipher.getAuthTag())
    },
    open(nonce, sealed) {
      const cipher = createDecipheriv('aes-256-gcm', key, nonce, { authTagLength: TAG_BYTES })
      cipher.setAuthTag(sealed.subarray(-TAG_BYTES))
      return concatBytes(cipher.update(sealed.subarray(0, -TAG_BYTES)), cipher.final())
    },
  }
}

const nonceOf = (index: number): Uint8Array => bigIntToBytes(BigInt(index), 12)

const offsetOf = (index: number, manifestBytes: number): number =>
  index === 0
    ? HEAD_BYTES
    : HEAD_BYTES + manifestBytes + index * TAG_BYTES + (index - 1) * PIECE_BYTES

async function withFile<T>(
  path: string,
  flags: string,
  use: (file: FileHandle) => Promise<T>,
): Promise<T> {
  const file = await open(path, flags, 0o600)
  try {
    return await use(file)
  } finally {
    await file.close()
  }
}

async function readAt(file: FileHandle, position: number, length: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(length)
  return bytes.subarray(0, (await file.read(bytes, 0, length, position)).bytesRead)
}

type ReadPiece = (index: number) => Promise<Uint8Array | undefined>

/** Writes and reads files with the key of one node. */
export class DocumentFiles {
  readonly #cipherOf: (salt: Uint8Array, id: HashText) => Gcm

  constructor(secret: Uint8Array, { suite, sm4Gcm }: DocumentCrypto) {
    const sm4 = suite.name === 'guomi' ? sm4Gcm() : undefined
    this.#cipherOf = (salt, id) => {
      const key = suite.hash(concatBytes(Uint8Array.of(0, 0, 0, 1), secret, salt, fromHex(id)))
      return sm4?.withKey(key.slice(0, 16)) ?? aesGcm(key)
    }
  }

  /** Resolves with a function that writes a piece. Never write two different pieces at one index, because the index is the nonce of the cipher. */
  async create(
    path: string,
    id: HashText,
    manifest: Uint8Array,
  ): Promise<(index: number, piece: Uint8Array) => Promise<void>> {
    const salt = randomBytes(SALT_BYTES)
    const cipher = this.#cipherOf(salt, id)
    const length = bigIntToBytes(BigInt(manifest.length), 4)
    await writeFile(
      path,
      concatBytes(salt, length, cipher.seal(nonceOf(0), manifest, EMPTY_BYTES)),
      { mode: 0o600 },
    )
    return (index, piece) =>
      withFile(path, 'r+', async (file) => {
        const sealed = cipher.seal(nonceOf(index), piece, EMPTY_BYTES)
        const start = offsetOf(index, manifest.length)
        for (let at = 0; at < sealed.length;)
          at += (await file.write(sealed, at, sealed.length - at, start + at)).bytesWritten
      })
  }

  /** Resolves with `undefined` when the file is missing or damaged, and with no bytes for an index after the last piece. */
  read(path: string, id: HashText, index: number): Promise<Uint8Array | undefined> {
    return this.#reading(path, id, async (read, last) => (index > last ? EMPTY_BYTES : read(index)))
  }

  async isIntact(path: string, id: HashText): Promise<boolean> {
    const isWhole = await this.#reading(path, id, async (read, last) => {
      for (let index = 1; index <= last; index++)
        if ((await read(index)) === undefined) return false
      return true
    })
    return isWhole === true
  }

  #reading<T>(
    path: string,
    id: HashText,
    use: (read: ReadPiece, last: number) => Promise<T>,
  ): Promise<T | undefined> {
    return withFile(path, 'r', async (file) => {
      const head = await readAt(file, 0, HEAD_BYTES)
      if (head.length < HEAD_BYTES) return undefined
      const length = Math.min(Number(bytesToBigInt(head.subarray(SALT_BYTES))), PIECE_BYTES)
      const cipher = this.#cipherOf(head.subarray(0, SALT_BYTES), id)
      const decrypt = async (index: number, bytes: number) => {
        const sealed = await readAt(file, offsetOf(index, length), bytes + TAG_BYTES)
        try {
          return cipher.open(nonceOf(index), sealed, EMPTY_BYTES)
        } catch {
          return undefined
        }
      }
      const first = await decrypt(0, length)
      const size = first && decodeManifest(first)?.size
      if (size === undefined) return undefined
      return use(
        async (index) => (index === 0 ? first : decrypt(index, pieceBytesOf(size, index))),
        lastPieceOf(size),
      )
    }).catch((error: unknown) => {
      if (!LOST_FILE_CODES.has(recordOf(error)['code'])) throw error
      return undefined
    })
  }
}
