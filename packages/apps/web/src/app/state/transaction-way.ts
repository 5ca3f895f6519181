/**
 * The way of a transaction through the nodes, for the picture.
 * @module
 */

/** Answer of one node to `getTransactionTimes`. Unknown times are `null`. */
export interface NodeTimes {
  readonly nodeId: string
  /** The node that sent the transaction; `null` for a client, or when it arrived in a block. */
  readonly from: string | null
  readonly receivedMs: number | null
  readonly executionStartMs: number | null
  readonly executionEndMs: number | null
  readonly committedMs: number | null
}

export const STAGES = ['inPool', 'inExecution', 'inVote'] as const
export type Stage = (typeof STAGES)[number]

export interface StageBar {
  readonly stage: Stage
  /** When the stage begins, in milliseconds after the first event. */
  readonly fromMs: number
  readonly toMs: number
}

export interface NodeWay {
  readonly nodeId: string
  readonly from: string | null
  readonly bars: readonly StageBar[]
  readonly committedMs: number | undefined
}

export interface Way {
  /** The nodes on the way of the transaction, beginning with the one that received it first. */
  readonly nodes: readonly NodeWay[]
  readonly lengthMs: number
}

export function wayOf(answers: readonly NodeTimes[]): Way {
  const all = answers.flatMap((one) => eventsOf(one).filter((time) => time !== null))
  const startMs = Math.min(...all)
  const nodes = answers
    .toSorted((a, b) => firstOf(a) - firstOf(b))
    .map((one) => ({
      nodeId: one.nodeId,
      from: one.from,
      bars: barsOf(one, startMs),
      committedMs: one.committedMs === null ? undefined : one.committedMs - startMs,
    }))
  return { nodes, lengthMs: Math.max(0, ...all.map((time) => time - startMs)) }
}

function eventsOf(times: NodeTimes): readonly (number | null)[] {
  return [times.receivedMs, times.executionStartMs, times.executionEndMs, times.committedMs]
}

function firstOf(times: NodeTimes): number {
  return eventsOf(times).find((time) => time !== null) ?? Infinity
}

/** One bar for each pair of events that follow each other and are both known. */
function barsOf(times: NodeTimes, startMs: number): readonly StageBar[] {
  const events = eventsOf(times)
  return STAGES.flatMap((stage, index): readonly StageBar[] => {
    const [from, to] = [events[index] ?? null, events[index + 1] ?? null]
    return from === null || to === null
      ? []
      : [{ stage, fromMs: from - startMs, toMs: Math.max(from, to) - startMs }]
  })
}
