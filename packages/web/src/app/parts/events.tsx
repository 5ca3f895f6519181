import type { ReceiptLog } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { useChain } from '../state/chain.ts'
import { useContract } from '../state/contracts.ts'
import { decodeLog } from '../state/decoding.ts'
import { useText } from '../state/language.ts'
import { AddressLink } from './references.tsx'
import { Pager, Table } from './table.tsx'
import { Bytes, InlineValues } from './values.tsx'

const PAGE = 50

/** Events of a transaction, decoded where the contract or the event is known. */
export function EventTable({ logs }: { readonly logs: readonly ReceiptLog[] }) {
  const t = useText()
  const [from, setFrom] = useState(0)
  return (
    <>
      <Table
        label={t('events')}
        columns={[{ title: t('contract') }, { title: t('event') }]}
        rows={logs.slice(from, from + PAGE).map((log, index) => ({
          key: from + index,
          cells: [
            <AddressLink key="address" address={log.address} />,
            <Event key="event" log={log} />,
          ],
        }))}
      />
      <Pager
        label={t('events')}
        hasPrevious={from > 0}
        hasNext={from + PAGE < logs.length}
        onMove={(step) => setFrom(from + step * PAGE)}
        text={t('range', {
          from: from + 1,
          to: Math.min(logs.length, from + PAGE),
          all: logs.length,
        })}
      />
    </>
  )
}

function Event({ log }: { readonly log: ReceiptLog }) {
  const t = useText()
  const { suite } = useChain()
  const event = decodeLog(useContract(log.address)?.abi, log, suite)
  if (event !== undefined) {
    return (
      <div class="lines">
        <span>
          <bdi class="name">{event.item.name}</bdi>{' '}
          {event.isGuess && <small>{t('byStandard')}</small>}
        </span>
        <span>
          <InlineValues {...event} />
        </span>
      </div>
    )
  }
  return (
    <div class="lines">
      <span class="name">{t('unknownEvent')}</span>
      {log.topics.map((topic, index) => (
        <span key={index}>
          <span class="note">{t('topicNumber', { n: index })}: </span>
          <Bytes bytes={topic} />
        </span>
      ))}
      {log.data.length > 0 && (
        <span>
          <span class="note">{t('eventData')}: </span>
          <Bytes bytes={log.data} />
        </span>
      )}
    </div>
  )
}
