import type { Receivable } from '@bcos-ts/service/internal'
import { useState } from 'preact/hooks'
import type { Draft } from '../../net/orders.ts'
import { differenceOf, groupedAmount, isPositive } from '../../state/amounts.ts'
import { useService } from '../../state/service.ts'
import type { FormValues } from '../form.tsx'
import { Facts } from '../layout.tsx'
import { Waiting } from './cause.tsx'
import { CloseButton } from './dialog.tsx'
import { AmountField, DraftForm, moneyIn, ReferenceField, useChoices } from './fields.tsx'
import { AccountField, noted, offerOf, type ReceivableProps, ValidityField } from './forms.tsx'
import { isWhole, paymentFor, repaymentOf } from './invoice-drafts.ts'
import { useWords } from './words.ts'

type Way = 'whole' | 'instalment' | 'rest' | 'restOffer' | 'open' | 'inFull'

const PARTS: ReadonlySet<Way | undefined> = new Set([
  'instalment',
  'rest',
  'restOffer',
  'open',
] as const)

/** The open amount of an invoice, less the payments that name the invoice only in their reference. */
const restOf = ({ openAmount = '0', mentionedAmount = '0' }: Receivable): string =>
  differenceOf(openAmount, mentionedAmount)

/** The ways to pay an invoice, the usual one first. Only a hidden asset has offers, and only an unconfirmed invoice takes partial payments. */
function waysOf(invoice: Receivable, isHidden: boolean): readonly Way[] {
  const { paidAmount, waitingAmount, mentionedAmount, isConfirmed } = invoice
  if (![paidAmount, waitingAmount, mentionedAmount].some(isPositive))
    return [isConfirmed ? 'whole' : 'instalment', ...(isHidden ? (['rest'] as const) : [])]
  const other = isConfirmed ? 'inFull' : 'instalment'
  return isPositive(restOf(invoice)) ? [isHidden ? 'restOffer' : 'open', other] : [other]
}

function Sums({ invoice }: { readonly invoice: Receivable }) {
  const { b, exactParty, money } = useWords()
  const { owner, dueDate, asset, openAmount } = invoice
  const part = (amount: string | undefined) => isPositive(amount) && money({ amount, asset })
  return (
    <Facts
      facts={[
        [b('receiver'), exactParty(owner.name)],
        [b('dueDate'), dueDate],
        [b('invoiceAmount'), money(invoice)],
        [b('paid'), part(invoice.paidAmount)],
        [b('waiting'), part(invoice.waitingAmount)],
        [b('mentioned'), part(invoice.mentionedAmount)],
        [b('open'), <strong>{money({ amount: openAmount, asset })}</strong>],
      ]}
    />
  )
}

/** Pays an invoice with terms. The table can be older than the last payment, so this reads the invoice again. */
export function RepaymentForm({ receivable: { number } }: ReceivableProps) {
  const { b } = useWords()
  const invoice = useService(`receivables/${number}`)
  const balances = useChoices('balances')
  if (invoice.value === undefined || balances.items === undefined)
    return (
      <>
        <Waiting error={invoice.error ?? balances.error} />
        <CloseButton text={b('cancel')} />
      </>
    )
  return <Ways receivable={invoice.value} balances={balances.items} />
}

function Ways({ receivable, balances }: ReceivableProps & Parameters<typeof AccountField>[0]) {
  const words = useWords()
  const { b } = words
  const { number, amount, asset, invoiceNumber = '', creditor, owner, state } = receivable
  const owed = balances?.find((one) => one.asset.name === asset)?.asset
  const ways = waysOf(receivable, owed?.isHidden === true)
  const [chosen, choose] = useState<Way>()
  const way = ways.find((one) => one === chosen) ?? ways.find((one) => one !== 'inFull')
  const isPart = PARTS.has(way)
  const isOffer = way === 'rest' || way === 'restOffer'
  const rest = way === 'open' || way === 'restOffer' ? groupedAmount(restOf(receivable)) : ''
  const draftOf = (values: FormValues): Draft => {
    const money = isPart ? moneyIn(words, values, owed && [owed]) : { amount }
    const paysInFull = way === 'inFull' || undefined
    if (isWhole(receivable, money)) return repaymentOf(receivable, { ...noted(values), paysInFull })
    if (isOffer) return offerOf(receivable, values, { ...money, isRepayment: true })
    const parties = { creditor: creditor.name, owner: owner.name }
    const invoice = { ...parties, receivable: number, invoiceNumber, state, amount, asset }
    return paymentFor(invoice, { ...money, ...noted(values) })
  }
  return (
    <DraftForm draftOf={draftOf}>
      <Sums invoice={receivable} />
      {!isPositive(restOf(receivable)) && <p class="notice warning">{b('nothingOpen')}</p>}
      <fieldset class="boxes ways">
        <legend>{b('repayWay')}</legend>
        {ways.map((one) => (
          <label key={one}>
            <input
              type="radio"
              name="way"
              required
              checked={one === way}
              onChange={() => choose(one)}
            />
            {b(`way_${one}`)}
          </label>
        ))}
      </fieldset>
      <input type="hidden" name="asset" value={asset} />
      {isPart && <AmountField key={rest} label={b('amount')} value={rest} />}
      {way === 'open' && <p class="note">{b('notePublicRest')}</p>}
      {isOffer && <ValidityField />}
      <AccountField balances={balances} />
      {!isOffer && <ReferenceField value={invoiceNumber} />}
    </DraftForm>
  )
}
