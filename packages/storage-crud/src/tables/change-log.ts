import type { ByteText } from '@bcos-ts/common'
import type { TableMeter } from '@bcos-ts/protocol/internal/ports'
import { FinishedTablesError, StaleSavepointError } from '../errors.ts'
import { type Cell, Use } from './cell.ts'
import { Row } from './row.ts'
import type { Touches } from './touches.ts'

/** The old value of one field before an update. */
interface Replacement {
  readonly type: 'update'
  readonly row: Row | Cell
  readonly field: string
  readonly old: ByteText | undefined
  /** Whether the same call has replaced another field before this one. */
  readonly isLater: boolean
}

type Change =
  | { readonly type: 'insert'; readonly row: Row }
  | Replacement
  | { readonly type: 'remove'; readonly row: Row }

const ANY_SAVEPOINT = Infinity

/** Information to revert the writes of the current transaction, latest call first. */
export class ChangeLog {
  /** Recorded accesses, if enabled. */
  touches: Touches | undefined
  /** Whether one row is in several places, or a committed row is among the new ones. Recorded changes cannot describe that. */
  hasSharedRows = false
  meter: TableMeter | undefined
  /** Number of rollbacks so far. */
  rollbacks = 0
  /** Whether the current accesses only add to a sum. */
  isSumming = false
  /** Position of the current transaction. */
  #position = 0
  /**
   * The changes of the current transaction; those from `#count` on are outdated. A new list for each transaction would cost more than its
   * changes.
   */
  readonly #changes: Change[] = []
  #count = 0
  /** The savepoint at the start of the current transaction. It is above those of all earlier transactions. */
  #first = 1
  /** The highest valid savepoint. */
  #highest = 1
  /** Whether the batch of the block has been made. */
  isFinished = false
  /** See `StateTables.skipArgumentChecks`. */
  checksArguments = true
  /** Whether the tables serve a program, and so behave exactly. Contracts get the oddities of 2.x instead: see `StateTables.skipConditionChecks`. */
  servesProgram = true

  assertUnfinished(): void {
    if (this.isFinished) throw new FinishedTablesError()
  }

  /** Records that the current transaction has used a cell. `use` is a bit of {@link Use}. */
  used(cell: Cell, use: number): void {
    if (cell.use === 0 || use === Use.written) cell.user = this.#position
    cell.use |= this.isSumming ? Use.summed : use
  }

  inserted(row: Row): void {
    this.#changes[this.#count++] = { type: 'insert', row }
  }

  replaced(change: Replacement): void {
    this.#changes[this.#count++] = change
  }

  removed(row: Row): void {
    this.#changes[this.#count++] = { type: 'remove', row }
  }

  savepoint(): number {
    const savepoint = this.#first + this.#count
    if (savepoint > this.#highest) this.#highest = savepoint
    return savepoint
  }

  clear(): void {
    this.#count = 0
    this.#position += 1
    this.#first += this.#changes.length + 1
    this.#highest = this.#first
  }

  /**
   * Reverts a transaction. As in C++ nodes, some effects remain (protocol/state §2): the table stays flagged as written, and a committed
   * row stays listed as changed, although with its old values. For contracts, a previously missing field becomes empty text.
   */
  rollback(savepoint: number): void {
    this.assertUnfinished()
    const count = this.#returnTo(savepoint)
    this.rollbacks += 1
    while (this.#count > count) {
      const start = this.#startOfLastCall()
      for (let at = start; at < this.#count; at++) undo(this.#changes[at]!, this.servesProgram)
      this.#count = start
    }
  }

  /** Discards the later savepoints, and returns the number of changes that stay. */
  #returnTo(savepoint: number): number {
    if (savepoint === 0) {
      // Any savepoint stays valid after this. A refused creation reverts the whole transaction, and the frames around it still use their
      // savepoints.
      this.#highest = ANY_SAVEPOINT
      return 0
    }
    if (!Number.isInteger(savepoint) || savepoint < this.#first || savepoint > this.#highest) {
      throw new StaleSavepointError()
    }
    if (this.#highest !== ANY_SAVEPOINT) this.#highest = savepoint
    return savepoint - this.#first
  }

  /**
   * The position of the first change of the last call. A rollback restores the old values of one call in the order in which they were
   * replaced. That order matters when one row is in several places: the value restored last remains.
   */
  #startOfLastCall(): number {
    let start = this.#count - 1
    for (let change = this.#changes[start]; change?.type === 'update' && change.isLater;) {
      start -= 1
      change = this.#changes[start]
    }
    return start
  }
}

function undo(change: Change, isExact: boolean): void {
  switch (change.type) {
    case 'insert':
      change.row.isDiscarded = true
      break
    case 'update':
      if (isExact && change.row instanceof Row) change.row.revert(change.field, change.old)
      else change.row.write(change.field, change.old ?? '')
      break
    case 'remove':
      change.row.isRemoved = false
      break
  }
}
