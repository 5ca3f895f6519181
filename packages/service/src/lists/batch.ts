/**
 * Runs one unfinished batch: waits for its approval, and turns its rows into operations, some at a time.
 *
 * Invariants:
 * - A row begins in the same write that stores its operation, and never while a file of its account is being compared.
 * - The sum of the day counts a row from the moment at which its batch is stored, until it has ended without effect.
 * @module
 */
import { sleep, type Timers } from '@bcos-ts/common'
import { groupBy } from '@bcos-ts/common/internal'
import type { BatchState, ListBatch, ListRow, RowStatus } from '../api/list-types.ts'
import type { Problem } from '../api/types.ts'
import type { InvoicePayment } from '../business/action.ts'
import { problemOf } from '../errors.ts'
import { foldedNumber } from '../invoices/numbers.ts'
import type { OperationStore } from '../operations/operation-store.ts'
import type { Operations } from '../operations/operations.ts'
import { isFinished, mayTakeEffect, type OperationRecord } from '../operations/record.ts'
import { type BatchRecord, type BatchStore, isUnfinished, type StoredRow } from './batch-store.ts'
import { resultOf } from './plan.ts'

/** One chain of hidden payments is sent while the next is proved. A cancellation does not recall this many rows. */
const IN_FLIGHT = 200
const PAUSE_MS = 2000
/** A word without digits, such as "none", can be in the column of invoices of every row. Each row is still checked when it begins. */
const WORD_ROWS_MAX = 100

/** Why a batch ends before all its rows have begun. */
export interface BatchEnding extends Pick<ListBatch, 'endedBy' | 'problem'> {
  readonly state: Exclude<BatchState, 'awaitingApproval' | 'running' | 'finished'>
}

export interface BatchParts {
  readonly store: OperationStore
  readonly operations: Operations
  readonly batches: BatchStore
  readonly timers: Timers
  /** Runs the task while no file of this account is being compared. */
  readonly exclusively: (account: string, task: () => Promise<void> | void) => Promise<void>
  /** Runs before the first row begins, and again after each restart. It can end the batch, and refuse rows. */
  readonly inspect: (batch: Batch) => Promise<void>
  readonly onFinished: (batch: Batch) => void
}

export class Batch {
  readonly rows: StoredRow[]
  readonly #parts: BatchParts
  readonly #waiters = new Set<() => void>()
  #record: BatchRecord
  /** Why no row can begin at the moment. */
  #outage: Problem | undefined
  #isStopped = false
  #indexesByInvoice: ReadonlyMap<string, readonly number[]> | undefined

  constructor(parts: BatchParts, record: BatchRecord, rows: StoredRow[]) {
    this.#parts = parts
    this.#record = record
    this.rows = rows
  }

  get record(): BatchRecord {
    return this.#record
  }

  /** The present state of the rows that have begun, by their indexes. */
  get begun(): ReadonlyMap<number, OperationRecord | undefined> {
    return new Map(this.#indexesOf('unknown').map((index) => [index, this.#operationOf(index)]))
  }

  get outage(): Problem | undefined {
    return this.#outage
  }

  /** The rows that have this folded number in their column of invoices, and have not begun. */
  waitingRows(folded: string): readonly InvoicePayment[] {
    const { rows, record } = this
    this.#indexesByInvoice ??= groupBy([...rows.keys()], (at) =>
      foldedNumber(rows[at]?.order?.list.invoice ?? ''),
    )
    const indexes = this.#indexesByInvoice.get(folded) ?? []
    const state = record.state === 'awaitingApproval' ? 'awaitingApproval' : 'preparing'
    return (/\d/.test(folded) ? indexes : indexes.slice(0, WORD_ROWS_MAX)).flatMap((at) => {
      const { key = '', to, amount, asset, receivable, order } = rows[at] ?? {}
      if (order === undefined) return []
      const terms = { to, amount, asset, receivable, list: order.list }
      return { key, kind: order.kind, state, timeMs: record.timeMs, terms }
    })
  }

  /** Only for the end of the service. The next start continues the batch. */
  stop(): void {
    this.#isStopped = true
  }

  /** Calls the listener when the batch has finished. Returns a function that cancels this. */
  whenFinished(listener: () => void): () => void {
    this.#waiters.add(listener)
    return () => void this.#waiters.delete(listener)
  }

  /** Cancels the rows that have not begun. */
  end(ending: BatchEnding): void {
    if (this.#isStopped || this.#record.counts.notStarted === 0) return
    const { id } = this.#record
    this.#change(ending, this.#indexesOf('notStarted'), { status: 'cancelled' })
    const reason = ending.problem?.message ?? `${ending.endedBy} has ${ending.state} the batch`
    this.#parts.operations.withdraw(id, reason).catch(() => {})
  }

  /** Ends a row that has not begun. */
  refuse(index: number, problem: Problem): void {
    if (this.rows[index]?.order !== undefined)
      this.#change({}, [index], { status: 'noEffect', problem })
  }

  /** An unexpected error shows as the problem of the batch. The next start of the service tries again. */
  start(): void {
    this.#run().catch((error: unknown) => (this.#outage = problemOf(error)))
  }

  async #run(): Promise<void> {
    const begun = Array.from(this.begun, ([index, operation]) => ({
      operation,
      ended: this.#follow(index),
    }))
    if (this.#record.state === 'awaitingApproval') await this.#awaitConsent()
    // The rows that have begun earlier decide whether the balance suffices for the others.
    for (const { operation, ended } of begun)
      if (operation?.state !== 'awaitingApproval') await ended
    await this.#duringOutages(
      () => this.#parts.inspect(this),
      (problem) => this.end({ state: 'stopped', problem }),
    )
    const indexes = this.#indexesOf('notStarted').values()
    const worker = async (): Promise<void> => {
      for (const index of indexes) {
        await this.#duringOutages(
          () => this.#begin(index),
          (problem) => this.refuse(index, problem),
        )
        if (this.rows[index]?.status === 'unknown') await this.#follow(index)
      }
    }
    await Promise.all(Array.from({ length: IN_FLIGHT }, worker))
  }

  async #awaitConsent(): Promise<void> {
    const { state, approvedBy, problem } = await this.#outcomeOf(this.#record.id)
    if (this.#record.state !== 'awaitingApproval') return
    if (state === 'succeeded') this.#change({ state: 'running', approvedBy })
    else this.end({ state: 'declined', problem })
  }

  /** Repeats the task after each outage, as long as rows have not begun. */
  async #duringOutages(
    task: () => Promise<void>,
    onRefusal: (problem: Problem) => void,
  ): Promise<void> {
    while (!this.#isStopped && this.#record.counts.notStarted > 0) {
      try {
        await task()
        this.#outage = undefined
        return
      } catch (error) {
        const problem = problemOf(error)
        if (!/UNAVAILABLE|DAMAGED/.test(problem.code)) return onRefusal(problem)
        this.#outage = problem
        await sleep(this.#parts.timers, PAUSE_MS)
      }
    }
  }

  async #begin(index: number): Promise<void> {
    const { key, order } = this.rows[index] ?? {}
    if (key === undefined || order === undefined) return
    const { operations, exclusively } = this.#parts
    const isOrdered = (): boolean => mayTakeEffect(this.#operationOf(index))
    const store = await operations
      .checkRow({ ...order, key }, { ...this.#record, counted: order.counted })
      .catch((error: unknown) => {
        // What the row needs may be gone because a lost journal has paid it.
        if (!isOrdered()) throw error
      })
    await exclusively(this.#record.account, () => {
      if (this.#isStopped || this.rows[index]?.order === undefined) return
      // A failed write closes the service.
      if (!isOrdered()) store?.().catch(() => {})
      this.#change({}, [index], { status: 'unknown' })
    })
  }

  async #follow(index: number): Promise<void> {
    const operation = await this.#outcomeOf(
      this.#parts.operations.idOf(this.rows[index]?.key ?? ''),
    )
    this.#change({}, [index], resultOf(operation))
  }

  /** It never resolves if the outcome cannot be stored. */
  #outcomeOf(id: string): Promise<OperationRecord> {
    const { store } = this.#parts
    const known = store.get(id)
    if (known !== undefined && isFinished(known)) return Promise.resolve(known)
    return new Promise(
      (resolve) => void store.whenFinished(id, (record) => record && resolve(record)),
    )
  }

  #operationOf(index: number): OperationRecord | undefined {
    const { store, operations } = this.#parts
    return store.get(operations.idOf(this.rows[index]?.key ?? ''))
  }

  #indexesOf(status: RowStatus): number[] {
    return this.rows.flatMap((row, index) => (row.status === status ? index : []))
  }

  /** Stores a change of the batch and of some rows. A changed row loses its order, and frees its part of the sum of the day. */
  #change(
    change: Partial<BatchRecord>,
    indexes: readonly number[] = [],
    ofRows: Partial<ListRow> = {},
  ): void {
    if (this.#isStopped) return
    const { store, batches, onFinished } = this.#parts
    const counts = { ...this.#record.counts }
    const changed = indexes.flatMap((index) => {
      const before = this.rows[index]
      if (before === undefined) return []
      const { counter, units } = before.order?.counted ?? {}
      if (counter !== undefined)
        store.setCounter(counter, store.counter(counter) - BigInt(units ?? 0))
      const row = (this.rows[index] = { ...before, ...ofRows, order: undefined })
      counts[before.status] -= 1
      counts[row.status] += 1
      return [[index, row] as const]
    })
    const record = { ...this.#record, ...change, counts }
    const hasFinished = !isUnfinished(record)
    this.#record =
      hasFinished && record.state === 'running' ? { ...record, state: 'finished' } : record
    batches.save(this.#record, changed)
    if (!hasFinished) return
    onFinished(this)
    for (const listener of this.#waiters) listener()
  }
}
