import { fromHex, type RandomSource, systemRandom, toHex, utf8 } from '@bcos-ts/common'
import { bytesArgument, concatBytes, copyOfArgument, equalBytes } from '@bcos-ts/common/internal'
import {
  decryptInTopic,
  encryptInTopic,
  newTopicKey,
  openTopicKey,
  standardSuite,
  topicHeaderOf,
  type TopicKey,
} from '@bcos-ts/crypto/internal'
import { PrivateTopic } from '@bcos-ts/protocol/internal/channel'
import { PrivateTopicError } from '../errors.ts'
import type { PushTransport, TopicMessage } from '../transport.ts'
import { isChallenge } from './challenge.ts'

/** A received message. */
export interface AmopMessage {
  /** The topic as subscribed, without the prefix of private topics. */
  readonly topic: string
  readonly payload: Uint8Array
  /** Sent to all subscribers, without an answer. */
  readonly isBroadcast: boolean
}

/**
 * The returned text or bytes are the answer to the sender. Without a return value, or after an error, there is no
 * answer, and the node asks another subscriber after five seconds.
 */
export type AmopHandler = (message: AmopMessage) => AmopReply | Promise<AmopReply>
/** What a handler returns to the sender of a message. Text is sent as UTF-8. */
export type AmopReply = Uint8Array | string | undefined | void

/** How long a sender waits for the node's answer. */
export interface AmopSendOptions {
  /**
   * @default 10_000
   */
  readonly timeoutMs?: number
}

/** How a message of a private topic is sent. */
interface PrivateOptions {
  /**
   * `false` sends the payload as it is, which subscribers of the official SDKs need. A client of any node can then read it.
   * @default true
   */
  readonly isEncrypted?: boolean
}

const TIMEOUT_MS_DEFAULT = 10_000
const SUFFIX_BYTES = 16

/** Messages between applications, through the nodes that they are connected to (protocol/amop). */
export class AmopClient {
  readonly #push: PushTransport
  readonly #random: RandomSource
  /** The keys of the private topics that this client publishes. The latest call counts. */
  readonly #topicKeys = new Map<string, TopicKey>()

  constructor(
    push: PushTransport,
    { random = systemRandom }: { readonly random?: RandomSource } = {},
  ) {
    this.#push = push
    this.#random = random
  }

  /** Subscribes to a topic. Takes effect within five seconds. The returned function unsubscribes. */
  subscribe(topic: string, handler: AmopHandler): () => void {
    return this.#push.listen(topic, (message) => void handle(topic, message, handler))
  }

  /**
   * Sends to one subscriber, which the nodes select, and returns its answer. Throws `SDK_AMOP_FAILED`: there is no
   * subscriber (100), no answer (102, 104), or the node limits its bandwidth (103).
   */
  async send(
    topic: string,
    payload: Uint8Array | string,
    { timeoutMs = TIMEOUT_MS_DEFAULT }: AmopSendOptions = {},
  ): Promise<Uint8Array> {
    return this.#push.ask(topic, bytesOf(payload), timeoutMs)
  }

  /** Sends to all subscribers. Succeeds also without any. */
  async broadcast(topic: string, payload: Uint8Array | string): Promise<void> {
    return this.#push.tell(topic, bytesOf(payload))
  }

  /** Subscribes to a private topic with a key that its publisher knows: 32 bytes, secp256k1 on every chain. */
  subscribePrivate(topic: string, secretKey: Uint8Array, handler: AmopHandler): () => void {
    const keys = standardSuite.keyPair(copyOfArgument(secretKey, 'secretKey'))
    const name = PrivateTopic.message + topic
    const suffix = toHex(this.#random.bytes(SUFFIX_BYTES))
    const decrypted = decrypter(topic, keys.secretKey)
    const stops = [
      this.#push.listen(name, (message) => void handle(topic, decrypted(message), handler)),
      this.#push.listen(`${PrivateTopic.verify}${name}_${suffix}`, ({ payload, answer }) => {
        if (isChallenge(payload)) answer?.(standardSuite.sign(standardSuite.hash(payload), keys))
      }),
    ]
    return () => stops.forEach((stop) => stop())
  }

  /**
   * Allows the owners of these public keys to receive a private topic: X || Y, 64 bytes or 128 digits, with or without
   * the prefix `04`. Subscribers are verified a few seconds after their subscription, until the returned function is
   * called.
   */
  publishPrivate(topic: string, publicKeys: readonly (Uint8Array | string)[]): () => void {
    const points = publicKeys.map(pointOf)
    const known = new Set(points.map((point) => toHex(point)))
    const key = newTopicKey(topic, points)
    const stop = this.#push.verifySubscribers(
      PrivateTopic.message + topic,
      (challenge, signature) => {
        const publicKey = standardSuite.recover(signature, standardSuite.hash(challenge))
        return publicKey !== undefined && known.has(toHex(publicKey))
      },
    )
    this.#topicKeys.set(topic, key)
    return () => {
      stop()
      if (this.#topicKeys.get(topic) === key) this.#topicKeys.delete(topic)
    }
  }

  /**
   * The same as {@link send} for a private topic. Payload and answer are encrypted for the keys of `publishPrivate`, because
   * a stranger can pass the check of the nodes. Throws `SDK_PRIVATE_TOPIC` too.
   */
  async sendPrivate(
    topic: string,
    payload: Uint8Array | string,
    options: AmopSendOptions & PrivateOptions = {},
  ): Promise<Uint8Array> {
    const name = PrivateTopic.message + topic
    if (options.isEncrypted === false) return this.send(name, payload, options)
    const key = this.#keyOf(topic)
    const request = encryptInTopic(key, bytesOf(payload))
    const answer = await this.send(name, concatBytes(key.header, request), options)
    const plain = decryptInTopic(key, answer, request)
    if (plain !== undefined) return plain
    throw new PrivateTopicError(
      topic,
      'its answer is from a stranger, or from an SDK that cannot decrypt',
    )
  }

  /** The same as {@link broadcast} for a private topic, encrypted as by {@link sendPrivate}. */
  async broadcastPrivate(
    topic: string,
    payload: Uint8Array | string,
    { isEncrypted = true }: PrivateOptions = {},
  ): Promise<void> {
    const name = PrivateTopic.message + topic
    if (!isEncrypted) return this.broadcast(name, payload)
    const key = this.#keyOf(topic)
    return this.broadcast(name, concatBytes(key.header, encryptInTopic(key, bytesOf(payload))))
  }

  #keyOf(topic: string): TopicKey {
    const key = this.#topicKeys.get(topic)
    if (key !== undefined) return key
    throw new PrivateTopicError(
      topic,
      'call publishPrivate first, which names the keys of its subscribers',
    )
  }
}

/** Returns a function that decrypts a message and encrypts its answer. A message for other keys gives `undefined`. */
function decrypter(
  topic: string,
  secretKey: Uint8Array,
): (message: TopicMessage) => TopicMessage | undefined {
  let latest: TopicKey | undefined
  return (message) => {
    const header = topicHeaderOf(message.payload)
    // The official SDKs send plain messages.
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

async function handle(
  topic: string,
  message: TopicMessage | undefined,
  handler: AmopHandler,
): Promise<void> {
  if (message === undefined) return
  const { payload, answer } = message
  try {
    const reply = await handler({ topic, payload, isBroadcast: answer === undefined })
    if (reply !== undefined) answer?.(bytesOf(reply))
  } catch {
    // The sender gets no answer. The application handles its own errors.
  }
}

function bytesOf(payload: Uint8Array | string): Uint8Array {
  return typeof payload === 'string' ? utf8(payload) : copyOfArgument(payload, 'payload')
}

const POINT_BYTES = 64

function pointOf(key: Uint8Array | string): Uint8Array {
  const bytes = typeof key === 'string' ? fromHex(key) : bytesArgument(key, 'each public key')
  const point = bytes.length === POINT_BYTES + 1 ? bytes.subarray(1) : bytes
  return bytesArgument(point, 'each public key', POINT_BYTES)
}
