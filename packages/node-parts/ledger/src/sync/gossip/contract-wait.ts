/**
 * Makes a transaction wait if its test execution has called an address without a contract
 * (protocol/shares §8). Another transaction may be about to create that contract, which could
 * change whether the call is safe. So the transaction waits until those that are already on their
 * way are in blocks, and this node has those blocks. An address may stay without a contract for
 * ever, so each transaction waits only once.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import type { HeadCheck } from './head-check.ts'

/** Time in which a transaction that another node has accepted reaches the pool of a sealer. */
const GOSSIP_MS = 1000
/**
 * Replaces `GOSSIP_MS` on a node that does not vote. Such a node does not receive the transaction
 * that creates the missing contract, so it must wait for the block.
 */
const BLOCK_MS = 2000
/**
 * Maximum time to wait for the pool's earlier transactions to be committed. The limit is needed
 * because one of them may never get into a block.
 */
const PENDING_MS = 10_000

export interface ContractWaitHost {
  readonly clock: Clock
  readonly head: Pick<HeadCheck, 'ticket' | 'hasPassed'>
  readonly isVoting: () => boolean
  /** The transactions of the pool that other nodes may have. */
  readonly inFlight: () => HashText[]
  readonly isPending: (hash: HashText) => boolean
}

/**
 * One wait for missing contracts to be created, shared by all transactions that arrived before it
 * began. `ticket` marks that moment, as a number from `HeadCheck.ticket`.
 */
interface Wait {
  readonly ticket: number
  readonly gossipEndsMs: number
  earlier?: HashText[]
  /**
   * Marks the moment at which the earlier transactions had left the pool. The wait ends when this
   * node has all blocks that existed then.
   */
  lastTicket?: number
}

export class ContractWait {
  readonly #host: ContractWaitHost
  #wait: Wait | undefined
  #ended = 0

  constructor(host: ContractWaitHost) {
    this.#host = host
  }

  /**
   * Whether a transaction must still wait for a missing contract to be created. `ticket` marks its
   * arrival, as a number from `HeadCheck.ticket`. Starts a wait if none is running.
   */
  holds(ticket: number): boolean {
    if (ticket <= this.#ended) return false
    const { clock, head, isVoting } = this.#host
    this.#wait ??= {
      ticket: head.ticket(),
      gossipEndsMs: clock.nowMs() + (isVoting() ? GOSSIP_MS : BLOCK_MS),
    }
    return true
  }

  /**
   * Ends the current wait for missing contracts once the earlier transactions have left the pool
   * and this node has their blocks. Returns whether the wait has ended with this call.
   */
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
