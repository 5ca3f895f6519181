/**
 * Relates the rows of an uploaded payment list to *legacy payments*, the stored rows that name no list. They
 * have neither the file's name, nor serial numbers, nor other cells, and may come from other columns.
 * @module
 */
import { parseAmount } from '@bcos-ts/sdk/internal/text'
import type { Terms } from '../../api/types.ts'
import { comparable } from '../../store/list-rows.ts'
import { partyName } from '../../text.ts'
import { type Entry, SAME_DAY_MS, traitsOf } from '../entries.ts'
import { contentIn, contentOf } from '../keys.ts'
import type { ListedFile, Row } from '../listed-file.ts'
import { isLegacyPayment } from './keys.ts'

const hasOtherReference = ({ legacy, request }: Row): boolean =>
  legacy.reference !== (request.reference ?? '')

/**
 * Returns the legacy payments that may exist for this row of a payment list, where they differ from how the
 * row is read today. The journal is searched for these too.
 */
export function legacyTermsOf(row: Row): readonly Terms[] {
  const { request, legacy } = row
  const withOtherReference = hasOtherReference(row) ? [{ reference: legacy.reference }] : []
  return [...withOtherReference, ...legacy.inAnyAsset].map((one) => Object.assign({}, request, one))
}

/**
 * Returns the comparison key of a row (receiver, amount, asset and reference), with its reference under the
 * legacy headers.
 */
export const legacyDebtOf = (row: Row): string =>
  hasOtherReference(row)
    ? traitsOf({ ...row.request, asset: row.asset.name, reference: row.legacy.reference }).debt
    : row.debt

const textOf = ({ to, amount, reference }: Terms): string =>
  [to, amount, comparable(reference)].join()

/**
 * Returns a function that finds, among `candidates`, the latest legacy payment that may have been made for a
 * row from other columns of the file. It finds none if a payment in `all` equals the row as it is read today, because
 * the row was then read correctly.
 */
export function misreadPaymentFinder(
  candidates: readonly Entry[],
  all: readonly Entry[],
): (row: Row) => Entry | undefined {
  const oldestFirst = candidates.filter(isLegacyPayment).toSorted((a, b) => a.timeMs - b.timeMs)
  const byText = new Map(oldestFirst.map((entry) => [textOf(entry.terms), entry]))
  const debts = new Set(all.map(({ debt }) => debt))
  return (row) =>
    debts.has(row.debt)
      ? undefined
      : row.legacy.inAnyAsset.flatMap((terms) => byText.get(textOf(terms)) ?? [])[0]
}

/**
 * Whether a file without `--batch` or `--continue` is a new version of a payment list whose last legacy payment was made
 * `ageMs` ago. The matched rows (`paired`) must have no serial number, title or extra cell, because legacy payments lack
 * those, so they cannot be compared.
 */
export const continuesLegacyList = (paired: Iterable<Row>, ageMs: number): boolean =>
  ageMs < SAME_DAY_MS && [...paired].every((row) => row.serial + row.cellsDigest === '')

/** The earlier payments that were found for an uploaded file, and a function that reads all legacy payments. */
interface LegacySources {
  /** The earlier payments whose idempotency key a row of the uploaded file would get. */
  readonly byKey: readonly Entry[]
  /** The earlier payments and waiting rows that have anything else in common with the uploaded file. */
  readonly related: readonly Entry[]
  /**
   * Reads all legacy payments in the group. It is called only if `byKey` or `related` has such a
   * payment for this payment list.
   */
  readonly readAll: () => Promise<readonly Entry[]>
}

/**
 * Returns the legacy payments that count as part of the payment list named `batch`, even if the uploaded file
 * has no row for them. Those are the ones made under that name within 12 hours of the latest one that is related to the
 * file.
 */
export async function legacyPaymentsOfList(
  file: ListedFile,
  batch: string,
  { byKey, related, readAll }: LegacySources,
): Promise<readonly Entry[]> {
  const isOfList = (entry: Entry): boolean =>
    isLegacyPayment(entry) && hasKeyOfList(file, batch, entry)
  const lastMs = [...byKey.filter(isLegacyPayment), ...related.filter(isOfList)].reduce(
    (last, one) => Math.max(last, one.timeMs),
    0,
  )
  if (lastMs === 0) return []
  return (await readAll()).filter(
    (one) => Math.abs(one.timeMs - lastMs) < SAME_DAY_MS && isOfList(one),
  )
}

/**
 * Whether a payment was made for a payment list named `batch`. The name went into the digest in the payment's
 * idempotency key, so this recomputes that digest and compares.
 */
function hasKeyOfList(
  file: ListedFile,
  batch: string,
  { key, terms: { to = '', amount = '0', reference } }: Entry,
): boolean {
  return file.rowOfEachAsset.some((row) => {
    const request = { ...row.request, to: partyName(to), reference }
    const units = parseAmount(amount, row.asset.decimals) ?? 0n
    return contentOf(batch, { request, units }) === contentIn(key)
  })
}
