import { systemClock } from '@bcos-ts/common'
import type { Client } from '@bcos-ts/sdk'
import { useMemo, useRef, useState } from 'preact/hooks'
import type { NodeState } from './freshness.ts'
import { usePeriodic } from './use-answer.ts'

const POLL_MS = 1000
/** After this time without an answer, the node counts as late. A frozen node accepts a request, and never answers it. */
const LATE_MS = 4000

/** The newest block of a group, -1 before it is known, and whether the node answers. */
export function useNodeState(client: Client): { height: number; node: NodeState } {
  const [node, setNode] = useState<NodeState>({ kind: 'asking' })
  const [known, setKnown] = useState({ client, height: -1 })
  const last = useMemo<{ answeredMs?: number }>(() => ({}), [client])
  const current = useRef(client)
  current.current = client
  // The whole frame is drawn again for a new state, so an equal one is kept.
  const report = (next: NodeState): void =>
    setNode((before) => {
      const isSame = before.kind === next.kind || (before.kind === 'failed' && next.kind === 'late')
      return isSame || current.current !== client ? before : next
    })
  const ask = async (): Promise<void> => {
    const timer = setTimeout(() => report({ kind: 'late', ...last }), LATE_MS)
    try {
      const height = await client.getBlockNumber()
      last.answeredMs = systemClock.nowMs()
      if (current.current !== client) return
      setKnown((before) =>
        before.client === client && before.height === height ? before : { client, height },
      )
      report({ kind: 'answers' })
    } catch (error) {
      report({ kind: 'failed', error, ...last })
    } finally {
      clearTimeout(timer)
    }
  }
  usePeriodic(ask, POLL_MS, [client])
  return { height: known.client === client ? known.height : -1, node }
}
