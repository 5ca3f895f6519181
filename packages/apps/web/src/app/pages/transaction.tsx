import { useRef } from 'preact/hooks'
import { TransferList } from '../parts/chain-lists.tsx'
import { EventTable } from '../parts/events.tsx'
import { EvidenceButton } from '../parts/evidence-button.tsx'
import { HiddenPaymentsOf } from '../parts/hidden-payments.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { TransactionWayPanel } from '../parts/transaction-way.tsx'
import { InputPanel, OutputPanel } from '../parts/transaction/call.tsx'
import { EthereumPanel } from '../parts/transaction/ethereum.tsx'
import { Headline } from '../parts/transaction/headline.tsx'
import { Summary } from '../parts/transaction/summary.tsx'
import { TracePanels } from '../parts/transaction/trace.tsx'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import type { PageProps } from '../state/route.ts'
import { type FoundTransaction, loadTransaction } from '../state/transaction.ts'
import { useAnswer } from '../state/use-answer.ts'

const HASH = /^(?:0x)?[0-9a-f]{64}$/i

export function TransactionPage({ args: [hash = ''] }: PageProps) {
  const t = useText()
  const { client, height } = useChain()
  const kept = useRef<FoundTransaction>(undefined)
  // A transaction that is not in a block yet may be in the next, so it is looked up at each height until it is found.
  const load = async () =>
    HASH.test(hash) ? (kept.current ??= await loadTransaction(client, hash)) : undefined
  const { value, error, loadedMs } = useAnswer(load, [hash], [kept.current ?? height])
  const isMissing = loadedMs !== undefined && error === undefined
  return (
    <>
      <PageTitle title={t('transaction')} />
      {value === undefined && isMissing && <p class="empty">{t('noTransaction')}</p>}
      {value === undefined && !isMissing && <Loading error={error} />}
      {value !== undefined && <Details {...value} />}
    </>
  )
}

function Details(found: FoundTransaction) {
  const t = useText()
  const { transaction, receipt } = found
  const block = receipt.blockNumber
  return (
    <>
      <Headline receipt={receipt} />
      <Summary {...found} />
      {receipt.logs.length > 0 && (
        <TransferList
          filter={{
            transaction: transaction.hash,
            fromBlock: block,
            toBlock: block,
            order: 'oldest',
          }}
          isOptional
        />
      )}
      <InputPanel {...found} />
      <OutputPanel {...found} />
      {receipt.logs.length > 0 && (
        <Panel title={t('events')}>
          <EventTable logs={receipt.logs} />
        </Panel>
      )}
      <TracePanels {...found} />
      {transaction.raw !== undefined && <EthereumPanel raw={transaction.raw} />}
      <HiddenPaymentsOf receipt={receipt} />
      <EvidenceButton hash={transaction.hash} to={receipt.to} />
      <TransactionWayPanel hash={transaction.hash} />
    </>
  )
}
