import type { TokenStandard } from '@bcos-ts/protocol/internal/ports'
import { HIDDEN_ADDRESS } from '../hidden/read-hidden.ts'
import { isUnknownMethod } from '../net/node-errors.ts'
import { UnlockBar, UnlockedPayments } from '../parts/auditor-key.tsx'
import { Amount, BalanceList, TokenLink, TransferList } from '../parts/chain-lists.tsx'
import { IndexList, IndexNotice } from '../parts/index-list.tsx'
import { Facts, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { AddressLink, Copyable, PageLink } from '../parts/references.tsx'
import { useChain } from '../state/chain.ts'
import { useTokenDetails } from '../state/index-pages.ts'
import { useFormats, useText } from '../state/language.ts'
import type { PageProps } from '../state/route.ts'
import { useAnswer } from '../state/use-answer.ts'
import { addressIn } from './address.tsx'
import { auditLink } from './audit.tsx'

const STANDARDS = { erc20: 'ERC-20', erc721: 'ERC-721', erc1155: 'ERC-1155' } as const

function standardText(standard: TokenStandard, t: ReturnType<typeof useText>): string {
  if (standard === 'coin') return t('standardCoin')
  return standard === 'hidden' ? t('standardHidden') : STANDARDS[standard]
}

export function TokensPage() {
  const t = useText()
  const { number } = useFormats()
  const { client } = useChain()
  const { value: probe } = useAnswer(
    () => client.call(HIDDEN_ADDRESS, HIDDEN_ADDRESS, new Uint8Array(4)),
    [client],
  )
  return (
    <>
      <PageTitle title={t('assets')}>
        {probe?.status === 0 && <PageLink to="hidden" text={t('hiddenPayments')} />}
      </PageTitle>
      <IndexNotice />
      <IndexList
        title={t('tokensWithTransfers')}
        query={client.index.tokens}
        filter={{ order: 'oldest' }}
        columns={[
          [t('token'), ({ address, asset }) => <TokenLink address={address} asset={asset} />],
          [t('tokenStandard'), ({ standard }) => standardText(standard, t), 'minor'],
          [
            t('supply'),
            ({ address, supply, asset }) => (
              <Amount token={address} amount={supply} asset={asset} />
            ),
            'number',
          ],
          [
            t('holdings'),
            ({ standard, balances }) =>
              standard === 'hidden' ? t('amountHidden') : number(balances),
            'number',
          ],
          [t('payments'), ({ transfers }) => number(transfers), 'number'],
        ]}
      />
      {probe?.status === 0 && <UnlockedPayments />}
    </>
  )
}

export function TokenPage({ args }: PageProps) {
  const t = useText()
  const address = addressIn(args)
  return address === undefined ? (
    <p class="empty">{t('notAnAddress')}</p>
  ) : (
    <Token address={address} />
  )
}

/** The totals of the token at an address. Hidden assets are left out: they share one address, and have their totals in the list of tokens. */
function useTotals(address: string) {
  const { client, height } = useChain()
  const listed = useAnswer(() => client.index.tokens({ token: address }), [address], [height]).value
    ?.items
  const token = listed?.find(({ standard }) => standard !== 'hidden')
  return { token, isNoToken: listed?.length === 0 }
}

function Token({ address }: { readonly address: string }) {
  const t = useText()
  const { number } = useFormats()
  const { client, groupId, height } = useChain()
  const { name = '', symbol = '', decimals, hasUnknownDecimals } = useTokenDetails(address) ?? {}
  const { value: known, error } = useAnswer(
    () => client.index.address({ address }),
    [address],
    [height],
  )
  const { creation } = { ...known }
  const { token, isNoToken } = useTotals(address)
  return (
    <>
      <PageTitle title={name || symbol || t('token')}>
        <a href={auditLink(groupId, { contract: address })}>{t('filterInAudit')}</a>
      </PageTitle>
      <IndexNotice />
      {!isUnknownMethod(error) && <Loading error={error} isQuiet />}
      <Panel>
        <Facts
          facts={[
            [t('address'), <Copyable text={address} />],
            [t('contract'), <AddressLink address={address} />],
            [t('deployedBy'), creation ? <AddressLink address={creation.sender} /> : undefined],
            [t('tokenStandard'), token ? standardText(token.standard, t) : undefined],
            [t('tokenSymbol'), symbol && <bdi>{symbol}</bdi>],
            [t('tokenDecimals'), hasUnknownDecimals ? t('notKnown') : decimals],
            [t('supply'), token ? <Amount token={address} amount={token.supply} /> : undefined],
            [t('holdings'), token ? number(token.balances) : undefined],
            [t('payments'), token ? number(token.transfers) : undefined],
          ]}
        />
        <p class="note">{isNoToken ? t('noToken') : t('tokenText')}</p>
      </Panel>
      <Transfers address={address} />
      <BalanceList filter={{ token: address, order: 'oldest' }} title={t('holders')} isOptional />
    </>
  )
}

function Transfers({ address }: { readonly address: string }) {
  return (
    <>
      {address === HIDDEN_ADDRESS && <UnlockBar />}
      <TransferList filter={{ token: address }} isOptional />
    </>
  )
}
