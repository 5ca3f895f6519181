/**
 * Builds the answer that rejects an uploaded payment list as a possible duplicate, with the options that the user can
 * choose from. The API calls this answer `stop`.
 * @module
 */
import type { ListStop } from '../api/list-types.ts'
import type { Comparison, Conflict } from './comparison.ts'
import { shownEntry } from './entries.ts'
import type { History } from './history.ts'
import { listIdOf } from './listed-file.ts'
import { repeatedSerials } from './repetitions.ts'

const CONFLICTS_SHOWN = 20

export function rejectionOf(reason: ListStop['reason'], conflicts: readonly Conflict[]): ListStop {
  const shown = conflicts
    .slice(0, CONFLICTS_SHOWN)
    .map(({ kind, row, entry }) => ({ kind, line: row?.line, payment: shownEntry(entry) }))
  return { reason, doubts: shown, doubtCount: conflicts.length }
}

/**
 * Builds a rejection that asks the user whether the file is a new version of the payment list `list`, or a new list.
 * The conflicts in `first` are shown before the others.
 */
export async function sameOrNew(
  history: History,
  list: Comparison,
  first: readonly Conflict[],
): Promise<ListStop> {
  const { pairs, rewritten, kept, similar, missing, waiting } = list
  const shared = [...pairs, ...kept.pairs].map(([row, entry]): Conflict => ({
    kind: rewritten.get(row) ?? kept.rewritten.get(row) ?? 'equal',
    row,
    entry,
  }))
  const lacking = (shared.length + missing.length === 0 ? waiting : missing).map(
    (entry): Conflict => ({ kind: 'missing', entry }),
  )
  const conflicts = new Map<unknown, Conflict>()
  for (const conflict of [...first, ...similar, ...lacking, ...shared])
    if (!conflicts.has(conflict.row ?? conflict.entry))
      conflicts.set(conflict.row ?? conflict.entry, conflict)
  return {
    ...rejectionOf('sameOrNew', [...conflicts.values()]),
    continue: list.id,
    batch: await offeredName(history),
  }
}

/**
 * Returns an unused name for `--batch`, with which the user can declare exactly this file's rows to be new debts.
 * `undefined` if a row has the serial number of an earlier payment, because no name allows paying that again.
 */
export async function offeredName(history: History): Promise<string | undefined> {
  const { file, entries, nowMs } = history
  if (repeatedSerials(file.rows, entries).length > 0) return undefined
  const day = new Date(nowMs).toISOString().slice(0, 10)
  for (let count = 1; ; count++) {
    const name = `${day}-${file.contentDigest.slice(0, 4)}-${count}`
    if ((await history.find(listIdOf(name, file.account))) === undefined) return name
  }
}

/**
 * Whether the file's `--batch` name is one that an earlier rejection has offered for exactly these rows. By using it,
 * the user has declared them to be new debts.
 */
export const usesOfferedName = ({ file }: History): boolean =>
  new RegExp(String.raw`^\d{4}-\d\d-\d\d-${file.contentDigest.slice(0, 4)}-\d+$`).test(
    file.own.batch,
  )
