import type { Timers } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'

const RETRY_MS = 250
/** Announcements are optional, and are repeated. Further ones of a peer are dropped. */
const PEER_HASHES_MAX = 10_000

export interface DeferredMentionsHost {
  readonly timers: Timers
  /** Whether a message of a member is still arriving. */
  readonly isWaiting: () => boolean
  readonly handle: (from: NodeId, hashes: readonly HashText[]) => void
}

/**
 * Holds announcements back while a message is still arriving, because it probably has the announced transactions. On a
 * narrow link, each request would bring them once more.
 */
export class DeferredMentions {
  readonly #host: DeferredMentionsHost
  readonly #deferred = new Map<NodeId, Set<HashText>>()
  #cancel: (() => void) | undefined

  constructor(host: DeferredMentionsHost) {
    this.#host = host
  }

  add(from: NodeId, hashes: readonly HashText[]): void {
    if (hashes.length === 0) return
    if (this.#cancel === undefined && !this.#host.isWaiting())
      return this.#host.handle(from, hashes)
    const deferred = this.#deferred.get(from) ?? new Set()
    for (const hash of hashes) if (deferred.size < PEER_HASHES_MAX) deferred.add(hash)
    this.#deferred.set(from, deferred)
    this.#retryLater()
  }

  stop(): void {
    this.#cancel?.()
    this.#cancel = undefined
    this.#deferred.clear()
  }

  #retryLater(): void {
    this.#cancel ??= this.#host.timers.after(RETRY_MS, () => {
      this.#cancel = undefined
      if (this.#host.isWaiting()) return this.#retryLater()
      for (const [from, hashes] of this.#deferred) this.#host.handle(from, [...hashes])
      this.#deferred.clear()
    })
  }
}
