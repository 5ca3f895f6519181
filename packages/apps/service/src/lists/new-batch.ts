/**
 * Builds the records that the journal stores for a payment list that has passed its checks: the batch, its rows, and
 * the request for approval.
 * @module
 */
import { assert } from '@bcos-ts/common'
import type { ListTotal } from '../api/list-types.ts'
import { moneyText } from '../chain/amounts.ts'
import { type Actor, MAIN } from '../host.ts'
import type { OperationRecord } from '../operations/record.ts'
import { digestOf } from '../store/digest.ts'
import { isStableSerial } from '../store/list-rows.ts'
import { counted, safe } from '../text.ts'
import { type BatchRecord, outcomeOf, type StoredRow } from './batch-store.ts'
import type { Checked } from './check.ts'

/** Finds an existing batch (a stored order to pay a payment list) that is paying exactly this file, or has paid all of it. */
export function batchWithSameRows({ file, decision, replaced }: Checked): BatchRecord | undefined {
  const { list, resumed } = decision
  const last = list.batches.at(-1)
  const isSame = last?.edition === file.contentDigest && last.file === file.name
  const isPaid = isSame && outcomeOf(last) === 'paid' && list.open.length + replaced.length === 0
  return resumed ?? (isPaid ? last : undefined)
}

/**
 * Returns the paid rows that have another serial number in this version of the payment list. The new numbers are
 * stored, so that no other list can pay them again.
 */
export function renumberedRows({
  decision: { list },
}: Checked): readonly Pick<StoredRow, 'serial' | 'key'>[] {
  return [...list.pairs].flatMap(([{ serial }, { key, terms }]) =>
    isStableSerial(serial) && serial !== terms.list?.serial ? { serial, key } : [],
  )
}

/**
 * A row that was stored without a batch and awaits approval already has its own operation. So store it
 * as begun (`unknown`), and do not order it again.
 */
const storedRow = (row: StoredRow): StoredRow =>
  row.status === 'awaitingApproval' ? { ...row, status: 'unknown' } : row
const storedTotal = (total: ListTotal): ListTotal => ({
  ...total,
  balance: undefined,
  funding: undefined,
})

/**
 * Asserts that a new batch pays each unpaid row of its file exactly once. In particular, two rows with the same
 * idempotency key would get only one payment between them.
 */
function assertPayable(rows: readonly StoredRow[], rowsOfFile: number): void {
  const keys = rows.flatMap(({ key, order }) => (order === undefined ? [] : key))
  assert(rows.length === rowsOfFile, 'a batch has one row for each row of its file')
  assert(
    rows.every(({ status, order }) => (status === 'notStarted') === (order !== undefined)),
    'a batch orders exactly the rows that have no payment',
  )
  assert(new Set(keys).size === keys.length, 'each ordered row has an idempotency key of its own')
}

export function newBatch(
  { check, file, decision: { list }, batchId, nowMs }: Checked,
  actor: Actor,
  journal: string,
): { readonly record: BatchRecord; readonly rows: StoredRow[] } {
  const rows = check.rows.map(storedRow)
  assertPayable(rows, file.rows.length)
  const counts = {
    notStarted: 0,
    awaitingApproval: 0,
    unknown: 0,
    paid: 0,
    paidBefore: 0,
    noEffect: 0,
    cancelled: 0,
  }
  for (const { status } of rows) counts[status] += 1
  const unapproved = counts.notStarted + counts.unknown > 0 ? 'running' : 'finished'
  const record: BatchRecord = {
    id: batchId,
    list: list.id,
    name: file.title ?? (list.batch || file.name),
    listName: list.batch,
    file: file.name,
    edition: file.contentDigest,
    rows: rows.length,
    account: file.account ?? MAIN,
    state: check.needsApproval ? 'awaitingApproval' : unapproved,
    totals: check.totals.map(storedTotal),
    counts,
    requestedBy: actor.name,
    approvedBy: [],
    timeMs: nowMs,
    journal,
    isReported: false,
  }
  return { record, rows }
}

/**
 * Builds the operation that asks a second person to approve exactly these rows of a payment list. The operation has the
 * same id as the batch.
 */
export function consentOf(
  record: BatchRecord,
  rows: readonly StoredRow[],
): Pick<OperationRecord, 'id' | 'kind' | 'digest' | 'terms'> {
  const { id, name, account, totals } = record
  const sums = totals
    .filter(({ dueRows }) => dueRows > 0)
    .map(
      ({ dueRows, dueAmount, asset }) =>
        `${counted(dueRows, 'payment')} of ${moneyText(dueAmount, asset)}`,
    )
  const vote = `Allow the list ${safe(JSON.stringify(name))}: ${sums.join(' and ')} in all`
  const terms = { account, batch: { id, name, totals }, vote }
  return { id, kind: 'payList', digest: digestOf(rows), terms }
}
