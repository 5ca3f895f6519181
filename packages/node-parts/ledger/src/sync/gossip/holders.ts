/**
 * Finds out which nodes have a transaction. A peer answers a request for transactions with those in its pool, so an
 * answer proves that it has them. Nodes of 2.x support the same request.
 * @module
 */
import type { Timers } from '@bcos-ts/common'
import type { HashText, NodeId, Transaction } from '@bcos-ts/protocol'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import { type GroupView, shuffled } from '../group-view.ts'

/**
 * Time that peers get to receive and check a transaction before this node asks whether they have
 * it.
 */
const FIRST_MS = 25
const AGAIN_MS = 75

export interface HoldersHost {
  readonly timers: Timers
  readonly view: () => GroupView
  readonly seed: () => number
  readonly request: (to: NodeId, hashes: readonly HashText[]) => void
}

interface Wanted {
  readonly holders: Set<NodeId>
  readonly waiting: Set<(isHeld: boolean) => void>
}

export class Holders {
  readonly #host: HoldersHost
  readonly #wanted = new Map<HashText, Wanted>()
  #cancelRound: (() => void) | undefined

  constructor(host: HoldersHost) {
    this.#host = host
  }

  /** Resolves with `true` when enough sealers have the transaction, and with `false` if the time limit passes first. */
  wait(hash: HashText, timeoutMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const wanted = this.#wanted.get(hash) ?? { holders: new Set(), waiting: new Set() }
      this.#wanted.set(hash, wanted)
      const settle = (isHeld: boolean): void => {
        cancel()
        wanted.waiting.delete(settle)
        if (wanted.waiting.size === 0) this.#wanted.delete(hash)
        resolve(isHeld)
      }
      const cancel = this.#host.timers.after(timeoutMs, () => settle(false))
      wanted.waiting.add(settle)
      this.#judge(wanted)
      this.#schedule(FIRST_MS)
    })
  }

  /** Records that a peer has these transactions in its pool. */
  note(from: NodeId, hashes: Iterable<HashText>): void {
    if (this.#wanted.size === 0) return
    for (const hash of hashes) {
      const wanted = this.#wanted.get(hash)
      if (wanted === undefined) continue
      wanted.holders.add(from)
      this.#judge(wanted)
    }
  }

  /** Ends the waits for these transactions with success, because a block has committed them. */
  committed(transactions: readonly Transaction[]): void {
    if (this.#wanted.size === 0) return
    for (const { hashText } of transactions) settleAll(this.#wanted.get(hashText), true)
  }

  stop(): void {
    this.#cancelRound?.()
    for (const wanted of this.#wanted.values()) settleAll(wanted, false)
  }

  #judge(wanted: Wanted): void {
    if (this.#missing(wanted) <= 0) settleAll(wanted, true)
  }

  /** How many more sealers must have the transaction. */
  #missing({ holders }: Wanted): number {
    const { consensusNodes, self } = this.#host.view()
    const held = consensusNodes.filter((id) => id === self || holders.has(id)).length
    return holdersNeeded(consensusNodes.length) - held
  }

  #schedule(delayMs: number): void {
    this.#cancelRound ??= this.#host.timers.after(delayMs, () => {
      this.#cancelRound = undefined
      this.#ask()
      if (this.#wanted.size > 0) this.#schedule(AGAIN_MS)
    })
  }

  /** Requests each awaited transaction from as many random sealers as are still needed. An answer shows that a sealer has it. */
  #ask(): void {
    const { consensusNodes, connected } = this.#host.view()
    const peers = shuffled(
      consensusNodes.filter((id) => connected.has(id)),
      this.#host.seed(),
    )
    const requests = new Map<NodeId, HashText[]>()
    for (const [hash, wanted] of this.#wanted) {
      const candidates = peers.filter((id) => !wanted.holders.has(id))
      for (const id of candidates.slice(0, this.#missing(wanted))) {
        const hashes = requests.get(id) ?? []
        hashes.push(hash)
        requests.set(id, hashes)
      }
    }
    for (const [id, hashes] of requests) this.#host.request(id, hashes)
  }
}

/**
 * How many sealers must have a transaction: one more than can be faulty. At least two if possible, because the node
 * that received the transaction may fail.
 */
function holdersNeeded(sealers: number): number {
  return Math.min(sealers, Math.max(2, maxFaulty(sealers) + 1))
}

function settleAll(wanted: Wanted | undefined, isHeld: boolean): void {
  for (const settle of Array.from(wanted?.waiting ?? [])) settle(isHeld)
}
