/**
 * The operations of one group in the journal (protocol/service §3).
 * @module
 */
import { rmSync } from 'node:fs'
import type { Clock } from '@bcos-ts/common'
import { below, type Change, type Journal, type KeyRange, padded } from '../store/journal.ts'
import { isFinished, type OperationRecord } from './record.ts'

/** Where a transaction is in the chain. */
export interface Position {
  readonly hash: string
  readonly block: number
  readonly index: number
}

const ABSENT_MAX = 10_000

export class Book {
  readonly #journal: Journal
  readonly #group: number
  readonly #clock: Clock
  /** The operations whose outcome is unknown, the oldest first. */
  readonly #unfinished = new Map<string, OperationRecord>()
  /** A new request looks for its id several times. */
  readonly #absent = new Set<string>()
  readonly #counts = new Map<string, number>()
  readonly #waiters = new Map<string, Set<() => void>>()
  #endedMs = 0

  private constructor(journal: Journal, group: number, clock: Clock) {
    this.#journal = journal
    this.#group = group
    this.#clock = clock
  }

  static async open(journal: Journal, group: number, clock: Clock): Promise<Book> {
    const book = new Book(journal, group, clock)
    for await (const [, id] of journal.entries(below(`unfinished/${group}/`))) {
      const record = book.get(id)
      if (record !== undefined) book.#note(record)
    }
    book.#endedMs = Number(journal.get(`lastEnded/${group}`) ?? 0)
    return book
  }

  get(id: string): OperationRecord | undefined {
    const known = this.#unfinished.get(id)
    if (known !== undefined || this.#absent.has(id)) return known
    const text = this.#journal.get(`operation/${this.#group}/${id}`)
    if (text !== undefined) return JSON.parse(text)
    if (this.#absent.size >= ABSENT_MAX) this.#absent.clear()
    this.#absent.add(id)
    return undefined
  }

  unfinished(): readonly OperationRecord[] {
    return [...this.#unfinished.values()]
  }

  unfinishedOf(user: string): number {
    return this.#counts.get(user) ?? 0
  }

  /** Whether the journal has the outcome of this transaction. */
  knows(hash: string): boolean {
    return this.#journal.get(`transaction/${hash}`) !== undefined
  }

  /** Stores an operation, and the transaction that has just got its outcome. Resolves when that is durable. */
  save(record: OperationRecord, position?: Position): Promise<void> {
    const [group, { id, payload }] = [this.#group, record]
    const before = this.get(id)
    const isOver = isFinished(record)
    const kept = payload?.arguments && { arguments: payload.arguments }
    const stored = isOver
      ? { ...record, raw: undefined, signers: undefined, rule: undefined, payload: kept }
      : record
    const changes: Change[] = [
      [`operation/${group}/${id}`, JSON.stringify(stored)],
      ...this.#listed(record, before),
    ]
    if (position !== undefined) changes.push([`transaction/${position.hash}`, id])
    if (isOver)
      changes.push(
        ...(position === undefined
          ? this.#ended(id)
          : [
              [
                `committed/${group}/${padded(position.block)}${padded(position.index)}`,
                id,
              ] as const,
            ]),
      )
    this.#note(record)
    this.#absent.delete(id)
    const saved = this.#journal.write(changes)
    const upload = before?.payload?.upload
    if (isOver)
      saved.then(
        () => this.#release(id, upload),
        () => this.#release(id, undefined),
      )
    return saved
  }

  /** Shows why an operation waits. That is not worth a write. */
  noteProblem(id: string, problem: OperationRecord['problem']): void {
    const record = this.#unfinished.get(id)
    if (record !== undefined) this.#unfinished.set(id, { ...record, problem })
  }

  /** Resolves when all that was saved is durable. */
  durable(): Promise<void> {
    return this.#journal.write([])
  }

  /** Calls the listener once, when the operation has a durable outcome. Returns a function that cancels this. */
  whenFinished(id: string, listener: () => void): () => void {
    const waiters = this.#waiters.get(id) ?? new Set()
    this.#waiters.set(id, waiters.add(listener))
    return () => void (waiters.delete(listener) && waiters.size === 0 && this.#waiters.delete(id))
  }

  /**
   * Operations with their places in a list: `list` by the time of the request, `committed` by the position of the transaction, and
   * `ended`, for those without one, by the time of the outcome.
   */
  async *list(
    name: 'list' | 'committed' | 'ended',
    { gt = '', lt = '~', ...range }: Partial<KeyRange>,
  ): AsyncGenerator<readonly [place: string, record: OperationRecord]> {
    const prefix = `${name}/${this.#group}/`
    for await (const [key, id] of this.#journal.entries({
      ...range,
      gt: prefix + gt,
      lt: prefix + lt,
    })) {
      const record = this.get(id)
      if (record !== undefined) yield [key.slice(prefix.length), record]
    }
  }

  /** A number that is stored beside the operations. */
  counter(name: string): bigint {
    return BigInt(this.#journal.get(`counter/${this.#group}/${name}`) ?? 0)
  }

  setCounter(name: string, value: bigint | number): void {
    void this.#journal.write([[`counter/${this.#group}/${name}`, String(value)]])
  }

  /** The place of the latest operation in the list `ended`. */
  get lastEnded(): number {
    return this.#endedMs
  }

  /** The changes of the lists of all operations and of the unfinished ones. */
  #listed(record: OperationRecord, before: OperationRecord | undefined): readonly Change[] {
    const [{ id }, isOver] = [record, isFinished(record)]
    const place = ({ timeMs }: OperationRecord): string => `${this.#group}/${padded(timeMs)}${id}`
    const unfinished: Change = [`unfinished/${place(record)}`, isOver ? undefined : id]
    if (before?.timeMs === record.timeMs) return isOver || isFinished(before) ? [unfinished] : []
    const former =
      before === undefined
        ? []
        : ['list', 'unfinished'].map((name): Change => [`${name}/${place(before)}`, undefined])
    return [...former, [`list/${place(record)}`, id], unfinished]
  }

  /** Times are the places, so that a position in this list stays valid with a new journal. */
  #ended(id: string): readonly Change[] {
    this.#endedMs = Math.max(this.#endedMs + 1, Math.floor(this.#clock.nowMs()))
    return [
      [`ended/${this.#group}/${padded(this.#endedMs)}`, id],
      [`lastEnded/${this.#group}`, String(this.#endedMs)],
    ]
  }

  #note(record: OperationRecord): void {
    const count = (user: string, change: number) =>
      this.#counts.set(user, this.unfinishedOf(user) + change)
    const before = this.#unfinished.get(record.id)
    if (before !== undefined) count(before.requestedBy, -1)
    if (isFinished(record)) return void this.#unfinished.delete(record.id)
    count(record.requestedBy, 1)
    this.#unfinished.set(record.id, record)
  }

  #release(id: string, upload: string | undefined): void {
    if (upload !== undefined) rmSync(upload, { force: true })
    for (const listener of this.#waiters.get(id) ?? []) listener()
    this.#waiters.delete(id)
  }
}
