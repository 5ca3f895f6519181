/**
 * An *entry* is what the rows of a file are compared with: an earlier payment, or a row that waits in a batch.
 * @module
 */
import type { EarlierPayment } from '../api/list-types.ts'
import type { Terms } from '../api/types.ts'
import { shortNameIn } from '../business/names.ts'
import { MAIN } from '../host.ts'
import type { OperationRecord } from '../operations/record.ts'
import { bareAsset } from '../operations/request-identity.ts'
import { partyName } from '../text.ts'
import type { StoredRow } from './batch-store.ts'
import { comparable, listedTerms } from './keys.ts'
import { isLegacyPayment } from './legacy/keys.ts'
import { meaningOf } from './references.ts'

/**
 * Orders within this time count as the work of one day. It is longer than a working day, and shorter than the time between two
 * daily lists.
 */
export const SAME_DAY_MS: number = 12 * 3_600_000
/**
 * How long a list counts as recent. An interrupted list can wait over a long weekend, but a later file of the same name may be next
 * week's list.
 */
export const RECENT_MS: number = 4 * 86_400_000

/** Normalised texts that serve as keys when rows are compared with earlier payments. */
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
   * The terms of the payment, with the receiver and the reference as its row had them. Single payments and legacy payments have no
   * `list`.
   */
  readonly terms: Terms
  readonly timeMs: number
  /** The operation of the payment. A row that still waits in its batch has none. */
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

/** Whether an entry is a single payment, which no list has ordered. */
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
