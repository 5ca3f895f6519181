/**
 * What the user can do about an open invoice.
 * @module
 */
import type { Receivable } from '@bcos-ts/service/internal'
import { isPositive } from '../../state/amounts.ts'
import { DraftButton } from './draft-button.tsx'
import { FormButton } from './fields.tsx'
import { OfferForm, ShareForm } from './forms.tsx'
import { RepaymentForm } from './repayment-form.tsx'
import { owedTerms } from './terms.tsx'
import { accountOf, invoiceName, useWords } from './words.ts'

interface Props {
  readonly receivable: Receivable
}

export function InvoiceActions({ receivable }: Props) {
  const words = useWords()
  const { b } = words
  const { number, owner, debtor, isConfirmed, hasTerms, amount, invoiceNumber } = receivable
  if (owner.isOwn) return <OwnerActions receivable={receivable} />
  const isReadable = hasTerms !== true || amount !== undefined
  if (!isConfirmed) return debtor.isOwn ? <Decision {...{ receivable, isReadable }} /> : null
  if (!isReadable) return null
  const invoice = invoiceName(words, { invoiceNumber, receivable: number })
  if (!debtor.isOwn)
    return (
      <FormButton
        text={b('buy')}
        title={b('buyReceivable', { invoice })}
        form={<OfferForm receivable={receivable} />}
      />
    )
  return (
    <FormButton
      text={b('repay')}
      title={b('repayReceivable', { invoice })}
      class={isPositive(receivable.openAmount ?? '1') ? 'main' : ''}
      form={
        hasTerms ? (
          <RepaymentForm receivable={receivable} />
        ) : (
          <OfferForm isRepayment receivable={receivable} />
        )
      }
    />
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
          text={b('confirmDebt')}
          isMain
          draft={{ kind: 'confirmReceivable', path: 'confirmations', ...confirmation }}
        />
      )}
      {amount !== undefined && (
        <FormButton text={b('payInParts')} form={<RepaymentForm receivable={receivable} />} />
      )}
      <DraftButton
        text={b('reject')}
        draft={{ kind: 'rejectReceivable', path: 'rejections', body, terms }}
      />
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
        <FormButton text={b('shareTerms')} form={<ShareForm receivable={receivable} />} />
      )}
      <DraftButton
        text={b('cancelInvoice')}
        draft={{ kind: 'cancelReceivable', path: 'cancellations', body, terms }}
      />
    </>
  )
}
