/**
 * Who gets the money of an operation whose terms do not say it: the owner of an invoice, or the receivers of a list.
 * @module
 */
import type { ListRow } from '@bcos-ts/service/internal'
import { readAllRows } from '../../net/lists.ts'
import { differenceOf, sumsBy } from '../../state/amounts.ts'
import { useChain } from '../../state/chain.ts'
import { useService } from '../../state/service.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { ItemTable } from '../table.tsx'
import { Waiting } from './cause.tsx'
import { type Deed, useWords } from './words.ts'

const NAMED_MAX = 3

/** The invoice that an operation repays to the member that owns it then. */
export const repaidInvoiceOf = ({ kind, terms }: Deed) =>
  kind === 'repayReceivable' || terms.endsInvoice === true ? terms.receivable : undefined

export function PresentOwner({ receivable }: { readonly receivable: number }) {
  const { exactParty } = useWords()
  const { value } = useService(`receivables/${receivable}`)
  return <bdi>{value === undefined ? '…' : exactParty(value.owner.name)}</bdi>
}

/** The rows that have not begun, summed up for each receiver and asset. The largest sum comes first. */
function receiversOf(rows: readonly ListRow[]) {
  const due = rows.filter(({ status }) => status === 'notStarted')
  return sumsBy(due, ({ owner, to, asset }) => `${owner ?? to} ${asset}`)
    .map(({ first: { owner, to, asset }, count, amount }) => ({
      to: owner ?? to,
      asset,
      count,
      amount,
    }))
    .toSorted((a, b) => Number(differenceOf(b.amount, a.amount)))
}

export function ReceiversTable({ rows }: { readonly rows: readonly ListRow[] }) {
  const { b, exactParty, money } = useWords()
  const receivers = receiversOf(rows)
  if (receivers.length === 0) return null
  return (
    <ItemTable
      label={b('byReceiver')}
      items={receivers}
      columns={[
        [b('receiver'), (one) => <bdi class="long">{exactParty(one.to)}</bdi>],
        [b('paymentCount'), (one) => one.count, 'number'],
        [b('amount'), (one) => money(one), 'number'],
      ]}
    />
  )
}

/** The receivers of a stored batch: all in a table, or the largest ones in a line. */
export function BatchReceivers(props: { readonly id: string; readonly isBrief?: boolean }) {
  const { id, isBrief = false } = props
  const [{ b, exactParty, money, list }, { groupId }] = [useWords(), useChain()]
  const { value, error } = useAnswer(() => readAllRows(groupId, id), [id])
  if (value === undefined) return <Waiting error={error} />
  if (!isBrief) return <ReceiversTable rows={value.items} />
  const all = receiversOf(value.items)
  const named = all.slice(0, NAMED_MAX).map((one) => `${exactParty(one.to)} ${money(one)}`)
  const more = all.length > NAMED_MAX ? [b('moreReceivers', { n: all.length - NAMED_MAX })] : []
  return <p>{b('toReceivers', { receivers: list([...named, ...more]) })}</p>
}
