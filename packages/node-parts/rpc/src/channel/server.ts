import {
  type Clock,
  every,
  fromUtf8,
  type Logger,
  type Metrics,
  type RandomSource,
  type RateLimiter,
  type Startable,
  SteadyClock,
  type Timers,
  unlimited,
  utf8,
} from '@bcos-ts/common/internal'
import { FRAME_BYTES_MAX } from '@bcos-ts/protocol/internal'
import {
  blockTopicOf,
  type ChannelFrame,
  ChannelType,
  EventCode,
  isTopic,
  PUSH_SEQ,
  splitTopic,
  withTopic,
} from '@bcos-ts/protocol/internal/channel'
import { compactJson, type JsonValue } from '@bcos-ts/protocol/json'
import type { GroupService, NodeService } from '@bcos-ts/protocol/ports'
import { answerMemory, ClientMemory, requestMemory } from '../clients/client-memory.ts'
import { type ClientMetrics, clientMetrics } from '../clients/client-metrics.ts'
import { Registrations, type Release, VALUE_BYTES } from '../clients/registrations.ts'
import { RpcError } from '../errors.ts'
import { type EventLimits, EventPush, type EventSubscriber } from '../events/event-push.ts'
import type { JsonRpc } from '../json-rpc.ts'
import { parseJson } from '../parse-json.ts'
import { AmopPacer } from './amop-pacer.ts'
import { AmopRelay } from './amop-relay.ts'
import { shakeHands } from './handshake.ts'
import { RpcFrames } from './rpc-frames.ts'
import { ChannelSession, type ChannelSessionLimits, type ClientConnection } from './session.ts'
import { TextClient } from './text-client.ts'

const IDLE_MS = 60_000
/** Interval to close idle sessions and to resume event filters and AMOP. */
const TICK_MS = 1000
/**
 * Largest step of the clock that counts as elapsed time. The time is read at every interval, so a larger step means that the clock was
 * changed or the process was suspended.
 */
const LEAP_MAX_MS = 10_000
const SEND_QUEUE_BYTES_MAX = 134_217_728
const RECEIVE_BYTES_MAX = 536_870_912
/** Maximum size of a client's unread events. Its filters pause above this. */
const EVENTS_BYTES_MAX = 4_194_304
/** Maximum size of the AMOP messages that wait for the rate of one client, and of all clients. */
const AMOP_BYTES_MAX = { client: 67_108_864, all: 134_217_728 } as const
/** Maximum number of topics per client. Further ones are ignored. */
const TOPICS_MAX = 4096
/** Number of topics for block notifications that a connection may have without using the memory budget of its client. */
const FREE_BLOCK_TOPICS = 16
/** The names that SDKs give in a handshake if they split the stream into frames themselves, and so can read joined frames. */
const READING_JOINED: ReadonlySet<string> = new Set(['java-sdk', 'bcos-ts'])
const EMPTY_TOPIC = ''
const BLOCK_TOPIC = /^_block_notify_\d+$/
const NO_AMOP = 'Forbidden: this needs a token with "amop"'

/** Source of client connections. */
export interface ClientListener {
  /** Starts to accept clients. Throws `RPC_LISTEN_FAILED`. */
  listen(onClient: (connection: ClientConnection) => void): Promise<void>
  close(): Promise<void>
}

/** Options of the caller. */
export interface ChannelServerInit {
  readonly listeners: readonly ClientListener[]
  /** Request rate limit for all clients (`flow_control.limit_req` of the node). */
  readonly nodeLimit?: RateLimiter
  /** Request rate limit of one group. */
  readonly groupLimit?: (groupId: number) => RateLimiter | undefined
  /** Bandwidth limit for outgoing AMOP messages (`flow_control.outgoing_bandwidth_limit`). */
  readonly bandwidth?: RateLimiter
  /**
   * Whether a client with this public key may access a group (`sdk_allowlist`). Called for every request and event, so
   * the list may change at any time. @default every client
   */
  readonly isSdkAllowed?: (groupId: number, sdkKey: string) => boolean
  /** `event_filter` of a group. */
  readonly eventLimitsOf?: (groupId: number) => EventLimits | undefined
  /** @default 104_857_600 */
  readonly frameBytesMax?: number
  /** Maximum size of unfinished frames of all clients. @default 536_870_912 */
  readonly receiveBytesMax?: number
  /** A client with more unread data than this is disconnected. @default 134_217_728 */
  readonly sendQueueBytesMax?: number
  /** Limits the unread data of all clients. HTTP may use the same instance. @default its own */
  readonly answers?: ClientMemory
  /** @default 60_000 */
  readonly idleMs?: number
}

/** Parts that the node provides. */
export interface ChannelServerComponents {
  readonly rpc: JsonRpc
  readonly node: NodeService
  readonly clock: Clock
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
  /** Counts bytes of pushes, event requests and AMOP, such as `sdk_bytes_out_g1_receipt`. */
  readonly metrics?: Metrics
}

/** A session and its state. */
interface Client extends EventSubscriber {
  readonly session: ChannelSession
  readonly requests: RpcFrames
  releaseTopics?: Release | undefined
}

/** Serves SDKs: requests, receipts, block and event notifications, AMOP (protocol/channel §7, §12, §13). */
export class ChannelServer implements Startable {
  readonly #init: ChannelServerInit
  readonly #parts: ChannelServerComponents
  readonly #log: Logger
  readonly #metrics: ClientMetrics
  readonly #limits: ChannelSessionLimits
  readonly #requests: ClientMemory
  readonly #answers: ClientMemory
  readonly #clients = new Map<ChannelSession, Client>()
  readonly #strangers = new WeakSet<ChannelSession>()
  readonly #pacer: AmopPacer
  readonly #relay: AmopRelay
  readonly #events: EventPush
  readonly #registrations: Registrations
  readonly #watchedGroups = new Map<number, () => void>()
  #stops: (() => void)[] = []

  constructor(init: ChannelServerInit, components: ChannelServerComponents) {
    // A change of the system clock must not disconnect clients or delay receipts.
    const clock = new SteadyClock(components.clock, { leapMaxMs: LEAP_MAX_MS })
    const parts = { ...components, clock }
    this.#init = init
    this.#parts = parts
    this.#log = parts.logger.child('CHANNEL')
    this.#metrics = clientMetrics(parts.metrics)
    this.#limits = {
      frameBytesMax: init.frameBytesMax ?? FRAME_BYTES_MAX,
      sendQueueBytesMax: init.sendQueueBytesMax ?? SEND_QUEUE_BYTES_MAX,
      idleMs: init.idleMs ?? IDLE_MS,
    }
    this.#requests = requestMemory(parts, init.receiveBytesMax ?? RECEIVE_BYTES_MAX)
    this.#answers = init.answers ?? answerMemory(parts)
    const waiting = { bytesMax: AMOP_BYTES_MAX.all, complaint: 'Too many AMOP messages wait' }
    this.#pacer = new AmopPacer(new ClientMemory(waiting, parts), AMOP_BYTES_MAX.client)
    this.#relay = new AmopRelay({
      pacer: this.#pacer,
      amop: parts.node.amop,
      random: parts.random,
      log: this.#log,
      sessions: () => this.#clients.keys(),
      bandwidth: init.bandwidth ?? unlimited,
    })
    this.#registrations = parts.rpc.registrations ?? new Registrations()
    this.#events = new EventPush({
      ...parts,
      log: this.#log,
      registrations: this.#registrations,
      limitsOf: init.eventLimitsOf,
    })
  }

  async start(): Promise<void> {
    const { node, timers } = this.#parts
    for (const group of node.groups()) this.#watch(group)
    this.#stops = [
      node.amop.attach(this.#relay),
      node.onGroupChange(({ group, isRunning }) => {
        if (isRunning) this.#watch(group)
        else this.#unwatch(group.id)
      }),
      every(timers, Math.min(TICK_MS, this.#limits.idleMs), () => this.#tick()),
    ]
    try {
      for (const listener of this.#init.listeners) {
        await listener.listen((connection) => this.#accept(connection))
      }
    } catch (error) {
      await this.stop()
      throw error
    }
  }

  async stop(): Promise<void> {
    for (const stop of this.#stops) stop()
    this.#stops = []
    for (const groupId of this.#watchedGroups.keys()) this.#unwatch(groupId)
    this.#events.stop()
    for (const session of this.#clients.keys()) session.close('the node is stopping')
    await Promise.all(this.#init.listeners.map((listener) => listener.close()))
  }

  /** Tells the event filters that the blocks after `height` no longer exist. For development chains. */
  rewind(groupId: number, height: number): void {
    this.#events.rewind(groupId, height)
  }

  #accept(connection: ClientConnection): void {
    const session = new ChannelSession(connection, {
      ...this.#parts,
      log: this.#log,
      limits: this.#limits,
      requests: this.#requests,
      answers: this.#answers,
    })
    const client: Client = {
      session,
      requests: new RpcFrames(session, {
        ...this.#parts,
        admit: (method, groupId) => this.#admit(session, method, groupId),
        countReceipt: this.#metrics.receiptBytes,
      }),
      name: session.client,
      get isOverRate() {
        return session.grant?.mayPush() === false
      },
      get isOpen() {
        return session.isOpen
      },
      get isFull() {
        return session.queuedBytes > EVENTS_BYTES_MAX
      },
      mayRead: (groupId) =>
        this.#isAllowed(session, groupId) &&
        session.grant?.allows('getTransactionReceipt', groupId) !== false,
      push: (text, groupId) => {
        const data = utf8(text)
        this.#metrics.eventBytes(groupId, data.length)
        session.grant?.chargePush(data.length)
        session.send({ type: ChannelType.eventPush, seq: PUSH_SEQ, result: 0, data })
      },
    }
    this.#clients.set(session, client)
    this.#log.info('Client connected', { endpoint: session.remote })
    const socket = new TextClient(session, {
      timers: this.#parts.timers,
      count: this.#metrics.eventBytes,
      unreadBytesMax: EVENTS_BYTES_MAX,
    })
    session.start({
      onText: (message) => client.requests.onText(message, socket, connection.path),
      onFrame: (frame) => this.#onFrame(frame, client),
      onClose: () => {
        socket.end()
        this.#onClose(client)
      },
    })
  }

  #onClose(client: Client): void {
    this.#clients.delete(client.session)
    client.requests.end()
    client.releaseTopics?.()
    this.#events.forget(client)
    this.#pacer.forget(client.session)
    if (client.session.mayUseAmop && client.session.topics.size > 0) this.#publishTopics()
  }

  #onFrame(frame: ChannelFrame, client: Client): void {
    const { session } = client
    switch (frame.type) {
      case ChannelType.rpc:
        client.requests.onFrame(frame)
        break
      case ChannelType.heartbeat:
        onHeartbeat(frame, session)
        break
      case ChannelType.handshake:
        this.#onHandshake(frame, session)
        break
      case ChannelType.registerEvent:
      case ChannelType.unregisterEvent:
        this.#onEventRequest(frame, client)
        break
      case ChannelType.subscribe:
        this.#onSubscribe(frame, client)
        break
      case ChannelType.amopRequest:
      case ChannelType.amopMulticast:
      case ChannelType.topicStatus:
        this.#onAmop(frame, session)
        break
      default:
        this.#log.debug('Unknown frame', { type: frame.type, endpoint: session.remote })
    }
  }

  #onAmop(frame: ChannelFrame, session: ChannelSession): void {
    if (!session.mayUseAmop) session.refuse(NO_AMOP)
    else if (frame.type === ChannelType.topicStatus) this.#relay.verified(frame)
    else {
      this.#metrics.amopBytes(0, frame.data.length)
      this.#relay.send(frame, session)
    }
  }

  /**
   * Admits a request or throws. Checks the client's token first, so that refused clients do not use up the common rates, then the rates of
   * the node and the group, then the allow list (protocol/channel §19, §20).
   */
  #admit(session: ChannelSession, method: string, groupId: number | undefined): void {
    session.grant?.admit(method, groupId)
    const { nodeLimit = unlimited, groupLimit } = this.#init
    const isOver = !nodeLimit.tryAcquire() && method !== 'getClientVersion'
    const ofGroup = groupId === undefined ? undefined : groupLimit?.(groupId)
    if (isOver || ofGroup?.tryAcquire() === false) {
      throw new RpcError('RPC_OVER_LIMIT', `${method} Over QPS limit`)
    }
    if (groupId !== undefined && !this.#isAllowed(session, groupId)) {
      this.#noteStranger(session, groupId)
      const text = `${method} The SDK is not allowed to access this group`
      throw new RpcError('RPC_SDK_NOT_ALLOWED', text)
    }
  }

  /** Logs a refused client once, with the line for the allow list. */
  #noteStranger(session: ChannelSession, groupId: number): void {
    if (this.#strangers.has(session)) return
    this.#strangers.add(session)
    this.#log.warn('The list of SDKs of a group does not name a client', {
      endpoint: session.remote,
      group: groupId,
      entry: `public_key.N=${session.sdkKey}`,
    })
  }

  /**
   * Whether the allow list of a group admits a client. A client without a certificate passes: it uses the HTTP port and has the rights of
   * its token.
   */
  #isAllowed({ sdkKey }: ChannelSession, groupId: number): boolean {
    return sdkKey === undefined || (this.#init.isSdkAllowed?.(groupId, sdkKey) ?? true)
  }

  #onHandshake(frame: ChannelFrame, session: ChannelSession): void {
    const outcome = shakeHands(fromUtf8(frame.data))
    if (outcome.type === 'ignored') return
    if (outcome.type === 'closed') {
      session.close('no common version of the channel protocol')
      return
    }
    session.version = outcome.version
    // Only clients over TLS, which have certificates, get joined frames. A WebSocket keeps one frame in each message.
    session.readsJoined = session.sdkKey !== undefined && READING_JOINED.has(outcome.client)
    this.#log.debug('Handshake', { endpoint: session.remote, version: outcome.version })
    const nodeVersion = this.#parts.node.version.supported
    const data = utf8(compactJson({ nodeVersion, protocol: outcome.version }))
    session.send({ ...frame, result: 0, data })
  }

  #onEventRequest(frame: ChannelFrame, client: Client): void {
    const text = fromUtf8(splitTopic(frame.data)?.payload ?? frame.data)
    const isNew = frame.type === ChannelType.registerEvent
    const [, group] = /"groupID"\s*:\s*"?(\d{1,5})\b/.exec(text) ?? []
    const count = isNew ? this.#metrics.registerBytes : this.#metrics.unregisterBytes
    if (this.#parts.node.group(Number(group)) !== undefined) {
      count(Number(group), frame.data.length)
    }
    const result = isNew
      ? this.#events.register(text, client)
      : this.#events.unregister(text, client)
    const answer =
      typeof result === 'string' ? { reason: result, result: EventCode.invalidRequest } : { result }
    const data = withTopic(EMPTY_TOPIC, utf8(compactJson(answer)))
    client.session.send({ ...frame, result: 0, data })
  }

  /** Replaces the list of topics. There is no answer (protocol/amop §1). */
  #onSubscribe(frame: ChannelFrame, client: Client): void {
    const { session } = client
    const list = parseJson(fromUtf8(frame.data))
    if (list === undefined) return
    const values: readonly JsonValue[] = Array.isArray(list) ? list : []
    const topics = values.map((one) => (typeof one === 'string' ? one : compactJson(one).trim()))
    // The topics are copied, because a slice of a text would keep the whole frame in memory.
    const kept = structuredClone(topics.filter(isTopic).slice(0, TOPICS_MAX))
    client.releaseTopics?.()
    // A client whose filters are refused reads the blocks instead, so it must still hear of them.
    const isFree =
      kept.length <= FREE_BLOCK_TOPICS && kept.every((topic) => BLOCK_TOPIC.test(topic))
    const release = isFree
      ? () => {}
      : this.#registrations.add(session.client, {
          bytes: kept.reduce((sum, { length }) => sum + VALUE_BYTES + length, 0),
          evict: (reason) => session.refuse(reason),
        })
    if (typeof release === 'string') return session.refuse(release)
    if (!session.isOpen) return release()
    client.releaseTopics = release
    session.topics = new Set(kept)
    if (session.mayUseAmop) this.#publishTopics()
    else if (!topics.every((topic) => BLOCK_TOPIC.test(topic))) session.refuse(NO_AMOP)
  }

  #publishTopics(): void {
    const all = new Set<string>()
    for (const { topics, mayUseAmop } of this.#clients.keys()) {
      if (mayUseAmop) for (const topic of topics) all.add(topic)
    }
    this.#parts.node.amop.publish([...all])
  }

  #watch(group: GroupService): void {
    this.#unwatch(group.id)
    const stop = group.chain.onCommit(({ block }) => this.#notify(group.id, block.header.number))
    this.#watchedGroups.set(group.id, stop)
    this.#events.follow(group.id, group.chain)
  }

  #unwatch(groupId: number): void {
    this.#watchedGroups.get(groupId)?.()
    this.#watchedGroups.delete(groupId)
    this.#events.follow(groupId, undefined)
  }

  /** Notifies subscribers of a new block (protocol/pushes §2). */
  #notify(groupID: number, blockNumber: number): void {
    const topic = blockTopicOf(groupID)
    const frame = (text: string): ChannelFrame => {
      const data = withTopic(topic, utf8(text))
      return { type: ChannelType.blockNotify, seq: PUSH_SEQ, result: 0, data }
    }
    const asText = frame(`${groupID},${blockNumber}`)
    const asJson = frame(compactJson({ blockNumber, groupID }))
    for (const session of this.#clients.keys()) {
      if (!session.topics.has(topic) || session.grant?.allows('getBlockNumber', groupID) === false)
        continue
      session.send(session.version === 1 ? asText : asJson)
    }
  }

  #tick(): void {
    for (const session of this.#clients.keys()) session.checkIdle()
    this.#answers.dropStalled()
    this.#pacer.resume()
    this.#events.resume()
  }
}

/** Answers a heartbeat. Version 1 of the protocol sends one character. An SDK that sends no data expects none (protocol/channel §15). */
function onHeartbeat(frame: ChannelFrame, session: ChannelSession): void {
  if (session.version > 1) {
    session.send({ ...frame, result: 0, data: utf8(compactJson({ heartBeat: 1 })) })
  } else if (fromUtf8(frame.data) === '0') {
    session.send({ ...frame, result: 0, data: utf8('1') })
  }
}
