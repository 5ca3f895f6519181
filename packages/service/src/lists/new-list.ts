/**
 * The reasons to reject a file that would begin a list, or that would join a named list with which it has nothing in common.
 * Each reason has a row in protocol/service §8. The examples show the rows of a file as `receiver,amount,reference`.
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

/** The rules that find rows which repeat an earlier payment. Their conflicts are shown in this order. */
const REPEATED_ROW_RULES = [
  { find: repeatsSerialNumber, yieldsToOfferedName: false },
  { find: repeatsOtherChoice, yieldsToOfferedName: false },
  { find: repeatsEarlierPayment, yieldsToOfferedName: true },
  { find: repeatsOtherAccount, yieldsToOfferedName: true },
] as const

/** The rules by which a file may be another version of an earlier list. The name that a rejection offers overrides them all. */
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
 * Returns why a new file is rejected, or `undefined` if it can be paid. `own` compares the file with the list that it would begin
 * or join, and `others` compare it with the earlier lists that it resembles.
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
  // The id of a list without a name comes from the file's name and rows. So if that list has payments, this file was paid before.
  const wasPaidBefore = own.payments.length > 0 && own.batch === ''
  const same = likeliest(wasPaidBefore ? [...suspects, own] : suspects)
  if (same !== undefined) return sameOrNew(history, same, repeated)
  return repeated.length === 0
    ? undefined
    : { ...rejectionOf('paidElsewhere', repeated), batch: await offeredName(history) }
}

/**
 * A row equals a payment outside the list. A name given with `--batch` declares the rows to be new debts, so a named file is
 * compared only with recent payments that name no list: single payments, and legacy payments.
 *
 * Example: `shop,10,INV-1` was paid yesterday as a single payment, and the file has the row `shop,10,INV-1`.
 */
function repeatsEarlierPayment(history: History, own: Comparison): readonly Conflict[] {
  const isRecentLegacy = (entry: Entry): boolean =>
    isLegacyPayment(entry) && history.nowMs - entry.timeMs < RECENT_MS
  const counted = history
    .outside(own)
    .filter((entry) => own.batch === '' || isSingle(entry) || isRecentLegacy(entry))
  return repeatedPayments(own.open, counted, history, { misread: unpaired(history, own) })
}

/**
 * A row equals a waiting row, or the latest recent payment, that another account has from a file of this name.
 *
 * Example: `wages.csv` was paid from the main account by mistake, and is now sent again with `--account payroll`.
 */
function repeatsOtherAccount(history: History, own: Comparison): readonly Conflict[] {
  return repeatedPayments(own.open, history.ofOtherAccounts(), history, {
    isRenumbered: () => true,
  })
}

/**
 * The list was ordered with exactly these rows in the last four days. This holds for a named file too, because users also type
 * a name without meaning that the debts are new.
 *
 * Example: `a.csv` was paid yesterday with `--batch jan`, and is sent again unchanged with `--batch january`.
 */
function wasJustPaid({ file, nowMs }: History, list: Comparison): boolean {
  // Both sources are needed: a lost journal leaves no batch, and a batch whose rows were all paid before leaves no payment.
  const rows = list.payments.map(({ terms, timeMs }) => ({ edition: terms.list?.edition, timeMs }))
  const orders = list.sharedCount === 0 ? [] : [...list.batches, ...rows]
  return orders.some(
    ({ edition, timeMs }) => edition === file.contentDigest && nowMs - timeMs < RECENT_MS,
  )
}

/**
 * The file has a row that an active list has paid, or that waits in it.
 *
 * Example: `a.csv` was cancelled today after `shop,10,INV-1`, and `b.csv` has that row too.
 */
function sharesRowWithActiveList(history: History, list: Comparison): boolean {
  return isActive(history, list) && list.sharedCount > 0
}

/**
 * The file has a row that is similar to one of an active list. A named file must also have the file name of that list.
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
 * A file without a list name has the file name of an active list, whatever its rows are.
 *
 * Example: the rows of `a.csv` wait for approval, and `a.csv` is sent again with only other rows.
 */
function hasFileNameOfActiveList(history: History, list: Comparison): boolean {
  return isActive(history, list) && !isNamed(history) && hasFileNameOf(history, list)
}

/**
 * The file has all payments of an incomplete list of any age, so it may be meant to pay the rest.
 *
 * Example: `a.csv` was cancelled last month after `shop,10,INV-1`, and `b.csv` has that row and `mill,20,INV-2`.
 */
function coversIncompleteList(_history: History, list: Comparison): boolean {
  return list.isIncomplete && list.sharedCount > 0 && list.missing.length === 0
}

/**
 * A file without a list name shares rows with a list of the last four days: at least half of its own rows, or of that list's
 * payments. Older lists do not count, because monthly lists usually repeat their rows.
 *
 * Example: `a.csv` paid `shop,10,rent` and `mill,20,rent` yesterday, and `b.csv` has `shop,10,rent` and `farm,30,rent`.
 */
function repeatsHalfOfRecentList(history: History, list: Comparison): boolean {
  const sharesHalf =
    2 * list.sharedCount >= Math.min(history.file.rows.length, list.payments.length)
  return resemblesUnnamed(history, list) && sharesHalf && ageOf(history, list) < RECENT_MS
}

/**
 * A file without a list name has a row in common with a list of the last 12 hours, or a similar row, and has its file name.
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
 * A file without a list name has a row in common with a list whose last order is later than the present time, or a similar row.
 *
 * Example: `a.csv` paid `shop,10,INV-1`, the clock was then set back by an hour, and `b.csv` has `shop,12,INV-1`.
 */
function resemblesListFromFuture(history: History, list: Comparison): boolean {
  return resemblesUnnamed(history, list) && ageOf(history, list) < 0
}

/** Whether the request names its list with `--batch`. */
const isNamed = ({ file }: History): boolean => file.own.batch !== ''

const ageOf = ({ nowMs }: History, { lastMs }: Comparison): number => nowMs - lastMs

/** Whether the file has no list name, and has a row that the list has too, or a similar one. */
const resemblesUnnamed = (history: History, list: Comparison): boolean =>
  !isNamed(history) && list.sharedCount + list.similar.length > 0

const wordsOf = (name: string): string => ` ${name} `.replaceAll(/[^\p{L}\p{N}]+/gu, ' ')

/** Whether the file has the name of the list's latest file, possibly with more words, as in "a (1)" and "Copy of a". */
const hasFileNameOf = ({ file }: History, { last }: Comparison): boolean =>
  last !== undefined && wordsOf(file.name).includes(wordsOf(last.file))

/**
 * Whether the user may still be correcting a list: rows of it wait, it has recently ended with unpaid rows, or its requester has
 * not read how it ended. The last case counts for a shorter time if the file is named, because a script names each list and need
 * not read the result of the one before.
 */
function isActive(history: History, list: Comparison): boolean {
  const ageMs = ageOf(history, list)
  return (
    list.waiting.length > 0 ||
    (list.isIncomplete && ageMs < RECENT_MS) ||
    (list.isUnreported && ageMs < (isNamed(history) ? SAME_DAY_MS : RECENT_MS))
  )
}
