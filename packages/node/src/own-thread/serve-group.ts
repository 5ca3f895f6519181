import { availableParallelism, hostname } from 'node:os'
import type { MessagePort } from 'node:worker_threads'
import {
  assert,
  createLogger,
  every,
  LOG_LEVELS,
  type Logger,
  type Startable,
  startAll,
  stopAll,
  systemClock,
  systemRandom,
  systemTimers,
} from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { createNodeSuites, createSignatureBatches, type NodeSuites } from '@bcos-ts/crypto/node'
import type { Group } from '@bcos-ts/ledger'
import type { NativeContract } from '@bcos-ts/precompiled'
import { decodeTransaction } from '@bcos-ts/protocol'
import type { Amop, ExecutionDifference, NodeService } from '@bcos-ts/protocol/ports'
import { JsonRpc } from '@bcos-ts/rpc'
import { MetricsBuffer, TraceExporter } from '@bcos-ts/telemetry'
import { chainContracts } from '../chain-crypto.ts'
import { createDataEncryption } from '../encryption/data-encryption.ts'
import { openGroup } from '../groups/open-group.ts'
import { Answers } from './answers.ts'
import { ApartNetwork } from './apart-network.ts'
import { stateOf } from './group-state.ts'
import {
  type FromGroup,
  type GroupThreadData,
  type Post,
  postTo,
  type Step,
  type ToGroup,
} from './messages.ts'
import { Permits } from './permits.ts'
import { plainErrorOf } from './plain-error.ts'
import { chainStateOf } from './shared-chain.ts'

/** Interval of the state that the node shows of the group. */
const STATE_MS = 200
/** Groups share the other cores. */
const SIGNATURE_THREADS_MAX = 2

export interface ServeGroupInit {
  readonly data: GroupThreadData
  readonly port: MessagePort
  /** Custom contracts of the chain. */
  readonly extensions: readonly NativeContract[]
  /** Module of the threads of the group, which is also the one of this thread. */
  readonly entry: URL
}

/** Runs a group on this thread. */
export async function serveGroup(init: ServeGroupInit): Promise<void> {
  const server = new GroupServer(init, await createNodeSuites())
  init.port.on('message', (message: ToGroup) => server.onMessage(message))
}

class GroupServer {
  readonly #init: ServeGroupInit
  readonly #suites: NodeSuites
  readonly #suite: CryptoSuite
  readonly #post: Post<FromGroup>
  readonly #logger: Logger
  readonly #network: ApartNetwork
  readonly #permits: Permits
  readonly #metrics = new MetricsBuffer()
  /** Started before the group. */
  readonly #parts: Startable[] = []
  #group: Group | undefined
  #answers: Answers | undefined
  #difference: ExecutionDifference | undefined
  #replace = (): void | Promise<void> => {}
  #stopSending = (): void => {}

  constructor(init: ServeGroupInit, suites: NodeSuites) {
    const { data, port } = init
    const post = postTo<FromGroup>(port)
    this.#init = init
    this.#suites = suites
    this.#suite = suites[data.suiteName]
    this.#post = post
    this.#logger = loggerOf(data, post)
    this.#network = new ApartNetwork(data.node.nodeId, data.peers, post)
    this.#permits = new Permits(post)
  }

  onMessage(message: ToGroup): void {
    switch (message.type) {
      case 'step':
        void this.#carryOut(message)
        break
      case 'request':
        void this.#answers?.answer(message)
        break
      case 'received':
      case 'connection':
        this.#network.onMessage(message)
        break
      case 'import':
        this.#group?.pool.import(decodeTransaction(message.raw, this.#suite), message.from)
        break
      case 'submit':
        this.#submit(message)
        break
      default:
        this.#permits.add(message.bytes)
    }
  }

  async #carryOut({ id, step }: { readonly id: number; readonly step: Step }): Promise<void> {
    try {
      if (step === 'pending') {
        const pending = this.#group?.pool.pending() ?? []
        const transactions = pending.map(({ raw }) => new Uint8Array(raw))
        this.#post({ type: 'done', id, transactions })
        return
      }
      if (step === 'open') await this.#open()
      else if (step === 'start') await this.#start()
      else if (step === 'stop') await this.#stop()
      else await this.#replace()
      this.#post({ type: 'done', id })
    } catch (error) {
      this.#post({ type: 'done', id, error: plainErrorOf(error) })
    }
  }

  async #open(): Promise<void> {
    const { data, extensions, entry } = this.#init
    const { settings, node, dataKey, keys, rules, telemetry, isLimited } = data
    const suite = this.#suite
    const signatures = data.hasSignatureThreads ? this.#signatureThreads() : undefined
    const shared = { timers: systemTimers, random: systemRandom, logger: this.#logger }
    const traces =
      telemetry &&
      new TraceExporter({ ...telemetry, node: { id: node.nodeId, name: hostname() } }, shared)
    if (traces !== undefined) this.#parts.push(traces)
    const group = await openGroup(settings, {
      ...shared,
      suite,
      signatures,
      keys,
      self: node.nodeId,
      chainId: node.chainId,
      contracts: chainContracts(this.#suites, extensions, entry),
      network: this.#network,
      clock: systemClock,
      metrics: this.#metrics,
      traces,
      encryption: dataKey && createDataEncryption(suite, dataKey),
      mayServe: (bytes) => !isLimited || this.#permits.take(bytes),
      onFailure: (error) => this.#post({ type: 'failure', error: plainErrorOf(error) }),
      reopen: async (replace) => {
        this.#replace = replace
        this.#post({ type: 'reopen' })
      },
    })
    this.#group = group
    const services = { node: this.#serviceOf(group), suite, rules, signatures }
    const rpc = new JsonRpc(services, this.#logger, { metrics: this.#metrics })
    this.#answers = new Answers(rpc, this.#post)
    group.chain.onCommit(() => this.#sendChain())
    this.#sendChain()
  }

  #signatureThreads() {
    const threads = Math.min(availableParallelism() - 1, SIGNATURE_THREADS_MAX)
    const batches = createSignatureBatches(this.#suites[this.#init.data.suiteName], { threads })
    this.#parts.push({ start: () => {}, stop: () => batches.close() })
    return batches
  }

  async #start(): Promise<void> {
    assert(this.#group !== undefined, 'a group is opened before it starts')
    await startAll([...this.#parts, this.#group])
    this.#stopSending = every(systemTimers, STATE_MS, () => this.#sendState())
  }

  async #stop(): Promise<void> {
    this.#stopSending()
    const group = this.#group
    await stopAll(group === undefined ? this.#parts : [...this.#parts, group])
  }

  #sendChain(): void {
    if (this.#group === undefined) return
    this.#post({ type: 'chain', state: chainStateOf(this.#group.chain) })
    this.#sendState()
  }

  #sendState(): void {
    const group = this.#group
    if (group === undefined) return
    this.#post({ type: 'state', state: stateOf(group) })
    const changes = this.#metrics.take()
    if (changes !== undefined) this.#post({ type: 'metrics', changes })
    const difference = group.sync.difference?.()
    if (difference === this.#difference) return
    this.#difference = difference
    this.#post({ type: 'difference', difference })
  }

  #submit({ id, raw }: { readonly id: number; readonly raw: Uint8Array }): void {
    const transaction = decodeTransaction(raw, this.#suite)
    const hash = transaction.hashText
    const result = this.#group?.pool.submit(transaction, (outcome) => {
      const status = outcome.type === 'dropped' ? { status: outcome.status } : {}
      this.#post({ type: 'outcome', id, hash, ...status })
    })
    const status = result?.status ?? 0
    if (status !== 0) this.#post({ type: 'outcome', id, hash, status })
  }

  /** The thread of the node answers requests about the node. */
  #serviceOf(group: Group): NodeService {
    return {
      ...this.#init.data.node,
      network: this.#network,
      amop: NO_AMOP,
      groups: () => [group],
      group: (id) => (id === group.id ? group : undefined),
      onGroupChange: () => () => {},
    }
  }
}

const NO_AMOP: Amop = {
  topics: () => [],
  publish: () => {},
  attach: () => () => {},
  countSubscribers: () => 0,
  unicast: async () => undefined,
  multicast: () => {},
  setVerified: () => {},
}

/** Records are written by the thread of the node. */
function loggerOf({ logLevel }: GroupThreadData, post: Post<FromGroup>): Logger {
  const lowest = logLevel === undefined ? LOG_LEVELS.length : LOG_LEVELS.indexOf(logLevel)
  return createLogger({
    isOn: (level) => LOG_LEVELS.indexOf(level) >= lowest,
    write: (record) => post({ type: 'log', ...record }),
  })
}
