/**
 * Divides a pool and the blocks of its leader among senders (protocol/shares). The pool tells what comes and goes. No
 * check of a proposal passes through here.
 * @module
 */
import { type Clock, type Logger, type Metrics, noMetrics } from '@bcos-ts/common'
import {
  type Address,
  type Block,
  type CryptoSuite,
  type HashText,
  type NodeId,
  type Transaction,
  TX_COUNT_LIMIT_DEFAULT,
} from '@bcos-ts/protocol'
import type { BlockStore, ImportResult, Standing } from '@bcos-ts/protocol/ports'
import { NO_SLOT, type Slot, SlotLinks } from '../../slots/slot-list.ts'
import { SHARE_FULL } from '../results.ts'
import type { Waiting } from '../waiting.ts'
import { Budget } from './budget.ts'
import { findOmitted, LeaderTallies } from './omissions.ts'
import { SHARE_DEFAULTS, type ShareOptions } from './options.ts'
import { Pauses } from './pauses.ts'
import { fitsShare, hasFew, type Room } from './room.ts'
import { type Share, Tier } from './share.ts'
import { type BlockRequest, fillInTurns } from './turns.ts'

/** A share whose first transaction has waited this long does not rest, so that rests let no transaction expire. */
const OVERDUE_MS = 15_000

export interface SharesParts {
  readonly groupId: number
  readonly suite: CryptoSuite
  readonly clock: Clock
  readonly logger: Logger
  readonly metrics?: Metrics | undefined
  readonly chain: Partial<Pick<BlockStore, 'membership' | 'systemConfig'>>
  readonly room: Room
  readonly waiting: Waiting
  readonly isSealable: (slot: Slot) => boolean
  readonly hasCppMembers: () => boolean
}

export interface Application {
  readonly sender: Address
  readonly bytes: number
  readonly standing: Standing
  readonly isOfClient: boolean
  /** The refusal of a pool that is full. */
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
  /** Shares that wait, the one that was served longest ago first. */
  readonly #voting = new Set<Share>()
  readonly #waiting = new Set<Share>()
  /** The share that {@link admit} has given each waiting transaction, and their order in it. */
  readonly #bySlot: (Share | undefined)[] = []
  readonly #links = new SlotLinks()
  readonly #pauses: Pauses
  readonly #leaders: LeaderTallies
  /** A header names its leader by the position in the list before its block. */
  #sealers: readonly NodeId[] | undefined

  constructor(options: Partial<ShareOptions>, parts: SharesParts) {
    const { groupId, metrics = noMetrics, logger, clock } = parts
    this.#options = { ...SHARE_DEFAULTS, ...options }
    this.#parts = parts
    this.#pauses = new Pauses(this.#options.pauseMs)
    this.#leaders = new LeaderTallies(groupId, metrics, logger)
    this.#sealers = parts.chain.membership?.().sealers
    this.budget = new Budget({
      options: this.#options,
      clock,
      logger,
      hasCppMembers: parts.hasCppMembers,
      shareOf: (one) => this.#shareOf(one),
    })
  }

  /** The sum of the least fees of what a sender has waiting. */
  feesOf(sender: Address): bigint {
    return this.#senders.find(sender)?.fees ?? 0n
  }

  /** What a peer sends during a pause was accepted before it, so it waits instead. */
  admit({ sender, bytes, standing, isOfClient, full, nowMs }: Application): Share | ImportResult {
    const { member, isVote } = standing
    if (isVote === true) {
      const voter = this.#voters.open(member ?? sender)
      if (hasFew(voter, bytes)) return voter
    }
    const refusal = full ?? (isOfClient ? this.#pauses.refusalOf(sender, nowMs) : undefined)
    if (refusal !== undefined) return refusal
    const share = isVote === true ? this.#voters.open(member ?? sender) : this.#senders.open(sender)
    if (share.count === 0 && isVote !== true)
      share.member = member === undefined ? undefined : this.#members.open(member)
    return fitsShare(share, bytes, this.#parts.room, this.#options.bytesMax) ? share : SHARE_FULL
  }

  add(slot: Slot, sender: Share, fee: bigint | undefined): void {
    const { waiting } = this.#parts
    this.#bySlot[slot] = sender
    this.#links.append(sender.slots, slot)
    if (fee !== undefined) sender.fees += fee
    for (let share: Share | undefined = sender; share !== undefined; share = share.member) {
      if (share.count++ === 0) this.#queueOf(share).add(share)
      share.bytes += waiting.size(slot)
      share.tier.noteActive(share, waiting.arrivedMs(slot))
    }
  }

  remove(slot: Slot, fee: bigint | undefined): void {
    const sender = this.#bySlot[slot]!
    this.#bySlot[slot] = undefined
    this.#links.remove(sender.slots, slot)
    if (fee !== undefined) sender.fees -= fee
    for (let share: Share | undefined = sender; share !== undefined; share = share.member) {
      if (--share.count === 0) this.#queueOf(share).delete(share)
      share.bytes -= this.#parts.waiting.size(slot)
    }
  }

  isOfMember(slot: Slot): boolean {
    return this.#bySlot[slot]?.member !== undefined
  }

  choose(request: BlockRequest): readonly Transaction[] {
    const { blockMs, transactionMs } = this.#options
    const nowMs = this.#parts.clock.nowMs()
    const fill = (hasTurn: (share: Share) => boolean): Transaction[] =>
      fillInTurns(this.#inOrder(), { ...request, blockMs, links: this.#links, nowMs, hasTurn })
    // A group that drops for time expects floods, so it stays idle for the next transactions of the other senders.
    if (transactionMs > 0)
      return fill((share) => nowMs >= share.heldUntilMs && !share.isResting(nowMs))
    const chosen = fill((share) => !share.isResting(nowMs) || this.#isOverdue(share, nowMs))
    return chosen.length > 0 ? chosen : fill(() => true)
  }

  #isOverdue(share: Share, nowMs: number): boolean {
    const [sender = share] = share.senders ?? []
    const { first } = sender.slots
    return first !== NO_SLOT && nowMs > this.#parts.waiting.arrivedMs(first) + OVERDUE_MS
  }

  /** `remove` takes the block's transactions out of the pool. It returns one whose nonce another account has used. */
  settle(block: Block, hash: Uint8Array, remove: () => HashText | undefined): void {
    const { clock, chain, waiting, isSealable } = this.#parts
    const bill = this.budget.charge(block, hash)
    const nowMs = clock.nowMs()
    const limit = Number(chain.systemConfig?.('tx_count_limit')?.value ?? TX_COUNT_LIMIT_DEFAULT)
    const hasPlaces = block.transactions.length < limit
    const { blockMs } = this.#options
    const terms = { ...bill, nowMs, blockMs, hasPlaces, waiting, isSealable }
    const slot = findOmitted(this.#inOrder(), terms)
    const omitted = slot === undefined ? undefined : waiting.transaction(slot).hashText
    const displaced = remove()
    for (const share of bill.served.keys()) {
      share.servedMs = nowMs
      const queue = this.#queueOf(share)
      if (queue.delete(share)) queue.add(share)
      else share.tier.release(share, nowMs)
    }
    const leader = this.#sealers?.[bill.leader ?? Number(block.header.sealer)]
    if (leader !== undefined) this.#leaders.note(leader, displaced ?? omitted)
    this.#sealers = chain.membership?.().sealers
  }

  /** For a waiting transaction that is dropped for work or time. Returns the end of the pause. */
  pause(transaction: Transaction, sender: Address): number {
    const share = this.#shareOf(transaction)
    const untilMs = this.#pauses.begin(sender, transaction.hashText, this.#parts.clock.nowMs())
    share.restsUntilMs = Math.max(share.restsUntilMs, untilMs)
    return untilMs
  }

  sweep(nowMs: number): void {
    for (const tier of [this.#senders, this.#members, this.#voters]) tier.sweep(nowMs)
  }

  *#inOrder(): Generator<Share> {
    yield* this.#voting
    yield* this.#waiting
  }

  #queueOf({ member, tier }: Share): Set<Share> {
    if (member !== undefined) return (member.senders ??= new Set())
    return tier === this.#voters ? this.#voting : this.#waiting
  }

  #shareOf(transaction: Transaction): Share {
    const { waiting, suite } = this.#parts
    const slot = waiting.slotOf(transaction)
    return slot === NO_SLOT
      ? this.#senders.open(transaction.sender(suite) ?? '')
      : this.#bySlot[slot]!
  }
}
