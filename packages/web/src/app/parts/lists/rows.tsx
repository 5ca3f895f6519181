/**
 * The rows and the totals of a list.
 * @module
 */
import type { ListRow, ListTotal, RowStatus } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type { Refusal } from '../../state/causes.ts'
import { useFormats, useText } from '../../state/language.ts'
import { Cause } from '../business/cause.tsx'
import { UserText } from '../business/list.tsx'
import { useWords } from '../business/words.ts'
import { Badge } from '../layout.tsx'
import { TransactionLink } from '../references.tsx'
import { Pager, Table } from '../table.tsx'
import { hasInvoiceNote, InvoiceNote } from './invoices.tsx'
import { RowCause, useListText } from './words.tsx'

export const PAGE_ROWS = 100

export const ROW_TONES = {
  paid: 'good',
  paidBefore: 'good',
  unknown: 'plain',
  notStarted: 'plain',
  awaitingApproval: 'warning',
  noEffect: 'bad',
  cancelled: 'warning',
} as const satisfies Record<RowStatus, unknown>

/** Shows many items a page at a time. */
export function Paged<T>(props: {
  readonly label: string
  readonly items: readonly T[]
  readonly show: (items: readonly T[]) => ComponentChildren
}) {
  const t = useText()
  const { label, items, show } = props
  const [wanted, setFirst] = useState(0)
  const last = Math.max(0, Math.floor((items.length - 1) / PAGE_ROWS) * PAGE_ROWS)
  const first = Math.min(wanted, last)
  const to = Math.min(first + PAGE_ROWS, items.length)
  return (
    <>
      {show(items.slice(first, to))}
      <Pager
        label={label}
        hasPrevious={first > 0}
        hasNext={first < last}
        onMove={(step) => setFirst(first + step * PAGE_ROWS)}
        onEnd={(end) => setFirst(end === 'first' ? 0 : last)}
        text={t('range', { from: first + 1, to, all: items.length })}
      />
    </>
  )
}

function Result({ row }: { readonly row: ListRow }) {
  const l = useListText()
  const { b } = useWords()
  const formats = useFormats()
  const { status, time, transaction, problem, isReferencePrivate } = row
  return (
    <>
      <span class="list">
        <Badge tone={ROW_TONES[status]}>{l(`row_${status}`)}</Badge>
        {transaction !== undefined && (
          <TransactionLink hash={transaction}>
            {time === undefined ? undefined : formats.time(Date.parse(time))}
          </TransactionLink>
        )}
      </span>
      {problem !== undefined && <Cause {...problem} />}
      {isReferencePrivate === true && <p class="note">{b('referenceNotSent')}</p>}
    </>
  )
}

/** A line of a file: a payment, a refused payment, or a refused line that could not be read. */
export type ShownRow = (ListRow | Pick<ListRow, 'line'>) & {
  readonly refusal?: Refusal | undefined
}

export function RowsTable(props: {
  readonly label: string
  readonly rows: readonly ShownRow[]
  /** The service does not know what is paid while a file is refused or stopped. */
  readonly isUndecided?: boolean
}) {
  const { label, rows, isUndecided = false } = props
  const l = useListText()
  const { b, exactParty, money } = useWords()
  const paymentCells = (row: ListRow) => [
    row.serial !== undefined && <UserText text={row.serial.toUpperCase()} />,
    <UserText key="to" text={exactParty(row.owner ?? row.to)} />,
    money(row),
    <UserText key="reference" text={row.reference} />,
    hasInvoiceNote(row) && <InvoiceNote row={row} />,
  ]
  const cellsOf = (row: ShownRow) => [
    row.line,
    ...('to' in row ? paymentCells(row) : [false, false, false, false, false]),
    row.refusal === undefined ? (
      !isUndecided && 'to' in row && <Result row={row} />
    ) : (
      <div class="refused">
        <Badge tone="bad">{l('refused')}</Badge>
        <RowCause {...row.refusal} />
      </div>
    ),
  ]
  return (
    <Table
      label={label}
      columns={[
        { title: l('line'), kind: 'number' },
        { title: l('serial') },
        { title: b('receiver') },
        { title: b('amount'), kind: 'number' },
        { title: b('reference') },
        { title: b('invoiceName') },
        { title: l('state') },
      ]}
      rows={rows.map((row) => ({ key: row.line, cells: cellsOf(row) }))}
    />
  )
}

/** What a batch orders in each asset. */
export function Totals({ totals }: { readonly totals: readonly ListTotal[] }) {
  const l = useListText()
  const { b, exactParty, money } = useWords()
  return (
    <div>
      <ul class="balances">
        {totals.map(
          ({ asset, assetId = asset, issuer, rows, amount, dueRows, dueAmount, balance }) => (
            <li key={assetId}>
              <strong>{money({ amount: dueAmount, asset })}</strong>
              <div class="details">
                <span>{dueRows === 1 ? l('oneRow') : l('rowCount', { n: dueRows })}</span>
                {issuer !== undefined && (
                  <span>{b('issuedBy', { issuer: exactParty(issuer) })}</span>
                )}
                {balance !== undefined && (
                  <span>{l('balance', { money: money({ amount: balance, asset }) })}</span>
                )}
              </div>
              {dueRows < rows && (
                <p class="details">
                  {l('wholeFile', { n: rows - dueRows, money: money({ amount, asset }) })}
                </p>
              )}
            </li>
          ),
        )}
      </ul>
    </div>
  )
}
