/**
 * The reasons to reject an uploaded file that would begin a new payment list, or that would join a named list with
 * which it has no row in common. Each reason is listed in protocol/service §8. The examples show the rows of a file as
 * `receiver,amount,reference`.
 * @module
 */
import type { ListStop } from '../api/list-types.ts'
import { type Comparison, type Conflict, likeliest } from './comparison.ts'
import { type Entry, isSingle, RECENT_MS, SAME_DAY_MS } from './entries.ts'
import type { History } from './history.ts'
import { isLegacyPayment } from './legacy/keys.ts'
import { offeredName, usesOfferedName, sameOrNew, rejectionOf } from './rejections.ts'
import {
  repeatedPayments,
  repeatsOtherChoice,
  repeatsSerialNumber,
  unpaired,
} from './repetitions.ts'

/**
 * The checks that find rows of a new payment list which repeat an earlier payment, in the order in which their findings
 * are shown. With `yieldsToOfferedName`, the user can override a check by using the `--batch` name that the rejection
 * offers.
 */
const REPEATED_ROW_RULES = [
  { find: repeatsSerialNumber, yieldsToOfferedName: false },
  { find: repeatsOtherChoice, yieldsToOfferedName: false },
  { find: repeatsEarlierPayment, yieldsToOfferedName: true },
  { find: repeatsOtherAccount, yieldsToOfferedName: true },
] as const

/**
 * The checks that detect that a seemingly new file may be another version of an earlier payment list. The user can
 * override them all by using the `--batch` name that the rejection offers.
 */
const SAME_LIST_RULES = [
  wasJustPaid,
  sharesRowWithActiveList,
  resemblesActiveList,
  hasFileNameOfActiveList,
  coversIncompleteList,
  repeatsHalfOfRecentList,
  resemblesCopyOfSameDay,
  resemblesListFromFuture,
] as const

/**
 * Returns why a file that would begin a new payment list is rejected, or `undefined` if it can be paid. `own` compares
 * the file with the list that it would begin or join, and `others` compare it with the earlier lists that it resembles.
 */
export async function rejectionOfNew(
  history: History,
  own: Comparison,
  others: readonly Comparison[],
): Promise<ListStop | undefined> {
  const hasOfferedName = usesOfferedName(history)
  const repeated = REPEATED_ROW_RULES.flatMap(({ find, yieldsToOfferedName }) =>
    hasOfferedName && yieldsToOfferedName ? [] : find(history, own),
  )
  const repeatedLists = new Set(repeated.map(({ entry }) => entry.terms.list?.id))
  const mayBeSameList = (list: Comparison): boolean =>
    !hasOfferedName && SAME_LIST_RULES.some((applies) => applies(history, list))
  const suspects = others.filter((list) => repeatedLists.has(list.id) || mayBeSameList(list))
  // The id of an unnamed payment list is derived from the file's name and rows. So if a list with that id has payments, this
  // very file was paid before.
  const wasPaidBefore = own.payments.length > 0 && own.batch === ''
  const same = likeliest(wasPaidBefore ? [...suspects, own] : suspects)
  if (same !== undefined) return sameOrNew(history, same, repeated)
  return repeated.length === 0
    ? undefined
    : { ...rejectionOf('paidElsewhere', repeated), batch: await offeredName(history) }
}

/**
 * Finds rows that equal a payment which is not part of this payment list. With `--repeat-rows`, the user declares that
 * the rows of earlier lists are owed again, so such a file is compared only with recent payments that name no list: single
 * payments, and legacy payments.
 *
 * Example: `shop,10,INV-1` was paid yesterday as a single payment, and the file has the row `shop,10,INV-1`.
 */
function repeatsEarlierPayment(history: History, own: Comparison): readonly Conflict[] {
  const isRecentLegacy = (entry: Entry): boolean =>
    isLegacyPayment(entry) && history.nowMs - entry.timeMs < RECENT_MS
  const counted = history
    .outside(own)
    .filter((entry) => !history.file.repeatsRows || isSingle(entry) || isRecentLegacy(entry))
  return repeatedPayments(own.open, counted, history, { misread: unpaired(history, own) })
}

/**
 * Finds rows that another account of this member has recently paid, or is about to pay, from a file of the same name.
 *
 * Example: `wages.csv` was paid from the main account by mistake, and is now sent again with `--account payroll`.
 */
function repeatsOtherAccount(history: History, own: Comparison): readonly Conflict[] {
  return repeatedPayments(own.open, history.ofOtherAccounts(), history, {
    isRenumbered: () => true,
  })
}

/**
 * Whether the earlier payment list was requested with exactly the file's rows in the last four days. A new `--batch`
 * name does not override this, because users also type a name without meaning that the debts are new.
 *
 * Example: `a.csv` was paid yesterday with `--batch jan`, and is sent again unchanged with `--batch january`.
 */
function wasJustPaid({ file, nowMs }: History, list: Comparison): boolean {
  // Look for the file's digest in both the list's stored batches and its payments. After a lost journal only the payments
  // remain, and a batch whose rows had all been paid before has no payment of its own.
  const rows = list.payments.map(({ terms, timeMs }) => ({ edition: terms.list?.edition, timeMs }))
  const orders = list.sharedCount === 0 ? [] : [...list.batches, ...rows]
  return orders.some(
    ({ edition, timeMs }) => edition === file.contentDigest && nowMs - timeMs < RECENT_MS,
  )
}

/**
 * Whether the file has a row that is paid or waiting in a payment list which the user may still be correcting.
 *
 * Example: `a.csv` was cancelled today after `shop,10,INV-1`, and `b.csv` has that row too.
 */
function sharesRowWithActiveList(history: History, list: Comparison): boolean {
  return isActive(history, list) && list.sharedCount > 0
}

/**
 * Whether the file has a row similar to one of a payment list which the user may still be correcting. With `--batch`,
 * the file must also have that list's file name.
 *
 * Example: `a.csv` was cancelled today after `shop,10,INV-1`, and `a (1).csv` has `shop,12,INV-1`.
 */
function resemblesActiveList(history: History, list: Comparison): boolean {
  return (
    isActive(history, list) &&
    list.similar.length > 0 &&
    (!isNamed(history) || hasFileNameOf(history, list))
  )
}

/**
 * Whether a file without `--batch` has the file name of a payment list which the user may still be correcting, whatever
 * its rows are.
 *
 * Example: the rows of `a.csv` wait for approval, and `a.csv` is sent again with only other rows.
 */
function hasFileNameOfActiveList(history: History, list: Comparison): boolean {
  return isActive(history, list) && !isNamed(history) && hasFileNameOf(history, list)
}

/**
 * Whether the file contains all paid rows of a partly paid payment list of any age, and so may be meant to pay the rest
 * of it.
 *
 * Example: `a.csv` was cancelled last month after `shop,10,INV-1`, and `b.csv` has that row and `mill,20,INV-2`.
 */
function coversIncompleteList(_history: History, list: Comparison): boolean {
  return list.isIncomplete && list.sharedCount > 0 && list.missing.length === 0
}

/**
 * Whether a file without `--batch` shares many rows with a payment list of the last four days: at least half of its own
 * rows, or of that list's payments. Older lists do not count, because monthly lists usually repeat their rows.
 *
 * Example: `a.csv` paid `shop,10,rent` and `mill,20,rent` yesterday, and `b.csv` has `shop,10,rent` and `farm,30,rent`.
 */
function repeatsHalfOfRecentList(history: History, list: Comparison): boolean {
  const sharesHalf =
    2 * list.sharedCount >= Math.min(history.file.rows.length, list.payments.length)
  return resemblesUnnamed(history, list) && sharesHalf && ageOf(history, list) < RECENT_MS
}

/**
 * Whether a file without `--batch` looks like a copy of a payment list from the last 12 hours: it has that list's file
 * name, and an equal or similar row.
 *
 * Example: `a.csv` paid `shop,10,INV-1` this morning, and `Copy of a.csv` has `shop,12,INV-1`.
 */
function resemblesCopyOfSameDay(history: History, list: Comparison): boolean {
  return (
    resemblesUnnamed(history, list) &&
    hasFileNameOf(history, list) &&
    ageOf(history, list) < SAME_DAY_MS
  )
}

/**
 * Whether a file without `--batch` has a row equal or similar to one of a payment list that is dated in the future, so
 * that its real age is unknown.
 *
 * Example: `a.csv` paid `shop,10,INV-1`, the clock was then set back by an hour, and `b.csv` has `shop,12,INV-1`.
 */
function resemblesListFromFuture(history: History, list: Comparison): boolean {
  return resemblesUnnamed(history, list) && ageOf(history, list) < 0
}

/** Whether the user has named the payment list with `--batch`. */
const isNamed = ({ file }: History): boolean => file.own.batch !== ''

const ageOf = ({ nowMs }: History, { lastMs }: Comparison): number => nowMs - lastMs

/** Whether the file was uploaded without `--batch`, and has a row that is equal or similar to one of the earlier payment list. */
const resemblesUnnamed = (history: History, list: Comparison): boolean =>
  !isNamed(history) && list.sharedCount + list.similar.length > 0

const wordsOf = (name: string): string => ` ${name} `.replaceAll(/[^\p{L}\p{N}]+/gu, ' ')

/**
 * Whether the uploaded file has the same name as the payment list's latest file, possibly with more words, as in "a
 * (1)" and "Copy of a".
 */
const hasFileNameOf = ({ file }: History, { last }: Comparison): boolean =>
  last !== undefined && wordsOf(file.name).includes(wordsOf(last.file))

/**
 * Whether the user may still be correcting a payment list: some of its rows wait to be paid, it has recently ended with
 * unpaid rows, or the user has not seen how it ended. The last case expires sooner if the new file has a `--batch`
 * name, because scripts name each list and often do not read the previous result.
 */
function isActive(history: History, list: Comparison): boolean {
  const ageMs = ageOf(history, list)
  return (
    list.waiting.length > 0 ||
    (list.isIncomplete && ageMs < RECENT_MS) ||
    (list.isUnreported && ageMs < (isNamed(history) ? SAME_DAY_MS : RECENT_MS))
  )
}
