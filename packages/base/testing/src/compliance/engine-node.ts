/**
 * The node around an engine under test: chain, pool, network and synchronisation in memory and in simulated time.
 * @module
 */
import {
  BcosError,
  type Clock,
  concatBytes,
  Emitter,
  equalBytes,
  type Logger,
  type RandomSource,
  silentLogger,
  type Timers,
  toHex,
} from '@bcos-ts/common/internal'
import {
  type Block,
  type BlockSignature,
  type DecodedBlock,
  GENESIS_DEFAULTS,
  genesisHeader,
  hashHeader,
  type HashText,
  type NodeId,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import {
  type BlockExecutor,
  type BlockStore,
  type ConsensusEngine,
  type CryptoSuite,
  type ExecutedBlock,
  type KeyPair,
  NO_TABLES,
  type P2pMessage,
  type P2pNetwork,
  type Synchronizer,
  type TxPool,
} from '@bcos-ts/protocol/internal/ports'
import { Prng, type World } from '../simulator/index.ts'

const LINK_MS = 5
const DISK_MS = 2

/** What the suite gives an engine. It is an `EngineHost` of `@bcos-ts/node`, and a `PbftHost` of `@bcos-ts/consensus`. */
export interface EngineTestHost {
  readonly chainId: number
  readonly groupId: number
  readonly self: NodeId
  readonly keys: KeyPair
  readonly suite: CryptoSuite
  readonly clock: Clock
  readonly blockClock: Clock
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
  readonly chain: Pick<
    BlockStore,
    'head' | 'headHash' | 'membership' | 'systemConfig' | 'block' | 'commit' | 'commitProof'
  >
  readonly executor: Pick<BlockExecutor, 'execute'>
  readonly pool: Pick<
    TxPool,
    | 'get'
    | 'import'
    | 'fetch'
    | 'size'
    | 'onAdded'
    | 'checkProposal'
    | 'dropForWork'
    | 'hasCppMembers'
    | 'disputedHazards'
  >
  readonly network: Pick<
    P2pNetwork,
    'isConnected' | 'isReceiving' | 'send' | 'multicast' | 'register' | 'onConnection'
  >
  readonly sync: Pick<
    Synchronizer,
    'isSyncing' | 'isFarBehind' | 'status' | 'prioritize' | 'difference' | 'yieldTo'
  >
  readonly votes: { persist(record: Uint8Array): Promise<void>; restore(): readonly Uint8Array[] }
  onFailure(error: Error): void
}

/** Creates the engine of one node. It may use only the clocks and timers of its host. */
export type CreateTestedEngine = (host: EngineTestHost) => Omit<ConsensusEngine, 'type'>

/** What the nodes of a group share. */
export interface EngineGroup {
  readonly world: World
  readonly suite: CryptoSuite
  readonly sealers: readonly NodeId[]
  readonly observers: readonly NodeId[]
  readonly nodes: readonly EngineNode[]
  readonly failures: unknown[]
}

export class EngineNode {
  readonly id: NodeId
  readonly engine: ReturnType<CreateTestedEngine>
  readonly blocks: DecodedBlock[]
  readonly handlers: Map<number, (message: P2pMessage, from: NodeId) => void> = new Map()
  readonly connections: Emitter<{ nodeId: NodeId; isConnected: boolean }> = new Emitter()
  proof: Uint8Array | undefined
  isConnected = true
  /** Messages, commits and timers of the engine so far. */
  actions = 0
  readonly #group: EngineGroup
  readonly #waiting = new Map<HashText, Transaction>()
  readonly #mined = new Set<HashText>()
  readonly #added = new Emitter<Transaction>()

  constructor(group: EngineGroup, keys: KeyPair, create: CreateTestedEngine) {
    const { sealers, suite } = group
    const header = genesisHeader({ ...GENESIS, sealers })
    const block = { header, transactions: [], receipts: [], signatures: [] }
    this.#group = group
    this.id = toHex(keys.publicKey)
    this.blocks = [{ block, hash: hashHeader(header, suite) }]
    this.engine = create(this.#host(keys))
  }

  get head(): DecodedBlock {
    return this.blocks.at(-1)!
  }

  add(transaction: Transaction): void {
    const { hashText } = transaction
    if (this.#mined.has(hashText) || this.#waiting.has(hashText)) return
    this.#waiting.set(hashText, transaction)
    this.#added.emit(transaction)
  }

  /** The new state is a hash of the old one and the transactions. */
  execute(block: Block): ExecutedBlock {
    const { suite } = this.#group
    this.#assertNext(block, 'EXECUTOR_WRONG_PARENT')
    const hashes = block.transactions.map(({ hash }) => hash)
    const stateRoot = suite.hash(concatBytes(this.head.block.header.stateRoot, ...hashes))
    const header = { ...block.header, stateRoot, dbHash: stateRoot }
    return { block: { ...block, header }, hash: hashHeader(header, suite), tables: NO_TABLES }
  }

  commit(executed: ExecutedBlock, signatures: readonly BlockSignature[], proof?: Uint8Array): void {
    this.#assertNext(executed.block, 'LEDGER_NOT_NEXT_BLOCK')
    this.blocks.push({ block: { ...executed.block, signatures }, hash: executed.hash })
    this.proof = proof
    for (const { hashText } of executed.block.transactions) {
      this.#waiting.delete(hashText)
      this.#mined.add(hashText)
    }
    this.engine.onBlockCommitted()
  }

  isNext({ header }: Block): boolean {
    return header.number === this.blocks.length && equalBytes(header.parentHash, this.head.hash)
  }

  #assertNext(block: Block, code: string): void {
    if (this.isNext(block)) return
    throw new BcosError(code, `block ${block.header.number} is not the next one`, { details: {} })
  }

  #peer(id: NodeId): EngineNode | undefined {
    if (!this.isConnected || id === this.id) return undefined
    return this.#group.nodes.find((node) => node.id === id && node.isConnected)
  }

  #after(delayMs: number, run: () => void): () => void {
    return this.#group.world.after(delayMs, () => {
      this.actions++
      run()
    })
  }

  #host(keys: KeyPair): EngineTestHost {
    const { world, suite, sealers, observers, failures } = this.#group
    const disk = () => new Promise<void>((resolve) => void this.#after(DISK_MS, resolve))
    const send = (to: NodeId, message: P2pMessage): void => {
      this.actions++
      const peer = this.#peer(to)
      world.after(LINK_MS, () => peer?.handlers.get(message.protocolId)?.(message, this.id))
    }
    let votes: readonly Uint8Array[] = []
    return {
      chainId: 1,
      groupId: GENESIS.groupId,
      self: this.id,
      keys,
      suite,
      clock: world,
      blockClock: world,
      timers: { after: (delayMs, run) => this.#after(delayMs, run) },
      random: new Prng(Number.parseInt(this.id.slice(0, 8), 16)),
      logger: silentLogger,
      chain: {
        head: () => this.head.block.header,
        headHash: () => this.head.hash,
        membership: () => ({
          sealers,
          workingSealers: sealers,
          sealersInRowOrder: sealers,
          observers,
        }),
        systemConfig: () => undefined,
        block: (number) => this.blocks[number]?.block,
        commit: (...committed) => disk().then(() => this.commit(...committed)),
        commitProof: () => this.proof,
      },
      executor: { execute: (block) => this.execute(block) },
      pool: {
        get: (hash) => this.#waiting.get(hash),
        import: (transaction) => {
          this.add(transaction)
          return { status: 0, reason: '' }
        },
        fetch: (limit, except) =>
          [...this.#waiting.values()].filter((one) => !except.has(one.hashText)).slice(0, limit),
        size: () => this.#waiting.size,
        onAdded: (listener) => this.#added.on((transaction) => listener(transaction, undefined)),
        checkProposal: (transactions) =>
          transactions.some((one) => this.#mined.has(one.hashText)) ? 'already mined' : undefined,
        dropForWork: (hash) => void this.#waiting.delete(hash),
        hasCppMembers: () => false,
        disputedHazards: () => [],
      },
      network: {
        isConnected: (id) => this.#peer(id) !== undefined,
        isReceiving: () => false,
        send,
        multicast: (to, message) => {
          for (const id of to) send(id, message)
        },
        register: (protocolId, handler) => {
          this.handlers.set(protocolId, handler)
          return () => void this.handlers.delete(protocolId)
        },
        onConnection: (listener) => this.connections.on(listener),
      },
      sync: {
        isSyncing: () => false,
        isFarBehind: () => false,
        status: () => ({
          isSyncing: false,
          knownHighestNumber: this.blocks.length - 1,
          knownLatestHash: this.head.hash,
          peers: [],
        }),
        prioritize: () => {},
        difference: () => undefined,
        yieldTo: (write) => write,
      },
      votes: {
        persist: (record) => disk().then(() => void (votes = [record])),
        restore: () => votes,
      },
      onFailure: (error) => void failures.push(error),
    }
  }
}

const GENESIS = {
  ...GENESIS_DEFAULTS,
  groupId: 1,
  epochSealerCount: 0,
  timestamp: 1_600_000_000_000n,
} as const
