/**
 * The entry point for the payment lists of one group. It checks an uploaded file and stores it as a *batch* (an order
 * to pay its rows) in one step, one file at a time for each account.
 * @module
 */
import { assert, KeyedQueue, type Timers } from '@bcos-ts/common/internal'
import { foldedName } from '@bcos-ts/sdk/internal/text'
import type { ListBatch, ListCheck, ListRequest, ListRow } from '../api/list-types.ts'
import type { Page } from '../api/types.ts'
import type { ActionScope, InvoicePayment } from '../chain/action.ts'
import { assertAuditorIsAccepted } from '../chain/money.ts'
import { problemOf, refusal, refuse } from '../errors.ts'
import { type Actor, MAIN } from '../host.ts'
import { assertMayDecide } from '../operations/decisions.ts'
import type { OperationStore } from '../operations/operation-store.ts'
import type { Operations } from '../operations/operations.ts'
import { shownOperation } from '../operations/record.ts'
import { digestOf } from '../store/digest.ts'
import type { Journal } from '../store/journal.ts'
import { bareKey } from '../store/request-identity.ts'
import { waitFor } from '../wait.ts'
import {
  type BatchRecord,
  BatchStore,
  cursorOf,
  isUnfinished,
  outcomeOf,
  type StoredRow,
} from './batch-store.ts'
import { Batch, type BatchParts } from './batch.ts'
import { type Checked, checkList, refusedCheck } from './check.ts'
import { inspect } from './inspection.ts'
import { batchWithSameRows, consentOf, newBatch, renumberedRows } from './new-batch.ts'
import { resultOf } from './plan.ts'
import { ListReader } from './reading/reader.ts'
import type { RecentParts } from './recent-payments.ts'
import { refuseList } from './refusal.ts'

/** The most rows that one caller can have in payment lists that are still being paid. The service keeps those rows in memory. */
const UNFINISHED_ROWS_MAX = 100_000

export interface ListsParts extends ActionScope {
  otherScope(group: string): Promise<(ActionScope & RecentParts) | undefined>
  readonly store: OperationStore
  readonly operations: Operations
  readonly journal: Journal
  readonly timers: Timers
  readonly hasThreads: boolean
}

type Upload = ListRequest & { readonly content: string }

const withoutOrder = (row: StoredRow): StoredRow => ({ ...row, order: undefined })

export class Lists {
  readonly #parts: ListsParts
  readonly #batches: BatchStore
  readonly #reader: ListReader
  readonly #accounts = new KeyedQueue()
  readonly #unfinished = new Map<string, Batch>()
  readonly #batchParts: BatchParts
  #isStopped = false

  constructor(parts: ListsParts) {
    this.#parts = parts
    this.#batches = new BatchStore(parts.journal, parts.group.number)
    this.#reader = new ListReader(parts, parts.hasThreads)
    this.#batchParts = {
      ...parts,
      batches: this.#batches,
      exclusively: (account, task) => this.#accounts.run(account, 1, async () => task()),
      inspect: (batch) => {
        const others = this.#unfinishedOf(batch.record.account).filter(
          (one) => one !== batch && one.record.state === 'running',
        )
        return inspect(parts, batch, others)
      },
      onFinished: ({ record }) => void this.#unfinished.delete(record.id),
    }
  }

  /** Resumes paying the payment lists that were unfinished when the service last stopped. Call this before any other method. */
  async resume(): Promise<void> {
    const resumed: Batch[] = []
    for (const record of await this.#batches.unfinished())
      resumed.push(new Batch(this.#batchParts, record, await this.#batches.rows(record.id)))
    if (this.#isStopped) return
    for (const batch of resumed) this.#unfinished.set(batch.record.id, batch)
    for (const batch of resumed) {
      if (batch.record.journal !== this.#parts.store.journalId)
        batch.end({ state: 'stopped', problem: problemOf(refusal('batchOfOtherJournal')) })
      batch.start()
    }
  }

  stop(): void {
    this.#isStopped = true
    for (const batch of this.#unfinished.values()) batch.stop()
  }

  waitingRows(folded: string): readonly InvoicePayment[] {
    return [...this.#unfinished.values()].flatMap((batch) => batch.waitingRows(folded))
  }

  async check(upload: Upload): Promise<ListCheck> {
    const check = await this.#withCheck(upload, '', (checked) => checked.check)
    return { ...check, rows: check.rows.map(withoutOrder) }
  }

  /**
   * Stores an uploaded payment list as a batch, starts paying it, and resolves with the batch's id once it is durable.
   * `digest` comes from an earlier dry run: the request is refused if the file would now pay something else.
   */
  async pay(
    { digest, ...upload }: Upload & Pick<ListCheck, 'digest'>,
    key: string,
    actor: Actor,
  ): Promise<string> {
    // A caller's idempotency key cannot contain a blank, so this id cannot collide with that of another operation.
    const id = this.#parts.operations.idOf(`list ${bareKey(key)}`)
    const requestDigest = digestOf(
      Object.entries({ ...upload, group: undefined }).toSorted(([a], [b]) => (a < b ? -1 : 1)),
    )
    const earlierAnswer = (): string | undefined => {
      const [batchId, known = requestDigest] = this.#batches.answerTo(id) ?? []
      if (known !== requestDigest) refuse('keyOfOtherList')
      return batchId
    }
    const answer =
      earlierAnswer() ??
      (await this.#withCheck(upload, id, (checked) => {
        const batchId = earlierAnswer() ?? this.#store(checked, digest, actor)
        this.#batches.noteAnswer(id, batchId, requestDigest)
        return batchId
      }))
    await this.#parts.store.durable()
    return typeof answer === 'string' ? answer : refuseList(answer)
  }

  /**
   * Returns the state of a stored payment list, after waiting up to `waitSeconds` for it to finish. Does not wait while
   * it awaits approval.
   */
  async outcome(id: string, waitSeconds: number, { name }: Actor): Promise<ListBatch> {
    const { store, timers } = this.#parts
    const batch = this.#unfinished.get(id)
    if (batch !== undefined && store.getUnfinished(id) === undefined && waitSeconds > 0)
      await waitFor(timers, 1000 * waitSeconds, (done) => batch.whenFinished(done))
    const record = this.#get(id)
    if (!isUnfinished(record) && !record.isReported && name === record.requestedBy)
      this.#batches.save({ ...record, isReported: true })
    const shown = this.#shown(record)
    await store.durable()
    return shown
  }

  /**
   * Cancels the rows of a stored payment list whose payments have not begun. Throws `SERVICE_FORBIDDEN` unless the
   * actor has requested the list or may approve it.
   */
  async cancel(id: string, actor: Actor): Promise<ListBatch> {
    const record = this.#get(id)
    this.#assertMayEnd(record, actor)
    const batch = this.#unfinished.get(id)
    await this.#batchParts.exclusively(record.account, () =>
      batch?.end({ state: 'cancelled', endedBy: actor.name }),
    )
    // A row that was stored without a batch awaits approval in an operation of its own, so decline those operations too.
    for (const operation of batch?.begun.values() ?? [])
      if (operation?.state === 'awaitingApproval')
        await this.#parts.operations.decline(operation.id, actor)
    return this.outcome(id, 0, actor)
  }

  async list(
    cursor: string | undefined,
    limit: number,
    isOnlyUnfinished: boolean,
  ): Promise<Page<ListBatch>> {
    const found = isOnlyUnfinished
      ? Array.from(this.#unfinished.values(), ({ record }) => record)
          .filter((record) => cursor === undefined || cursorOf(record) < cursor)
          .toSorted((a, b) => (cursorOf(a) < cursorOf(b) ? 1 : -1))
          .slice(0, limit)
      : await this.#batches.page(cursor, limit)
    const last = found.length === limit ? found.at(-1) : undefined
    return { items: found.map((record) => this.#shown(record)), next: last && cursorOf(last) }
  }

  async rows(id: string, limit: number, cursor = '0'): Promise<Page<ListRow>> {
    if (!/^\d{1,9}$/.test(cursor)) refuse('cursorOfOtherList')
    const first = Number(cursor)
    const count = this.#get(id).rows
    const stored = await this.#batches.rows(id, first, limit)
    const begun = this.#unfinished.get(id)?.begun
    const shown = (row: StoredRow, at: number): ListRow => {
      const operation = begun?.get(first + at)
      return { ...withoutOrder(row), ...(operation && resultOf(operation)) }
    }
    return {
      items: stored.map(shown),
      next: first + limit < count ? String(first + limit) : undefined,
    }
  }

  /**
   * Parses and checks an uploaded payment list, and calls `use` with the result while still holding the paying
   * account's lock. For a file with invalid rows, it returns their errors and does not call `use`.
   */
  async #withCheck<T>(
    upload: Upload,
    batchId: string,
    use: (checked: Checked) => T,
  ): Promise<T | ListCheck> {
    const account = foldedName(upload.account ?? MAIN)
    const request = { ...upload, account: account === MAIN ? undefined : account }
    if (upload.batch?.trim() === '') refuse('emptyBatchName')
    if (upload.repeatsRows === true && upload.batch === undefined) refuse('repeatWithoutName')
    const reading = await this.#reader.read(request)
    if (reading.refusals.length > 0) return refusedCheck(reading)
    return this.#accounts.run(account, 1, async () => {
      const parts = {
        ...this.#parts,
        batches: this.#batches,
        batchId,
        nowMs: this.#parts.group.nowMs(),
        unfinished: [...this.#unfinished.values()],
      }
      return use(await checkList(parts, request, reading))
    })
  }

  /**
   * Stores a checked payment list as a batch, unless one with the same rows exists, and returns the batch's id. All
   * changes go into one write.
   */
  #store(checked: Checked, digest: string | undefined, actor: Actor): string {
    const { check, replaced, batchId: id } = checked
    const { store, operations } = this.#parts
    if (this.#isStopped) refuse('listsStopped')
    if (check.digest === undefined) refuseList(check)
    if ((digest ?? check.digest) !== check.digest) refuse('changedSinceCheck')
    assert(check.stop === undefined, 'a rejected file is not paid')
    const known = batchWithSameRows(checked)
    if (known !== undefined) return known.id
    for (const total of check.totals)
      if (total.dueRows > 0) assertAuditorIsAccepted(this.#parts, total)
    for (const { record } of replaced)
      if (record.counts.notStarted > 0) this.#assertMayEnd(record, actor)
    this.#assertRoomFor(actor, check.rows.length, replaced)
    const { record, rows } = newBatch(checked, actor, store.journalId)
    for (const batch of replaced) batch.end({ state: 'replaced', endedBy: actor.name })
    for (const { counter, units } of rows.flatMap(({ order }) => order?.counted ?? []))
      store.setCounter(counter, store.counter(counter) + BigInt(units))
    this.#batches.add(record, rows, renumberedRows(checked))
    // Ask a second person to approve the list. A failed write can be ignored here, because the caller waits until the
    // journal is durable, and gets the error then.
    if (check.needsApproval)
      operations.requestConsent(consentOf(record, rows), actor).catch(() => {})
    if (!isUnfinished(record)) return id
    const batch = new Batch(this.#batchParts, record, rows)
    this.#unfinished.set(id, batch)
    batch.start()
    return id
  }

  #assertMayEnd({ requestedBy }: BatchRecord, actor: Actor): void {
    if (actor.name !== requestedBy) assertMayDecide(this.#parts.operations.rule, actor)
  }

  #assertRoomFor({ name }: Actor, count: number, replaced: readonly Batch[]): void {
    const own = [...this.#unfinished.values()].filter(
      (batch) => batch.record.requestedBy === name && !replaced.includes(batch),
    )
    if (own.reduce((sum, { rows }) => sum + rows.length, count) > UNFINISHED_ROWS_MAX)
      refuse('manyUnfinishedRows', { max: UNFINISHED_ROWS_MAX.toLocaleString('en') })
  }

  #unfinishedOf(account: string): readonly Batch[] {
    return [...this.#unfinished.values()].filter(({ record }) => record.account === account)
  }

  #get(id: string): BatchRecord {
    return this.#batches.get(id) ?? refuse('noSuchBatch')
  }

  #shown(record: BatchRecord): ListBatch {
    const { id, list, file, account, state, totals, requestedBy, approvedBy, endedBy } = record
    const batch = this.#unfinished.get(id)
    const begun = [...(batch?.begun.values() ?? [])]
    const awaitingApproval = begun.filter((one) => one?.state === 'awaitingApproval').length
    const consent = state === 'awaitingApproval' ? this.#parts.store.getUnfinished(id) : undefined
    return {
      id,
      name: record.name,
      list,
      file,
      account,
      state,
      outcome: outcomeOf(record),
      totals,
      counts: {
        ...record.counts,
        awaitingApproval,
        unknown: record.counts.unknown - awaitingApproval,
      },
      approvalId: consent && shownOperation(consent).approvalId,
      requestedBy,
      approvedBy: consent?.approvedBy ?? approvedBy,
      endedBy,
      problem: record.problem ?? batch?.outage ?? begun.find((one) => one?.problem)?.problem,
      time: new Date(record.timeMs).toISOString(),
    }
  }
}
