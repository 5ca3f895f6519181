/**
 * The dry run of a payment list: works out what paying an uploaded file would do, and changes nothing.
 * @module
 */
import type { ListCheck, ListRequest, ListTotal } from '../api/list-types.ts'
import { rowOptionsIn } from '../api/payment-options.ts'
import type { ActionScope } from '../chain/action.ts'
import { amountText, unitsOf } from '../chain/amounts.ts'
import { MAIN } from '../host.ts'
import { allowanceFor } from '../operations/approval.ts'
import { digestOf } from '../store/digest.ts'
import type { StoredRow } from './batch-store.ts'
import type { Batch } from './batch.ts'
import { decide, type Decision } from './decision.ts'
import { type Entry, waitingEntryOf } from './entries.ts'
import { History, type HistoryParts } from './history.ts'
import { meaningsOf } from './invoice-rows.ts'
import { type ListedFile, listedFileOf } from './listed-file.ts'
import { planOf, shownRow } from './plan.ts'
import type { Reading } from './reading/payments.ts'
import type { RecentParts } from './recent-payments.ts'
import { assetsOf, balanceOf, type ListedAsset, totalOf, unitsIn } from './totals.ts'

export interface CheckParts
  extends
    Omit<ActionScope, 'store'>,
    Pick<HistoryParts, 'store' | 'operations' | 'batches' | 'nowMs'> {
  otherScope(group: string): Promise<(ActionScope & RecentParts) | undefined>
  /** The id that the batch (the stored order to pay this file) would get. */
  readonly batchId: string
  /** The payment lists that are still being paid or await approval, for all accounts of the service. */
  readonly unfinished: readonly Batch[]
}

export interface Checked extends Pick<CheckParts, 'batchId' | 'nowMs'> {
  /** The result of the dry run. Its rows are those that would be stored for paying the file, each with its payment request. */
  readonly check: Omit<ListCheck, 'rows'> & { readonly rows: readonly StoredRow[] }
  readonly file: ListedFile
  readonly decision: Decision
  readonly replaced: readonly Batch[]
}

const waitingIn = ({ rows, record }: Batch): readonly Entry[] =>
  rows.filter(({ order }) => order !== undefined).map((row) => waitingEntryOf(row, record.timeMs))

/**
 * Checks an uploaded payment list against earlier payments, invoices, the balance and the approval rule. `reading` is
 * the parsed file. Problems with single rows are part of the result. An unusable request, such as one for an unknown
 * account, throws a `ServiceError`.
 */
export async function checkList(
  parts: CheckParts,
  request: ListRequest,
  reading: Reading,
): Promise<Checked> {
  const file = await listedFileOf(request, reading.payments)
  const account = file.account ?? MAIN
  const unfinished = parts.unfinished.filter(({ record }) => record.account === account)
  const elsewhere = parts.unfinished.filter(
    ({ record }) => record.account !== account && record.file === file.name,
  )
  const history = await History.open(
    {
      ...parts,
      waiting: unfinished.flatMap(waitingIn),
      otherAccounts: parts.group.accountNames().filter((name) => name !== account),
      waitingElsewhere: elsewhere.flatMap(waitingIn),
    },
    file,
  )
  const decision = await decide(history)
  const { list, resumed, stop } = decision
  const assets = await assetsOf(parts, file)
  const isEarlier = ({ record }: Batch): boolean =>
    list.earlierBatches.some(({ id }) => id === record.id)
  // When checking rows against invoices, count the waiting rows of other payment lists only. The waiting rows of earlier
  // versions of this file are about to be replaced by it.
  const foreign = parts.unfinished.filter((batch) => !isEarlier(batch))
  const waitingRows = (folded: string) => foreign.flatMap((batch) => batch.waitingRows(folded))
  const plan = await planOf({
    ...parts,
    file,
    decision,
    history,
    meanings: await meaningsOf({ ...parts, waitingRows }, list.open, rowOptionsIn(request)),
    auditors: new Map(assets.map(({ id, auditor }) => [id, auditor])),
  })
  const replaced = resumed === undefined && stop === undefined ? unfinished.filter(isEarlier) : []
  const others = unfinished.filter((batch) => batch.record.state === 'running' && !isEarlier(batch))
  const totals = await Promise.all(
    assets.map((asset) =>
      fundedTotal(parts, { ...asset, account: file.account }, plan.rows, others),
    ),
  )
  const allowed = countedRows(parts, { account: file.account, assets, replaced }, plan.rows)
  const isFunded = totals.every(({ funding }) => funding !== 'short')
  const isPayable =
    resumed !== undefined || (stop === undefined && plan.refusals.length === 0 && isFunded)
  const agreed = [
    list.id,
    file.contentDigest,
    assets.map(({ auditor }) => auditor),
    paidInvoices(plan.rows),
  ]
  const check = {
    digest: isPayable ? digestOf(agreed) : undefined,
    list: list.id,
    resumes: resumed?.id,
    rows: allowed ?? plan.rows,
    // If the whole file is rejected as a possible duplicate, leave out the errors of single rows. They would mislead: a row
    // that an earlier payment list has paid would only be reported as naming a repaid invoice.
    refusals: stop === undefined ? plan.refusals : [],
    stop,
    totals,
    notes: notesOf(reading.layout),
    layout: reading.layout,
    header: reading.header,
    needsApproval:
      resumed === undefined ? allowed === undefined : resumed.state === 'awaitingApproval',
    replacedRows: replaced.reduce((sum, { record }) => sum + record.counts.notStarted, 0),
  }
  return { check, file, decision, replaced, batchId: parts.batchId, nowMs: parts.nowMs }
}

/** Builds the dry-run result for a payment list with invalid rows. Such a file is not compared with earlier payments. */
export const refusedCheck = ({ payments, refusals, layout, header }: Reading): ListCheck => ({
  rows: payments.map(shownRow),
  refusals,
  totals: [],
  notes: notesOf(layout),
  layout,
  header,
  needsApproval: false,
  replacedRows: 0,
})

function notesOf(layout: ListCheck['layout']): readonly string[] {
  if (layout === undefined) return []
  const read = layout.read.map(({ header, role }) => `"${header}" as ${role}`)
  const unread = [
    ...layout.unreadColumns.map((name) => `"${name}"`),
    ...layout.unreadLines.map((line) => `line ${line}`),
  ]
  return [
    read.length > 0 && `Read ${read.join(', ')}.`,
    unread.length > 0 && `Not part of a payment: ${unread.join(', ')}.`,
    layout.hasDates && 'All rows are paid now, whatever their dates are.',
    ...layout.checkedLines.map((line) => `The rows agree with line ${line}.`),
  ].filter((note) => note !== false)
}

const paidInvoices = (rows: readonly StoredRow[]): readonly string[] =>
  rows.flatMap(({ line, receivable, isInstalment }) => {
    if (isInstalment === true) return `${line} part`
    return receivable === undefined ? [] : `${line} ${receivable}`
  })

async function fundedTotal(
  scope: CheckParts,
  listed: ListedAsset & Pick<ListedFile, 'account'>,
  rows: readonly StoredRow[],
  others: readonly Batch[],
): Promise<ListTotal> {
  const { asset, id, account = MAIN } = listed
  const total = totalOf(listed, rows)
  if (total.dueRows === 0) return total
  const balance = await balanceOf(scope, account, asset, id)
  const due = others.reduce(
    (sum, other) => sum + unitsIn(other.rows, asset, 'notStarted'),
    unitsOf(total.dueAmount, { ...asset, isHidden: false }),
  )
  if (balance >= due)
    await scope.operations.assertUnreserved({ account, asset: id, amount: amountText(due, asset) })
  // Rows that are being paid may or may not have been deducted from the balance yet. So the funding is `uncertain` if the
  // balance covers the new rows, but not those as well.
  const shortfall = balance < due ? 'short' : 'uncertain'
  const funding =
    balance >= due + unitsIn(rows, asset, 'unknown', 'awaitingApproval') ? 'enough' : shortfall
  return { ...total, balance: amountText(balance, asset), funding }
}

/**
 * Applies the approval rule's limits to a payment list. Returns its rows, each with the amount that it adds to the
 * rule's daily total, or `undefined` if the list's total in any asset needs a second person.
 */
function countedRows(
  { store, operations, nowMs }: CheckParts,
  {
    account,
    assets,
    replaced,
  }: Pick<ListedFile, 'account'> & {
    readonly assets: readonly ListedAsset[]
    readonly replaced: readonly Batch[]
  },
  rows: readonly StoredRow[],
): readonly StoredRow[] | undefined {
  const freed = replaced.flatMap((batch) => batch.rows.flatMap(({ order }) => order?.counted ?? []))
  const counter = (name: string): bigint =>
    freed.reduce(
      (sum, one) => (one.counter === name ? sum - BigInt(one.units) : sum),
      store.counter(name),
    )
  const counters = new Map<
    string,
    { readonly name: string; readonly asset: ListedAsset['asset'] }
  >()
  for (const { asset } of assets) {
    const due = unitsIn(rows, asset, 'notStarted')
    const terms = { account, amount: amountText(due, asset) }
    const allowance =
      due === 0n
        ? {}
        : allowanceFor(operations.rule, { counter }, { kind: 'pay', terms, asset, timeMs: nowMs })
    if (allowance === undefined) return undefined
    if (allowance.counted !== undefined)
      counters.set(asset.name, { name: allowance.counted.counter, asset })
  }
  return rows.map((row) => {
    const { name, asset } = counters.get(row.asset) ?? {}
    if (row.order === undefined || name === undefined || asset === undefined) return row
    return {
      ...row,
      order: {
        ...row.order,
        counted: { counter: name, units: String(unitsOf(row.amount, asset)) },
      },
    }
  })
}
