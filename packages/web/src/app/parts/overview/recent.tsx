import type { ChainPosition, PageFilter } from '@bcos-ts/protocol/internal/ports'
import type { ComponentChildren } from 'preact'
import { type Query, useIndexPages } from '../../state/index-pages.ts'
import { useText } from '../../state/language.ts'
import { PreviewPanel } from '../index-list.tsx'
import { Ago, TransactionLink } from '../references.tsx'
import { ItemTable } from '../table.tsx'
import { SentenceOfHash } from '../transaction/sentence.tsx'

/** The latest transactions in a list of the index, each in one sentence. */
export function RecentSentences(props: {
  readonly title: string
  readonly query: Query<PageFilter, ChainPosition>
  readonly size: number
  readonly empty: string
  readonly link: ComponentChildren
}) {
  const t = useText()
  const { title, query, size, empty, link } = props
  // A sale has two transfers.
  const pages = useIndexPages(query, {}, 2 * size)
  const times = new Map(pages.items?.map(({ transactionHash, time }) => [transactionHash, time]))
  return (
    <PreviewPanel {...{ title, link, pages }}>
      <div class="sentences">
        <ItemTable
          label={title}
          empty={empty}
          items={[...times].slice(0, size)}
          keyOf={([hash]) => hash}
          columns={[
            [
              t('time'),
              ([hash, time]) => (
                <TransactionLink hash={hash}>
                  <Ago ms={time} />
                </TransactionLink>
              ),
            ],
            [t('whatHappened'), ([hash]) => <SentenceOfHash hash={hash} />],
          ]}
        />
      </div>
    </PreviewPanel>
  )
}
