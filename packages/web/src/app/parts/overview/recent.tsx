import type { ChainPosition, PageFilter } from '@bcos-ts/protocol/internal/ports'
import { type Query, useIndexPages } from '../../state/index-pages.ts'
import { useText } from '../../state/language.ts'
import { GapNotices } from '../gap-notices.tsx'
import type { Preview } from '../index-list.tsx'
import { Loading, Panel } from '../layout.tsx'
import { Ago, TransactionLink } from '../references.tsx'
import { Table } from '../table.tsx'
import { SentenceOfHash } from '../transaction/sentence.tsx'

/** The latest transactions in a list of the index, each in one sentence. */
export function RecentSentences(
  props: Preview & { readonly title: string; readonly query: Query<PageFilter, ChainPosition> },
) {
  const t = useText()
  const { title, query, size, empty, link } = props
  // A sale has two transfers.
  const { items, gaps, error, isSearching } = useIndexPages(query, {}, 2 * size)
  const times = new Map(items?.map(({ transactionHash, time }) => [transactionHash, time]))
  return (
    <Panel title={title} actions={link}>
      {/* Fees are no business, and a sentence says itself that its amount is hidden. */}
      <GapNotices gaps={gaps.filter(({ kind }) => kind !== 'fees' && kind !== 'hidden-amounts')} />
      {items === undefined || (isSearching && items.length === 0) ? (
        <Loading error={error} />
      ) : (
        <div class="sentences">
          <Table
            label={title}
            empty={empty}
            columns={[{ title: t('time') }, { title: t('whatHappened') }]}
            rows={[...times].slice(0, size).map(([hash, time]) => ({
              key: hash,
              cells: [
                <TransactionLink key="time" hash={hash}>
                  <Ago ms={time} />
                </TransactionLink>,
                <SentenceOfHash key="sentence" hash={hash} />,
              ],
            }))}
          />
        </div>
      )}
    </Panel>
  )
}
