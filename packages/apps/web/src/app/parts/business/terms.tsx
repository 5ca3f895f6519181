import { withoutBidi } from '@bcos-ts/common/internal'
import type { Asset, Receivable, Terms } from '@bcos-ts/service/internal'
import type { ComponentChild } from 'preact'
import type { Draft } from '../../net/orders.ts'
import { useService } from '../../state/service.ts'
import { INVOICE_PAGE_TEXTS } from '../../texts/invoices.ts'
import { cut } from '../chain-lists.tsx'
import { Facts } from '../layout.tsx'
import { AuditorNotice } from './cause.tsx'
import { MoneyChecks } from './money-checks.tsx'
import { BatchReceivers, PresentOwner, repaidInvoiceOf } from './receivers.tsx'
import {
  assetText,
  dueText,
  invoiceName,
  type BusinessText,
  useWords,
  type Words,
} from './words.ts'

const ASSETS_MS = 30_000

type Warning = Extract<BusinessText, `warn_${string}`>
type Fact = readonly [name: BusinessText, value: ComponentChild]

/** The terms that describe an invoice in a draft which does not pay the invoice's amount. */
export function owedTerms(receivable: Receivable): Terms {
  const { debtor, documentName: name, invoiceNumber, dueDate, amount, asset } = receivable
  return { debtor: debtor.name, name, invoiceNumber, dueDate, owedAmount: amount, owedAsset: asset }
}

/** The number, amount and due date of an invoice that has terms. */
export function termsLine({ b, money }: Words, receivable: Receivable): string {
  const { invoiceNumber: number, dueDate: date = '' } = receivable
  return number === undefined
    ? b('termsHidden')
    : b('termsLine', { number, money: money(receivable), date })
}

function batchFacts(words: Words, { batch }: Terms): readonly Fact[] {
  if (batch === undefined) return []
  const { b, exactParty, list } = words
  const assets = batch.totals.flatMap(({ asset, issuer }) =>
    issuer === undefined
      ? []
      : b('assetOf', { asset: assetText(asset), issuer: exactParty(issuer) }),
  )
  return [
    ['youPay', dueText(words, batch.totals)],
    ['asset', list(assets)],
  ]
}

function invoiceFacts({ money, exactParty }: Words, terms: Terms): readonly Fact[] {
  const { invoiceNumber, dueDate, owedAmount: amount, owedAsset: asset, creditor, to } = terms
  return [
    ['invoiceNumber', invoiceNumber],
    ['creditor', creditor !== to && exactParty(creditor)],
    ['invoiceAmount', amount && money({ amount, asset })],
    ['dueDate', dueDate],
    ['receivableNumber', terms.receivable?.toString()],
    ['lostUpTo', terms.lostUpTo?.toString()],
  ]
}

/** What the member gives and gets. */
function exchangeOf(words: Words, { kind, terms }: Draft): readonly Fact[] {
  const { b, money, exactParty } = words
  const { to, buyer, debtor, name, minutes, amount, isRepayment } = terms
  const claim = b('claimOwedBy', { invoice: invoiceName(words, terms), debtor: exactParty(debtor) })
  const invoice: Fact = ['invoiceName', name && cut(name)]
  const repaid = repaidInvoiceOf({ kind, terms })
  if (repaid !== undefined)
    return [
      ['youPay', money(terms)],
      ['receiver', <PresentOwner key="owner" receivable={repaid} />],
      ['youReceive', b('endOfDebt')],
      invoice,
    ]
  const exchanges: Partial<Record<Draft['kind'], readonly Fact[]>> = {
    pay: [
      ['youPay', money(terms)],
      ['receiver', exactParty(to)],
    ],
    transfer: [
      ['youPay', money(terms)],
      ['receiver', exactParty(to)],
      ['otherGroup', terms.toGroup],
    ],
    issue: [
      ['newMoney', money(terms)],
      ['receiver', to && exactParty(to)],
    ],
    makeOffer: [
      ['youPay', money(terms)],
      ['youReceive', isRepayment ? b('endOfDebt') : claim],
      [isRepayment ? 'receiver' : 'seller', exactParty(to)],
      invoice,
      ['validFor', durationText(b, minutes)],
    ],
    acceptOffer: [
      ['youGive', claim],
      ['youReceive', money(terms)],
      [isRepayment ? 'debtor' : 'buyer', buyer && exactParty(buyer)],
      invoice,
    ],
    confirmReceivable: [
      ['youOwe', amount === undefined ? b('owedAmount') : money(terms)],
      ['creditor', exactParty(to)],
      invoice,
      ['youPay', b('nothingNow')],
    ],
    createReceivable: [
      ['youReceive', b('newClaim', { debtor: exactParty(debtor) })],
      invoice,
      ['youPay', b('nothing')],
      ['invoiceAmount', amount && money(terms)],
    ],
    rejectReceivable: [['creditor', exactParty(to)], invoice],
    cancelReceivable: [['youGive', claim], ['youReceive', b('nothing')], invoice],
    call: [['contractAddress', terms.address]],
  }
  return exchanges[kind] ?? []
}

export function durationText(b: Words['b'], minutes = 60): string {
  if (minutes % 1440 === 0) return minutes === 1440 ? b('oneDay') : b('days', { n: minutes / 1440 })
  return minutes === 60 ? b('oneHour') : b('minutes', { n: minutes })
}

const NOTES: Partial<Record<Draft['kind'], BusinessText>> = {
  pay: 'notePay',
  transfer: 'noteTransfer',
  linkAsset: 'noteLink',
  endTransfer: 'noteEndTransfer',
  payList: 'noteList',
  issue: 'noteIssue',
  createAsset: 'noteAsset',
  makeOffer: 'noteOffer',
  acceptOffer: 'noteSale',
  confirmReceivable: 'noteDebt',
  repayReceivable: 'noteRepayment',
  rejectReceivable: 'noteRejection',
  cancelReceivable: 'noteCancellation',
}

function noteOf({ kind, terms }: Draft): BusinessText | undefined {
  if (terms.endsInvoice) return 'noteRepayment'
  if (kind === 'pay' && terms.invoiceNumber !== undefined && !terms.allowsOverpayment)
    return terms.receivable === undefined ? 'noteForInvoice' : 'noteInstalment'
  if (!terms.isRepayment) return NOTES[kind]
  if (terms.owedAmount === undefined) return 'noteOfferedRepayment'
  return kind === 'acceptOffer' ? 'noteAcceptedRest' : 'noteOfferedRest'
}

const noticesOf = (terms: Terms, asset: Asset | undefined) =>
  terms.batch?.totals ?? [terms.notice === undefined && asset ? asset : terms]

const isWarning = (name: string): name is Warning => Object.hasOwn(INVOICE_PAGE_TEXTS, name)

/** The warnings for an order: one for each choice in its terms that has a text `warn_CHOICE`. */
const warningsOf = (terms: Terms): readonly Warning[] =>
  Object.entries(terms)
    .flatMap(([name, value]) => (value === true ? `warn_${name}` : []))
    .filter(isWarning)

/** All that a person must know to confirm or approve an operation. */
export function TermsList(draft: Draft) {
  const words = useWords()
  const { b, exactParty, list } = words
  const { asset, account, reference, batch, arguments: values } = draft.terms
  const known = useService('assets', {}, ASSETS_MS).value?.items.find(({ name }) => name === asset)
  const issuer = exactParty(draft.terms.issuer ?? known?.issuer?.name) || undefined
  const facts: readonly Fact[] = [
    ...exchangeOf(words, draft),
    ...batchFacts(words, draft.terms),
    ...invoiceFacts(words, draft.terms),
    ['asset', issuer && b('assetOf', { asset: assetText(asset ?? ''), issuer })],
    ['readers', draft.upload && list(draft.upload.to.split(',').map(exactParty))],
    ['ownAccount', account === 'main' ? undefined : account],
    ['reference', reference],
    ['callArguments', values && JSON.stringify(values)],
    ['requestedBy', draft.decision && words.user(draft.decision.requestedBy)],
  ]
  const note = noteOf(draft)
  const notices = noticesOf(draft.terms, known)
  return (
    <>
      <Facts
        facts={facts.map(([name, value]) => [
          b(name),
          value && (
            <bdi key={name} class={name.startsWith('you') ? 'exchanged' : undefined}>
              {typeof value === 'string' ? withoutBidi(value) : value}
            </bdi>
          ),
        ])}
      />
      {batch?.id && <BatchReceivers id={batch.id} />}
      <MoneyChecks deed={draft} />
      {warningsOf(draft.terms).map((one) => (
        <p key={one} class="notice warning">
          {b(one)}
        </p>
      ))}
      {notices.map(({ notice, noticeCause }) => (
        <AuditorNotice key={notice} text={notice} cause={noticeCause} />
      ))}
      {note !== undefined && <p class="note">{b(note)}</p>}
    </>
  )
}
