import type { HashText, NodeId } from '../primitives.ts'

/** Progress of one sealer at the current height, as known to this node. */
export interface SealerProgress {
  readonly nodeId: NodeId
  readonly isSelf: boolean
  /** Whether it is connected to this node; always true for this node. */
  readonly isConnected: boolean
  /** Time since it connected or disconnected, ms; `undefined` before the first observation. */
  readonly linkForMs: number | undefined
  /** Time since its last message, forwarded ones included, ms, to half a second. */
  readonly heardAgoMs: number | undefined
  /** Whether its votes for the block of the current view have arrived. */
  readonly hasSigned: boolean
  readonly hasCommitted: boolean
  /** View of its last message, and the view that it asks for. */
  readonly view: number | undefined
  readonly asksForView: number | undefined
}

/** What a PBFT group needs for its next block, as known to one node. */
export interface ConsensusProgress {
  /** Height in progress. */
  readonly height: number
  readonly view: number
  readonly toView: number
  /** Leader of the current view. */
  readonly leader: NodeId | undefined
  readonly quorum: number
  readonly stage:
    | 'no sealer'
    | 'no proposal'
    | 'fetching transactions'
    | 'executing'
    | 'not executable'
    | 'collecting signs'
    | 'collecting commits'
    | 'writing the block'
    | 'changing the view'
  /** One sentence: what is missing for the next block. */
  readonly missing: string
  /** The locked proposal of this node. */
  readonly lock: { readonly view: number; readonly hash: HashText } | undefined
  /** Hash of the proposal in the current view. */
  readonly proposal: HashText | undefined
  /** Time until this node's timeout of the view, ms. */
  readonly patienceMs: number | undefined
  readonly sealers: readonly SealerProgress[]
}
