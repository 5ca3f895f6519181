/**
 * Download of the blocks before a snapshot, from the latest to the first, as a pure function. One range is requested at a
 * time, from one peer after the other, because no other part needs these blocks soon.
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import type { BlockRange } from '../blocks/block-ranges.ts'

export interface OlderPeer {
  readonly nodeId: NodeId
  readonly blockNumber: number
}

export interface OlderTask extends BlockRange {
  readonly peer: NodeId
  readonly deadlineMs: number
}

export interface OlderState {
  /** The highest missing block; 0 when all are there. */
  readonly next: number
  /** Number of blocks in the next request. */
  readonly size: number
  /** The open request, until its blocks are written. */
  readonly task: OlderTask | undefined
  /** For each peer, the time of its last request. After a failure, the time until which the peer is not asked. */
  readonly asked: ReadonlyMap<NodeId, number>
}

export type OlderEvent = { readonly nowMs: number } & (
  | { readonly type: 'tick'; readonly peers: readonly OlderPeer[] }
  /** Some blocks of the open request have arrived. */
  | { readonly type: 'progress' }
  /** All blocks of the open request are written. `bytes` is their size. */
  | { readonly type: 'written'; readonly bytes: number }
  /** The peer sent invalid blocks. */
  | { readonly type: 'false' }
)

export type OlderEffect =
  | ({ readonly type: 'request'; readonly to: NodeId } & BlockRange)
  | { readonly type: 'silent'; readonly peer: NodeId }

export interface OlderTransition {
  readonly state: OlderState
  readonly effects: readonly OlderEffect[]
}

const ANSWER_MS = 10_000
const SILENCE_MS = 60_000
const FALSE_MS = 3_600_000
/** Maximum number of blocks per request. C++ nodes also request at most 128 at a time. */
const SIZE_MAX = 128
const SIZE_FIRST = 8
/** Target size of an answer. */
const TASK_BYTES = 2_097_152

export function startOlder(next: number): OlderState {
  return { next, size: SIZE_FIRST, task: undefined, asked: new Map() }
}

export function stepOlder(state: OlderState, event: OlderEvent): OlderTransition {
  const { task } = state
  switch (event.type) {
    case 'progress':
      if (task === undefined) return { state, effects: [] }
      return {
        state: { ...state, task: { ...task, deadlineMs: event.nowMs + ANSWER_MS } },
        effects: [],
      }
    case 'written': {
      if (task === undefined) return { state, effects: [] }
      const fitting = Math.floor((TASK_BYTES * task.count) / Math.max(1, event.bytes))
      const size = Math.max(1, Math.min(fitting, 2 * state.size, SIZE_MAX))
      return { state: { ...state, next: task.from - 1, size, task: undefined }, effects: [] }
    }
    case 'false':
      return { state: without(state, event.nowMs + FALSE_MS), effects: [] }
    case 'tick':
      return tick(state, event)
  }
}

function tick(state: OlderState, event: Extract<OlderEvent, { type: 'tick' }>): OlderTransition {
  const { task, next, size, asked } = state
  const { nowMs, peers } = event
  if (task !== undefined) {
    if (nowMs < task.deadlineMs) return { state, effects: [] }
    const waiting = without({ ...state, size: Math.ceil(size / 2) }, nowMs + SILENCE_MS)
    return { state: waiting, effects: [{ type: 'silent', peer: task.peer }] }
  }
  if (next === 0) return { state, effects: [] }
  const askedMs = (id: NodeId): number => asked.get(id) ?? Number.NEGATIVE_INFINITY
  const [peer] = peers
    .filter(({ nodeId, blockNumber }) => blockNumber >= next && askedMs(nodeId) <= nowMs)
    .toSorted((a, b) => askedMs(a.nodeId) - askedMs(b.nodeId))
  if (peer === undefined) return { state, effects: [] }
  const from = Math.max(1, next - size + 1)
  const range = { from, count: next - from + 1 }
  const to = peer.nodeId
  return {
    state: {
      ...state,
      task: { ...range, peer: to, deadlineMs: nowMs + ANSWER_MS },
      asked: new Map(asked).set(to, nowMs),
    },
    effects: [{ type: 'request', to, ...range }],
  }
}

/** Cancels the open request and excludes its peer until `untilMs`. The next tick requests the range from another peer. */
function without(state: OlderState, untilMs: number): OlderState {
  const { task, asked } = state
  if (task === undefined) return state
  return { ...state, task: undefined, asked: new Map(asked).set(task.peer, untilMs) }
}
