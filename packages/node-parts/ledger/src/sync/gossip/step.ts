/**
 * Distribution of transactions to the sealers as a pure function (protocol/synchronisation §8). Complete transactions of a client
 * travel along the tree of consensus nodes. A moment later every node announces their hashes to a few others, which
 * request missing ones.
 * @module
 */
import {
  type ConsensusTree,
  type HashText,
  type NodeId,
  placeInTree,
} from '@bcos-ts/protocol/internal'
import { type GroupView, isMember, type Moment, shuffled } from '../group-view.ts'
import { firstTargets } from '../tree.ts'

/** Maximum number of transactions per packet and per round. */
export const ROUND_MAX = 1000
/** Maximum number of sets of transactions whose hashes wait to be announced to peers. */
export const BUNDLES_MAX = 4096
/** Maximum number of requests in progress. Each contains at most one packet of hashes. */
export const REQUESTS_MAX = 256

/** Delay between the arrival and the announcement of transactions, in which the tree distributes them. */
const ANNOUNCE_DELAY_MS = 50
/**
 * How long to wait before announcing the hashes of transactions that are forwarded along the
 * distribution tree, if this node is connected to all consensus nodes. The tree then probably
 * works, and an announcement that overtook it would cause duplicate transfers. Many transactions
 * are committed by then and need no announcement.
 */
const CONNECTED_DELAY_MS = 1000
/** Assumed speed of a slow link. Transactions in the tree are announced later by the time that they need at this speed. */
const NARROW_BYTES_PER_MS = 100
/** Minimum time before transactions are requested again. */
const ANSWER_MS = 3000
/**
 * Fraction of the connected consensus nodes to which the hashes of new transactions are announced.
 */
const ANNOUNCE_SHARE = 0.25

/** How widely a node spreads new transactions. */
export interface GossipOptions {
  /** Whether transactions of clients go along the tree, instead of to all consensus nodes. PBFT and rPBFT only. */
  readonly isByTree: boolean
  /** Maximum number of nodes that receive an announcement from this node. */
  readonly mentionsMax: number
}

/** Applies to every option of transaction gossip that the caller leaves out. */
export const GOSSIP_DEFAULTS: GossipOptions = { isByTree: true, mentionsMax: 5 }

/** Transactions that arrived together and will be announced together. */
interface Bundle {
  readonly hashes: readonly HashText[]
  readonly holders: readonly NodeId[]
  /** Time of the announcement. */
  readonly dueMs: number
}

interface Arrival extends Omit<Bundle, 'dueMs'> {
  readonly isByTree?: boolean
  readonly bytes?: number
}

interface Request {
  readonly hashes: ReadonlySet<HashText>
  readonly untilMs: number
}

export interface GossipState {
  readonly options: GossipOptions
  readonly view: GroupView
  readonly bundles: readonly Bundle[]
  readonly requests: readonly Request[]
}

export type GossipEvent = { readonly moment: Moment } & (
  | { readonly type: 'tick' }
  | { readonly type: 'view'; readonly view: GroupView }
  /** Transactions that clients of this node added to the pool. */
  | {
      readonly type: 'submitted'
      readonly hashes: readonly HashText[]
      readonly bytes?: number
      /** Members that lag. They may be slow, and their tree may be that of an old committee. */
      readonly lagging?: ReadonlySet<NodeId>
    }
  /** A packet with transactions that this node does not have. `startIndex` is set when it travels along the tree. */
  | { readonly type: 'packet'; readonly from: NodeId; readonly startIndex: number | undefined }
  /** Transactions of a peer that entered the pool, and the nodes that have them. */
  | {
      readonly type: 'imported'
      readonly hashes: readonly HashText[]
      readonly holders: readonly NodeId[]
      /**
       * Whether many transactions wait in the pool. The hashes of the new ones are then announced
       * only if they stay there for long (see the `waiting` event). A sealer can also request them
       * for a proposal.
       */
      readonly isBacklog?: boolean
      /** Whether the transactions travel along the tree. */
      readonly isByTree?: boolean
      /** The size of the transactions. */
      readonly bytes?: number
    }
  /** Transactions that have been in the pool for long. The current leader may not have them. */
  | { readonly type: 'waiting'; readonly hashes: readonly HashText[] }
  /** Hashes announced by a peer. `unknown` are neither in the pool nor being processed. */
  | { readonly type: 'mentioned'; readonly from: NodeId; readonly unknown: readonly HashText[] }
)

export type GossipEffect =
  | {
      readonly type: 'send'
      readonly to: readonly NodeId[]
      readonly hashes: readonly HashText[]
      readonly startIndex: number | undefined
    }
  /**
   * Forwards the received packet of transactions unchanged to `forwardTo`, and queues its new
   * transactions for the pool.
   */
  | {
      readonly type: 'accept'
      readonly forwardTo: readonly NodeId[]
      readonly holders: readonly NodeId[]
    }
  | { readonly type: 'mention'; readonly to: NodeId; readonly hashes: readonly HashText[] }
  | { readonly type: 'request'; readonly to: NodeId; readonly hashes: readonly HashText[] }
  /** This node no longer seals. Its pending transactions are sent to a sealer. */
  | { readonly type: 'handOver'; readonly to: NodeId }
  /**
   * This node is connected to a sealer again. The sealers may not know its pending transactions, so
   * the driver must send those again, with a `submitted` event.
   */
  | { readonly type: 'submitPool' }

export interface GossipTransition {
  readonly state: GossipState
  readonly effects: readonly GossipEffect[]
}

export function startGossip(self: NodeId, options: GossipOptions): GossipState {
  const view = { self, consensusNodes: [], sealers: [], members: [], connected: new Set<NodeId>() }
  return { options, view, bundles: [], requests: [] }
}

/** Time of the next announcement, ms; `undefined` for none. */
export function nextDueMs({ bundles }: GossipState): number | undefined {
  let due: number | undefined
  for (const { dueMs } of bundles) if (due === undefined || dueMs < due) due = dueMs
  return due
}

/** Applies one event to transaction gossip, and returns the new state and the effects to execute. Deterministic. */
export function stepGossip(state: GossipState, event: GossipEvent): GossipTransition {
  const { moment } = event
  switch (event.type) {
    case 'tick':
      return onTick(state, moment)
    case 'view':
      return onView(state, event.view, moment)
    case 'submitted':
      return onSubmitted(state, event, moment)
    case 'imported':
      return stay(event.isBacklog === true ? state : announceLater(state, event, moment))
    case 'packet':
      return onPacket(state, event.from, event.startIndex)
    case 'waiting':
      return { state, effects: remind(state, event.hashes, moment) }
    case 'mentioned':
      return onMentioned(state, event)
  }
}

const stay = (state: GossipState): GossipTransition => ({ state, effects: [] })

/** Schedules the announcement of these transactions. A node outside of the group announces nothing. */
function announceLater(
  state: GossipState,
  { hashes, holders, isByTree = false, bytes = 0 }: Arrival,
  { nowMs }: Moment,
): GossipState {
  if (!isMember(state.view) || hashes.length === 0) return state
  const { consensusNodes, connected, self } = state.view
  const reachesAll = consensusNodes.every((id) => id === self || connected.has(id))
  const arrivalMs = nowMs + (isByTree ? bytes / NARROW_BYTES_PER_MS : 0)
  const dueMs =
    isByTree && reachesAll ? sharedDueMs(state, arrivalMs) : arrivalMs + ANNOUNCE_DELAY_MS
  const fresh = rounds(hashes).map((round) => ({ hashes: round, holders, dueMs }))
  // Announcements are optional. The oldest are dropped when there are too many.
  return { ...state, bundles: [...state.bundles, ...fresh].slice(-BUNDLES_MAX) }
}

/**
 * Returns the time for a delayed announcement of transaction hashes. Reuses the time of the
 * previous announcement if that is between half the delay and the whole delay away, so that many
 * small packets cause few messages.
 */
function sharedDueMs({ bundles }: GossipState, fromMs: number): number {
  const lastMs = bundles.at(-1)?.dueMs ?? fromMs
  const isNear = lastMs - fromMs >= CONNECTED_DELAY_MS / 2 && lastMs - fromMs <= CONNECTED_DELAY_MS
  return isNear ? lastMs : fromMs + CONNECTED_DELAY_MS
}

function rounds(hashes: readonly HashText[]): readonly (readonly HashText[])[] {
  if (hashes.length <= ROUND_MAX) return [hashes]
  const all: (readonly HashText[])[] = []
  for (let at = 0; at < hashes.length; at += ROUND_MAX) all.push(hashes.slice(at, at + ROUND_MAX))
  return all
}

function treeOf({ view }: GossipState): ConsensusTree {
  const { self, consensusNodes, connected } = view
  return { self, consensusNodes, reachable: connected }
}

function onView(state: GossipState, view: GroupView, { seed, nowMs }: Moment): GossipTransition {
  const before = state.view
  const effects: GossipEffect[] = []
  const wasHeard = isMember(before) && reachable(before).length > 0
  const isHeard = isMember(view) && reachable(view).length > 0
  if (!wasHeard && isHeard) effects.push({ type: 'submitPool' })
  const hasLeft =
    before.consensusNodes.includes(view.self) && !view.consensusNodes.includes(view.self)
  const [newSealer] = shuffled(
    view.consensusNodes.filter(
      (id) => !before.consensusNodes.includes(id) && view.connected.has(id),
    ),
    seed,
  )
  if (hasLeft && newSealer !== undefined) effects.push({ type: 'handOver', to: newSealer })
  // Announces earlier if a node that should forward the transactions has disconnected, because they may never arrive.
  const isGone = (id: NodeId): boolean => before.connected.has(id) && !view.connected.has(id)
  const reviewed = (bundle: Bundle): Bundle =>
    bundle.holders.some(isGone)
      ? { ...bundle, dueMs: Math.min(bundle.dueMs, nowMs + ANNOUNCE_DELAY_MS) }
      : bundle
  const bundles = isMember(view) ? state.bundles.map(reviewed) : []
  return { state: { ...state, view, bundles }, effects }
}

function onPacket(
  state: GossipState,
  from: NodeId,
  startIndex: number | undefined,
): GossipTransition {
  if (startIndex === undefined || !state.options.isByTree) {
    return { state, effects: [{ type: 'accept', forwardTo: [], holders: [from] }] }
  }
  const { children, ancestors } = placeInTree(treeOf(state), startIndex)
  const forwardTo = children.filter((id) => id !== from)
  const holders = [...new Set([from, ...forwardTo, ...ancestors])]
  return { state, effects: [{ type: 'accept', forwardTo, holders }] }
}

function onMentioned(
  state: GossipState,
  event: Extract<GossipEvent, { type: 'mentioned' }>,
): GossipTransition {
  const { nowMs } = event.moment
  const open = state.requests.filter(({ untilMs }) => untilMs > nowMs)
  const wanted = event.unknown.filter((hash) => !open.some(({ hashes }) => hashes.has(hash)))
  if (wanted.length === 0) return stay({ ...state, requests: open })
  const request: Request = { hashes: new Set(wanted), untilMs: nowMs + ANSWER_MS }
  const requests = [...open, request].slice(-REQUESTS_MAX)
  const effects = rounds(wanted).map((hashes): GossipEffect => ({
    type: 'request',
    to: event.from,
    hashes,
  }))
  return { state: { ...state, requests }, effects }
}

function onTick(state: GossipState, moment: Moment): GossipTransition {
  const due = state.bundles.filter(({ dueMs }) => dueMs <= moment.nowMs)
  if (due.length === 0) return stay(state)
  const bundles = state.bundles.filter(({ dueMs }) => dueMs > moment.nowMs)
  return { state: { ...state, bundles }, effects: announcements(state, due, moment) }
}

/** Sends complete transactions to the first nodes of the tree, or to all sealers. An announcement follows. */
function onSubmitted(
  state: GossipState,
  { hashes, bytes = 0, lagging }: Extract<GossipEvent, { type: 'submitted' }>,
  moment: Moment,
): GossipTransition {
  const { view, options } = state
  if (!isMember(view) || hashes.length === 0) return stay(state)
  const own = view.consensusNodes.indexOf(view.self)
  const inStep = [...view.consensusNodes.keys()].filter(
    (at) => lagging?.has(view.consensusNodes[at]!) !== true,
  )
  const chosen = own >= 0 ? own : (inStep[moment.seed % inStep.length] ?? 0)
  const to = options.isByTree ? firstTargets(treeOf(state), chosen) : reachable(view)
  const startIndex = options.isByTree ? chosen : undefined
  const effects: GossipEffect[] =
    to.length === 0
      ? []
      : rounds(hashes).map((round) => ({ type: 'send', to, hashes: round, startIndex }))
  const isByTree = options.isByTree && to.length > 0
  return { state: announceLater(state, { hashes, holders: to, isByTree, bytes }, moment), effects }
}

/**
 * Announces the transaction hashes that are due to a few random sealers. All sets of hashes prefer
 * the same sealers, so that they can share packets.
 */
function announcements(
  { view, options }: GossipState,
  bundles: readonly Bundle[],
  { seed }: Moment,
): readonly GossipEffect[] {
  const sealing = shuffled(reachable(view), seed)
  const count = Math.min(Math.ceil(sealing.length * ANNOUNCE_SHARE), options.mentionsMax)
  const hashesByPeer = new Map<NodeId, HashText[]>()
  for (const { hashes, holders } of bundles) {
    for (const to of sealing.filter((id) => !holders.includes(id)).slice(0, count)) {
      const all = hashesByPeer.get(to) ?? []
      all.push(...hashes)
      hashesByPeer.set(to, all)
    }
  }
  return [...hashesByPeer].flatMap(([to, all]) =>
    rounds(all).map((hashes): GossipEffect => ({ type: 'mention', to, hashes })),
  )
}

/** Announces long-waiting transactions again to random sealers, except those whose first announcement is still scheduled. */
function remind(
  { view, options, bundles }: GossipState,
  waiting: readonly HashText[],
  { seed }: Moment,
): readonly GossipEffect[] {
  const unannounced = new Set(bundles.flatMap((bundle) => bundle.hashes))
  const hashes = waiting.filter((hash) => !unannounced.has(hash))
  if (!isMember(view) || hashes.length === 0) return []
  return shuffled(reachable(view), seed)
    .slice(0, options.mentionsMax)
    .map((to) => ({ type: 'mention', to, hashes }))
}

function reachable({ consensusNodes, connected, self }: GroupView): readonly NodeId[] {
  return consensusNodes.filter((id) => id !== self && connected.has(id))
}
