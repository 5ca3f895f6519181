import { BatchesPanel } from '../parts/business/batches.tsx'
import { FormButton } from '../parts/business/fields.tsx'
import { InvoiceForm, PayForm } from '../parts/business/forms.tsx'
import { InvoicesPanel } from '../parts/business/invoices.tsx'
import { BalancesPanel, PaymentsPanel } from '../parts/business/money-panels.tsx'
import { ApprovalsPanel, OperationsPanel } from '../parts/business/operation-panels.tsx'
import { Orders } from '../parts/business/orders.tsx'
import { RedeemForm } from '../parts/business/redemptions.tsx'
import { OffersPanel } from '../parts/business/trade-panels.tsx'
import { TransferButton, TransfersPanel } from '../parts/business/transfers.tsx'
import { useWords } from '../parts/business/words.ts'
import { PageTitle } from '../parts/layout.tsx'
import { PageLink } from '../parts/references.tsx'
import { useChain } from '../state/chain.ts'
import { useHasDocuments } from '../state/has-documents.ts'
import { useText } from '../state/language.ts'
import { rightOf } from '../state/rights.tsx'

const LISTED = 5

/** The first page of a clerk: what waits for a decision, the money, the invoices, and what was done lately. */
export function DeskPage() {
  const [t, { b }, hasDocuments] = [useText(), useWords(), useHasDocuments()]
  const chain = useChain()
  const mayAct = rightOf(chain) !== 'read'
  const title = (
    <PageTitle title={t('desk')}>
      {mayAct ? (
        <div class="row">
          <FormButton text={b('pay')} class="main" form={<PayForm />} />
          <PageLink to="list" text={b('payList')} class="button plain" />
          <TransferButton />
          {hasDocuments && <FormButton text={b('sendInvoice')} form={<InvoiceForm />} />}
          <FormButton text={b('redeem')} form={<RedeemForm />} />
        </div>
      ) : (
        <p class="note">{t('onlyReads')}</p>
      )}
    </PageTitle>
  )
  return (
    <Orders title={title}>
      <ApprovalsPanel />
      <OffersPanel />
      <BalancesPanel />
      {hasDocuments && <InvoicesPanel mayAct={mayAct} />}
      <TransfersPanel size={LISTED} />
      <div class="columns">
        <div>
          <PaymentsPanel size={LISTED} />
          <BatchesPanel size={LISTED} />
        </div>
        <div>
          <OperationsPanel size={LISTED} />
        </div>
      </div>
    </Orders>
  )
}
