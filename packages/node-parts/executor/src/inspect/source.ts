import { assert, type ByteText, fromHex } from '@bcos-ts/common'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { Deadline, StoredRow, TableStorage, TrackedTables } from '@bcos-ts/protocol/ports'
import { openWorld, type WorldComponents } from '../open-world.ts'
import type { SeenHeader, World } from '../world.ts'

export type Rows = Pick<TableStorage, 'select'>

/**
 * What is needed to read, simulate or trace on past states: the components that execute
 * transactions, and the rows of the chain at any known block.
 */
export interface InspectionSource {
  readonly world: WorldComponents
  /** The state after a block, including the hashes of all blocks up to that one. */
  readonly rowsAt: (block: number) => Rows
  readonly tablesOn: (rows: Rows, parentNumber: number) => TrackedTables
  /**
   * Limits the time of one read, simulation or trace. The errors that the deadline throws reach the
   * caller.
   */
  readonly deadline?: Deadline | undefined
}

/** An execution environment whose tables can record which rows are read and written. */
export type TrackedWorld = World & { readonly tables: TrackedTables }

/**
 * Returns a function that opens a fresh execution environment on the state after `block`. Most inspections need
 * only one. All later ones share a row cache.
 */
export function worldsAfter(
  source: InspectionSource,
  block: number,
  header: SeenHeader,
  isHidden: (table: string, key: ByteText) => boolean = () => false,
): () => TrackedWorld {
  const stored = source.rowsAt(block)
  let opened = 0
  const known = new Map<string, Map<ByteText, readonly StoredRow[]>>()
  const select: Rows['select'] = (table, key) => {
    if (isHidden(table, key)) return []
    if (opened < 2) return stored.select(table, key)
    let ofTable = known.get(table)
    if (ofTable === undefined) known.set(table, (ofTable = new Map()))
    let rows = ofTable.get(key)
    if (rows === undefined) ofTable.set(key, (rows = stored.select(table, key)))
    return rows
  }
  const hashOf = (number: number): Uint8Array | undefined => {
    const hash = select(SystemTableName.numberToHash, String(number))[0]?.fields.get('value')
    return hash === undefined ? undefined : fromHex(hash)
  }
  const parentHash = hashOf(block)
  assert(parentHash !== undefined, 'a block with a known state has a hash')
  return () => {
    opened += 1
    const tables = source.tablesOn({ select }, block)
    const world = openWorld(source.world, { header, tables, parentHash, hashOf })
    return { ...world, tables, deadline: source.deadline }
  }
}

/** Whether a key of an account's table is a storage slot. The keys of slots are decimal numbers. */
export const isSlot = (key: ByteText): boolean => /^\d+$/.test(key)
