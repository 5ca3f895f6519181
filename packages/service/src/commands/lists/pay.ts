/**
 * Pays a list: says what it will do, asks, pays the rows that are not paid yet, and reports each of the others.
 * @module
 */
import { randomUUID } from 'node:crypto'
import { messageOf, sleep } from '@bcos-ts/common'
import { hasWording } from '@bcos-ts/common/internal'
import { askYesNo, EXIT_FAILURE, isTty, UsageError } from '@bcos-ts/shell'
import type { Problem } from '../../api/types.ts'
import { unitsOf } from '../../business/amounts.ts'
import { fail, problemOf } from '../../errors.ts'
import { MAIN } from '../../store/keys.ts'
import { acceptedAuditor } from '../auditor.ts'
import { counted, type Desk, safe, sayIssuers } from '../desk.ts'
import { isWaiting, submit } from '../perform.ts'
import { groupsOf } from './groups.ts'
import type { ListDesk } from './history.ts'
import { identify } from './identity.ts'
import { type ListOptions, paymentsOf } from './payments.ts'
import { moneyOf, paidBeforeLines, report, showRows } from './report.ts'
import { isBegun, isOpen, type Row, rowOf, statusOf } from './rows.ts'

/** One chain of hidden payments is sent while the next is proved. An interruption leaves this many unfinished. */
const IN_FLIGHT = { public: 200, hidden: 64 }
const PROGRESS_MS = { terminal: 200, log: 10_000 }
/** The backoff between two runs of one command. */
const PAUSE_MS = { first: 500, longest: 16_000 }

const VERDICT_TEXTS = {
  enough: 'suffices',
  short: 'is too low',
  uncertain: 'is checked again after the rows that have begun',
} as const

/** What a command keeps from one run to the next. */
interface Command {
  readonly options: ListOptions
  readonly list: Awaited<ReturnType<typeof paymentsOf>>
  readonly auditors: Map<string, string>
  /** The keys that it has ordered. It does not order one again that has had no effect. */
  readonly ordered: Set<string>
  /** The rows of the latest run that the user has agreed to. */
  rows: readonly Row[]
}

/** Resolves with the exit code. Throws `CLI_USAGE` for a wrong row, and `SERVICE_REFUSED` for a balance that is too low. */
export async function payList(desk: Desk, options: ListOptions): Promise<number> {
  const { client, group, terminal, timers } = desk
  const list = await paymentsOf(desk, options)
  const command: Command = { options, list, auditors: new Map(), ordered: new Set(), rows: [] }
  const firstRun = {}
  for (let pauseMs = PAUSE_MS.first; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS.longest)) {
    const run = randomUUID()
    try {
      await client.findListed(group, { run, event: 'start' })
      const exitCode = await runOnce({ ...desk, run, firstRun }, command)
      if (exitCode !== 'outdated') return exitCode
    } catch (error) {
      if (command.ordered.size === 0) throw error
      return reportStop(desk, command, error)
    } finally {
      // The service also forgets an idle run by itself.
      await client.findListed(group, { run, event: 'end' }).catch(() => {})
    }
    terminal.status('Another command may have ordered similar rows. Comparing the list again …')
    await sleep(timers, pauseMs)
  }
}

/** For an error after the command has ordered rows. What it knows of the other rows may be outdated. */
function reportStop(desk: Desk, { rows, ordered }: Command, error: unknown): number {
  desk.terminal.say(safe(messageOf(error).replace('nothing was paid', 'nothing more was paid')))
  for (const row of rows) if (isOpen(row) && !ordered.has(row.key)) row.status = 'unchecked'
  return report(desk, rows)
}

/** Compares the rows with the earlier payments, and pays the open ones. It asks only if a row is open that the user has not agreed to. */
async function runOnce(desk: ListDesk, command: Command): Promise<number | 'outdated'> {
  const { options, list, auditors, ordered } = command
  const { terminal } = desk
  const rows = (await identify(desk, list.payments, options)).map((one) => rowOf(one, ordered))
  const open = rows.filter(isOpen)
  const isNew = (row: Row, at: number): boolean => row.status !== command.rows[at]?.status
  for (const line of paidBeforeLines(rows.filter(isNew))) tell(desk, line)
  if (command.rows.length === 0) for (const note of list.notes) terminal.say(safe(note))
  const agreed = new Set(command.rows.filter(isOpen).map(({ line }) => line))
  const added = open.filter(({ line }) => !agreed.has(line))
  showRows(desk, added)
  const { lacks, isUncertain } = await checkBalances(desk, rows)
  sayIssuers(
    desk,
    added.map(({ asset }) => ({ ...asset, asset: asset.name })),
  )
  if (lacks.length > 0)
    fail(
      'SERVICE_REFUSED',
      `nothing was paid, because the balance of ${lacks.join(' and ')} is too low`,
    )
  for (const asset of new Set(added.map(({ request }) => request.asset)))
    auditors.set(asset, await acceptedAuditor(desk, asset))
  if (added.length > 0 && !options.isAgreed && !(await askToPay(desk, open.length))) {
    if (ordered.size > 0) return report(desk, rows)
    terminal.say('Nothing was paid.')
    return EXIT_FAILURE
  }
  command.rows = rows
  return payAgreed(desk, command, isUncertain)
}

async function payAgreed(
  desk: ListDesk,
  command: Command,
  isUncertain: boolean,
): Promise<number | 'outdated'> {
  const { rows, ordered } = command
  const due = rows.filter((row) => isOpen(row) && !ordered.has(row.key))
  // The rows that an earlier run has begun decide whether the balance suffices for the others.
  const begun = isUncertain ? due.filter(isBegun) : []
  const others = isUncertain ? due.filter((row) => !isBegun(row)) : due
  if ((await payRows(desk, begun, command)).isOutdated) return 'outdated'
  if (begun.some(isBegun)) return report(desk, rows)
  if (isUncertain && (await checkBalances(desk, others)).lacks.length > 0) {
    report(desk, rows)
    return EXIT_FAILURE
  }
  return (await payRows(desk, others, command)).isOutdated ? 'outdated' : report(desk, rows)
}

function tell({ terminal, isJson }: Desk, line: string): void {
  terminal.clearStatus()
  terminal[isJson ? 'say' : 'print'](safe(line))
}

function askToPay({ terminal }: Desk, count: number): Promise<boolean> {
  if (isTty(terminal.input)) return askYesNo(terminal, `Pay ${counted(count, 'row')}?`)
  throw new UsageError('--yes', 'nothing was paid; there is no terminal to ask, so add this option')
}

/** Tells the sum and the balance of each asset. `lacks` names the assets whose balance is too low. */
async function checkBalances(
  desk: Desk,
  rows: readonly Row[],
): Promise<{ readonly lacks: readonly string[]; readonly isUncertain: boolean }> {
  const lacks: string[] = []
  let isUncertain = false
  for (const same of groupsOf(rows, ({ request }) => request.asset)) {
    const { line, verdict } = await summaryOf(desk, same)
    tell(desk, line)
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

const sumOf = (rows: readonly Row[]): bigint => rows.reduce((sum, { units }) => sum + units, 0n)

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
  desk: ListDesk,
  rows: readonly Row[],
  { auditors, ordered }: Command,
): Promise<{ readonly isOutdated: boolean }> {
  const meter = meterOf(desk)
  const progress = { done: 0, isStopped: false, isOutdated: false }
  const showProgress = (problem?: Problem): void =>
    meter(
      () =>
        `${progress.done.toLocaleString('en')} of ${counted(rows.length, 'row')} done${problem === undefined ? '' : `: ${problem.message}`} …`,
    )
  const count = rows.some(({ asset }) => asset.isHidden) ? IN_FLIGHT.hidden : IN_FLIGHT.public
  // A row waits behind the earlier ones, so each of their outcomes gives it new time.
  const waiting = new Map<Row, number>()
  const noteOutcome = ({ line }: Row): void => {
    for (const other of waiting.keys())
      if (other.line > line) waiting.set(other, desk.clock.nowMs())
  }
  await inTurns(rows, count, async (row) => {
    if (progress.isStopped || progress.isOutdated) return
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
        run: desk.run,
        request,
        auditor,
        isRetry: known !== undefined,
      } as const
      const operation = await submit(patient, write, ({ problem }) => showProgress(problem))
      Object.assign(row, { operation, status: statusOf(operation), problem: operation.problem })
      ordered.add(key)
      if (isWaiting(operation)) progress.isStopped = true
      else noteOutcome(row)
    } catch (error) {
      if (hasWording(error, 'listOutdated')) {
        progress.isOutdated = true
        return
      }
      row.problem = problemOf(error)
      const isRefused = /INVALID_REQUEST|NOT_FOUND|REFUSED|BUSY/.test(row.problem.code)
      row.status = isRefused ? 'noEffect' : 'unknown'
      if (!isRefused) progress.isStopped = true
    }
    waiting.delete(row)
    progress.done += 1
    showProgress()
  })
  return { isOutdated: progress.isOutdated && !progress.isStopped }
}
