/**
 * Defines the *entries* with which the rows of an uploaded payment list are compared to find duplicates. An entry is an
 * earlier payment, or a row of another upload that waits to be paid.
 * @module
 */
import type { EarlierPayment } from '../api/list-types.ts'
import type { Terms } from '../api/types.ts'
import { shortNameIn } from '../chain/names.ts'
import { MAIN } from '../host.ts'
import type { OperationRecord } from '../operations/record.ts'
import { comparable, listedTerms } from '../store/list-rows.ts'
import { bareAsset } from '../store/request-identity.ts'
import { partyName } from '../text.ts'
import type { StoredRow } from './batch-store.ts'
import { isLegacyPayment } from './legacy/keys.ts'
import { meaningOf } from './references.ts'

/**
 * Payment lists that are requested within this time count as the work of one day. It is longer than a working day, and
 * shorter than the time between two daily lists.
 */
export const SAME_DAY_MS: number = 12 * 3_600_000
/**
 * How long a payment list counts as recent. It is long enough to resume an interrupted list after a long weekend, and
 * short enough that next week's file of the same name counts as a new list.
 */
export const RECENT_MS: number = 4 * 86_400_000

/** Normalised texts that serve as lookup keys when the rows of a payment list are compared with earlier payments. */
export interface Traits {
  readonly member: string
  /** The receiver and the amount, as one text. */
  readonly money: string
  /** The receiver and the reference, as one text. Empty for a payment without a reference. */
  readonly subject: string
  /**
   * The receiver, the amount, the asset and the reference, as one text. The usual spellings of one date in the reference give the
   * same text.
   */
  readonly debt: string
}

export interface Entry extends Traits {
  readonly key: string
  /**
   * The fields of the payment, with the receiver and the reference as they were written in its payment list.
   * `terms.list` is missing for single payments, and for legacy payments (`legacy/keys.ts`).
   */
  readonly terms: Terms
  readonly timeMs: number
  /** The operation of the payment. A row of a payment list that still waits to be paid has none. */
  readonly operation?: OperationRecord
}

export function traitsOf({ to = '', amount, asset = '', reference }: Terms): Traits {
  const receiver = partyName(to)
  const meaning = meaningOf(reference)
  return {
    member: receiver.split('/')[0] ?? '',
    money: `${receiver} ${amount}`,
    subject: comparable(reference) && `${receiver} ${meaning}`,
    debt: `${receiver} ${amount} ${shortNameIn(bareAsset(asset))} ${meaning}`,
  }
}

export function entryOf(operation: OperationRecord, key: string = operation.key): Entry {
  const terms = listedTerms(operation.terms)
  return { key, terms, timeMs: operation.timeMs, operation, ...traitsOf(terms) }
}

export function waitingEntryOf(
  { key, to, amount, asset, reference, order }: StoredRow,
  timeMs: number,
): Entry {
  const terms = listedTerms({
    to,
    amount,
    asset,
    reference,
    ...(order && { list: order.list, account: order.request.account ?? MAIN }),
  })
  return { key, terms, timeMs, ...traitsOf(terms) }
}

/** Whether an earlier payment was requested on its own, and not as a row of a payment list. */
export const isSingle = (entry: Entry): boolean =>
  entry.terms.list === undefined && !isLegacyPayment(entry)

export function shownEntry(entry: Entry): EarlierPayment {
  const { to = '', amount = '', asset = '', reference, list } = entry.terms
  const name = list && (list.batch || list.file)
  const time = new Date(entry.timeMs).toISOString()
  return {
    to,
    amount,
    asset,
    reference: reference || list?.invoice,
    list: isLegacyPayment(entry) ? '' : name,
    account: entry.terms.account,
    time,
  }
}
