import type { ByteText } from '@bcos-ts/common'
import type { TableMeter } from '@bcos-ts/protocol/ports'
import type { Row } from './row.ts'
import type { Touches } from './touches.ts'

/** The old value of one field before an update. */
interface Replacement {
  readonly type: 'update'
  readonly row: Row
  readonly field: string
  readonly old: ByteText | undefined
  /** Another field that the same call replaced. */
  readonly isLater: boolean
}

type Change =
  | { readonly type: 'insert'; readonly row: Row }
  | Replacement
  | { readonly type: 'remove'; readonly row: Row }

/** Information to revert the writes of the current transaction, latest call first. */
export class ChangeLog {
  /** Recorded accesses, if enabled. */
  touches: Touches | undefined
  /** One row is in several places, or a committed row is among the new ones. Recorded changes cannot describe that. */
  hasSharedRows = false
  meter: TableMeter | undefined
  #changes: Change[] = []

  inserted(row: Row): void {
    this.#changes.push({ type: 'insert', row })
  }

  replaced(change: Replacement): void {
    this.#changes.push(change)
  }

  removed(row: Row): void {
    this.#changes.push({ type: 'remove', row })
  }

  savepoint(): number {
    return this.#changes.length
  }

  clear(): void {
    if (this.#changes.length > 0) this.#changes = []
  }

  /**
   * Reverts a transaction. As in C++ nodes, some effects remain (protocol/state §2): the flag of the table, and a changed
   * committed row among the changed ones with its old values. A previously missing field becomes empty text.
   */
  rollback(savepoint: number): void {
    while (this.#changes.length > savepoint) {
      const start = this.#startOfLastCall()
      for (const change of this.#changes.splice(start)) undo(change)
    }
  }

  /**
   * Restores old values in the order in which they were replaced. The order matters when one row is in several places:
   * the value restored last remains.
   */
  #startOfLastCall(): number {
    let start = this.#changes.length - 1
    for (let change = this.#changes[start]; change?.type === 'update' && change.isLater;) {
      start -= 1
      change = this.#changes[start]
    }
    return start
  }
}

function undo(change: Change): void {
  switch (change.type) {
    case 'insert':
      change.row.isDiscarded = true
      break
    case 'update':
      change.row.write(change.field, change.old ?? '')
      break
    case 'remove':
      change.row.isRemoved = false
      break
  }
}
