import { Emitter } from '@bcos-ts/common/internal'
import { type Flow, LINK_FAULTS, type LinkFault } from './plan.ts'

/** 10 Mbit/s for all that a node sends, and a round trip of 50 ms. */
export const NARROW = { bytesPerMs: 1250, oneWayMs: 25 }
/** A busy uplink makes up for timers of this process that are late by up to so much. */
const CATCH_UP_MS = 20

/** What happens now to the bytes between nodes. */
export class LinkFaults {
  /** While it is true, all links are {@link NARROW}. */
  isNarrow = false
  /** For each node: when its uplink has sent all that it has taken. */
  readonly #uplinkFreeMs: number[] = []
  readonly #faults = new Map<string, LinkFault[]>()
  readonly #changes = new Emitter<undefined>()

  /** The worst of what is on. */
  of([from, to]: Flow): LinkFault | undefined {
    const on = this.#faults.get(`${from} ${to}`) ?? []
    return LINK_FAULTS.find((kind) => on.includes(kind))
  }

  begin(kind: LinkFault, flows: readonly Flow[]): void {
    for (const [from, to] of flows) {
      const key = `${from} ${to}`
      this.#faults.set(key, [...(this.#faults.get(key) ?? []), kind])
    }
    this.#changes.emit(undefined)
  }

  end(kind: LinkFault, flows: readonly Flow[]): void {
    for (const [from, to] of flows) {
      const on = this.#faults.get(`${from} ${to}`) ?? []
      const index = on.indexOf(kind)
      if (index !== -1) on.splice(index, 1)
    }
    this.#changes.emit(undefined)
  }

  /** Queues bytes on the narrow uplink of a node, which all its peers share. Returns the time at which they have left. */
  queue(from: number, bytes: number): number {
    const startMs = Math.max(this.#uplinkFreeMs[from] ?? 0, performance.now() - CATCH_UP_MS)
    return (this.#uplinkFreeMs[from] = startMs + bytes / NARROW.bytesPerMs)
  }

  onChange(listener: () => void): () => void {
    return this.#changes.on(listener)
  }
}
