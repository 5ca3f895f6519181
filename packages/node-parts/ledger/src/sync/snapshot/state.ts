/**
 * State of a new node that joins a group from a snapshot, used by `step.ts`.
 * @module
 */
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { BlockRange, BlockRanges } from '../blocks/block-ranges.ts'
import type { SnapshotPoint } from '../packet.ts'

export interface JoinOptions {
  /** A snapshot is used only if the group has at least this many blocks. Otherwise the node executes them all. */
  readonly blocksMin: number
  /**
   * The sealers of block 1. If f of them may be malicious, a snapshot is downloaded only when more
   * than f nodes offer it.
   */
  readonly genesisSealers: readonly NodeId[]
}

export interface JoinPeer {
  readonly height: number
  /** Whether the peer runs bcos-ts. */
  readonly isBcosTs: boolean
  readonly offers: readonly SnapshotPoint[]
  /** When the peer was last asked which snapshots it offers. */
  readonly askedMs: number
  /** After an unanswered request, the peer gets no further one until this time. */
  readonly silentUntilMs: number
}

/**
 * The stage of the download. In order: the `list` of pieces, the pieces with `headers`, the `blocks` whose signatures
 * prove the sealers, and the `pieces` of the state. Requests count in *units*: the whole list, pieces by their position
 * in the list, and blocks by their number.
 */
export type Work = 'list' | 'headers' | 'blocks' | 'pieces'

/**
 * A range of blocks or snapshot pieces that one peer was asked for. `from` is the next one that
 * must arrive.
 */
export interface JoinTask extends BlockRange {
  readonly deadlineMs: number
}

export type JoinPhase =
  /** Collects the snapshots that peers offer. */
  | 'looking'
  /**
   * Waits for the driver to list what is missing, to check the chain, or to create the database.
   */
  | 'waiting'
  /** Downloads {@link JoinState.work}. */
  | 'downloading'
  /**
   * The snapshot's chain of headers is valid. Waits until enough of its sealers offer a snapshot
   * with the same digest.
   */
  | 'confirming'
  | 'ended'

export interface JoinState {
  readonly options: JoinOptions
  readonly phase: JoinPhase
  readonly sinceMs: number
  readonly peers: ReadonlyMap<NodeId, JoinPeer>
  /** Nodes that have sent invalid data and are not asked again. */
  readonly refused: ReadonlySet<NodeId>
  readonly target: SnapshotPoint | undefined
  /** The sealers of the chosen snapshot's block. Set once its chain of headers has been checked. */
  readonly sealers: readonly NodeId[]
  readonly work: Work
  readonly left: BlockRanges
  /** Number of blocks in the next request, derived from their average size. */
  readonly blocksPerTask: number
  readonly tasks: ReadonlyMap<NodeId, JoinTask>
}

export type JoinEvent = { readonly nowMs: number } & (
  | { readonly type: 'tick' }
  | { readonly type: 'connected'; readonly ids: ReadonlySet<NodeId> }
  | {
      readonly type: 'status'
      readonly from: NodeId
      readonly height: number
      readonly isBcosTs: boolean
    }
  | {
      readonly type: 'offers'
      readonly from: NodeId
      readonly points: readonly SnapshotPoint[]
    }
  /** The blocks or snapshot pieces of the current download stage that are not stored yet. */
  | { readonly type: 'missing'; readonly left: BlockRanges }
  /**
   * The peer `from` has sent `count` valid blocks or snapshot pieces, starting at number `first`,
   * and they were stored.
   */
  | {
      readonly type: 'stored'
      readonly from: NodeId
      readonly first: number
      readonly count: number
      readonly bytes: number
    }
  /** A peer does not have the snapshot any more. */
  | { readonly type: 'gone'; readonly from: NodeId }
  /** A peer sent invalid data. */
  | { readonly type: 'false'; readonly from: NodeId; readonly reason: string }
  /** All headers lead to the genesis block, and these sealers made the last one. */
  | { readonly type: 'checked'; readonly sealers: readonly NodeId[] }
  /** The snapshot itself is invalid, whichever peers sent its parts. */
  | { readonly type: 'refuted'; readonly reason: string }
  | { readonly type: 'installed' }
  /** This node cannot continue, for example because its disk is full. */
  | { readonly type: 'failed'; readonly reason: string }
)

export type JoinEffect =
  | { readonly type: 'askOffers'; readonly to: readonly NodeId[] }
  /**
   * Lists the blocks or snapshot pieces of this download stage that are not stored yet. The driver
   * answers with the event `missing`.
   */
  | { readonly type: 'prepare'; readonly work: Work; readonly target: SnapshotPoint }
  | {
      readonly type: 'request'
      readonly to: NodeId
      readonly work: Work
      readonly from: number
      readonly count: number
    }
  /** Asks for the sealers of the checked chain. The driver answers with the event `checked`. */
  | { readonly type: 'check'; readonly target: SnapshotPoint }
  /** Creates the database from the snapshot. The driver answers with the event `installed`, `refuted` or `failed`. */
  | { readonly type: 'install'; readonly target: SnapshotPoint }
  | { readonly type: 'report'; readonly report: JoinReport }
  /** Gives up joining from a snapshot. The node downloads and executes all blocks instead. */
  | { readonly type: 'giveUp'; readonly reason: string }

export type JoinReport =
  | { readonly type: 'chosen'; readonly target: SnapshotPoint; readonly by: readonly NodeId[] }
  | { readonly type: 'confirmed'; readonly target: SnapshotPoint; readonly by: readonly NodeId[] }
  | { readonly type: 'refused'; readonly peer: NodeId; readonly reason: string }
  | { readonly type: 'silent'; readonly peer: NodeId }

export interface JoinTransition {
  readonly state: JoinState
  readonly effects: readonly JoinEffect[]
}

export const BLOCKS_PER_TASK_MAX = 512

export function startJoin(options: JoinOptions, nowMs: number): JoinState {
  return {
    options,
    phase: 'looking',
    sinceMs: nowMs,
    peers: new Map(),
    refused: new Set(),
    target: undefined,
    sealers: [],
    work: 'list',
    left: [],
    blocksPerTask: 64,
    tasks: new Map(),
  }
}

/** A string that identifies a snapshot, for comparisons and as a map key. */
export function keyOf({ height, hash, digest }: SnapshotPoint): HashText {
  return `${height} ${hash} ${digest}`
}
