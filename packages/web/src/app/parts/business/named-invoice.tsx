import type { Draft } from '../../net/orders.ts'
import { useService } from '../../state/service.ts'
import { Loading } from '../layout.tsx'
import { DraftButton } from './draft-button.tsx'
import { owedTerms, repaymentOf, termsLine } from './terms.tsx'
import { useWords } from './words.ts'

/** The two meanings of a payment whose reference names an open invoice. Only the user can tell which one is right. */
export function NamedInvoice({
  number,
  payment,
}: {
  readonly number: number
  readonly payment: Draft
}) {
  const words = useWords()
  const { b, exactParty } = words
  const { value: invoice, error } = useService(`receivables/${number}`)
  if (invoice === undefined) return <Loading error={error} />
  const { account, reference } = payment.terms
  const instalment: Draft = {
    kind: 'pay',
    path: 'payments',
    body: { ...payment.body, keepsInvoiceOpen: true },
    terms: { ...owedTerms(invoice), ...payment.terms, keepsInvoiceOpen: true },
  }
  return (
    <>
      <div>
        <p>{b('owedByUs', { n: String(number), owner: exactParty(invoice.owner.name) })}</p>
        <p class="long">{termsLine(words, invoice)}</p>
        {!invoice.isConfirmed && <p>{b('confirmFirst')}</p>}
      </div>
      <div class="row">
        {invoice.isConfirmed && (
          <DraftButton draft={repaymentOf(invoice, { account, reference })}>
            {b('repayInvoice')}
          </DraftButton>
        )}
        <DraftButton draft={instalment}>{b('payInstalment')}</DraftButton>
      </div>
    </>
  )
}
