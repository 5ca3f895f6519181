/**
 * Decides which peers to download from, and which claimed height to believe. A peer that does not answer or sends
 * invalid data is excluded for an increasing time.
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import type {
  BlockSyncState,
  BlockSyncTransition,
  ChainPoint,
  Distrust,
  Pace,
  PeerState,
} from './state.ts'

const SILENCE_BASE_MS = 2000
const SILENCE_MAX_MS = 30_000
const LIE_BASE_MS = 30_000
const LIE_MAX_MS = 300_000
/**
 * A peer's timeouts and invalid answers are forgotten this long after its last exclusion has ended.
 */
const FORGIVE_MS = 3_600_000
/** Maximum number of remembered offenders, including disconnected ones. */
const DISTRUST_MAX = 1024

const NONE: Distrust = { silences: 0, lies: 0, untilMs: 0 }

export interface Offence {
  readonly peer: NodeId
  readonly isLie: boolean
  readonly reason: string
  readonly nowMs: number
}

/** Excludes a peer for some time and discards its requests and blocks. */
export function avoid(state: BlockSyncState, offence: Offence): BlockSyncTransition {
  const { peer, isLie, reason, nowMs } = offence
  const before = remembered(state.distrust.get(peer), nowMs)
  const silences = before.silences + (isLie ? 0 : 1)
  const lies = before.lies + (isLie ? 1 : 0)
  const forMs = isLie
    ? Math.min(LIE_BASE_MS * 2 ** (lies - 1), LIE_MAX_MS)
    : Math.min(SILENCE_BASE_MS * 2 ** (silences - 1), SILENCE_MAX_MS)
  const untilMs = Math.max(before.untilMs, nowMs + forMs)
  const distrust = withDistrust(state.distrust, peer, { silences, lies, untilMs })
  const isOthers = (one: { readonly peer: NodeId }): boolean => one.peer !== peer
  const kept = isLie ? withoutBlocksOf(state, peer) : state
  return {
    state: {
      ...kept,
      distrust,
      peers: withPeer(kept, peer, { isProven: false, pace: undefined }),
      shards: kept.shards.filter(isOthers),
      expired: isLie ? kept.expired.filter(isOthers) : kept.expired,
    },
    effects: [{ type: 'report', report: { type: 'avoided', peer, reason, isLie, forMs } }],
  }
}

/**
 * Records that a block from this peer was committed. The height that the peer announces is believed
 * again, and its timeouts are forgiven.
 */
export function trust(state: BlockSyncState, peer: NodeId): BlockSyncState {
  const known = state.distrust.get(peer)
  const distrust =
    known === undefined
      ? state.distrust
      : withDistrust(state.distrust, peer, { ...known, silences: 0 })
  return { ...state, distrust, peers: withPeer(state, peer, { isProven: true }) }
}

function remembered(known: Distrust | undefined, nowMs: number): Distrust {
  return known === undefined || nowMs > known.untilMs + FORGIVE_MS ? NONE : known
}

function withDistrust(
  all: ReadonlyMap<NodeId, Distrust>,
  peer: NodeId,
  distrust: Distrust,
): ReadonlyMap<NodeId, Distrust> {
  const next = new Map(all)
  // Deletes and inserts the entry, so that the map stays ordered with the oldest offence first.
  next.delete(peer)
  next.set(peer, distrust)
  for (const oldest of next.keys()) {
    if (next.size <= DISTRUST_MAX) break
    next.delete(oldest)
  }
  return next
}

export function withPeer(
  { peers }: BlockSyncState,
  peer: NodeId,
  change: Partial<PeerState>,
): ReadonlyMap<NodeId, PeerState> {
  const known = peers.get(peer)
  return known === undefined ? peers : new Map(peers).set(peer, { ...known, ...change })
}

function withoutBlocksOf(state: BlockSyncState, peer: NodeId): BlockSyncState {
  const queue = new Map(state.queue)
  let { queueBytes } = state
  for (const { number, bytes, from } of state.queue.values()) {
    if (from !== peer) continue
    queue.delete(number)
    queueBytes -= bytes.length
  }
  return { ...state, queue, queueBytes }
}

export function isAvoided({ distrust }: BlockSyncState, peer: NodeId, nowMs: number): boolean {
  return (distrust.get(peer)?.untilMs ?? 0) > nowMs
}

/** A peer that can receive a request. */
export interface Source {
  readonly peer: NodeId
  readonly latest: ChainPoint
  readonly isProven: boolean
  readonly pace: Pace | undefined
  /** Number of the peer's timeouts and invalid answers. Peers with fewer are asked first. */
  readonly offences: number
}

/** Peers with more blocks than this node that are not excluded. */
export function sources(state: BlockSyncState, nowMs: number): readonly Source[] {
  const found: Source[] = []
  for (const [peer, { latest, isProven, pace }] of state.peers) {
    if (latest.number <= state.head.number || isAvoided(state, peer, nowMs)) continue
    const { silences, lies } = state.distrust.get(peer) ?? NONE
    found.push({ peer, latest, isProven, pace, offences: silences + lies })
  }
  return found
}

/** The highest block that any of these peers claims, or `head` if none is higher. */
export function highest(found: readonly Source[], head: ChainPoint): ChainPoint {
  let best = head
  for (const { latest } of found) if (latest.number > best.number) best = latest
  return best
}

/**
 * The highest block that certainly exists. Up to f sealers may be malicious, so this is the lowest
 * of the f + 1 highest blocks that sealers announce. One peer alone is believed if a block from it
 * was committed since this node fell behind. A single malicious node can therefore neither stop
 * consensus nor make this node refuse its clients. With `ignoresClaims`, a node that is the only
 * sealer believes only such proven peers.
 */
export function credibleBlock(
  state: BlockSyncState,
  nowMs: number,
  ignoresClaims = false,
): ChainPoint {
  const { head, view } = state
  const ahead = sources(state, nowMs)
  const proven = highest(
    ahead.filter(({ isProven }) => isProven),
    head,
  )
  // The only sealer of a group stops sealing while it believes that a peer has more blocks. So it
  // ignores peers that have failed to send the blocks that they announced. Otherwise such a peer
  // could stop the chain again and again.
  if (view.sealers.length === 1 && view.sealers[0] === view.self)
    return highest(
      ahead.filter(({ offences }) => offences === 0 && !ignoresClaims),
      proven,
    )
  const sealers = new Set(view.sealers)
  const claims: ChainPoint[] = []
  for (const [peer, { latest }] of state.peers) {
    if (sealers.has(peer) && !isAvoided(state, peer, nowMs)) claims.push(latest)
  }
  // No known sealer is connected. This node may have been offline for long, so it believes any peer.
  if (claims.length === 0) return highest(ahead, head)
  const faulty = maxFaulty(view.sealers.length)
  const ranked = claims.toSorted((a, b) => b.number - a.number)
  const claimed = ranked[Math.min(faulty, ranked.length - 1)] ?? head
  const best = claimed.number > proven.number ? claimed : proven
  return best.number > head.number ? best : head
}
