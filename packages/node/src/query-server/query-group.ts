import { assert, type Logger, type Startable, systemTimers } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { TransactionStatus } from '@bcos-ts/protocol'
import { syncWithoutPeers } from '@bcos-ts/protocol/internal/parts'
import type {
  CallRequest,
  CallResult,
  ConsensusEngine,
  ConsensusStatus,
  GroupService,
  Synchronizer,
  TxPool,
} from '@bcos-ts/protocol/internal/ports'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import { readOnlyStorage } from '@bcos-ts/storage-crud/internal'
import { archivedStorage, type BlockArchive } from '@bcos-ts/storage-crud/internal/archive'
import { createServerView, type ServerView } from '@bcos-ts/storage-crud/internal/server'
import { openCalls } from '@bcos-ts/workers'
import type { ChainContracts } from '../chain-crypto.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import type { DatabaseConfig } from '../config/storage-config.ts'
import { NothingToServeError } from '../errors.ts'
import { type Chain, type ChainInit, openChain } from '../execution.ts'
import { archiveOf } from '../groups/archive-of.ts'
import { addressOf, kindOf } from '../parts/database-storage.ts'

const REFUSED = {
  status: TransactionStatus.transactionRefused,
  reason: 'QueryServer: this server only answers queries, send transactions to a node',
}
/** The index of a node that does not vote. */
const NO_SEALER = 65_535

export interface QueryGroupParts {
  readonly suite: CryptoSuite
  readonly contracts: ChainContracts
  readonly virtualMachine: ChainInit['virtualMachine']
  readonly logger: Logger
}

/** A group whose database belongs to the process of a node. It answers queries about the latest block there. */
export class QueryGroup implements GroupService, Startable {
  readonly id: number
  readonly #settings: GroupSettings
  readonly #parts: QueryGroupParts
  readonly #view: ServerView
  readonly #archive: BlockArchive
  #open: Chain | undefined
  #calls: ReturnType<typeof openCalls> | undefined

  constructor(settings: GroupSettings, database: DatabaseConfig, parts: QueryGroupParts) {
    const { groupId, rules } = settings.genesis
    this.id = groupId
    this.#settings = settings
    this.#parts = parts
    this.#archive = archiveOf({ ...settings, neverBlocks: true, suite: parts.suite })
    this.#view = createServerView(kindOf(database), {
      ...addressOf(database),
      rules,
      logger: parts.logger,
    })
  }

  async start(): Promise<void> {
    await this.#view.start()
    if (this.#view.committedBlock() === undefined) {
      await this.#view.stop()
      const reason = `the database of group ${this.id} has no blocks yet: start the node first`
      throw new NothingToServeError(this.#settings.settingsFile, reason)
    }
    await this.#read()
    this.isFresh = true
  }

  stop(): void | Promise<void> {
    this.#archive.close()
    return this.#view.stop()
  }

  /** Whether the last look at the database succeeded. */
  isFresh = false

  /** Moves this group's view to the latest block that the node has committed. */
  async refresh(): Promise<void> {
    try {
      if (await this.#view.refresh()) await this.#read()
      this.isFresh = true
    } catch (error) {
      this.isFresh = false
      throw error
    }
  }

  async #read(): Promise<void> {
    const { suite, contracts, virtualMachine } = this.#parts
    const { genesis, config } = this.#settings
    this.#open = await openChain({
      suite,
      storage: archivedStorage(readOnlyStorage(this.#view), this.#archive),
      genesis,
      isWithoutPlan: config.execution.isWithoutPlan === true,
      ...contracts,
      virtualMachine,
      evm: this.#settings.config.execution.evm,
    })
    // Calls run without threads, because a thread could not read the snapshot of this view.
    const { callTimeLimitMs: limitMs, callMemoryMiB: memoryMiB } = config.execution
    this.#calls = openCalls(
      { limitMs, memoryMiB },
      { ...this.#open, logger: this.#parts.logger, timers: systemTimers },
    )
  }

  get #chain(): Chain {
    assert(this.#open !== undefined, 'queries arrive after the start')
    return this.#open
  }

  get chain(): Chain['store'] {
    return this.#chain.store
  }

  call(request: CallRequest): CallResult {
    return this.#chain.executor.call(request)
  }

  callAsync(request: CallRequest): CallResult | Promise<CallResult> {
    assert(this.#calls !== undefined, 'queries arrive after the start')
    return this.#calls.call(request)
  }

  get inspector(): GroupService['inspector'] {
    return this.#calls?.inspector
  }

  role(): 'observer' {
    return 'observer'
  }

  readonly pool: TxPool = {
    submit: () => REFUSED,
    import: () => REFUSED,
    has: () => false,
    get: () => undefined,
    size: () => 0,
    pending: () => [],
    fetch: () => [],
    prefetch: () => {},
    dueBytes: () => 0,
    nextNonce: (account) => this.chain.accountOf(account).nonce,
    removeMined: () => {},
    checkProposal: () => REFUSED.reason,
    dropForWork: () => {},
    dropUnsent: () => {},
    hasCppMembers: () => false,
    noteHazard: () => {},
    disputedHazards: () => [],
    onDroppedForWork: () => () => {},
    workRefusalOf: () => undefined,
    onAdded: () => () => {},
  }

  get sync(): Synchronizer {
    return syncWithoutPeers(this.chain)
  }

  get consensus(): ConsensusEngine {
    return {
      type: this.#settings.genesis.consensusType,
      start: () => {},
      stop: () => {},
      status: () => this.#status(),
      onBlockCommitted: () => {},
      checkSyncedBlock: () => ({ refusal: 'this server has no part in consensus' }),
    }
  }

  #status(): ConsensusStatus {
    const { workingSealers } = this.chain.membership()
    return {
      nodeCount: workingSealers.length,
      index: NO_SEALER,
      maxFaulty: maxFaulty(workingSealers.length),
      consensusNumber: this.chain.height() + 1,
      isSealer: false,
      view: 0,
      toView: 0,
      isLeaderFailed: false,
      sealers: workingSealers,
      views: [],
    }
  }
}
