import { isBcosError, type Logger, type Timers } from '@bcos-ts/common'
import { inBackground } from '@bcos-ts/common/internal'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { SyncPacket } from '../packet.ts'
import type { SnapshotSource } from './draft.ts'

/** Pause when the outgoing bandwidth is used up. */
const NO_PERMIT_PAUSE_MS = 200
/** An answer is dropped after this many pauses for bandwidth, because the peer has asked another node by then. */
const PAUSES_MAX = 90

export interface SnapshotServerComponents {
  readonly source: SnapshotSource
  readonly timers: Timers
  readonly logger: Logger
  readonly send: (to: NodeId, packet: SyncPacket) => void
  readonly mayServe: (bytes: number) => boolean
}

/** Sends offers and pieces of snapshots to new members, one piece at a time for each. */
export class SnapshotServer {
  readonly #components: SnapshotServerComponents
  readonly #waiting = new Map<NodeId, HashText>()
  #isStopped = false

  constructor(components: SnapshotServerComponents) {
    this.#components = components
  }

  stop(): void {
    this.#isStopped = true
  }

  forget(peer: NodeId): void {
    this.#waiting.delete(peer)
  }

  offer(to: NodeId): void {
    const { source, send } = this.#components
    send(to, { type: 'snapshots', points: source.points() })
  }

  /** Sends a requested piece to a peer. A new request of that peer replaces one that is still waiting. */
  async request(peer: NodeId, hash: HashText): Promise<void> {
    const isBusy = this.#waiting.has(peer)
    this.#waiting.set(peer, hash)
    if (isBusy) return
    try {
      const wanted = (): HashText | undefined => this.#waiting.get(peer)
      for (let next = wanted(); next !== undefined; next = wanted()) {
        await inBackground(this.#components.timers, this.#serve(peer, next))
        if (wanted() === next) break
      }
    } finally {
      this.#waiting.delete(peer)
    }
  }

  async #serve(peer: NodeId, hash: HashText): Promise<void> {
    const { source, logger, timers, mayServe, send } = this.#components
    let bytes: Uint8Array | undefined
    try {
      bytes = await source.piece(hash)
    } catch (error) {
      if (!isBcosError(error)) throw error
      logger.error('Requested piece of a snapshot cannot be read', { reason: error.message })
    }
    const piece = bytes ?? new Uint8Array()
    for (let pauses = 0; !mayServe(piece.length); pauses++) {
      if (pauses === PAUSES_MAX) return
      await new Promise<void>((resolve) => timers.after(NO_PERMIT_PAUSE_MS, resolve))
    }
    const isWanted = !this.#isStopped && this.#waiting.get(peer) === hash
    if (isWanted) send(peer, { type: 'piece', hash, bytes: piece })
  }
}
