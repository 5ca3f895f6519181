/**
 * Decides when a leader closes its block (protocol/pbft §4).
 * @module
 */
import type { PacedTimes } from './pace.ts'

/** An idle leader gives up its turn after this time. It sends an empty proposal that is never committed. */
export const EMPTY_BLOCK_INTERVAL_MS = 1000

/** Time that a new leader waits for lock proofs. */
export const EVIDENCE_MS = 150

/** The facts from which a leader decides when to close a block. */
export interface SealingView {
  readonly nowMs: number
  /** Time of the last commit or view change. */
  readonly lastConsensusMs: number
  readonly view: number
  /** Number of transactions in the pool. */
  readonly pending: number
  /** Current limit of transactions per block. */
  readonly limit: number
  /** `min_block_generation_time`: time after which a partly filled block is closed. */
  readonly minBlockGenerationMs: number
  /** Whether the last block was full. */
  readonly isAfterFullBlock?: boolean
  /** A shorter wait that the load allows. */
  readonly paced?: PacedTimes | undefined
}

/** Whether the leader closes a block now, or when it should decide again. */
export type SealingDecision =
  | { readonly type: 'seal' }
  | { readonly type: 'wait'; readonly untilMs: number }

/**
 * Closes a full block immediately, a partly filled one after the minimum time, and an empty one after a second. After a
 * full block, half the minimum time applies: the transactions that did not fit have already waited for that block.
 *
 * After a view change, blocks are not delayed further, except for a short time in which sealers with a lock can send
 * the new leader the proposal that it must use. That also applies to a full block.
 */
export function decideSealing(view: SealingView): SealingDecision {
  const { nowMs, lastConsensusMs, pending, limit } = view
  const pacedMs = Math.min(view.paced?.waitMs ?? Infinity, EMPTY_BLOCK_INTERVAL_MS - 1)
  const mostMs = view.view === 0 ? pacedMs : EVIDENCE_MS
  const share = view.isAfterFullBlock === true && view.view === 0 ? 0.5 : 1
  const minimumMs = Math.min(Math.ceil(share * view.minBlockGenerationMs), mostMs)
  const isFull = pending >= limit
  const delayMs = pending === 0 ? EMPTY_BLOCK_INTERVAL_MS : minimumMs
  const dueMs = lastConsensusMs + (isFull && view.view === 0 ? 0 : delayMs)
  const untilMs = isFull ? dueMs : Math.max(dueMs, view.paced?.notBeforeMs ?? dueMs)
  return nowMs >= untilMs ? { type: 'seal' } : { type: 'wait', untilMs }
}
