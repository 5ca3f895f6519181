import { type ByteText, type Clock, monotonicClock } from '@bcos-ts/common/internal'
import {
  accountTable,
  type Address,
  type Block,
  type CryptoSuite,
  DEFAULT_RULES,
  GROUP_MEMBERS_ADDRESS,
  parallelTable,
  SystemTableName as Name,
  type Transaction,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { cellsOf, withCells } from '@bcos-ts/protocol/internal/cells'
import { ETHEREUM_ACCOUNTS } from '@bcos-ts/protocol/internal/ethereum'
import { forwarding } from '@bcos-ts/protocol/internal/parts'
import type {
  BlockExecutor,
  BlockStore,
  ExecutedBlock,
  RowsOfKey,
  StorageSnapshot,
  StoredRow,
  TableKey,
  TableStorage,
  WriteBatch,
} from '@bcos-ts/protocol/ports'
import { DatabaseUnavailableError } from '../server/server-errors.ts'
import { CallLoader, type CallSource } from './call-loader.ts'

/** Maximum number of passes. Each pass finds the rows that depend on those of the previous one. */
const PASSES_MAX = 8
/** How long a block reads missing rows one by one. For more rows than that allows, another pass over the block is faster. */
const WAIT_MS = 5
/**
 * Maximum number of keys that are read in advance for the admission of transactions. Such rows stay until the next block, and strangers
 * choose them.
 */
const ADMISSION_KEYS_MAX = 20_000

/** The error for a row that is not in memory. Contracts pass errors of the storage on, so it never becomes the result of a call. */
class RowMissing extends DatabaseUnavailableError {
  constructor() {
    super('', 'a row is not in memory yet')
  }
}

/** The one instance of the error for a missing row, because creating an error is slow. */
const ROW_MISSING = new RowMissing()

/** An execution that does not wait for the storage. */
interface Pass {
  waitedMs: number
  readonly missing: TableKey[]
  /** Whether the reader keeps what it reads, so that a missing value must not look absent. */
  readonly isKept?: boolean
}

/** What a pool asks about the sender of a new transaction. */
interface AdmissionParts {
  readonly suite: CryptoSuite
  readonly chain: Pick<BlockStore, 'accountOf'>
  readonly standingOf?: BlockExecutor['standingOf'] | undefined
}

/**
 * Stands between a cache and a storage where each read costs a round trip. It finds the rows that a block needs and the
 * cache does not have, and reads them together.
 */
export class RowPrefetcher implements TableStorage {
  readonly takesDeltas: boolean
  readonly snapshot?: () => StorageSnapshot
  readonly rewrite?: (writes: readonly RowsOfKey[]) => Promise<void>
  readonly #inner: TableStorage
  readonly #clock: Clock
  #pass: Pass | undefined
  #loader: CallLoader | undefined
  /** Keys that were read in advance since the last block. */
  #read = new Set<string>()

  /** The clock measures how long a block has waited for single rows. */
  constructor(inner: TableStorage, { clock = monotonicClock }: { readonly clock?: Clock } = {}) {
    this.#clock = clock
    this.#inner = inner
    this.takesDeltas = inner.takesDeltas ?? false
    if (inner.snapshot !== undefined) this.snapshot = inner.snapshot.bind(inner)
    if (inner.rewrite !== undefined) this.rewrite = inner.rewrite.bind(inner)
  }

  start(): void | Promise<void> {
    return this.#inner.start()
  }

  stop(): void | Promise<void> {
    return this.#inner.stop()
  }

  select(table: string, key: ByteText): readonly StoredRow[] {
    const pass = this.#pass
    if (pass === undefined || this.#read.has(nameOf(table, key))) {
      return this.#inner.select(table, key)
    }
    if (pass.missing.length === 0 && pass.waitedMs < WAIT_MS) {
      const startMs = this.#clock.nowMs()
      const rows = this.#inner.select(table, key)
      pass.waitedMs += this.#clock.nowMs() - startMs
      return rows
    }
    pass.missing.push({ table, key })
    throw ROW_MISSING
  }

  prefetch(keys: readonly TableKey[]): void {
    this.#inner.prefetch?.(keys)
    for (const { table, key } of keys) this.#read.add(nameOf(table, key))
  }

  async commit(batch: WriteBatch): Promise<void> {
    await this.#inner.commit(batch)
    this.#read.clear()
  }

  committedBlock(): number | undefined {
    return this.#inner.committedBlock()
  }

  scan(): AsyncIterable<RowsOfKey> {
    return this.#inner.scan()
  }

  /**
   * The reads of a block's tables from the cache. During a pass, uncached values of applications and contracts read as absent, so that one
   * pass finds the rows of all transactions. The result of such a pass is discarded. Code and system tables never read as absent, because
   * parts of the executor remember what follows from them.
   */
  tablesOn(cache: TableStorage): Pick<TableStorage, 'select' | 'takesDeltas'> {
    const tables: Pick<TableStorage, 'select' | 'takesDeltas'> = {
      takesDeltas: this.takesDeltas,
      ...(cache.takesChanges === true && { takesChanges: true }),
      select: (table, key) => {
        try {
          return cache.select(table, key)
        } catch (error) {
          if (error instanceof RowMissing && this.#pass?.isKept !== true && isValue(table, key))
            return NO_ROWS
          throw error
        }
      },
    }
    return withCells(tables, cellsOf(cache))
  }

  /** An executor that reads the rows of a block in a few round trips. */
  executor(
    inner: BlockExecutor,
    {
      suite,
      rules = DEFAULT_RULES,
    }: { readonly suite: CryptoSuite; readonly rules?: VersionRules | undefined },
  ): BlockExecutor {
    return forwarding(inner, {
      execute: (block, options) => {
        for (let count = 0; count < PASSES_MAX; count++) {
          const { executed, missing } = this.#tryInMemory(() => inner.execute(block, options))
          if (executed !== undefined) return executed
          if (this.#loader !== undefined) this.#loader.isNeeded = true
          this.prefetch(count === 0 ? [...missing, ...accountsOf(block, suite, rules)] : missing)
        }
        return inner.execute(block, options)
      },
    } satisfies Partial<BlockExecutor>)
  }

  /** A function that reads in a few round trips what a pool will read for these transactions. It never fails. */
  admission({
    suite,
    chain,
    standingOf,
  }: AdmissionParts): (transactions: readonly Transaction[]) => void {
    return (transactions) => {
      const lookups = new Map<Address, () => void>()
      for (const one of transactions) {
        // Calls of GroupMembers are skipped, because `standingOf` would have to check signatures for them, which is slow.
        const sender =
          one.isSenderKnown && one.to !== GROUP_MEMBERS_ADDRESS ? one.sender(suite) : undefined
        if (sender === undefined || lookups.has(sender)) continue
        lookups.set(sender, () => {
          if (one.ethereum !== undefined) chain.accountOf(sender)
          standingOf?.(one, sender, 0n)
        })
      }
      try {
        this.#readFor([...lookups.values()])
      } catch {
        // The error is ignored here: the pool meets it too, and reports it.
      }
    }
  }

  /** Loads the rows of admitted calls into the cache, if the storage can read in the background. */
  follow(source: CallSource, cache: Pick<TableStorage, 'select'>): void {
    if (this.#inner.prefetchAsync === undefined) return
    this.#loader = new CallLoader(
      source,
      {
        missedBy: (work) => {
          const missing: TableKey[] = []
          this.#pass = { waitedMs: Infinity, missing }
          missesRow(work)
          this.#pass = undefined
          return missing
        },
        load: async (missing) => {
          const keys = distinct(missing)
          if (this.#read.size + keys.length > ADMISSION_KEYS_MAX) return
          const block = this.committedBlock()
          await this.#inner.prefetchAsync?.(keys)
          if (block !== this.committedBlock()) return
          this.prefetch(keys)
          for (const { table, key } of keys) cache.select(table, key)
        },
      },
      this.#clock,
    )
  }

  /** Loads the rows that some lookups need, in passes. Each pass reads the first missing row of every lookup. */
  #readFor(lookups: readonly (() => void)[]): void {
    for (let count = 0, left = lookups; count < PASSES_MAX && left.length > 1; count++) {
      const missing: TableKey[] = []
      this.#pass = { waitedMs: Infinity, missing, isKept: true }
      try {
        left = left.filter(missesRow)
      } finally {
        this.#pass = undefined
      }
      if (missing.length === 0 || this.#read.size + missing.length > ADMISSION_KEYS_MAX) return
      this.prefetch(distinct(missing))
    }
  }

  #tryInMemory(execute: () => ExecutedBlock): {
    readonly executed?: ExecutedBlock
    readonly missing: readonly TableKey[]
  } {
    const pass: Pass = { waitedMs: 0, missing: [] }
    this.#pass = pass
    try {
      const executed = execute()
      return pass.missing.length === 0 ? { executed, missing: [] } : pass
    } catch (error) {
      // An error counts only if no row was missing, because missing rows can cause any error.
      if (pass.missing.length === 0) throw error
      return pass
    } finally {
      this.#pass = undefined
    }
  }
}

function missesRow(lookUp: () => void): boolean {
  try {
    lookUp()
    return false
  } catch (error) {
    return error instanceof RowMissing
  }
}

const nameOf = (table: string, key: ByteText): string => `${table} ${key}`

const distinct = (keys: readonly TableKey[]): TableKey[] => [
  ...new Map(keys.map((one) => [nameOf(one.table, one.key), one])).values(),
]

const NO_ROWS: readonly StoredRow[] = []
const CODE: ReadonlySet<ByteText> = new Set(['code', 'codeHash'])

/** Whether a missing row may be taken for absent in an execution whose result is discarded. */
export function isValue(table: string, key: ByteText): boolean {
  return !table.startsWith('_sys_') && !CODE.has(key)
}

/** Rows that are read for every transaction. */
function accountsOf(block: Block, suite: CryptoSuite, rules: VersionRules): readonly TableKey[] {
  const keys = new Map<string, TableKey>()
  const add = (table: string, key: ByteText): void =>
    void keys.set(nameOf(table, key), { table, key })
  const addTable = (name: string): void => {
    add(Name.tables, name)
    add(Name.tableAccess, name)
  }
  for (const transaction of block.transactions) {
    const sender = transaction.sender(suite)
    if (sender !== undefined) addTable(accountTable(sender, rules))
    const { to } = transaction
    if (transaction.ethereum !== undefined) {
      if (sender !== undefined) add(ETHEREUM_ACCOUNTS.name, sender)
      if (to !== undefined && transaction.value > 0n) add(ETHEREUM_ACCOUNTS.name, to)
    }
    if (to === undefined || to.startsWith(NATIVE)) continue
    addTable(accountTable(to, rules))
    addTable(parallelTable(to, rules))
    for (const key of CODE) add(accountTable(to, rules), key)
  }
  return [...keys.values()]
}

/** The prefix of the addresses up to 0xffff, those of native contracts. */
const NATIVE = '0'.repeat(36)
