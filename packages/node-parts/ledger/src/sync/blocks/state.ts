/**
 * State of block synchronisation, used by `step.ts`.
 * @module
 */
import { assert } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { GroupView, Moment } from '../group-view.ts'
import type { NodeStatus } from '../packet.ts'
import type { BlockRange } from './block-ranges.ts'

/** Maximum number of open block requests (shards) in total. `PEER_SHARDS_MAX` is the limit per peer (protocol/synchronisation §5). */
export const SHARDS_MAX = 8
export const PEER_SHARDS_MAX = 2
/** Maximum distance of requested blocks from the head of the chain. */
export const QUEUE_BLOCKS_MAX = 256
/**
 * Number of timed-out requests for blocks that are remembered, so that their late answers are still
 * accepted.
 */
export const EXPIRED_MAX = 16
/**
 * Maximum number of peers outside of the group that this node tracks. Such a peer is considered
 * only if it announces a higher block than this node has.
 */
export const OUTSIDERS_MAX = 256
/**
 * When a block has a different result on this node, other blocks of the same height are tried, up
 * to this number. More can exist only when too many sealers are malicious.
 */
export const DIFFERING_MAX = 8

/** A node that is more than this many blocks behind does not take part in consensus (protocol/synchronisation §5). */
export const FAR_BEHIND_BLOCKS = 20

/**
 * The operator's options for downloading blocks and sending status messages. Defaults are those of
 * C++ nodes.
 */
export interface BlockSyncOptions {
  /**
   * Whether status messages go along the distribution tree and to a few random peers, instead of to
   * all peers. PBFT and rPBFT only.
   */
  readonly isStatusByTree: boolean
  readonly gossipIntervalMs: number
  readonly gossipPeers: number
  /** Maximum size of the blocks that wait for execution. */
  readonly queueBytesMax: number
  /**
   * How long a downloaded block waits for evidence that it was committed, ms. Use `Infinity` when all members run
   * bcos-ts, because every such node can prove its commits.
   */
  readonly undecidedWaitMs: number
}

/** Applies to every option of block synchronisation that the caller leaves out. */
export const BLOCK_SYNC_DEFAULTS: BlockSyncOptions = {
  isStatusByTree: true,
  gossipIntervalMs: 1000,
  gossipPeers: 3,
  queueBytesMax: 134_217_728,
  undecidedWaitMs: 20_000,
}

/** Identifies a block by its number and hash. */
export interface ChainPoint {
  readonly number: number
  readonly hash: HashText
}

/** What this node knows about a peer's chain, and how well the peer has served blocks. */
export interface PeerState {
  readonly latest: ChainPoint
  /**
   * The peer's height in its first status since it connected. Consensus will not deliver the blocks
   * up to that height, so they are downloaded without waiting for it.
   */
  readonly arrivedWith: number | undefined
  /** Whether a block that this peer sent has been committed since this node fell behind. */
  readonly isProven: boolean
  /**
   * The peer's download speed. Absent until it has completed a request of the current download, and after a timeout or
   * invalid data.
   */
  readonly pace?: Pace | undefined
}

/** How fast a peer has completed its last request. See `pace.ts`. */
export interface Pace {
  readonly bytesPerMs: number
  /** Whether the request took much longer than planned. */
  readonly isSlow: boolean
  /** Number of blocks for the next request. */
  readonly blocks: number
}

/** A peer's failures, and the time until which it is excluded for them. Kept after the peer disconnects. */
export interface Distrust {
  /** Consecutive requests without an answer. */
  readonly silences: number
  /** Number of invalid blocks. */
  readonly lies: number
  readonly untilMs: number
}

/** A current request for the blocks `first` to `last`. */
export interface Shard {
  readonly peer: NodeId
  readonly first: number
  readonly last: number
  readonly askedAtMs: number
  readonly deadlineMs: number
  /** Size of the blocks that have arrived; 0 without an answer. */
  readonly bytes: number
}

/** A received block. Only the number and the hash of its header have been decoded. */
export interface BlockCandidate extends ChainPoint {
  readonly bytes: Uint8Array
  readonly from: NodeId
}

/** The evidence that the next block was committed, as known when its import starts. */
export interface CommitEvidence {
  /** The hash that each peer claims for this block. */
  readonly claims: ReadonlyMap<NodeId, HashText>
  /** The received block of the following height, if any. */
  readonly next: BlockCandidate | undefined
  /** A proof that the block was committed, from a bcos-ts peer. */
  readonly proof: Uint8Array | undefined
}

/** The next block has signatures of a quorum, but it is not certain that it was committed. See `undecided.ts`. */
export interface Undecided {
  readonly hash: HashText
  readonly sinceMs: number
  /**
   * The evidence of the block's commit that was known at the last attempt to import it. Another
   * attempt is made only with new evidence, or after the time limit.
   */
  readonly tried: CommitEvidence
  /** When peers were last asked for a proof that the block was committed. */
  readonly askedAtMs: number
}

/** The block that is being imported, with the evidence that it was committed. */
export interface Applying {
  readonly candidate: BlockCandidate
  readonly evidence: CommitEvidence
}

/** The next block failed on this node although its signatures are valid. The next attempt is at `untilMs`. */
interface Obstacle {
  readonly number: number
  readonly times: number
  readonly untilMs: number
}

/**
 * Synchronisation has halted: the next block is signed by a quorum, but has a different result on this node. Execution
 * continues only when a peer sends another block of this height.
 */
export interface Halt {
  readonly number: number
  /** Hashes of the blocks whose result differs on this node, in order of detection. Those blocks are not executed again. */
  readonly hashes: readonly HashText[]
  /**
   * Peers that have already sent one of the blocks whose result differs on this node. Those peers
   * are not asked again.
   */
  readonly heard: ReadonlySet<NodeId>
  readonly remindAtMs: number
}

/** A C++ sealer that lacks an announced block. */
export interface Lag {
  readonly height: number
  readonly sinceMs: number
  /** The highest block that this node has sent to it, on request or not. */
  readonly sentUpTo: number
}

/** What this node has told the C++ sealers of a Raft group, and what they lack. */
export interface CppFollowers {
  /** The block that status messages to C++ sealers name. */
  readonly announced: ChainPoint
  /** Since when a later block waits for a second copy. */
  readonly waitsSinceMs: number | undefined
  /** Sealers that a wait has ended without, each with its height. Nothing waits for them until they have added a block. */
  readonly late: ReadonlyMap<NodeId, number>
  readonly lags: ReadonlyMap<NodeId, Lag>
}

/** The state of a node that withholds nothing. */
export function startCppFollowers(head: ChainPoint): CppFollowers {
  return { announced: head, waitsSinceMs: undefined, late: new Map(), lags: new Map() }
}

export interface BlockSyncState {
  readonly options: BlockSyncOptions
  readonly genesisHash: HashText
  readonly view: GroupView
  readonly head: ChainPoint
  readonly peers: ReadonlyMap<NodeId, PeerState>
  /** The connected nodes whose last status has named another block 0, with its hash. */
  readonly otherGenesis: ReadonlyMap<NodeId, HashText>
  readonly distrust: ReadonlyMap<NodeId, Distrust>
  /**
   * Nodes that a block removed from the group, with that block. They are notified and may request it. Otherwise a node
   * that missed the block would consider itself a member forever.
   */
  readonly removed: ReadonlyMap<NodeId, ChainPoint>
  readonly shards: readonly Shard[]
  readonly expired: readonly Shard[]
  /**
   * Number of times that requests for blocks have timed out since the last received or committed
   * block. Later requests get a longer time limit.
   */
  readonly unanswered: number
  readonly queue: ReadonlyMap<number, BlockCandidate>
  readonly queueBytes: number
  /** Average size of recent blocks; 0 before the first. */
  readonly averageBytes: number
  readonly applying: Applying | undefined
  /** The hash that each peer claims for the block after the head. */
  readonly claims: ReadonlyMap<NodeId, HashText>
  /** For each peer, the proof that it has sent that the next block was committed. */
  readonly proofs: ReadonlyMap<NodeId, Uint8Array>
  readonly undecided: Undecided | undefined
  readonly obstacle: Obstacle | undefined
  readonly halt: Halt | undefined
  readonly isDownloading: boolean
  /** Whether downloads are suspended because the node tries to join from a snapshot. They resume if it gives that up. */
  readonly isHeld: boolean
  /** Since when some peer has had more blocks while this node has added none. */
  readonly behindSinceMs: number | undefined
  readonly cppFollowers: CppFollowers
  readonly isStatusDue: boolean
  readonly lastStatusMs: number
  readonly lastGossipMs: number
}

/** Result of an attempt to add a block. */
export type ImportOutcome =
  | { readonly type: 'committed' }
  /** Consensus has already committed a block of this height. */
  | { readonly type: 'stale' }
  /** The block's signatures are valid, but another block of this height may have been committed. */
  | { readonly type: 'undecided' }
  /** The block is invalid. */
  | { readonly type: 'refused'; readonly reason: string }
  /** The block's signatures are valid, but it could not be executed or stored. `isOutage` marks an unreachable database server. */
  | { readonly type: 'failed'; readonly reason: string; readonly isOutage?: boolean }
  /** The block's signatures are valid, but its execution has a different result on this node. */
  | { readonly type: 'differs'; readonly hash: HashText; readonly reason: string }

export type BlockSyncEvent = { readonly moment: Moment } & (
  | { readonly type: 'tick' }
  | { readonly type: 'view'; readonly view: GroupView }
  | { readonly type: 'status'; readonly from: NodeId; readonly status: NodeStatus }
  | { readonly type: 'blocks'; readonly from: NodeId; readonly blocks: readonly BlockCandidate[] }
  /** A peer has requested these blocks, and the driver serves them. */
  | { readonly type: 'requested'; readonly from: NodeId; readonly range: BlockRange }
  /** Invalid packet, or a packet with an invalid block. */
  | { readonly type: 'malformed'; readonly from: NodeId; readonly reason: string }
  /** A peer's proof that it committed this block. Not verified yet. */
  | {
      readonly type: 'proof'
      readonly from: NodeId
      readonly hash: HashText
      readonly proof: Uint8Array
    }
  | { readonly type: 'committed'; readonly head: ChainPoint }
  | { readonly type: 'held'; readonly isHeld: boolean }
  | {
      readonly type: 'applied'
      readonly number: number
      readonly from: NodeId
      readonly outcome: ImportOutcome
    }
)

export type BlockSyncEffect =
  /** Sends a status that names this node's latest block, or the block `of`. */
  | { readonly type: 'sendStatus'; readonly to: readonly NodeId[]; readonly of?: ChainPoint }
  | {
      readonly type: 'requestBlocks'
      readonly to: NodeId
      readonly from: number
      readonly count: number
    }
  /** Sends blocks that the peer has not requested from this node. */
  | ({ readonly type: 'pushBlocks'; readonly to: NodeId } & BlockRange)
  /**
   * Checks, executes and commits a downloaded block. The driver answers with an `applied` event.
   * Only one block is applied at a time.
   */
  | {
      readonly type: 'apply'
      readonly candidate: BlockCandidate
      readonly evidence: CommitEvidence
      /** Whether the wait for evidence of the block's commit has timed out. */
      readonly isOverdue: boolean
    }
  /** Asks peers that support it for a proof that this block was committed. */
  | { readonly type: 'requestProof'; readonly to: readonly NodeId[]; readonly hash: HashText }
  | { readonly type: 'report'; readonly report: SyncReport }

/** A message for the operator. */
export type SyncReport =
  | { readonly type: 'started'; readonly head: ChainPoint; readonly known: ChainPoint }
  | { readonly type: 'finished'; readonly head: ChainPoint }
  /** A peer at the same height has another block: the chains are different. */
  | {
      readonly type: 'otherHead'
      readonly peer: NodeId
      readonly own: ChainPoint
      readonly theirs: HashText
    }
  | { readonly type: 'otherGenesis'; readonly peer: NodeId; readonly theirs: HashText }
  | {
      readonly type: 'avoided'
      readonly peer: NodeId
      readonly reason: string
      readonly isLie: boolean
      readonly forMs: number
    }
  | {
      readonly type: 'obstacle'
      readonly number: number
      readonly reason: string
      readonly forMs: number
    }
  /** A block waits for evidence that it was committed. With `isOverdue`, the wait has timed out and the block is accepted. */
  | {
      readonly type: 'undecided'
      readonly point: ChainPoint
      readonly peer: NodeId
      readonly isOverdue: boolean
    }
  /** Synchronisation has halted because a block has a different result on this node. Reminders have no `reason`. */
  | {
      readonly type: 'halted'
      readonly number: number
      readonly hash: HashText
      readonly reason: string | undefined
    }
  /**
   * Synchronisation had halted at a block with a different execution result. It continues, because
   * a block of that height has now been committed.
   */
  | { readonly type: 'resumed'; readonly number: number }

export interface BlockSyncTransition {
  readonly state: BlockSyncState
  readonly effects: readonly BlockSyncEffect[]
}

export interface BlockSyncStart {
  readonly options: BlockSyncOptions
  readonly genesisHash: HashText
  readonly head: ChainPoint
  readonly self: NodeId
}

/** The initial state. The first event should be a `view`. */
export function startBlockSync({
  options,
  genesisHash,
  head,
  self,
}: BlockSyncStart): BlockSyncState {
  return {
    options,
    genesisHash,
    view: { self, consensusNodes: [], sealers: [], members: [], connected: new Set() },
    head,
    peers: new Map(),
    otherGenesis: new Map(),
    distrust: new Map(),
    removed: new Map(),
    shards: [],
    expired: [],
    unanswered: 0,
    queue: new Map(),
    queueBytes: 0,
    averageBytes: 0,
    applying: undefined,
    claims: new Map(),
    proofs: new Map(),
    undecided: undefined,
    obstacle: undefined,
    halt: undefined,
    isDownloading: false,
    isHeld: false,
    behindSinceMs: undefined,
    cppFollowers: startCppFollowers(head),
    isStatusDue: false,
    lastStatusMs: Number.NEGATIVE_INFINITY,
    lastGossipMs: Number.NEGATIVE_INFINITY,
  }
}

/** Invariants of every state, checked by the driver and by tests. */
export function assertBlockSync(state: BlockSyncState): void {
  const { queue, queueBytes, head, shards, expired, peers, removed } = state
  assert(queue.size <= QUEUE_BLOCKS_MAX, 'the queue of blocks is bounded')
  let bytes = 0
  for (const {
    number,
    bytes: { length },
  } of queue.values()) {
    assert(number > head.number, 'only blocks beyond the head wait')
    bytes += length
  }
  assert(bytes === queueBytes, 'the bytes of waiting blocks are counted')
  assert(
    state.halt === undefined || (state.halt.number === head.number + 1 && shards.length <= 1),
    'a halted node requests only the next block, from one peer at a time',
  )
  assert(removed.size <= OUTSIDERS_MAX, 'removal notices are bounded')
  assert(shards.length <= SHARDS_MAX && expired.length <= EXPIRED_MAX, 'requests are bounded')
  for (const { peer } of shards) {
    assert(peers.has(peer), 'requests go to peers only')
    assert(shardsOf(shards, peer).length <= PEER_SHARDS_MAX, 'requests to a peer are bounded')
  }
}

export function shardsOf(shards: readonly Shard[], peer: NodeId): readonly Shard[] {
  return shards.filter((shard) => shard.peer === peer)
}
