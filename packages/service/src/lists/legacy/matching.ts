/**
 * Relates the rows of a file to legacy payments, which are the rows that release 0.2.0 has paid. That release stored neither the
 * name of the file, nor serial numbers, nor further cells, and it may have read other columns.
 * @module
 */
import { parseAmount } from '@bcos-ts/sdk/internal/text'
import type { Terms } from '../../api/types.ts'
import { partyName } from '../../text.ts'
import { type Entry, SAME_DAY_MS, traitsOf } from '../entries.ts'
import { comparable, contentIn, contentOf } from '../keys.ts'
import type { ListedFile, Row } from '../listed-file.ts'
import { isLegacyPayment } from './keys.ts'

const hasOtherReference = ({ legacy, request }: Row): boolean =>
  legacy.reference !== (request.reference ?? '')

/** The terms with which 0.2.0 may have paid a row, as far as they differ from the row. The journal is searched for these too. */
export function legacyTermsOf(row: Row): readonly Terms[] {
  const { request, legacy } = row
  const withOtherReference = hasOtherReference(row) ? [{ reference: legacy.reference }] : []
  return [...withOtherReference, ...legacy.inAnyAsset].map((one) => Object.assign({}, request, one))
}

/** The text of a row's receiver, amount, asset and reference (its `debt`), with the reference that 0.2.0 would read. */
export const legacyDebtOf = (row: Row): string =>
  hasOtherReference(row)
    ? traitsOf({ ...row.request, asset: row.asset.name, reference: row.legacy.reference }).debt
    : row.debt

const textOf = ({ to, amount, reference }: Terms): string =>
  [to, amount, comparable(reference)].join()

/**
 * Returns a function that finds the latest of the `candidates` that 0.2.0 may have paid for a row by reading other columns.
 * It finds none if one of `all` entries equals the row as it is read now, because the row was then read correctly.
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
 * Whether a file without options continues a list that has only legacy payments, the last of them `ageMs` ago. The `paired` rows
 * must have no serial number, title or further cell, because 0.2.0 stored nothing with which those could be compared.
 */
export const continuesLegacyList = (paired: Iterable<Row>, ageMs: number): boolean =>
  ageMs < SAME_DAY_MS && [...paired].every((row) => row.serial + row.cellsDigest === '')

/** The journal's entries for a file, and a function that reads all legacy payments. */
interface LegacySources {
  /** The payments that have the key of a row of the file. */
  readonly byKey: readonly Entry[]
  /** The entries that have anything else in common with the file. */
  readonly related: readonly Entry[]
  /** Reads all legacy payments of the group. It is called only if one of the entries above is a legacy payment of the list. */
  readonly readAll: () => Promise<readonly Entry[]>
}

/**
 * The legacy payments that count as payments of the list named `batch`, even if the file has no row for them: those that were
 * made under that name, within 12 hours of the latest one that is related to the file.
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

/** Whether a payment was made under the list name `batch`. The name is part of the digest in its key, so this computes that again. */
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
