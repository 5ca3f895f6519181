/**
 * Finds the rows that repeat a payment outside their list.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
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

const invoiceOf = (money: string, invoice = ''): string => `${money} ${comparable(invoice)}`

/** The rows with the receiver, the amount, the asset and the reference of an entry. Two serial numbers, or two invoices, make two debts. */
export function repeatedPayments(
  rows: readonly Row[],
  entries: readonly Entry[],
  history: History,
  { isRenumbered = () => false, misread = [] }: Options = {},
): readonly Doubt[] {
  const byDebt = groupBy(
    entries.toSorted((a, b) => b.timeMs - a.timeMs),
    ({ debt }) => debt,
  )
  const byInvoice = latestBy(entries, ({ money, terms }) => invoiceOf(money, terms.list?.invoice))
  const byReading = latestBy(misread.filter(isFormer), ({ terms }) => textOf(terms))
  const paidRightly = new Set(history.entries.map(({ debt }) => debt))
  /** Equal rows ask the same question, and a file can have thousands of them. */
  const answers = new Map<string, Entry | undefined>()
  const find = (
    debt: string,
    question: string,
    fits: (entry: Entry) => boolean,
  ): Entry | undefined => {
    const name = `${question} ${debt}`
    if (!answers.has(name)) answers.set(name, byDebt.get(debt)?.find(fits))
    return answers.get(name)
  }
  const equalTo = (row: Row): Entry | undefined => {
    const hasSerial = isLasting(row.serial)
    const hasInvoice = row.invoice !== ''
    const debtWith = (reference: string): string =>
      traitsOf({ ...row.request, asset: row.asset.name, reference }).debt
    const mayBeSame = (entry: Entry): boolean =>
      !(hasSerial && isLasting(entry.terms.list?.serial) && !isRenumbered(entry)) &&
      !(hasInvoice && entry.terms.list?.invoice)
    const ofInvoice = () =>
      byInvoice.get(invoiceOf(row.money, row.invoice)) ??
      find(debtWith(row.invoice), 'single', isSingle)
    return (
      find(row.debt, `${hasSerial} ${hasInvoice}`, mayBeSame) ??
      find(
        row.formerReference === (row.request.reference ?? '')
          ? row.debt
          : debtWith(row.formerReference),
        'former',
        isFormer,
      ) ??
      (hasInvoice ? ofInvoice() : undefined)
    )
  }
  return (entries.length + misread.length === 0 ? [] : rows).flatMap((row) => {
    const equal = equalTo(row)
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
