/**
 * The commands that list, show and cancel batches. A batch is a stored order to pay the rows of a payment list.
 * @module
 */
import { parse } from 'node:path'
import { sleep } from '@bcos-ts/common/internal'
import { EXIT_FAILURE, EXIT_OK, isTty } from '@bcos-ts/shell/internal/client'
import type { BatchState, ListBatch, ListCheck, ListRow } from '../../api/list-types.ts'
import type { Operation } from '../../api/types.ts'
import { moneyText } from '../../chain/amounts.ts'
import { problemOf, refuse } from '../../errors.ts'
import { LOCAL_ACTOR } from '../../host.ts'
import { counted, safe } from '../../text.ts'
import { type MemberContext, readPages, show, showList, timeText } from '../member-context.ts'
import { isNamed, numberOf } from '../numbers.ts'
import { EXIT_UNFINISHED } from '../perform.ts'
import { countsText, showRows } from './report.ts'

const ROWS_AT_ONCE = 2000
const POLL_SECONDS = { terminal: 1, log: 2 }
const LOG_PERIOD_MS = 10_000

const STATES: Readonly<Record<BatchState, string>> = {
  awaitingApproval: 'awaits a second person',
  running: 'is running',
  finished: 'has finished',
  declined: 'was declined',
  cancelled: 'was cancelled',
  replaced: 'was replaced with a later version',
  stopped: 'has stopped',
}

const stateText = ({ state, endedBy, problem }: ListBatch): string =>
  STATES[state] +
  (endedBy === undefined ? '' : ` by ${endedBy === LOCAL_ACTOR.name ? 'a command' : endedBy}`) +
  (problem === undefined ? '' : `: ${problem.message}`)

const batchText = (batch: ListBatch): string =>
  `The batch ${numberOf(batch)} of the list "${batch.name}" ${stateText(batch)}.`

const read = ({ client, group }: MemberContext, unfinished: boolean, limit: number) =>
  readPages(limit, (paging) => client.call('listBatches', { group, unfinished, ...paging }))

export async function rowsOf(
  { client, group }: MemberContext,
  { id }: ListBatch,
): Promise<readonly ListRow[]> {
  const page = ({ cursor }: { readonly cursor: string | undefined }) =>
    client.call('listBatchRows', { group, id, cursor, limit: ROWS_AT_ONCE })
  return (await readPages(Infinity, page)).items
}

/**
 * Tells the user if the service is still paying an earlier upload of this payment list. Otherwise the message "nothing
 * was paid" could suggest that the earlier run has stopped too.
 */
export async function sayUnfinished(
  context: MemberContext,
  file: string,
  { list, stop }: ListCheck,
): Promise<void> {
  const isRelated = (batch: ListBatch): boolean =>
    batch.file === parse(file).name || batch.list === list || batch.list === stop?.continue
  for (const batch of (await read(context, true, Infinity)).items.filter(isRelated))
    context.terminal.say(
      safe(
        `${batchText(batch)} It goes on unless you run "bcos-ts lists cancel ${numberOf(batch)}".`,
      ),
    )
}

const leftOf = ({ counts }: ListBatch): number => counts.notStarted + counts.unknown

/**
 * Shows the progress of paying a payment list until all its rows have finished, it awaits approval, or no row has
 * finished for the time of `--wait`.
 */
export async function followBatch(context: MemberContext, first: ListBatch): Promise<ListBatch> {
  const { client, group, clock, timers, terminal, waitSeconds } = context
  const wait = Math.min(POLL_SECONDS[isTty(terminal.errors) ? 'terminal' : 'log'], waitSeconds)
  let batch = first
  let movedMs = clock.nowMs()
  let shownMs = clock.nowMs()
  while (
    leftOf(batch) > 0 &&
    batch.state !== 'awaitingApproval' &&
    clock.nowMs() - movedMs < 1000 * waitSeconds
  ) {
    const last = batch
    batch = await client
      .call('getBatch', { group, id: last.id, wait })
      .catch(async (error: unknown) => {
        await sleep(timers, 1000 * wait)
        return { ...last, problem: problemOf(error) }
      })
    if (leftOf(batch) < leftOf(last)) movedMs = clock.nowMs()
    if (!isTty(terminal.errors) && clock.nowMs() - shownMs < LOG_PERIOD_MS) continue
    shownMs = clock.nowMs()
    const done = (leftOf(first) - leftOf(batch)).toLocaleString('en')
    terminal.status(
      safe(
        `${done} of ${counted(leftOf(first), 'row')} done${batch.problem ? `: ${batch.problem.message}` : ''} …`,
      ),
    )
  }
  terminal.clearStatus()
  if (batch.state !== 'finished' && (batch.state !== 'running' || batch.problem))
    terminal.say(safe(batchText(batch)))
  return batch
}

/** After `operation` has approved a payment list, shows the progress of paying that list. Resolves with the exit code. */
export async function followAllowed(context: MemberContext, operation: Operation): Promise<number> {
  const allowed = await context.client.call('getBatch', { group: context.group, id: operation.id })
  const batch = await followBatch(context, allowed)
  show(context, `${operation.text}: approved. Its rows: ${countsText(batch.counts)}.`, {
    ...operation,
    batch,
  })
  return { paid: EXIT_OK, incomplete: EXIT_FAILURE, unknown: EXIT_UNFINISHED }[batch.outcome]
}

export async function printBatches(
  context: MemberContext,
  all: boolean,
  limit: number,
): Promise<void> {
  showList(context, await read(context, !all, limit), {
    head: ['number', 'time', 'by', 'list', 'total', 'state', 'rows'],
    empty: all ? 'This member has no batch yet.' : 'No batch is unfinished.',
    cellsOf: (batch) => [
      numberOf(batch),
      timeText(batch.time),
      batch.requestedBy,
      batch.name,
      batch.totals.map(({ amount, asset }) => moneyText(amount, asset)).join(', '),
      stateText(batch),
      countsText(batch.counts),
    ],
  })
}

/** Finds a stored payment list (a batch) by its short number or id. Throws `SERVICE_NOT_FOUND` unless exactly one matches. */
async function batchNamed(context: MemberContext, number: string): Promise<ListBatch> {
  for (const unfinished of [true, false]) {
    const [found, other] = (await read(context, unfinished, Infinity)).items.filter(isNamed(number))
    if (other !== undefined)
      refuse('notFoundForOperator', {
        message: 'two batches have this number; name the id that --json shows',
      })
    if (found !== undefined) return found
  }
  return refuse('notFoundForOperator', {
    message: safe(`no batch has the number ${number}; "bcos-ts lists --all" lists them`),
  })
}

export async function printBatch(context: MemberContext, number: string): Promise<void> {
  const batch = await batchNamed(context, number)
  const items = await rowsOf(context, batch)
  if (!context.isJson) showRows(context, items, true)
  show(context, `${batchText(batch)} Its rows: ${countsText(batch.counts)}.`, { ...batch, items })
}

export async function cancelBatch(context: MemberContext, number: string): Promise<void> {
  const { id } = await batchNamed(context, number)
  const batch = await context.client.call('cancelBatch', { group: context.group, id }, { key: id })
  const begun = batch.outcome === 'unknown' ? ' The rows that have begun still finish.' : ''
  show(context, `${batchText(batch)} Its rows: ${countsText(batch.counts)}.${begun}`, batch)
}
