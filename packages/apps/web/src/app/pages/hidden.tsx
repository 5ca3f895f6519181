import { UnlockBar, UnlockedPayments } from '../parts/auditor-key.tsx'
import { HiddenAssetPanel } from '../parts/hidden-payments.tsx'
import { HiddenWalletPanel } from '../parts/hidden-wallet.tsx'
import { PageTitle } from '../parts/layout.tsx'
import { useText } from '../state/language.ts'
import { useUnlock } from '../state/unlock.tsx'

/** Hidden payments, read with the key of their auditor, and the user's own account. */
export function HiddenPage() {
  const t = useText()
  const { key } = useUnlock()
  return (
    <>
      <PageTitle title={t('hiddenPayments')} />
      {key === 'service' ? <UnlockedPayments /> : <UnlockBar />}
      <HiddenAssetPanel />
      <HiddenWalletPanel />
    </>
  )
}
