/**
 * Counts for each leader how many of its blocks leave out a transaction that has long waited in
 * this node's pool (protocol/shares §6). That hints at censorship but does not prove it, because
 * the leader may not have received the transaction.
 * @module
 */
import { type Logger, type Metrics, type Recorder, recorderOf } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import { NO_SLOT, type Slot } from '../../slots/slot-list.ts'
import type { Waiting } from '../waiting.ts'
import type { Bill } from './budget.ts'
import type { Share } from './share.ts'
import { SHARE_BLOCK_FRACTION } from './turns.ts'

/** A transaction that waited this long before a block was made is assumed to have reached the leader. */
const OLD_MS = 300
/**
 * Replaces `OLD_MS` for a block whose execution this node has not timed. The node then cannot know
 * which senders the leader has rightly skipped for using too much time. So it counts only
 * transactions that have waited longer than a sender is ever skipped.
 */
const UNMEASURED_OLD_MS = 15_000
/**
 * The search for a transaction that the leader has left out examines only this many senders. That
 * is enough, because those that have waited longest come first.
 */
const SEEN_MAX = 64
/**
 * A warning is logged when a leader has left out an old transaction in `omissions` of `blocks`
 * blocks that it has led.
 */
const WARNING = { omissions: 8, blocks: 32 }

export interface OmissionTerms extends Bill {
  readonly nowMs: number
  readonly blockMs: number
  /** Whether the block has fewer transactions than its limit. */
  readonly hasRoom: boolean
  readonly waiting: Waiting
  readonly isSealable: (slot: Slot) => boolean
}

/**
 * Finds a long-waiting transaction that the leader has left out of a block, although the block had
 * room or contained two transactions of another sender.
 */
export function findOmitted(shares: Iterable<Share>, terms: OmissionTerms): Slot | undefined {
  const { served, time, nowMs, blockMs } = terms
  const blockHadRoom = terms.hasRoom && (time?.usedMs ?? 0) < SHARE_BLOCK_FRACTION * blockMs
  if (!blockHadRoom && ![...served.values()].some(({ count }) => count > 1)) return undefined
  // Only transactions that had arrived by this time count as left out. The leader chose its
  // transactions and then executed them before proposing, which took about as long as the execution
  // on this node.
  const dueMs = time ? time.startedMs - time.usedMs - OLD_MS : nowMs - UNMEASURED_OLD_MS
  // Skips senders with slow transactions. Each node measures time for itself, so the leader may
  // rightly have made such a sender sit out although this node would not.
  const isDue = (share: Share): boolean =>
    share.restsUntilMs < dueMs && (time ? share.averageMs < 1 : share.servedMs < dueMs)
  const omittedOf = (sender: Share, share: Share): Slot | undefined => {
    if (served.has(blockHadRoom ? sender : share) || share.restsUntilMs >= dueMs || !isDue(sender))
      return undefined
    const { first } = sender.slots
    // Skips a transaction whose nonce the block has used, because the pool handles that case.
    if (first === NO_SLOT || terms.waiting.isNonceUsed(first)) return undefined
    return terms.waiting.arrivedMs(first) <= dueMs && terms.isSealable(first) ? first : undefined
  }
  let seen = 0
  for (const share of shares) {
    for (const sender of share.senders ?? [share]) {
      const omitted = omittedOf(sender, share)
      if (omitted !== undefined || ++seen === SEEN_MAX) return omitted
    }
  }
  return undefined
}

interface Tally {
  readonly countBlock: Recorder
  readonly countOmission: Recorder
  blocks: number
  omissions: number
}

export class LeaderTallies {
  readonly #parts: { readonly metrics: Metrics; readonly logger: Logger; readonly group: number }
  readonly #tallies = new Map<NodeId, Tally>()

  constructor(group: number, metrics: Metrics, logger: Logger) {
    this.#parts = { group, metrics, logger }
  }

  note(leader: NodeId, omitted: HashText | undefined): void {
    const tally = this.#tallies.get(leader) ?? this.#open(leader)
    if (tally.blocks++ % WARNING.blocks === 0) tally.omissions = 0
    tally.countBlock(1)
    tally.countOmission(omitted === undefined ? 0 : 1)
    if (omitted === undefined || ++tally.omissions !== WARNING.omissions) return
    this.#parts.logger.warn('A leader keeps omitting old transactions', { leader, hash: omitted })
  }

  #open(leader: NodeId): Tally {
    const labels = { group: this.#parts.group, leader: leader.slice(0, 8) }
    const counter = (name: string): Recorder =>
      recorderOf(this.#parts.metrics, { name, type: 'counter', labels })
    const countBlock = counter('bcos_leader_blocks_total')
    const countOmission = counter('bcos_leader_omissions_total')
    const tally = { countBlock, countOmission, blocks: 0, omissions: 0 }
    this.#tallies.set(leader, tally)
    return tally
  }
}
