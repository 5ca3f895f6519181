/**
 * Finds the rows that repeat a payment outside their list.
 * @module
 */
import type { Terms } from '../api/types.ts'
import type { Comparison, Doubt } from './comparison.ts'
import { type Entry, isFormer, isSingle, SAME_DAY_MS, traitsOf } from './entries.ts'
import type { History } from './history.ts'
import { comparable, isLasting } from './keys.ts'
import type { Row } from './listed-file.ts'

interface Options {
  /** Whether this entry counts although the row has another serial number. */
  readonly isRenumbered?: (entry: Entry) => boolean
  /** Release 0.2.0 may have paid a row as one of these entries, from other columns. */
  readonly misread?: readonly Entry[]
}

/** Each name leads to its latest entry. */
const latestBy = (entries: readonly Entry[], nameOf: (entry: Entry) => string) =>
  new Map(entries.toSorted((a, b) => a.timeMs - b.timeMs).map((entry) => [nameOf(entry), entry]))

/** A payment keeps its serial number in every list. */
export function repeatedSerials(rows: readonly Row[], entries: readonly Entry[]): readonly Doubt[] {
  const bySerial = latestBy(entries, ({ terms }) => terms.list?.serial ?? '')
  return rows.flatMap((row) => {
    const entry = isLasting(row.serial) ? bySerial.get(row.serial) : undefined
    return entry === undefined ? [] : { kind: 'serial', row, entry }
  })
}

const textOf = ({ to, amount, reference }: Terms): string =>
  [to, amount, comparable(reference)].join()

/** The rows with the receiver, the amount, the asset and the reference of an entry. Two serial numbers make two debts. */
export function repeatedPayments(
  rows: readonly Row[],
  entries: readonly Entry[],
  history: History,
  { isRenumbered = () => false, misread = [] }: Options = {},
): readonly Doubt[] {
  const byDebt = (isWanted: (entry: Entry) => boolean) =>
    latestBy(entries.filter(isWanted), ({ debt }) => debt)
  const all = byDebt(() => true)
  const unnumbered = byDebt((entry) => !isLasting(entry.terms.list?.serial) || isRenumbered(entry))
  const former = byDebt(isFormer)
  const singles = byDebt(isSingle)
  const byReading = latestBy(misread.filter(isFormer), ({ terms }) => textOf(terms))
  const paidRightly = new Set(history.entries.map(({ debt }) => debt))
  return rows.flatMap((row) => {
    const under = (reference: string, found: ReadonlyMap<string, Entry>) =>
      found.size === 0
        ? undefined
        : found.get(traitsOf({ ...row.request, asset: row.asset.name, reference }).debt)
    const equal =
      (isLasting(row.serial) ? unnumbered : all).get(row.debt) ??
      under(row.formerReference, former) ??
      (row.invoice === '' ? undefined : under(row.invoice, singles))
    if (equal !== undefined) return { kind: 'equal', row, entry: equal }
    const readings = paidRightly.has(row.debt) ? [] : row.formerReadings
    const [entry] = readings.flatMap((reading) => byReading.get(textOf(reading)) ?? [])
    return entry === undefined ? [] : { kind: 'similar', row, entry }
  })
}

/** The entries that are no row of the file. One of 0.2.0 can belong to the same list. */
export function unpaired({ entries }: History, { pairs }: Comparison): readonly Entry[] {
  const keys = new Set(Array.from(pairs.values(), ({ key }) => key))
  return entries.filter(({ key }) => !keys.has(key))
}

/** No choice pays these open rows: they repeat a serial number, or the user has already taken the other choice for this file. */
export function finalDoubts(history: History, list: Comparison): readonly Doubt[] {
  const { file, nowMs } = history
  const isOtherChoice = ({ terms: { list: place }, timeMs }: Entry): boolean =>
    place?.file === file.name &&
    place.edition === file.edition &&
    (file.continued !== undefined || (place.isChosen === true && nowMs - timeMs < SAME_DAY_MS))
  const replaced = new Set<unknown>(list.earlierBatches.map(({ id }) => id))
  const staying = [...history.entries, ...list.payments].filter(
    ({ operation, terms }) => operation !== undefined || !replaced.has(terms.list?.batchId),
  )
  const chosen = list.accepted === undefined ? history.outside(list).filter(isOtherChoice) : []
  return [...repeatedSerials(list.open, staying), ...repeatedPayments(list.open, chosen, history)]
}
