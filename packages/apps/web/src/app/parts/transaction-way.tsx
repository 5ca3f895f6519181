import { callServer } from '../net/server.ts'
import { useChain } from '../state/chain.ts'
import { useFormats, useText } from '../state/language.ts'
import {
  type NodeTimes,
  type NodeWay,
  type Stage,
  type StageBar,
  STAGES,
  type Way,
  wayOf,
} from '../state/transaction-way.ts'
import { useAnswer, usePeriodic } from '../state/use-answer.ts'
import { Panel } from './layout.tsx'
import { NodeLabel } from './references.tsx'
import { type ItemColumn, ItemTable } from './table.tsx'

const REFRESH_MS = 2000
/** Part of the picture that a very short stage still gets. */
const WIDTH_MIN = 0.4

/** When each node received, executed and committed a transaction. Not shown for older transactions. */
export function TransactionWayPanel({ hash }: { readonly hash: string }) {
  const t = useText()
  const { client, groupId } = useChain()
  const { value, reload } = useAnswer(async () => {
    const [times, sealers, observers] = await Promise.all([
      callServer<readonly NodeTimes[]>(`times?group=${groupId}&hash=${hash}`),
      client.getSealerList(),
      client.getObserverList(),
    ])
    return { way: wayOf(times), nodeCount: sealers.length + observers.length }
  }, [groupId, hash])
  const { way, nodeCount = 0 } = value ?? {}
  // The times are read again until all nodes have committed the block, which they do one after the other.
  const isOpen = way?.nodes.some(({ committedMs }) => committedMs === undefined) ?? false
  usePeriodic(async () => (isOpen ? reload() : undefined), REFRESH_MS, [isOpen])
  if (way === undefined || way.nodes.length === 0) return null
  return (
    <Panel title={t('way')}>
      <p class="legend">
        {STAGES.map((stage) => (
          <span key={stage} class={stage}>
            {t(stage)}
          </span>
        ))}
      </p>
      <WayTable way={way} />
      {way.nodes.length < nodeCount && (
        <p class="note">{t('wayNodes', { n: way.nodes.length, all: nodeCount })}</p>
      )}
    </Panel>
  )
}

/** The times of a transaction at each node, with a picture. The cells contain the same values as the picture, which screen readers therefore skip. */
function WayTable({ way: { nodes, lengthMs } }: { readonly way: Way }) {
  const t = useText()
  const { number } = useFormats()
  const rangeOf = ({ bars }: NodeWay, stage: Stage): string => {
    const bar = bars.find((one) => one.stage === stage)
    return bar === undefined ? '—' : `${number(bar.fromMs, 1)} – ${number(bar.toMs, 1)}`
  }
  return (
    <ItemTable
      label={t('wayText')}
      items={nodes}
      columns={[
        [t('node'), ({ nodeId }) => <NodeLabel nodeId={nodeId} />],
        [t('receivedFrom'), (node) => <Sender node={node} />],
        ...STAGES.map((stage): ItemColumn<NodeWay> => [
          `${t(stage)} (ms)`,
          (node) => rangeOf(node, stage),
          'number',
        ]),
        [t('picture'), ({ bars }) => <Bars {...{ bars, lengthMs }} />],
      ]}
    />
  )
}

function Sender({ node: { from, bars } }: { readonly node: NodeWay }) {
  const t = useText()
  if (from !== null) return <NodeLabel nodeId={from} />
  return <>{bars.some(({ stage }) => stage === 'inPool') ? t('client') : t('block')}</>
}

function Bars({
  bars,
  lengthMs,
}: {
  readonly bars: readonly StageBar[]
  readonly lengthMs: number
}) {
  const percent = (ms: number): number => (100 * ms) / Math.max(lengthMs, 1)
  return (
    <svg class="way" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
      {bars.map(({ stage, fromMs, toMs }) => (
        <rect
          key={stage}
          class={stage}
          x={percent(fromMs)}
          width={Math.max(WIDTH_MIN, percent(toMs - fromMs))}
          height="10"
        />
      ))}
    </svg>
  )
}
