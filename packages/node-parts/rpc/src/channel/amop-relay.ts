import {
  type Logger,
  randomBelow,
  type RandomSource,
  type RateLimiter,
  utf8,
} from '@bcos-ts/common/internal'
import {
  AmopResult,
  type ChannelFrame,
  ChannelType,
  decodeChannelFrame,
  encodeChannelFrame,
  PrivateTopic,
  PUSH_SEQ,
  splitTopic,
} from '@bcos-ts/protocol/internal/channel'
import { compactJson, isJsonObject } from '@bcos-ts/protocol/internal/json'
import type { Amop, AmopLocal, TopicCertificateRequest } from '@bcos-ts/protocol/internal/ports'
import { parseJson } from '../parse-json.ts'
import type { AmopPacer } from './amop-pacer.ts'
import type { ChannelSession } from './session.ts'

/** Time limit for a client to answer a forwarded message. */
const ANSWER_MS = 5000
/** Compression ratio that C++ nodes assume (protocol/amop §6). */
const BANDWIDTH_RATIO = 4
const SEQ_DIGITS = 32
const NOTHING = new Uint8Array(0)
/** The frame that answers a malformed AMOP request of a neighbour. */
const REFUSED = encodeChannelFrame({
  type: ChannelType.amopResponse,
  seq: PUSH_SEQ,
  result: AmopResult.allFailed,
  data: NOTHING,
})

export interface AmopRelayParts {
  readonly amop: Amop
  readonly random: RandomSource
  readonly log: Logger
  readonly sessions: () => Iterable<ChannelSession>
  readonly bandwidth: RateLimiter
  readonly pacer: AmopPacer
}

/** AMOP between the clients of this node and the network (protocol/amop). */
export class AmopRelay implements AmopLocal {
  readonly #parts: AmopRelayParts
  #requestCount = 0

  constructor(parts: AmopRelayParts) {
    this.#parts = parts
  }

  /** Sends a client's request or broadcast when its rate allows that. */
  send(frame: ChannelFrame, session: ChannelSession): void {
    this.#parts.pacer.add(session, 'sent', frame, () => {
      if (frame.type === ChannelType.amopRequest) void this.#unicast(frame, session)
      else this.#multicast(frame, session)
    })
  }

  /** Sends a client's request to one subscriber of a topic. */
  async #unicast(frame: ChannelFrame, session: ChannelSession): Promise<void> {
    const topic = splitTopic(frame.data)?.topic
    if (topic === undefined) return
    const bytes = encodeChannelFrame(frame)
    if (!this.#parts.bandwidth.tryAcquire(bytes.length / BANDWIDTH_RATIO)) {
      return answer(session, frame, { result: AmopResult.overBandwidth, data: NOTHING })
    }
    const reply = await this.#parts.amop.unicast(topic, bytes)
    const decoded = reply === undefined ? undefined : decodeChannelFrame(reply)
    if (decoded === undefined)
      return answer(session, frame, { result: AmopResult.noSubscriber, data: NOTHING })
    this.#parts.pacer.add(session, 'pushed', decoded, () => answer(session, frame, decoded))
  }

  /** Sends a client's message to all subscribers of a topic. The confirmation does not depend on their number. */
  #multicast(frame: ChannelFrame, session: ChannelSession): void {
    const topic = splitTopic(frame.data)?.topic
    if (topic === undefined) return
    const { amop, bandwidth, pacer } = this.#parts
    const bytes = encodeChannelFrame(frame)
    const permits = (bytes.length * amop.countSubscribers(topic)) / BANDWIDTH_RATIO
    if (!bandwidth.tryAcquire(permits)) {
      return answer(session, frame, { result: AmopResult.overBandwidth, data: NOTHING })
    }
    pacer.charge(session, frame)
    answer(session, frame, { result: AmopResult.success, data: frame.data })
    amop.multicast(topic, bytes)
  }

  /** Receives the verification result of a neighbour's private topic from a client. */
  verified(frame: ChannelFrame): void {
    const update = parseJson(new TextDecoder().decode(frame.data))
    if (!isJsonObject(update)) return
    const { checkResult, nodeId, topic } = update
    if (typeof nodeId !== 'string' || typeof topic !== 'string') return
    if (Number.isInteger(checkResult)) {
      this.#parts.amop.setVerified(nodeId, topic, checkResult === 0)
    }
  }

  async deliver(bytes: Uint8Array): Promise<Uint8Array> {
    const received = addressed(bytes, ChannelType.amopRequest)
    if (received === undefined) return REFUSED
    const { frame, topic } = received
    const reply = await this.#askOne(topic, frame)
    if (reply !== undefined) {
      return encodeChannelFrame({ ...reply, type: ChannelType.amopResponse, seq: frame.seq })
    }
    const result = AmopResult.allFailed
    return encodeChannelFrame({ ...frame, type: ChannelType.amopResponse, result })
  }

  deliverAll(bytes: Uint8Array): void {
    const received = addressed(bytes, ChannelType.amopMulticast)
    if (received === undefined) return
    const { frame, topic } = received
    for (const session of this.#subscribers(topic))
      this.#parts.pacer.add(session, 'pushed', frame, () => session.send(frame))
  }

  requestCertificate({ nodeId, topic, topicForCertificate }: TopicCertificateRequest): void {
    this.#requestCount += 1
    const text = compactJson({ nodeId, topic, topicForCert: topicForCertificate })
    const frame: ChannelFrame = {
      type: ChannelType.topicCertificate,
      seq: String(this.#requestCount).padStart(SEQ_DIGITS, '0'),
      result: 0,
      data: utf8(text),
    }
    void this.#askOne(PrivateTopic.push + topic, frame)
  }

  /** Tries subscribers in random order until one answers. Those that wait for their rate come last. */
  async #askOne(topic: string, frame: ChannelFrame): Promise<ChannelFrame | undefined> {
    const { pacer, random } = this.#parts
    let left = this.#subscribers(topic)
    while (left.length > 0) {
      const ready = left.filter((one) => !pacer.isWaiting(one))
      const choice = ready.length > 0 ? ready : left
      const session = choice[randomBelow(random, choice.length)]!
      left = left.filter((one) => one !== session)
      const reply = await new Promise<ChannelFrame | undefined>((resolve) =>
        pacer.add(session, 'pushed', frame, () => resolve(session.request(frame, ANSWER_MS))),
      )
      if (reply === undefined) continue
      pacer.charge(session, reply)
      return reply
    }
    this.#parts.log.debug('No client took an AMOP message', { topic })
    return undefined
  }

  #subscribers(topic: string): ChannelSession[] {
    return Array.from(this.#parts.sessions()).filter(
      (session) => session.mayUseAmop && session.topics.has(topic),
    )
  }
}

/** Decodes a neighbour's frame and its topic, if the frame has the given type. Other frame types must not reach clients this way. */
function addressed(
  bytes: Uint8Array,
  type: number,
): { frame: ChannelFrame; topic: string } | undefined {
  const frame = decodeChannelFrame(bytes)
  if (frame?.type !== type) return undefined
  const topic = splitTopic(frame.data)?.topic
  return topic === undefined ? undefined : { frame, topic }
}

function answer(
  session: ChannelSession,
  request: ChannelFrame,
  { result, data }: Pick<ChannelFrame, 'result' | 'data'>,
): void {
  session.send({ type: ChannelType.amopResponse, seq: request.seq, result, data })
}
