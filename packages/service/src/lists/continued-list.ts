/**
 * The reasons to reject a file that continues a list. Each reason has a row in protocol/service §8.
 * The examples show the rows of a file as `receiver,amount,reference`.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import type { ListStop } from '../api/list-types.ts'
import type { Comparison, Conflict } from './comparison.ts'
import { type Entry, RECENT_MS } from './entries.ts'
import type { History } from './history.ts'
import { isStableSerial } from './keys.ts'
import { isLegacyPayment } from './legacy/keys.ts'
import { type ListedFile, type Row, shortDigest } from './listed-file.ts'
import { sameOrNew, rejectionOf } from './rejections.ts'
import {
  repeatedPayments,
  repeatsOtherChoice,
  repeatsSerialNumber,
  unpaired,
} from './repetitions.ts'

/** Rules that lead to the same kind of rejection. */
interface RuleGroup {
  /** Each rule returns its conflicts, and none if it does not apply. */
  readonly rules: readonly ((history: History, list: Comparison) => readonly Conflict[])[]
  /** Builds the rejection from the conflicts of all rules, or returns `undefined` if the user has already accepted them. */
  readonly reject: (
    conflicts: readonly Conflict[],
    history: History,
    list: Comparison,
  ) => Promise<ListStop> | ListStop | undefined
}

/** The groups are tried in this order. The first one that rejects the file gives the answer. */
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
 * Returns why a file that continues `list` is rejected, or `undefined` if it can be paid. Sorting rows, adding rows, and changing
 * or removing rows that have not begun are no reasons by themselves.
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

/** Asks whether the file is this list or a new one, unless `--continue` or an earlier order of the same file has answered that. */
function askSameOrNew(
  conflicts: readonly Conflict[],
  history: History,
  list: Comparison,
): Promise<ListStop> | undefined {
  const isAnswered = history.file.continued !== undefined || list.accepted !== undefined
  return isAnswered ? undefined : sameOrNew(history, list, conflicts)
}

/**
 * Offers a longer value of `--continue`, by which the user confirms that the rows are new debts. The value depends on the rows of
 * the file and on the repeated payments, so it covers neither a later change of the file nor a later payment.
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
 * A row matches a payment only in its rewritten form. Or it matches a row from another file of the list, and has no stable serial
 * number: equal rows in two files can be two debts.
 *
 * Example: the list has paid `shop,10,2027-03`, and a spreadsheet has saved that row as `shop,10,Mar-27`.
 */
function matchesLoosely(
  { file }: History,
  { pairs, rewritten, kept }: Comparison,
): readonly Conflict[] {
  return [...pairs, ...kept.pairs].flatMap(([row, entry]): Conflict | [] => {
    if (rewritten.has(row)) return { kind: 'rewritten', row, entry }
    const isOfOtherFile = (entry.terms.list?.file ?? file.name) !== file.name
    return isOfOtherFile && !isStableSerial(row.serial) ? { kind: 'equal', row, entry } : []
  })
}

const asMissing = (entry: Entry): Conflict => ({ kind: 'missing', entry })

/**
 * An earlier version of the file has paid a row that this version lacks.
 *
 * Example: the list has paid `shop,10,INV-1`, and the file now has only `mill,20,INV-2`.
 */
function lacksPayment(_history: History, { missing }: Comparison): readonly Conflict[] {
  return missing.map(asMissing)
}

/**
 * The file would replace an unfinished batch, but has no row in common with the list. It may be meant as an additional file, and
 * must not cancel that batch unless the user says so.
 *
 * Example: `a.csv` with `shop,10,INV-1` waits for approval, and `a.csv` is sent under the same `--batch` with only `mill,20,INV-2`.
 */
function replacesUnrelatedBatch(
  _history: History,
  { sharedCount, earlierBatches, waiting }: Comparison,
): readonly Conflict[] {
  return sharedCount === 0 && earlierBatches.length > 0 ? waiting.map(asMissing) : []
}

/**
 * The file lacks a payment of the list, and an unpaid row has the receiver or the serial number of that payment. The row may be a
 * correction of it, and paying the row would then pay one debt twice.
 *
 * Example: the list has paid `shop,10,INV-1`, and the file now has `shop,12,INV-1` instead.
 */
function changesPaidRow(_history: History, { missing, open }: Comparison): readonly Conflict[] {
  const bySerial = groupBy(missing, ({ terms }) => terms.list?.serial ?? '')
  const bySubject = groupBy(missing, ({ member, subject }) => subject || member)
  const byMoney = groupBy(missing, ({ money }) => money)
  // The rows that 0.2.0 has paid on one day can be from several files, so a receiver alone says too little about them.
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
 * A row matches a payment, but the earlier file had more such rows than this file has, and not all of them are paid. The user may
 * have removed the paid one, so that the remaining row is its unpaid twin.
 *
 * Example: a file with `shop,10,rent` twice was cancelled after the first row, and the file now has that row once.
 */
function mayBeUnpaidTwin(
  { file }: History,
  { pairs, rewritten, payments, missing }: Comparison,
): readonly Conflict[] {
  /** Returns a test of whether the earlier file had more copies of a row than this file has, and more than are paid. */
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
    // Older releases stored no count of equal rows, and the count does not apply if the file's unread columns have changed. In
    // those cases, suspect every shortened file of a partly paid list.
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
 * An unpaid row equals a payment outside the list. Payments from before the user declared the rows to be new debts do not count.
 *
 * Example: the list was cancelled before `shop,10,INV-1`, another list has paid that row since, and the file still has it.
 */
function repeatsOutsidePayment(history: History, list: Comparison): readonly Conflict[] {
  const { file, nowMs } = history
  const { accepted, open, kept } = list
  // An earlier order of this file counts as the user's answer only if it was a batch or had a name. Older releases let an unnamed
  // list count the payment of another unnamed list as its own.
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
 * Returns when the user declared the rows to be new debts by giving the list a name. `undefined` if the list has no name, or if the
 * declaration does not apply because the file uses `--continue` or has more rows.
 */
function namedMs(
  file: ListedFile,
  { batch, payments, batches, last }: Comparison,
): number | undefined {
  if (batch === '' || file.continued !== undefined || file.rows.length > (last?.rows ?? Infinity))
    return undefined
  return Math.min(...[payments[0], batches[0]].map((first) => first?.timeMs ?? Infinity))
}
