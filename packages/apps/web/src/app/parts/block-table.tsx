import type { BlockSummary } from '../state/blocks.ts'
import { useFormats, useText } from '../state/language.ts'
import { Ago, BlockLink, NodeLabel } from './references.tsx'
import { ItemTable } from './table.tsx'

export function BlockTable({ blocks }: { readonly blocks: readonly BlockSummary[] }) {
  const t = useText()
  const { number } = useFormats()
  return (
    <ItemTable
      label={t('blocks')}
      items={blocks}
      keyOf={({ header }) => header.number}
      columns={[
        [t('number'), ({ header }) => <BlockLink number={header.number} />, 'number'],
        [t('time'), ({ header }) => <Ago ms={Number(header.timestamp)} />],
        [t('transactions'), ({ transactionCount }) => number(transactionCount), 'number'],
        [
          t('leader'),
          ({ header, leader }) => <NodeLabel nodeId={header.number === 0 ? undefined : leader} />,
        ],
        [t('hash'), ({ header }) => <span class="code">{header.hash.slice(0, 18)}…</span>, 'minor'],
      ]}
    />
  )
}
