/**
 * Who leads, and how fast the group is.
 * @module
 */
import type { ComponentChildren } from 'preact'
import { type BlockSummary, loadBlocks } from '../state/blocks.ts'
import { nodeName, useChain } from '../state/chain.ts'
import { nodeColour } from '../state/colours.ts'
import { useFormats, useText } from '../state/language.ts'
import { useAnswer, useRepeatedAnswer } from '../state/use-answer.ts'
import { Panel } from './layout.tsx'
import { NodeLabel } from './references.tsx'

const STRIP = 48
const MINUTE_MS = 60_000
const REFRESH_MS = 3000

/**
 * Shows figures and a chart of the latest blocks. It begins with `first`, the blocks that the page has, because nodes need time to read
 * many large blocks.
 */
export function BlockActivity({ first }: { readonly first: readonly BlockSummary[] }) {
  const t = useText()
  const chain = useChain()
  const blocks =
    useAnswer(() => loadBlocks(chain, chain.height, STRIP), [], [chain.height]).value ?? first
  return (
    <>
      <Figures blocks={blocks} />
      {chain.height > 0 && (
        <Panel title={t('latestBlocks')}>
          <Strip blocks={blocks} />
          <StripLegend blocks={blocks} />
        </Panel>
      )}
    </>
  )
}

function Figures({ blocks }: { readonly blocks: readonly BlockSummary[] }) {
  const t = useText()
  const { number } = useFormats()
  const { client, height, nodes, areNodesOld } = useChain()
  const known = (value?: number | bigint): string => (value === undefined ? '—' : number(value))
  const load = () =>
    Promise.all([
      client.getTotalTransactionCount(),
      client.getPendingTxSize(),
      client.getConsensusStatus(),
    ])
  // The figures are also read periodically, because transactions can be pending without a new block.
  const [count, pending, consensus] = useRepeatedAnswer(load, [], REFRESH_MS, [height]).value ?? []
  const leader = blocks[0]?.header.number === 0 ? undefined : blocks[0]?.leader
  return (
    <div class="figures">
      <Figure name={t('height')} value={number(height)} />
      <Figure name={t('lastLeader')} value={<NodeLabel nodeId={leader} />} />
      <Figure
        name={t('transactions')}
        value={known(count?.txSum)}
        note={count && t('failedCount', { n: count.failedTxSum })}
      />
      <Figure name={t('perSecond')} value={number(perSecond(blocks), 1)} note={t('lastMinute')} />
      <Figure name={t('pending')} value={known(pending)} />
      <Figure
        name={t('connectedNodes')}
        value={known(areNodesOld ? undefined : nodes.length)}
        note={consensus && t('sealerCount', { n: consensus.sealers.length })}
      />
    </div>
  )
}

function Figure(props: {
  readonly name: string
  readonly value: ComponentChildren
  readonly note?: string | undefined
}) {
  const { name, value, note } = props
  return (
    <dl class="figure panel">
      <dt>{name}</dt>
      <dd>{value}</dd>
      {note !== undefined && <dd class="note">{note}</dd>}
    </dl>
  )
}

/** Transactions per second in the last minute, or in the shown part of it. */
function perSecond(blocks: readonly BlockSummary[]): number {
  const nowMs = new Date().getTime()
  const recent = blocks.filter(({ header }) => nowMs - Number(header.timestamp) < MINUTE_MS)
  const oldest = recent.at(-1)
  if (oldest === undefined) return 0
  const isWhole = recent.length < blocks.length || oldest.header.number === 0
  const spanMs = isWhole ? MINUTE_MS : Math.max(1000, nowMs - Number(oldest.header.timestamp))
  const sum = recent.reduce((total, { transactionCount }) => total + transactionCount, 0)
  return (1000 * sum) / spanMs
}

/** One bar for each block: its height shows the transactions, its colour the leader. */
function Strip({ blocks }: { readonly blocks: readonly BlockSummary[] }) {
  const t = useText()
  const chain = useChain()
  const { number } = useFormats()
  const most = Math.max(1, ...blocks.map(({ transactionCount }) => transactionCount))
  const shown = blocks.filter(({ header }) => header.number > 0).toReversed()
  return (
    <div class="strip" role="img" aria-label={t('stripText', { n: shown.length, most })}>
      {shown.map(({ header, transactionCount, leader = '' }) => (
        <span
          key={header.number}
          title={`${number(header.number)} · ${t('transactionCount', { n: transactionCount })} · ${nodeName(chain, leader)}`}
          style={{
            blockSize: `${12 + (88 * Math.log1p(transactionCount)) / Math.log1p(most)}%`,
            background: leader === '' ? undefined : nodeColour(chain, leader),
          }}
        />
      ))}
    </div>
  )
}

function StripLegend({ blocks }: { readonly blocks: readonly BlockSummary[] }) {
  const t = useText()
  const leaders = new Set(
    blocks.filter(({ header }) => header.number > 0).map(({ leader }) => leader),
  )
  if (leaders.size === 0) return null
  return (
    <p class="list note">
      {t('stripLegend')}
      {[...leaders]
        .filter((one) => one !== undefined)
        .toSorted()
        .map((nodeId) => (
          <NodeLabel key={nodeId} nodeId={nodeId} />
        ))}
    </p>
  )
}
