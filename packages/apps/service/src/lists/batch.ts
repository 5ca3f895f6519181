/**
 * Runs one unfinished *batch*, a stored order to pay a payment list. It waits for the batch's approval, and then turns
 * the list's rows into operations, a limited number at a time. Two invariants hold. A row is marked as begun in the
 * same write that stores its operation, and never while another file of the same account is being compared with earlier
 * payments. A row counts towards the approval rule's daily limit from the moment its batch is stored, unless it ends
 * without effect.
 * @module
 */
import { assert, groupBy, sleep, type Timers } from '@bcos-ts/common/internal'
import type { BatchState, ListBatch, ListRow, RowStatus } from '../api/list-types.ts'
import type { Problem } from '../api/types.ts'
import type { InvoicePayment } from '../chain/action.ts'
import { foldedNumber } from '../chain/invoice-numbers.ts'
import { problemOf } from '../errors.ts'
import type { OperationStore } from '../operations/operation-store.ts'
import type { Operations } from '../operations/operations.ts'
import { isFinished, mayTakeEffect, type OperationRecord } from '../operations/record.ts'
import {
  type BatchRecord,
  type BatchStore,
  isUnfinished,
  outcomeOf,
  type StoredRow,
} from './batch-store.ts'
import { resultOf } from './plan.ts'

/**
 * How many rows of a payment list are paid at once. That is enough to send one sequence of hidden payments while the
 * next is being proved. Cancelling the list does not stop the rows that have begun.
 */
const IN_FLIGHT = 200
const PAUSE_MS = 2000
/**
 * The most rows that `waitingRows` returns for an invoice number without digits. A word such as "none" can fill the
 * invoice column of every row of a payment list. The limit is safe, because each row is checked against the invoices
 * again when its payment begins.
 */
const WORD_ROWS_MAX = 100

/** Why paying a payment list ends before all its rows have begun. */
export interface BatchEnding extends Pick<ListBatch, 'endedBy' | 'problem'> {
  readonly state: Exclude<BatchState, 'awaitingApproval' | 'running' | 'finished'>
}

export interface BatchParts {
  readonly store: OperationStore
  readonly operations: Operations
  readonly batches: BatchStore
  readonly timers: Timers
  /**
   * Runs the task under the account's lock, so that no uploaded payment list of this account is compared with earlier
   * payments meanwhile.
   */
  readonly exclusively: (account: string, task: () => Promise<void> | void) => Promise<void>
  /**
   * Checks the stored payment list before its first row is paid, and again after each restart. The check can stop the
   * whole list, or refuse single rows.
   */
  readonly inspect: (batch: Batch) => Promise<void>
  readonly onFinished: (batch: Batch) => void
}

const isPaid = ({ status }: StoredRow): boolean => status === 'paid' || status === 'paidBefore'

export class Batch {
  readonly rows: StoredRow[]
  readonly #parts: BatchParts
  readonly #waiters = new Set<() => void>()
  #record: BatchRecord
  /** The temporary failure, such as an unreachable node, that keeps further rows of the payment list from being paid. */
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

  /** The operations of those rows of the payment list that have begun and have no outcome yet, by row index. */
  get begun(): ReadonlyMap<number, OperationRecord | undefined> {
    return new Map(this.#indexesOf('unknown').map((index) => [index, this.#operationOf(index)]))
  }

  get outage(): Problem | undefined {
    return this.#outage
  }

  /**
   * Returns the rows of this payment list that still wait to be paid and name this invoice. `folded` is the normalised
   * invoice number.
   */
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

  /** Stops working on the batch because the service shuts down. The next start resumes the batch. */
  stop(): void {
    this.#isStopped = true
  }

  /** Calls the listener when the batch has finished. Returns a function that cancels this. */
  whenFinished(listener: () => void): () => void {
    this.#waiters.add(listener)
    return () => void this.#waiters.delete(listener)
  }

  /**
   * Cancels the rows of the payment list whose payments have not begun, and withdraws a pending request for the list's
   * approval.
   */
  end(ending: BatchEnding): void {
    if (this.#isStopped || this.#record.counts.notStarted === 0) return
    const { id } = this.#record
    this.#change(ending, this.#indexesOf('notStarted'), { status: 'cancelled' })
    const reason = ending.problem?.message ?? `${ending.endedBy} has ${ending.state} the batch`
    this.#parts.operations.withdraw(id, reason).catch(() => {})
  }

  /** Marks a row of the payment list as unpaid because of `problem`. Does nothing if its payment has already begun. */
  refuse(index: number, problem: Problem): void {
    if (this.rows[index]?.order !== undefined)
      this.#change({}, [index], { status: 'noEffect', problem })
  }

  /**
   * Starts paying the list in the background. An unexpected error is shown as the batch's `problem`, and the next start
   * of the service tries again.
   */
  start(): void {
    this.#run().catch((error: unknown) => (this.#outage = problemOf(error)))
  }

  async #run(): Promise<void> {
    const begun = Array.from(this.begun, ([index, operation]) => ({
      operation,
      ended: this.#follow(index),
    }))
    if (this.#record.state === 'awaitingApproval') await this.#awaitConsent()
    // Wait for the payments that began before the service restarted, because their outcomes decide whether the balance
    // covers the remaining rows.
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

  /**
   * Runs the task, and retries it after each temporary failure as long as the payment list has rows that have not
   * begun. Any other error goes to `onRefusal`.
   */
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
        // Ignore a failed check if this row's own payment already exists. That happens when it was ordered from a journal
        // that was lost since, and has been found on the chain again.
        if (!isOrdered()) throw error
      })
    await exclusively(this.#record.account, () => {
      if (this.#isStopped || this.rows[index]?.order === undefined) return
      assert(this.#record.state === 'running', 'a row begins only in an approved batch')
      // Store the row's operation unless it exists. A failed write can be ignored here, because it closes the whole service.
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

  /** Resolves with the operation once it has finished. Never resolves if the journal cannot store the outcome. */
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

  /**
   * Stores a change of the batch, and of the rows at `indexes`. Each of those rows loses its payment request (`order`),
   * and releases the amount that it had reserved in the approval rule's daily limit.
   */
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
      assert(
        before.status === 'notStarted' || before.status === 'unknown',
        'the result of a row is final',
      )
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
    assert(
      outcomeOf(record) !== 'paid' || this.rows.filter(isPaid).length === record.rows,
      'a paid batch has a payment for each row',
    )
    this.#record =
      hasFinished && record.state === 'running' ? { ...record, state: 'finished' } : record
    batches.save(this.#record, changed)
    if (!hasFinished) return
    onFinished(this)
    for (const listener of this.#waiters) listener()
  }
}
