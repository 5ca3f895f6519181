/**
 * The lists of transactions, payments, events and balances, for any filter.
 * @module
 */
import { withoutBidi } from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type {
  BalanceFilter,
  ChainIndex,
  ChainPosition,
  EventFilter,
  IndexedEvent,
  IndexedTransaction,
  TransactionFilter,
  TransferFilter,
} from '@bcos-ts/protocol/internal/ports'
import { formatAmount } from '@bcos-ts/sdk'
import { eventRows } from '@bcos-ts/sdk/internal/audit'
import type { ComponentChildren } from 'preact'
import { groupedAmount } from '../state/amounts.ts'
import { isHeartbeat, useChain } from '../state/chain.ts'
import { useContract } from '../state/contracts.ts'
import { functionName, parametersOf, withNativeNames } from '../state/decoding.ts'
import { useHiddenDecimals } from '../state/hidden-assets.ts'
import { useTokenDetails } from '../state/index-pages.ts'
import { type Translate, useFormats, useText } from '../state/language.ts'
import { linkTo } from '../state/route.ts'
import { useTransfers, useUnlock } from '../state/unlock.tsx'
import { IndexList } from './index-list.tsx'
import { Badge } from './layout.tsx'
import { AddressLink, BlockLink, shortText, TransactionLink } from './references.tsx'
import { OutcomeBadge } from './status.tsx'
import type { ItemColumn } from './table.tsx'
import { Value } from './values.tsx'

const VALUE_MAX = 200

interface ListProps<TFilter> {
  readonly filter: TFilter
  readonly title?: string
  readonly isOptional?: boolean
}

const firstColumns = (t: Translate): readonly ItemColumn<ChainPosition>[] => [
  [t('transaction'), ({ transactionHash }) => <TransactionLink hash={transactionHash} />],
  [t('time'), ({ time }) => <Time ms={time} />],
]

export function TransactionList({ filter, title, isOptional }: ListProps<TransactionFilter>) {
  const chain = useChain()
  const t = useText()
  return (
    <IndexList
      {...{ filter, isOptional }}
      title={title ?? t('transactions')}
      query={chain.client.index.transactions}
      report={['transactions', (audit) => audit.transaction]}
      columns={[
        ...firstColumns(t),
        [t('block'), (one) => <BlockLink number={one.blockNumber} />, 'minor number'],
        [t('partSigned'), (one) => <AddressLink address={one.sender} />],
        [
          t('contract'),
          (one) =>
            one.contract === `0x${ZERO_ADDRESS}` || isHeartbeat(chain, one.sender, one.contract) ? (
              '—'
            ) : (
              <AddressLink address={one.contract} />
            ),
        ],
        [t('calledFunction'), (one) => <CalledFunction transaction={one} />],
        [
          t('coinValue'),
          (one) =>
            (one.value ?? '0') !== '0' && (
              <Amount token={`0x${BALANCES_ADDRESS}`} amount={one.value ?? '0'} />
            ),
          'minor number',
        ],
        [
          t('result'),
          (one) => (
            <span>
              <OutcomeBadge outcome={one.outcome} />
              {one.hasUndoneWrites === true && <Badge>{t('undoneWrites')}</Badge>}
            </span>
          ),
        ],
      ]}
    />
  )
}

/** The ABI of the native contract at an address, if it is one. The index has no ABIs of the native contracts of extensions. */
function useNativeAbi(address: string) {
  const contract = useContract(address)
  return contract?.origin === 'native' ? contract.abi : undefined
}

function CalledFunction({ transaction }: { readonly transaction: IndexedTransaction }) {
  const t = useText()
  const chain = useChain()
  const { sender, contract, isCreation, method, selector } = transaction
  const abi = useNativeAbi(contract)
  if (isCreation) return <>{t('deployment')}</>
  if (isHeartbeat(chain, sender, contract)) return <span class="note">{t('heartbeat')}</span>
  const name = method ?? functionName(abi, selector, chain.suite) ?? selector ?? '—'
  return <bdi class="code">{name.slice(0, VALUE_MAX)}</bdi>
}

const party = (address: string, nobody: string) =>
  address === `0x${ZERO_ADDRESS}` ? nobody : <AddressLink address={address} />

export function TransferList(
  props: ListProps<TransferFilter> & { readonly query?: ChainIndex['transfers'] | undefined },
) {
  const t = useText()
  const [transfers, { key }] = [useTransfers(), useUnlock()]
  const { filter, title, isOptional, query = transfers } = props
  return (
    <IndexList
      key={key}
      {...{ filter, isOptional }}
      title={title ?? t('payments')}
      query={query}
      report={['payments', (audit) => audit.transfer]}
      columns={[
        ...firstColumns(t),
        [
          t('payer'),
          (one) => (
            <span>
              {party(one.from, t('minted'))}
              {one.sender !== one.from && (
                <small class="signer">
                  {t('partSigned')} <AddressLink address={one.sender} />
                </small>
              )}
            </span>
          ),
        ],
        [
          t('payee'),
          (one) => (
            <span>
              {party(one.to, t('burnt'))} {one.isFee === true && <Badge>{t('gasFee')}</Badge>}
            </span>
          ),
        ],
        [
          t('amount'),
          (one) =>
            one.isAmountHidden === true ? (
              t('amountHidden')
            ) : (
              <Amount token={one.token} amount={one.amount} asset={one.asset} />
            ),
          'number',
        ],
        [t('token'), (one) => <TokenLink address={one.token} id={one.tokenId} asset={one.asset} />],
      ]}
    />
  )
}

export function BalanceList({ filter, title, isOptional }: ListProps<BalanceFilter>) {
  const t = useText()
  return (
    <IndexList
      {...{ filter, isOptional }}
      title={title ?? t('tokenBalances')}
      query={useChain().client.index.balances}
      report={['balances', (audit) => audit.balance]}
      columns={[
        [t('holder'), (one) => <AddressLink address={one.holder} />],
        [t('amount'), (one) => <Amount token={one.token} amount={one.amount} />, 'number'],
        [t('token'), (one) => <TokenLink address={one.token} id={one.tokenId} />],
      ]}
    />
  )
}

export function EventList({ filter, title, isOptional }: ListProps<EventFilter>) {
  const t = useText()
  return (
    <IndexList
      {...{ filter, isOptional }}
      title={title ?? t('events')}
      query={useChain().client.index.events}
      report={['events', (audit) => eventRows(audit, filter)]}
      columns={[
        ...firstColumns(t),
        [t('contract'), (one) => <AddressLink address={one.contract} />],
        [
          t('event'),
          (one) => (
            <span>
              <EventName event={one} />
              {one.hasUndoneWrites === true && <Badge>{t('undoneWrites')}</Badge>}
            </span>
          ),
        ],
        [t('valueList'), (one) => <EventValues event={one} />],
      ]}
    />
  )
}

function useDecoded(event: IndexedEvent): IndexedEvent {
  return withNativeNames(useNativeAbi(event.contract), event, useChain().suite)
}

function EventName({ event }: { readonly event: IndexedEvent }) {
  const t = useText()
  return <bdi>{useDecoded(event).event?.slice(0, VALUE_MAX) ?? t('eventWithoutAbi')}</bdi>
}

/** The most arguments that a list shows of one event. The page of the event's transaction shows all. */
const ARGUMENTS_MAX = 16

function EventValues(props: { readonly event: IndexedEvent }) {
  const event = useDecoded(props.event)
  const raw = [
    ...event.topics.map((value, at) => ({ name: `topic ${at}`, type: '', value })),
    { name: 'data', type: '', value: event.data },
  ]
  const all = event.arguments ?? raw
  const parameters = parametersOf(useContract(event.contract)?.abi, event, useChain().suite)
  return (
    <dl class="event-values">
      {all.slice(0, ARGUMENTS_MAX).map(({ name, type, value }, at) => (
        <NamedValue key={at} name={cut(name || String(at))}>
          {type === 'address' || typeof value === 'object' ? (
            <Value parameter={parameters?.[at] ?? { name, type }} value={value} />
          ) : (
            <bdi>{cut(String(value))}</bdi>
          )}
        </NamedValue>
      ))}
      {all.length > ARGUMENTS_MAX && (
        <NamedValue name="…">+{all.length - ARGUMENTS_MAX}</NamedValue>
      )}
    </dl>
  )
}

export function NamedValue({
  name,
  children,
}: {
  readonly name: string
  readonly children: ComponentChildren
}) {
  return (
    <div>
      <dt>
        <bdi>{name}</bdi>
      </dt>
      <dd>{children}</dd>
    </div>
  )
}

export const cut = (text: string): string =>
  withoutBidi(text.length > VALUE_MAX ? `${text.slice(0, VALUE_MAX)}…` : text)

export function Time({ ms }: { readonly ms: number }) {
  const { time } = useFormats()
  return <time dateTime={new Date(ms).toJSON()}>{time(ms)}</time>
}

/** Shows an amount in whole tokens, with all digits. A hidden asset has its own decimals. */
export function Amount(props: {
  readonly token: string
  readonly amount: string
  readonly asset?: string | undefined
}) {
  const t = useText()
  const { token, amount, asset } = props
  const [details, ofAsset] = [useTokenDetails(token), useHiddenDecimals(asset)]
  const { decimals, hasUnknownDecimals } = (asset === undefined ? details : ofAsset) ?? {}
  if (decimals === undefined) return <>…</>
  return (
    <span class="amount" title={amount}>
      {groupedAmount(formatAmount(amount, decimals), decimals)}
      {hasUnknownDecimals && <small> {t('smallestUnits')}</small>}
    </span>
  )
}

/** A link to a token. Anybody can choose any symbol, so the end of the address stands beside it. All hidden assets have one address. */
export function TokenLink({
  address,
  id = null,
  asset,
}: {
  readonly address: string
  readonly id?: string | null
  readonly asset?: string | undefined
}) {
  const { groupId } = useChain()
  const { symbol = '', name = '' } = useTokenDetails(address) ?? {}
  const text = asset === undefined ? symbol || name : cut(asset)
  return (
    <span class="named">
      <a
        href={linkTo(groupId, 'token', address)}
        title={address}
        class={text === '' ? 'code' : undefined}
      >
        <bdi>{text || shortText(address)}</bdi>
      </a>
      {text !== '' && asset === undefined && <small class="code"> …{address.slice(-4)}</small>}
      {id !== null && <span title={id}> #{shortText(id)}</span>}
    </span>
  )
}
