/**
 * Stores the operations of one group in the journal (protocol/service §3). Operation ids are random, and LevelDB's
 * compaction rewrites the values of random keys again and again. So only an operation's time is stored under its id.
 * The large record is stored under a key that begins with that time, and other keys begin with a time or a position in
 * the chain too.
 * @module
 */
import { rmSync } from 'node:fs'
import type { Clock } from '@bcos-ts/common'
import type { Position } from '../chain/position.ts'
import { below, type Change, type Journal, type KeyRange, padded } from '../store/journal.ts'
import { IdFilter } from './id-filter.ts'
import { InvoiceIndex } from './invoice-index.ts'
import { ListIndex } from './list-index.ts'
import { endsOnlyInBlock, isFinished, type OperationRecord } from './record.ts'

/**
 * A transaction's block limit (the last block that may contain it) is at most this far above the block up to which the
 * journal has read the chain.
 */
export const BLOCKS_AHEAD = 500

/** Called with the finished operation, or with `undefined` if its outcome could not be stored. */
type Listener = (finished: OperationRecord | undefined) => void

export class OperationStore {
  readonly invoices: InvoiceIndex
  readonly lists: ListIndex
  readonly #journal: Journal
  readonly #group: number
  readonly #clock: Clock
  /** The operations whose outcome is unknown, the oldest first. */
  readonly #unfinished = new Map<string, OperationRecord>()
  readonly #ids = new IdFilter(() => this.#allIds())
  readonly #counts = new Map<string, number>()
  readonly #waiters = new Map<string, Set<Listener>>()
  #endedMs = 0
  #hasOwnBlock = false

  private constructor(journal: Journal, group: number, clock: Clock) {
    this.#journal = journal
    this.#group = group
    this.#clock = clock
    this.invoices = new InvoiceIndex(journal, group, (id) => this.get(id))
    this.lists = new ListIndex(journal, group, this)
  }

  static async open(journal: Journal, group: number, clock: Clock): Promise<OperationStore> {
    const store = new OperationStore(journal, group, clock)
    for await (const [, id] of journal.entries(below(`unfinished/${group}/`))) {
      const record = store.get(id)
      if (record !== undefined) store.#note(record)
    }
    store.#endedMs = Number(journal.get(`lastEnded/${group}`) ?? 0)
    return store
  }

  get(id: string): OperationRecord | undefined {
    const known = this.#unfinished.get(id)
    if (known !== undefined || this.#ids.isAbsent(id)) return known
    const time = this.#journal.get(`time/${this.#group}/${id}`)
    const text = time && this.#journal.get(`list/${this.#place({ id, timeMs: Number(time) })}`)
    if (text !== undefined) return JSON.parse(text)
    // A failure to load the Bloom filter of operation ids can be ignored: either the journal has closed, or its next write
    // reports the failure.
    this.#ids.noteMiss().catch(() => {})
    return undefined
  }

  /** Returns an operation if it is unfinished. This reads only from memory. */
  getUnfinished(id: string): OperationRecord | undefined {
    return this.#unfinished.get(id)
  }

  unfinished(): readonly OperationRecord[] {
    return [...this.#unfinished.values()]
  }

  unfinishedOf(user: string): number {
    return this.#counts.get(user) ?? 0
  }

  /** Whether the journal has the outcome of this transaction. */
  knows(position: Position): boolean {
    return this.#journal.get(`transaction/${this.#inChain(position)}`) === position.hash
  }

  /** Returns the operation that has ended with this transaction. */
  committedAt(position: Position): OperationRecord | undefined {
    const id = this.knows(position) && this.#journal.get(`committed/${this.#inChain(position)}`)
    return id ? this.get(id) : undefined
  }

  /**
   * Yields the chain positions of the transactions whose outcome the journal has. With `unread`, it yields those that
   * restoring the journal from a backup has left to be read from the chain again.
   */
  async *positions(
    name: 'transaction' | 'unread',
    range: Pick<KeyRange, 'reverse' | 'limit'> = {},
  ): AsyncGenerator<Position> {
    const [prefix, digits] = [`${name}/${this.#group}/`, padded(0).length]
    for await (const [key, hash] of this.#journal.entries({ ...below(prefix), ...range }))
      yield {
        hash,
        block: Number(key.slice(prefix.length, -digits)),
        index: Number(key.slice(-digits)),
      }
  }

  setUnread(position: Position, isUnread: boolean): void {
    void this.#journal.write([
      [`unread/${this.#inChain(position)}`, isUnread ? position.hash : undefined],
    ])
  }

  /** Returns the highest block that this journal has scanned, or in which it knows a transaction of the service. */
  async lastSeenBlock(): Promise<number> {
    let last = 0
    for await (const { block } of this.positions('transaction', { reverse: true, limit: 1 }))
      last = block
    for await (const [, height] of this.#journal.entries(below(`counter/${this.#group}/scanned`)))
      last = Math.max(last, Number(height))
    return last
  }

  /**
   * Resets the journal's progress in reading the chain, so that the next scans for the service's transactions, for
   * invoice confirmations and for orders of transfers between groups start again after this block.
   */
  async rewindScans(block: number): Promise<void> {
    for (const name of ['scanned', 'confirmed/block/', 'orders/'])
      for await (const [key, last] of this.#journal.entries(
        below(`counter/${this.#group}/${name}`),
      ))
        if (Number(last) > block) void this.#journal.write([[key, String(block)]])
  }

  /** Stores an operation, and the position of its transaction if that has just reached a block. Resolves when the write is durable. */
  save(record: OperationRecord, position?: Position): Promise<void> {
    const { id, payload } = record
    const before = this.get(id)
    const isOver = isFinished(record)
    const kept = payload?.arguments && { arguments: payload.arguments }
    const stored = isOver ? { ...record, rule: undefined, payload: kept } : record
    const changes: Change[] = [
      ...this.#listed(record, before),
      ...this.lists.changesOf(record),
      [`list/${this.#place(record)}`, JSON.stringify(stored)],
    ]
    const isReplaced = before?.state === 'sent' && before.transaction !== record.transaction
    if (isReplaced && endsOnlyInBlock(before))
      this.setNote(`signed/${id}`, this.signedTransactionsOf(id).join())
    this.invoices.add(record, before)
    this.#count(before, -1n)
    this.#count(record, 1n)
    if (position !== undefined)
      changes.push([`transaction/${this.#inChain(position)}`, position.hash])
    if (isOver)
      changes.push(
        ...(position === undefined || record.block === undefined
          ? this.#ended(id)
          : [[`committed/${this.#inChain(position)}`, id] as const]),
      )
    this.#note(record)
    this.#ids.add(id)
    const saved = this.#journal.write(changes)
    const upload = before?.payload?.upload
    if (isOver)
      saved.then(
        () => this.#release(id, stored, upload),
        () => this.#release(id, undefined, undefined),
      )
    return saved
  }

  /**
   * For an operation that pays out a transfer between groups: returns the hashes of all payment transactions that this
   * journal has signed for it.
   */
  signedTransactionsOf(id: string): readonly string[] {
    const { transaction, ending } = this.get(id) ?? {}
    const earlier = this.note(`signed/${id}`)?.split(',').filter(Boolean) ?? []
    return transaction === undefined || ending !== undefined ? earlier : [...earlier, transaction]
  }

  /** Records in memory why an operation is waiting. That information is not worth a disk write. */
  noteProblem(id: string, problem: OperationRecord['problem']): void {
    const record = this.#unfinished.get(id)
    if (record !== undefined) this.#unfinished.set(id, { ...record, problem })
  }

  /** Whether the disk has the present record of this operation. */
  isDurable(record: OperationRecord): boolean {
    return !this.#journal.isPending(`list/${this.#place(record)}`)
  }

  /** Whether the journal is a copy or replaces a lost one, and so may lack transactions that the service has signed. */
  get isCopy(): boolean {
    return this.#journal.copyId !== undefined
  }

  get journalId(): string {
    return this.#journal.copyId ?? 'original'
  }

  /**
   * A journal that is a copy, or replaces a lost one, may not know all transactions that were signed before. Returns
   * the last block in which such an unknown transaction could still appear. `undefined` for an original journal, and
   * once the chain has passed that block.
   */
  unknownBytesUntil(height: number): number | undefined {
    if (!this.isCopy) return undefined
    const last = (Number(this.counter(`firstBlock/${this.journalId}`)) || height) + BLOCKS_AHEAD
    return height <= last ? last : undefined
  }

  /**
   * Whether this journal's predecessor may have seen this block, and reacted with a transaction that this journal does
   * not know, such as the payout of a transfer between groups. Always false for an original journal.
   */
  mayLackAnswerTo(block: number): boolean {
    return this.isCopy && block <= (Number(this.counter(`firstBlock/${this.journalId}`)) || block)
  }

  /**
   * In a journal that is a copy or replaces a lost one, records the first block with a transaction that this process
   * has signed. Any transaction that the journal does not know was signed before that block, which bounds when it
   * expires.
   */
  noteOwnBlock(block: number): void {
    const { copyId } = this.#journal
    if (copyId === undefined || this.#hasOwnBlock) return
    this.#hasOwnBlock = true
    if (this.counter(`firstBlock/${copyId}`) === 0n) this.setCounter(`firstBlock/${copyId}`, block)
  }

  /** Resolves when all that was saved is durable. */
  durable(): Promise<void> {
    return this.#journal.write([])
  }

  /** Calls the listener once, when the operation has a durable outcome. Returns a function that cancels this. */
  whenFinished(id: string, listener: Listener): () => void {
    const waiters = this.#waiters.getOrInsert(id, new Set()).add(listener)
    return () => void (waiters.delete(listener) && waiters.size === 0 && this.#waiters.delete(id))
  }

  /**
   * Yields operations with their sort keys from one of three listings. `list` is ordered by the time of the request, and
   * `committed` by the position of the transaction. `ended` has the operations that finished without a transaction, by the time of
   * the outcome.
   */
  async *list(
    name: 'list' | 'committed' | 'ended',
    { gt = '', lt = '~', ...range }: Partial<KeyRange>,
  ): AsyncGenerator<readonly [place: string, record: OperationRecord]> {
    const prefix = `${name}/${this.#group}/`
    for await (const [key, value] of this.#journal.entries({
      ...range,
      gt: prefix + gt,
      lt: prefix + lt,
    })) {
      const record = this.get(name === 'list' ? key.slice(prefix.length + padded(0).length) : value)
      if (record !== undefined) yield [key.slice(prefix.length), record]
    }
  }

  /** Reads a named number from the journal, such as a daily total or the last scanned block. A missing one is 0. */
  counter(name: string): bigint {
    return BigInt(this.#journal.get(`counter/${this.#group}/${name}`) ?? 0)
  }

  setCounter(name: string, value: bigint | number): void {
    void this.#journal.write([[`counter/${this.#group}/${name}`, String(value)]])
  }

  /** Reads a named text from the journal. Notes hold only what the service can work out again from the chain. */
  note(name: string): string | undefined {
    return this.#journal.get(`note/${this.#group}/${name}`)
  }

  setNote(name: string, text: string): void {
    void this.#journal.write([[`note/${this.#group}/${name}`, text]])
  }

  /** The sort key of the latest operation that has finished without a transaction. */
  get lastEnded(): number {
    return this.#endedMs
  }

  #count(record: OperationRecord | undefined, sign: bigint): void {
    if (record?.counted === undefined || (isFinished(record) && record.state !== 'succeeded'))
      return
    const { counter, units } = record.counted
    this.setCounter(counter, this.counter(counter) + sign * BigInt(units))
  }

  async *#allIds(): AsyncGenerator<readonly string[]> {
    const prefix = `time/${this.#group}/`
    for await (const keys of this.#journal.keys(below(prefix)))
      yield keys.map((key) => key.slice(prefix.length))
  }

  #place({ timeMs, id }: Pick<OperationRecord, 'timeMs' | 'id'>): string {
    return `${this.#group}/${padded(timeMs)}${id}`
  }

  #inChain({ block, index }: Position): string {
    return `${this.#group}/${padded(block)}${padded(index)}`
  }

  /** Returns the changes that keep the time index and the list of unfinished operations in step with a record. */
  #listed(record: OperationRecord, before: OperationRecord | undefined): readonly Change[] {
    const [{ id }, isOver] = [record, isFinished(record)]
    const unfinished: Change = [`unfinished/${this.#place(record)}`, isOver ? undefined : id]
    if (before?.timeMs === record.timeMs) return isOver || isFinished(before) ? [unfinished] : []
    const removals =
      before === undefined
        ? []
        : ['list', 'unfinished'].map((name): Change => [
            `${name}/${this.#place(before)}`,
            undefined,
          ])
    return [...removals, [`time/${this.#group}/${id}`, String(record.timeMs)], unfinished]
  }

  /**
   * Adds an operation to the listing of those that ended without a transaction. The sort key is a time instead of a
   * counter, so that a client's cursor stays valid if the journal is replaced.
   */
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

  #release(id: string, record: OperationRecord | undefined, upload: string | undefined): void {
    if (upload !== undefined) rmSync(upload, { force: true })
    for (const listener of this.#waiters.get(id) ?? []) listener(record)
    this.#waiters.delete(id)
  }
}
