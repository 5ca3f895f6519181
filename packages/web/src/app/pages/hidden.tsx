import { HiddenAssetPanel } from '../parts/hidden-payments.tsx'
import { PageTitle } from '../parts/layout.tsx'
import { useText } from '../state/language.ts'

/** Hidden payments, read with the key of their auditor. */
export function HiddenPage() {
  const t = useText()
  return (
    <>
      <PageTitle title={t('hiddenPayments')} />
      <HiddenAssetPanel />
    </>
  )
}
