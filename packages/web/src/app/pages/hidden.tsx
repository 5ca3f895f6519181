import { HiddenAssetPanel } from '../parts/hidden-payments.tsx'
import { HiddenWalletPanel } from '../parts/hidden-wallet.tsx'
import { PageTitle } from '../parts/layout.tsx'
import { useText } from '../state/language.ts'

/** Hidden payments, read with the key of their auditor, and the user's own account. */
export function HiddenPage() {
  const t = useText()
  return (
    <>
      <PageTitle title={t('hiddenPayments')} />
      <HiddenAssetPanel />
      <HiddenWalletPanel />
    </>
  )
}
