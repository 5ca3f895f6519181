import { BatchesPanel } from '../parts/business/batches.tsx'
import { FormButton } from '../parts/business/fields.tsx'
import { InvoiceForm, PayForm } from '../parts/business/forms.tsx'
import { BalancesPanel, DocumentsPanel, PaymentsPanel } from '../parts/business/money-panels.tsx'
import { ApprovalsPanel, OperationsPanel } from '../parts/business/operation-panels.tsx'
import { Orders } from '../parts/business/orders.tsx'
import { OwnInvoicesPanel, ReceivablesPanel } from '../parts/business/receivables.tsx'
import { RedeemForm } from '../parts/business/redemptions.tsx'
import { OffersPanel } from '../parts/business/trade-panels.tsx'
import { TransferButton, TransfersPanel } from '../parts/business/transfers.tsx'
import { useWords } from '../parts/business/words.ts'
import { PageTitle } from '../parts/layout.tsx'
import { useChain } from '../state/chain.ts'
import { useHasDocuments } from '../state/has-documents.ts'
import { useText } from '../state/language.ts'
import { rightOf } from '../state/rights.tsx'
import { linkTo } from '../state/route.ts'

const LISTED = 5

/** The first page of a clerk: the open invoices, the money, the offers and the lists of the organisation. */
export function DeskPage() {
  const [t, { b }, hasDocuments] = [useText(), useWords(), useHasDocuments()]
  const chain = useChain()
  const mayAct = rightOf(chain) !== 'read'
  const title = (
    <PageTitle title={t('desk')}>
      {mayAct ? (
        <div class="row">
          <FormButton text={b('pay')} class="main" form={(onDone) => <PayForm onDone={onDone} />} />
          <a class="button plain" href={linkTo(chain.groupId, 'list')}>
            {b('payList')}
          </a>
          <TransferButton />
          {hasDocuments && (
            <FormButton
              text={b('sendInvoice')}
              form={(onDone) => <InvoiceForm onDone={onDone} />}
            />
          )}
          <FormButton text={b('redeem')} form={(onDone) => <RedeemForm onDone={onDone} />} />
        </div>
      ) : (
        <p class="note">{t('onlyReads')}</p>
      )}
    </PageTitle>
  )
  return (
    <Orders title={title}>
      {hasDocuments && <OwnInvoicesPanel mayAct={mayAct} size={2 * LISTED} />}
      <BalancesPanel />
      <ApprovalsPanel />
      <OffersPanel />
      <TransfersPanel size={LISTED} />
      <div class="columns">
        <div>
          {hasDocuments && <ReceivablesPanel mayAct={mayAct} size={2 * LISTED} />}
          <PaymentsPanel size={LISTED} />
        </div>
        <div>
          <BatchesPanel size={LISTED} />
          <OperationsPanel size={LISTED} />
          {hasDocuments && <DocumentsPanel size={LISTED} />}
        </div>
      </div>
    </Orders>
  )
}
