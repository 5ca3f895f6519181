/**
 * Receivables, with what the user can do about each.
 * @module
 */
import type { Receivable, ReceivableFilter } from '@bcos-ts/service/internal'
import { useState } from 'preact/hooks'
import { useService } from '../../state/service.ts'
import { Badge } from '../layout.tsx'
import { DocumentButton } from './document.tsx'
import { FormButton } from './fields.tsx'
import { OfferForm, RepaymentForm, ShareForm } from './forms.tsx'
import { Item, ListPanel, usePaging } from './list.tsx'
import { owedTerms } from './terms.tsx'
import { DraftButton } from './trade-panels.tsx'
import { accountOf, useWords } from './words.ts'

const VIEWS = ['allInvoices', 'awaitingUs', 'openInvoices', 'dueInvoices'] as const
type View = (typeof VIEWS)[number]

const TONES = {
  unconfirmed: 'warning',
  confirmed: 'good',
  repaid: 'plain',
  rejected: 'bad',
  cancelled: 'plain',
} as const

interface Props {
  readonly receivable: Receivable
}

function filterOf(view: View): ReceivableFilter {
  // Swedish dates have the form 2027-03-31.
  if (view === 'dueInvoices') return { dueBy: new Intl.DateTimeFormat('sv').format() }
  if (view === 'awaitingUs') return { awaiting: true }
  return view === 'openInvoices' ? { open: true } : {}
}

export function ReceivablesPanel({
  mayAct,
  size,
}: {
  readonly mayAct: boolean
  readonly size: number
}) {
  const [{ b }, paging] = [useWords(), usePaging(size)]
  const [view, setView] = useState<View>('allInvoices')
  const answer = useService('receivables', { ...paging.query, ...filterOf(view) })
  const choose = (index: number): void => {
    paging.setCursors([])
    setView(VIEWS[index] ?? view)
  }
  const actions = mayAct && (
    <select
      aria-label={b('whichInvoices')}
      onChange={({ currentTarget }) => choose(currentTarget.selectedIndex)}
    >
      {VIEWS.map((one) => (
        <option key={one}>{b(one)}</option>
      ))}
    </select>
  )
  return (
    <ListPanel
      title={b('receivables')}
      empty={b(view === 'allInvoices' ? 'noReceivables' : 'noSuchInvoice')}
      row={(one) => <ReceivableItem key={one.number} receivable={one} mayAct={mayAct} />}
      {...{ answer, paging, actions }}
    />
  )
}

function ReceivableItem({ receivable, mayAct }: Props & { readonly mayAct: boolean }) {
  const { b, party, money } = useWords()
  const {
    number,
    creditor,
    debtor,
    owner,
    invoiceNumber,
    dueDate = '',
    hasTerms,
    state = 'unconfirmed',
  } = receivable
  const isOpen = state === 'unconfirmed' || state === 'confirmed'
  const names = { n: String(number), debtor: party(debtor.name), owner: party(owner.name) }
  const terms =
    invoiceNumber === undefined
      ? b('termsHidden')
      : b('termsLine', { number: invoiceNumber, money: money(receivable), date: dueDate })
  return (
    <Item
      text={b(isOpen ? 'receivableLine' : 'endedLine', names)}
      details={
        <>
          {hasTerms && <bdi>{terms}</bdi>}
          <DocumentButton id={receivable.document} name={receivable.documentName} />
          {creditor.name !== owner.name && (
            <span>{b('invoicedBy', { from: party(creditor.name) })}</span>
          )}
        </>
      }
    >
      <Badge tone={TONES[state]}>{b(state)}</Badge>
      {mayAct && isOpen && <Actions receivable={receivable} />}
    </Item>
  )
}

function Actions({ receivable }: Props) {
  const { b } = useWords()
  const { number, owner, debtor, isConfirmed, hasTerms, amount } = receivable
  if (owner.isOwn) return <OwnerActions receivable={receivable} />
  const isReadable = hasTerms !== true || amount !== undefined
  if (!isConfirmed) return debtor.isOwn ? <Decision {...{ receivable, isReadable }} /> : null
  if (!isReadable) return null
  const n = String(number)
  const repayment = (onDone: () => void) =>
    hasTerms ? (
      <RepaymentForm {...{ receivable, onDone }} />
    ) : (
      <OfferForm isRepayment {...{ receivable, onDone }} />
    )
  return (
    <>
      {debtor.isOwn && (
        <FormButton
          text={b('repay')}
          title={b('repayReceivable', { n })}
          class="main"
          form={repayment}
        />
      )}
      <FormButton
        text={b('buy')}
        title={b('buyReceivable', { n })}
        form={(onDone) => <OfferForm {...{ receivable, onDone }} />}
      />
    </>
  )
}

function Decision({ receivable, isReadable }: Props & { readonly isReadable: boolean }) {
  const { b } = useWords()
  const { number, debtor, creditor, amount, asset, issuer } = receivable
  const body = { receivable: number, account: accountOf(debtor) }
  const terms = { ...owedTerms(receivable), ...body, to: creditor.name }
  const confirmation = {
    body: { ...body, amount, asset },
    terms: { ...terms, amount, asset, issuer: issuer?.name, owedAmount: undefined },
  }
  return (
    <>
      {isReadable && (
        <DraftButton
          isMain
          draft={{ kind: 'confirmReceivable', path: 'confirmations', ...confirmation }}
        >
          {b('confirmDebt')}
        </DraftButton>
      )}
      <DraftButton draft={{ kind: 'rejectReceivable', path: 'rejections', body, terms }}>
        {b('reject')}
      </DraftButton>
    </>
  )
}

function OwnerActions({ receivable }: Props) {
  const { b } = useWords()
  const body = { receivable: receivable.number, account: accountOf(receivable.owner) }
  const terms = { ...owedTerms(receivable), ...body }
  return (
    <>
      {receivable.hasTerms && (
        <FormButton
          text={b('shareTerms')}
          form={(onDone) => <ShareForm {...{ receivable, onDone }} />}
        />
      )}
      <DraftButton draft={{ kind: 'cancelReceivable', path: 'cancellations', body, terms }}>
        {b('cancelInvoice')}
      </DraftButton>
    </>
  )
}
