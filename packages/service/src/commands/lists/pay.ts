/**
 * Pays a list: says what it will do, asks, pays the rows that are not paid yet, and reports each of the others.
 * @module
 */
import { recordOf } from '@bcos-ts/common'
import { askYesNo, EXIT_FAILURE, EXIT_OK, isTty, tableOf, UsageError } from '@bcos-ts/shell'
import type { Asset, Operation, Problem } from '../../api/types.ts'
import { amountText, moneyText, unitsOf } from '../../business/amounts.ts'
import { fail, problemOf } from '../../errors.ts'
import { MAIN } from '../../store/keys.ts'
import { acceptedAuditor } from '../auditor.ts'
import { counted, type Desk, safe, sayIssuers, show, timeText } from '../desk.ts'
import { EXIT_UNFINISHED, isWaiting, submit } from '../perform.ts'
import { type IdentifiedPayment, identify } from './identity.ts'
import { type ListOptions, paymentsOf } from './payments.ts'
import { linesText, paymentText, rangesOf, SHOWN_MAX } from './texts.ts'

/** One chain of hidden payments is sent while the next is proved. An interruption leaves this many unfinished. */
const IN_FLIGHT = { public: 200, hidden: 64 }
const TABLE_ROWS_MAX = 100
const PROGRESS_MS = { terminal: 200, log: 10_000 }

type Status =
  | 'paid'
  | 'paidBefore'
  | 'changed'
  | 'awaitingApproval'
  | 'unknown'
  | 'noEffect'
  | 'notStarted'

const STATUS_TEXTS: Readonly<Record<Status, string>> = {
  paid: 'paid',
  paidBefore: 'paid before',
  changed: 'changed after its payment was ordered',
  awaitingApproval: 'awaiting a second person',
  unknown: 'with an unknown outcome',
  noEffect: 'without effect',
  notStarted: 'not started',
}

const VERDICT_TEXTS = {
  enough: 'suffices',
  short: 'is too low',
  uncertain: 'is checked again after the rows that have begun',
} as const

interface Row extends IdentifiedPayment {
  operation: Operation | undefined
  status: Status
  problem: Problem | undefined
}

/** Resolves with the exit code. Throws `CLI_USAGE` for a wrong row, and `SERVICE_REFUSED` for a balance that is too low. */
export async function payList(desk: Desk, options: ListOptions): Promise<number> {
  const { terminal, isJson } = desk
  const tell = (line: string): void => {
    terminal.clearStatus()
    terminal[isJson ? 'say' : 'print'](safe(line))
  }
  const { payments, notes } = await paymentsOf(desk, options)
  const rows = (await identify(desk, payments, options)).map(rowOf)
  for (const line of paidBeforeLines(rows)) tell(line)
  for (const note of notes) terminal.say(safe(note))
  const open = rows.filter(isOpen)
  showRows(desk, open)
  const { lacks, isUncertain } = await checkBalances(desk, rows, tell)
  sayIssuers(
    desk,
    open.map(({ asset }) => ({ ...asset, asset: asset.name })),
  )
  if (lacks.length > 0)
    fail(
      'SERVICE_REFUSED',
      `nothing was paid, because the balance of ${lacks.join(' and ')} is too low`,
    )
  const auditors = new Map<string, string>()
  for (const asset of new Set(open.map(({ request }) => request.asset)))
    auditors.set(asset, await acceptedAuditor(desk, asset))
  if (open.length > 0 && !options.isAgreed) {
    if (!isTty(terminal.input))
      throw new UsageError(
        '--yes',
        'nothing was paid; there is no terminal to ask, so add this option',
      )
    if (!(await askYesNo(terminal, `Pay ${counted(open.length, 'row')}?`))) {
      terminal.say('Nothing was paid.')
      return EXIT_FAILURE
    }
  }
  // The rows that an earlier run has begun decide whether the balance suffices for the others.
  const begun = isUncertain ? open.filter(isBegun) : []
  const others = isUncertain ? open.filter((row) => !isBegun(row)) : open
  await payRows(desk, begun, auditors)
  if (begun.some(isBegun)) return report(desk, rows)
  if (isUncertain && (await checkBalances(desk, others, tell)).lacks.length > 0) {
    report(desk, rows)
    return EXIT_FAILURE
  }
  await payRows(desk, others, auditors)
  return report(desk, rows)
}

/** Tells the sum and the balance of each asset. `lacks` names the assets whose balance is too low. */
async function checkBalances(
  desk: Desk,
  rows: readonly Row[],
  tell: (line: string) => void,
): Promise<{ readonly lacks: readonly string[]; readonly isUncertain: boolean }> {
  const lacks: string[] = []
  let isUncertain = false
  for (const same of groupsOf(rows, ({ request }) => request.asset)) {
    const { line, verdict } = await summaryOf(desk, same)
    tell(line)
    if (verdict === 'short') lacks.push(same[0].asset.name)
    if (verdict === 'uncertain') isUncertain = true
  }
  return { lacks, isUncertain }
}

/** Works on the items in their order, `count` at a time. After a failure, it starts no further one. */
async function inTurns<T>(
  items: readonly T[],
  count: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  let next = 0
  const worker = async (): Promise<void> => {
    try {
      for (let item; (item = items[next++]) !== undefined;) await work(item)
    } finally {
      next = items.length
    }
  }
  await Promise.all(Array.from({ length: count }, worker))
}

function groupsOf(
  rows: readonly Row[],
  nameOf: (row: Row) => string,
): readonly (readonly [Row, ...Row[]])[] {
  const groups = new Map<string, [Row, ...Row[]]>()
  for (const row of rows) {
    const group = groups.get(nameOf(row))
    if (group === undefined) groups.set(nameOf(row), [row])
    else group.push(row)
  }
  return [...groups.values()]
}

/** Shows progress, but not more often than a person or a log needs it. */
function meterOf({ terminal, clock }: Desk): (text: () => string) => void {
  const periodMs = isTty(terminal.errors) ? PROGRESS_MS.terminal : PROGRESS_MS.log
  let shownMs = clock.nowMs()
  return (text) => {
    if (clock.nowMs() - shownMs < periodMs) return
    shownMs = clock.nowMs()
    terminal.status(safe(text()))
  }
}

function statusOf({ state, outcome }: Operation): Status {
  if (state === 'succeeded') return 'paid'
  if (state === 'awaitingApproval') return state
  return outcome === 'unknown' ? 'unknown' : 'noEffect'
}

function rowOf(payment: IdentifiedPayment): Row {
  const found = payment.operation === undefined ? 'notStarted' : statusOf(payment.operation)
  const status = found === 'paid' ? 'paidBefore' : found
  return { ...payment, status: payment.isDifferent ? 'changed' : status, problem: undefined }
}

const isOpen = ({ status }: Row): boolean => status !== 'paidBefore' && status !== 'changed'
const isBegun = ({ status }: Row): boolean => status === 'unknown'

/** Shows the rows as they were read. A table of thousands of rows would take minutes, so a long list gets plain lines. */
function showRows({ terminal, isJson }: Desk, rows: readonly Row[]): void {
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

const moneyOf = (units: bigint, asset: Asset): string =>
  moneyText(amountText(units, asset), asset.name)

const sumOf = (rows: readonly Row[]): bigint => rows.reduce((sum, { units }) => sum + units, 0n)

const rowText = ({ line, units, asset, request }: Row): string =>
  `Line ${line}, ${moneyOf(units, asset)} to ${request.to}`

function paidBeforeLines(rows: readonly Row[]): readonly string[] {
  const paid = rows.filter(({ status }) => status === 'paidBefore')
  const timeOf = ({ operation }: Row): string => timeText(operation?.time ?? '')
  const dayOf = (row: Row): string => timeOf(row).slice(0, 10)
  const lines =
    paid.length <= SHOWN_MAX
      ? paid.map((row) => `${rowText(row)}, was paid on ${timeOf(row)}.`)
      : groupsOf(paid, dayOf).map((same) => `Paid on ${dayOf(same[0])}: lines ${rangesOf(same)}.`)
  const changed = rows.flatMap((row) =>
    row.status === 'changed' && row.operation !== undefined
      ? `${rowText(row)}${row.request.reference ? ` for "${row.request.reference}"` : ''}, is left out: it was ordered as ${paymentText(row.operation)}. If it is the same debt, restore the row, and settle any difference separately. If it is another debt, pay it in a new list.`
      : [],
  )
  const advice =
    'These rows are not paid again. If some are new debts, put only those into another file, and pay it with --batch and a new name.'
  return [...lines, ...(paid.length > 0 ? [advice] : []), ...changed]
}

/** Count, sum and balance for the rows of one asset. */
async function summaryOf(
  { client, group, account = MAIN }: Desk,
  rows: readonly [Row, ...Row[]],
): Promise<{ readonly line: string; readonly verdict: keyof typeof VERDICT_TEXTS }> {
  const [{ asset, request }] = rows
  const open = rows.filter(isOpen)
  const all = `${counted(rows.length, 'payment')} of ${moneyOf(sumOf(rows), asset)} in all, ${rows.filter(({ status }) => status === 'paidBefore').length.toLocaleString('en')} paid before`
  if (open.length === 0) return { line: `${all}.`, verdict: 'enough' }
  const { items } = await client.call('listBalances', { group, asset: request.asset })
  const found = items.find((one) => one.account === account)
  if (found === undefined && account !== MAIN)
    fail('SERVICE_NOT_FOUND', `the service has no account "${account}"`)
  if (found?.problem !== undefined) fail('SERVICE_REFUSED', safe(found.problem))
  const balance = unitsOf(found?.amount ?? '0', asset)
  // The balance may already lack the payments that are on their way.
  const isShort = balance < sumOf(open.filter((row) => !isBegun(row)))
  const doubt = isShort ? 'short' : 'uncertain'
  const verdict = balance >= sumOf(open) ? 'enough' : doubt
  return {
    line: `${all}. To pay: ${open.length.toLocaleString('en')} of ${moneyOf(sumOf(open), asset)}. The balance of ${moneyOf(balance, asset)} ${VERDICT_TEXTS[verdict]}.`,
    verdict,
  }
}

/** After an unknown outcome, such as in an outage, it starts no further row. */
async function payRows(
  desk: Desk,
  rows: readonly Row[],
  auditors: ReadonlyMap<string, string>,
): Promise<void> {
  const meter = meterOf(desk)
  const run = { done: 0, isStopped: false }
  const showProgress = (problem?: Problem): void =>
    meter(
      () =>
        `${run.done.toLocaleString('en')} of ${counted(rows.length, 'row')} done${problem === undefined ? '' : `: ${problem.message}`} …`,
    )
  const count = rows.some(({ asset }) => asset.isHidden) ? IN_FLIGHT.hidden : IN_FLIGHT.public
  // A row waits behind the earlier ones, so each of their outcomes gives it new time.
  const waiting = new Map<Row, number>()
  const noteOutcome = ({ line }: Row): void => {
    for (const other of waiting.keys())
      if (other.line > line) waiting.set(other, desk.clock.nowMs())
  }
  await inTurns(rows, count, async (row) => {
    if (run.isStopped) return
    if (row.asset.isHidden) waiting.set(row, -Infinity)
    const patient = { ...desk, lastProgressMs: () => waiting.get(row) ?? -Infinity }
    const { key, list, operation: known } = row
    // Equal keys can have references in different spellings, and a key takes only its first request.
    const request =
      known === undefined ? row.request : { ...row.request, reference: known.terms.reference }
    try {
      const auditor = auditors.get(request.asset)
      const write = {
        kind: 'pay',
        key,
        list,
        request,
        auditor,
        isRetry: known !== undefined,
      } as const
      const operation = await submit(patient, write, ({ problem }) => showProgress(problem))
      Object.assign(row, { operation, status: statusOf(operation), problem: operation.problem })
      if (isWaiting(operation)) run.isStopped = true
      else noteOutcome(row)
    } catch (error) {
      row.problem = problemOf(error)
      const isRefused = /INVALID_REQUEST|NOT_FOUND|REFUSED|BUSY/.test(row.problem.code)
      row.status = isRefused ? 'noEffect' : 'unknown'
      if (!isRefused) run.isStopped = true
    }
    waiting.delete(row)
    run.done += 1
    showProgress()
  })
}

function report(desk: Desk, rows: readonly Row[]): number {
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
  const advice = left.some(isOpen)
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
