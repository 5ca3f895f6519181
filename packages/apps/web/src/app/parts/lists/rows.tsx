/**
 * The rows and the totals of a list.
 * @module
 */
import type { ListRow, ListTotal, RowStatus } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import type { Refusal } from '../../state/causes.ts'
import { useFormats, useText } from '../../state/language.ts'
import { Cause } from '../business/cause.tsx'
import { UserText } from '../business/list.tsx'
import { useWords } from '../business/words.ts'
import { Badge } from '../layout.tsx'
import { TransactionLink } from '../references.tsx'
import { ItemTable, usePages } from '../table.tsx'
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
  const { shown, pager } = usePages(props.label, props.items, PAGE_ROWS, true)
  return (
    <>
      {props.show(shown)}
      {pager}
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
  /** Whether the results of the rows are left out. The service does not know what is paid while a file is refused or stopped. */
  readonly isUndecided?: boolean
}) {
  const { label, rows, isUndecided = false } = props
  const [t, l] = [useText(), useListText()]
  const { b, exactParty, money } = useWords()
  const ofPayment = (cellOf: (row: ListRow) => ComponentChildren) => (row: ShownRow) =>
    'to' in row && cellOf(row)
  const stateOf = (row: ShownRow) =>
    row.refusal === undefined ? (
      !isUndecided && 'to' in row && <Result row={row} />
    ) : (
      <div class="refused">
        <Badge tone="bad">{l('refused')}</Badge>
        <RowCause {...row.refusal} />
      </div>
    )
  return (
    <ItemTable
      label={label}
      items={rows}
      keyOf={({ line }) => line}
      columns={[
        [l('line'), ({ line }) => line, 'number'],
        [
          l('serial'),
          ofPayment(
            ({ serial }) => serial !== undefined && <UserText text={serial.toUpperCase()} />,
          ),
        ],
        [b('receiver'), ofPayment((row) => <UserText text={exactParty(row.owner ?? row.to)} />)],
        [b('amount'), ofPayment(money), 'number'],
        [b('reference'), ofPayment((row) => <UserText text={row.reference} />)],
        [b('invoiceName'), ofPayment((row) => hasInvoiceNote(row) && <InvoiceNote row={row} />)],
        [t('state'), stateOf],
      ]}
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
