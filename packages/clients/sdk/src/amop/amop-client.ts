import { fromHex, type RandomSource, systemRandom, toHex, utf8 } from '@bcos-ts/common'
import { bytesArgument, copyOfArgument } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { PrivateTopic } from '@bcos-ts/protocol/internal/channel'
import { PrivateTopicError } from '../errors.ts'
import type { PushTransport, TopicMessage } from '../transport.ts'
import { isChallenge } from './challenge.ts'
import type { Encrypter } from './private-messages.ts'

/** A received message. */
export interface AmopMessage {
  /** The topic as subscribed, without the prefix of private topics. */
  readonly topic: string
  readonly payload: Uint8Array
  /** Whether the message was sent to all subscribers, and so gets no answer. */
  readonly isBroadcast: boolean
}

/**
 * Receives a message. The returned text or bytes are the answer to the sender. Without a return value, or after an error, there is no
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
   * Whether the payload is encrypted. `false` sends it as it is, which subscribers of the official SDKs need. A client of any node can then
   * read it.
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
  /** The encrypter of each private topic that this client publishes. The latest call of `publishPrivate` counts. */
  readonly #encrypters = new Map<string, () => Promise<Encrypter>>()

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
    const decrypting = import('./private-messages.ts').then(({ decrypter }) =>
      decrypter(topic, keys.secretKey),
    )
    const stops = [
      this.#push.listen(
        name,
        (message) =>
          void decrypting.then((decrypted) => handle(topic, decrypted(message), handler)),
      ),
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
    const known = new Set(publicKeys.map(keyText))
    const points = Array.from(known, (key) => fromHex(key))
    let made: Promise<Encrypter> | undefined
    const encrypting = () =>
      (made ??= import('./private-messages.ts').then(({ encrypter }) => encrypter(topic, points)))
    const stop = this.#push.verifySubscribers(
      PrivateTopic.message + topic,
      (challenge, signature) => {
        const publicKey = standardSuite.recover(signature, standardSuite.hash(challenge))
        return publicKey !== undefined && known.has(toHex(publicKey))
      },
    )
    this.#encrypters.set(topic, encrypting)
    return () => {
      stop()
      if (this.#encrypters.get(topic) === encrypting) this.#encrypters.delete(topic)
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
    const { message, decryptAnswer } = await this.#encrypt(topic, bytesOf(payload))
    const plain = decryptAnswer(await this.send(name, message, options))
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
    return this.broadcast(name, (await this.#encrypt(topic, bytesOf(payload))).message)
  }

  async #encrypt(topic: string, payload: Uint8Array): Promise<ReturnType<Encrypter>> {
    const encrypting = this.#encrypters.get(topic)
    if (encrypting !== undefined) return (await encrypting())(payload)
    throw new PrivateTopicError(
      topic,
      'call publishPrivate first, which names the keys of its subscribers',
    )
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
    // If the handler throws, the sender gets no answer. The application handles its own errors.
  }
}

function bytesOf(payload: Uint8Array | string): Uint8Array {
  return typeof payload === 'string' ? utf8(payload) : copyOfArgument(payload, 'payload')
}

const POINT_BYTES = 64

function keyText(key: Uint8Array | string): string {
  const bytes = typeof key === 'string' ? fromHex(key) : bytesArgument(key, 'each public key')
  const point = bytes.length === POINT_BYTES + 1 ? bytes.subarray(1) : bytes
  return toHex(bytesArgument(point, 'each public key', POINT_BYTES))
}
