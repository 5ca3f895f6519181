import type { ContractRegistration } from '@bcos-ts/protocol/ports'
import type { KnownContract } from '../../state/contracts.ts'
import { useText } from '../../state/language.ts'
import { Badge } from '../layout.tsx'
import { AddressLink } from '../references.tsx'

const ORIGINS = { native: 'abiOfNative', browser: 'abiOfBrowser', token: 'abiOfStandard' } as const

/** Says where the name and the ABI of a contract come from, such as the member that has published them. */
export function AbiOrigin({
  contract: { origin, registration },
}: {
  readonly contract: KnownContract
}) {
  const t = useText()
  if (origin !== 'registered') return <>{t(ORIGINS[origin])}</>
  return (
    <>
      {t('abiPublishedBy')} {registration && <Publisher registration={registration} />}
    </>
  )
}

export function Publisher({ registration }: { readonly registration: ContractRegistration }) {
  const t = useText()
  const { sender, isByDeployer } = registration
  return (
    <>
      <AddressLink address={sender} />{' '}
      <Badge tone={isByDeployer ? 'plain' : 'warning'}>
        {t(isByDeployer ? 'theDeployer' : 'notTheDeployer')}
      </Badge>
    </>
  )
}
