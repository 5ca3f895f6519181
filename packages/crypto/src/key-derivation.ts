/**
 * Key derivation over any engine of SM3.
 * @module
 */
import { bytesArgument } from '@bcos-ts/common/internal'
import { concatBytes } from '@noble/hashes/utils.js'
import { assertCount, sizeError } from './arguments.ts'
import { type Bytes, withBytes } from './bytes.ts'
import type { HashFunction } from './hash.ts'

const DIGEST_BYTES = 32
/** Maximum length of the output of HKDF, which counts its blocks in one byte. */
const HKDF_BYTES_MAX = 255 * DIGEST_BYTES

/** The functions of SM3 that take a secret. None of them is slow enough for a password. */
export interface Sm3Kdf {
  /** Name of the implementation, for the start-up log. */
  readonly engine: string
  /** HMAC (RFC 2104), 32 bytes. */
  readonly hmac: (key: Uint8Array, message: Uint8Array) => Bytes
  /** HKDF (RFC 5869), at most 8,160 bytes. `salt` and `info` may be empty. */
  readonly hkdf: (secret: Uint8Array, salt: Uint8Array, info: Uint8Array, length: number) => Bytes
  /** The key derivation of GB/T 32918.4-2016 §5.4.3. */
  readonly kdf: (secret: Uint8Array, length: number) => Bytes
}

/** Hashes the secret with a counter (GB/T 32918.4-2016 §5.4.3). */
export function counterKdf(hash: HashFunction, secret: Uint8Array, length: number): Bytes {
  secret = bytesArgument(secret, 'input')
  assertCount(length, 'length')
  const block = new Uint8Array(secret.length + 4)
  block.set(secret)
  const output = new Uint8Array(length)
  for (let at = 0, count = 1; at < length; at += DIGEST_BYTES, count++) {
    for (let i = 0; i < 4; i++) block[secret.length + i] = count >>> (24 - 8 * i)
    const digest = hash(block)
    output.set(length - at < DIGEST_BYTES ? digest.subarray(0, length - at) : digest, at)
  }
  block.fill(0)
  return output
}

export function sm3KdfOf(
  engine: string,
  hash: HashFunction,
  mac: (key: Uint8Array, message: Uint8Array) => Uint8Array,
): Sm3Kdf {
  return {
    engine,
    hmac: (key, message) =>
      withBytes(mac(bytesArgument(key, 'key'), bytesArgument(message, 'message'))),
    hkdf(secret, salt, info, length) {
      info = bytesArgument(info, 'info')
      assertCount(length, 'length')
      if (length > HKDF_BYTES_MAX) throw sizeError('length', `must be at most ${HKDF_BYTES_MAX}`)
      const key = mac(bytesArgument(salt, 'salt'), bytesArgument(secret, 'secret'))
      const output = new Uint8Array(length)
      let block: Uint8Array = new Uint8Array(0)
      for (let at = 0, count = 1; at < length; at += DIGEST_BYTES, count++) {
        block = mac(key, concatBytes(block, info, Uint8Array.of(count)))
        output.set(block.subarray(0, length - at), at)
      }
      return output
    },
    kdf: (secret, length) => counterKdf(hash, secret, length),
  }
}
