import type { RowsDelta, StoredRow } from '@bcos-ts/protocol/internal/ports'

/** Whether all ids ascend, so that no sorting is needed. */
export function isAscending(rows: readonly StoredRow[], from = -1): boolean {
  return rows.every((row, index) => row.id > (rows[index - 1]?.id ?? from))
}

/** The rows of a key after a block; `undefined` when they have to be sorted, which a delta cannot express. */
export function withDelta(
  rows: readonly StoredRow[],
  { changed, added }: RowsDelta,
  blockNumber: number,
): readonly StoredRow[] | undefined {
  const kept =
    changed.size === 0
      ? rows
      : rows.map(
          ({ id, isRemoved, fields }, index) =>
            changed.get(index) ?? { id, blockNumber, isRemoved, fields },
        )
  const all = added.length === 0 ? kept : [...kept, ...added]
  return isAscending(all) ? all : undefined
}
