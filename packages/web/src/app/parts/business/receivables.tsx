/**
 * Receivables, with what the user can do about each.
 * @module
 */
import type { Receivable, ReceivableFilter } from '@bcos-ts/service/internal'
import { useState } from 'preact/hooks'
import { useService } from '../../state/service.ts'
import { Badge } from '../layout.tsx'
import { DocumentButton } from './document.tsx'
import { DraftButton } from './draft-button.tsx'
import { FormButton } from './fields.tsx'
import { OfferForm, RepaymentForm, ShareForm } from './forms.tsx'
import { Item, ListPanel, usePaging } from './list.tsx'
import { owedTerms, termsLine } from './terms.tsx'
import { accountOf, type BusinessText, useWords } from './words.ts'

const VIEWS = ['openInvoices', 'awaitingUs', 'dueInvoices'] as const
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
  return view === 'awaitingUs' ? { awaiting: true } : { open: true }
}

interface PanelProps {
  readonly mayAct: boolean
  readonly size: number
}

const isOpen = ({ state = 'unconfirmed' }: Receivable): boolean =>
  state === 'unconfirmed' || state === 'confirmed'
const isOwn = ({ debtor, owner }: Receivable): boolean => debtor.isOwn || owner.isOwn

function ownSentenceOf({ owner, isConfirmed }: Receivable): BusinessText {
  if (owner.isOwn) return isConfirmed ? 'owedToUs' : 'awaitedByUs'
  return isConfirmed ? 'owedByUs' : 'askedOfUs'
}

/** What the member must confirm, what it owes, and what it is owed. */
export function OwnInvoicesPanel({ mayAct, size }: PanelProps) {
  const { b } = useWords()
  const paging = usePaging(size)
  const [view, setView] = useState<View>('openInvoices')
  const answer = useService('receivables', { ...paging.query, ...filterOf(view) })
  const choose = (index: number): void => {
    paging.setCursors([])
    setView(VIEWS[index] ?? view)
  }
  const actions = (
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
      title={b('ownInvoices')}
      empty={b(view === 'openInvoices' ? 'noOpenInvoices' : 'noSuchInvoice')}
      row={(one) => (
        <ReceivableItem
          key={one.number}
          receivable={one}
          sentence={ownSentenceOf(one)}
          mayAct={mayAct}
        />
      )}
      {...{ answer, paging, actions }}
    />
  )
}

/** All receivables of the group. The member's own ones have their buttons in {@link OwnInvoicesPanel}. */
export function ReceivablesPanel({ mayAct, size }: PanelProps) {
  const { b } = useWords()
  const paging = usePaging(size)
  const answer = useService('receivables', paging.query)
  const row = (one: Receivable) => (
    <ReceivableItem
      key={one.number}
      receivable={one}
      sentence={isOpen(one) ? 'receivableLine' : 'endedLine'}
      mayAct={mayAct && isOpen(one) && !isOwn(one)}
    />
  )
  return (
    <ListPanel title={b('receivables')} empty={b('noReceivables')} {...{ answer, paging, row }} />
  )
}

function ReceivableItem({
  receivable,
  sentence,
  mayAct,
}: Props & { readonly sentence: BusinessText; readonly mayAct: boolean }) {
  const words = useWords()
  const { b, party } = words
  const { number, creditor, debtor, owner, hasTerms, state = 'unconfirmed' } = receivable
  return (
    <Item
      text={b(sentence, {
        n: String(number),
        debtor: party(debtor.name),
        owner: party(owner.name),
      })}
      details={
        <>
          {hasTerms && <bdi class="terms">{termsLine(words, receivable)}</bdi>}
          <DocumentButton id={receivable.document} name={receivable.documentName} />
          {creditor.name !== owner.name && (
            <span>{b('invoicedBy', { from: party(creditor.name) })}</span>
          )}
        </>
      }
    >
      <Badge tone={TONES[state]}>{b(state)}</Badge>
      {mayAct && <Actions receivable={receivable} />}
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
