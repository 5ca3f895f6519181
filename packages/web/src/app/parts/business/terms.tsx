import type { Asset, Receivable, Terms } from '@bcos-ts/service/internal'
import type { Draft } from '../../net/orders.ts'
import { useService } from '../../state/service.ts'
import { cut } from '../chain-lists.tsx'
import { AuditorNotice, Facts } from '../layout.tsx'
import { assetText, dueText, type BusinessText, useWords, type Words } from './words.ts'

const ASSETS_MS = 30_000

type Fact = readonly [name: BusinessText, value: string | undefined]

/** An invoice in a draft that does not pay its amount. */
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

/** The repayment of an invoice with terms. */
export function repaymentOf(
  { number, amount, asset, invoiceNumber, dueDate, documentName: name }: Receivable,
  others: Pick<Terms, 'account' | 'reference' | 'paysInFull'>,
): Draft {
  const body = { receivable: number, amount, asset, ...others }
  const terms = { ...body, invoiceNumber, dueDate, name }
  return { kind: 'repayReceivable', path: 'repayments', body, terms }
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

function invoiceFacts({ money }: Words, terms: Terms): readonly Fact[] {
  const { invoiceNumber, dueDate, owedAmount: amount, owedAsset: asset } = terms
  return [
    ['invoiceNumber', invoiceNumber],
    ['invoiceAmount', amount && money({ amount, asset })],
    ['dueDate', dueDate],
    ['lostUpTo', terms.lostUpTo?.toString()],
  ]
}

/** What the member gives and gets. */
function exchangeOf({ b, money, exactParty }: Words, { kind, terms }: Draft): readonly Fact[] {
  const { to, buyer, debtor, receivable, name, minutes, amount, isRepayment } = terms
  const claim = b('claimOwedBy', { n: String(receivable), debtor: exactParty(debtor) })
  const invoice: Fact = ['invoiceName', name && cut(name)]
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
    repayReceivable: [['youPay', money(terms)], ['youReceive', b('endOfDebt')], invoice],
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
  if (terms.keepsInvoiceOpen) return 'noteInstalment'
  if (!terms.isRepayment) return NOTES[kind]
  if (terms.owedAmount === undefined) return 'noteOfferedRepayment'
  return kind === 'acceptOffer' ? 'noteAcceptedRest' : 'noteOfferedRest'
}

const noticesOf = ({ notice, batch }: Terms, asset: Asset | undefined) =>
  batch?.totals.map((total) => total.notice) ?? [notice ?? asset?.notice]

/** All that a person must know to confirm or approve an operation. */
export function TermsList(draft: Draft) {
  const words = useWords()
  const { b, exactParty, list } = words
  const { asset, account, reference, arguments: values } = draft.terms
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
              {value}
            </bdi>
          ),
        ])}
      />
      {notices.map((notice) => (
        <AuditorNotice key={notice} text={notice} />
      ))}
      {note !== undefined && <p class="note">{b(note)}</p>}
    </>
  )
}
