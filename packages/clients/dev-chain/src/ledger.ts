import {
  assert,
  Emitter,
  isBcosError,
  systemClock,
  systemTimers,
  toHex,
} from '@bcos-ts/common/internal'
import { applyOverride, createBlockExecutor, leastGas } from '@bcos-ts/executor/internal'
import { createTxPool, openBlockStore, type RunningTxPool } from '@bcos-ts/ledger/internal'
import {
  type Block,
  type HashText,
  type KeyPair,
  SEALED_BYTES_MAX,
  SystemTableName,
  type Transaction,
  transactionsRoot,
  TransactionStatus,
  TX_COUNT_LIMIT_DEFAULT,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import {
  formerGasPriceKey,
  GAS_PRICE_KEY,
  TOTAL_SUPPLY_KEY,
} from '@bcos-ts/protocol/internal/ethereum'
import { namesTransaction } from '@bcos-ts/protocol/internal/parts'
import type {
  AccountOverride,
  BlockCommitted,
  BlockExecutor,
  BlockStore,
  ExecutedBlock,
  StateInspector,
  SubmissionOutcome,
  TrackedTables,
  TxPool,
} from '@bcos-ts/protocol/internal/ports'
import { createBlockTables } from '@bcos-ts/storage-crud'
import { type InspectedChain, openInspector } from '@bcos-ts/workers/internal'
import { BlockTime, type TimeMark } from './block-time.ts'
import { withConsoleLog } from './console-log.ts'
import type { StorageMark, VersionedStorage } from './versioned-storage.ts'

/** Tests of infinite loops must end with "out of gas", also on a slow machine. */
const CALL_MS = 60_000
const NOTHING: ReadonlySet<HashText> = new Set()

export interface LedgerInit extends Pick<InspectedChain, 'world' | 'stateHash'> {
  /** With block 0. */
  readonly storage: VersionedStorage
  readonly sealer: KeyPair
  readonly hasEthereum: boolean
  readonly hasCppMembers: boolean
  readonly onLog?: ((line: string) => void) | undefined
}

/** A state to which the ledger can return. */
export interface Snapshot {
  readonly storage: StorageMark
  readonly time: TimeMark
  readonly pending: readonly Transaction[]
}

/**
 * The parts of a real group without consensus. Block store and pool only go forward, so a return replaces them, behind
 * objects that stay. The caller lets one change end before the next one starts.
 */
export class Ledger {
  readonly chain: BlockStore
  readonly pool: TxPool
  readonly executor: BlockExecutor
  readonly inspector: StateInspector
  readonly time: BlockTime
  readonly #init: LedgerInit
  readonly #commits = new Emitter<BlockCommitted>()
  readonly #added = new Emitter<Transaction>()
  readonly #waiters = new WeakMap<Transaction, (outcome: SubmissionOutcome) => void>()
  #store: BlockStore
  #pool: RunningTxPool
  /** The greatest height so far, also of blocks that a return has discarded. */
  #highest = 0

  constructor(init: LedgerInit) {
    const { storage, world } = init
    this.#init = init
    this.#store = openBlockStore({ ...world, storage })
    this.chain = forwarding(() => this.#store, { onCommit: (one) => this.#commits.on(one) })
    this.#pool = this.#openPool([])
    this.pool = forwarding<TxPool>(() => this.#pool, {
      onAdded: (listener) => this.#added.on((transaction) => listener(transaction, undefined)),
      submit: (transaction, onOutcome) => {
        if (onOutcome !== undefined) this.#waiters.set(transaction, onOutcome)
        return this.#pool.submit(transaction, (outcome) => this.#tell(transaction, outcome))
      },
    })
    this.time = new BlockTime(
      systemClock,
      init.hasEthereum ? 1000n : 1n,
      () => this.#store.head().timestamp,
    )
    const openTables = (parent: number): TrackedTables => this.#openTables(parent)
    const logging =
      init.onLog === undefined
        ? world
        : { ...world, vm: withConsoleLog(world.vm, world.suite, init.onLog) }
    this.executor = createBlockExecutor({ ...logging, chain: this.chain, openTables })
    const rows = { select: storage.select.bind(storage), oldestBlock: () => 0, history: storage }
    const inspected = { ...init, store: this.chain, executor: this.executor, storage: rows }
    const calls = openInspector({ ...inspected, world: logging }, CALL_MS)
    // Estimates and traces repeat the code, so they print nothing.
    this.inspector = {
      ...openInspector(inspected, CALL_MS),
      simulate: (one) => calls.simulate(one),
      forClient: () => this.inspector,
    }
  }

  get hasEthereum(): boolean {
    return this.#init.hasEthereum
  }

  /** Whether a block would have transactions. */
  get hasWork(): boolean {
    return this.#pool.fetch(1, NOTHING).length > 0
  }

  /** Makes one block, which may be empty. */
  mine(): Promise<Block> {
    return this.#commit(this.#executeWaiting())
  }

  /** Makes one block, unless all waiting transactions are refused. */
  async mineWork(): Promise<Block | undefined> {
    const executed = this.#executeWaiting()
    return executed.block.transactions.length === 0 ? undefined : this.#commit(executed)
  }

  /** Changes the state after the latest block, without a new one. */
  async edit(override: AccountOverride): Promise<void> {
    const height = this.#store.height()
    const tables = this.#openTables(height)
    const accounts = this.#init.world.accounts(tables).ofEthereum?.()
    assert(accounts !== undefined, 'the built-in accounts know the extension')
    const { address, balance } = override
    if (balance !== undefined) {
      const supply = accounts.balance(TOTAL_SUPPLY_KEY) + balance - accounts.balance(address)
      accounts.setBalance(TOTAL_SUPPLY_KEY, supply)
    }
    applyOverride(override, { accounts })
    await this.#init.storage.commit(tables.finish(height))
    if (override.nonce !== undefined) this.#refill(this.#pool.pending())
  }

  /** Changes a setting from the next block on, without a vote. */
  async configure(key: string, value: bigint): Promise<void> {
    const { storage, world } = this.#init
    const height = this.#store.height()
    const tables = this.#openTables(height)
    const put = (name: string, text: string, enableNumber: number): void => {
      const [table, row] = [tables.open(SystemTableName.config), tables.newEntry()]
      row.set('value', text)
      row.set('enable_num', String(enableNumber))
      if (table?.update(name, row, { writer: undefined }) === 0) table.insert(name, row, undefined)
    }
    const former = this.#store.systemConfig(key)
    if (key === GAS_PRICE_KEY && former !== undefined && former.enableNumber < height) {
      put(formerGasPriceKey(height), former.value, former.enableNumber)
    }
    put(key, String(value), height)
    await storage.commit(tables.finish(height))
    this.#store = openBlockStore({ ...world, storage })
    this.#refill(this.#pool.pending())
  }

  /** Returns whether the transaction was waiting. */
  drop(hash: HashText): boolean {
    if (!this.#pool.has(hash)) return false
    this.#refill(this.#pool.pending().filter(({ hashText }) => hashText !== hash))
    return true
  }

  snapshot(): Snapshot {
    const storage = this.#init.storage.mark()
    return { storage, time: this.time.mark(), pending: this.#pool.pending() }
  }

  returnTo(snapshot: Snapshot): void {
    const { storage, world } = this.#init
    storage.returnTo(snapshot.storage)
    this.#store = openBlockStore({ ...world, storage })
    this.time.returnTo(snapshot.time)
    this.#refill(snapshot.pending)
  }

  /** The only key here signs every block, also after a transaction has added other sealers. */
  get #sealers(): readonly string[] {
    return [toHex(this.#init.sealer.publicKey)]
  }

  /** A chain of 2.x refuses what its real sealers refuse: too much work, and unsafe transactions. */
  #executeWaiting(): ExecutedBlock {
    const { hasEthereum, hasCppMembers } = this.#init
    let limit = Number(this.#store.systemConfig('tx_count_limit')?.value ?? TX_COUNT_LIMIT_DEFAULT)
    for (;;) {
      const transactions = this.#pool.fetch(limit, NOTHING, SEALED_BYTES_MAX)
      try {
        const options = { isWorkLimited: !hasEthereum, hasCppMembers }
        return this.executor.execute(this.#proposalOf(transactions), options)
      } catch (error) {
        if (!isBcosError(error) || !namesTransaction(error)) throw error
        const { details } = error
        const hash = transactions[details.index]?.hashText
        const isBlockFull = 'scope' in details && details.scope === 'block' && details.index > 0
        if (isBlockFull && details.index < transactions.length) limit = details.index
        else if (hash === undefined) throw error
        else this.#pool.dropForWork(hash, 'hazard' in details ? details.hazard : undefined)
      }
    }
  }

  #proposalOf(transactions: readonly Transaction[]): Block {
    const { suite, rules } = this.#init.world
    const store = this.#store
    const header = {
      ...store.head(),
      number: store.height() + 1,
      parentHash: store.headHash(),
      stateRoot: ZERO_HASH,
      receiptsRoot: ZERO_HASH,
      transactionsRoot: transactionsRoot(transactions, suite, rules),
      timestamp: this.time.tickMs * this.time.next,
      extraData: [],
      sealerList: this.#sealers,
    }
    return { header, transactions, receipts: [], signatures: [] }
  }

  async #commit(executed: ExecutedBlock): Promise<Block> {
    const { world, sealer } = this.#init
    const { hash } = executed
    const signatures = [{ index: 0, signature: world.suite.sign(hash, sealer) }]
    const block = { ...executed.block, signatures }
    this.time.continueFrom(block.header.timestamp / this.time.tickMs)
    await this.#store.commit(executed, signatures)
    this.#highest = Math.max(this.#highest, block.header.number)
    this.#commits.emit({ block, hash })
    this.#pool.removeMined(block, hash)
    return block
  }

  #openTables(parentNumber: number): TrackedTables {
    const { storage, stateHash: hash, world } = this.#init
    return createBlockTables({ storage, parentNumber, hash, rules: world.rules })
  }

  #refill(transactions: readonly Transaction[]): void {
    const before = this.#pool.pending()
    void this.#pool.stop()
    this.#pool = this.#openPool(transactions)
    for (const one of before) {
      if (this.#pool.has(one.hashText)) continue
      this.#tell(one, { type: 'dropped', status: TransactionStatus.transactionRefused })
    }
  }

  /** The pool is never started, so nothing expires in the background. */
  #openPool(transactions: readonly Transaction[]): RunningTxPool {
    const { suite } = this.#init.world
    const pool = createTxPool(
      { chainId: 1, groupId: 1, expirationMs: Infinity },
      {
        suite,
        chain: this.chain,
        clock: systemClock,
        timers: systemTimers,
        leastGas,
        highest: () => this.#highest,
      },
    )
    for (const one of transactions) pool.submit(one, (outcome) => this.#tell(one, outcome))
    pool.onAdded((transaction) => this.#added.emit(transaction))
    return pool
  }

  #tell(transaction: Transaction, outcome: SubmissionOutcome): void {
    this.#waiters.get(transaction)?.(outcome)
    this.#waiters.delete(transaction)
  }
}

/** An object that has the methods of `own`, and passes all others on to the current target. */
function forwarding<T extends object>(target: () => T, own: Partial<T>): T {
  return new Proxy(target(), {
    get: (_first, name) => {
      const member: unknown = Reflect.get(own, name) ?? Reflect.get(target(), name)
      return typeof member === 'function' ? member.bind(target()) : member
    },
  })
}
