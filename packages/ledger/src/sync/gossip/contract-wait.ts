/**
 * The wait of transactions that have found no contract at an address (protocol/shares §8). Another transaction may be
 * about to create it. So they wait until the transactions that are under way have their blocks, and this node has those.
 * An address may stay without a contract for ever, so each transaction waits only once.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import type { HeadCheck } from './head-check.ts'

/** Time in which a transaction that another node has accepted reaches the pool of a sealer. */
const GOSSIP_MS = 1000
/** Other nodes never see that transaction, so they allow time for its block. */
const BLOCK_MS = 2000
/** A pending transaction may never get a block. */
const PENDING_MS = 10_000

export interface ContractWaitHost {
  readonly clock: Clock
  readonly head: Pick<HeadCheck, 'ticket' | 'hasPassed'>
  readonly isVoting: () => boolean
  /** The transactions of the pool that other nodes may have. */
  readonly underWay: () => HashText[]
  readonly isPending: (hash: HashText) => boolean
}

/** One wait, for all tickets that were taken before it began. */
interface Wait {
  readonly ticket: number
  readonly gossipEndsMs: number
  earlier?: HashText[]
  /** Taken when the earlier transactions have left the pool. */
  lastTicket?: number
}

export class ContractWait {
  readonly #host: ContractWaitHost
  #wait: Wait | undefined
  #ended = 0

  constructor(host: ContractWaitHost) {
    this.#host = host
  }

  /** Whether the transaction with this ticket must still wait. The first question starts the wait. */
  holds(ticket: number): boolean {
    if (ticket <= this.#ended) return false
    const { clock, head, isVoting } = this.#host
    this.#wait ??= {
      ticket: head.ticket(),
      gossipEndsMs: clock.nowMs() + (isVoting() ? GOSSIP_MS : BLOCK_MS),
    }
    return true
  }

  /** Returns whether a wait has ended with this call. */
  advance(): boolean {
    const { clock, head, underWay, isPending } = this.#host
    const wait = this.#wait
    if (wait === undefined || clock.nowMs() < wait.gossipEndsMs) return false
    if (clock.nowMs() < wait.gossipEndsMs + PENDING_MS) {
      const earlier = (wait.earlier ??= underWay())
      while (earlier.length > 0 && !isPending(earlier.at(-1)!)) earlier.pop()
      if (earlier.length > 0) return false
    }
    if (!head.hasPassed((wait.lastTicket ??= head.ticket()))) return false
    this.#ended = wait.ticket
    this.#wait = undefined
    return true
  }
}
