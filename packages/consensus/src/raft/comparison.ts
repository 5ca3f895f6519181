/**
 * Compares the times of this node with those of one other sealer, block by block (protocol/raft §7). Both have worked on the same block,
 * so its size does not matter.
 * @module
 */
import { DISK_WAIT_MS } from './timing.ts'

/** A time is slow if it exceeds that of the other sealer by this factor, and then by this margin. */
const SLOW = { factor: 1.3, marginMs: 10 }
/** The most that one block adds to the evidence, and takes from it. One stall so decides nothing. */
const STEP = { up: 2, down: 1 }
const EVIDENCE_NEEDED = 5
/** Evidence must have lasted this long. A shorter delay is not worth an election. */
const LASTING_MS = 3000
/** Each block leaves this share of the doubt, which has this limit. */
const DOUBT = { share: 0.98, max: 20 }

export interface Comparison {
  /** The last block that was compared. */
  readonly block: number
  /** The sum of the logarithms of the factors by which this node was too slow. Quick blocks lower it, down to zero. */
  readonly evidence: number
  /** How much the other sealer was too slow of late. Where times only scatter, it is high, and more evidence is needed. */
  readonly doubt: number
  /** When the evidence was last zero. */
  readonly sinceMs: number
  /** Whether this node is the slower one. That ends only when no evidence is left. */
  readonly isSlower: boolean
}

/** The times of both sealers for one block. */
export interface Sample {
  readonly block: number
  readonly ownMs: number
  readonly otherMs: number
  /** Whether `ownMs` has all steps. A part of them can only show that this node is slow. */
  readonly isWhole: boolean
}

export const NOT_COMPARED: Comparison = {
  block: 0,
  evidence: 0,
  doubt: 0,
  sinceMs: 0,
  isSlower: false,
}

function excessOf(ms: number, otherMs: number): number {
  const excess = Math.log(ms / (SLOW.factor * otherMs + SLOW.marginMs))
  return Math.max(-STEP.down, Math.min(excess, STEP.up))
}

export const isSlow = (ms: number, otherMs: number): boolean => excessOf(ms, otherMs) > 0

/** The comparison after a further block. */
export function compare(before: Comparison, sample: Sample, nowMs: number): Comparison {
  const { block, ownMs, otherMs, isWhole } = sample
  const excess = excessOf(ownMs, otherMs)
  if (!isWhole && excess <= 0) return { ...before, block }
  const doubt = Math.min(
    DOUBT.share * before.doubt + Math.max(0, excessOf(otherMs, ownMs)),
    DOUBT.max,
  )
  const needed = EVIDENCE_NEEDED + doubt
  // A leader loses its office in such a wait, and may get no further block to compare.
  const isStall = excess === STEP.up && ownMs > DISK_WAIT_MS && doubt < 1
  const evidence = isStall ? needed : Math.max(0, Math.min(before.evidence + excess, needed))
  const sinceMs = before.evidence === 0 ? nowMs : before.sinceMs
  const isShown = isStall || (evidence === needed && nowMs - sinceMs >= LASTING_MS)
  return { block, evidence, doubt, sinceMs, isSlower: isShown || (before.isSlower && evidence > 0) }
}
