/**
 * Divides the room of a pool, and the blocks that this node leads, fairly among senders (protocol/shares).
 *
 * Words of this folder:
 * - A *share* is the pool's record of one sender: its waiting transactions and the time that it has used.
 *   In a closed group each member has a share too, which adds up the shares of its accounts.
 * - A *voter* sends transactions that administer the group. These go into a separate share, which has the first turns.
 * - A share is *active* for five seconds after one of its transactions has arrived or was committed.
 * - *Work* is the executor's count of the effort of a transaction. Unlike time, it is the same on every machine.
 * - A *turn* is the chance of a share to add one transaction to a block.
 * - A *trial* is the execution of a block by its leader before it proposes that block.
 * - A share *rests* after it has used too much time. It then gets no turn while another share is active. By default it
 *   gets its turns back whenever nobody else has anything to seal.
 * - A share is *held* for a moment after a transaction has exceeded `transactionMs`. It then gets no turn, even if it is alone.
 * - A sender is *paused* after one of its transactions was dropped. Its clients can then submit nothing for some seconds.
 *
 * Invariants:
 * - Shares are local policy. They decide what this node accepts and proposes, and never whether it votes for a proposal.
 * - Each waiting transaction belongs to exactly one share of a sender or a voter, from `add` until `remove`.
 * - A share is in a queue of turns exactly while it has a waiting transaction.
 * - An accepted transaction is never pushed out of the pool by another share.
 * - With the default `transactionMs` of 0, time only changes the order: a leader with sealable transactions always chooses some.
 * @module
 */
import { assert, type Clock, type Logger, type Metrics, noMetrics } from '@bcos-ts/common'
import {
  type Address,
  type Block,
  type CryptoSuite,
  type HashText,
  type NodeId,
  type Transaction,
  TX_COUNT_LIMIT_DEFAULT,
} from '@bcos-ts/protocol/internal'
import type { BlockStore, ImportResult, SenderStanding } from '@bcos-ts/protocol/internal/ports'
import { NO_SLOT, type Slot, SlotLinks } from '../../slots/slot-list.ts'
import { SHARE_FULL } from '../results.ts'
import type { Waiting } from '../waiting.ts'
import { Budget } from './budget.ts'
import { findOmitted, LeaderTallies } from './omissions.ts'
import { SHARE_DEFAULTS, type ShareOptions } from './options.ts'
import { Pauses } from './pauses.ts'
import { fitsShare, fitsAllowance, type Room } from './room.ts'
import { type Share, Tier } from './share.ts'
import { type BlockRequest, fillInTurns } from './turns.ts'

/**
 * A sender that has used too much execution time is left out of blocks for a while. That ends once
 * its oldest transaction has waited this long, so that no transaction expires. Does not apply if
 * `transactionMs` is set.
 */
const OVERDUE_MS = 15_000
/**
 * After this node was behind or disconnected, its transactions get this long to reach the leaders.
 * Only then does it blame a leader for leaving one out of a block.
 */
const REJOIN_MS = 30_000

export interface SharesParts {
  readonly groupId: number
  readonly suite: CryptoSuite
  readonly clock: Clock
  readonly logger: Logger
  readonly metrics?: Metrics | undefined
  readonly chain: Pick<BlockStore, 'membership' | 'systemConfig'>
  readonly room: Room
  readonly waiting: Waiting
  readonly isSealable: (slot: Slot) => boolean
  readonly hasCppMembers: () => boolean
  readonly isBehind?: (() => boolean) | undefined
}

/** A transaction that asks for room in the pool. */
export interface AdmissionRequest {
  readonly sender: Address
  readonly bytes: number
  readonly standing: SenderStanding
  readonly isOfClient: boolean
  /** The refusal to answer with if the pool is full; `undefined` while it has room. */
  readonly full: ImportResult | undefined
  readonly nowMs: number
}

export class Shares {
  readonly budget: Budget
  readonly #options: ShareOptions
  readonly #parts: SharesParts
  readonly #senders = new Tier()
  readonly #members = new Tier()
  readonly #voters = new Tier()
  /**
   * The senders of administrative votes that have transactions waiting, in the order in which they
   * may add one to a block. The one that was served longest ago is first.
   */
  readonly #turnsOfVoters = new Set<Share>()
  /**
   * The member organisations, and the senders without one, that have transactions waiting, in the
   * order in which they may add one to a block.
   */
  readonly #turns = new Set<Share>()
  /** For each pool slot, the record of the sender that its waiting transaction is counted for. */
  readonly #bySlot: (Share | undefined)[] = []
  /** Links the waiting transactions of each sender in the order of their arrival. */
  readonly #links = new SlotLinks()
  readonly #pauses: Pauses
  readonly #leaders: LeaderTallies
  /** The sealers of the next block. A header names its leader by a position in this list. */
  #sealers: readonly NodeId[]
  #countsFromMs = -Infinity

  constructor(options: Partial<ShareOptions>, parts: SharesParts) {
    const { groupId, metrics = noMetrics, logger, clock } = parts
    this.#options = { ...SHARE_DEFAULTS, ...options }
    this.#parts = parts
    this.#pauses = new Pauses(this.#options.pauseMs)
    this.#leaders = new LeaderTallies(groupId, metrics, logger)
    this.#sealers = parts.chain.membership().sealers
    this.budget = new Budget({
      options: this.#options,
      clock,
      logger,
      hasCppMembers: parts.hasCppMembers,
      shareOf: (one) => this.#shareOf(one),
    })
  }

  /** The least amount that all waiting transactions of a sender will cost together. */
  feesOf(sender: Address): bigint {
    return this.#senders.find(sender)?.fees ?? 0n
  }

  /**
   * Returns the share (the sender's record) in which a new transaction is counted, or the reason to
   * refuse the transaction. A few administrative votes are accepted even by a full pool. A sender
   * that is paused after a dropped transaction is refused only if it submits to this node. A
   * transaction from a peer was accepted there before the pause began, so it is accepted here too,
   * and waits.
   */
  admit({
    sender,
    bytes,
    standing,
    isOfClient,
    full,
    nowMs,
  }: AdmissionRequest): Share | ImportResult {
    const { member, isVote } = standing
    if (isVote === true) {
      const voter = this.#voters.open(member ?? sender)
      if (fitsAllowance(voter, bytes)) return voter
    }
    const refusal = full ?? (isOfClient ? this.#pauses.refusalOf(sender, nowMs) : undefined)
    if (refusal !== undefined) return refusal
    const share = isVote === true ? this.#voters.open(member ?? sender) : this.#senders.open(sender)
    if (share.count === 0 && isVote !== true)
      share.member = member === undefined ? undefined : this.#members.open(member)
    return fitsShare(share, bytes, this.#parts.room, this.#options.bytesMax) ? share : SHARE_FULL
  }

  add(slot: Slot, own: Share, fee: bigint | undefined): void {
    const { waiting } = this.#parts
    assert(this.#bySlot[slot] === undefined, 'a waiting transaction has only one share')
    this.#bySlot[slot] = own
    this.#links.append(own.slots, slot)
    if (fee !== undefined) own.fees += fee
    for (let share: Share | undefined = own; share !== undefined; share = share.member) {
      if (share.count++ === 0) this.#queueOf(share).add(share)
      share.bytes += waiting.size(slot)
      share.tier.noteActive(share, waiting.arrivedMs(slot))
    }
  }

  remove(slot: Slot, fee: bigint | undefined): void {
    const own = this.#bySlot[slot]
    assert(own !== undefined && own.count > 0, 'a waiting transaction is counted in a share')
    this.#bySlot[slot] = undefined
    this.#links.remove(own.slots, slot)
    if (fee !== undefined) own.fees -= fee
    for (let share: Share | undefined = own; share !== undefined; share = share.member) {
      if (--share.count === 0) this.#queueOf(share).delete(share)
      share.bytes -= this.#parts.waiting.size(slot)
    }
  }

  isOfMember(slot: Slot): boolean {
    return this.#bySlot[slot]?.member !== undefined
  }

  /**
   * Whether {@link choose} leaves a transaction out even if no other one waits, because its sender
   * has used too much execution time.
   */
  isHeldBack(slot: Slot, nowMs: number): boolean {
    if (this.#options.transactionMs === 0) return false
    const share = this.#bySlot[slot]!
    return isHeldOrResting(share, nowMs) || isHeldOrResting(share.member ?? share, nowMs)
  }

  /** Chooses the transactions of the next block that this node leads. They stay in the pool. */
  choose(request: BlockRequest): readonly Transaction[] {
    const { blockMs, transactionMs } = this.#options
    const nowMs = this.#parts.clock.nowMs()
    const fill = (hasTurn: (share: Share) => boolean): Transaction[] =>
      fillInTurns(this.#inOrder(), { ...request, blockMs, links: this.#links, nowMs, hasTurn })
    // A group that sets a time limit for transactions expects floods of slow ones. Its leader
    // proposes nothing of a sender that has used too much time, even if no other transaction waits.
    // That keeps the leader free for the next honest transaction.
    if (transactionMs > 0) return fill((share) => !isHeldOrResting(share, nowMs))
    const chosen = fill((share) => !share.isResting(nowMs) || this.#isOverdue(share, nowMs))
    // If no other sender has anything to seal, those that have used too much time may fill the
    // block after all.
    return chosen.length > 0 ? chosen : fill(() => true)
  }

  #isOverdue(share: Share, nowMs: number): boolean {
    const [sender = share] = share.senders ?? []
    const { first } = sender.slots
    return first !== NO_SLOT && nowMs > this.#parts.waiting.arrivedMs(first) + OVERDUE_MS
  }

  /**
   * Call this after a commit. Charges the block's execution time to its senders, moves them to the
   * end of their queues, and records whether the leader has left out an old transaction. `remove`
   * takes the block's transactions out of the pool. It returns the hash of a waiting transaction
   * whose nonce the block has used for another account, which also counts as left out.
   */
  settle(block: Block, hash: Uint8Array, remove: () => HashText | undefined): void {
    const { clock, chain, waiting, isSealable } = this.#parts
    const bill = this.budget.charge(block, hash)
    const nowMs = clock.nowMs()
    const limit = Number(chain.systemConfig('tx_count_limit')?.value ?? TX_COUNT_LIMIT_DEFAULT)
    const hasRoom = block.transactions.length < limit
    const { blockMs } = this.#options
    const terms = { ...bill, nowMs, blockMs, hasRoom, waiting, isSealable }
    const slot = findOmitted(this.#inOrder(), terms)
    const omitted = slot === undefined ? undefined : waiting.transaction(slot).hashText
    const displaced = remove()
    for (const share of bill.served.keys()) {
      share.servedMs = nowMs
      const queue = this.#queueOf(share)
      if (queue.delete(share)) queue.add(share)
      else share.tier.forgetIfIdle(share, nowMs)
    }
    const leader = this.#sealers[bill.leader ?? Number(block.header.sealer)]
    this.#noteBehind(nowMs)
    const counted = nowMs < this.#countsFromMs ? undefined : (displaced ?? omitted)
    if (leader !== undefined) this.#leaders.note(leader, counted)
    this.#sealers = chain.membership().sealers
  }

  /**
   * Blocks new submissions of a sender for a while, because its transaction is dropped as too
   * expensive or too slow. Returns the time at which this pause ends.
   */
  pause(transaction: Transaction, sender: Address): number {
    const share = this.#shareOf(transaction)
    const untilMs = this.#pauses.begin(sender, transaction.hashText, this.#parts.clock.nowMs())
    share.restsUntilMs = Math.max(share.restsUntilMs, untilMs)
    return untilMs
  }

  sweep(nowMs: number): void {
    for (const tier of [this.#senders, this.#members, this.#voters]) tier.sweep(nowMs)
    this.#noteBehind(nowMs)
  }

  #noteBehind(nowMs: number): void {
    if (this.#parts.isBehind?.() === true) this.#countsFromMs = nowMs + REJOIN_MS
  }

  *#inOrder(): Generator<Share> {
    yield* this.#turnsOfVoters
    yield* this.#turns
  }

  /**
   * The queue in which a sender or member waits for its turn to add a transaction to a block. The
   * accounts of a member organisation wait in that member's own queue.
   */
  #queueOf({ member, tier }: Share): Set<Share> {
    if (member !== undefined) return (member.senders ??= new Set())
    return tier === this.#voters ? this.#turnsOfVoters : this.#turns
  }

  /**
   * The record of the sender that is charged for a transaction's execution time. For a transaction
   * that was never in this pool, the record is looked up or created by the sender's address.
   */
  #shareOf(transaction: Transaction): Share {
    const { waiting, suite } = this.#parts
    const slot = waiting.slotOf(transaction)
    return slot === NO_SLOT
      ? this.#senders.open(transaction.sender(suite) ?? '')
      : this.#bySlot[slot]!
  }
}

function isHeldOrResting(share: Share, nowMs: number): boolean {
  return nowMs < share.heldUntilMs || share.isResting(nowMs)
}
