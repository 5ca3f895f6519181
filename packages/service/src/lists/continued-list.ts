/**
 * What stops a file that continues a list.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import type { ListStop } from '../api/list-types.ts'
import type { Comparison, Doubt } from './comparison.ts'
import { type Entry, isFormer, RECENT_MS } from './entries.ts'
import type { History } from './history.ts'
import { isLasting } from './keys.ts'
import { type ListedFile, type Row, shortDigest } from './listed-file.ts'
import { finalDoubts, repeatedPayments, unpaired } from './repetitions.ts'
import { sameOrNew, stopOf } from './stops.ts'

export async function stopOfContinued(
  history: History,
  list: Comparison,
): Promise<ListStop | undefined> {
  const { file } = history
  const isAnswered = file.continued !== undefined || list.accepted !== undefined
  const changes = isAnswered ? [] : changesOf(file, list)
  if (changes.length > 0) return sameOrNew(history, list, changes)
  const changed = [...changedRows(list), ...possibleTwins(file, list)]
  if (changed.length > 0) return stopOf('changedPayment', changed)
  const final = finalDoubts(history, list)
  if (final.length > 0) return stopOf('paidElsewhere', final)
  const repeated = paidElsewhere(history, list)
  // The confirmation covers neither a later change of the file, nor a later payment.
  const keys = repeated.map(({ entry }) => entry.key).toSorted()
  const confirmation = list.id + shortDigest([file.edition, keys]).slice(0, 6)
  if (repeated.length === 0 || file.continued === confirmation) return undefined
  return { ...stopOf('paidElsewhere', repeated), continue: confirmation }
}

/** What only `--continue` accepts. A file is free to sort rows, to add rows, and to change or remove those that have not begun. */
function changesOf(file: ListedFile, list: Comparison): readonly Doubt[] {
  const { pairs, rewritten, kept, missing, waiting, earlierBatches, sharedCount } = list
  const shared = [...pairs, ...kept.pairs].flatMap(([row, entry]): Doubt | [] => {
    if (rewritten.has(row)) return { kind: 'rewritten', row, entry }
    // Equal rows in two files of one list can be two debts.
    const isOfOtherFile = (entry.terms.list?.file ?? file.name) !== file.name
    return isOfOtherFile && !isLasting(row.serial) ? { kind: 'equal', row, entry } : []
  })
  // A file that has nothing in common with a batch may be a further file, and must not cancel that batch unasked.
  const dropped = sharedCount === 0 && earlierBatches.length > 0 ? waiting : []
  return [
    ...shared,
    ...[...missing, ...dropped].map((entry): Doubt => ({ kind: 'missing', entry })),
  ]
}

/** The open rows that may be a changed form of a missing payment: those with its receiver or its serial number. */
function changedRows({ missing, open }: Comparison): readonly Doubt[] {
  const bySerial = groupBy(missing, ({ terms }) => terms.list?.serial ?? '')
  const bySubject = groupBy(missing, ({ member, subject }) => subject || member)
  const byMoney = groupBy(missing, ({ money }) => money)
  // The rows that 0.2.0 has paid on one day can be from several files, so a receiver alone says too little about them.
  const byMember = groupBy(
    missing.filter((entry) => !isFormer(entry)),
    ({ member }) => member,
  )
  return open.flatMap((row) => {
    const [entry] =
      (isLasting(row.serial) ? bySerial.get(row.serial) : undefined) ??
      bySubject.get(row.subject || row.member) ??
      byMoney.get(row.money) ??
      byMember.get(row.member) ??
      []
    return entry === undefined ? [] : { kind: 'changed', row, entry }
  })
}

/** The paid rows that may be the unpaid twins of their payments, because the user may have removed the paid ones from the file. */
function possibleTwins(
  file: ListedFile,
  { pairs, rewritten, payments, missing }: Comparison,
): readonly Doubt[] {
  /** Whether the earlier file had more such rows than this one has, and than are paid. */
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
    if (place === undefined || (isLasting(row.serial) && row.serial === place.serial)) return false
    if (!rewritten.has(row)) return lacksEqualRows(row, entry, place.copies)
    if (lacksDatedRows(row, entry, place.dateCopies ?? place.copies)) return true
    // Releases before batches have not counted such rows, and a file without its further columns hides them.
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

/** The open rows that equal a payment outside the list, unless the user has already called them new debts. */
function paidElsewhere(history: History, list: Comparison): readonly Doubt[] {
  const { file, nowMs } = history
  const { accepted, open, kept } = list
  // Earlier releases let an unnamed list count the payment of another unnamed list as its own.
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

/** When a name has declared the rows of the list to be new debts. That covers neither `--continue` nor added rows. */
function namedMs(
  file: ListedFile,
  { batch, payments, batches, last }: Comparison,
): number | undefined {
  if (batch === '' || file.continued !== undefined || file.rows.length > (last?.rows ?? Infinity))
    return undefined
  return Math.min(...[payments[0], batches[0]].map((first) => first?.timeMs ?? Infinity))
}
