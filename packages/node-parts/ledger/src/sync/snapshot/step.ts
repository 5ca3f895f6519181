/**
 * Joining a group from a snapshot as a pure function (protocol/synchronisation §11): chooses a snapshot that enough nodes
 * offer, divides blocks and pieces among peers, and accepts the digest only from sealers of the checked chain.
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import type { SnapshotPoint } from '../packet.ts'
import {
  BLOCKS_PER_TASK_MAX,
  type JoinEffect,
  type JoinEvent,
  type JoinPeer,
  type JoinReport,
  type JoinState,
  type JoinTask,
  type JoinTransition,
  keyOf,
  type Work,
} from './state.ts'

/** Time to wait for enough offers. */
const OFFERS_MS = 30_000
/** Interval at which a peer is asked for its snapshots. */
const ASK_MS = 2000
/** How long to wait for more statuses while few peers are known, because others may announce more blocks. */
const FIRST_STATUS_MS = 3000
const ANSWER_MS = 20_000
const SILENCE_MS = 10_000
/** Target size of an answer with blocks. */
const TASK_BYTES = 4_194_304

const NEW_PEER: JoinPeer = {
  height: 0,
  isBcosTs: false,
  offers: [],
  askedMs: Number.NEGATIVE_INFINITY,
  silentUntilMs: Number.NEGATIVE_INFINITY,
}

/** Applies one event to the state of joining, and returns the new state and the effects to execute. Deterministic. */
export function stepJoin(state: JoinState, event: JoinEvent): JoinTransition {
  if (state.phase === 'ended') return stay(state)
  const reacted = react(state, event)
  const advanced = advance(reacted.state, event.nowMs)
  return { state: advanced.state, effects: [...reacted.effects, ...advanced.effects] }
}

const stay = (state: JoinState): JoinTransition => ({ state, effects: [] })
const report = (one: JoinReport): JoinEffect => ({ type: 'report', report: one })

function react(state: JoinState, event: JoinEvent): JoinTransition {
  const { nowMs } = event
  switch (event.type) {
    case 'tick':
      return stay(state)
    case 'connected':
      return stay(withoutPeers(state, (id) => event.ids.has(id)))
    case 'status':
      return stay(onStatus(state, event))
    case 'offers':
      return stay(withPeer(state, event.from, { offers: event.points, isBcosTs: true }))
    case 'missing':
      return stay({ ...state, phase: 'downloading', left: event.left })
    case 'stored':
      return stay(onStored(state, event))
    case 'gone':
      return stay(withPeer(withoutTask(state, event.from), event.from, { offers: [] }))
    case 'false':
      return refuse(state, [event.from], event.reason)
    case 'checked':
      return stay({ ...state, phase: 'confirming', sinceMs: nowMs, sealers: event.sealers })
    case 'refuted': {
      const refused = refuse(state, supporters(state, state.target), event.reason)
      return { ...refused, state: restartChoice(refused.state, nowMs) }
    }
    case 'installed':
      return stay({ ...state, phase: 'ended' })
    case 'failed':
      return giveUp(state, event.reason)
  }
}

function onStatus(state: JoinState, event: Extract<JoinEvent, { type: 'status' }>): JoinState {
  const { from, height, isBcosTs, nowMs } = event
  // The time limit for collecting snapshot offers starts with the first status from any peer.
  const sinceMs = state.peers.size === 0 && state.phase === 'looking' ? nowMs : state.sinceMs
  return withPeer({ ...state, sinceMs }, from, { height, isBcosTs })
}

/** Does what is due in the current phase after any event. */
function advance(state: JoinState, nowMs: number): JoinTransition {
  switch (state.phase) {
    case 'looking':
      return chooseSnapshot(state, nowMs)
    case 'downloading':
      return download(state, nowMs)
    case 'confirming':
      return confirm(state, nowMs)
    default:
      return stay(state)
  }
}

/**
 * Chooses a snapshot, asks for more offers, or gives up. The current members are unknown yet, so the number of genesis
 * sealers determines how many equal offers are needed.
 */
function chooseSnapshot(state: JoinState, nowMs: number): JoinTransition {
  const { options, peers, refused, sinceMs } = state
  const highest = Math.max(0, ...Array.from(peers.values(), ({ height }) => height))
  const isKnown = peers.size > maxFaulty(options.genesisSealers.length)
  const isOver = nowMs - sinceMs > OFFERS_MS
  if (highest === 0 && refused.size > 0 && isOver) {
    return giveUp(state, 'all members have sent false data')
  }
  if (highest === 0 || (!isKnown && nowMs - sinceMs < FIRST_STATUS_MS)) {
    return askOffers(state, nowMs)
  }
  if (highest < options.blocksMin) {
    return giveUp(state, `the group has ${highest} blocks, fewer than ${options.blocksMin}`)
  }
  const [best] = candidates(state)
  if (best !== undefined) {
    return {
      state: { ...state, phase: 'waiting', target: best.target, work: 'list' },
      effects: [report({ type: 'chosen', ...best }), prepare('list', best.target)],
    }
  }
  if (isOver) {
    return giveUp(state, 'too few members offer the same snapshot')
  }
  return askOffers(state, nowMs)
}

const prepare = (work: Work, target: SnapshotPoint): JoinEffect => ({
  type: 'prepare',
  work,
  target,
})

interface Candidate {
  readonly target: SnapshotPoint
  readonly by: readonly NodeId[]
}

/** The snapshots that more peers offer than can be faulty, the highest first. */
function candidates(state: JoinState): readonly Candidate[] {
  const { options, peers } = state
  const points = new Map<string, SnapshotPoint>()
  for (const { offers } of peers.values()) for (const one of offers) points.set(keyOf(one), one)
  return [...points.values()]
    .filter(({ height }) => height >= options.blocksMin)
    .map((target) => ({ target, by: supporters(state, target) }))
    .filter(({ by }) => by.length > maxFaulty(options.genesisSealers.length))
    .toSorted((a, b) => b.target.height - a.target.height)
}

function supporters({ peers }: JoinState, target: SnapshotPoint | undefined): readonly NodeId[] {
  if (target === undefined) return []
  const key = keyOf(target)
  return [...peers].filter(([, { offers }]) => offers.some((one) => keyOf(one) === key)).map(idOf)
}

const idOf = ([id]: readonly [NodeId, unknown]): NodeId => id

function askOffers(state: JoinState, nowMs: number): JoinTransition {
  const isDue = ({ isBcosTs, askedMs }: JoinPeer): boolean => isBcosTs && nowMs - askedMs >= ASK_MS
  const to = [...state.peers].filter(([, peer]) => isDue(peer)).map(idOf)
  if (to.length === 0) return stay(state)
  let next = state
  for (const id of to) next = withPeer(next, id, { askedMs: nowMs })
  return { state: next, effects: [{ type: 'askOffers', to }] }
}

/**
 * Waits until so many sealers of the snapshot's block offer the same snapshot that one of them must
 * be honest.
 */
function confirm(state: JoinState, nowMs: number): JoinTransition {
  const { target, sealers } = state
  if (target === undefined) return stay(state)
  const by = supporters(state, target).filter((id) => sealers.includes(id))
  if (by.length > maxFaulty(sealers.length)) {
    return {
      state: { ...state, phase: 'waiting', work: 'pieces' },
      effects: [report({ type: 'confirmed', target, by }), prepare('pieces', target)],
    }
  }
  if (nowMs - state.sinceMs > OFFERS_MS) {
    const needed = maxFaulty(sealers.length) + 1
    return giveUp(state, `${by.length} sealers confirm the snapshot, ${needed} are needed`)
  }
  return askOffers(state, nowMs)
}

function onStored(state: JoinState, event: Extract<JoinEvent, { type: 'stored' }>): JoinState {
  const { from, first, count, bytes, nowMs } = event
  const task = state.tasks.get(from)
  if (task === undefined || task.from !== first) return state
  const tasks = new Map(state.tasks)
  if (count >= task.count) tasks.delete(from)
  else {
    const rest = { from: first + count, count: task.count - count }
    tasks.set(from, { ...rest, deadlineMs: nowMs + ANSWER_MS })
  }
  const fitting = Math.floor((TASK_BYTES * count) / Math.max(1, bytes))
  const blocksPerTask = Math.min(Math.max(1, fitting), BLOCKS_PER_TASK_MAX)
  return { ...state, tasks, ...(state.work === 'blocks' && { blocksPerTask }) }
}

function download(state: JoinState, nowMs: number): JoinTransition {
  const { target } = state
  if (target === undefined) return stay(state)
  const expired = expireRequests(state, nowMs)
  const { left, tasks } = expired.state
  if (left.length === 0 && tasks.size === 0) return finishWork(expired.state, target)
  const asked = assign(expired.state, target, nowMs)
  // No peer offers the snapshot any more: the connections are lost, or the peers have a newer one.
  // Chooses a snapshot again. The parts that are already stored will be reused.
  if (asked.state.tasks.size === 0 && !hasSource(asked.state, target)) {
    return { state: restartChoice(asked.state, nowMs), effects: expired.effects }
  }
  return { state: asked.state, effects: [...expired.effects, ...asked.effects] }
}

function finishWork(state: JoinState, target: SnapshotPoint): JoinTransition {
  const waiting: JoinState = { ...state, phase: 'waiting' }
  switch (state.work) {
    case 'list':
      return { state: { ...waiting, work: 'headers' }, effects: [prepare('headers', target)] }
    case 'headers':
      return { state: { ...waiting, work: 'blocks' }, effects: [prepare('blocks', target)] }
    case 'blocks':
      return { state: waiting, effects: [{ type: 'check', target }] }
    case 'pieces':
      return { state: waiting, effects: [{ type: 'install', target }] }
  }
}

function expireRequests(state: JoinState, nowMs: number): JoinTransition {
  const late = [...state.tasks].filter(([, { deadlineMs }]) => deadlineMs <= nowMs)
  let next = state
  for (const [id] of late) {
    next = withPeer(withoutTask(next, id), id, { silentUntilMs: nowMs + SILENCE_MS })
  }
  return { state: next, effects: late.map(([peer]) => report({ type: 'silent', peer })) }
}

/** Whether a peer can serve the current stage. Blocks come from any member, and pieces from those that offer the snapshot. */
function isSource({ work }: JoinState, peer: JoinPeer, target: SnapshotPoint): boolean {
  if (work === 'blocks') return peer.height >= target.height
  return peer.offers.some((one) => keyOf(one) === keyOf(target))
}

function hasSource(state: JoinState, target: SnapshotPoint): boolean {
  return [...state.peers.values()].some((peer) => isSource(state, peer, target))
}

/** Gives each idle peer one request for missing blocks or snapshot pieces. */
function assign(state: JoinState, target: SnapshotPoint, nowMs: number): JoinTransition {
  const tasks = new Map<NodeId, JoinTask>(state.tasks)
  const left = [...state.left]
  const effects: JoinEffect[] = []
  const size = state.work === 'blocks' ? state.blocksPerTask : 1
  for (const [to, peer] of state.peers) {
    const [next] = left
    if (next === undefined) break
    if (tasks.has(to) || peer.silentUntilMs > nowMs || !isSource(state, peer, target)) continue
    const count = Math.min(size, next.count)
    const rest = { from: next.from + count, count: next.count - count }
    left.splice(0, 1, ...(rest.count > 0 ? [rest] : []))
    tasks.set(to, { from: next.from, count, deadlineMs: nowMs + ANSWER_MS })
    effects.push({ type: 'request', to, work: state.work, from: next.from, count })
  }
  return { state: effects.length === 0 ? state : { ...state, tasks, left }, effects }
}

function refuse(state: JoinState, ids: readonly NodeId[], reason: string): JoinTransition {
  const refused = new Set([...state.refused, ...ids])
  return {
    state: withoutPeers({ ...state, refused }, (id) => !refused.has(id)),
    effects: ids.map((peer) => report({ type: 'refused', peer, reason })),
  }
}

function restartChoice(state: JoinState, nowMs: number): JoinState {
  return {
    ...state,
    phase: 'looking',
    sinceMs: nowMs,
    target: undefined,
    left: [],
    tasks: new Map(),
  }
}

function giveUp(state: JoinState, reason: string): JoinTransition {
  return { state: { ...state, phase: 'ended' }, effects: [{ type: 'giveUp', reason }] }
}

function withPeer(state: JoinState, id: NodeId, change: Partial<JoinPeer>): JoinState {
  if (state.refused.has(id)) return state
  const known = state.peers.get(id) ?? NEW_PEER
  return { ...state, peers: new Map(state.peers).set(id, { ...known, ...change }) }
}

/** Removes the peers that `isKept` rejects. What they were asked for counts as missing again. */
function withoutPeers(state: JoinState, isKept: (id: NodeId) => boolean): JoinState {
  let next = state
  for (const id of state.peers.keys()) {
    if (isKept(id)) continue
    const peers = new Map(next.peers)
    peers.delete(id)
    next = { ...withoutTask(next, id), peers }
  }
  return next
}

function withoutTask(state: JoinState, id: NodeId): JoinState {
  const task = state.tasks.get(id)
  if (task === undefined) return state
  const tasks = new Map(state.tasks)
  tasks.delete(id)
  const { from, count } = task
  return { ...state, tasks, left: [{ from, count }, ...state.left] }
}
