import { UnlockBar } from '../parts/auditor-key.tsx'
import { InvoicesPanel } from '../parts/business/invoices.tsx'
import { DocumentsPanel } from '../parts/business/money-panels.tsx'
import { PageTitle } from '../parts/layout.tsx'
import { RecentSentences } from '../parts/overview/recent.tsx'
import { useHasDocuments } from '../state/has-documents.ts'
import { useText } from '../state/language.ts'
import { useShowsDocuments } from '../state/unlock.tsx'

const LISTED = 8

/** The first page of an auditor: the payments of all members, and the invoices behind them. */
export function ReviewPage() {
  const t = useText()
  const [hasDocuments, isUnlocked] = [useHasDocuments(), useShowsDocuments()]
  return (
    <>
      <PageTitle title={t('review')} />
      <UnlockBar />
      <RecentSentences list="transfers" size={LISTED} />
      {hasDocuments && isUnlocked && (
        <>
          <InvoicesPanel mayAct={false} isOfGroup />
          <DocumentsPanel size={LISTED} />
        </>
      )}
    </>
  )
}
