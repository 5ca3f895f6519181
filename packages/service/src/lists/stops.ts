/**
 * Builds the answer that rejects a file, with the options that its user can choose from. The API calls this answer `stop`.
 * @module
 */
import type { ListStop } from '../api/list-types.ts'
import type { Comparison, Doubt } from './comparison.ts'
import { shownEntry } from './entries.ts'
import type { History } from './history.ts'
import { listIdOf } from './listed-file.ts'
import { repeatedSerials } from './repetitions.ts'

const DOUBTS_SHOWN = 20

export function stopOf(reason: ListStop['reason'], doubts: readonly Doubt[]): ListStop {
  const shown = doubts
    .slice(0, DOUBTS_SHOWN)
    .map(({ kind, row, entry }) => ({ kind, line: row?.line, payment: shownEntry(entry) }))
  return { reason, doubts: shown, doubtCount: doubts.length }
}

/** Builds a rejection that offers to continue `list` or to begin a new list. The conflicts in `first` are shown before the others. */
export async function sameOrNew(
  history: History,
  list: Comparison,
  first: readonly Doubt[],
): Promise<ListStop> {
  const { pairs, rewritten, kept, similar, missing, waiting } = list
  const shared = [...pairs, ...kept.pairs].map(([row, entry]): Doubt => ({
    kind: rewritten.has(row) || kept.rewritten.has(row) ? 'rewritten' : 'equal',
    row,
    entry,
  }))
  const lacking = (shared.length + missing.length === 0 ? waiting : missing).map(
    (entry): Doubt => ({ kind: 'missing', entry }),
  )
  const doubts = new Map<unknown, Doubt>()
  for (const doubt of [...first, ...similar, ...lacking, ...shared])
    if (!doubts.has(doubt.row ?? doubt.entry)) doubts.set(doubt.row ?? doubt.entry, doubt)
  return {
    ...stopOf('sameOrNew', [...doubts.values()]),
    continue: list.id,
    batch: await freeName(history),
  }
}

/**
 * Returns an unused list name with which the user can declare exactly these rows to be new debts. `undefined` if a row has the
 * serial number of a payment, which no name overrides.
 */
export async function freeName(history: History): Promise<string | undefined> {
  const { file, entries, nowMs } = history
  if (repeatedSerials(file.rows, entries).length > 0) return undefined
  const day = new Date(nowMs).toISOString().slice(0, 10)
  for (let count = 1; ; count++) {
    const name = `${day}-${file.edition.slice(0, 4)}-${count}`
    if ((await history.find(listIdOf(name, file.account))) === undefined) return name
  }
}

/** Whether the user has taken the name that {@link freeName} has offered for these rows. */
export const isDeclaredNew = ({ file }: History): boolean =>
  new RegExp(String.raw`^\d{4}-\d\d-\d\d-${file.edition.slice(0, 4)}-\d+$`).test(file.own.batch)
