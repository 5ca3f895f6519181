import type { ReceiptLog } from '@bcos-ts/sdk'
import { useChain } from '../state/chain.ts'
import { useContract } from '../state/contracts.ts'
import { decodeLog } from '../state/decoding.ts'
import { useText } from '../state/language.ts'
import { AddressLink } from './references.tsx'
import { ItemTable, usePages } from './table.tsx'
import { Bytes, InlineValues } from './values.tsx'

const PAGE = 50

/** Events of a transaction, decoded where the contract or the event is known. */
export function EventTable({ logs }: { readonly logs: readonly ReceiptLog[] }) {
  const t = useText()
  const { shown, first, pager } = usePages(t('events'), logs, PAGE)
  return (
    <>
      <ItemTable
        label={t('events')}
        items={shown}
        keyOf={(_, index) => first + index}
        columns={[
          [t('contract'), (log) => <AddressLink address={log.address} />],
          [t('event'), (log) => <Event log={log} />],
        ]}
      />
      {pager}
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
