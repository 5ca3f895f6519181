/**
 * Offers, with what the user can do about each.
 * @module
 */
import type { Offer } from '@bcos-ts/service/internal'
import type { Draft } from '../../net/orders.ts'
import { useFormats } from '../../state/language.ts'
import { useService } from '../../state/service.ts'
import { cut } from '../chain-lists.tsx'
import { filled } from '../filled.ts'
import { Badge } from '../layout.tsx'
import { DraftButton } from './draft-button.tsx'
import { Item, ListPanel } from './list.tsx'
import { ReceivedParts } from './money-checks.tsx'
import { owedTerms, termsLine } from './terms.tsx'
import { accountOf, invoiceName, useWords } from './words.ts'

function sentenceOf({ isRepayment, to, receivable }: Offer) {
  if (isRepayment) return receivable?.hasTerms ? 'restOffer' : 'repaymentOffer'
  return to.isOwn ? 'offerToUs' : 'offerOfUs'
}

export function OffersPanel() {
  const words = useWords()
  const { b, party, money } = words
  const { time } = useFormats()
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
              invoice: invoiceName(words, {
                ...owedTerms(one.receivable),
                receivable: one.receivable.number,
              }),
              debtor: party(one.receivable.debtor.name),
            })
          ),
      })}
      details={
        <>
          {one.receivable?.hasTerms && <bdi>{termsLine(words, one.receivable)}</bdi>}
          <span>
            {one.state === 'open'
              ? b('validUntil', { time: time(Date.parse(one.expiresAt)) })
              : b('offerOver')}
          </span>
          <ReceivedParts offer={one} />
        </>
      }
    >
      <OfferActions offer={one} />
    </Item>
  )
  return <ListPanel title={b('offers')} answer={useService('offers')} row={row} />
}

function OfferActions({ offer }: { readonly offer: Offer }) {
  const { b } = useWords()
  const { id, state, from, to, amount, asset, receivable, isRepayment = false } = offer
  const ending = { offer: id, account: accountOf(from.isOwn && state !== 'open' ? from : to) }
  const release: Draft = {
    kind: 'releaseOffer',
    path: 'releases',
    body: ending,
    terms: { ...ending, to: from.name },
  }
  if (state !== 'open')
    return from.isOwn ? <DraftButton text={b('takeBack')} draft={release} /> : null
  if (!to.isOwn) return <Badge>{b(isRepayment ? 'moneyLocked' : 'waitsForSeller')}</Badge>
  const body = {
    receivable: receivable?.number,
    amount,
    asset,
    buyer: from.name,
    isRepayment,
    account: accountOf(to),
  }
  const terms = { ...(receivable && owedTerms(receivable)), ...body }
  return (
    <>
      {receivable?.owner.address === to.address && amount !== undefined && (
        <DraftButton
          text={b(isRepayment ? 'acceptRepayment' : 'sell')}
          isMain
          draft={{ kind: 'acceptOffer', path: 'acceptances', body, terms }}
        />
      )}
      <DraftButton text={b('declineIt')} draft={release} />
    </>
  )
}
