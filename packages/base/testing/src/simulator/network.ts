import type { Prng } from './prng.ts'
import type { Site } from './site.ts'
import { Uplink } from './uplink.ts'
import type { World } from './world.ts'

/** What the simulated network does to each message. Probabilities are from 0 to 1. */
export interface LinkFaults {
  readonly delayMs: { readonly min: number; readonly max: number }
  readonly lossProbability: number
  readonly duplicateProbability: number
}

/** Delays of 1 to 15 ms, without loss or duplicates. */
export const HEALTHY_LINKS: LinkFaults = {
  delayMs: { min: 1, max: 15 },
  lossProbability: 0,
  duplicateProbability: 0,
}

/** Keeps two messages in their order in spite of rounding. */
const ORDER_STEP_MS = 0.001
/** A shorter message arrives at once, as far as its receiver can tell. */
const LONG_TRANSFER_MS = 50

/** Receives a message with the index of the machine that sent it. */
export type Delivery<TMessage> = (message: TMessage, from: number) => void

/** A message, for traces and checkers. */
export interface Sent<TMessage> {
  readonly from: number
  readonly to: number
  readonly message: TMessage
}

/** The links of a site, and the size of a message on them. */
export interface Links<TMessage> extends Pick<Site, 'bytesPerMs' | 'delayMs'> {
  bytesOf(message: TMessage): number
}

/**
 * A network that delays, loses, duplicates and reorders messages, and that can be partitioned. Nodes are numbers.
 * Messages to a crashed node are lost, even when it restarts before they arrive. With `Links`, messages
 * also wait for the uplink of their sender, and keep their order as long as the links are healthy.
 */
export class SimulatedNetwork<TMessage> {
  readonly #world: World
  readonly #prng: Prng
  readonly #nodes = new Map<number, Delivery<TMessage>>()
  readonly #watchers: ((sent: Sent<TMessage>) => void)[] = []
  /** Number of messages that faults affected. */
  readonly tally: { lost: number; doubled: number } = { lost: 0, doubled: 0 }
  #faults: LinkFaults = HEALTHY_LINKS
  #isCut: (from: number, to: number) => boolean = () => false
  readonly #unlinked = new Set<string>()
  #isDropped: (sent: Sent<TMessage>) => boolean = () => false
  #heldMs: (sent: Sent<TMessage>) => number = () => 0

  readonly #links: Links<TMessage> | undefined
  readonly #uplinks: readonly Uplink[]
  /** The time at which the last message of each connection arrives. */
  readonly #arrivalsMs = new Map<number, number>()
  /** The same for the last message that has taken long to send. */
  readonly #tailsMs = new Map<number, number>()

  constructor(world: World, prng: Prng, links?: Links<TMessage>) {
    this.#world = world
    this.#prng = prng
    this.#links = links
    this.#uplinks = links?.bytesPerMs.map((rate) => new Uplink(world, rate)) ?? []
  }

  attach(node: number, deliver: Delivery<TMessage>): void {
    this.#nodes.set(node, deliver)
  }

  detach(node: number): void {
    this.#nodes.delete(node)
    for (const [from, uplink] of this.#uplinks.entries())
      uplink.close((to) => from === node || to === node)
  }

  setFaults(faults: LinkFaults): void {
    this.#faults = faults
  }

  /** Links for which `isCut` returns true carry nothing until the next call. */
  partition(isCut: (from: number, to: number) => boolean): void {
    this.#isCut = isCut
    for (const [from, uplink] of this.#uplinks.entries()) uplink.close((to) => isCut(from, to))
  }

  /** Messages for which `isDropped` returns true are lost until the next call. For targeted faults. */
  drop(isDropped: (sent: Sent<TMessage>) => boolean): void {
    this.#isDropped = isDropped
  }

  /** Until the next call, each message waits for this time before it leaves. Later messages may overtake it. */
  hold(heldMs: (sent: Sent<TMessage>) => number): void {
    this.#heldMs = heldMs
  }

  /** Two nodes that are never connected, as in a network without a full mesh. */
  unlink(one: number, other: number): void {
    this.#unlinked.add(`${one} ${other}`).add(`${other} ${one}`)
  }

  /** Removes all partitions. Losses and delays continue. */
  heal(): void {
    this.#isCut = () => false
  }

  isConnected(from: number, to: number): boolean {
    return this.#nodes.has(to) && this.#isLinked(from, to)
  }

  /** Whether a part of a message has arrived, and the rest has not. */
  isArriving(from: number, to: number): boolean {
    const nowMs = this.#world.nowMs()
    const startMs = (this.#uplinks[from]?.busySinceMs(to) ?? Infinity) + this.#delayMs(from, to)
    return startMs <= nowMs || nowMs < (this.#tailsMs.get(this.#connection(from, to)) ?? 0)
  }

  #delayMs(from: number, to: number): number {
    return (this.#links?.delayMs[from] ?? 0) + (this.#links?.delayMs[to] ?? 0)
  }

  #connection(from: number, to: number): number {
    return from * this.#uplinks.length + to
  }

  #isLinked(from: number, to: number): boolean {
    const isUnlinked = this.#unlinked.size > 0 && this.#unlinked.has(`${from} ${to}`)
    return !isUnlinked && !this.#isCut(from, to)
  }

  /** Sees everything that is sent, lost or not. */
  watch(watcher: (sent: Sent<TMessage>) => void): void {
    this.#watchers.push(watcher)
  }

  send(from: number, to: number, message: TMessage): void {
    for (const watcher of this.#watchers) watcher({ from, to, message })
    const heldMs = this.#heldMs({ from, to, message })
    if (heldMs === 0) this.#leave(from, to, message)
    else this.#world.after(heldMs, () => this.#leave(from, to, message))
  }

  #leave(from: number, to: number, message: TMessage): void {
    const { delayMs, lossProbability, duplicateProbability } = this.#faults
    // Chance is drawn before the cut is looked at, so that healing a link moves no later draw.
    const isLost = this.#prng.chance(lossProbability) || this.#isDropped({ from, to, message })
    const copies = this.#prng.chance(duplicateProbability) ? 2 : 1
    if (isLost) this.tally.lost++
    else if (copies > 1) this.tally.doubled++
    const receiver = this.#nodes.get(to)
    for (let i = 0; i < copies; i++) {
      const delay = this.#prng.between(delayMs.min, delayMs.max)
      if (isLost || receiver === undefined || !this.#isLinked(from, to)) continue
      this.#transfer({ from, to, message }, delay, () => {
        if (this.#nodes.get(to) === receiver) receiver(message, from)
      })
    }
  }

  #transfer({ from, to, message }: Sent<TMessage>, jitterMs: number, arrive: () => void): void {
    const links = this.#links
    const uplink = this.#uplinks[from]
    if (links === undefined || uplink === undefined) return void this.#world.after(jitterMs, arrive)
    const isOrdered = this.#faults === HEALTHY_LINKS
    const connection = this.#connection(from, to)
    uplink.send(to, links.bytesOf(message), () => {
      const nowMs = this.#world.nowMs()
      let atMs = nowMs + jitterMs + this.#delayMs(from, to)
      if (isOrdered) {
        atMs = Math.max(atMs, (this.#arrivalsMs.get(connection) ?? 0) + ORDER_STEP_MS)
        this.#arrivalsMs.set(connection, atMs)
      }
      if (nowMs - uplink.busySinceMs(to) > LONG_TRANSFER_MS) this.#tailsMs.set(connection, atMs)
      this.#world.after(atMs - nowMs, arrive)
    })
  }
}
