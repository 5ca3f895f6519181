/**
 * Reads a whole statement, and formats it as a CSV or camt.053 file.
 * @module
 */
import { csvHead, csvLine, csvText } from '@bcos-ts/common/internal'
import type { Holding, Statement, StatementFormat } from '../api/types.ts'
import { partyText } from '../chain/party-text.ts'
import { fail } from '../errors.ts'
import { camtOf } from './camt.ts'
import { noteOf, otherPartyOf, inFlightText } from './notes.ts'

/** How many payments one request reads, so that no request takes long. */
const PART = 1000
const COLUMNS = [
  'time',
  'kind',
  'party',
  'reference',
  'change',
  'balance',
  'locked',
  'amount',
  'asset',
  'account',
  'note',
  'id',
  'offer',
  'transaction',
  'receivable',
  'creditor',
  'invoice',
]

/** Reads a statement in parts, and joins them. */
export async function wholeStatement(
  read: (part: { limit: number; cursor?: string; since?: string }) => Promise<Statement>,
): Promise<Statement> {
  const first = await read({ limit: PART })
  const parts = [first]
  let last = first
  while (last.next !== undefined) {
    const { closing, next: cursor } = last
    parts.push((last = await read({ limit: PART, cursor, since: first.start.slice(0, 10) })))
    if (last.opening.balance !== closing.balance)
      fail('SERVICE_UNBALANCED', `the statement has two balances after block ${cursor}`)
  }
  const gaps = [...new Set(parts.flatMap((one) => one.gaps ?? []))]
  const movements = parts.flatMap((one) => one.movements)
  return { ...last, opening: first.opening, movements, ...(gaps.length > 0 && { gaps }) }
}

export function statementFile(
  statement: Statement,
  { format, currency }: StatementFormat,
): { readonly name: string; readonly text: string } {
  const { account, asset, start, end } = statement
  const name = `${account} ${asset.name} ${start.slice(0, 10)} ${end.slice(0, 10)}`.replaceAll(
    /[^\p{L}\d-]/gu,
    '_',
  )
  return format === 'csv'
    ? { name: `${name}.csv`, text: csvOf(statement) }
    : { name: `${name}.xml`, text: camtOf(statement, currency) }
}

function csvOf({
  account,
  asset,
  start,
  end,
  opening,
  movements,
  closing,
  underWay = [],
  gaps = [],
}: Statement): string {
  const lineOf = (row: Readonly<Record<string, unknown>>): string =>
    csvLine(COLUMNS.map((column) => (typeof row[column] === 'string' ? row[column] : '')))
  const shared = { account, asset: asset.name }
  const balanceLine = (time: string, kind: string, holding: Holding): string =>
    lineOf({ ...shared, ...holding, time, kind })
  return [
    csvHead(COLUMNS),
    balanceLine(start, 'opening balance', opening),
    ...movements.map((one) =>
      lineOf({
        ...shared,
        ...one,
        party: otherPartyOf(one),
        reference: csvText(one.reference),
        note: noteOf(one),
        receivable: one.invoice && String(one.invoice.receivable),
        creditor: one.invoice && partyText(one.invoice.creditor),
        invoice: csvText(one.invoice?.invoiceNumber),
      }),
    ),
    balanceLine(end, 'closing balance', closing),
    ...underWay.map((one) =>
      lineOf({
        ...shared,
        time: end,
        kind: 'under way',
        amount: one.amount,
        note: inFlightText(one),
        transaction: one.id,
      }),
    ),
    ...gaps.map((gap) => lineOf({ time: `INCOMPLETE: ${gap}` })),
  ].join('')
}
