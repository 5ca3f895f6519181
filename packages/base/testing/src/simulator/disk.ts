import type { Prng } from './prng.ts'
import type { World } from './world.ts'

interface Pending {
  readonly name: string
  readonly bytes: Uint8Array
  readonly resolve: () => void
  isGone: boolean
}

/** How slow a simulated disk is. */
export interface DiskOptions {
  /** Time until a write is durable. */
  readonly latencyMs: { readonly min: number; readonly max: number }
}

const FAST: DiskOptions = { latencyMs: { min: 0.5, max: 8 } }

/**
 * The disk of a node that can lose power. A durable record replaces the one with the same name, in the order of
 * writing. After a crash each unfinished write is missing, complete, or partial next to the previous record.
 */
export class SimulatedDisk {
  readonly #world: World
  readonly #prng: Prng
  readonly #options: DiskOptions
  readonly #durable = new Map<string, Uint8Array>()
  readonly #torn = new Map<string, Uint8Array>()
  /** Number of writes that a crash interrupted. */
  readonly tally: { undone: number; torn: number } = { undone: 0, torn: 0 }
  #pending: Pending[] = []
  #freeAtMs = 0
  #extraMs = 0
  #failure: Error | undefined

  constructor(world: World, prng: Prng, options: DiskOptions = FAST) {
    this.#world = world
    this.#prng = prng
    this.#options = options
  }

  /** Durable when it resolves. */
  async write(name: string, bytes: Uint8Array): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure
    const { min, max } = this.#options.latencyMs
    const tookMs = this.#extraMs + this.#prng.between(min, max)
    const atMs = Math.max(this.#freeAtMs, this.#world.nowMs()) + tookMs
    this.#freeAtMs = atMs
    await new Promise<void>((resolve) => {
      const pending = { name, bytes: bytes.slice(), resolve, isGone: false }
      this.#pending.push(pending)
      this.#world.after(atMs - this.#world.nowMs(), () => this.#finish(pending))
    })
  }

  #finish(pending: Pending): void {
    if (pending.isGone) return
    this.#pending = this.#pending.filter((one) => one !== pending)
    this.#durable.set(pending.name, pending.bytes)
    this.#torn.delete(pending.name)
    pending.resolve()
  }

  /** Readable data of a name: the durable record, and remains of a newer one after a crash. */
  read(name: string): readonly Uint8Array[] {
    const found = [this.#durable.get(name), this.#torn.get(name)]
    return found.filter((bytes) => bytes !== undefined)
  }

  /** The durable record. */
  durable(name: string): Uint8Array | undefined {
    return this.#durable.get(name)
  }

  /** Simulates a power failure: unfinished writes end in a random state and never resolve. */
  crash(): void {
    for (const pending of this.#pending) {
      pending.isGone = true
      const fate = this.#prng.below(3)
      if (fate === 1) this.#durable.set(pending.name, pending.bytes)
      if (fate === 2) {
        this.tally.torn++
        this.#torn.set(pending.name, this.#tear(pending.bytes))
      } else if (fate === 0) this.tally.undone++
      // The disk writes in order, so nothing after an unfinished write was started.
      if (fate !== 1) break
    }
    for (const pending of this.#pending) pending.isGone = true
    this.#pending = []
    this.#freeAtMs = 0
  }

  #tear(bytes: Uint8Array): Uint8Array {
    const torn = bytes.slice(0, this.#prng.below(bytes.length + 1))
    if (torn.length === bytes.length && torn.length > 0) torn[torn.length - 1] = ~(torn.at(-1) ?? 0)
    return torn
  }

  /** No write that starts from now on ends within this time. */
  stall(forMs: number): void {
    this.#freeAtMs = Math.max(this.#freeAtMs, this.#world.nowMs() + forMs)
  }

  /** Each write that starts from now on takes this much longer; 0 repairs the disk. */
  slowDown(byMs: number): void {
    this.#extraMs = byMs
  }

  /** Lets every write fail with this error, as on a full disk; `undefined` repairs the disk. */
  failWith(error: Error | undefined): void {
    this.#failure = error
  }
}
