import type { TableStorage } from '@bcos-ts/protocol/ports'

/** A storage of a chain that is only read. */
export function readOnlyStorage(
  view: Pick<TableStorage, 'select' | 'committedBlock'>,
): TableStorage {
  return {
    start: () => {},
    stop: () => {},
    select: (table, key) => view.select(table, key),
    committedBlock: () => view.committedBlock(),
    commit: () => Promise.reject(new Error('a view cannot be changed')),
    scan: () => {
      throw new Error('a view cannot be scanned')
    },
  }
}
