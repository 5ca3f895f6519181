/**
 * Receivables and offers, with what the user can do about each.
 * @module
 */
import type { Offer, Receivable } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import type { Draft } from '../../net/orders.ts'
import { useFormats } from '../../state/language.ts'
import { useService } from '../../state/service.ts'
import { cut } from '../chain-lists.tsx'
import { filled } from '../filled.ts'
import { Badge } from '../layout.tsx'
import { DocumentButton } from './document.tsx'
import { FormButton } from './fields.tsx'
import { OfferForm } from './forms.tsx'
import { Item, ListPanel, usePaging } from './list.tsx'
import { useConfirm } from './orders.tsx'
import { accountOf, useWords } from './words.ts'

export function DraftButton(props: {
  readonly draft: Draft
  readonly isMain?: boolean
  readonly children: ComponentChildren
}) {
  const confirm = useConfirm()
  return (
    <button
      type="button"
      class={props.isMain === true ? 'main' : undefined}
      onClick={() => confirm(props.draft)}
    >
      {props.children}
    </button>
  )
}

export function ReceivablesPanel({
  mayAct,
  size,
}: {
  readonly mayAct: boolean
  readonly size: number
}) {
  const [{ b, party }, paging] = [useWords(), usePaging(size)]
  const row = (one: Receivable) => (
    <Item
      key={one.number}
      text={b('receivableLine', {
        n: String(one.number),
        debtor: party(one.debtor.name),
        owner: party(one.owner.name),
      })}
      details={
        <>
          <DocumentButton id={one.document} name={one.documentName} />
          {one.creditor.name !== one.owner.name && (
            <span>{b('invoicedBy', { from: party(one.creditor.name) })}</span>
          )}
        </>
      }
    >
      <Badge tone={one.isConfirmed ? 'good' : 'warning'}>
        {b(one.isConfirmed ? 'confirmed' : 'unconfirmed')}
      </Badge>
      {mayAct && <ReceivableAction receivable={one} />}
    </Item>
  )
  const answer = useService('receivables', paging.query)
  return (
    <ListPanel title={b('receivables')} empty={b('noReceivables')} {...{ answer, paging, row }} />
  )
}

function ReceivableAction({ receivable }: { readonly receivable: Receivable }) {
  const { b } = useWords()
  const { number, debtor, creditor, owner, isConfirmed, documentName: name } = receivable
  if (isConfirmed) {
    if (owner.isOwn) return null
    return (
      <FormButton
        text={b('buy')}
        title={b('buyReceivable', { n: String(number) })}
        form={(onDone) => <OfferForm {...{ receivable, onDone }} />}
      />
    )
  }
  if (!debtor.isOwn) return null
  const body = { receivable: number, account: accountOf(debtor) }
  const terms = { ...body, name, to: creditor.name }
  return (
    <DraftButton isMain draft={{ kind: 'confirmReceivable', path: 'confirmations', body, terms }}>
      {b('confirmDebt')}
    </DraftButton>
  )
}

export function OffersPanel() {
  const [{ b, party, money }, { time }] = [useWords(), useFormats()]
  const row = (one: Offer) => (
    <Item
      key={one.id}
      text={filled(b, one.to.isOwn ? 'offerToUs' : 'offerOfUs', {
        from: <bdi>{party(one.from.name)}</bdi>,
        to: <bdi>{party(one.to.name)}</bdi>,
        money: <strong>{money(one)}</strong>,
        what:
          one.receivable === undefined ? (
            <bdi class="code long">{cut(one.delivery)}</bdi>
          ) : (
            b('claimOwedBy', {
              n: String(one.receivable.number),
              debtor: party(one.receivable.debtor.name),
            })
          ),
      })}
      details={
        one.state === 'open'
          ? b('validUntil', { time: time(Date.parse(one.expiresAt)) })
          : b('offerOver')
      }
    >
      <OfferActions offer={one} />
    </Item>
  )
  return <ListPanel title={b('offers')} answer={useService('offers')} row={row} />
}

function OfferActions({ offer }: { readonly offer: Offer }) {
  const { b } = useWords()
  const { id, state, from, to, amount, asset, receivable } = offer
  const ending = { offer: id, account: accountOf(from.isOwn && state !== 'open' ? from : to) }
  const release: Draft = {
    kind: 'releaseOffer',
    path: 'releases',
    body: ending,
    terms: { ...ending, to: from.name },
  }
  if (state !== 'open')
    return from.isOwn ? <DraftButton draft={release}>{b('takeBack')}</DraftButton> : null
  if (!to.isOwn) return <Badge>{b('waitsForSeller')}</Badge>
  const body = {
    receivable: receivable?.number,
    amount,
    asset,
    buyer: from.name,
    account: accountOf(to),
  }
  const terms = { ...body, debtor: receivable?.debtor.name, name: receivable?.documentName }
  return (
    <>
      {receivable?.owner.address === to.address && amount !== undefined && (
        <DraftButton isMain draft={{ kind: 'acceptOffer', path: 'acceptances', body, terms }}>
          {b('sell')}
        </DraftButton>
      )}
      <DraftButton draft={release}>{b('declineIt')}</DraftButton>
    </>
  )
}
