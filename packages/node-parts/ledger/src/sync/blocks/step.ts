/**
 * Block synchronisation as a pure function: detects that this node is behind, selects peers and blocks for requests,
 * orders the received blocks, and announces new ones (protocol/synchronisation).
 * @module
 */
import type { HashText, NodeId } from '@bcos-ts/protocol'
import { type GroupView, isMember, type Moment } from '../group-view.ts'
import type { NodeStatus } from '../packet.ts'
import { claimsOfStatuses, noteClaim } from './claims.ts'
import { guideCppFollowers, noteRequest } from './cpp-followers.ts'
import { expireRequests, receive, request } from './download.ts'
import { onDiffers, remind, requestOther, resumed } from './halt.ts'
import { removedMembers, notifyRemoved, withoutNotified } from './removed-members.ts'
import {
  type BlockSyncEffect,
  type BlockSyncEvent,
  type BlockSyncState,
  type BlockSyncTransition,
  type ChainPoint,
  OUTSIDERS_MAX,
  type PeerState,
} from './state.ts'
import { announce, statusTo } from './status.ts'
import { avoid, highest, isAvoided, sources, trust } from './trust.ts'
import {
  isHeldBack,
  isOverdue,
  collectEvidence,
  noteProof,
  onUndecided,
  reportUndecided,
  requestOpinions,
  requestProofs,
} from './undecided.ts'

/**
 * How long a sealer that is one block behind waits for consensus to deliver the block before it
 * downloads it. It does not wait if a peer already had the block when it connected. Observers never
 * wait.
 */
const CONSENSUS_GRACE_MS = 1500
/**
 * Delay before retrying a validly signed block that could not be executed or stored on this node.
 * Doubles with each failure.
 */
const OBSTACLE_BASE_MS = 10_000
const OBSTACLE_MAX_MS = 600_000
/**
 * Retry interval for a block while the database server is unreachable. Short, because an attempt
 * fails at once, and the node should notice soon when the server is back.
 */
const OUTAGE_RETRY_MS = 2000
const OUTAGE_REPORT_EVERY = 30

/** Applies one event to block synchronisation, and returns the new state and the effects to execute. Deterministic. */
export function stepBlockSync(state: BlockSyncState, event: BlockSyncEvent): BlockSyncTransition {
  const reacted = react(state, event)
  const advanced = advance(reacted.state, event.moment)
  const effects = [...reacted.effects, ...advanced.effects]
  return guideCppFollowers({ state: advanced.state, effects }, event.moment)
}

function react(state: BlockSyncState, event: BlockSyncEvent): BlockSyncTransition {
  switch (event.type) {
    case 'tick':
      return stay(state)
    case 'view':
      return onView(state, event.view)
    case 'status':
      return onStatus(state, event.from, event.status)
    case 'blocks':
      return stay(receive(state, event))
    case 'requested':
      return stay(noteRequest(state, event.from, event.range))
    case 'malformed':
      return onMalformed(state, event)
    case 'proof':
      return stay(noteProof(state, event))
    case 'committed':
      return { state: onCommitted(state, event.head), effects: resumed(state, event.head) }
    case 'held':
      return stay({ ...state, isHeld: event.isHeld })
    case 'applied':
      return onApplied(state, event)
  }
}

const stay = (state: BlockSyncState): BlockSyncTransition => ({ state, effects: [] })

/** Updates the peers after the members or the connections have changed (protocol/synchronisation §1). */
function onView(state: BlockSyncState, view: GroupView): BlockSyncTransition {
  const peers = new Map<NodeId, PeerState>()
  const members = new Set(view.members)
  for (const [peer, known] of state.peers) {
    const isWanted = members.has(peer) || known.latest.number > state.head.number
    if (view.connected.has(peer) && isWanted) peers.set(peer, known)
  }
  const genesis: ChainPoint = { number: 0, hash: state.genesisHash }
  const fresh = view.members.filter(
    (member) => member !== view.self && view.connected.has(member) && !peers.has(member),
  )
  for (const member of fresh) {
    peers.set(member, { latest: genesis, arrivedWith: undefined, isProven: false })
  }
  const isPeer = ({ peer }: { readonly peer: NodeId }): boolean => peers.has(peer)
  const removed = removedMembers(state, view)
  const next: BlockSyncState = {
    ...state,
    view,
    peers,
    otherGenesis: new Map([...state.otherGenesis].filter(([peer]) => view.connected.has(peer))),
    removed,
    shards: state.shards.filter(isPeer),
    expired: state.expired.filter(isPeer),
  }
  // A node that has just left the group notifies all peers.
  if (isMember(state.view) && !isMember(view)) {
    return { state: next, effects: statusTo([...peers.keys()]) }
  }
  if (!isMember(view)) return stay(next)
  const isNew = (id: NodeId): boolean => !state.removed.has(id) || !state.view.connected.has(id)
  return { state: next, effects: [...statusTo(fresh), ...notifyRemoved(next, isNew)] }
}

function onStatus(state: BlockSyncState, from: NodeId, status: NodeStatus): BlockSyncTransition {
  if (status.genesisHash !== state.genesisHash)
    return onOtherGenesis(state, from, status.genesisHash)
  if (state.otherGenesis.has(from)) {
    const otherGenesis = new Map([...state.otherGenesis].filter(([peer]) => peer !== from))
    return onStatus({ ...state, otherGenesis }, from, status)
  }
  const removed = withoutNotified(state.removed, from, status.number)
  const known = state.peers.get(from)
  if (known === undefined && !isWelcome(state, from, status)) return stay({ ...state, removed })
  const latest = { number: status.number, hash: status.latestHash }
  const peers = new Map(state.peers).set(from, {
    latest,
    arrivedWith: known?.arrivedWith ?? status.number,
    isProven: known?.isProven ?? false,
    pace: known?.pace,
  })
  return stay(noteClaim({ ...state, removed, peers }, from, latest))
}

/** Reports a node with another block 0 once per connection, because its status arrives every second. */
function onOtherGenesis(
  state: BlockSyncState,
  peer: NodeId,
  theirs: HashText,
): BlockSyncTransition {
  if (state.otherGenesis.has(peer) || !state.view.connected.has(peer)) return stay(state)
  return {
    state: { ...state, otherGenesis: new Map(state.otherGenesis).set(peer, theirs) },
    effects: [reported({ type: 'otherGenesis', peer, theirs })],
  }
}

/**
 * Whether a node that is not a known member is accepted as a source of blocks. It must announce a
 * higher block than this node has. That lets a node with an outdated list of members download from
 * new ones.
 */
function isWelcome(
  { head, peers, view }: BlockSyncState,
  from: NodeId,
  status: NodeStatus,
): boolean {
  if (from === view.self || !view.connected.has(from)) return false
  return status.number > head.number && peers.size < view.members.length + OUTSIDERS_MAX
}

function onMalformed(
  state: BlockSyncState,
  event: Extract<BlockSyncEvent, { type: 'malformed' }>,
): BlockSyncTransition {
  const { from, reason, moment } = event
  const isAsked = [...state.shards, ...state.expired].some(({ peer }) => peer === from)
  if (!isAsked) return stay(state)
  return avoid(state, { peer: from, isLie: true, reason, nowMs: moment.nowMs })
}

/** Updates the state after the chain has grown, by consensus or synchronisation. */
function onCommitted(state: BlockSyncState, head: ChainPoint): BlockSyncState {
  const queue = new Map(state.queue)
  let { queueBytes } = state
  for (const { number, bytes } of state.queue.values()) {
    if (number > head.number) continue
    queue.delete(number)
    queueBytes -= bytes.length
  }
  return {
    ...state,
    head,
    queue,
    queueBytes,
    // Keeps requests that have got no answer at all, even if their blocks are no longer needed. A
    // peer that never sends the blocks that it announces then still times out and is excluded.
    shards: state.shards.filter(({ last, bytes }) => last > head.number || bytes === 0),
    expired: state.expired.filter(({ last }) => last > head.number),
    obstacle:
      state.obstacle !== undefined && state.obstacle.number > head.number
        ? state.obstacle
        : undefined,
    halt: state.halt !== undefined && state.halt.number > head.number ? state.halt : undefined,
    claims: claimsOfStatuses(state, head),
    proofs: new Map(),
    undecided: undefined,
    behindSinceMs: undefined,
    unanswered: 0,
    isStatusDue: true,
  }
}

function onApplied(
  state: BlockSyncState,
  event: Extract<BlockSyncEvent, { type: 'applied' }>,
): BlockSyncTransition {
  const { from, number, outcome, moment } = event
  const idle: BlockSyncState = { ...state, applying: undefined }
  switch (outcome.type) {
    case 'committed':
      return stay(trust(idle, from))
    case 'stale':
      return stay(idle)
    case 'undecided':
      return onUndecided(idle, state.applying, moment)
    case 'refused': {
      const reason = `block ${number} is refused: ${outcome.reason}`
      const open: BlockSyncState = { ...idle, undecided: undefined }
      return avoid(open, { peer: from, isLie: true, reason, nowMs: moment.nowMs })
    }
    case 'differs':
      return onDiffers(idle, { number, from, hash: outcome.hash, reason: outcome.reason, moment })
    case 'failed':
      return onFailed(idle, { ...outcome, number, moment })
  }
}

/** Schedules a retry with backoff after a valid block has failed on this node. The peer is not at fault. */
function onFailed(
  state: BlockSyncState,
  failure: {
    readonly number: number
    readonly reason: string
    readonly isOutage?: boolean
    readonly moment: Moment
  },
): BlockSyncTransition {
  const { number, reason, isOutage = false, moment } = failure
  const times = state.obstacle?.number === number ? state.obstacle.times + 1 : 1
  const forMs = isOutage
    ? OUTAGE_RETRY_MS
    : Math.min(OBSTACLE_BASE_MS * 2 ** (times - 1), OBSTACLE_MAX_MS)
  const obstacle = { number, times, untilMs: moment.nowMs + forMs }
  const isReported = !isOutage || times % OUTAGE_REPORT_EVERY === 1
  return {
    state: { ...state, obstacle },
    effects: isReported ? [reported({ type: 'obstacle', number, reason, forMs })] : [],
  }
}

/** Does what is due after any event: expires requests, requests and imports blocks, and announces the status. */
function advance(state: BlockSyncState, moment: Moment): BlockSyncTransition {
  const expired = expireRequests(state, moment)
  const downloaded =
    expired.state.halt === undefined
      ? download(expired.state, moment)
      : whileHalted(expired.state, moment)
  const announced = announce(downloaded.state, moment)
  return {
    state: announced.state,
    effects: [...expired.effects, ...downloaded.effects, ...announced.effects],
  }
}

function download(state: BlockSyncState, moment: Moment): BlockSyncTransition {
  if (state.isHeld) return stay(state)
  const found = sources(state, moment.nowMs)
  const known = highest(found, state.head)
  const hasWork = state.applying !== undefined || state.queue.has(state.head.number + 1)
  if (known.number <= state.head.number && !hasWork) return finish(state)
  const behindSinceMs = state.behindSinceMs ?? moment.nowMs
  const behind: BlockSyncState = { ...state, behindSinceMs }
  if (!behind.isDownloading && !isTimeToAsk(behind, known, moment)) return stay(behind)
  const effects: BlockSyncEffect[] = []
  if (!behind.isDownloading) effects.push(reported({ type: 'started', head: state.head, known }))
  const begun: BlockSyncState = { ...behind, isDownloading: true }
  if (isBlocked(begun, moment)) return { state: begun, effects }
  const applied = applyNext(begun, moment)
  const proofs = requestProofs(applied.state, moment)
  const opinions = requestOpinions(proofs.state, found, moment)
  const asked = request(opinions.state, found, { target: known.number, moment })
  const asking = [...proofs.effects, ...opinions.effects, ...asked.effects]
  return { state: asked.state, effects: [...effects, ...applied.effects, ...asking] }
}

/**
 * Runs instead of the download while synchronisation is halted at a block whose result differs on
 * this node. Only looks for a different block of that height, and tries to import it.
 */
function whileHalted(state: BlockSyncState, moment: Moment): BlockSyncTransition {
  const reminded = remind(state, moment)
  const applied = applyNext(reminded.state, moment)
  const asked = requestOther(applied.state, moment)
  return {
    state: asked.state,
    effects: [...reminded.effects, ...applied.effects, ...asked.effects],
  }
}

function isTimeToAsk(state: BlockSyncState, known: ChainPoint, moment: Moment): boolean {
  const { head, view, behindSinceMs, queue, peers } = state
  const { nowMs, sending = [], isConsensusWriting = false } = moment
  // Downloads at once, without waiting for consensus to deliver the next block, if that block is
  // already queued or if this node does not vote.
  if (queue.has(head.number + 1) || !view.consensusNodes.includes(view.self)) return true
  // Does not download yet, because consensus may be writing the next block to disk.
  if (isConsensusWriting) return false
  for (const [peer, { arrivedWith = 0 }] of peers) {
    if (arrivedWith > head.number && !isAvoided(state, peer, nowMs)) return true
  }
  // Does not download yet, because a message that is still arriving may bring the next block.
  if (sending.length > 0) return false
  return known.number > head.number + 1 || nowMs - (behindSinceMs ?? nowMs) >= CONSENSUS_GRACE_MS
}

function isBlocked({ obstacle, head }: BlockSyncState, { nowMs }: Moment): boolean {
  return obstacle !== undefined && obstacle.number === head.number + 1 && nowMs < obstacle.untilMs
}

function applyNext(state: BlockSyncState, moment: Moment): BlockSyncTransition {
  const number = state.head.number + 1
  const candidate = state.queue.get(number)
  if (candidate === undefined || state.applying !== undefined) return stay(state)
  if (isHeldBack(state, candidate, moment)) return stay(state)
  const evidence = collectEvidence(state, candidate)
  const isLate = isOverdue(state, candidate, moment)
  const queue = new Map(state.queue)
  queue.delete(number)
  const queueBytes = state.queueBytes - candidate.bytes.length
  return {
    state: { ...state, queue, queueBytes, applying: { candidate, evidence } },
    effects: [
      ...(isLate ? [reportUndecided(candidate, true)] : []),
      { type: 'apply', candidate, evidence, isOverdue: isLate },
    ],
  }
}

/** Ends the download when no available peer has more blocks, and reports peers with a different block at this height. */
function finish(state: BlockSyncState): BlockSyncTransition {
  if (!state.isDownloading) {
    return stay(state.behindSinceMs === undefined ? state : { ...state, behindSinceMs: undefined })
  }
  const effects: BlockSyncEffect[] = [reported({ type: 'finished', head: state.head })]
  const peers = new Map<NodeId, PeerState>()
  for (const [peer, known] of state.peers) {
    peers.set(peer, { ...known, isProven: false, pace: undefined })
    const { number, hash } = known.latest
    // Also compares peers that are excluded from downloads, because a peer on another chain gets
    // excluded when its blocks are refused.
    if (number !== state.head.number || hash === state.head.hash) continue
    effects.push(reported({ type: 'otherHead', peer, own: state.head, theirs: hash }))
  }
  return {
    state: {
      ...state,
      peers,
      queue: new Map(),
      queueBytes: 0,
      shards: [],
      undecided: undefined,
      isDownloading: false,
      behindSinceMs: undefined,
    },
    effects,
  }
}

type Report = Extract<BlockSyncEffect, { type: 'report' }>

function reported(report: Report['report']): Report {
  return { type: 'report', report }
}
