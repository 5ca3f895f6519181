/**
 * SM4 in Galois/Counter Mode (NIST SP 800-38D, RFC 8998 §2.1) with a nonce of 12 bytes and a tag of 16 bytes.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { GHASH } from '@noble/ciphers/_polyval.js'
import { type WithBytes, withBytes } from './bytes.ts'
import { cipherArgument } from './cbc.ts'
import { CipherError } from './errors.ts'
import { sm4 } from './sm4.ts'

const GCM_KEY_BYTES = 16
const GCM_NONCE_BYTES = 12
const GCM_TAG_BYTES = 16
const BLOCK_BYTES = 16

/** SM4-GCM with a key. A nonce must never be used twice with the same key. */
export interface GcmCipher {
  /** The encrypted message, followed by the tag. */
  seal(nonce: Uint8Array, plain: Uint8Array, associated: Uint8Array): Uint8Array
  /** Decrypts a sealed message. Throws `CRYPTO_CIPHER` when the message, the tag or `associated` was changed. */
  open(nonce: Uint8Array, sealed: Uint8Array, associated: Uint8Array): Uint8Array
}

/** An implementation of SM4-GCM. */
export interface GcmEngine {
  /** Name of the implementation for the start-up log, such as `wasm`. */
  readonly engine: string
  /** The cipher for a key. Throws `CRYPTO_CIPHER` unless the key has 16 bytes. */
  withKey(key: Uint8Array): GcmCipher
}

/** The two functions of which GCM consists, for one key. */
export interface GcmParts {
  /** Encrypts `data` with the blocks of the counter, starting with the given one. */
  readonly count: (counter: Uint8Array, data: Uint8Array) => Uint8Array
  /** GHASH of both texts, each padded with zeros, and their lengths. */
  readonly authenticate: (associated: Uint8Array, cipherText: Uint8Array) => Uint8Array
}

/** Builds GCM from its counter mode and its GHASH (SP 800-38D §7). */
export function gcmOf({ count, authenticate }: GcmParts): GcmCipher {
  /** Runs the counter mode for a message. The first block of the counter masks the tag, the others encrypt the message. */
  const counted = (nonce: Uint8Array, data: Uint8Array): readonly [Uint8Array, Uint8Array] => {
    const input = new Uint8Array(BLOCK_BYTES + data.length)
    input.set(data, BLOCK_BYTES)
    const output = count(firstCounter(nonce), input)
    return [output.subarray(0, BLOCK_BYTES), output.subarray(BLOCK_BYTES)]
  }
  return {
    seal(nonce, plain, associated) {
      plain = bytesArgument(plain, 'plain')
      associated = bytesArgument(associated, 'associated')
      const [mask, cipherText] = counted(nonce, plain)
      return concatBytes(cipherText, masked(authenticate(associated, cipherText), mask))
    },
    open(nonce, sealed, associated) {
      sealed = bytesArgument(sealed, 'sealed')
      associated = bytesArgument(associated, 'associated')
      const cipherText = messageOf(sealed)
      const [mask, plain] = counted(nonce, cipherText)
      const tag = masked(authenticate(associated, cipherText), mask)
      let difference = 0
      for (let i = 0; i < GCM_TAG_BYTES; i++) difference |= tag[i]! ^ sealed[cipherText.length + i]!
      if (difference !== 0) throw invalidTag()
      return plain
    },
  }
}

/** The cipher text that precedes the tag, as a view of `sealed`. */
export function messageOf(sealed: Uint8Array): Uint8Array {
  sealed = bytesArgument(sealed, 'sealed')
  if (sealed.length < GCM_TAG_BYTES) throw new CipherError('the tag is missing')
  return sealed.subarray(0, sealed.length - GCM_TAG_BYTES)
}

/** The first block of the counter. Throws `CRYPTO_CIPHER` unless the nonce has 12 bytes. */
export function firstCounter(nonce: Uint8Array): Uint8Array {
  const counter = new Uint8Array(BLOCK_BYTES)
  counter.set(cipherArgument(nonce, 'nonce', GCM_NONCE_BYTES))
  counter[BLOCK_BYTES - 1] = 1
  return counter
}

/** Throws `CRYPTO_CIPHER` unless the key has the 16 bytes of an SM4 key. */
export function assertGcmKey(key: Uint8Array): void {
  cipherArgument(key, 'key', GCM_KEY_BYTES)
}

/** The error that every engine of SM4-GCM throws when authentication fails. */
export function invalidTag(): CipherError {
  return new CipherError('the tag is wrong: another key, or changed data')
}

function masked(tag: Uint8Array, mask: Uint8Array): Uint8Array {
  return tag.map((byte, i) => byte ^ mask[i]!)
}

/** The last block of GHASH: the lengths in bits of the associated data and of the cipher text, 64 bits each. */
export function lengthsBlock(associatedBytes: number, cipherBytes: number): Uint8Array {
  const block = new Uint8Array(BLOCK_BYTES)
  const view = new DataView(block.buffer)
  view.setBigUint64(0, 8n * BigInt(associatedBytes))
  view.setBigUint64(8, 8n * BigInt(cipherBytes))
  return block
}

/**
 * SM4-GCM in portable code: the reference for other engines, and the fallback. It uses tables, so its time can depend on
 * keys. On servers use `nodeSm4Gcm` of `@bcos-ts/crypto/node`.
 */
export const portableSm4Gcm: WithBytes<GcmEngine> = /* @__PURE__ */ withBytes<GcmEngine>({
  engine: '@noble/ciphers',
  withKey(key) {
    assertGcmKey(key)
    const cipher = sm4(key)
    const hashKey = new Uint8Array(BLOCK_BYTES)
    cipher.encryptBlock(hashKey, 0, hashKey)
    return gcmOf({
      count(first, data) {
        const output = new Uint8Array(data.length)
        const counter = first.slice()
        const view = new DataView(counter.buffer)
        const stream = new Uint8Array(BLOCK_BYTES)
        for (let at = 0; at < data.length; at += BLOCK_BYTES) {
          cipher.encryptBlock(counter, 0, stream)
          const end = Math.min(BLOCK_BYTES, data.length - at)
          for (let i = 0; i < end; i++) output[at + i] = data[at + i]! ^ stream[i]!
          view.setUint32(12, view.getUint32(12) + 1)
        }
        return output
      },
      authenticate: (associated, cipherText) =>
        new GHASH(hashKey, associated.length + cipherText.length)
          .update(associated)
          .update(cipherText)
          .update(lengthsBlock(associated.length, cipherText.length))
          .digest(),
    })
  },
})
