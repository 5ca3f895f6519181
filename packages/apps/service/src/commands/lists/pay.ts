/**
 * The command `pay --list`: shows how the service has read a file of payments, asks the user, has the service pay it,
 * and shows the progress.
 * @module
 */
import { Buffer } from 'node:buffer'
import { randomUUID } from 'node:crypto'
import { basename } from 'node:path'
import { BcosError } from '@bcos-ts/common/internal'
import { askYesNo, EXIT_FAILURE, isTty, UsageError } from '@bcos-ts/shell/internal/client'
import type { ListBatch, ListCheck, ListRequest, ListRow } from '../../api/list-types.ts'
import { problemOf, ServiceError } from '../../errors.ts'
import { refusalIn } from '../../lists/refusal.ts'
import { counted, safe } from '../../text.ts'
import { requireAcceptedAuditor } from '../auditor.ts'
import { type MemberContext, sayIssuers, signerOf } from '../member-context.ts'
import { numberOf } from '../numbers.ts'
import { reportOutage } from '../perform.ts'
import { followBatch, rowsOf, sayUnfinished } from './batches.ts'
import { report, showCheck } from './report.ts'

/** The options of `pay --list`. */
export interface ListOptions extends Omit<
  ListRequest,
  'name' | 'account' | 'continue' | 'skipLines'
> {
  readonly file: string
  /** The value of `--continue`: the id of the earlier payment list of which this file is a new version. */
  readonly continued?: string | undefined
  readonly skippedLines?: string | undefined
  readonly isAgreed: boolean
}

/**
 * Pays a file of payments, and resolves with the exit code. Throws `CLI_USAGE` for an invalid row or an ambiguous file,
 * and `SERVICE_REFUSED` if the balance is too low.
 */
export async function payList(context: MemberContext, options: ListOptions): Promise<number> {
  const { client, group, terminal } = context
  const { file, continued, skippedLines, isAgreed, ...rest } = options
  const upload = {
    group,
    ...rest,
    ...signerOf(context),
    batch: rest.batch || undefined,
    name: basename(file),
    continue: continued,
    skipLines: skippedLines,
    content: Buffer.from(await bytesOf(file)).toString('base64'),
  }
  const checkFile = () =>
    during(context, 'Checking the list …', client.call('checkList', upload)).catch(explain)
  const check = await checkFile()
  if (check.stop === undefined && check.refusals.length === 0) showCheck(context, check)
  if (check.digest === undefined) return refuseList(context, file, check)
  if (!(await agree(context, check, isAgreed))) {
    terminal.say('Nothing was paid.')
    await sayUnfinished(context, file, check)
    return EXIT_FAILURE
  }
  let batch
  try {
    const stored = client.call(
      'payList',
      { ...upload, digest: check.digest, wait: 0 },
      { key: randomUUID() },
    )
    batch = await during(context, 'Storing the list …', stored)
  } catch (error) {
    const problem = problemOf(error)
    if (problem.code === 'SERVICE_UNAVAILABLE')
      return reportOutage(context, problem, 'Run the same command again; no row is paid twice.')
    // The service has refused the file although the first check passed, perhaps because another payment list was stored in
    // between. Check the file again to get a detailed reason.
    const present = await checkFile()
    if (present.digest === undefined) return refuseList(context, file, present)
    throw error
  }
  if (batch.outcome === 'unknown')
    terminal.say(
      `The list is stored as batch ${numberOf(batch)}. Ctrl-C does not cancel it; "bcos-ts lists cancel ${numberOf(batch)}" does.`,
    )
  batch = await followBatch(context, batch)
  return report(context, batch, await resultsOf(context, batch, check))
}

/** Shows a status line during slow work, because a list of 20,000 rows takes seconds. It is shown only on a terminal. */
function during<T>({ terminal }: MemberContext, status: string, work: Promise<T>): Promise<T> {
  if (isTty(terminal.errors)) terminal.status(status)
  return work.finally(() => terminal.clearStatus())
}

/** Reads a file. `@bcos-ts/shell` is imported only here, so that other commands start without loading all of it. */
const bytesOf = async (file: string): Promise<Uint8Array> =>
  (await import('@bcos-ts/shell/internal')).readBytes(file)

/**
 * Returns the result of each row of the payment list, in the order of the file. Results are matched to rows by
 * idempotency key, because the service may have resumed an earlier upload with the same rows in another order.
 */
async function resultsOf(
  context: MemberContext,
  batch: ListBatch,
  { rows }: ListCheck,
): Promise<readonly ListRow[]> {
  const stored = new Map(
    (await rowsOf(context, batch).catch(() => [])).map((row) => [row.key, row]),
  )
  const resultOf = (row: ListRow): ListRow => ({
    ...row,
    status: 'unknown',
    ...stored.get(row.key),
    line: row.line,
  })
  return rows.map((row) => (row.status === 'paidBefore' ? row : resultOf(row)))
}

function explain(error: unknown): never {
  const { reason = '', message } = problemOf(error)
  if (!['noListToContinue', 'listOfOtherAccount', 'listOfOtherName'].includes(reason)) throw error
  throw new BcosError('CLI_USAGE', safe(message), { details: {} })
}

async function refuseList(context: MemberContext, file: string, check: ListCheck): Promise<never> {
  const { lines, summary, isAboutFile } = refusalIn(check)
  for (const line of lines) context.terminal.say(safe(line))
  await sayUnfinished(context, file, check)
  if (isAboutFile) throw new UsageError(file, safe(summary.message))
  throw new ServiceError('SERVICE_REFUSED', { ...summary, message: safe(summary.message) })
}

/**
 * Asks the user whether to pay the payment list. It asks only if that would start or cancel at least one payment, and
 * `--yes` is not given.
 */
async function agree(
  context: MemberContext,
  { totals, replacedRows, resumes }: ListCheck,
  isAgreed: boolean,
): Promise<boolean> {
  const { terminal } = context
  const due = resumes === undefined ? totals.filter(({ dueRows }) => dueRows > 0) : []
  sayIssuers(
    context,
    due.map(({ asset, issuer }) => ({ asset, issuer })),
  )
  for (const { assetId = '', notice } of due)
    if (notice !== undefined) await requireAcceptedAuditor(context, assetId)
  const count = due.reduce((sum, { dueRows }) => sum + dueRows, 0)
  if (isAgreed || count + replacedRows === 0) return true
  if (isTty(terminal.input)) return askYesNo(terminal, `Pay ${counted(count, 'row')}?`)
  throw new UsageError('--yes', 'nothing was paid; there is no terminal to ask, so add this option')
}
