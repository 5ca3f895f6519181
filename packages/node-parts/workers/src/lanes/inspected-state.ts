import { isBcosError } from '@bcos-ts/common'
import {
  inspect,
  type Inspection,
  type InspectionResult,
  type InspectionSource,
  type WorldComponents,
} from '@bcos-ts/executor/internal'
import type { Deadline, TableStorage } from '@bcos-ts/protocol/ports'
import { createBlockTables } from '@bcos-ts/storage-crud'
import type { HistoryReader } from '@bcos-ts/storage-crud/history'

/** What executes the transactions of a chain, and its latest rows. */
export interface InspectedState {
  readonly world: WorldComponents
  /** Hash function of state roots. */
  readonly stateHash: (message: Uint8Array) => Uint8Array
  /** Without the members of `withHistory`, only the latest state is known. */
  readonly storage: Pick<TableStorage, 'select'> & {
    oldestBlock?(): number
    readonly history?: OldRows | undefined
    /** The block of its rows, if no commit can change them. That state needs no history. */
    readonly latest?: number
  }
}

/** Gives the rows after earlier blocks. A `HistoryReader` is one. */
export type OldRows = Pick<HistoryReader, 'at'>

export function sourceOf(
  { world, stateHash: hash, storage }: InspectedState,
  deadline?: Deadline,
): InspectionSource {
  return {
    world,
    deadline,
    rowsAt: (block) => {
      const history = block === storage.latest ? undefined : storage.history
      return history?.at(block, storage, () => deadline?.check()) ?? storage
    },
    tablesOn: (rows, parentNumber) =>
      createBlockTables({ storage: rows, parentNumber, hash, rules: world.rules }),
  }
}

/** Errors of the deadline are rethrown, also those between two reads of the history, which tables wrap. */
export function inspectUntil(job: Inspection, source: InspectionSource): InspectionResult {
  try {
    return inspect(job, source)
  } catch (error) {
    if (isBcosError(error, 'STORAGE_READ_FAILED')) source.deadline?.check()
    throw error
  }
}
