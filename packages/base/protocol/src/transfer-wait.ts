import type { Clock } from '@bcos-ts/common'
import type { P2pNetwork } from './ports/network.ts'
import type { NodeId } from './primitives.ts'

/** The waiting time that a peer can save up. */
const CREDIT_MAX_MS = 30_000
/** A peer earns this share of the passing time as credit. */
const CREDIT_SHARE = 0.25
/** Two questions that are further apart belong to different waits. */
const SAME_WAIT_MS = 5000

interface Account {
  readonly creditMs: number
  readonly atMs: number
  readonly isWaiting: boolean
}

/**
 * Decides whether a node waits for a message that is still arriving, before it requests the same data from another
 * peer. A dishonest peer could send slowly for ever, so each has a credit of time. It lasts for 40 seconds at a stretch,
 * and for a quarter of a longer time.
 */
export class TransferWait {
  readonly #network: Pick<P2pNetwork, 'isReceiving'>
  readonly #clock: Clock
  readonly #accounts = new Map<NodeId, Account>()

  constructor(network: Pick<P2pNetwork, 'isReceiving'>, clock: Clock) {
    this.#network = network
    this.#clock = clock
  }

  /** Ask only while a request is due, and ask again within seconds. The time between two answers `true` is charged. */
  waitsFor(peer: NodeId): boolean {
    const isReceiving = this.#network.isReceiving(peer)
    const account = this.#accounts.get(peer)
    if (account === undefined && !isReceiving) return false
    const atMs = this.#clock.nowMs()
    const passedMs = atMs - (account?.atMs ?? atMs)
    const waitedMs = account?.isWaiting === true ? Math.min(passedMs, SAME_WAIT_MS) : 0
    const earnedMs = (account?.creditMs ?? CREDIT_MAX_MS) + CREDIT_SHARE * passedMs
    const creditMs = Math.min(earnedMs - waitedMs, CREDIT_MAX_MS)
    const isWaiting = isReceiving && creditMs > 0
    if (creditMs === CREDIT_MAX_MS && !isWaiting) this.#accounts.delete(peer)
    else this.#accounts.set(peer, { creditMs, atMs, isWaiting })
    return isWaiting
  }

  /** Charges every peer that is sending, not only the first. */
  waitsForAny(peers: Iterable<NodeId>): boolean {
    let isWaiting = false
    for (const peer of peers) if (this.waitsFor(peer)) isWaiting = true
    return isWaiting
  }
}
