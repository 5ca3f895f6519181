/**
 * Encrypts the messages of private topics, and their answers (protocol/amop §5). It loads on demand, so that a page
 * without private topics lacks its cipher.
 * @module
 */
import { concatBytes, equalBytes } from '@bcos-ts/common/internal'
import {
  decryptInTopic,
  encryptInTopic,
  newTopicKey,
  openTopicKey,
  topicHeaderOf,
  type TopicKey,
} from '@bcos-ts/crypto/internal'
import type { TopicMessage } from '../transport.ts'

export type Encrypter = (payload: Uint8Array) => {
  readonly message: Uint8Array
  /** Decrypts the answer to the message; `undefined` for an answer that is not from a subscriber with a key. */
  readonly decryptAnswer: (answer: Uint8Array) => Uint8Array | undefined
}

/** Returns a function that encrypts a payload for the subscribers with these keys. Throws `CRYPTO_INVALID_KEY`. */
export function encrypter(topic: string, publicKeys: readonly Uint8Array[]): Encrypter {
  const key = newTopicKey(topic, publicKeys)
  return (payload) => {
    const request = encryptInTopic(key, payload)
    return {
      message: concatBytes(key.header, request),
      decryptAnswer: (answer) => decryptInTopic(key, answer, request),
    }
  }
}

/** Returns a function that decrypts a message and encrypts its answer. A message for other keys gives `undefined`. */
export function decrypter(
  topic: string,
  secretKey: Uint8Array,
): (message: TopicMessage) => TopicMessage | undefined {
  let latest: TopicKey | undefined
  return (message) => {
    const header = topicHeaderOf(message.payload)
    // A message without a header is passed on as it is, because the official SDKs send plain messages.
    if (header === undefined) return message
    const key =
      latest && equalBytes(latest.header, header) ? latest : openTopicKey(topic, header, secretKey)
    const request = message.payload.subarray(header.length)
    const payload = key && decryptInTopic(key, request)
    if (key === undefined || payload === undefined) return undefined
    latest = key
    const { answer } = message
    return {
      ...message,
      payload,
      ...(answer && { answer: (reply) => answer(encryptInTopic(key, reply, request)) }),
    }
  }
}
