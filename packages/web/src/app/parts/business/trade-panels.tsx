/**
 * Offers, with what the user can do about each.
 * @module
 */
import type { Offer } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import type { Draft } from '../../net/orders.ts'
import { useFormats } from '../../state/language.ts'
import { useService } from '../../state/service.ts'
import { cut } from '../chain-lists.tsx'
import { filled } from '../filled.ts'
import { Badge } from '../layout.tsx'
import { Item, ListPanel } from './list.tsx'
import { useConfirm } from './orders.tsx'
import { owedTerms } from './terms.tsx'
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

function sentenceOf({ isRepayment, to }: Offer) {
  if (isRepayment) return 'repaymentOffer'
  return to.isOwn ? 'offerToUs' : 'offerOfUs'
}

export function OffersPanel() {
  const [{ b, party, money }, { time }] = [useWords(), useFormats()]
  const row = (one: Offer) => (
    <Item
      key={one.id}
      text={filled(b, sentenceOf(one), {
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
  const { id, state, from, to, amount, asset, receivable, isRepayment } = offer
  const ending = { offer: id, account: accountOf(from.isOwn && state !== 'open' ? from : to) }
  const release: Draft = {
    kind: 'releaseOffer',
    path: 'releases',
    body: ending,
    terms: { ...ending, to: from.name },
  }
  if (state !== 'open')
    return from.isOwn ? <DraftButton draft={release}>{b('takeBack')}</DraftButton> : null
  if (!to.isOwn) return <Badge>{b(isRepayment ? 'moneyLocked' : 'waitsForSeller')}</Badge>
  const body = {
    receivable: receivable?.number,
    amount,
    asset,
    buyer: from.name,
    account: accountOf(to),
  }
  const terms = { ...(receivable && owedTerms(receivable)), ...body, isRepayment }
  return (
    <>
      {receivable?.owner.address === to.address && amount !== undefined && (
        <DraftButton isMain draft={{ kind: 'acceptOffer', path: 'acceptances', body, terms }}>
          {b(isRepayment ? 'acceptRepayment' : 'sell')}
        </DraftButton>
      )}
      <DraftButton draft={release}>{b('declineIt')}</DraftButton>
    </>
  )
}
