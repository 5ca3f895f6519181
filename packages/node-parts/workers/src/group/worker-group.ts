import {
  assert,
  type Clock,
  errorOf,
  isBcosError,
  LOG_LEVELS,
  messageOf,
  monotonicClock,
  type Startable,
  stopAll,
  type Timers,
} from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import type { BlockCommitter, Group } from '@bcos-ts/ledger/internal'
import type { NodeId, Transaction } from '@bcos-ts/protocol'
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import type {
  ExecutionDifference,
  GroupEntrance,
  NodeRole,
  TxPool,
} from '@bcos-ts/protocol/internal/ports'
import { applyMetricChanges } from '@bcos-ts/telemetry'
import { OwnThreadError } from '../errors.ts'
import { consensusView, type GroupState, poolView, syncView } from './group-state.ts'
import type { AboutNode, GroupOwner, GroupThread, NodeState } from './messages.ts'
import { NetworkRelay } from './network-relay.ts'
import type { GroupHost, GroupThreadData } from './serve-group.ts'
import { SharedChain, type SharedChainInit } from './shared-chain.ts'
import { Submitters } from './submissions.ts'

/** A group that has not stopped after this time ends like a killed process. Its data are intact. */
const STOP_MS = 30_000
/** A thread that has sent no state for so long is blocked. */
const SILENT_MS = 1000

/** A group for another thread, and how this thread reads its data. */
export interface WorkerGroupInit extends SharedChainInit {
  /** Module of the thread, which returns the functions of `serveGroup`. */
  readonly entry: URL
  /** Plain data for that module. It also finds the `GroupThreadData` there, as `group`. */
  readonly data: object
  readonly node: AboutNode
  /** Whether the outgoing bandwidth is limited. */
  readonly isLimited: boolean
  /** Stopped before the thread. */
  readonly backups: Startable & { read(since?: number): AsyncIterable<Uint8Array> | undefined }
}

/** The services of the node. */
export interface WorkerGroupComponents extends Omit<GroupHost, 'metrics' | 'reopen'> {
  readonly metrics?: GroupHost['metrics'] | undefined
  readonly reopen?: GroupHost['reopen'] | undefined
  readonly timers: Timers
}

/**
 * A group on its own thread. Transactions and requests go through its {@link entrance}. The other members show the last
 * state that the thread has sent, and read blocks from the shared database.
 */
export class WorkerGroup implements Group {
  readonly id: number
  readonly chain: SharedChain
  readonly #init: WorkerGroupInit
  readonly #components: WorkerGroupComponents
  readonly #thread: Thread<GroupThread>
  readonly #network: NetworkRelay
  readonly #submitters: Submitters
  /** What the thread was told last, as JSON. */
  #told = ''
  #state: GroupState | undefined
  readonly #clock: Clock
  #stateAtMs = 0
  #difference: ExecutionDifference | undefined
  #isReplaced = false
  #isStarted = false

  constructor(
    init: WorkerGroupInit,
    components: WorkerGroupComponents,
    clock: Clock = monotonicClock,
  ) {
    this.#clock = clock
    const { groupId, entry, data, node, isLimited } = init
    const { timers, network } = components
    const { logLevel } = nodeStateOf(components)
    const group: GroupThreadData = { node, isLimited, logLevel, peers: network.peers() }
    this.id = groupId
    this.#init = init
    this.#components = components
    this.#submitters = new Submitters(init.suite)
    this.chain = new SharedChain(init, ({ message: reason }) =>
      components.logger.warn('A listener has missed a block', { groupID: groupId, reason }),
    )
    this.#thread = new Thread({
      entry,
      name: `group ${groupId}`,
      data: { ...data, role: 'group', group },
      offers: this.#offers(),
      onLost: (reason) => this.#onLost(reason),
      keepsAlive: true,
      timers,
    })
    const logger = components.logger.child(`g:${groupId}`)
    this.#network = new NetworkRelay(network, this.#thread, { logger, timers })
  }

  /** Opens the data of the group. After a failure, nothing remains open. */
  async open(): Promise<void> {
    try {
      await this.#named(this.#thread.call('open'))
      await this.chain.start()
    } catch (error) {
      await this.stop().catch(() => {})
      throw error
    }
  }

  async start(): Promise<void> {
    await this.#named(this.#thread.call('start'))
    this.#isStarted = true
  }

  /** The group may be in the middle of a long execution. */
  async stop(): Promise<void> {
    this.#isStarted = false
    await stopAll([this.chain, this.#init.backups])
    const cancel = this.#components.timers.after(STOP_MS, () => void this.#thread.stop(0))
    try {
      await this.#thread.call('stop')
    } catch (error) {
      // The thread has ended, so there is nothing to stop.
      if (!isBcosError(error, 'THREAD_ENDED')) throw error
    } finally {
      cancel()
      this.#network.close()
      if (!this.#isReplaced) await this.#thread.stop(0)
    }
  }

  /** The pending transactions. After a failure of the thread, other nodes still have them. */
  async handOver(): Promise<readonly Transaction[]> {
    const pending = await this.#thread.call('pending').catch(() => [])
    return pending.map((raw) => decodeAnyTransaction(raw, this.#init.suite))
  }

  /** Adds the transactions that the group has handed over before it was closed. */
  takeOver(transactions: readonly Transaction[], from: NodeId): void {
    this.#thread.send(
      'takeOver',
      transactions.map(({ raw }) => new Uint8Array(raw)),
      from,
    )
  }

  readonly entrance: GroupEntrance = {
    submit: (submissions) =>
      this.#submitters.submit(submissions, async (packed) => {
        const { refusals, pendingCount } = await this.#named(this.#thread.call('submit', packed))
        this.#state = { ...this.#latest, pendingCount }
        return refusals
      }),
    answer: (requests, terms) => this.#named(this.#thread.call('answer', requests, terms)),
    status: () => this.#named(this.#thread.call('status')),
    whenHeld: (hash, timeoutMs) => this.#named(this.#thread.call('whenHeld', hash, timeoutMs)),
    onCommit: (listener) => this.chain.onCommit(listener),
  }

  readonly locateLogs: GroupThread['locateLogs'] = (pattern, from, to) =>
    this.#named(this.#thread.call('locateLogs', pattern, from, to))

  readonly rowsOfKey: SharedChain['rowsOfKey'] = (table, key) => this.chain.rowsOfKey(table, key)

  role(): NodeRole {
    const self = this.#init.node.nodeId
    const { sealers, observers } = this.chain.membership()
    if (sealers.includes(self)) return 'sealer'
    return observers.includes(self) ? 'observer' : 'free'
  }

  readonly call = (): never => this.#refuse()
  readonly callAsync = (): never => this.#refuse()

  clockOffsetMs(): number | undefined {
    return this.#latest.clockOffsetMs
  }

  backup(since?: number): AsyncIterable<Uint8Array> | undefined {
    return this.#init.backups.read(since)
  }

  get #latest(): GroupState {
    assert(this.#state !== undefined, 'the group is open')
    return this.#state
  }

  readonly consensus: Group['consensus'] = consensusView(() => this.#latest)
  readonly sync: Group['sync'] = syncView(
    () => this.#latest,
    () => this.#difference,
    () => this.#refuse(),
  )
  readonly pool: TxPool = poolView(
    {
      size: () => this.#latest.pendingCount,
      // A blocked thread cannot report the transaction that blocks it, so its silence counts as one.
      dueBytes: () =>
        this.#latest.dueBytes || Number(this.#clock.nowMs() - this.#stateAtMs > SILENT_MS),
    },
    () => this.#refuse(),
  )
  readonly committer: BlockCommitter = {
    start: () => {},
    stop: () => {},
    commit: () => this.chain.commit(),
    exclusively: () =>
      Promise.reject(new OwnThreadError(this.id, 'only its thread commits blocks')),
  }

  #offers(): GroupOwner {
    const { network, logger, metrics, signatures, mayServe, onFailure } = this.#components
    return {
      chain: (state) => this.chain.advance(state),
      state: (state) => this.#onState(state),
      outcomes: (outcomes) =>
        this.#submitters.tell(
          outcomes,
          (header) => this.chain.blockOf(header),
          (error) => logger.error('A receipt was not pushed', { reason: messageOf(error) }),
        ),
      recover: (batch) => (signatures?.isSharing === true ? signatures.recover(batch) : undefined),
      verify: (batch) => (signatures?.isSharing === true ? signatures.verify(batch) : undefined),
      difference: (difference) => void (this.#difference = difference),
      register: (protocolId) => this.#network.register(protocolId),
      unregister: (protocolId) => this.#network.unregister(protocolId),
      multicast: (to, message) => network.multicast(to, message),
      mayServe,
      log: ({ badges, level, message, fields }) =>
        logger.child(...badges).log(level, message, fields),
      metrics: (changes) => metrics && applyMetricChanges(metrics, changes),
      reopen: () => void this.#reopen(),
      failure: (error) => onFailure(errorOf(error)),
    }
  }

  /** The thread sends its state a few times a second, and then learns what has changed here. */
  #onState(state: GroupState): void {
    this.#state = state
    this.#stateAtMs = this.#clock.nowMs()
    const node = nodeStateOf(this.#components)
    const text = JSON.stringify(node)
    if (text !== this.#told) this.#thread.send('follow', node)
    this.#told = text
  }

  /** The end of the thread is an error of this group. */
  async #named<T>(call: Promise<T>): Promise<T> {
    try {
      return await call
    } catch (error) {
      throw isBcosError(error, 'THREAD_ENDED') ? new OwnThreadError(this.id, error.message) : error
    }
  }

  /** The thread replaces the data after its group has stopped, and then ends. */
  async #reopen(): Promise<void> {
    this.#isReplaced = true
    try {
      await this.#components.reopen?.(async () => {
        await this.#named(this.#thread.call('replace'))
        await this.#thread.stop(0)
      })
    } finally {
      this.#isReplaced = false
      await this.#thread.stop(0)
    }
  }

  #refuse(): never {
    throw new OwnThreadError(
      this.id,
      'calls and transactions go through JSON-RPC or the entrance of the group',
    )
  }

  #onLost({ message }: Error): void {
    this.#network.close()
    // A failure during the start is reported by `start`.
    if (this.#isStarted) this.#components.onFailure(new OwnThreadError(this.id, message))
  }
}

function nodeStateOf({ logger, signatures }: WorkerGroupComponents): NodeState {
  return {
    logLevel: LOG_LEVELS.find((level) => logger.isOn(level)),
    threads: signatures?.threads ?? 0,
    isSharing: signatures?.isSharing ?? false,
  }
}
