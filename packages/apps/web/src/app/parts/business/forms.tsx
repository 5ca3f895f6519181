/**
 * The forms of a clerk.
 * @module
 */
import type { Asset, Balance, Receivable, Terms } from '@bcos-ts/service/internal'
import type { Draft } from '../../net/orders.ts'
import { type FormValues, InputField, optionsOf, SelectField } from '../form.tsx'
import { Field } from '../layout.tsx'
import {
  AmountField,
  AssetField,
  Boxes,
  Choice,
  DraftForm,
  moneyIn,
  partyChoices,
  ReferenceField,
  useChoices,
} from './fields.tsx'
import { paymentFor } from './invoice-drafts.ts'
import { durationText, owedTerms } from './terms.tsx'
import { accountOf, useWords, type Words } from './words.ts'

const OFFER_MINUTES = [1440, 60, 3 * 1440, 7 * 1440, 29 * 1440]

/** The menu of the member's own accounts. It is absent while the service has only one account. */
export function AccountField({ balances }: { readonly balances: readonly Balance[] | undefined }) {
  const { b } = useWords()
  const accounts = [...new Set(balances?.map(({ account }) => account))]
  if (accounts.every((one) => one === 'main')) return null
  return (
    <Choice label={b('ownAccount')} name="account" choices={accounts.map((one) => [one, one])} />
  )
}

export const noted = ({ text }: FormValues) => ({
  account: text('account') || undefined,
  reference: text('reference').trim() || undefined,
})

export function PayForm() {
  const words = useWords()
  const { b } = words
  const [parties, balances] = [useChoices('parties'), useChoices('balances')]
  const assets = balances.items?.map(({ asset }) => asset)
  const all = parties.items
  // A member can pay itself only if it has several accounts.
  const hasAccounts = all?.some(({ isOwn, name }) => isOwn && name.includes('/')) === true
  const draftOf = (values: FormValues): Draft => {
    const body = { to: values.text('to'), ...moneyIn(words, values, assets), ...noted(values) }
    const invoiceNumber = values.text('invoiceNumber').trim()
    return invoiceNumber === ''
      ? { kind: 'pay', path: 'payments', body, terms: body }
      : paymentFor({ creditor: body.to, invoiceNumber }, body)
  }
  return (
    <DraftForm draftOf={draftOf} error={parties.error ?? balances.error}>
      <Choice
        label={b('receiver')}
        name="to"
        choices={partyChoices(
          words,
          all?.filter(({ isOwn }) => hasAccounts || !isOwn),
        )}
      />
      <AssetField assets={assets} />
      <AmountField label={b('amount')} />
      <AccountField balances={balances.items} />
      <Field label={b('invoiceNumber')} hint={b('invoiceHint')}>
        <input name="invoiceNumber" maxLength={64} autoComplete="off" />
      </Field>
      <ReferenceField />
    </DraftForm>
  )
}

/** The invoice number, due date and amount in a form. Throws unless the form has all of these terms, or none. */
function termsIn(words: Words, values: FormValues, assets: readonly Asset[] | undefined) {
  const typed = ['invoiceNumber', 'dueDate', 'amount'].map((name) => values.text(name).trim())
  if (typed.every((one) => one === '')) return {}
  if (typed.includes('')) throw new Error(words.b('termsIncomplete'))
  return { invoiceNumber: typed[0], dueDate: typed[1], ...moneyIn(words, values, assets) }
}

function useOtherMembers() {
  const { items, error } = useChoices('parties')
  const others = items?.filter(({ isOwn, name }) => !isOwn && !name.includes('/'))
  return { members: partyChoices(useWords(), others), error }
}

export function InvoiceForm() {
  const words = useWords()
  const { b } = words
  const { members, error } = useOtherMembers()
  const assets = useChoices('assets').items
  const draftOf = (values: FormValues): Draft => {
    const [{ text, texts }, owed] = [values, termsIn(words, values, assets)]
    const [file, debtor] = [values.file('file'), text('debtor')]
    const [name = '', to] = [file?.name, [...new Set([debtor, ...texts('reader')])].join(',')]
    return {
      kind: 'createReceivable',
      path: 'receivables',
      body: { debtor, ...owed },
      terms: { debtor, name, ...owed },
      upload: { name, to, file },
    }
  }
  return (
    <DraftForm {...{ draftOf, error }}>
      <InputField label={b('invoiceFile')} name="file" type="file" required />
      <Choice label={b('debtor')} name="debtor" choices={members} />
      <Field label={b('invoiceNumber')} hint={b('termsHint')}>
        <input name="invoiceNumber" maxLength={64} autoComplete="off" />
      </Field>
      <AssetField assets={assets} isOptional />
      <AmountField label={b('amount')} isOptional />
      <InputField label={b('dueDate')} name="dueDate" type="date" max="9999-12-31" />
      <Boxes legend={b('furtherReaders')} name="reader" choices={members} />
      <p class="note">{b('noteReaders')}</p>
    </DraftForm>
  )
}

export type ReceivableProps = { readonly receivable: Receivable }

export function ShareForm({ receivable: { number, owner } }: ReceivableProps) {
  const { b } = useWords()
  const { members, error } = useOtherMembers()
  const draftOf = ({ text }: FormValues): Draft => {
    const body = { receivable: number, to: text('to'), account: accountOf(owner) }
    return { kind: 'shareReceivable', path: 'readers', body, terms: body }
  }
  return (
    <DraftForm {...{ draftOf, error }}>
      <Choice label={b('buyer')} name="to" choices={members} />
    </DraftForm>
  )
}

export function offerOf(
  receivable: Receivable,
  values: FormValues,
  offered: Pick<Terms, 'amount' | 'asset' | 'isRepayment'>,
): Draft {
  const minutes = Number(values.text('minutes'))
  const body = { receivable: receivable.number, ...offered, minutes, ...noted(values) }
  const terms = { ...owedTerms(receivable), ...body, to: receivable.owner.name }
  return { kind: 'makeOffer', path: 'offers', body, terms }
}

export function ValidityField() {
  const { b } = useWords()
  return (
    <SelectField label={b('validFor')} name="minutes">
      {optionsOf(OFFER_MINUTES, (minutes) => durationText(b, minutes))}
    </SelectField>
  )
}

export function OfferForm({
  receivable,
  isRepayment,
}: ReceivableProps & { readonly isRepayment?: true }) {
  const words = useWords()
  const { b } = words
  const { items, error } = useChoices('balances')
  const assets = items?.map(({ asset }) => asset).filter(({ isHidden }) => isHidden)
  const draftOf = (values: FormValues): Draft =>
    offerOf(receivable, values, { ...moneyIn(words, values, assets), isRepayment })
  return (
    <DraftForm {...{ draftOf, error }}>
      <AssetField assets={assets} />
      <AmountField label={b(isRepayment ? 'amount' : 'price')} />
      <AccountField balances={items} />
      <ValidityField />
    </DraftForm>
  )
}
