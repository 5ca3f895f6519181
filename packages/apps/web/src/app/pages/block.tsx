import { to0x } from '@bcos-ts/common'
import type { Client, ReceiptSummary } from '@bcos-ts/sdk/internal'
import { useMemo, useState } from 'preact/hooks'
import { LanesPanel } from '../parts/lanes.tsx'
import { Facts, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import {
  AddressLink,
  BlockLink,
  Copyable,
  NodeLabel,
  nodeList,
  TransactionLink,
} from '../parts/references.tsx'
import { StatusBadge } from '../parts/status.tsx'
import { ItemTable, Pager } from '../parts/table.tsx'
import { loadReceipts, type ReceiptPage } from '../state/blocks.ts'
import { isHeartbeat, useChain } from '../state/chain.ts'
import { useContract } from '../state/contracts.ts'
import { decodeCall } from '../state/decoding.ts'
import { useFormats, useText } from '../state/language.ts'
import type { PageProps } from '../state/route.ts'
import { NO_ADDRESS, targetOf } from '../state/transaction.ts'
import { useAnswer } from '../state/use-answer.ts'

const PAGE = 50

export function BlockPage({ args: [text = ''] }: PageProps) {
  const t = useText()
  const { client, height } = useChain()
  const number = Number(text)
  const isThere = Number.isSafeInteger(number) && number >= 0 && number <= height
  const block = useAnswer(async () => {
    if (!isThere) return undefined
    const [header, first] = await Promise.all([
      client.getBlockHeaderByNumber(number, true),
      loadReceipts(client, number, { from: 0, count: PAGE }),
    ])
    return { header, first }
  }, [number, isThere])
  return (
    <>
      <PageTitle title={t('blockNumber', { n: isThere ? number : text })}>
        <span class="neighbours">
          {isThere && number > 0 && (
            <span>
              ← <BlockLink number={number - 1} />
            </span>
          )}
          {isThere && number < height && (
            <span>
              <BlockLink number={number + 1} /> →
            </span>
          )}
        </span>
      </PageTitle>
      {!isThere && <p class="empty">{t('searchNoBlock')}</p>}
      {isThere && block.value === undefined && <Loading error={block.error} />}
      {block.value !== undefined && (
        <>
          <HeaderPanel header={block.value.header} />
          {block.value.first.count > 1 && <LanesPanel number={number} />}
          <TransactionsPanel key={number} number={number} first={block.value.first} />
        </>
      )}
    </>
  )
}

function HeaderPanel({
  header,
}: {
  readonly header: Awaited<ReturnType<Client['getBlockHeaderByNumber']>>
}) {
  const t = useText()
  const { time } = useFormats()
  const { sealerList, sealer, signatures = [] } = header
  return (
    <Panel title={t('header')}>
      <Facts
        facts={[
          [t('time'), time(Number(header.timestamp))],
          [t('leader'), header.number > 0 && <NodeLabel nodeId={sealerList[sealer]} />],
          [t('signedBy'), nodeList(signatures.map(({ index }) => sealerList[index]))],
          [t('hash'), <Copyable text={header.hash} />],
          [t('parentHash'), <span class="code">{header.parentHash}</span>],
          [t('stateRoot'), <span class="code">{header.stateRoot}</span>],
        ]}
      />
    </Panel>
  )
}

function TransactionsPanel(props: { readonly number: number; readonly first: ReceiptPage }) {
  const t = useText()
  const { client } = useChain()
  const { number, first } = props
  const { count } = first
  const [from, setFrom] = useState(0)
  const page = useAnswer(
    async () => (from === 0 ? first : loadReceipts(client, number, { from, count: PAGE })),
    [number, from],
  )
  const shown = from === 0 ? first : page.value
  return (
    <Panel title={t('transactionCount', { n: count })}>
      {shown === undefined ? (
        <Loading error={page.error} />
      ) : (
        <ReceiptTable receipts={shown.receipts} />
      )}
      <Pager
        label={t('transactions')}
        hasPrevious={from > 0}
        hasNext={from + PAGE < count}
        onMove={(step) => setFrom(from + step * PAGE)}
        onEnd={(end) => setFrom(end === 'first' ? 0 : PAGE * Math.floor((count - 1) / PAGE))}
        text={t('range', { from, to: Math.min(count, from + PAGE) - 1, all: count })}
      />
    </Panel>
  )
}

function ReceiptTable({ receipts }: { readonly receipts: readonly ReceiptSummary[] }) {
  const t = useText()
  const { number } = useFormats()
  return (
    <ItemTable
      label={t('transactions')}
      empty={t('noTransactions')}
      items={receipts}
      keyOf={(receipt) => receipt.transactionHash}
      columns={[
        ['#', (receipt) => number(receipt.transactionIndex), 'minor number'],
        [t('hash'), (receipt) => <TransactionLink hash={receipt.transactionHash} />],
        [t('result'), (receipt) => <StatusBadge receipt={receipt} />],
        [t('from'), (receipt) => <AddressLink address={receipt.from} />, 'minor'],
        [t('to'), (receipt) => <AddressLink address={targetOf(receipt)} />, 'minor'],
        [t('calledFunction'), (receipt) => <FunctionName receipt={receipt} />],
        [t('gasUsed'), (receipt) => number(receipt.gasUsed), 'minor number'],
      ]}
    />
  )
}

/**
 * Shows the function that a transaction has called. Listed receipts have no input, so each row asks for its transaction; all rows share one
 * request.
 */
function FunctionName({
  receipt: { from, to, transactionHash },
}: {
  readonly receipt: ReceiptSummary
}) {
  const t = useText()
  const chain = useChain()
  const { client, suite } = chain
  const abi = useContract(to)?.abi
  const { value: input } = useAnswer(
    async () =>
      to === NO_ADDRESS ? undefined : (await client.getTransactionByHash(transactionHash))?.input,
    [transactionHash],
  )
  const name = useMemo(() => input && decodeCall(abi, input, suite)?.item.name, [abi, input])
  if (to === NO_ADDRESS) return <span class="note">{t('aDeployment')}</span>
  if (isHeartbeat(chain, from, to)) return <span class="note">{t('heartbeat')}</span>
  if (input === undefined || input.length === 0) return null
  return <bdi class="code">{name ?? to0x(input.subarray(0, 4))}</bdi>
}
