/**
 * Transactions on which the sealers of a group cannot agree (protocol/defective-transactions).
 * @module
 */
import type { Address, HashText, NodeId } from '../primitives.ts'
import type { Transaction } from '../transaction.ts'

/**
 * Why a transaction has no result that sealers share. `differentResults`: they compute different ones. `exception`: its
 * execution throws an error that no receipt can hold, such as a stack overflow. `timeout`: its execution does not end in time.
 */
export type Defect = 'differentResults' | 'exception' | 'timeout'

/** Whether the reason for which sealers refuse a transaction is a defect. */
export function isDefect(hazard: string | undefined): hazard is Defect {
  return hazard === 'differentResults' || hazard === 'exception' || hazard === 'timeout'
}

/** A transaction that has failed alone on this node, or that the sealers have dropped for a defect. */
export interface DefectiveTransaction {
  readonly hash: HashText
  readonly sender: Address
  /** The called contract; `undefined` for a creation. */
  readonly contract: Address | undefined
  /** The first four bytes of the data, as hexadecimal digits. */
  readonly selector: string
  readonly defect: Defect
  /** `false` while too few sealers have confirmed the defect. The transaction then waits, and is tried again. */
  readonly isDropped: boolean
  /** Time since its last failure or its drop, ms. */
  readonly agoMs: number
}

/** An execution of a proposed block that one of its transactions has ended. */
export interface FailedExecution {
  readonly transactions: readonly Transaction[]
  readonly index: number
  readonly defect: Defect
  /** The value of {@link Suspects.timeLimitMs} with which it ran. */
  readonly timeLimitMs: number
  /** What went wrong, for the log. */
  readonly reason: string
}

/** The part of a pool that keeps the transactions of failed blocks away from others, until they are committed or dropped. */
export interface Suspects {
  /** The time limit for each transaction of a proposed block. `isTrial`: this node leads, and has not proposed the block yet. */
  timeLimitMs(transactions: readonly Transaction[], isTrial: boolean): number
  /** Whether one of these transactions was suspected of a timeout, and has passed its solo run. */
  hasSlow(transactions: readonly Transaction[]): boolean
  /** Whether this node would propose none of the `count` transactions of its pool now. */
  holdsAll(count: number): boolean
  noteFailure(failure: FailedExecution): void
  /**
   * A proposal has failed, and sealers have computed different results for it. `isProven`: so many differ that faulty
   * sealers alone cannot be the cause.
   */
  noteDisagreement(transactions: readonly Transaction[], isProven: boolean): void
  /** Another sealer has given up on a transaction. That alone drops nothing. */
  noteReport(hash: HashText, defect: Defect, from: NodeId): void
  /** Ends the waits of suspects, because a sealer has connected whose vote can decide on them. */
  retry(): void
  /** This node has found that a transaction fails alone. It stays in the pool until enough sealers have found that too. */
  onGivenUp(listener: (hash: HashText, defect: Defect) => void): () => void
  /** The latest defective transactions, the newest first. */
  defective(): readonly DefectiveTransaction[]
}
