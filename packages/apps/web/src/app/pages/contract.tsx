import { HIDDEN_ADDRESS } from '../hidden/read-hidden.ts'
import { AddContractPanel } from '../parts/add-contract.tsx'
import { AbiPanel } from '../parts/contract/abi.tsx'
import { ContractFacts } from '../parts/contract/facts.tsx'
import { FunctionPanels } from '../parts/contract/functions.tsx'
import { RegisterPanel } from '../parts/contract/register.tsx'
import { PublishedSourcePanel } from '../parts/contract/verification.tsx'
import { HiddenAssetPanel } from '../parts/hidden-payments.tsx'
import { Loading, PageTitle } from '../parts/layout.tsx'
import { PageLink } from '../parts/references.tsx'
import { useChain } from '../state/chain.ts'
import {
  type KnownContract,
  loadContract,
  refreshContract,
  useContract,
} from '../state/contracts.ts'
import { useText } from '../state/language.ts'
import { useMayWrite } from '../state/rights.tsx'
import type { PageProps } from '../state/route.ts'
import { useAnswer } from '../state/use-answer.ts'
import { addressIn } from './address.tsx'

/** A contract: who has published what about it, its source and its functions. */
export function ContractPage({ args }: PageProps) {
  const t = useText()
  const address = addressIn(args)
  if (address === undefined) return <p class="empty">{t('notAnAddress')}</p>
  return <Contract address={address} />
}

function Contract({ address }: { readonly address: string }) {
  const t = useText()
  const chain = useChain()
  const contract = useContract(address)
  const { value: code, error } = useAnswer(async () => {
    const [found] = await Promise.all([chain.client.getCode(address), loadContract(chain, address)])
    return found
  }, [address])
  const isNative = contract?.origin === 'native'
  const hasCode = !isNative && (code?.length ?? 0) > 0
  return (
    <>
      <PageTitle
        title={contract?.name ?? t(hasCode || code === undefined ? 'contract' : 'address')}
      >
        <PageLink to={['address', address]} text={t('activityOfAddress')} />
      </PageTitle>
      {code === undefined ? (
        <Loading error={error} />
      ) : (
        <ContractFacts {...{ address, contract, code }} />
      )}
      {address === HIDDEN_ADDRESS && <HiddenAssetPanel />}
      {contract !== undefined && <Known contract={contract} />}
      {hasCode && <Forms address={address} contract={contract} />}
    </>
  )
}

function Known({ contract }: { readonly contract: KnownContract }) {
  const { registration } = contract
  return (
    <>
      {registration?.hasSource === true && (
        <PublishedSourcePanel key={registration.transactionHash} registration={registration} />
      )}
      <FunctionPanels contract={contract} />
      <AbiPanel contract={contract} />
    </>
  )
}

function Forms(props: { readonly address: string; readonly contract: KnownContract | undefined }) {
  const chain = useChain()
  const { address, contract } = props
  const mayWrite = useMayWrite()
  const isSettled = contract?.registration?.isByDeployer === true || contract?.origin === 'browser'
  return (
    <>
      {mayWrite && <RegisterPanel address={address} contract={contract} />}
      {!isSettled && (
        <AddContractPanel address={address} onAdded={() => void refreshContract(chain, address)} />
      )}
    </>
  )
}
