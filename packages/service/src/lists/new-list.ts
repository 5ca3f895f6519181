/**
 * What stops a file that would begin a list, or join a named list with which it has nothing in common.
 * @module
 */
import type { ListStop } from '../api/list-types.ts'
import { type Comparison, likeliest } from './comparison.ts'
import { isFormer, isSingle, RECENT_MS, SAME_DAY_MS } from './entries.ts'
import type { History } from './history.ts'
import { finalDoubts, repeatedPayments, unpaired } from './repetitions.ts'
import { freeName, isDeclaredNew, sameOrNew, stopOf } from './stops.ts'

/** `others` are the lists that the file resembles. */
export async function stopOfNew(
  history: History,
  own: Comparison,
  others: readonly Comparison[],
): Promise<ListStop | undefined> {
  const isNamed = own.batch !== ''
  const isDeclared = isDeclaredNew(history)
  const earlier = isDeclared ? [] : history.outside(own)
  // A name declares the rows to be new debts. That does not cover a recent payment whose list, if it has one, is not known.
  const counted = earlier.filter(
    (entry) =>
      !isNamed || isSingle(entry) || (isFormer(entry) && history.nowMs - entry.timeMs < RECENT_MS),
  )
  const repeated = [
    ...finalDoubts(history, own),
    ...repeatedPayments(own.open, counted, history, {
      misread: isDeclared ? [] : unpaired(history, own),
    }),
    // The user may have noticed that the list has had the wrong account.
    ...repeatedPayments(own.open, isDeclared ? [] : history.ofOtherAccounts(), history, {
      isRenumbered: () => true,
    }),
  ]
  const repeatedLists = new Set(repeated.map(({ entry }) => entry.terms.list?.id))
  const suspects = others.filter(
    (list) => repeatedLists.has(list.id) || (!isDeclared && mayBeSameList(history, list)),
  )
  const same = likeliest(own.payments.length > 0 && !isNamed ? [...suspects, own] : suspects)
  if (same !== undefined) return sameOrNew(history, same, repeated)
  return repeated.length === 0
    ? undefined
    : { ...stopOf('paidElsewhere', repeated), batch: await freeName(history) }
}

const wordsOf = (name: string): string => ` ${name} `.replaceAll(/[^\p{L}\p{N}]+/gu, ' ')

/** Whether its user may still be correcting the list. A script names each list, and need not wait for the end of the one before. */
function isInWork(
  { file, nowMs }: History,
  { waiting, lastMs, isIncomplete, isUnreported }: Comparison,
): boolean {
  const unreportedMs = file.own.batch === '' ? RECENT_MS : SAME_DAY_MS
  return (
    waiting.length > 0 ||
    (isIncomplete && nowMs - lastMs < RECENT_MS) ||
    (isUnreported && nowMs - lastMs < unreportedMs)
  )
}

/** A name is also a label that a user types without a thought. So it does not declare the rows of a recent file to be new debts. */
function isJustPaid({ file, nowMs }: History, list: Comparison): boolean {
  // A lost journal leaves no batch, and a batch whose rows were all paid before leaves no payment.
  const rows = list.payments.map(({ terms, timeMs }) => ({ edition: terms.list?.edition, timeMs }))
  const orders = list.sharedCount === 0 ? [] : [...list.batches, ...rows]
  return orders.some(
    ({ edition, timeMs }) => edition === file.edition && nowMs - timeMs < RECENT_MS,
  )
}

/** Similar rows are usual from month to month, so they count only for a short time. */
function mayBeSameList(history: History, list: Comparison): boolean {
  const { file, nowMs } = history
  const { sharedCount, payments, last } = list
  const isNamed = file.own.batch !== ''
  // A copy has the same name with further words, such as "a (1)" and "Copy of a".
  const isCopy = last !== undefined && wordsOf(file.name).includes(wordsOf(last.file))
  const resembles = sharedCount + list.similar.length > 0
  if (isJustPaid(history, list)) return true
  if (isInWork(history, list))
    return isNamed ? sharedCount > 0 || (isCopy && resembles) : isCopy || resembles
  if (list.isIncomplete && sharedCount > 0 && list.missing.length === 0) return true
  if (isNamed || !resembles) return false
  const isMostlyRepeated = 2 * sharedCount >= Math.min(file.rows.length, payments.length)
  return nowMs - list.lastMs < (isMostlyRepeated ? RECENT_MS : SAME_DAY_MS * Number(isCopy))
}
