import type { ContractRegistration } from '@bcos-ts/protocol/ports'
import { ContractLifeCycle } from '@bcos-ts/sdk'
import { useChain } from '../../state/chain.ts'
import type { KnownContract } from '../../state/contracts.ts'
import { useFormats, useText } from '../../state/language.ts'
import { useReader } from '../../state/signer.tsx'
import { useAnswer } from '../../state/use-answer.ts'
import { Badge, Facts, Panel } from '../layout.tsx'
import { Copyable, TransactionLink } from '../references.tsx'
import { AbiOrigin } from './origin.tsx'

/** Shows what the chain says about an address, and where its name comes from. */
export function ContractFacts(props: {
  readonly address: string
  readonly contract: KnownContract | undefined
  readonly code: Uint8Array
}) {
  const t = useText()
  const { time } = useFormats()
  const { client } = useChain()
  const account = useReader()
  const { address, contract, code } = props
  const isNative = contract?.origin === 'native'
  const hasCode = !isNative && code.length > 0
  const { value: status } = useAnswer(
    async () =>
      hasCode ? new ContractLifeCycle({ client, account }).getStatus(address) : undefined,
    [address, hasCode],
  )
  const registration = contract?.origin === 'registered' ? contract.registration : undefined
  const isFrozen = status?.state === 'frozen'
  return (
    <Panel>
      <Facts
        facts={[
          [t('address'), <Copyable text={address} />],
          [t('code'), hasCode ? t('codeBytes', { n: code.length }) : !isNative && t('noCodeHere')],
          [
            t('state'),
            status && (
              <Badge tone={isFrozen ? 'warning' : 'good'}>
                {t(isFrozen ? 'contractIsFrozen' : 'contractIsAvailable')}
              </Badge>
            ),
          ],
          [t('nameAndAbi'), contract && <AbiOrigin contract={contract} />],
          [
            t('publishedAt'),
            registration && (
              <span class="list">
                {time(registration.time)}
                <TransactionLink hash={registration.transactionHash} />
              </span>
            ),
          ],
        ]}
      />
      {registration !== undefined && <NameNote registration={registration} />}
    </Panel>
  )
}

function NameNote({ registration }: { readonly registration: ContractRegistration }) {
  const t = useText()
  const { client } = useChain()
  const { name, address, hasSource } = registration
  const { value: count = 0 } = useAnswer(async () => {
    const { items } = await client.index.contracts({ name: plain(name), limit: 1000 })
    return items.filter((one) => one.address !== address && plain(one.name) === plain(name)).length
  }, [name])
  return (
    <p class={count > 0 ? 'notice warning' : 'note'}>
      {count > 0 && `${t('sameNameCount', { n: count })} `}
      {t('namesProveNothing')} {!hasSource && t('abiIsClaim')}
    </p>
  )
}

const plain = (name: string): string => name.normalize('NFKC').trim().toLowerCase()
