/**
 * Copies an index into plain tables. Every write can be repeated, and the state is written last, so a crash loses nothing.
 * @module
 */
import {
  type Logger,
  messageOf,
  type Startable,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import type {
  ChainIndex,
  IndexGap,
  IndexPage,
  PeriodFilter,
  ReportDatabase,
  ReportValue,
  TransactionFilter,
} from '@bcos-ts/protocol/internal/ports'
import { IndexUnavailableError } from '../errors.ts'
import { isOfCalls, isOfDeposits, ReportGaps } from './report-gaps.ts'
import {
  CONTRACTS,
  COVERAGE,
  EVENTS,
  GAPS,
  HIDDEN_PAYMENTS,
  ROWS,
  STATE,
  type Table,
  TRANSACTIONS,
  TRANSFERS,
  VALUES,
} from './tables.ts'

/** These grow with the transactions. */
const LARGE_TABLES = [TRANSACTIONS, VALUES, EVENTS, TRANSFERS, HIDDEN_PAYMENTS, ROWS]
const TABLES = [...LARGE_TABLES, CONTRACTS, GAPS, COVERAGE, STATE]
const REST_MS = 1000
/** Blocks between two writes of the state. */
const STEP_BLOCKS = 256

/** An index, and the database for its tables. */
export interface ReportWriterInit {
  readonly index: ChainIndex
  readonly database: ReportDatabase
  readonly logger?: Logger | undefined
  readonly timers?: Timers
}

/** Follows an index between `start` and `stop`. After a failure it logs the reason, and continues when it can. */
export class ReportWriter implements Startable {
  /** Why the tables do not advance. */
  problem: string | undefined
  readonly #init: ReportWriterInit
  readonly #gaps: ReportGaps
  /** `undefined` until it is read from the database. */
  #block: number | undefined
  #running: Promise<void> | undefined
  #isStopping = false
  #wake = (): void => {}

  constructor(init: ReportWriterInit) {
    this.#init = init
    this.#gaps = new ReportGaps(init.database)
  }

  start(): void {
    this.#running ??= this.#run()
  }

  async stop(): Promise<void> {
    this.#isStopping = true
    this.#wake()
    await this.#init.database.close()
    await this.#running
  }

  async #run(): Promise<void> {
    const { logger, timers = systemTimers } = this.#init
    while (!this.#isStopping) {
      let hasMore = false
      try {
        hasMore = await this.#step()
        if (this.problem !== undefined) logger?.info('The tables for reports continue')
        this.problem = undefined
      } catch (error) {
        const reason = messageOf(error)
        if (this.problem === undefined && !this.#isStopping)
          logger?.warn('The tables for reports do not advance', { reason })
        this.problem = reason
        // A replica may have taken over, which has less.
        this.#block = undefined
      }
      if (hasMore || this.#isStopping) continue
      await new Promise<void>((resolve) => {
        const cancel = timers.after(REST_MS, resolve)
        this.#wake = () => resolve(cancel())
      })
    }
  }

  /** Returns whether more blocks wait. */
  async #step(): Promise<boolean> {
    const { index, database } = this.#init
    if (this.#block === undefined) {
      await database.create(TABLES)
      await this.#shard()
      this.#block = await this.#gaps.open()
    }
    const { indexedBlock } = await index.status()
    this.#block = await this.#gaps.heal(index, this.#block, indexedBlock)
    if (indexedBlock <= this.#block) return false
    const blocks = {
      // Block 0 has the balances of the genesis.
      fromBlock: this.#block === 0 ? 0 : this.#block + 1,
      toBlock: Math.min(indexedBlock, this.#block + STEP_BLOCKS),
    }
    const ofTransactions = await this.#copy([TRANSACTIONS, VALUES], index.transactions, blocks)
    await this.#copy([EVENTS], index.events, blocks)
    const withFees = { ...blocks, fees: true }
    const ofPayments = await this.#copy([TRANSFERS, HIDDEN_PAYMENTS], index.transfers, withFees)
    const ofRows = await this.#copy([ROWS], index.rowChanges, blocks)
    await this.#copyContracts(blocks)
    await this.#gaps.write([
      ...ofTransactions,
      ...ofPayments.filter((gap) => isOfCalls(gap) || isOfDeposits(gap)),
      ...ofRows,
    ])
    // An earlier copy, which did not know the transaction's undone writes, has its events as payments.
    for (const { fromBlock, transactionHash: hash } of ofTransactions) {
      if (hash === undefined) continue
      await database.remove(TRANSFERS, {
        block_number: fromBlock,
        transaction_hash: hash,
      })
    }
    await database.write(STATE, [[1, blocks.toBlock]])
    this.#block = blocks.toBlock
    return blocks.toBlock < indexedBlock
  }

  async #shard(): Promise<void> {
    const { database, logger } = this.#init
    await database.shard?.(LARGE_TABLES).catch((error: unknown) => {
      if (this.#isStopping) throw error
      logger?.warn('The tables for reports are not sharded; the next start tries again', {
        reason: messageOf(error),
      })
    })
  }

  /** An ABI that is registered late also decodes the earlier rows, and those of proxies. */
  async #copyContracts(blocks: {
    readonly fromBlock: number
    readonly toBlock: number
  }): Promise<void> {
    const { index, database } = this.#init
    const decodeAgain = async (earlier: TransactionFilter): Promise<void> => {
      const filter = { ...earlier, toBlock: blocks.fromBlock - 1 }
      await this.#copy([TRANSACTIONS], index.transactions, filter)
      await this.#copy([EVENTS], index.events, filter)
    }
    let proxiedFrom = blocks.fromBlock
    for await (const { items } of this.#pages(index.contracts, blocks)) {
      for (const registration of items) {
        const { address } = registration
        const { abi, creation, implementationSince = Infinity } = await index.address({ address })
        await database.write(CONTRACTS, [CONTRACTS.rowOf({ ...registration, abi }, 0)])
        proxiedFrom = Math.min(proxiedFrom, implementationSince)
        if ((creation?.blockNumber ?? 0) < blocks.fromBlock)
          await decodeAgain({ contract: address })
      }
    }
    if (proxiedFrom < blocks.fromBlock) await decodeAgain({ fromBlock: proxiedFrom })
  }

  /** Returns the gaps of the answers. */
  async #copy<T>(
    tables: readonly Table<T>[],
    query: (filter: PeriodFilter) => Promise<IndexPage<T>>,
    filter: PeriodFilter,
  ): Promise<readonly IndexGap[]> {
    const writers = tables.map((table) => ({ table, rowOf: numbered(table) }))
    const found = new Map<string, IndexGap>()
    for await (const { items, gaps = [] } of this.#pages(query, filter)) {
      for (const gap of gaps) found.set(JSON.stringify(gap), gap)
      for (const { table, rowOf } of writers) {
        const rows = items.filter((item) => table.has?.(item) !== false).map(rowOf)
        if (rows.length > 0) await this.#init.database.write(table, rows)
      }
    }
    return [...found.values()]
  }

  async *#pages<T>(
    query: (filter: PeriodFilter) => Promise<IndexPage<T>>,
    filter: PeriodFilter,
  ): AsyncGenerator<IndexPage<T>> {
    let cursor: string | undefined
    do {
      const page = await query({ ...filter, cursor, order: 'oldest', limit: 1000 })
      // An index goes back when it is opened again after a failed write.
      if (this.#isStopping || page.indexedBlock < (filter.toBlock ?? 0))
        throw new IndexUnavailableError('it stops or starts')
      yield page
      cursor = page.next ?? undefined
    } while (cursor !== undefined)
  }
}

/** Counts consecutive items whose keys are otherwise equal. */
function numbered<T>(table: Table<T>): (item: T) => readonly ReportValue[] {
  let [last, place] = ['', 0]
  return (item) => {
    const row = table.rowOf(item, 0)
    if (!('item' in table.columns)) return row
    const group = row.slice(0, table.keyLength - 1).join()
    place = group === last ? place + 1 : 0
    last = group
    return place === 0 ? row : table.rowOf(item, place)
  }
}
