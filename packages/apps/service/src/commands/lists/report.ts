/**
 * Prints the rows of a payment list for the user, before and after they are paid.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import { EXIT_FAILURE, EXIT_OK, tableOf } from '@bcos-ts/shell/internal/client'
import type { ListBatch, ListCheck, ListRow, ListTotal, RowStatus } from '../../api/list-types.ts'
import { moneyText } from '../../chain/amounts.ts'
import { concernsInvoice, rowTieText } from '../../invoices/terms-text.ts'
import { SHOWN_MAX } from '../../lists/refusal.ts'
import { counted, safe } from '../../text.ts'
import { type MemberContext, show, signerOf, timeText } from '../member-context.ts'
import { EXIT_UNFINISHED } from '../perform.ts'

const TABLE_ROWS_MAX = 100

const STATUS_TEXTS: Readonly<Record<RowStatus, string>> = {
  paid: 'paid',
  paidBefore: 'paid before',
  awaitingApproval: 'awaiting a second person',
  unknown: 'with an unknown outcome',
  noEffect: 'without effect',
  notStarted: 'not started',
  cancelled: 'cancelled',
}

const FUNDING_TEXTS = {
  enough: 'suffices',
  short: 'is too low',
  uncertain: 'is checked again after the rows that have begun',
} as const

export function countsText(counts: Readonly<Partial<Record<string, number>>>): string {
  const texts = Object.entries(STATUS_TEXTS).flatMap(([status, text]) => {
    const count = counts[status] ?? 0
    return count === 0 && status !== 'paid' ? [] : `${count.toLocaleString('en')} ${text}`
  })
  return texts.join(', ')
}

/** Formats the line numbers of rows as ranges, such as `2-40, 43`. */
function rangesOf(rows: readonly ListRow[]): string {
  const ranges: [first: number, last: number][] = []
  for (const { line } of rows) {
    const range = ranges.at(-1)
    if (range?.[1] === line - 1) range[1] = line
    else ranges.push([line, line])
  }
  const shown = ranges.slice(0, SHOWN_MAX).map(([a, b]) => (a === b ? a : `${a}-${b}`))
  return shown.join(', ') + (ranges.length > SHOWN_MAX ? ' and more' : '')
}

const rowText = ({ line, amount, asset, to }: ListRow): string =>
  `Line ${line}, ${moneyText(amount, asset)} to ${to}`
const resultText = ({ status, problem }: ListRow): string =>
  STATUS_TEXTS[status] + (problem === undefined ? '' : ` (${problem.message})`)

function tell({ terminal, isJson }: MemberContext, text: string): void {
  terminal[isJson ? 'say' : 'print'](text)
}

/** Prints rows as a table. A long list gets plain lines, because formatting thousands of rows as a table would take minutes. */
export function showRows(
  context: MemberContext,
  rows: readonly ListRow[],
  isWithResults = false,
): void {
  if (rows.length === 0) return
  const columns: (readonly [string, (row: ListRow) => string])[] = [
    ['line', ({ line }) => String(line)],
    ['receiver', ({ to }) => to],
    ['amount', ({ amount, asset }) => moneyText(amount, asset)],
    ['reference', ({ reference = '' }) => reference],
  ]
  if (rows.some(({ serial }) => serial !== undefined))
    columns.push(['serial number', ({ serial = '' }) => serial.toUpperCase()])
  if (rows.some(concernsInvoice)) columns.push(['invoice', rowTieText])
  if (isWithResults) columns.push(['result', resultText])
  const head = columns.map(([name]) => name)
  const cells = rows.map((row) => columns.map(([, cellOf]) => safe(cellOf(row))))
  tell(
    context,
    rows.length > TABLE_ROWS_MAX
      ? [head, ...cells].map((one) => one.join('  ')).join('\n')
      : tableOf(context.terminal, head, cells),
  )
}

const dayOf = ({ time = '' }: ListRow): string => timeText(time).slice(0, 10)

function paidBeforeLines(paid: readonly ListRow[]): readonly string[] {
  if (paid.length === 0) return []
  const lines =
    paid.length <= SHOWN_MAX
      ? paid.map((row) => `${rowText(row)}, was paid on ${timeText(row.time ?? '')}.`)
      : [...groupBy(paid, dayOf).values()].map(
          (same) => `Paid on ${dayOf(same[0])}: lines ${rangesOf(same)}.`,
        )
  return [
    ...lines,
    'These rows are not paid again. If some are new debts, put only those into another file, and pay it with --repeat-rows and a new name in --batch.',
  ]
}

function totalText(
  { rows, amount, asset, dueRows, dueAmount, balance, funding }: ListTotal,
  paidCount: number,
): string {
  const all = `${counted(rows, 'payment')} of ${moneyText(amount, asset)} in all, ${paidCount.toLocaleString('en')} paid before.`
  if (funding === undefined) return all
  return `${all} To pay: ${dueRows.toLocaleString('en')} of ${moneyText(dueAmount, asset)}. The balance of ${moneyText(balance, asset)} ${FUNDING_TEXTS[funding]}.`
}

/** Prints the dry run of a payment list: its rows as the service has read them, and what paying them would do. */
export function showCheck(
  context: MemberContext,
  { rows, notes, totals, replacedRows, needsApproval }: ListCheck,
): void {
  const paid = rows.filter(({ status }) => status === 'paidBefore')
  for (const line of paidBeforeLines(paid)) tell(context, safe(line))
  for (const note of notes) context.terminal.say(safe(note))
  showRows(
    context,
    rows.filter(({ status }) => status !== 'paidBefore'),
  )
  for (const total of totals)
    tell(context, safe(totalText(total, paid.filter(({ asset }) => asset === total.asset).length)))
  if (replacedRows > 0)
    tell(
      context,
      `This file replaces ${counted(replacedRows, 'row')} of its earlier version that have not begun.`,
    )
  if (needsApproval) tell(context, 'A second person approves the whole list.')
}

/** Prints the result of paying a payment list, and returns the exit code, which is 0 only if every row is paid. */
export function report(
  context: MemberContext,
  batch: ListBatch,
  results: readonly ListRow[],
): number {
  const { terminal } = context
  const isAsked = batch.state === 'awaitingApproval'
  const rows = results.map((row): ListRow =>
    isAsked && row.status === 'notStarted' ? { ...row, status: 'awaitingApproval' } : row,
  )
  const left = rows.filter(({ status }) => status !== 'paid' && status !== 'paidBefore')
  for (const same of [...groupBy(left, resultText).values()].slice(0, SHOWN_MAX))
    terminal.say(
      safe(
        `${same.length === 1 ? rowText(same[0]) : `Lines ${rangesOf(same)}`}: ${resultText(same[0])}.`,
      ),
    )
  const unread = rows.filter((row) => row.status === 'paid' && row.isReferencePrivate)
  if (unread.length > 0)
    terminal.say(
      `The reference has not reached the receiver of ${unread.length === 1 ? 'line' : 'lines'} ${rangesOf(unread)}, for which no key is known.`,
    )
  const counts = Object.fromEntries(
    [...groupBy(rows, ({ status }) => status).values()].map((same) => [
      same[0].status,
      same.length,
    ]),
  )
  const withAccount = (row: ListRow) => ({ ...row, ...signerOf(context) })
  const hasEnded = left.every(({ status }) => status === 'noEffect' || status === 'cancelled')
  const purpose = hasEnded ? 'pay the other rows' : 'learn the outcome'
  const advice =
    left.length === 0 || batch.state === 'replaced'
      ? ''
      : ` Run the same command again to ${purpose}; no row is paid twice.`
  show(context, `${counted(rows.length, 'row')}: ${countsText(counts)}.${advice}`, {
    list: batch.list,
    batch: batch.id,
    items: rows.map(withAccount),
  })
  if (left.length === 0) return EXIT_OK
  return hasEnded ? EXIT_FAILURE : EXIT_UNFINISHED
}
