import {
  bytesArgument,
  type Clock,
  Emitter,
  EMPTY_BYTES,
  fromHex,
  integerArgument,
  InvalidArgumentError,
  isBcosError,
  LruMap,
  messageOf,
  monotonicClock,
  noMetrics,
  silentLogger,
  sleep,
  systemClock,
  systemRandom,
  systemTimers,
  textArgument,
  toHex,
  TokenBucket,
} from '@bcos-ts/common/internal'
import { FRAME_BYTES_MAX, type NodeId } from '@bcos-ts/protocol/internal'
import {
  DialFailedError,
  ListenFailedError,
  ListenerFailedError,
  type NetworkError,
  NoListenerError,
  NotConnectedError,
  QueueFullError,
} from '../errors.ts'
import { FRAME_HEADER_BYTES } from '../frame.ts'
import { P2pHost } from '../host.ts'
import { type DialResult, guardedTransport } from './guarded-transport.ts'
import { checkIdentity, objectArgument } from './identity.ts'
import { Inbox } from './inbox.ts'
import type { Peer, PeerInit, WaitOptions } from './init.ts'
import { signerOf } from './signer.ts'

/** The protocol id of the messages between peers: the highest module id that this project reserves. */
const PROTOCOL_ID = 1023
const PUBLIC_KEY_BYTES = 64
const MESSAGE_BYTES_MAX = FRAME_BYTES_MAX - FRAME_HEADER_BYTES
const QUEUE_BYTES_MAX = 67_108_864
const TIMEOUT_MS = 30_000
const TIMER_MS_MAX = 2 ** 31 - 1
/** The failed attempt at which an absent peer is reported, after about eight seconds. Peers start in any order, so earlier failures are normal. */
const ATTEMPTS_BEFORE_REPORT = 7
/** Number of refusals in a row before they are reported. A peer that stops during a handshake looks like one that refuses it. */
const REFUSALS_BEFORE_REPORT = 2
const REPEAT_REPORT_MS = 60_000
const OPTIONS = ['identity', 'listen', 'peers', 'isAllowed', 'queueBytesMax', 'onProblem', 'logger']
const STOPPED = 'this peer has stopped; start a new one'

/** The last attempt to reach an address, with the numbers of consecutive failures and refusals. */
type LastDial = DialResult & { readonly failures: number; readonly refusals: number }

const isRefused = ({ refusals }: LastDial): boolean => refusals >= REFUSALS_BEFORE_REPORT

const idOf = (publicKey: Uint8Array, argument: string): NodeId =>
  toHex(bytesArgument(publicKey, argument, PUBLIC_KEY_BYTES))

function functionArgument<T>(value: T, argument: string): T {
  if (typeof value === 'function') return value
  throw new InvalidArgumentError(argument, 'must be a function')
}

/** Throws for unknown or unsuitable options. A misspelt `isAllowed` would otherwise let every certificate in. */
function assertOptions(init: PeerInit): void {
  const unknown = Object.keys(objectArgument(init, 'init')).find((name) => !OPTIONS.includes(name))
  if (unknown !== undefined)
    throw new InvalidArgumentError(unknown, `is none of the options ${OPTIONS.join(', ')}`)
  if (init.isAllowed?.constructor.name === 'AsyncFunction')
    throw new InvalidArgumentError('isAllowed', 'must answer at once, so it cannot be async')
  if (init.logger !== undefined && typeof init.logger?.child !== 'function')
    throw new InvalidArgumentError('logger', 'must be a Logger of @bcos-ts/common')
}

function timeoutOf(options: WaitOptions = {}): number {
  const { timeoutMs = TIMEOUT_MS } = objectArgument(options, 'options')
  if (timeoutMs === Infinity) return timeoutMs
  return integerArgument(timeoutMs, 'timeoutMs', 0, TIMER_MS_MAX)
}

/**
 * Opens the port and starts to dial `peers`, without waiting for them. Throws `NETWORK_INVALID_CERTIFICATE`,
 * `NETWORK_LISTEN_FAILED`, `NETWORK_INVALID_ENDPOINT` or `COMMON_INVALID_ARGUMENT`.
 */
export async function startPeer(init: PeerInit): Promise<Peer> {
  assertOptions(init)
  const keys = checkIdentity(init.identity)
  // OpenSSL reads only the first of two certificates without a line break between them.
  const ca = init.identity.ca.replaceAll('----------', '-----\n-----')
  const peer = new RunningPeer({ ...init, identity: { ...init.identity, ca } })
  const { host } = peer
  const signer = await signerOf(keys)
  await host.start().catch((error: unknown) => {
    if (!isBcosError<ListenFailedError>(error, 'NETWORK_LISTEN_FAILED')) throw error
    const { endpoint, reason } = error.details
    const remedy = 'give another address as listen, or port 0 for a free port'
    throw new ListenFailedError(endpoint, `${reason}; ${remedy}`, error.cause)
  })
  const connected = (): NodeId[] => host.peers().map(({ nodeId }) => nodeId)
  return {
    publicKey: fromHex(host.self),
    address: host.endpoint,
    signer,
    send: (to, bytes) => peer.send([idOf(to, 'to')], bytes) === 1,
    broadcast: (bytes) => peer.send(connected(), bytes),
    drain: async (to) => peer.drain(idOf(to, 'to')),
    onMessage: (listener) => peer.onMessage(listener),
    onConnection: (listener) => peer.onConnection(listener),
    connected: () => connected().map((nodeId) => fromHex(nodeId)),
    waitFor: async (publicKey, options) =>
      peer.waitFor(idOf(publicKey, 'publicKey'), timeoutOf(options)),
    connect: async (address, options) => fromHex(await peer.connect(address, timeoutOf(options))),
    addAddress: (address) => peer.addAddress(address),
    removeAddress: (address) => peer.removeAddress(address),
    disconnect: (publicKey) => host.disconnect(idOf(publicKey, 'publicKey')),
    stop: () => peer.stop(),
  }
}

class RunningPeer {
  readonly host: P2pHost
  readonly #queueBytesMax: number
  readonly #onProblem: (error: NetworkError) => void
  readonly #inbox: Inbox
  /** Tells the waiting calls to look again. */
  readonly #changes = new Emitter<void>()
  readonly #dials = new Map<string, LastDial>()
  readonly #reportedAtMs = new LruMap<string, number>(256)
  /** Limits the rate of reports about refused connections, because strangers can cause refusals with ever new reasons. */
  readonly #refusals: TokenBucket
  readonly #clock: Clock
  /**
   * The addresses for which calls of `connect` are waiting, and will throw any failure. `isKept`: the address is still dialled after such a
   * failure.
   */
  readonly #connecting = new Map<string, { count: number; isKept: boolean }>()
  /** Peers for which a message was refused, until the sender shows with `drain` that it has noticed. */
  readonly #overflowing = new Set<NodeId>()
  #isStopped = false

  constructor(init: PeerInit, clock: Clock = monotonicClock) {
    this.#clock = clock
    this.#refusals = new TokenBucket({ permitsPerSecond: 2, storedMax: 10 }, clock)
    const { identity, listen = '127.0.0.1:0', peers = [], logger = silentLogger } = init
    const { isAllowed = () => true, queueBytesMax = QUEUE_BYTES_MAX } = init
    const { onProblem = ({ message, code }) => process.emitWarning(message, { code }) } = init
    if (!Array.isArray(peers)) throw new InvalidArgumentError('peers', 'must be an array')
    functionArgument(isAllowed, 'isAllowed')
    this.#queueBytesMax = integerArgument(queueBytesMax, 'queueBytesMax')
    this.#onProblem = functionArgument(onProblem, 'onProblem')
    this.#inbox = new Inbox(this.#queueBytesMax, () =>
      this.#report('no listener', new NoListenerError(this.#queueBytesMax)),
    )
    const transport = guardedTransport({
      identity,
      listen: textArgument(listen, 'listen'),
      // Only `true` allows: the promise of an async function would allow everybody.
      isAllowed: (nodeId) => this.#call('isAllowed', () => isAllowed(fromHex(nodeId))) === true,
      isConnected: (nodeId) => this.host.isConnected(nodeId),
      room: () => this.#inbox.room,
      onDialled: (address, result) => this.#onDialled(address, result),
      onRefused: (error, reason) => this.#report(reason, error, this.#refusals),
    })
    this.host = new P2pHost(
      {
        transport,
        peers: peers.map((address) => textArgument(address, 'each of peers')),
        isCompressing: false,
        // The host's limit closes the connection, so it is above the limit at which `send` refuses messages. A burst then does not close
        // the connection.
        sendQueueBytesMax: this.#queueBytesMax + 2 * FRAME_BYTES_MAX,
      },
      {
        clock: systemClock,
        timers: systemTimers,
        random: systemRandom,
        logger,
        metrics: noMetrics,
      },
    )
    this.host.register(PROTOCOL_ID, ({ payload }, from) => this.#inbox.add({ payload, from }))
    this.host.onConnection(() => this.#changes.emit())
  }

  send(to: readonly NodeId[], bytes: Uint8Array): number {
    const payload = bytesArgument(bytes, 'bytes')
    if (payload.length > MESSAGE_BYTES_MAX) {
      const problem = `has ${payload.length} bytes: split it into messages of at most ${MESSAGE_BYTES_MAX}`
      throw new InvalidArgumentError('bytes', problem)
    }
    const ready = to.filter((nodeId) => this.#hasRoom(nodeId))
    this.host.multicast(ready, { protocolId: PROTOCOL_ID, packetType: 0, payload })
    return ready.length
  }

  /**
   * Waits until the queue for a peer is empty. Throws without a connection, because a loop of `send` and `drain` would otherwise spin, and
   * keep the event loop from reconnecting.
   */
  async drain(nodeId: NodeId): Promise<void> {
    this.#overflowing.delete(nodeId)
    while (this.host.pendingBytes(nodeId) > 0) await sleep(systemTimers, 1)
    if (this.host.isConnected(nodeId)) return
    throw new NotConnectedError(
      nodeId,
      'queued messages may be lost; call waitFor, and send them again',
    )
  }

  onMessage(listener: Parameters<Peer['onMessage']>[0]): () => void {
    functionArgument(listener, 'listener')
    // Messages come in runs from one sender, and a copy of its key is cheaper than reading the digits again.
    let sender = { nodeId: '', publicKey: EMPTY_BYTES }
    return this.#inbox.listen(({ payload, from }) => {
      if (from !== sender.nodeId) sender = { nodeId: from, publicKey: fromHex(from) }
      this.#call('onMessage', () => listener(payload, sender.publicKey.slice()))
    })
  }

  onConnection(listener: Parameters<Peer['onConnection']>[0]): () => void {
    functionArgument(listener, 'listener')
    return this.host.onConnection(({ nodeId, isConnected }) =>
      this.#call('onConnection', () => listener(fromHex(nodeId), isConnected)),
    )
  }

  addAddress(address: string): void {
    this.#addAddress(address)
    const calls = this.#connecting.get(address)
    if (calls !== undefined) calls.isKept = true
  }

  #addAddress(address: string): void {
    this.host.configurePeers([
      ...new Set([...this.host.configuredPeers(), textArgument(address, 'address')]),
    ])
  }

  removeAddress(address: string): void {
    textArgument(address, 'address')
    this.host.configurePeers(this.host.configuredPeers().filter((one) => one !== address))
    this.#dials.delete(address)
  }

  async waitFor(nodeId: NodeId, timeoutMs: number): Promise<void> {
    await this.#until(() => this.#has(nodeId), timeoutMs)
    if (this.#has(nodeId)) return
    const failures = [...this.#dials.values()].flatMap((one) =>
      'error' in one ? [one.error.message] : [],
    )
    const causes = failures.join('. ') || 'one of the two peers must list the address of the other'
    throw new NotConnectedError(nodeId, this.#isStopped ? STOPPED : causes)
  }

  async connect(address: string, timeoutMs: number): Promise<NodeId> {
    const isKept = this.host.configuredPeers().includes(address)
    const calls = this.#connecting.get(address) ?? { count: 0, isKept }
    // An earlier failure says nothing about now, so the address is dialled again at once.
    if (calls.count === 0 && this.#dials.get(address)?.failures) this.removeAddress(address)
    this.#addAddress(address)
    calls.count += 1
    this.#connecting.set(address, calls)
    let last: LastDial | undefined
    await this.#until(() => {
      last = this.#dials.get(address)
      return last !== undefined && ('error' in last ? isRefused(last) : this.#has(last.nodeId))
    }, timeoutMs)
    calls.count -= 1
    if (calls.count === 0) this.#connecting.delete(address)
    if (last !== undefined && 'nodeId' in last && this.#has(last.nodeId)) {
      calls.isKept = true
      return last.nodeId
    }
    if (calls.count === 0 && !calls.isKept) this.removeAddress(address)
    throw this.#failureOf(address, last, timeoutMs)
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    this.#inbox.clear()
    await this.host.stop()
    this.#changes.emit()
  }

  #failureOf(address: string, last: DialResult | undefined, timeoutMs: number): DialFailedError {
    if (this.#isStopped) return new DialFailedError(address, STOPPED)
    if (last !== undefined && 'error' in last) return last.error
    const reason = `no answer in ${timeoutMs} ms; check the address and the firewall`
    return new DialFailedError(address, reason)
  }

  #has(nodeId: NodeId): boolean {
    return nodeId === this.host.self || this.host.isConnected(nodeId)
  }

  #until(isDone: () => boolean, timeoutMs: number): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        cancel?.()
        unsubscribe()
        resolve()
      }
      const check = (): void => void ((this.#isStopped || isDone()) && end())
      const cancel = timeoutMs === Infinity ? undefined : systemTimers.after(timeoutMs, end)
      const unsubscribe = this.#changes.on(check)
      check()
    })
  }

  #hasRoom(nodeId: NodeId): boolean {
    if (!this.host.isConnected(nodeId)) return false
    if (this.host.pendingBytes(nodeId) <= this.#queueBytesMax) return true
    if (this.#overflowing.has(nodeId)) return false
    this.#overflowing.add(nodeId)
    queueMicrotask(() => {
      if (this.#overflowing.delete(nodeId))
        this.#report(nodeId, new QueueFullError(nodeId, this.#queueBytesMax))
    })
    return false
  }

  #onDialled(address: string, result: DialResult): void {
    if (!this.host.configuredPeers().includes(address)) return
    const { failures = 0, refusals = 0 } = this.#dials.get(address) ?? {}
    const last = {
      ...result,
      failures: 'error' in result ? failures + 1 : 0,
      refusals: 'error' in result && result.isRefusal ? refusals + 1 : 0,
    }
    this.#dials.set(address, last)
    this.#changes.emit()
    if (!('error' in result) || this.#connecting.has(address)) return
    if (isRefused(last) || last.failures >= ATTEMPTS_BEFORE_REPORT) {
      this.#report(result.error.message, result.error)
    }
  }

  /**
   * Calls a function of the program, and reports its exception. A message that a listener cannot handle must not end the process, or any
   * peer could end it.
   */
  #call(name: string, listener: () => unknown): unknown {
    const onError = (error: unknown): void =>
      this.#report(name, new ListenerFailedError(name, messageOf(error), error))
    try {
      const result = listener()
      if (result instanceof Promise) result.catch(onError)
      return result
    } catch (error) {
      return onError(error)
    }
  }

  #report(subject: string, error: NetworkError, limit?: TokenBucket): void {
    const nowMs = this.#clock.nowMs()
    const lastMs = this.#reportedAtMs.get(subject) ?? -Infinity
    if (this.#isStopped || nowMs - lastMs < REPEAT_REPORT_MS) return
    if (limit?.tryAcquire(1) === false) return
    this.#reportedAtMs.set(subject, nowMs)
    queueMicrotask(() => this.#onProblem(error))
  }
}
