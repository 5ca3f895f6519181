import { isUserTable } from '@bcos-ts/protocol/internal'
import {
  type Entry,
  type NativeContext,
  type NativeOutcome,
  NOT_AUTHORIZED,
  type StateTables,
} from '@bcos-ts/protocol/internal/ports'
import { NOTE_OWN_TABLE } from '../contracts/rows.ts'
import { createAttachment } from '../framework/attachment.ts'
import { isFatal } from '../framework/refusal.ts'
import { Mistake } from './mistake.ts'

const WRITES = new Set(['create', 'insert', 'update', 'updateField', 'remove', 'rollback', 'undo'])
const OF_THE_NODE = new Set([
  'finish',
  'endTransaction',
  'reportTo',
  'putAll',
  'reserveIds',
  'skipArgumentChecks',
])

const isEntry = (value: unknown): value is Entry => typeof Object(value).set === 'function'

const guardOf = createAttachment<TableGuard>()

/** Stands between custom contracts and the tables of one block, so that a mistake affects only its own call. */
export class TableGuard {
  /** The tables as custom contracts get them. */
  readonly tables: StateTables
  onSharedTable: NativeContext['onSharedTable']
  /** The contract and the function that run. */
  place: string | undefined
  readonly #inner: StateTables
  readonly #opened = new WeakMap<object, object>()
  /** The savepoint at the start of the current call; `undefined` between calls. */
  #start: number | undefined
  #failure: Error | undefined

  private constructor(inner: StateTables) {
    this.#inner = inner
    this.tables = this.#guard(inner)
  }

  static of(tables: StateTables): TableGuard {
    return guardOf(tables, () => new TableGuard(tables))
  }

  get isInCall(): boolean {
    return this.#start !== undefined
  }

  /** Runs a call. A failure of the storage is thrown even if the contract has caught it. */
  during(call: () => NativeOutcome): NativeOutcome {
    this.#start = this.#inner.savepoint()
    try {
      const outcome = call()
      if (this.#failure !== undefined) throw this.#failure
      return outcome
    } finally {
      this.#start = undefined
      this.place = undefined
      this.#failure = undefined
    }
  }

  #guard<T extends object>(target: T): T {
    return new Proxy(target, {
      get: (_, name) => {
        if (name === NOTE_OWN_TABLE) return (table: unknown) => this.#noteState(table)
        const member: unknown = Reflect.get(target, name)
        if (typeof member !== 'function' || typeof name !== 'string') return member
        return (...args: unknown[]) => {
          if (WRITES.has(name)) this.#noteState(Object(name === 'create' ? args[0] : target).name)
          return this.#invoke(name, args, () => member.apply(target, args))
        }
      },
    })
  }

  /** Reports that the running contract keeps state in a table of users. One that only reads such a table has no state in it, and is not reported. */
  #noteState(table: unknown): void {
    if (this.place !== undefined && typeof table === 'string' && isUserTable(table))
      this.onSharedTable?.(this.place, table)
  }

  #invoke(name: string, [first, second]: readonly unknown[], run: () => unknown): unknown {
    if (OF_THE_NODE.has(name)) throw new Mistake(`called ${name}, which only the node may call`)
    // A write from a promise or a timer comes after the state root. An exception there would end the process.
    if (!this.isInCall && WRITES.has(name)) return NOT_AUTHORIZED
    if ((name === 'rollback' || name === 'undo') && Number(first) < this.#start!) {
      throw new Mistake('rolled back to a savepoint from before its call')
    }
    try {
      return this.#guardResult(name, run(), second)
    } catch (error) {
      if (this.isInCall && error instanceof Error && isFatal(error)) this.#failure ??= error
      throw error
    }
  }

  #guardResult(name: string, result: unknown, second: unknown): unknown {
    if (name === 'insert') this.#guardRow(second)
    if (name === 'select' || name === 'first')
      for (const row of [result].flat()) this.#guardRow(row)
    return name === 'open' && typeof result === 'object' && result !== null
      ? this.#table(result)
      : result
  }

  /**
   * Guards a row that is in a table: setting it changes the state, also after the state root. Tables know rows by their identity, so the
   * row itself gets the guard.
   */
  #guardRow(row: unknown): void {
    if (!isEntry(row)) return
    const methods: Entry = Object.getPrototypeOf(row)
    if (!isEntry(methods)) return
    row.set = (field, value) => {
      if (this.isInCall) methods.set.call(row, field, value)
    }
  }

  #table(table: object): object {
    let guarded = this.#opened.get(table)
    if (guarded === undefined) this.#opened.set(table, (guarded = this.#guard(table)))
    return guarded
  }
}
