import {
  every,
  isBcosError,
  silentLogger,
  systemClock,
  systemRandom,
  systemTimers,
  toHex,
} from '@bcos-ts/common'
import { bytesArgument, copyOfArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import {
  decodeList,
  decodeTransaction,
  encodeInteger,
  encodeList,
  hashHeader,
  type Transaction,
  ZERO_HASH,
} from '@bcos-ts/protocol'
import { type ConsensusEngine, type CryptoSuite, NO_TABLES } from '@bcos-ts/protocol/ports'
import { createPbftEngine } from '../driver/engine.ts'
import type { PbftHost } from '../driver/host.ts'
import { HostFailedError, InvalidOrdererError, ValueRefusedError } from '../errors.ts'
import { AwaitedValues } from './awaited-values.ts'
import { BatchLog, type ProvenBatch } from './batch-log.ts'
import type { AwaitableOrderer, OrdererInit, OrdererStore, OrderOptions } from './init.ts'
import { Links } from './links.ts'
import { idOf, isYes, NO_KEYS, suiteOf } from './suite.ts'
import { encodeValue, ValuePool } from './value-pool.ts'

/** Types of messages beside those of PBFT. A request for the next batch is also the heartbeat. */
export const OrdererMessage = { value: 0x10, request: 0x11, batch: 0x12 } as const

const HEARTBEAT_MS = 500
const BATCH_MS = 50
const NONCE_BYTES = 16

/** A member catches up beside the engine, which never has to wait for that. */
const IN_SYNC: PbftHost['sync'] = {
  isSyncing: () => false,
  isFarBehind: () => false,
  status: () => ({
    isSyncing: false,
    knownHighestNumber: 0,
    knownLatestHash: ZERO_HASH,
    peers: [],
  }),
  hasten: () => {},
}

/**
 * Orders arbitrary values among fixed members, with the PBFT of the chain and any signature scheme. Throws
 * `CONSENSUS_INVALID_ORDERER`.
 */
export function createOrderer(init: OrdererInit): AwaitableOrderer {
  const { self } = init
  const members = init.members.map(copyKey)
  for (const name of ['hash', 'sign', 'verify', 'isValid'] as const) {
    if (init[name]?.constructor.name === 'AsyncFunction')
      throw new InvalidOrdererError(`its function ${name} is async`)
  }
  if (!Number.isInteger(self) || members[self] === undefined)
    throw new InvalidOrdererError(`there is no member ${self}`)
  if (new Set(members.map((key) => toHex(key))).size < members.length) {
    throw new InvalidOrdererError('two members have the same key')
  }
  if (init.hash(ZERO_HASH).length !== ZERO_HASH.length) {
    throw new InvalidOrdererError('its hash does not have 32 bytes')
  }
  return new PbftOrderer(init, members)
}

/** A Buffer stays a Buffer, because `verify` gets the key back. */
function copyKey(key: Uint8Array): Uint8Array {
  return Uint8Array.prototype.slice.call(bytesArgument(key, 'the key of a member'))
}

class PbftOrderer implements AwaitableOrderer {
  readonly #init: OrdererInit
  readonly #suite: CryptoSuite
  readonly #pool: ValuePool
  readonly #log: BatchLog
  readonly #links: Links
  readonly #engine: ConsensusEngine
  readonly #awaited: AwaitedValues
  #delivered = 0
  /** The latest call of `stop`, until it has ended. */
  #stopping: Promise<void> | undefined
  #stops = 0
  #isCatchingUp = false
  #failure: Error | undefined
  /** Defined while this member runs. */
  #stopHeartbeat: (() => void) | undefined

  constructor(init: OrdererInit, members: readonly Uint8Array[]) {
    const { store = memoryStore(), batchMs = BATCH_MS } = init
    const suite = suiteOf(init, members)
    this.#init = init
    this.#suite = suite
    this.#pool = new ValuePool((value) => isYes(init.isValid?.(new Uint8Array(value)) ?? true))
    this.#awaited = new AwaitedValues(init.timers ?? systemTimers)
    this.#log = new BatchLog({
      ...init,
      members,
      suite,
      store,
      onBatch: (batch) => this.#deliver(batch),
    })
    this.#links = new Links(init)
    this.#engine = createPbftEngine(this.#host(store), { minBlockGenerationMs: batchMs })
  }

  async start(): Promise<void> {
    // The writes of the last run must end before its records are read.
    const stops = this.#stops
    if (this.#stopping !== undefined) await this.#stopping
    if (stops !== this.#stops && this.#failure === undefined) return
    // A part of a batch may not have been delivered.
    if (this.#failure !== undefined) throw this.#failure
    if (this.#stopHeartbeat !== undefined) return
    this.#replay()
    this.#stopHeartbeat = every(this.#init.timers ?? systemTimers, HEARTBEAT_MS, () => {
      this.#links.noteHeartbeat()
      this.#requestNext('all')
    })
    try {
      await this.#engine.start()
    } catch (error) {
      await this.stop()
      throw error
    }
    this.#requestNext('all')
  }

  #replay(): void {
    const delivered = this.#delivered
    try {
      this.#log.replay()
    } catch (error) {
      // The application has got only a part of the log.
      if (this.#delivered > delivered) {
        this.#failure ??= new HostFailedError(
          'delivering the stored log',
          this.#log.head().number,
          error,
        )
      }
      throw this.#failure ?? error
    }
  }

  async stop(): Promise<void> {
    const stops = ++this.#stops
    await (this.#stopping = this.#stop())
    if (stops === this.#stops) this.#stopping = undefined
  }

  async #stop(): Promise<void> {
    this.#stopHeartbeat?.()
    this.#stopHeartbeat = undefined
    await this.#engine.stop()
    await this.#log.idle()
    this.#awaited.stop(this.#failure)
  }

  submit(value: Uint8Array): boolean {
    return this.#propose(this.#transactionOf(value))
  }

  async order(value: Uint8Array, options: OrderOptions = {}): Promise<number> {
    const transaction = this.#transactionOf(value)
    if (this.#stopHeartbeat === undefined)
      throw new ValueRefusedError('this member does not run', this.#failure)
    const position = this.#awaited.add(transaction.hashText, options)
    try {
      if (!this.#propose(transaction))
        throw new ValueRefusedError('it is invalid or too long, or too many values are waiting')
    } catch (error) {
      this.#awaited.settle(
        transaction.hashText,
        error instanceof Error ? error : new Error(String(error)),
      )
    }
    return position
  }

  #transactionOf(value: Uint8Array): Transaction {
    const nonce = (this.#init.random ?? systemRandom).bytes(NONCE_BYTES)
    return decodeTransaction(encodeValue(bytesArgument(value, 'value'), nonce), this.#suite)
  }

  #propose(transaction: Transaction): boolean {
    if (this.#failure !== undefined || !this.#pool.add(transaction, this.#init.self)) return false
    // If this is lost, this member proposes the value when it leads.
    this.#links.post('all', OrdererMessage.value, transaction.raw)
    return true
  }

  receive(bytes: Uint8Array, from: number): void {
    // Parts of the message are kept, and a socket may use its buffer again.
    const message = copyOfArgument(bytes, 'message')
    if (typeof from !== 'number')
      throw new InvalidArgumentError('from', 'must be the position of a member')
    const { members, self } = this.#init
    const [type] = message
    const isOfMember = members[from] !== undefined && from !== self
    if (this.#stopHeartbeat === undefined || type === undefined || !isOfMember) return
    this.#links.noteMessage(from)
    try {
      this.#handle(type, message.subarray(1), from)
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }

  #handle(type: number, payload: Uint8Array, from: number): void {
    if (type === OrdererMessage.value) {
      this.#pool.add(decodeTransaction(payload, this.#suite), from)
    } else if (type === OrdererMessage.request) {
      const record = this.#log.record(decodeList(payload).number(0))
      if (record !== undefined) this.#links.post(from, OrdererMessage.batch, record)
    } else if (type === OrdererMessage.batch) {
      const batch = this.#isCatchingUp ? undefined : this.#log.verify(payload)
      if (batch !== undefined) void this.#catchUp(batch, from)
    } else {
      this.#links.dispatch(type, payload, from)
    }
  }

  #requestNext(to: number | 'all'): void {
    if (this.#stopHeartbeat === undefined) return
    const next = encodeInteger(this.#log.head().number + 1)
    this.#links.post(to, OrdererMessage.request, encodeList([next]))
  }

  async #catchUp(batch: ProvenBatch, from: number): Promise<void> {
    this.#isCatchingUp = true
    await this.#commit(batch)
    this.#isCatchingUp = false
    this.#engine.onBlockCommitted()
    this.#requestNext(from)
  }

  async #commit(batch: ProvenBatch): Promise<void> {
    try {
      await this.#log.append(batch)
    } catch (error) {
      const { number } = batch.block.header
      this.#fail(this.#failure ?? new HostFailedError('storing a batch', number, error))
    }
  }

  #deliver(batch: readonly Transaction[]): void {
    // No value may follow one that was not delivered.
    if (this.#failure !== undefined) throw this.#failure
    for (const { hashText } of batch) this.#pool.markOrdered(hashText)
    for (const { data, hashText } of batch) {
      const position = this.#delivered++
      try {
        const result: unknown = this.#init.deliver(new Uint8Array(data), position)
        if (result instanceof Promise)
          result.catch((error: unknown) => this.#fail(this.#failureAt(position, error)))
      } catch (error) {
        throw (this.#failure = this.#failureAt(position, error))
      }
      this.#awaited.settle(hashText, position)
    }
  }

  #failureAt(position: number, error: unknown): Error {
    const action = `delivering the value at position ${position}`
    return new HostFailedError(action, this.#log.head().number, error)
  }

  #fail(failure: Error): void {
    this.#failure = failure
    void this.stop()
    if (this.#init.onFailure === undefined) void Promise.reject(failure)
    else this.#init.onFailure(failure)
  }

  #host(store: OrdererStore): PbftHost {
    const { self, clock = systemClock, timers = systemTimers, logger = silentLogger } = this.#init
    const log = this.#log
    const suite = this.#suite
    return {
      groupId: 1,
      self: idOf(self),
      keys: NO_KEYS,
      suite,
      clock,
      // The timestamp of a batch is then its number, and no clocks have to agree.
      blockClock: { nowMs: () => 0 },
      timers,
      logger,
      chain: {
        head: () => log.head(),
        headHash: () => log.headHash(),
        membership: () => log.membership(),
        systemConfig: () => log.systemConfig(),
        block: (number) => log.block(number),
        commitProof: () => log.commitProof(),
        commit: ({ block, hash }, _, proof) => this.#commit({ block, hash, proof }),
      },
      executor: {
        execute: (block) => ({ block, hash: hashHeader(block.header, suite), tables: NO_TABLES }),
      },
      pool: this.#pool,
      network: this.#links,
      sync: IN_SYNC,
      votes: {
        persist: (record) => store.put('votes', record),
        restore: () => [store.get('votes')].filter((record) => record !== undefined),
      },
      onFailure: (error) => this.#fail(error),
    }
  }
}

function memoryStore(): OrdererStore {
  const values = new Map<string, Uint8Array>()
  return { get: (key) => values.get(key), put: async (key, value) => void values.set(key, value) }
}
