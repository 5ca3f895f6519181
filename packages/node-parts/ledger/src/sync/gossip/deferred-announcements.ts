import type { Timers } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'

const RETRY_MS = 250
/** Maximum number of deferred hashes per peer. Dropping the rest is safe, because peers repeat their announcements. */
const PEER_HASHES_MAX = 10_000

export interface DeferredAnnouncementsHost {
  readonly timers: Timers
  /** Whether a message of a member is still arriving. */
  readonly isWaiting: () => boolean
  readonly handle: (from: NodeId, hashes: readonly HashText[]) => void
}

/**
 * Defers announcements of transaction hashes while a member's message is still arriving, because that message probably
 * contains the transactions. Requesting them would send them a second time over a slow link.
 */
export class DeferredAnnouncements {
  readonly #host: DeferredAnnouncementsHost
  readonly #deferred = new Map<NodeId, Set<HashText>>()
  #cancel: (() => void) | undefined

  constructor(host: DeferredAnnouncementsHost) {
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
