/**
 * States, events and effects of a PBFT node. Plain values without clock, socket or key. `step.ts` has the rules.
 * @module
 */
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { Committee } from '../committee.ts'
import type { VoteBinding } from './binding.ts'
import type { Proposal, SignedBody, VoteKind } from './messages.ts'
import type { CompleteProposal } from './proposal.ts'
import type { EndedTurn, LeaderRecord, Parent, Turn } from './turn-state.ts'

/** The last committed block. */
export interface Head {
  readonly number: number
  readonly hash: HashText
}

/** A prepare with verified signatures, header hash and transactions root. */
export interface Prepare {
  readonly height: number
  readonly view: number
  readonly index: number
  /** Node id of the signer at the time of the check. Indices change with the committee. */
  readonly signer: NodeId
  readonly proposal: Proposal
}

/** A vote with verified signatures. */
export interface Vote extends SignedBody {
  /** The binding of the vote; `undefined` from a C++ node. */
  readonly bond: VoteBinding | undefined
}

/** The view that a sealer asks for, with the latest block that it has. */
export interface ViewChange {
  readonly height: number
  readonly view: number
  readonly hash: HashText
}

/** The execution result of a proposal, with this node's sign vote for it. */
export interface Execution {
  readonly hash: HashText
  readonly sign: Vote
  readonly bonds: Readonly<Record<VoteKind, VoteBinding>>
}

/** The proposal of the current view, from its arrival to its commit (protocol/pbft §5). */
export interface Round {
  readonly view: number
  /** The index of the sealer that made the proposal in this view. */
  readonly index: number
  readonly proposal: Proposal
  readonly stage: 'fetching' | 'executing' | 'executed' | 'failed' | 'committing'
  readonly execution: Execution | undefined
  readonly isCommitSent: boolean
  readonly arrivedAtMs: number
  readonly executedAtMs: number
  /** Number of requests for missing transactions, and time of the last one. */
  readonly requests: number
  readonly requestedAtMs: number
}

/**
 * The proposal that a quorum signed. This node signs no other at this height, unless a proof shows that a quorum signed
 * another one in a later view.
 */
export interface Lock {
  readonly view: number
  readonly proposal: CompleteProposal
  readonly executedHash: HashText
  /** The sign votes of the quorum. Empty for a lock that was taken over from a C++ node, which stores neither them nor `executedHash`. */
  readonly signs: readonly Vote[]
  /** Whether all sign votes are bound to this proposal, so that the lock can be proven to others. */
  readonly isProvable: boolean
}

/** What must be persisted before a vote is sent. Refers to one height. */
export interface DurableVotes {
  readonly height: number
  /** A view that this node has entered. It has signed in no later one. */
  readonly view: number
  /** The only proposal that this node signs in the stored view; `undefined` before its vote. */
  readonly signed: HashText | undefined
  readonly lock: Lock | undefined
}

/** Votes for one height: the latest of each sealer and kind. */
export type HeightVotes = Readonly<Record<VoteKind, ReadonlyMap<number, Vote>>>

/** All that one node knows about consensus. A step returns a new state and never changes the old one. */
export interface PbftState {
  readonly committee: Committee
  readonly head: Head
  /** `consensus_timeout` of the system configuration. */
  readonly consensusTimeoutMs: number
  /** Whether C++ sealers are expected. See `cpp-sealers.ts`. */
  readonly hasCppMembers: boolean
  /** The sealers whose last vote or view change had no binding. */
  readonly cppSealers: ReadonlySet<number>
  readonly view: number
  /** The view that this node asks for; equal to {@link view} while it asks for none. */
  readonly toView: number
  readonly isLeaderFailed: boolean
  /** Timeouts since this node entered its view. */
  readonly viewTimeouts: number
  /** Consecutive timeouts. Each increases the next timeout. */
  readonly changeCycle: number
  /** Views that have used up their time without a proposal while transactions waited, since the timeouts began anew. */
  readonly emptyViews: number
  /** How often a quorum was connected again after timeouts, since the timeouts began anew. */
  readonly reunions: number
  /** How long a leader may collect the transactions that wait in this node's pool; `undefined` while none waits. */
  readonly collectMs: number | undefined
  /** How much of that time each transaction of the leader's block explains. */
  readonly collectEachMs: number
  readonly turn: Turn
  readonly parent: Parent | undefined
  /** The last turn of each leader at this height in which transactions waited. */
  readonly endedTurns: ReadonlyMap<number, EndedTurn>
  readonly leaders: ReadonlyMap<number, LeaderRecord>
  /** The turns of slow leaders that this node has given up while the present transactions waited. */
  readonly passOvers: number
  /** Time of the last commit, view change or timeout. */
  readonly lastConsensusMs: number
  readonly lastQuorumMs: number
  readonly round: Round | undefined
  readonly lock: Lock | undefined
  readonly voted: { readonly view: number; readonly hash: HashText } | undefined
  readonly votes: ReadonlyMap<number, HeightVotes>
  /** Latest view change of each sealer, including this one. */
  readonly viewChanges: ReadonlyMap<number, ViewChange>
  /** Prepares that cannot be checked yet. */
  readonly future: readonly Prepare[]
  /** The proposal that this node has sent for the next height, before it had the parent. */
  readonly early?: CompleteProposal | undefined
  /** View of each sealer's last message. */
  readonly peerViews: ReadonlyMap<number, number>
  /** Time of each sealer's last message, forwarded ones included, to half a second. */
  readonly heardAtMs: ReadonlyMap<number, number>
  /** Sealers that were silent for a whole turn as leader, and have sent nothing since. */
  readonly hanging: ReadonlySet<number>
  /** Connections to the other sealers. Sealers that the driver has not reported have none. */
  readonly links: ReadonlyMap<number, Link>
  /** When this node last sent its state to each sealer. */
  readonly toldAtMs: ReadonlyMap<number, number>
  /** When this node last repeated its state to all sealers. */
  readonly repeatedAtMs: number
}

/** Whether a sealer is connected, and since when. */
export interface Link {
  readonly isUp: boolean
  readonly sinceMs: number
}

interface Timed {
  readonly nowMs: number
}

/** Synchronisation delivers blocks up to this height; -1 when it is idle (protocol/pbft §5 step 1). */
interface Deferring {
  readonly deferUpTo: number
}

interface PrepareEvent extends Timed, Deferring {
  readonly type: 'prepare'
  readonly prepare: Prepare
}

export interface VoteEvent extends Timed, Deferring {
  readonly type: 'vote'
  readonly kind: VoteKind
  readonly vote: Vote
}

export interface ViewChangeEvent extends Timed {
  readonly type: 'viewChange'
  readonly index: number
  readonly change: ViewChange
  /** Index of the sealer that delivered the message. Differs from `index` for forwarded messages. */
  readonly from: number
  /** Whether the request has a binding, which that of a C++ node lacks. @default true */
  readonly isBound?: boolean
}

export interface LockProofEvent extends Timed {
  readonly type: 'lockProof'
  readonly lock: Lock
  readonly from: number
}

/** This node has sealed a block. It is an early one if it follows the block that is being decided. */
export interface ProposedEvent extends Timed {
  readonly type: 'proposed'
  readonly view: number
  readonly proposal: CompleteProposal
}

/** The missing transactions of the current proposal have arrived. */
export interface FilledEvent extends Timed {
  readonly type: 'filled'
  readonly proposal: CompleteProposal
}

export interface ExecutedEvent extends Timed {
  readonly type: 'executed'
  readonly proposalHash: HashText
  readonly view: number
  /** `undefined` when the block cannot be executed. */
  readonly execution: Execution | undefined
}

/** A block was committed, by consensus or by synchronisation. */
export interface HeadEvent extends Timed {
  readonly type: 'head'
  readonly head: Head
  readonly committee: Committee
  readonly consensusTimeoutMs: number
}

/** Connections have changed. `connected` contains all connected sealers. */
export interface PeersEvent extends Timed {
  readonly type: 'peers'
  readonly connected: readonly number[]
  /** Sealers that have said that they stop. Nobody waits for them as leaders. */
  readonly stopped?: readonly number[]
}

/** A message of this sealer has come too late to count. It shows that the sealer takes part. */
export interface LateEvent extends Timed {
  readonly type: 'late'
  readonly index: number
  /** The height of the message, if it is a commit vote. */
  readonly commitHeight: number | undefined
  /** Whether the sealer is at most one block behind. */
  readonly isNear: boolean
}

/** Transactions have begun or ceased to wait in this node's pool, or to fill a block. */
interface PoolEvent extends Timed {
  readonly type: 'pool'
  readonly collectMs: number | undefined
  readonly collectEachMs: number
}

/** A `persist` effect has ended. */
interface StoredEvent extends Timed {
  readonly type: 'stored'
}

/** A `handOver` effect has found no transaction to send. */
interface ExcusedEvent extends Timed {
  readonly type: 'excused'
}

interface TimerEvent extends Timed {
  readonly type: 'timer'
}

/** Every input of a step: messages of peers, results of effects, changes of the chain, and time. */
export type PbftEvent =
  | PrepareEvent
  | VoteEvent
  | ViewChangeEvent
  | LockProofEvent
  | ProposedEvent
  | FilledEvent
  | ExecutedEvent
  | HeadEvent
  | PeersEvent
  | LateEvent
  | PoolEvent
  | StoredEvent
  | ExcusedEvent
  | TimerEvent

/**
 * Effects of a step, to be executed in order: `persist` comes before the votes that depend on it, and must be durable
 * before they are sent.
 */
export type PbftEffect =
  | {
      readonly type: 'propose'
      readonly height: number
      readonly view: number
      readonly proposal: CompleteProposal
      /** Whether a new leader proposes a locked proposal again, complete and with its own signatures. */
      readonly isAgain: boolean
      /** The index of the receiver, or `undefined` for all sealers. */
      readonly to: number | undefined
    }
  | {
      readonly type: 'execute'
      readonly height: number
      readonly view: number
      readonly proposal: CompleteProposal
    }
  | {
      readonly type: 'requestTransactions'
      readonly to: number
      readonly height: number
      readonly hash: HashText
    }
  | { readonly type: 'persist'; readonly votes: DurableVotes }
  | {
      readonly type: 'sendSign'
      readonly vote: Vote
      /** Whether this repeats a message whose vote is already persisted. */
      readonly isAgain: boolean
      /** The index of the receiver, or `undefined` for all sealers. */
      readonly to: number | undefined
    }
  | {
      readonly type: 'sendCommit'
      readonly isAgain: boolean
      readonly to: number | undefined
      readonly height: number
      readonly view: number
      readonly executedHash: HashText
      readonly bond: VoteBinding
      readonly signature: Uint8Array
    }
  | {
      readonly type: 'sendViewChange'
      readonly change: ViewChange
      readonly to: number | undefined
      /** Whether the receiver also gets the signed requests of the other sealers, because it may be in an earlier view. */
      readonly withProof?: boolean
    }
  | {
      readonly type: 'sendLockProof'
      readonly to: number
      readonly height: number
      readonly lock: Lock
    }
  | {
      readonly type: 'commit'
      readonly height: number
      readonly proposal: CompleteProposal
      readonly executedHash: HashText
      /** Votes of a quorum, ascending by index. */
      readonly commits: readonly Vote[]
    }
  /** Sends the leader some waiting transactions. `isDeciding`: one more late turn is a verdict, which is worth a large transaction. */
  | { readonly type: 'handOver'; readonly to: number; readonly isDeciding: boolean }
  /** A failed view, in contrast to the leader change of an idle group. */
  | {
      readonly type: 'timedOut'
      readonly view: number
      readonly toView: number
      readonly txCount: number | undefined
    }

/** Result of a step of PBFT. The driver executes the effects in their order. */
export interface Transition {
  readonly state: PbftState
  readonly effects: readonly PbftEffect[]
}

/** The height in progress. */
export function consensusHeight(state: PbftState): number {
  return state.head.number + 1
}

export function isEmpty(proposal: Proposal): boolean {
  return proposal.transactionHashes.length === 0
}
