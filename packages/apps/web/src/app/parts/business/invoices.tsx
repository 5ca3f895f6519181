/**
 * The invoices in tables: those that the member owes, those that it owns, and those of others. Each is in one of them.
 * @module
 */
import type { Receivable, ReceivableFilter } from '@bcos-ts/service/internal'
import { useContext, useState } from 'preact/hooks'
import { readAllPages, readService } from '../../net/service.ts'
import { groupedAmount, isPositive, sumOf, sumsBy } from '../../state/amounts.ts'
import { useChain } from '../../state/chain.ts'
import { ChangesContext, useService } from '../../state/service.ts'
import { useRepeatedAnswer } from '../../state/use-answer.ts'
import { optionsOf } from '../form.tsx'
import { Badge, Panel } from '../layout.tsx'
import { CursorPager, ItemTable } from '../table.tsx'
import { isOpenState } from './cause-text.ts'
import { Waiting } from './cause.tsx'
import { DocumentButton } from './document.tsx'
import { Gaps, usePaging, UserText } from './list.tsx'
import { Prepayments } from './prepayments.tsx'
import { InvoiceActions } from './receivables.tsx'
import { todayText, useWords } from './words.ts'

const LISTED = 20
const PAGE_MAX = 200
/** How often the sums of the invoices are read again, if the invoices fill more than one page. */
const SUMS_MS = 60_000

const VIEWS = ['openInvoices', 'awaitingUs', 'dueInvoices', 'allInvoices'] as const
type View = (typeof VIEWS)[number]
const SIDES = ['owed', 'owned', 'other'] as const
type Side = (typeof SIDES)[number]

const TONES = {
  unconfirmed: 'warning',
  confirmed: 'good',
  repaid: 'plain',
  rejected: 'bad',
  cancelled: 'plain',
} as const

interface Props {
  readonly invoice: Receivable
}

function filterOf(view: View): ReceivableFilter {
  if (view === 'allInvoices') return {}
  if (view === 'dueInvoices') return { dueBy: todayText() }
  return view === 'awaitingUs' ? { awaiting: true } : { open: true }
}

function sideOf({ owner, debtor }: Receivable): Side {
  if (owner.isOwn) return 'owned'
  return debtor.isOwn ? 'owed' : 'other'
}

/** The panel of invoices. A user who only reads gets no buttons, and sees all invoices of the group. */
export function InvoicesPanel(props: { readonly mayAct: boolean; readonly isOfGroup?: boolean }) {
  const { mayAct, isOfGroup = false } = props
  const { b } = useWords()
  const paging = usePaging(LISTED)
  const [view, setView] = useState<View>(isOfGroup ? 'allInvoices' : 'openInvoices')
  const choose = (index: number): void => {
    paging.setCursors([])
    setView(VIEWS[index] ?? view)
  }
  const views = (
    <select
      aria-label={b('whichInvoices')}
      onChange={({ currentTarget }) => choose(currentTarget.selectedIndex)}
    >
      {optionsOf(VIEWS, b)}
    </select>
  )
  return (
    <Panel title={b('invoices')} actions={!isOfGroup && views}>
      <Invoices key={view} {...{ view, paging, mayAct }} />
    </Panel>
  )
}

function Invoices(props: {
  readonly view: View
  readonly paging: ReturnType<typeof usePaging>
  readonly mayAct: boolean
}) {
  const { view, paging, mayAct } = props
  const { b } = useWords()
  const { value, error } = useService('receivables', { ...paging.query, ...filterOf(view) })
  if (value === undefined) return <Waiting error={error} />
  const { items, gaps, gapCauses, next } = value
  const isWhole = next === undefined && paging.cursors.length === 0
  return (
    <>
      <Waiting error={error} isQuiet />
      <Gaps {...{ gaps, gapCauses }} />
      {view !== 'allInvoices' &&
        (isWhole ? <Totals invoices={items} /> : <TotalsOfAllPages view={view} />)}
      {isWhole && items.length === 0 && (
        <p class="empty">{b(view === 'openInvoices' ? 'noOpenInvoices' : 'noSuchInvoice')}</p>
      )}
      {SIDES.map((side) => (
        <InvoiceTable
          key={side}
          invoices={items.filter((one) => sideOf(one) === side)}
          {...{ side, mayAct }}
        />
      ))}
      <CursorPager label={b('invoices')} {...{ paging, next }} />
      {view === 'openInvoices' && <Prepayments />}
    </>
  )
}

function TotalsOfAllPages({ view }: { readonly view: View }) {
  const { groupId } = useChain()
  const query = { ...filterOf(view), limit: PAGE_MAX }
  const { value, error } = useRepeatedAnswer(
    () => readAllPages((cursor) => readService(groupId, 'receivables', { ...query, cursor })),
    [view],
    SUMS_MS,
    [useContext(ChangesContext)],
  )
  if (value === undefined || error !== undefined) return <Waiting error={error} />
  return <Totals invoices={value.items} />
}

function totalOf(invoice: Receivable) {
  const { isConfirmed, asset, amount, openAmount = amount, waitingAmount = '0' } = invoice
  const isOwed = sideOf(invoice) === 'owed'
  if (openAmount === undefined || (!isOwed && !isConfirmed)) return []
  if (!isOwed) return { name: 'totalOwned', asset, amount: amount ?? '0' } as const
  // A payment that is on its way still counts as owed, because it can fail.
  const owed = sumOf([openAmount, waitingAmount])
  return { name: isConfirmed ? 'totalOwed' : 'totalAsked', asset, amount: owed } as const
}

function Totals({ invoices }: { readonly invoices: readonly Receivable[] }) {
  const { b, money } = useWords()
  const totals = sumsBy(invoices.flatMap(totalOf), ({ name, asset }) => `${name} ${asset}`)
  const unread = invoices.filter(({ amount }) => amount === undefined).length
  if (totals.length === 0) return null
  return (
    <div>
      <ul class="balances">
        {(['totalOwed', 'totalAsked', 'totalOwned'] as const).flatMap((name) =>
          totals
            .filter(({ first }) => first.name === name)
            .map(({ first: { asset }, amount }) => (
              <li key={`${name} ${asset}`}>
                <div class="details">{b(name)}</div>
                <strong>{money({ amount, asset })}</strong>
              </li>
            )),
        )}
      </ul>
      {unread > 0 && <p class="note">{b('totalWithout', { n: unread })}</p>}
    </div>
  )
}

function Name({ invoice: { number, invoiceNumber, document, documentName } }: Props) {
  const { b } = useWords()
  return (
    <>
      <strong>
        <UserText text={invoiceNumber} />
      </strong>
      <div class="details">
        <DocumentButton id={document} name={documentName} />
        <span>{b('receivableNamed', { n: String(number) })}</span>
      </div>
    </>
  )
}

function Parties({ invoice }: Props) {
  const { b, party } = useWords()
  const [debtor, owner] = [party(invoice.debtor.name), party(invoice.owner.name)]
  const texts = { owed: owner, owned: debtor, other: b('owes', { debtor, owner }) }
  return (
    <>
      <bdi class="long">{texts[sideOf(invoice)]}</bdi>
      {invoice.creditor.name !== invoice.owner.name && (
        <div class="details">{b('invoicedBy', { from: party(invoice.creditor.name) })}</div>
      )}
    </>
  )
}

function Paid({ invoice: { paidAmount, waitingAmount, mentionedAmount, asset } }: Props) {
  const { b, money } = useWords()
  const note = (text: 'waitingNote' | 'mentionedNote', amount: string | undefined) =>
    isPositive(amount) && <div class="details">{b(text, { money: money({ amount, asset }) })}</div>
  return (
    <>
      {paidAmount && groupedAmount(paidAmount)}
      {note('waitingNote', waitingAmount)}
      {note('mentionedNote', mentionedAmount)}
    </>
  )
}

function Due({ invoice: { state = 'unconfirmed', dueDate } }: Props) {
  const { b } = useWords()
  const isOverdue = state === 'confirmed' && dueDate !== undefined && dueDate < todayText()
  return (
    <>
      <time>{dueDate}</time>
      <div>
        <Badge tone={isOverdue ? 'bad' : TONES[state]}>{b(isOverdue ? 'overdue' : state)}</Badge>
      </div>
    </>
  )
}

/** The table of the invoices of one side. Only the debtor knows what is paid. */
function InvoiceTable(props: {
  readonly side: Side
  readonly invoices: readonly Receivable[]
  readonly mayAct: boolean
}) {
  const { side, invoices, mayAct } = props
  const { b, money } = useWords()
  if (invoices.length === 0) return null
  const isOwed = side === 'owed'
  const actionsOf = (invoice: Receivable) =>
    mayAct &&
    isOpenState(invoice.state ?? 'unconfirmed') && (
      <div class="list">
        <InvoiceActions receivable={invoice} />
      </div>
    )
  const amountOf = (invoice: Receivable) =>
    invoice.amount === undefined ? (
      <div class="details">{b(invoice.hasTerms ? 'termsHidden' : 'owedAmount')}</div>
    ) : (
      money(invoice)
    )
  const openOf = ({ openAmount }: Receivable) =>
    isOwed && <strong>{openAmount && groupedAmount(openAmount)}</strong>
  const parties = ({ owed: 'payTo', owned: 'debtor', other: 'parties' } as const)[side]
  return (
    <div class="invoices">
      <h3>{b(`side_${side}`)}</h3>
      <ItemTable
        label={b(`side_${side}`)}
        items={invoices}
        keyOf={({ number }) => number}
        columns={[
          [b('invoiceName'), (invoice) => <Name invoice={invoice} />],
          [b(parties), (invoice) => <Parties invoice={invoice} />],
          [b('dueDate'), (invoice) => <Due invoice={invoice} />],
          [b('amount'), amountOf, 'number'],
          [b('paid'), (invoice) => isOwed && <Paid invoice={invoice} />, 'number'],
          [b('open'), openOf, 'number'],
          [b('actions'), actionsOf, 'action'],
        ]}
      />
    </div>
  )
}
