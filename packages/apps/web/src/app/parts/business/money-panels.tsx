/**
 * Balances, payments and documents.
 * @module
 */
import type { Payment } from '@bcos-ts/service/internal'
import { groupedAmount } from '../../state/amounts.ts'
import { useText } from '../../state/language.ts'
import { useService } from '../../state/service.ts'
import { filled } from '../filled.ts'
import { Ago, AgoLink, PageLink } from '../references.tsx'
import { Cause } from './cause.tsx'
import { DocumentButton } from './document.tsx'
import { Item, ListPanel, usePaging, UserText } from './list.tsx'
import { assetText, type BusinessText, invoiceText, partText, useWords } from './words.ts'

export function BalancesPanel() {
  const [t, { b, party, money }] = [useText(), useWords()]
  return (
    <ListPanel
      title={t('tokenBalances')}
      actions={<PageLink to="statement" text={t('statement')} />}
      answer={useService('balances')}
      empty={b('noBalances')}
      class="balances"
      row={({
        account,
        asset: { name: asset, issuer, isHidden },
        amount,
        locked = '0',
        problem,
        cause,
      }) => (
        <li key={`${account} ${asset}`}>
          <p>
            <strong>{amount === undefined ? '?' : groupedAmount(amount)}</strong>{' '}
            <bdi>{assetText(asset)}</bdi>
          </p>
          <div class="details">
            {account !== 'main' && <span>{b('inAccount', { account })}</span>}
            {issuer !== undefined && <span>{b('issuedBy', { issuer: party(issuer.name) })}</span>}
            <span>{b(isHidden ? 'hiddenAmounts' : 'publicAmounts')}</span>
          </div>
          {/[1-9]/.test(locked) && (
            <small>{b('lockedInOffers', { money: money({ amount: locked, asset }) })}</small>
          )}
          {problem !== undefined && (
            <div class="bad">
              <Cause {...cause} message={problem} fallback={b('unreadBalance')} />
            </div>
          )}
        </li>
      )}
    />
  )
}

const PAYMENT_TEXTS: Readonly<Record<NonNullable<Payment['kind']>, BusinessText>> = {
  issue: 'paymentIssued',
  payment: 'paymentMade',
  redemption: 'redeemedBy',
  repayment: 'paymentForDebt',
  sale: 'paymentForOffer',
  succession: 'paymentMade',
}

/** The text of the payer, or why it is not shown. */
export function Reference({
  payment: { reference, referenceProblem },
}: {
  readonly payment: Pick<Payment, 'reference' | 'referenceProblem'>
}) {
  const { b } = useWords()
  if (referenceProblem !== undefined)
    return <span class="problem">{b(`reference_${referenceProblem}`)}</span>
  return <UserText text={reference} />
}

export function PaymentsPanel({ size }: { readonly size: number }) {
  const t = useText()
  const words = useWords()
  const { b, party, money } = words
  const paging = usePaging(size)
  const answer = useService('payments', paging.query)
  const row = (one: Payment) => (
    <Item
      text={filled(b, PAYMENT_TEXTS[one.kind ?? 'payment'], {
        from: <bdi>{party(one.from?.name)}</bdi>,
        to: <bdi>{party(one.to?.name)}</bdi>,
        money: one.amount === undefined ? money(one) : <strong>{money(one)}</strong>,
      })}
      details={
        <>
          {one.issuer && <span>{b('issuedBy', { issuer: party(one.issuer.name) })}</span>}
          {one.transfer && <bdi>{partText(words, one.transfer)}</bdi>}
          {one.invoice && <bdi>{invoiceText(words, one.invoice)}</bdi>}
          {(one.reference ?? one.referenceProblem) !== undefined && (
            <span class="cause">
              {b('reference')}: <Reference payment={one} />
            </span>
          )}
        </>
      }
    >
      <AgoLink hash={one.transaction} ms={Date.parse(one.time)} />
    </Item>
  )
  return (
    <ListPanel title={t('recentPayments')} empty={t('noPayments')} {...{ answer, paging, row }} />
  )
}

export function DocumentsPanel({ size }: { readonly size: number }) {
  const [t, { b, party, list }, paging] = [useText(), useWords(), usePaging(size)]
  return (
    <ListPanel
      title={t('documentsPage')}
      answer={useService('documents', paging.query)}
      empty={b('noDocuments')}
      paging={paging}
      row={({ id, name, sender, recipients, isErased, time }) => (
        <Item
          key={id}
          text={
            isErased && name === undefined ? t('copy_erased') : <DocumentButton {...{ id, name }} />
          }
          details={b('fromTo', {
            from: party(sender.name),
            to: list([...new Set(recipients.map((one) => party(one.party.name)))]),
          })}
        >
          <span class="note">
            <Ago ms={Date.parse(time)} />
          </span>
        </Item>
      )}
    />
  )
}
