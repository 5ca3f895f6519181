import { useRef, useState } from 'preact/hooks'
import { BlockActivity } from '../parts/block-activity.tsx'
import { BlockTable } from '../parts/block-table.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { Pager } from '../parts/table.tsx'
import { loadBlocks } from '../state/blocks.ts'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { useAnswer } from '../state/use-answer.ts'

const PAGE = 25

/** All blocks. The first page is live, the others stay as they are. */
export function BlocksPage() {
  const t = useText()
  const chain = useChain()
  const { height } = chain
  const [fixed, setFixed] = useState<number>()
  const newest = fixed ?? height
  const blocks = useAnswer(() => loadBlocks(chain, newest, PAGE), [fixed], [newest])
  // The figures are about the newest blocks, so the first loaded page is kept for them while another page loads.
  const first = useRef(blocks.value)
  first.current ??= blocks.value
  const move = (step: -1 | 1): void => {
    const next = newest - step * PAGE
    setFixed(next >= height ? undefined : Math.max(next, 0))
  }
  return (
    <>
      <PageTitle title={t('blocks')} />
      {first.current !== undefined && <BlockActivity first={first.current} />}
      <Panel>
        {blocks.value === undefined ? (
          <Loading error={blocks.error} />
        ) : (
          <BlockTable blocks={blocks.value} />
        )}
        <Pager
          label={t('blocks')}
          hasPrevious={fixed !== undefined}
          hasNext={newest >= PAGE}
          onMove={move}
          onEnd={(end) => setFixed(end === 'first' ? undefined : Math.min(height, PAGE - 1))}
          text={t('range', { from: Math.max(0, newest - PAGE + 1), to: newest, all: height })}
        />
      </Panel>
    </>
  )
}
