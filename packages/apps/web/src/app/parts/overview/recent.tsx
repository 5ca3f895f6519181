import type { ChainPosition, PageFilter } from '@bcos-ts/protocol/internal/ports'
import { useChain } from '../../state/chain.ts'
import { type Query, useIndexPages } from '../../state/index-pages.ts'
import { useText } from '../../state/language.ts'
import { PreviewPanel } from '../index-list.tsx'
import { AgoLink, PageLink } from '../references.tsx'
import { ItemTable } from '../table.tsx'
import { SentenceOfHash } from '../transaction/sentence.tsx'

/** The title of each list, its text without items, and the page and the text of the link to all. */
const LISTS = {
  transfers: ['recentPayments', 'noPayments', 'audit', 'allPayments'],
  transactions: ['recentTransactions', 'nothingHere', 'transactions', 'allTransactions'],
} as const

/** The latest transactions in a list of the index, each in one sentence. */
export function RecentSentences(props: {
  readonly list: keyof typeof LISTS
  readonly size: number
}) {
  const t = useText()
  const { list, size } = props
  const [title, empty, page, all] = LISTS[list]
  const query: Query<PageFilter, ChainPosition> = useChain().client.index[list]
  // Twice as many items are read as are shown, because a sale has two transfers.
  const pages = useIndexPages(query, {}, 2 * size)
  const times = new Map(pages.items?.map(({ transactionHash, time }) => [transactionHash, time]))
  return (
    <PreviewPanel title={t(title)} link={<PageLink to={page} text={t(all)} />} pages={pages}>
      <div class="sentences">
        <ItemTable
          label={t(title)}
          empty={t(empty)}
          items={[...times].slice(0, size)}
          keyOf={([hash]) => hash}
          columns={[
            [t('time'), ([hash, time]) => <AgoLink hash={hash} ms={time} />],
            [t('whatHappened'), ([hash]) => <SentenceOfHash hash={hash} />],
          ]}
        />
      </div>
    </PreviewPanel>
  )
}
