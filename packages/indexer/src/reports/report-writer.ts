/**
 * Copies an index into plain tables. Every write can be repeated, and the state is written last, so a crash loses nothing.
 * @module
 */
import { type Logger, messageOf, type Startable, systemTimers, type Timers } from '@bcos-ts/common'
import type { ChainIndex, IndexPage, PeriodFilter, ReportDatabase } from '@bcos-ts/protocol/ports'
import { IndexUnavailableError } from '../errors.ts'
import { CONTRACTS, EVENTS, ROWS, STATE, type Table, TRANSACTIONS, TRANSFERS } from './tables.ts'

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
  /** `undefined` until it is read from the database. */
  #block: number | undefined
  #running: Promise<void> | undefined
  #isStopping = false
  #wake = (): void => {}

  constructor(init: ReportWriterInit) {
    this.#init = init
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
      await database.create([TRANSACTIONS, EVENTS, TRANSFERS, CONTRACTS, ROWS, STATE])
      this.#block = (await database.greatest(STATE, 'block_number')) ?? 0
    }
    const { indexedBlock } = await index.status()
    const blocks = {
      fromBlock: this.#block + 1,
      toBlock: Math.min(indexedBlock, this.#block + STEP_BLOCKS),
    }
    if (blocks.toBlock < blocks.fromBlock) return false
    await this.#copy(TRANSACTIONS, index.transactions, blocks)
    await this.#copy(EVENTS, index.events, blocks)
    await this.#copy(TRANSFERS, index.transfers, blocks)
    await this.#copy(ROWS, index.rowChanges, blocks)
    await this.#copyContracts(blocks)
    await database.write(STATE, [[1, blocks.toBlock]])
    this.#block = blocks.toBlock
    return blocks.toBlock < indexedBlock
  }

  /** An ABI that is registered late also decodes the earlier rows. */
  async #copyContracts(blocks: {
    readonly fromBlock: number
    readonly toBlock: number
  }): Promise<void> {
    const { index, database } = this.#init
    for await (const registrations of this.#pages(index.contracts, blocks)) {
      for (const registration of registrations) {
        const { abi, creation } = await index.address({ address: registration.address })
        await database.write(CONTRACTS, [CONTRACTS.rowOf({ ...registration, abi }, 0)])
        if ((creation?.blockNumber ?? 0) >= blocks.fromBlock) continue
        const earlier = { contract: registration.address, toBlock: blocks.fromBlock - 1 }
        await this.#copy(TRANSACTIONS, index.transactions, earlier)
        await this.#copy(EVENTS, index.events, earlier)
      }
    }
  }

  async #copy<T>(
    table: Table<T>,
    query: (filter: PeriodFilter) => Promise<IndexPage<T>>,
    filter: PeriodFilter,
  ): Promise<void> {
    let [last, place] = ['', 0]
    for await (const items of this.#pages(query, filter)) {
      const rows = items.map((item) => {
        const row = table.rowOf(item, 0)
        if (!('item' in table.columns)) return row
        const group = row.slice(0, table.keyLength - 1).join()
        place = group === last ? place + 1 : 0
        last = group
        return place === 0 ? row : table.rowOf(item, place)
      })
      await this.#init.database.write(table, rows)
    }
  }

  async *#pages<T>(
    query: (filter: PeriodFilter) => Promise<IndexPage<T>>,
    filter: PeriodFilter,
  ): AsyncGenerator<readonly T[]> {
    let cursor: string | undefined
    do {
      const { items, next, indexedBlock } = await query({
        ...filter,
        cursor,
        order: 'oldest',
        limit: 1000,
      })
      // An index goes back when it is opened again after a failed write.
      if (this.#isStopping || indexedBlock < (filter.toBlock ?? 0))
        throw new IndexUnavailableError('it stops or starts')
      if (items.length > 0) yield items
      cursor = next ?? undefined
    } while (cursor !== undefined)
  }
}
