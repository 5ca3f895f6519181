/**
 * The forms of a clerk.
 * @module
 */
import type { Balance, Receivable } from '@bcos-ts/service/internal'
import { useRef } from 'preact/hooks'
import type { Draft } from '../../net/orders.ts'
import { useService } from '../../state/service.ts'
import type { FormValues } from '../form.tsx'
import { Field } from '../layout.tsx'
import {
  AmountField,
  assetChoices,
  Boxes,
  Choice,
  CHOICES_MS,
  DraftForm,
  moneyIn,
  partyChoices,
} from './fields.tsx'
import { durationText } from './terms.tsx'
import { useWords } from './words.ts'

const OFFER_MINUTES = [1440, 60, 3 * 1440, 7 * 1440, 29 * 1440]

interface FormProps {
  readonly onDone: () => void
}

/** It is absent while the service has only one account. */
export function AccountField({ balances }: { readonly balances: readonly Balance[] | undefined }) {
  const { b } = useWords()
  const accounts = [...new Set(balances?.map(({ account }) => account))]
  if (accounts.every((one) => one === 'main')) return null
  return (
    <Choice label={b('ownAccount')} name="account" choices={accounts.map((one) => [one, one])} />
  )
}

const noted = ({ text }: FormValues) => ({
  account: text('account') || undefined,
  reference: text('reference').trim() || undefined,
})

export function PayForm({ onDone }: FormProps) {
  const words = useWords()
  const { b } = words
  const [parties, balances] = [
    useService('parties', {}, CHOICES_MS),
    useService('balances', {}, CHOICES_MS),
  ]
  const assets = balances.value?.items.map(({ asset }) => asset)
  const all = parties.value?.items
  // A member pays itself only between its accounts.
  const hasAccounts = all?.some(({ isOwn, name }) => isOwn && name.includes('/')) === true
  const draftOf = (values: FormValues): Draft => {
    const body = { to: values.text('to'), ...moneyIn(words, values, assets), ...noted(values) }
    return { kind: 'pay', path: 'payments', body, terms: body }
  }
  return (
    <DraftForm {...{ draftOf, onDone }} error={parties.error ?? balances.error}>
      <Choice
        label={b('receiver')}
        name="to"
        choices={partyChoices(
          words,
          all?.filter(({ isOwn }) => hasAccounts || !isOwn),
        )}
      />
      <Choice label={b('asset')} name="asset" choices={assetChoices(words, assets)} />
      <AmountField label={b('amount')} />
      <AccountField balances={balances.value?.items} />
      <Field label={b('reference')} hint={b('referenceHint')}>
        <input name="reference" maxLength={100} autoComplete="off" />
      </Field>
    </DraftForm>
  )
}

export function InvoiceForm({ onDone }: FormProps) {
  const words = useWords()
  const { b } = words
  const { value, error } = useService('parties', {}, CHOICES_MS)
  const members = partyChoices(
    words,
    value?.items.filter(({ isOwn, name }) => !isOwn && !name.includes('/')),
  )
  const input = useRef<HTMLInputElement>(null)
  const draftOf = ({ text, texts }: FormValues): Draft => {
    const [file, debtor] = [input.current?.files?.[0], text('debtor')]
    const [name = '', to] = [file?.name, [...new Set([debtor, ...texts('reader')])].join(',')]
    return {
      kind: 'createReceivable',
      path: 'receivables',
      body: { debtor },
      terms: { debtor, name },
      upload: { name, to, file },
    }
  }
  return (
    <DraftForm {...{ draftOf, onDone, error }}>
      <Field label={b('invoiceFile')}>
        <input ref={input} type="file" required />
      </Field>
      <Choice label={b('debtor')} name="debtor" choices={members} />
      <Boxes legend={b('furtherReaders')} name="reader" choices={members} />
      <p class="note">{b('noteReaders')}</p>
    </DraftForm>
  )
}

export function OfferForm({ onDone, receivable }: FormProps & { readonly receivable: Receivable }) {
  const words = useWords()
  const { b } = words
  const { value, error } = useService('balances', {}, CHOICES_MS)
  const assets = value?.items.map(({ asset }) => asset).filter(({ isHidden }) => isHidden)
  const { number, owner, debtor, documentName: name } = receivable
  const draftOf = (values: FormValues): Draft => {
    const minutes = Number(values.text('minutes'))
    const body = {
      receivable: number,
      ...moneyIn(words, values, assets),
      minutes,
      ...noted(values),
    }
    const terms = { ...body, to: owner.name, debtor: debtor.name, name }
    return { kind: 'makeOffer', path: 'offers', body, terms }
  }
  return (
    <DraftForm {...{ draftOf, onDone, error }}>
      <Choice label={b('asset')} name="asset" choices={assetChoices(words, assets)} />
      <AmountField label={b('price')} />
      <AccountField balances={value?.items} />
      <Field label={b('validFor')}>
        <select name="minutes">
          {OFFER_MINUTES.map((minutes) => (
            <option key={minutes} value={minutes}>
              {durationText(b, minutes)}
            </option>
          ))}
        </select>
      </Field>
    </DraftForm>
  )
}
