/**
 * Delays the verdict on a transaction that has called an address without a contract (protocol/shares §8). Another
 * transaction may be about to create that contract. So the caller waits until the transactions in flight are in blocks,
 * and this node has those blocks. An address may stay without a contract for ever, so each transaction waits only once.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import type { HeadCheck } from './head-check.ts'

/** Time in which a transaction that another node has accepted reaches the pool of a sealer. */
const GOSSIP_MS = 1000
/** Replaces `GOSSIP_MS` on a node that does not vote. Such a node never sees the creating transaction, so it waits for the block. */
const BLOCK_MS = 2000
/** Time limit for the pending transactions to leave the pool, because one may never get into a block. */
const PENDING_MS = 10_000

export interface ContractWaitHost {
  readonly clock: Clock
  readonly head: Pick<HeadCheck, 'ticket' | 'hasPassed'>
  readonly isVoting: () => boolean
  /** The transactions of the pool that other nodes may have. */
  readonly inFlight: () => HashText[]
  readonly isPending: (hash: HashText) => boolean
}

/** One wait, shared by all transactions that arrived before it began. A ticket of `HeadCheck` marks that moment. */
interface Wait {
  readonly ticket: number
  readonly gossipEndsMs: number
  earlier?: HashText[]
  /** The ticket of the final head check, taken when the earlier transactions have left the pool. */
  lastTicket?: number
}

export class ContractWait {
  readonly #host: ContractWaitHost
  #wait: Wait | undefined
  #ended = 0

  constructor(host: ContractWaitHost) {
    this.#host = host
  }

  /** Whether the transaction that arrived with this ticket must still wait. Starts a wait if none is running. */
  holds(ticket: number): boolean {
    if (ticket <= this.#ended) return false
    const { clock, head, isVoting } = this.#host
    this.#wait ??= {
      ticket: head.ticket(),
      gossipEndsMs: clock.nowMs() + (isVoting() ? GOSSIP_MS : BLOCK_MS),
    }
    return true
  }

  /** Ends the current wait if its conditions are met. Returns whether it has ended with this call. */
  advance(): boolean {
    const { clock, head, inFlight, isPending } = this.#host
    const wait = this.#wait
    if (wait === undefined || clock.nowMs() < wait.gossipEndsMs) return false
    if (clock.nowMs() < wait.gossipEndsMs + PENDING_MS) {
      const earlier = (wait.earlier ??= inFlight())
      while (earlier.length > 0 && !isPending(earlier.at(-1)!)) earlier.pop()
      if (earlier.length > 0) return false
    }
    if (!head.hasPassed((wait.lastTicket ??= head.ticket()))) return false
    this.#ended = wait.ticket
    this.#wait = undefined
    return true
  }
}
