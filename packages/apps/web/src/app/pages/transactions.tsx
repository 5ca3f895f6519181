import { TransactionList } from '../parts/chain-lists.tsx'
import { IndexNotice } from '../parts/index-list.tsx'
import { PageTitle } from '../parts/layout.tsx'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { auditLink } from './audit.tsx'

export function TransactionsPage() {
  const t = useText()
  const { groupId } = useChain()
  return (
    <>
      <PageTitle title={t('transactions')}>
        <a href={auditLink(groupId, { kind: 'transactions' })}>{t('filterInAudit')}</a>
      </PageTitle>
      <IndexNotice />
      <TransactionList filter={{}} title={t('newestFirst')} />
    </>
  )
}
