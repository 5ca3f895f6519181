/**
 * The period in which the signatures of a proposal count (protocol/extensions). They cannot be withdrawn, so every proposal lapses.
 * @module
 */

/** How long votes and proposals last by default: seven days. */
export const VOTE_LIFETIME_MS: number = 7 * 86_400_000
/** The setting with the time of the block in which a running group has adopted `safe_rules_2`, in ms since 1970. */
export const TIMED_VOTES_KEY = 'timed_votes_since'
/** The `lastBlock` of a period that only ends by time. */
export const NO_LAST_BLOCK: number = 10 ** 15 - 1

/** The blocks that may contain the transaction of a proposal. */
export interface Period {
  readonly firstBlock: number
  readonly lastBlock: number
  /** The latest time of such a block, in ms since 1970. Only a node that knows `safe_rules_2` reads it. @default no limit */
  readonly untilMs?: number
}

/** A block, with its time in ms since 1970. */
export interface BlockAt {
  readonly number: number
  readonly timeMs: number
}

const PERIOD = /^in a block from (0|[1-9]\d{0,14})(?: to ([1-9]\d{0,14}))?(?: until (\S+Z))?$/

/** Such as `in a block from 1 to 5000`, or `in a block from 1 until 2027-01-17T08:00:00.000Z`. */
export function encodePeriod({ firstBlock, lastBlock, untilMs }: Period): string {
  const to = untilMs !== undefined && lastBlock === NO_LAST_BLOCK ? '' : ` to ${lastBlock}`
  const until = untilMs === undefined ? '' : ` until ${new Date(untilMs).toISOString()}`
  return `in a block from ${firstBlock}${to}${until}`
}

/** `undefined` for another text. */
export function decodePeriod(text: string): Period | undefined {
  const [, first, last = NO_LAST_BLOCK, until] = PERIOD.exec(text) ?? []
  const untilMs = until === undefined ? undefined : Date.parse(until)
  if (first === undefined || Number.isNaN(untilMs)) return undefined
  const blocks = { firstBlock: Number(first), lastBlock: Number(last) }
  const period = untilMs === undefined ? blocks : { ...blocks, untilMs }
  return encodePeriod(period) === text ? period : undefined
}

/** Whether this block comes after the period. */
export function isAfterPeriod({ number, timeMs }: BlockAt, period: Period): boolean {
  return number > period.lastBlock || timeMs > (period.untilMs ?? Infinity)
}

/** Whether this block may contain the transaction of a proposal. */
export function isInPeriod(block: BlockAt, period: Period): boolean {
  return block.number >= period.firstBlock && !isAfterPeriod(block, period)
}
