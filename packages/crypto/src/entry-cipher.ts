/**
 * Encrypts the entries of a database, names and values (protocol/key-files §4).
 *
 * An entry is stored as `tag | encrypted (length of the name | name | value)`. The tag authenticates the plain text and
 * is the first counter of the key stream, so that equal entries give equal bytes and everything else differs. Names are
 * replaced by a tag.
 * @module
 */
import { concatBytes, equalBytes, utf8 } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { ecb } from '@noble/ciphers/aes.js'
import { blocksArgument, cipherArgument } from './cbc.ts'
import { uniformKey } from './disk-encryption.ts'
import { CipherError } from './errors.ts'
import { sm4 } from './sm4.ts'
import type { CryptoSuite } from './suite.ts'

/** A key of a store with its value, before encryption. */
export interface PlainEntry {
  readonly name: Uint8Array
  readonly value: Uint8Array
}

/** Encrypts the entries of a key-value store so that they can still be looked up by name. */
export interface EntryCipher {
  /** 16 bytes that replace a name. Depends only on the name and the key. */
  hide(name: Uint8Array): Uint8Array
  seal(entry: PlainEntry): Uint8Array
  /** Decrypts an entry. Throws `CRYPTO_CIPHER` for damaged data and for another key. */
  open(sealed: Uint8Array): PlainEntry
}

/** Encrypts blocks of 16 bytes, each by itself. */
export type BlockEncryptor = (blocks: Uint8Array) => Uint8Array

/** Functions that make a block cipher from its key: 32 bytes for AES-256, 16 for SM4. */
export interface BlockEngines {
  readonly aes256: (key: Uint8Array) => BlockEncryptor
  readonly sm4: (key: Uint8Array) => BlockEncryptor
}

/** AES-256 and SM4 on single blocks (ECB), in JavaScript only. */
export const portableBlockEngines: BlockEngines = {
  aes256: (key) => {
    const kept = new Uint8Array(cipherArgument(key, 'key', AES_KEY_BYTES))
    return (blocks) =>
      ecb(kept, { disablePadding: true }).encrypt(blocksArgument(blocks, BLOCK_BYTES))
  },
  sm4: (key) => {
    const cipher = sm4(key)
    return (blocks) => {
      blocks = blocksArgument(blocks, BLOCK_BYTES)
      const encrypted = new Uint8Array(blocks.length)
      for (let at = 0; at < blocks.length; at += BLOCK_BYTES) {
        cipher.encryptBlock(blocks, at, encrypted.subarray(at))
      }
      return encrypted
    }
  },
}

const BLOCK_BYTES = 16
const AES_KEY_BYTES = 32
const LENGTH_BYTES = 4

/** Creates the cipher for the entries of a database. `dataKey` comes from the key manager. The standard suite uses AES-256, the national one SM4. */
export function createEntryCipher(
  suite: Pick<CryptoSuite, 'name' | 'hash'>,
  dataKey: Uint8Array,
  engines: BlockEngines = portableBlockEngines,
): EntryCipher {
  const derive = keyedHash(suite, uniformKey(suite.name, dataKey))
  const nameTag = keyedHash(suite, derive(utf8('name')))
  const entryTag = keyedHash(suite, derive(utf8('entry')))
  const key = derive(utf8('cipher'))
  const encrypt =
    suite.name === 'standard'
      ? engines.aes256(key.slice(0, AES_KEY_BYTES))
      : engines.sm4(key.slice(0, BLOCK_BYTES))
  return {
    hide: (name) => nameTag(bytesArgument(name, 'name')).slice(0, BLOCK_BYTES),
    seal({ name, value }) {
      name = bytesArgument(name, 'name')
      value = bytesArgument(value, 'value')
      const entry = new Uint8Array(BLOCK_BYTES + LENGTH_BYTES + name.length + value.length)
      const content = entry.subarray(BLOCK_BYTES)
      new DataView(entry.buffer).setUint32(BLOCK_BYTES, name.length)
      content.set(name, LENGTH_BYTES)
      content.set(value, LENGTH_BYTES + name.length)
      const tag = entryTag(content).subarray(0, BLOCK_BYTES)
      entry.set(tag)
      mix(content, tag, encrypt)
      return entry
    },
    open(sealed) {
      sealed = bytesArgument(sealed, 'sealed')
      if (sealed.length < BLOCK_BYTES + LENGTH_BYTES)
        throw new CipherError('the data are truncated')
      const tag = sealed.subarray(0, BLOCK_BYTES)
      // Copies the content explicitly, because the data can be a Buffer, whose slices share memory.
      const content = new Uint8Array(sealed.length - BLOCK_BYTES)
      content.set(sealed.subarray(BLOCK_BYTES))
      mix(content, tag, encrypt)
      if (!equalBytes(entryTag(content).subarray(0, BLOCK_BYTES), tag)) {
        throw new CipherError('the authentication tag is wrong: another key, or damaged data')
      }
      const end = LENGTH_BYTES + new DataView(content.buffer).getUint32(0)
      return { name: content.subarray(LENGTH_BYTES, end), value: content.subarray(end) }
    },
  }
}

/** Encrypts or decrypts in place: XOR with the encrypted counters that start with the tag. */
function mix(content: Uint8Array, tag: Uint8Array, encrypt: BlockEncryptor): void {
  const counters = new Uint8Array(Math.ceil(content.length / BLOCK_BYTES) * BLOCK_BYTES)
  const view = new DataView(counters.buffer)
  for (let at = 0; at < counters.length; at += BLOCK_BYTES) {
    counters.set(tag, at)
    const last = at + BLOCK_BYTES - LENGTH_BYTES
    view.setUint32(last, view.getUint32(last) + at / BLOCK_BYTES)
  }
  const stream = encrypt(counters)
  for (let i = 0; i < content.length; i++) content[i]! ^= stream[i]!
}

/** Bytes that the hash functions take at a time. */
const HASH_BLOCK_BYTES = { standard: 136, guomi: 64 } as const

/**
 * A hash with a key. For keccak256, hashing the key before the message is enough. SM3 needs HMAC (RFC 2104), because its
 * hash of a message gives that of a longer one.
 */
function keyedHash(
  { name, hash }: Pick<CryptoSuite, 'name' | 'hash'>,
  key: Uint8Array,
): (message: Uint8Array) => Uint8Array {
  const blockBytes = HASH_BLOCK_BYTES[name]
  const short = key.length > blockBytes ? hash(key) : key
  const padded = (mask: number): Uint8Array =>
    Uint8Array.from({ length: blockBytes }, (_, i) => (short[i] ?? 0) ^ mask)
  if (name === 'standard') {
    const prefix = padded(0)
    return (message) => hash(concatBytes(prefix, message))
  }
  const [inner, outer] = [padded(0x36), padded(0x5c)]
  return (message) => hash(concatBytes(outer, hash(concatBytes(inner, message))))
}
