import type { SignatureBatches } from '@bcos-ts/common/crypto'
import {
  assert,
  createLogger,
  every,
  isBcosError,
  LOG_LEVELS,
  type Logger,
  type LogLevel,
  type Metrics,
  plainErrorOf,
  type Startable,
  startAll,
  stopAll,
  systemTimers,
  type WorkerChannel,
} from '@bcos-ts/common/internal'
import type { Group } from '@bcos-ts/ledger/internal'
import { type CryptoSuite, type NodeId } from '@bcos-ts/protocol'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import type {
  ExecutionDifference,
  GroupEntrance,
  P2pMessage,
  P2pNetwork,
  PeerInfo,
} from '@bcos-ts/protocol/internal/ports'
import { MetricsBuffer } from '@bcos-ts/telemetry'
import { stateOf } from './group-state.ts'
import type { AboutNode, GroupOwner, GroupThread, NodeState } from './messages.ts'
import { PeerQueues } from './peer-queues.ts'
import { chainStateOf } from './shared-chain.ts'
import { type PackedSubmissions, SubmissionReceiver, type Refusals } from './submissions.ts'
import { WorkerNetwork } from './worker-network.ts'
import { WorkerSignatures } from './worker-signatures.ts'

/** Interval of the state that the node shows of the group. */
const STATE_MS = 200

/** What the thread of a group knows of its node at the start. */
export interface GroupThreadData {
  readonly node: AboutNode
  readonly peers: readonly PeerInfo[]
  /** The lowest level of the log; `undefined` when it is off. */
  readonly logLevel: LogLevel | undefined
  /** Whether the outgoing bandwidth is limited. */
  readonly isLimited: boolean
}

/** The services of a node, for a group on another thread. */
export interface GroupHost {
  readonly network: P2pNetwork
  readonly logger: Logger
  readonly metrics: Metrics
  /** The signature threads of the node. */
  readonly signatures?: SignatureBatches | undefined
  readonly mayServe: (bytes: number) => boolean
  readonly onFailure: (error: Error) => void
  readonly reopen: (replace: () => void | Promise<void>) => Promise<void>
}

/** A group that is open and not started. */
export interface OpenedGroup {
  readonly group: Group
  /** Answers the JSON-RPC requests about it. */
  readonly rpc: { entrance(groupId: number): GroupEntrance | undefined }
  /** Started before the group, and stopped after it. */
  readonly foundations: readonly Startable[]
}

/** What the program of the thread provides. */
export interface ServeGroupInit extends GroupThreadData {
  readonly suite: CryptoSuite
  /** Verifies on this thread. With it, the host offers the signature threads of the node. */
  readonly inlineSignatures?: SignatureBatches | undefined
  readonly open: (host: GroupHost) => Promise<OpenedGroup>
}

/** The functions of the thread of a `WorkerGroup`. Return them from `serveThread`. */
export function serveGroup(init: ServeGroupInit, owner: WorkerChannel<GroupOwner>): GroupThread {
  return new GroupServer(init, owner)
}

interface Running extends OpenedGroup {
  readonly entrance: GroupEntrance
  readonly receiver: SubmissionReceiver
}

class GroupServer implements GroupThread {
  readonly #init: ServeGroupInit
  readonly #owner: WorkerChannel<GroupOwner>
  readonly #network: WorkerNetwork
  readonly #peers = new PeerQueues()
  readonly #metrics = new MetricsBuffer()
  readonly #signatures: WorkerSignatures | undefined
  #logLevel: LogLevel | undefined
  readonly #logger = createLogger({
    isOn: (level) =>
      this.#logLevel !== undefined &&
      LOG_LEVELS.indexOf(level) >= LOG_LEVELS.indexOf(this.#logLevel),
    write: (record) => this.#owner.send('log', record),
  })
  #opened: Running | undefined
  #difference: ExecutionDifference | undefined
  /** Permits for outgoing bytes, which the thread of the node counts for all groups. */
  #permits = 0
  #isAskingPermits = false
  #stopSending = (): void => {}
  replace = (): void | Promise<void> => {}

  constructor(init: ServeGroupInit, owner: WorkerChannel<GroupOwner>) {
    this.#init = init
    this.#owner = owner
    this.#network = new WorkerNetwork(init.node.nodeId, init.peers, owner)
    this.#signatures = init.inlineSignatures && new WorkerSignatures(init.inlineSignatures, owner)
    this.#logLevel = init.logLevel
  }

  async open(): Promise<void> {
    const { open, suite, isLimited } = this.#init
    const owner = this.#owner
    const opened = await open({
      network: this.#network,
      logger: this.#logger,
      metrics: this.#metrics,
      signatures: this.#signatures,
      mayServe: (bytes) => !isLimited || this.#takePermits(bytes),
      onFailure: (error) => owner.send('failure', plainErrorOf(error)),
      reopen: async (replace) => {
        this.replace = replace
        owner.send('reopen')
      },
    })
    const { group, rpc } = opened
    const entrance = rpc.entrance(group.id)
    assert(entrance !== undefined, 'JSON-RPC serves the group of its thread')
    const receiver = new SubmissionReceiver(group.pool, suite, (outcomes) =>
      owner.send('outcomes', outcomes),
    )
    this.#opened = { ...opened, entrance, receiver }
    group.chain.onCommit(() => this.#sendChain())
    this.#sendChain()
  }

  async start(): Promise<void> {
    const { foundations, group } = this.#running
    await startAll([...foundations, group])
    this.#stopSending = every(systemTimers, STATE_MS, () => this.#sendState())
  }

  async stop(): Promise<void> {
    this.#stopSending()
    if (this.#opened !== undefined) await stopAll([...this.#opened.foundations, this.#opened.group])
  }

  readonly pending: GroupThread['pending'] = () =>
    this.#running.group.pool.pending().map(({ raw }) => new Uint8Array(raw))
  readonly answer: GroupEntrance['answer'] = (requests, terms) =>
    this.#running.entrance.answer(requests, terms)
  readonly status: GroupEntrance['status'] = () => this.#running.entrance.status()
  readonly whenHeld: GroupEntrance['whenHeld'] = (hash, timeoutMs) =>
    this.#running.entrance.whenHeld(hash, timeoutMs)
  readonly locateLogs: GroupThread['locateLogs'] = async (pattern, from, to) =>
    this.#running.group.locateLogs?.(pattern, from, to) ?? {
      lastBlock: from - 1,
      receipts: [],
    }
  readonly connection: GroupThread['connection'] = (change, peers) => {
    if (!change.isConnected) this.#peers.drop(change.nodeId)
    this.#network.connection(change, peers)
  }
  readonly receiving = (peers: readonly string[]): void => this.#network.setReceiving(peers)
  readonly receive: GroupThread['receive'] = (message, from) =>
    this.#peers.add(from, () => this.#handle(message, from))
  readonly takeOver: GroupThread['takeOver'] = (raws, from) => {
    for (const raw of raws)
      this.#opened?.group.pool.import(decodeAnyTransaction(raw, this.#init.suite), from)
  }

  /** As on the thread of the node, invalid data of a peer affect only their message. */
  #handle(message: P2pMessage, from: NodeId): void {
    try {
      this.#network.receive(message, from)
    } catch (error) {
      if (isBcosError(error)) {
        const { code, message: reason } = error
        const fields = { nodeID: from, protocolID: message.protocolId, code, reason }
        this.#logger.child('P2P').warn('Message refused', fields)
      } else this.#owner.send('failure', plainErrorOf(error))
    }
  }

  submit(packed: PackedSubmissions): { refusals: Refusals; pendingCount: number } {
    const { receiver, group } = this.#running
    return { refusals: receiver.submit(packed), pendingCount: group.pool.size() }
  }

  follow({ logLevel, threads, isSharing }: NodeState): void {
    this.#logLevel = logLevel
    if (this.#signatures !== undefined) Object.assign(this.#signatures, { threads, isSharing })
  }

  get #running(): Running {
    assert(this.#opened !== undefined, 'a group is opened before it is used')
    return this.#opened
  }

  /** The first attempt requests the permits, and a later one finds them. */
  #takePermits(bytes: number): boolean {
    if (bytes <= this.#permits) {
      this.#permits -= bytes
      return true
    }
    if (!this.#isAskingPermits) void this.#askPermits(bytes - this.#permits)
    return false
  }

  async #askPermits(bytes: number): Promise<void> {
    this.#isAskingPermits = true
    if (await this.#owner.call('mayServe', bytes)) this.#permits += bytes
    this.#isAskingPermits = false
  }

  #sendChain(): void {
    this.#owner.send('chain', chainStateOf(this.#running.group.chain))
    this.#sendState()
  }

  #sendState(): void {
    const { group } = this.#running
    this.#owner.send('state', stateOf(group))
    const metrics = this.#metrics.take()
    if (metrics !== undefined) this.#owner.send('metrics', metrics)
    const difference = group.sync.difference()
    if (difference === this.#difference) return
    this.#difference = difference
    this.#owner.send('difference', difference)
  }
}
