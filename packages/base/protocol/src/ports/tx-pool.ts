import type { Block } from '../block.ts'
import type { Address, HashText, NodeId } from '../primitives.ts'
import type { Receipt } from '../receipt.ts'
import type { Transaction } from '../transaction.ts'
import type { Suspects } from './defects.ts'
import type { ExecutedBlock, Hazard, WorkWatch } from './executor.ts'

/** `status` is 0, or a code of protocol/transactions §5. `reason` is the name of that code in C++ nodes, or geth's text for an Ethereum transaction. */
export interface ImportResult {
  readonly status: number
  readonly reason: string
  /** Of a refusal by sealers: it has ended, and the transaction may be sent again. */
  readonly hasEnded?: boolean
  /** Of a refusal by sealers: C++ sealers may still commit the transaction, so clients must not get it yet. */
  readonly isUndecided?: boolean
  /** If sealers have dropped the transaction for it. */
  readonly hazard?: Hazard
}

/** Final state of a submitted transaction. */
export type SubmissionOutcome =
  | {
      readonly type: 'mined'
      readonly transaction: Transaction
      readonly receipt: Receipt
      readonly block: Block
      readonly blockHash: Uint8Array
      readonly index: number
    }
  /** Removed from the pool without a block: expired, its nonce or block limit became invalid, or sealers refuse it. */
  | { readonly type: 'dropped'; readonly status: number; readonly reason?: string }

/** Whose block is executed. */
export interface ProposalSource {
  /** This node leads and has not proposed the block yet, so it may end it for its time. */
  readonly isTrial?: boolean
  /** Position of the sealer that has sent it. Its header can name another. */
  readonly leader?: number | undefined
}

/** The time that a pool with shares gives to blocks (protocol/shares §4). */
export interface BlockBudget {
  /** Whether a leader should execute a block of so many transactions before it proposes it. */
  needsTrial(count: number): boolean
  /** Whether more work waits than the next block has time for. */
  hasFullBlock(): boolean
  /** Waiting transactions of senders that are heavy or rest. They are no reason to collect a larger block. */
  heavyCount(): number
  /** Runs `execute`, to charge the senders. Only the trial of a leader has a limit of time. */
  measure(
    block: Block,
    source: ProposalSource,
    execute: (watch: WorkWatch) => ExecutedBlock,
  ): ExecutedBlock
  /** This node has given up on a transaction. It stays in the pool, because other leaders may be faster. */
  onTooSlow(listener: (hash: HashText) => void): () => void
}

/** Pending transactions (protocol/transactions §3). */
export interface TxPool {
  /** Only with shares. */
  readonly budget?: BlockBudget | undefined
  /** Without it, a transaction on which sealers cannot agree stays in the pool, and executions have no limit of time. */
  readonly suspects?: Suspects | undefined
  /**
   * Imports a transaction of a client. `onOutcome` is called at most once, and only after a successful import.
   * The built-in pool also passes the submitted transaction, so that one listener can serve many.
   */
  submit(
    transaction: Transaction,
    onOutcome?: (outcome: SubmissionOutcome, transaction?: Transaction) => void,
  ): ImportResult
  /** Imports a transaction of a peer. */
  import(transaction: Transaction, from: NodeId): ImportResult
  /** Announces transactions that are submitted or imported next, so that a database server is asked once for all senders. */
  prefetch(transactions: readonly Transaction[]): void
  has(hash: HashText): boolean
  get(hash: HashText): Transaction | undefined
  /** Without Ethereum transactions that wait for an earlier nonce. */
  size(): number
  /** The bytes that count for the limit of the pool; 0 while it has only transactions that a leader holds back on purpose. */
  dueBytes(): number
  /** The nonce for the next Ethereum transaction of an account: its counter, and those that wait without a gap. */
  nextNonce(account: Address): bigint
  /** Pending transactions in order of arrival, at most `limit`. */
  pending(limit?: number): readonly Transaction[]
  /**
   * The next transactions to seal, in turns or in order of arrival, without those in `except`. Removes expired ones. Their total
   * size is at most `bytesMax`, but the first one may be larger.
   */
  fetch(limit: number, except: ReadonlySet<HashText>, bytesMax?: number): readonly Transaction[]
  /** Removes the transactions of a committed block and notifies their submitters. */
  removeMined(block: Block, blockHash: Uint8Array): void
  /**
   * The reason why these transactions must not be in the next block, or `undefined`. Does not check signatures.
   * `anyGroup` is one of them whose chain and group ids have no meaning.
   */
  checkProposal(transactions: readonly Transaction[], anyGroup?: Transaction): string | undefined
  /**
   * Removes a transaction that needs too much work, or has this hazard. Notifies its submitter, and refuses it when it
   * arrives later. If only reports of sealers are the reason, a refusal without a hazard ends with the pause of the sender.
   */
  dropForWork(hash: HashText, hazard?: Hazard, isReported?: boolean): void
  /** The same for a transaction that this node has sent to no peer, so that no C++ pool has it. */
  dropUnsent(hash: HashText, hazard?: Hazard): void
  /** While it is true, a leader tries every block, and no sealer signs one that would end a C++ node. */
  hasCppMembers(): boolean
  /** Another sealer refuses this hazard. That alone drops nothing. */
  noteHazard(hash: HashText, hazard: Hazard): void
  /** The hazards that this proposal must not have, whatever the own settings, because other sealers keep refusing them. */
  disputedHazards(transactions: readonly Transaction[]): readonly Hazard[]
  onDroppedForWork(listener: (hash: HashText) => void): () => void
  /** The reason why a transaction was removed, if `dropForWork` did it. */
  workRefusalOf(hash: HashText): ImportResult | undefined
  /** Registers a listener for added transactions. `from` is the peer that sent it; `undefined` for a client. */
  onAdded(listener: (transaction: Transaction, from: NodeId | undefined) => void): () => void
}
