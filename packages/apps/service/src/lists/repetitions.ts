/**
 * Finds the rows of an uploaded payment list that repeat a payment which is not part of that list.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import { comparable, isStableSerial } from '../store/list-rows.ts'
import type { Comparison, Conflict } from './comparison.ts'
import { type Entry, isSingle, SAME_DAY_MS, traitsOf } from './entries.ts'
import { garbledPaymentFinder } from './garbled.ts'
import type { History } from './history.ts'
import { isLegacyPayment } from './legacy/keys.ts'
import { legacyDebtOf, misreadPaymentFinder } from './legacy/matching.ts'
import type { Row } from './listed-file.ts'

interface Options {
  /** Tells whether a row can repeat this earlier payment even though the two have different serial numbers. */
  readonly isRenumbered?: (entry: Entry) => boolean
  /**
   * Earlier payments to search for a legacy payment for the same row, but from other columns of the file
   * than are read today.
   */
  readonly misread?: readonly Entry[]
}

/** Groups earlier payments by `nameOf`, and keeps only the latest of each group. */
const latestBy = (entries: readonly Entry[], nameOf: (entry: Entry) => string) =>
  new Map(entries.toSorted((a, b) => a.timeMs - b.timeMs).map((entry) => [nameOf(entry), entry]))

/**
 * Finds the rows whose unique serial number an earlier payment or waiting row already has. A serial number is paid only
 * once, across all payment lists.
 */
export function repeatedSerials(
  rows: readonly Row[],
  entries: readonly Entry[],
): readonly Conflict[] {
  const bySerial = latestBy(entries, ({ terms }) => terms.list?.serial ?? '')
  return rows.flatMap((row) => {
    const [entry] = [row.serial, row.unformatted?.serial ?? '']
      .filter(isStableSerial)
      .flatMap((serial) => bySerial.get(serial) ?? [])
    return entry === undefined ? [] : { kind: 'serial', row, entry }
  })
}

const invoiceOf = (money: string, invoice = ''): string => `${money} ${comparable(invoice)}`

/**
 * Finds the rows of a payment list that have the same receiver, amount, asset and reference as one of the earlier
 * payments in `entries`, also if one reference was read in a wrong encoding. Different serial numbers or different invoices make them different debts.
 */
export function repeatedPayments(
  rows: readonly Row[],
  entries: readonly Entry[],
  history: History,
  { isRenumbered = () => false, misread = [] }: Options = {},
): readonly Conflict[] {
  const byDebt = groupBy(
    entries.toSorted((a, b) => b.timeMs - a.timeMs),
    ({ debt }) => debt,
  )
  const byInvoice = latestBy(entries, ({ money, terms }) => invoiceOf(money, terms.list?.invoice))
  const misreadPaymentOf = misreadPaymentFinder(misread, history.entries)
  const garbledPaymentOf = garbledPaymentFinder(entries)
  /** Caches the lookups, because a file can have thousands of equal rows. */
  const answers = new Map<string, Entry | undefined>()
  const find = (debt: string, question: string, fits: (entry: Entry) => boolean) =>
    answers.getOrInsertComputed(`${question} ${debt}`, () => byDebt.get(debt)?.find(fits))
  const equalTo = (row: Row): Entry | undefined => {
    const hasSerial = isStableSerial(row.serial)
    const hasInvoice = row.invoice !== ''
    const debtWith = (reference: string): string =>
      traitsOf({ ...row.request, asset: row.asset.name, reference }).debt
    const mayBeSame = (entry: Entry): boolean =>
      !(hasSerial && isStableSerial(entry.terms.list?.serial) && !isRenumbered(entry)) &&
      !(hasInvoice && entry.terms.list?.invoice)
    const ofInvoice = () =>
      byInvoice.get(invoiceOf(row.money, row.invoice)) ??
      find(debtWith(row.invoice), 'single', isSingle)
    return (
      find(row.debt, `${hasSerial} ${hasInvoice}`, mayBeSame) ??
      find(legacyDebtOf(row), 'legacy', isLegacyPayment) ??
      (hasInvoice ? ofInvoice() : undefined)
    )
  }
  return (entries.length + misread.length === 0 ? [] : rows).flatMap((row) => {
    const equal = equalTo(row) ?? (row.unformatted && equalTo(row.unformatted))
    if (equal !== undefined) return { kind: 'equal', row, entry: equal }
    const misreadPayment = misreadPaymentOf(row)
    if (misreadPayment !== undefined) return { kind: 'similar', row, entry: misreadPayment }
    const entry = garbledPaymentOf(row)
    return entry === undefined ? [] : { kind: 'garbled', row, entry }
  })
}

/**
 * Returns the earlier payments and waiting rows that match no row of the uploaded file. A legacy payment among
 * them may still have been made for one of its rows, because it may come from other columns.
 */
export function unpaired({ entries }: History, { pairs }: Comparison): readonly Entry[] {
  const keys = new Set(Array.from(pairs.values(), ({ key }) => key))
  return entries.filter(({ key }) => !keys.has(key))
}

/**
 * Finds unpaid rows whose unique serial number is already paid, or waits to be paid in an upload that this file does
 * not replace. No option overrides this check.
 *
 * Example, with the serial number first: `P1,shop,10,INV-1` is paid, and the file has `P1,mill,20,INV-2`.
 */
export function repeatsSerialNumber(history: History, list: Comparison): readonly Conflict[] {
  const replaced = new Set<unknown>(list.earlierBatches.map(({ id }) => id))
  const staying = [...history.entries, ...list.payments].filter(
    ({ operation, terms }) => operation !== undefined || !replaced.has(terms.list?.batchId),
  )
  return repeatedSerials(list.open, staying)
}

/**
 * Finds rows that this very file has already paid as part of another payment list. That happens if the user tries both
 * `--continue` and `--batch` for it. No option overrides this check.
 *
 * Example: a rejection offered both choices for `a.csv`. The user paid it with `--batch`, and now sends it with
 * `--continue`.
 */
export function repeatsOtherChoice(history: History, list: Comparison): readonly Conflict[] {
  const { file, nowMs } = history
  const isOtherChoice = ({ terms: { list: place }, timeMs }: Entry): boolean =>
    place?.file === file.name &&
    place.edition === file.contentDigest &&
    (file.continued !== undefined || (place.isChosen === true && nowMs - timeMs < SAME_DAY_MS))
  const chosen = list.accepted === undefined ? history.outside(list).filter(isOtherChoice) : []
  return repeatedPayments(list.open, chosen, history)
}
