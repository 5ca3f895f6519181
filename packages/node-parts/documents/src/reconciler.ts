/**
 * Makes the folder of a node agree with the chain. It fetches the documents to which the member of the node is a party,
 * acknowledges them on the chain, and deletes the ones that the chain has erased.
 *
 * Invariants:
 * - The reconciler keeps no state on disk. An empty folder, a restored folder and a new node key therefore need no special case.
 * - The node acknowledges a document only after it has read its own copy back. A regulator does both again after an erasure.
 * - While the node belongs to a member, only an erasure on the chain deletes a document. The clock of the node does not.
 * - At most one task runs for each sender, so the documents of one sender cannot delay those of another. No task waits for
 *   a peer: the fetcher does that.
 * @module
 */
import { assert, Backoff, messageOf } from '@bcos-ts/common/internal'
import type { Address, HashText } from '@bcos-ts/protocol'
import {
  type DocumentCheck,
  DocumentKey,
  type DocumentRecord,
} from '@bcos-ts/protocol/internal/documents'
import type { ChainView } from './chain-view.ts'
import type { Exchange } from './exchange.ts'
import { Fetcher, type Wanted } from './fetcher.ts'
import type { DocumentsInit } from './init.ts'
import { NodeTransactions } from './node-transactions.ts'

/** One call of `follow` reads at most this many records, because each may need a round trip to a database server. */
const RECORDS_PER_CALL = 16
/** The pause between two attempts at a task. */
const BACKOFF = { firstMs: 250, maxMs: 16_000 }
/** A recipient reports content as missing after it has asked for this long. */
const REPORT_MISSING_AFTER_MS = 30_000
/** A task that is due later than this waits outside the list that each pass searches. */
const SOON_MS = 3_600_000

/** A document for which something remains to be done. */
interface Task {
  readonly sender: Address
  /** The time of the next attempt. It is `Infinity` while an attempt runs. */
  dueMs: number
  backoff: Backoff
  /** The first party that has supplied other bytes. */
  wrongFrom?: Address | undefined
  /** Whether this task has read the stored file back, and found it intact. */
  isChecked?: boolean
  /** The last failure of the disk of this node. */
  fault?: string | undefined
}

export class DocumentReconciler {
  readonly damaged: Set<HashText> = new Set()
  readonly #init: DocumentsInit
  readonly #view: ChainView
  readonly #fetcher: Fetcher
  readonly #transactions: NodeTransactions
  readonly #wake: () => void
  readonly #tasks = new Map<HashText, Task>()
  /** The times of the tasks that are not due soon, and the earliest of them. */
  readonly #later = new Map<HashText, number>()
  #lastMs = 0
  #earliestLaterMs = Infinity
  /** While the member is a regulator: the documents that it has no claim to, by the regulators that they went to. */
  readonly #ofOthers = new Map<Address, Set<HashText>>()
  /** The running task of each sender. */
  readonly #running = new Map<Address, Promise<void>>()
  /** How far this node has read the lists of sent and of erased documents. It starts again when its circumstances change. */
  #read: { readonly circumstances: string; sent: number; erased: number } | undefined

  constructor(init: DocumentsInit, view: ChainView, exchange: Exchange, wake: () => void) {
    this.#init = init
    this.#view = view
    this.#fetcher = new Fetcher(init, view, exchange, (stored) => {
      if (stored !== undefined) this.#noteStored(stored)
      wake()
    })
    this.#wake = wake
    this.#transactions = new NodeTransactions(init)
  }

  /** Returns the documents that this node lacks, except new ones on their way, and a current failure of its disk. */
  problems(): Pick<DocumentCheck, 'missing' | 'stranded' | 'unread' | 'fault'> {
    const { store, clock } = this.#init
    const view = this.#view
    const failing = [...this.#fetcher.wanted.values()].filter(
      (one) =>
        (one.failingSinceMs ?? one.fault) !== undefined ||
        clock.nowMs() - one.record.sentMs >= REPORT_MISSING_AFTER_MS,
    )
    const stranded = [...this.#ofOthers].flatMap(([regulator, ids]) =>
      view.hasVanished(regulator) ? Array.from(ids) : [],
    )
    const unread = Number(view.value(DocumentKey.sent)) - (this.#read?.sent ?? 0)
    return {
      missing: failing
        .map(({ record }) => record.id)
        .filter((id) => !store.held.has(id) && !store.erased.has(id)),
      stranded: [...new Set(stranded)],
      // The records of the latest block are read in the next pass.
      unread: unread > RECORDS_PER_CALL ? unread : 0,
      fault: [...failing, ...this.#tasks.values()].find(({ fault }) => fault !== undefined)?.fault,
    }
  }

  noteDamage(id: HashText): void {
    if (this.damaged.has(id) || !this.#init.store.held.has(id)) return
    this.#init.logger.warn('A document is damaged, and will be fetched again', { id })
    this.damaged.add(id)
    this.#plan(this.#view.record(id))
    this.#wake()
  }

  /** Reads some new records of the chain, and plans their tasks. Resolves with `true` when it has read them all. */
  async follow(): Promise<boolean> {
    const view = this.#view
    const circumstances = view.circumstances()
    if (this.#read?.circumstances !== circumstances) {
      this.#read = { circumstances, sent: 0, erased: 0 }
      this.#ofOthers.clear()
    }
    const read = this.#read
    let left = RECORDS_PER_CALL
    for (const list of ['erased', 'sent'] as const) {
      for (
        const length = Number(view.value(DocumentKey[list]));
        read[list] < length;
        read[list]++
      ) {
        if (left-- === 0) return false
        await this.#notice(view.value(`${DocumentKey[list]}_${read[list]}`))
      }
    }
    return true
  }

  /** For each sender without a running task, starts the task that has been due for the longest time. */
  startTasks(): void {
    const nowMs = this.#init.clock.nowMs()
    // A pause that began before the clock was set back would last too long.
    if (nowMs < this.#lastMs) for (const task of this.#tasks.values()) task.dueMs = 0
    this.#lastMs = nowMs
    if (nowMs >= this.#earliestLaterMs) this.#planLater(nowMs)
    const next = new Map<Address, readonly [HashText, Task]>()
    for (const entry of this.#tasks) {
      const { sender, dueMs } = entry[1]
      if (!this.#running.has(sender) && dueMs < (next.get(sender)?.[1].dueMs ?? nowMs + 1))
        next.set(sender, entry)
    }
    for (const [sender, [id, task]] of next) this.#running.set(sender, this.#run(id, task))
    this.#fetcher.startAttempts()
  }

  async whenIdle(): Promise<void> {
    await Promise.all([...this.#running.values(), this.#fetcher.whenIdle()])
  }

  async #notice(id: HashText): Promise<void> {
    const { store } = this.#init
    const view = this.#view
    const record = view.record(id)
    if (record === undefined) return
    const isHere = store.held.has(id) || store.uploads.has(id)
    if (!isHere && !view.isParty(record)) return this.#noteOfOthers(record)
    if (view.mayKeep(record)) {
      if (store.uploads.has(id)) await store.keepUpload(id)
    } else {
      if (isHere || !store.erased.has(id)) await store.erase(id)
      this.damaged.delete(id)
    }
    this.#planAnew(record)
  }

  #planAnew(record: DocumentRecord): void {
    const { store } = this.#init
    const { id } = record
    const task = this.#tasks.get(id)
    // A regulator confirms its copy after an erasure, whatever it has checked and sent before.
    if (task !== undefined && record.erasure !== undefined) {
      task.isChecked = false
      this.#transactions.forget(id)
    }
    const isWanted = this.#isWanted(record)
    if (isWanted && !store.held.has(id)) this.#fetcher.want(record)
    const isSettled = store.held.has(id) && !this.damaged.has(id) && this.#isAcknowledged(record)
    this.#later.delete(id)
    this.#plan(
      record,
      task !== undefined || (isWanted && !isSettled) ? 0 : this.#view.endOf(record),
    )
  }

  #noteOfOthers(record: DocumentRecord): void {
    if (!this.#view.isRegulator()) return
    for (const { member, isRegulator, note } of record.recipients) {
      if (!isRegulator || note === 'replaced') continue
      const ids = this.#ofOthers.get(member) ?? new Set()
      this.#ofOthers.set(member, ids)
      if (this.#view.mayKeep(record) && note !== 'waived') ids.add(record.id)
      else ids.delete(record.id)
    }
  }

  #plan(record: DocumentRecord | undefined, dueMs = 0): void {
    if (record === undefined || this.#postpone(record.id, dueMs)) return
    const task = this.#tasks.get(record.id) ?? { sender: record.sender }
    this.#tasks.set(record.id, Object.assign(task, { dueMs, backoff: new Backoff(BACKOFF) }))
  }

  /** Returns `false` for a time that is soon. */
  #postpone(id: HashText, dueMs: number): boolean {
    if (dueMs < this.#init.clock.nowMs() + SOON_MS) return false
    if (dueMs !== Infinity) this.#later.set(id, dueMs)
    this.#earliestLaterMs = Math.min(this.#earliestLaterMs, dueMs)
    return true
  }

  #planLater(nowMs: number): void {
    this.#earliestLaterMs = Infinity
    for (const [id, dueMs] of this.#later) {
      if (dueMs >= nowMs + SOON_MS) {
        this.#earliestLaterMs = Math.min(this.#earliestLaterMs, dueMs)
        continue
      }
      this.#later.delete(id)
      if (!this.#tasks.has(id)) this.#plan(this.#view.record(id), dueMs)
    }
  }

  #isWanted(record: DocumentRecord): boolean {
    return this.#view.mayFetch(record) && !this.#init.store.erased.has(record.id)
  }

  /** Whether the chain knows that this node has the content. A member that is no recipient has nothing to acknowledge. */
  #isAcknowledged(record: DocumentRecord): boolean {
    const own = this.#view.entryOf(record)
    if (own === undefined) return true
    if (own.isRegulator && record.erasure !== undefined) return own.note === 'kept'
    return own.status === 'received' && own.note !== 'lost'
  }

  async #run(id: HashText, task: Task): Promise<void> {
    const { clock, logger } = this.#init
    assert(!this.#running.has(task.sender), 'one task of a sender runs at a time')
    task.dueMs = Infinity
    let dueMs: number | undefined
    try {
      dueMs = await this.#step(id, task)
      task.fault = undefined
    } catch (error) {
      if (task.fault === undefined)
        logger.warn('A document cannot be stored', { id, reason: messageOf(error) })
      task.fault = messageOf(error)
    }
    const pauseMs = task.backoff.next()
    // A new block may have made the task due again while it ran.
    task.dueMs = Math.min(task.dueMs, dueMs ?? clock.nowMs() + pauseMs)
    if (dueMs !== undefined) this.#transactions.forget(id)
    if (this.#postpone(id, task.dueMs)) this.#tasks.delete(id)
    this.#running.delete(task.sender)
    this.#wake()
  }

  /** Resolves with the time of the next step, or with `undefined` for another attempt soon. */
  async #step(id: HashText, task: Task): Promise<number | undefined> {
    const { store, clock } = this.#init
    const record = this.#view.record(id)
    const isWanted = record !== undefined && this.#isWanted(record)
    if (!isWanted) await this.#fetcher.forget(id)
    if (record === undefined) return Infinity
    const endMs = this.#view.endOf(record)
    if (clock.nowMs() < endMs)
      return !isWanted || (await this.#receive(record, task)) ? endMs : undefined
    // A wrong clock must delete nothing, so the node asks the chain to erase the document. The node of a former member
    // gets no more blocks, and has only its clock.
    if (this.#view.memberOf() !== undefined) {
      this.#transactions.send('expire', id)
      return undefined
    }
    await store.erase(id)
    return Infinity
  }

  /** Has the content fetched, and reports the outcome to the chain. Resolves with `true` when nothing remains to be done. */
  async #receive(record: DocumentRecord, task: Task): Promise<boolean> {
    const { id } = record
    const wrongFrom = (task.wrongFrom ??= this.#fetcher.wanted.get(id)?.download.wrongFrom)
    const wanted = (await this.#hasIntactCopy(id, task)) ? undefined : this.#fetcher.want(record)
    if (wanted === undefined) await this.#fetcher.forget(id)
    if (wanted === undefined && this.#isAcknowledged(record)) return true
    const status = this.#view.entryOf(record)?.status ?? 'received'
    if (wrongFrom !== undefined && status !== 'wrong' && status !== 'received')
      this.#transactions.send('complain', id, wrongFrom)
    else if (wanted === undefined) this.#transactions.send('acknowledge', id)
    else if (this.#isLackUnreported(record) && this.#isOverdue(wanted))
      this.#transactions.send('complain', id)
    return false
  }

  /** Only a regulator reports that it has lost a document after its receipt. */
  #isLackUnreported(record: DocumentRecord): boolean {
    const own = this.#view.entryOf(record)
    if (own?.status !== 'received') return own?.status === 'waiting'
    return own.isRegulator && record.retainedUntilMs !== undefined && own.note !== 'lost'
  }

  #isOverdue({ failingSinceMs = Infinity, fault }: Wanted): boolean {
    return (
      fault === undefined && this.#init.clock.nowMs() - failingSinceMs >= REPORT_MISSING_AFTER_MS
    )
  }

  async #hasIntactCopy(id: HashText, task: Task): Promise<boolean> {
    const { store } = this.#init
    if (!store.held.has(id) || this.damaged.has(id)) return false
    task.isChecked ||= await store.isIntact(id)
    if (!task.isChecked) this.noteDamage(id)
    return task.isChecked
  }

  /** The store has read the file back before it has kept it. */
  #noteStored({ record, download }: Wanted): void {
    this.damaged.delete(record.id)
    this.#plan(record)
    const task = this.#tasks.get(record.id)
    if (task === undefined) return
    task.isChecked = true
    task.wrongFrom ??= download.wrongFrom
  }
}
