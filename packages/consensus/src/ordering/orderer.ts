import {
  every,
  isBcosError,
  silentLogger,
  systemClock,
  systemRandom,
  systemTimers,
  toHex,
} from '@bcos-ts/common'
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
import { HostFailedError, InvalidOrdererError } from '../errors.ts'
import { BatchLog, type ProvenBatch } from './batch-log.ts'
import type { Orderer, OrdererInit, OrdererStore } from './init.ts'
import { Links } from './links.ts'
import { idOf, NO_KEYS, suiteOf } from './suite.ts'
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
export function createOrderer(init: OrdererInit): Orderer {
  const { members, self } = init
  if (members[self] === undefined) throw new InvalidOrdererError(`there is no member ${self}`)
  if (new Set(members.map((key) => toHex(key))).size < members.length) {
    throw new InvalidOrdererError('two members have the same key')
  }
  if (init.hash(ZERO_HASH).length !== ZERO_HASH.length) {
    throw new InvalidOrdererError('its hash does not have 32 bytes')
  }
  return new PbftOrderer(init)
}

class PbftOrderer implements Orderer {
  readonly #init: OrdererInit
  readonly #suite: CryptoSuite
  readonly #pool: ValuePool
  readonly #log: BatchLog
  readonly #links: Links
  readonly #engine: ConsensusEngine
  #delivered = 0
  #isCatchingUp = false
  #failure: Error | undefined
  /** Defined while this member runs. */
  #stopHeartbeat: (() => void) | undefined

  constructor(init: OrdererInit) {
    const { store = memoryStore(), batchMs = BATCH_MS } = init
    const suite = suiteOf(init)
    this.#init = init
    this.#suite = suite
    this.#pool = new ValuePool((value) => init.isValid?.(value) ?? true)
    this.#log = new BatchLog({ ...init, suite, store, onBatch: (batch) => this.#deliver(batch) })
    this.#links = new Links(init)
    this.#engine = createPbftEngine(this.#host(store), { minBlockGenerationMs: batchMs })
  }

  async start(): Promise<void> {
    // A part of a batch may not have been delivered.
    if (this.#failure !== undefined) throw this.#failure
    if (this.#stopHeartbeat !== undefined) return
    this.#log.replay()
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

  async stop(): Promise<void> {
    this.#stopHeartbeat?.()
    this.#stopHeartbeat = undefined
    await this.#engine.stop()
    await this.#log.idle()
  }

  submit(value: Uint8Array): boolean {
    const { self, random = systemRandom } = this.#init
    const raw = encodeValue(value, random.bytes(NONCE_BYTES))
    if (!this.#pool.add(decodeTransaction(raw, this.#suite), self)) return false
    // If this is lost, this member proposes the value when it leads.
    this.#links.post('all', OrdererMessage.value, raw)
    return true
  }

  receive(message: Uint8Array, from: number): void {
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
      this.#fail(new HostFailedError('storing or delivering a batch', number, error))
    }
  }

  #deliver(batch: readonly Transaction[]): void {
    for (const { hashText } of batch) this.#pool.markOrdered(hashText)
    for (const { data } of batch) this.#init.deliver(new Uint8Array(data), this.#delivered++)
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
