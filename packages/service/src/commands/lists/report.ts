/**
 * What the user reads about the rows of a list, before and after they are paid.
 * @module
 */
import { recordOf } from '@bcos-ts/common'
import { EXIT_FAILURE, EXIT_OK, tableOf } from '@bcos-ts/shell'
import type { Asset } from '../../api/types.ts'
import { amountText, moneyText } from '../../business/amounts.ts'
import { counted, type Desk, safe, show, timeText } from '../desk.ts'
import { EXIT_UNFINISHED } from '../perform.ts'
import { groupsOf } from './groups.ts'
import { isOpen, type Row, type Status } from './rows.ts'
import { linesText, paymentText, rangesOf, SHOWN_MAX } from './texts.ts'

const TABLE_ROWS_MAX = 100

const STATUS_TEXTS: Readonly<Record<Status, string>> = {
  paid: 'paid',
  paidBefore: 'paid before',
  changed: 'left out as a possible change of an ordered payment',
  awaitingApproval: 'awaiting a second person',
  unknown: 'with an unknown outcome',
  noEffect: 'without effect',
  notStarted: 'not started',
  unchecked: 'not ordered by this command, but possibly by another one',
}

/** Shows the rows as they were read. A table of thousands of rows would take minutes, so a long list gets plain lines. */
export function showRows({ terminal, isJson }: Desk, rows: readonly Row[]): void {
  if (rows.length === 0) return
  const head = ['line', 'receiver', 'amount', 'reference']
  if (rows.some(({ serial }) => serial !== '')) head.push('serial number')
  const cells = rows.map(({ line, request, units, asset, serial }) =>
    [String(line), request.to, moneyOf(units, asset), request.reference ?? '', serial.toUpperCase()]
      .slice(0, head.length)
      .map(safe),
  )
  terminal[isJson ? 'say' : 'print'](
    rows.length > TABLE_ROWS_MAX
      ? [head, ...cells].map((one) => one.join('  ')).join('\n')
      : tableOf(terminal, head, cells),
  )
}

export const moneyOf = (units: bigint, asset: Asset): string =>
  moneyText(amountText(units, asset), asset.name)

const rowText = ({ line, units, asset, request }: Row): string =>
  `Line ${line}, ${moneyOf(units, asset)} to ${request.to}`

const timeOf = ({ operation }: Row): string => timeText(operation?.time ?? '')
const dayOf = (row: Row): string => timeOf(row).slice(0, 10)

export function paidBeforeLines(rows: readonly Row[]): readonly string[] {
  const paid = rows.filter(({ status }) => status === 'paidBefore')
  const lines =
    paid.length <= SHOWN_MAX
      ? paid.map((row) => `${rowText(row)}, was paid on ${timeOf(row)}.`)
      : groupsOf(paid, dayOf).map((same) => `Paid on ${dayOf(same[0])}: lines ${rangesOf(same)}.`)
  const advice =
    'These rows are not paid again. If some are new debts, put only those into another file, and pay it with --batch and a new name.'
  return [...lines, ...(paid.length > 0 ? [advice] : []), ...leftOutLines(rows)]
}

function leftOutLines(rows: readonly Row[]): readonly string[] {
  const lines = rows.flatMap((row) => {
    const { status, request, operation, possiblePayment } = row
    const payment = possiblePayment ?? operation
    if (status !== 'changed' || payment === undefined) return []
    const cells =
      (payment.terms.list?.period ?? row.period) === row.period
        ? ''
        : ', with another title or further column'
    return `${rowText(row)}${request.reference ? ` for "${request.reference}"` : ''}, is left out: it ${possiblePayment ? 'may have been' : 'was'} ordered as ${paymentText(payment)}${cells}.`
  })
  const advice =
    'If you have changed or removed a paid row, undo that, run the same command again, and settle any difference separately. Do not restore an unpaid row that is not owed. A row that is exactly such a payment needs nothing more. Move a row to a new list only if it is none of these payments.'
  return lines.length === 0 ? [] : [...lines, advice]
}

export function report(desk: Desk, rows: readonly Row[]): number {
  const { terminal } = desk
  const left = rows.filter(({ status }) => status !== 'paid' && status !== 'paidBefore')
  const reasonOf = ({ status, problem }: Row): string =>
    STATUS_TEXTS[status] + (problem === undefined ? '' : ` (${problem.message})`)
  for (const same of groupsOf(left, reasonOf).slice(0, SHOWN_MAX)) {
    const place = same.length === 1 ? rowText(same[0]) : `Lines ${rangesOf(same)}`
    terminal.say(safe(`${place}: ${reasonOf(same[0])}.`))
  }
  const unread = rows.filter(({ operation }) => recordOf(operation?.result)['isReferencePrivate'])
  if (unread.length > 0)
    terminal.say(
      `The reference has not reached the receiver of ${linesText(unread)}, for which no key is known.`,
    )
  const counts = Object.entries(STATUS_TEXTS).flatMap(([name, text]) => {
    const count = rows.filter(({ status }) => status === name).length
    return count === 0 && name !== 'paid' ? [] : [`${count.toLocaleString('en')} ${text}`]
  })
  const advice =
    left.some(isOpen) && left.every(({ status }) => status !== 'unchecked')
      ? ' Run the same command again to continue; no row is paid twice.'
      : ''
  show(desk, `${counted(rows.length, 'row')}: ${counts.join(', ')}.${advice}`, {
    list: rows[0]?.list.id,
    items: rows.map(({ line, serial, status, key, request, asset, operation, problem }) => ({
      line,
      serial: serial || undefined,
      status,
      ...request,
      asset: asset.name,
      key,
      time: operation?.time,
      transaction: operation?.transaction,
      problem,
    })),
  })
  if (left.length === 0) return EXIT_OK
  return left.every(({ status }) => status === 'noEffect' || status === 'changed')
    ? EXIT_FAILURE
    : EXIT_UNFINISHED
}
