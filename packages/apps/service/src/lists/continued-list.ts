/**
 * The reasons to reject an uploaded file that is a new version of (*continues*) an earlier payment list. Each reason is
 * listed in protocol/service §8. The examples show the rows of a file as `receiver,amount,reference`.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import type { ListStop } from '../api/list-types.ts'
import { isStableSerial } from '../store/list-rows.ts'
import type { Comparison, Conflict } from './comparison.ts'
import { type Entry, RECENT_MS } from './entries.ts'
import type { History } from './history.ts'
import { isLegacyPayment } from './legacy/keys.ts'
import { type ListedFile, type Row, shortDigest } from './listed-file.ts'
import { sameOrNew, rejectionOf } from './rejections.ts'
import {
  repeatedPayments,
  repeatsOtherChoice,
  repeatsSerialNumber,
  unpaired,
} from './repetitions.ts'

/** Checks of an uploaded payment list that all lead to the same kind of rejection. */
interface RuleGroup {
  /** Each check returns the rows of the file that conflict with earlier payments, or an empty array if there are none. */
  readonly rules: readonly ((history: History, list: Comparison) => readonly Conflict[])[]
  /**
   * Builds the rejection of the file from the conflicts of all checks. Returns `undefined` if the user has already
   * accepted those conflicts.
   */
  readonly reject: (
    conflicts: readonly Conflict[],
    history: History,
    list: Comparison,
  ) => Promise<ListStop> | ListStop | undefined
}

/**
 * The checks for a new version of a payment list, in the order in which they run. The first group that rejects the file
 * gives the answer.
 */
const RULE_GROUPS: readonly RuleGroup[] = [
  { rules: [matchesLoosely, lacksPayment, replacesUnrelatedBatch], reject: askSameOrNew },
  {
    rules: [changesPaidRow, mayBeUnpaidTwin],
    reject: (conflicts) => rejectionOf('changedPayment', conflicts),
  },
  {
    rules: [repeatsSerialNumber, repeatsOtherChoice],
    reject: (conflicts) => rejectionOf('paidElsewhere', conflicts),
  },
  { rules: [repeatsOutsidePayment], reject: askForConfirmation },
]

/**
 * Returns why a new version of the payment list `list` is rejected, or `undefined` if it can be paid. Sorting rows,
 * adding rows, and changing or removing rows whose payments have not begun are allowed in themselves.
 */
export async function rejectionOfContinued(
  history: History,
  list: Comparison,
): Promise<ListStop | undefined> {
  for (const { rules, reject } of RULE_GROUPS) {
    const conflicts = rules.flatMap((find) => find(history, list))
    const rejection = conflicts.length === 0 ? undefined : await reject(conflicts, history, list)
    if (rejection !== undefined) return rejection
  }
  return undefined
}

/**
 * Rejects the file with the question whether it is a version of this payment list or a new list. Returns `undefined` if
 * the user has already answered that, with `--continue` or in an earlier request for the same file.
 */
function askSameOrNew(
  conflicts: readonly Conflict[],
  history: History,
  list: Comparison,
): Promise<ListStop> | undefined {
  const isAnswered = history.file.continued !== undefined || list.accepted !== undefined
  return isAnswered ? undefined : sameOrNew(history, list, conflicts)
}

/**
 * Rejects a file whose rows repeat payments of other lists, and offers a longer value of `--continue` by which the user
 * confirms that those rows are new debts. That value is derived from the file's rows and the repeated payments, so it
 * stops working if the file changes or another such payment is made.
 */
function askForConfirmation(
  conflicts: readonly Conflict[],
  { file }: History,
  list: Comparison,
): ListStop | undefined {
  const keys = conflicts.map(({ entry }) => entry.key).toSorted()
  const confirmation = list.id + shortDigest([file.contentDigest, keys]).slice(0, 6)
  if (file.continued === confirmation) return undefined
  return { ...rejectionOf('paidElsewhere', conflicts), continue: confirmation }
}

/**
 * Finds rows whose match with a payment of the list is uncertain. Either the row differs in a way that a spreadsheet
 * or a wrong encoding can cause, or it equals a row from another file of the same list and has no unique serial number, so the two may be
 * separate debts.
 *
 * Example: the list has paid `shop,10,2027-03`, and a spreadsheet has saved that row as `shop,10,Mar-27`.
 */
function matchesLoosely(
  { file }: History,
  { pairs, rewritten, kept }: Comparison,
): readonly Conflict[] {
  return [...pairs, ...kept.pairs].flatMap(([row, entry]): Conflict | [] => {
    const kind = rewritten.get(row)
    if (kind !== undefined) return { kind, row, entry }
    const isOfOtherFile = (entry.terms.list?.file ?? file.name) !== file.name
    return isOfOtherFile && !isStableSerial(row.serial) ? { kind: 'equal', row, entry } : []
  })
}

const asMissing = (entry: Entry): Conflict => ({ kind: 'missing', entry })

/**
 * Finds payments that an earlier version of the file has made, and whose rows this version lacks.
 *
 * Example: the payment list has paid `shop,10,INV-1`, and the file now has only `mill,20,INV-2`.
 */
function lacksPayment(_history: History, { missing }: Comparison): readonly Conflict[] {
  return missing.map(asMissing)
}

/**
 * Finds the waiting rows that the file would cancel although it has no row in common with their payment list. The file
 * may be meant as an addition, so it must not replace them unless the user says so.
 *
 * Example: `a.csv` with `shop,10,INV-1` waits for approval, and `a.csv` is sent under the same `--batch` with only
 * `mill,20,INV-2`.
 */
function replacesUnrelatedBatch(
  _history: History,
  { sharedCount, earlierBatches, waiting }: Comparison,
): readonly Conflict[] {
  return sharedCount === 0 && earlierBatches.length > 0 ? waiting.map(asMissing) : []
}

/**
 * Finds unpaid rows that may be edited versions of paid ones: the file lacks a row that was paid, and has an unpaid row
 * with the same receiver or serial number. Paying that row could pay one debt twice.
 *
 * Example: the payment list has paid `shop,10,INV-1`, and the file now has `shop,12,INV-1` instead.
 */
function changesPaidRow(_history: History, { missing, open }: Comparison): readonly Conflict[] {
  const bySerial = groupBy(missing, ({ terms }) => terms.list?.serial ?? '')
  const bySubject = groupBy(missing, ({ member, subject }) => subject || member)
  const byMoney = groupBy(missing, ({ money }) => money)
  // Do not match legacy payments by their receiver alone. They name no file, so those of
  // one day are all treated as one list, although they may come from unrelated files.
  const byMember = groupBy(
    missing.filter((entry) => !isLegacyPayment(entry)),
    ({ member }) => member,
  )
  return open.flatMap((row) => {
    const [entry] =
      (isStableSerial(row.serial) ? bySerial.get(row.serial) : undefined) ??
      bySubject.get(row.subject || row.member) ??
      byMoney.get(row.money) ??
      byMember.get(row.member) ??
      []
    return entry === undefined ? [] : { kind: 'changed', row, entry }
  })
}

/**
 * Finds rows that look paid but may not be. The earlier file had several equal rows, of which only some were paid, and
 * this file has fewer of them. The user may have removed the paid one, so that the remaining row is still owed.
 *
 * Example: a file with `shop,10,rent` twice was cancelled after the first row, and the file now has that row once.
 */
function mayBeUnpaidTwin(
  { file }: History,
  { pairs, rewritten, payments, missing }: Comparison,
): readonly Conflict[] {
  /**
   * Returns a test of whether the earlier version of the file had more equal copies of a row than this version has, and
   * more than were paid.
   */
  const lacksCopies = (cell: 'period' | 'details', copies: ListedFile['copies']) => {
    const nameOf = ({ debt, terms }: Entry): string => `${debt} ${terms.list?.[cell]}`
    const paid = groupBy(payments, nameOf)
    return (row: Row, entry: Entry, earlier = 1): boolean =>
      earlier > Math.max(copies.get(row) ?? 1, paid.get(nameOf(entry))?.length ?? 1)
  }
  const lacksEqualRows = lacksCopies('period', file.copies)
  const lacksDatedRows = lacksCopies('details', file.dateCopies)
  const isPossibleTwin = (row: Row, entry: Entry): boolean => {
    const place = entry.terms.list
    if (place === undefined || (isStableSerial(row.serial) && row.serial === place.serial))
      return false
    if (!rewritten.has(row)) return lacksEqualRows(row, entry, place.copies)
    if (lacksDatedRows(row, entry, place.dateCopies ?? place.copies)) return true
    // The number of equal rows in the earlier file is unknown if its payments do not record it, and unusable if the file's extra
    // columns have changed since. In those cases, suspect every matched row if the file has become shorter and the list was
    // only partly paid.
    const isCounted = place.batchId !== undefined && row.details === place.details
    const isShorter = file.rows.length < place.rows || missing.length > 0
    return !isCounted && isShorter && payments.length < place.rows
  }
  return [...pairs].flatMap(([row, entry]) =>
    isPossibleTwin(row, entry) ? { kind: 'twin', row, entry } : [],
  )
}

const since = (entries: readonly Entry[], timeMs = 0): readonly Entry[] =>
  entries.filter((entry) => entry.timeMs >= timeMs)

/**
 * Finds unpaid rows that equal a payment which is not part of this payment list. A payment is ignored if the user has
 * declared the rows to be new debts after it was made.
 *
 * Example: the list was cancelled before `shop,10,INV-1`, another list has paid that row since, and the file still has
 * it.
 */
function repeatsOutsidePayment(history: History, list: Comparison): readonly Conflict[] {
  const { file, nowMs } = history
  const { accepted, open, kept } = list
  // An earlier request for this same file shows that the user has accepted the payments before it as separate debts, but
  // only if it was stored as a batch or named its list. Otherwise it may have skipped rows that another unnamed list
  // had paid, without a question to the user.
  const answeredMs =
    accepted?.isOfBatch === true || list.batch !== '' ? accepted?.timeMs : undefined
  const rows = open.filter((row) => !kept.pairs.has(row))
  return repeatedPayments(
    rows,
    since(history.outside(list), answeredMs ?? namedMs(file, list)),
    history,
    {
      isRenumbered: ({ timeMs }) => file.continued !== undefined && nowMs - timeMs < RECENT_MS,
      misread: since(unpaired(history, list), answeredMs),
    },
  )
}

/**
 * Returns when the user first gave this payment list its name with `--batch`. With `--repeat-rows`, that declares its
 * rows to be new debts. `undefined` without that option, or if that declaration does not cover this file, because it uses `--continue` or
 * has more rows than the last version.
 */
function namedMs(file: ListedFile, { payments, batches, last }: Comparison): number | undefined {
  if (
    !file.repeatsRows ||
    file.continued !== undefined ||
    file.rows.length > (last?.rows ?? Infinity)
  )
    return undefined
  return Math.min(...[payments[0], batches[0]].map((first) => first?.timeMs ?? Infinity))
}
