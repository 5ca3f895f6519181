import { bareHex } from '@bcos-ts/common/internal'
import type { ChainPosition } from '@bcos-ts/protocol/internal/ports'
import {
  BalanceList,
  EventList,
  Time,
  TokenLink,
  TransactionList,
  TransferList,
} from '../parts/chain-lists.tsx'
import { IndexNotice } from '../parts/index-list.tsx'
import { Facts, PageTitle, Panel } from '../parts/layout.tsx'
import { NameForm } from '../parts/name-form.tsx'
import {
  AddressLink,
  Copyable,
  PageLink,
  TransactionLink,
  useAccountName,
} from '../parts/references.tsx'
import { useChain } from '../state/chain.ts'
import { useContract } from '../state/contracts.ts'
import { type Translate, useText } from '../state/language.ts'
import { ownersOf } from '../state/names.ts'
import type { PageProps } from '../state/route.ts'
import { useAnswer } from '../state/use-answer.ts'
import { auditLink } from './audit.tsx'

/** The address in the route of a page, in its usual form. */
export function addressIn([text = '']: readonly string[]): string | undefined {
  return /^(?:0x)?[0-9a-f]{40}$/i.test(text) ? `0x${bareHex(text)}` : undefined
}

/** An account or a contract, with all that it has and did. */
export function AddressPage({ args }: PageProps) {
  const t = useText()
  const address = addressIn(args)
  if (address === undefined) return <p class="empty">{t('notAnAddress')}</p>
  return (
    <>
      <Summary address={address} />
      <IndexNotice />
      <BalanceList filter={{ holder: address }} isOptional />
      <TransferList filter={{ party: address }} isOptional />
      <TransactionList filter={{ address }} />
      <EventList filter={{ contract: address }} isOptional />
    </>
  )
}

function Summary({ address }: { readonly address: string }) {
  const t = useText()
  const chain = useChain()
  const { client, groupId, height } = chain
  const contract = useContract(address)
  const { value: hasCode } = useAnswer(async () => (await client.getCode(address)).length > 0, [])
  const { creation, token } =
    useAnswer(() => client.index.address({ address }), [address], [height]).value ?? {}
  const isContract = hasCode === true || contract !== undefined
  const { organisation = '', label = '', names: [name] = [] } = ownersOf(chain).get(address) ?? {}
  const owner = useAccountName(address)
  const { kind, title } = kindOf(isContract || hasCode, t)
  return (
    <>
      <PageTitle title={owner ?? contract?.name ?? title}>
        <span class="neighbours">
          {isContract && <PageLink to={['contract', address]} text={t('functionsAndSource')} />}
          <a
            href={auditLink(
              groupId,
              isContract ? { kind: 'events', contract: address } : { account: address },
            )}
          >
            {t('filterInAudit')}
          </a>
        </span>
      </PageTitle>
      <Panel>
        <Facts
          facts={[
            [t('address'), <Copyable text={address} />],
            [t('addressKind'), kind],
            [
              t('organisation'),
              name && (
                <a href={auditLink(groupId, { organisation: name })}>
                  <bdi>{organisation}</bdi>
                </a>
              ),
            ],
            [t('token'), token ? <TokenLink address={address} /> : undefined],
            ...creationFacts(creation, t),
          ]}
        />
        <NameForm title={t('nameAddress')} subject={address} {...{ label, organisation }} />
      </Panel>
    </>
  )
}

/** The label of an address: contract or account. While the node has not told its code, an address is not called an account. */
function kindOf(isContract: boolean | undefined, t: Translate) {
  if (isContract === undefined) return { kind: t('notKnown'), title: t('address') }
  const kind = t(isContract ? 'contract' : 'account')
  return { kind, title: kind }
}

function creationFacts(creation: ChainPosition | null | undefined, t: Translate) {
  if (!creation) return []
  const { sender, transactionHash, time } = creation
  return [
    [t('deployedBy'), <AddressLink address={sender} />],
    [
      t('deployment'),
      <span class="list">
        <TransactionLink hash={transactionHash} /> <Time ms={time} />
      </span>,
    ],
  ] as const
}
