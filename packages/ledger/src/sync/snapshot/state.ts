/**
 * State of a new node that joins a group from a snapshot, used by `step.ts`.
 * @module
 */
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { BlockRange, BlockRanges } from '../blocks/block-ranges.ts'
import type { SnapshotPoint } from '../packet.ts'

export interface JoinOptions {
  /** A group with fewer blocks is synchronised by execution. */
  readonly blocksMin: number
  /** Sealers of block 1. A snapshot is downloaded only when more nodes offer it than can be malicious among them. */
  readonly genesisSealers: readonly NodeId[]
}

export interface JoinPeer {
  readonly height: number
  /** Whether it has this implementation. */
  readonly isBcosTs: boolean
  readonly offers: readonly SnapshotPoint[]
  /** When it was asked for its offers. */
  readonly askedMs: number
  /** No requests until then, after one without an answer. */
  readonly silentUntilMs: number
}

/**
 * What is downloaded at present, in units, in this order: the list of pieces as one unit, headers and later the state as
 * pieces by their position in that list, and between them, by number, the blocks whose signatures prove the sealers.
 */
export type Work = 'list' | 'headers' | 'blocks' | 'pieces'

/** A range of units that one peer was asked for. `from` is the next unit that must arrive. */
export interface JoinTask extends BlockRange {
  readonly deadlineMs: number
}

export type JoinPhase =
  /** Collects offers. */
  | 'looking'
  /** Waits for the driver: which units are missing, whether the chain is valid, or the new database. */
  | 'waiting'
  /** Downloads {@link JoinState.work}. */
  | 'downloading'
  /** The chain is valid. More of its sealers must confirm the digest. */
  | 'confirming'
  | 'ended'

export interface JoinState {
  readonly options: JoinOptions
  readonly phase: JoinPhase
  readonly sinceMs: number
  readonly peers: ReadonlyMap<NodeId, JoinPeer>
  /** Nodes that sent false data. They are not asked again. */
  readonly refused: ReadonlySet<NodeId>
  readonly target: SnapshotPoint | undefined
  /** Sealers of the target's block, after the chain was checked. */
  readonly sealers: readonly NodeId[]
  readonly work: Work
  readonly left: BlockRanges
  /** Number of units in the next request for blocks, from their average size. */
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
  /** The units of the current work that are not stored yet. */
  | { readonly type: 'missing'; readonly left: BlockRanges }
  /** Valid units were stored, in ascending order from `from` on. */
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
  /** The snapshot is invalid, independent of the senders of its parts. */
  | { readonly type: 'refuted'; readonly reason: string }
  | { readonly type: 'installed' }
  /** This node cannot continue, for example because its disk is full. */
  | { readonly type: 'failed'; readonly reason: string }
)

export type JoinEffect =
  | { readonly type: 'askOffers'; readonly to: readonly NodeId[] }
  /** Answered by `missing`. */
  | { readonly type: 'prepare'; readonly work: Work; readonly target: SnapshotPoint }
  | {
      readonly type: 'request'
      readonly to: NodeId
      readonly work: Work
      readonly from: number
      readonly count: number
    }
  /** Answered by `checked`. */
  | { readonly type: 'check'; readonly target: SnapshotPoint }
  /** Answered by `installed`, `refuted` or `failed`. */
  | { readonly type: 'install'; readonly target: SnapshotPoint }
  | { readonly type: 'report'; readonly report: JoinReport }
  /** Blocks are synchronised by execution. */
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

/** One text for an offered state. */
export function keyOf({ height, hash, digest }: SnapshotPoint): HashText {
  return `${height} ${hash} ${digest}`
}
