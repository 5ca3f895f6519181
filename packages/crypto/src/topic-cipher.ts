/**
 * Encrypts the messages of a private topic for the secp256k1 keys of its subscribers (protocol/amop §5).
 * @module
 */
import { concatBytes, equalBytes, systemRandom, utf8 } from '@bcos-ts/common/internal'
import { gcm } from '@noble/ciphers/aes.js'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { hkdf } from '@noble/hashes/hkdf.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { InvalidKeyError } from './errors.ts'

/** The first bytes of an encrypted topic message. No text in UTF-8 begins with them. */
const MARK = Uint8Array.of(0xff, ...utf8('amop-1'))
const POINT_BYTES = 33
const KEY_BYTES = 32
const NONCE_BYTES = 12
const WRAPPED_BYTES = KEY_BYTES + 16
const COUNT_AT = MARK.length + POINT_BYTES
const KEYS_AT = COUNT_AT + 2
/** The nonce for wrapping a topic key. It can be zero, because each wrapping key encrypts only once. */
const ZERO_NONCE = new Uint8Array(NONCE_BYTES)

/** The key of a topic, and the header from which each subscriber gets it. */
export interface TopicKey {
  readonly header: Uint8Array
  readonly key: Uint8Array
}

function wrapperOf(secretKey: Uint8Array, publicKey: Uint8Array, topic: string) {
  const shared = secp256k1.getSharedSecret(secretKey, publicKey).subarray(1)
  return hkdf(sha256, shared, MARK, utf8(topic), KEY_BYTES)
}

/** A new key for subscribers with these public keys, each X ‖ Y. Throws `CRYPTO_INVALID_KEY`. */
export function newTopicKey(topic: string, publicKeys: readonly Uint8Array[]): TopicKey {
  if (publicKeys.length > 0xffff)
    throw new InvalidKeyError('secp256k1', 'a private topic has at most 65,535 keys')
  const own = secp256k1.keygen()
  const key = systemRandom.bytes(KEY_BYTES)
  const wrapped = publicKeys.map((point) => {
    const wrapper = attempt(() => wrapperOf(own.secretKey, Uint8Array.of(4, ...point), topic))
    if (wrapper === undefined)
      throw new InvalidKeyError('secp256k1', 'the point is not on the curve')
    return gcm(wrapper, ZERO_NONCE).encrypt(key)
  })
  const count = Uint8Array.of(wrapped.length >> 8, wrapped.length & 0xff)
  return { header: concatBytes(MARK, own.publicKey, count, ...wrapped), key }
}

/** The header of an encrypted message; `undefined` for a plain one. */
export function topicHeaderOf(message: Uint8Array): Uint8Array | undefined {
  if (!equalBytes(message.subarray(0, MARK.length), MARK)) return undefined
  const count = ((message[COUNT_AT] ?? 0) << 8) | (message[COUNT_AT + 1] ?? 0)
  return message.slice(0, KEYS_AT + count * WRAPPED_BYTES)
}

/** The key in a header; `undefined` if the header is damaged, or not for this subscriber. */
export function openTopicKey(
  topic: string,
  header: Uint8Array,
  secretKey: Uint8Array,
): TopicKey | undefined {
  const wrapper = attempt(() => wrapperOf(secretKey, header.subarray(MARK.length, COUNT_AT), topic))
  if (wrapper === undefined) return undefined
  for (let at = KEYS_AT; at < header.length; at += WRAPPED_BYTES) {
    const key = attempt(() =>
      gcm(wrapper, ZERO_NONCE).decrypt(header.subarray(at, at + WRAPPED_BYTES)),
    )
    if (key !== undefined) return { header, key }
  }
  return undefined
}

/**
 * Encrypts a payload for a topic, and returns the nonce, the ciphertext and its tag. The tag of an answer also covers the nonce of its
 * encrypted `request`.
 */
export function encryptInTopic(
  { key }: TopicKey,
  payload: Uint8Array,
  request?: Uint8Array,
): Uint8Array {
  const nonce = systemRandom.bytes(NONCE_BYTES)
  return concatBytes(nonce, gcm(key, nonce, request?.subarray(0, NONCE_BYTES)).encrypt(payload))
}

/** Decrypts the payload of a topic message; `undefined` if it was changed, or answers another `request`. */
export function decryptInTopic(
  { key }: TopicKey,
  encrypted: Uint8Array,
  request?: Uint8Array,
): Uint8Array | undefined {
  const [nonce, rest] = [encrypted.subarray(0, NONCE_BYTES), encrypted.subarray(NONCE_BYTES)]
  return attempt(() => gcm(key, nonce, request?.subarray(0, NONCE_BYTES)).decrypt(rest))
}

/** The result of `work`, or `undefined` if it throws, as the library does for a wrong tag and for a point that is not on the curve. */
function attempt(work: () => Uint8Array): Uint8Array | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
