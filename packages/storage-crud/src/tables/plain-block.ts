/**
 * The block of a program: tables of plain objects, steps that fail as a whole, a hash of the changes, and the commit.
 * @module
 */
import { assert, toHex } from '@bcos-ts/common'
import { catchRejection, InvalidArgumentError } from '@bcos-ts/common/internal'
import { isOrdinaryField } from '@bcos-ts/protocol/internal/conditions'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { StaleSavepointError } from '../errors.ts'
import { type BlockTables, openBlockTables } from './block-tables.ts'
import {
  decodeText,
  encodeText,
  ObjectTable,
  type PlainTable,
  type PlainTableDefinition,
} from './plain-table.ts'
import { ProgramTable } from './program-table.ts'

/** What a block reads and writes, and how it hashes its changes. */
export interface PlainBlockInit {
  /** A started storage. */
  readonly storage: TableStorage
  /** A hash function, such as `keccak256` or `sm3` of `@bcos-ts/crypto`. */
  readonly hash: (message: Uint8Array) => Uint8Array
}

/** The changes that one commit writes. A block that is never committed changes nothing, so it also serves as a reader. */
export interface PlainBlock {
  /** The number that the commit gives the block. The first is 0. */
  readonly number: number
  /** Opens a table, and creates it if it does not exist. Throws if it exists with other fields. */
  table<TKey extends string, TField extends string>(
    definition: PlainTableDefinition<TKey, TField>,
  ): PlainTable<TKey, TField>
  /** Runs a synchronous function. If that throws, its writes are undone and the error is passed on. Steps can be nested. */
  step<T>(run: () => T): T
  /** A point to return to. It is valid in this block, until a rollback to an earlier one. */
  savepoint(): number
  /** Undoes all writes since a savepoint. */
  rollback(savepoint: number): void
  /** The hash of the net changes, as hex digits. It is equal in replicas that change the same rows in the same way. */
  hash(): string
  /** Writes all changes at once, durably. Throws `STORAGE_BLOCK_GAP` if another commit came first. */
  commit(): Promise<void>
}

/** Begins the block after the last one of a storage. */
export function beginBlock(init: PlainBlockInit): PlainBlock {
  if (typeof init?.storage?.commit !== 'function' || typeof init.hash !== 'function')
    throw new InvalidArgumentError('the argument of beginBlock', 'must be { storage, hash }')
  const { storage, hash } = init
  const tables = openBlockTables({ storage, hash })
  const number = tables.parentNumber + 1
  const commit = async (): Promise<void> => storage.commit(tables.finish(number))
  /** The savepoint of each running step. */
  const steps: number[] = []
  return {
    number,
    table: (definition) =>
      new ObjectTable(openOrCreate(tables, definition), { storage, reads: tables.reads }),
    step(run) {
      steps.push(tables.savepoint())
      try {
        return runStep(tables, run)
      } finally {
        steps.pop()
      }
    },
    savepoint: () => tables.savepoint(),
    rollback(savepoint) {
      // Refuses 0, which the underlying tables would read as the start of the block. Also refuses a savepoint from before the running step,
      // because the step could not bring the undone writes back when it fails.
      if (savepoint === 0 || savepoint < (steps.at(-1) ?? 0)) throw new StaleSavepointError()
      tables.rollback(savepoint)
    },
    hash: () => toHex(tables.changeHash()),
    commit() {
      // This throws at once, because a rejection would not fail the step, which cannot await it.
      if (steps.length > 0)
        throw new InvalidArgumentError('a step', 'must not commit its block; commit after the step')
      return commit()
    },
  }
}

function runStep<T>(tables: BlockTables, run: () => T): T {
  if (typeof run !== 'function' || Object(run)[Symbol.toStringTag] === 'AsyncFunction')
    throw notSynchronous()
  const savepoint = tables.savepoint()
  try {
    const result = run()
    if (!(result instanceof Promise)) return result
    catchRejection(result, () => {})
    throw notSynchronous()
  } catch (error) {
    tables.rollback(savepoint)
    throw error
  }
}

/** The error for a step that is asynchronous, whose writes after an `await` would lie outside of the step. */
const notSynchronous = (): InvalidArgumentError =>
  new InvalidArgumentError(
    'a step',
    'must be a synchronous function; await what it needs before it',
  )

function openOrCreate(tables: BlockTables, given: PlainTableDefinition): ProgramTable {
  const definition = encodeDefinition(given)
  if (tables.open(definition.name) === undefined) tables.create(definition)
  const table = tables.open(definition.name)
  assert(table instanceof ProgramTable, 'a table that a program has created can be opened')
  if (fieldsOf(table) === fieldsOf(definition)) return table
  throw new InvalidArgumentError(
    `the table ${given.name}`,
    `exists with the fields ${decodeText(fieldsOf(table))}, and cannot change them; use these, or copy its rows into a table of another name`,
  )
}

const fieldsOf = ({ keyField, valueFields }: PlainTableDefinition): string =>
  [`${keyField} (key)`, ...valueFields.toSorted()].join(', ')

function encodeDefinition(given: PlainTableDefinition): PlainTableDefinition {
  if (!Array.isArray(given?.valueFields) || given.valueFields.length === 0)
    throw new InvalidArgumentError('valueFields', 'must be a list with at least one name')
  const name = encodeText(given.name, 'the name of a table')
  if (name === '' || name.startsWith('_'))
    throw new InvalidArgumentError('the name of a table', 'must not be empty, or begin with _')
  const keyField = encodeText(given.keyField, 'keyField')
  const valueFields = given.valueFields.map((field) => encodeText(field, 'a field name'))
  const all = [keyField, ...valueFields]
  for (const [index, field] of all.entries()) {
    if (isOrdinaryField(field) && !field.includes(',') && all.indexOf(field) === index) continue
    throw new InvalidArgumentError(
      `the field name "${decodeText(field)}"`,
      'must occur once, and must not be empty, contain a comma, or begin or end with _',
    )
  }
  return { name, keyField, valueFields }
}
