import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import type { Address, LogEntry } from '@bcos-ts/protocol'
import type { ExecutionNote } from '@bcos-ts/protocol/internal/contracts'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'

export interface Mark {
  /** The savepoint of the tables. */
  readonly savepoint: number
  readonly hasUndoneWrites: boolean
  readonly logs: number
  readonly notes: number
  readonly destroyed: number
  readonly refund: number
}

const NOTHING: ReadonlySet<Address> = new Set()

/** The effects of a transaction other than rows: logs, refunds and destroyed contracts. A failed frame reverts its own. */
export class Substate {
  readonly logs: LogEntry[] = []
  /**
   * Whether a refused contract creation has undone earlier writes of the transaction, as it does in
   * 2.x. Reset when a frame that began before those writes fails, because that would have undone
   * them anyway. Sealers refuse such a transaction, and the search index marks it.
   */
  hasUndoneWrites = false
  #notes: ExecutionNote[] | undefined
  readonly #destroyed: Address[] = []
  #refund = 0
  /**
   * The savepoint of the tables at the start of the transaction. Set when a refused contract
   * creation rolls the tables back to there.
   */
  #start = 0

  get refund(): number {
    return this.#refund
  }

  get destroyed(): ReadonlySet<Address> {
    return this.#destroyed.length === 0 ? NOTHING : new Set(this.#destroyed)
  }

  get notes(): readonly ExecutionNote[] | undefined {
    return this.hasUndoneWrites ? [['undone']] : this.#notes
  }

  note(note: ExecutionNote | undefined): void {
    if (note !== undefined) (this.#notes ??= []).push(note)
  }

  addRefund(gas: number): void {
    this.#refund += gas
  }

  destroy(address: Address): void {
    this.#destroyed.push(address)
  }

  /**
   * Records that a refused contract creation has rolled the tables back, from the savepoint `from`
   * to `start`, which is the start of the transaction.
   */
  noteRollback(from: number, start: number): void {
    this.hasUndoneWrites ||= from > start
    this.#start = start
    // Blanks the logs of the encrypted (hidden) payments that were just undone, because such a log
    // serves as proof of payment. The entries stay in the list, because the running frames have
    // recorded its length.
    for (const [at, { address, topics }] of this.logs.entries())
      if (address === HIDDEN_ASSET_ADDRESS && topics.length === 1)
        this.logs[at] = { address, topics: [], data: EMPTY_BYTES }
  }

  mark(savepoint: number): Mark {
    const notes = this.#notes?.length ?? 0
    return {
      savepoint,
      hasUndoneWrites: this.hasUndoneWrites,
      logs: this.logs.length,
      notes,
      destroyed: this.#destroyed.length,
      refund: this.#refund,
    }
  }

  undoTo(mark: Mark): void {
    if (mark.savepoint === this.#start) this.hasUndoneWrites = mark.hasUndoneWrites
    this.logs.length = mark.logs
    if (this.#notes !== undefined) this.#notes.length = mark.notes
    this.#destroyed.length = mark.destroyed
    this.#refund = mark.refund
  }
}
