/**
 * The part of an issuer's service that ends the transfers of its links, without an order of a person.
 * @module
 */
import { every, messageOf } from '@bcos-ts/common'
import type { Connection } from '../business/connection.ts'
import { lineOf } from '../business/successors.ts'
import { fail } from '../errors.ts'
import { LINK_ACCOUNT } from '../host.ts'
import { type ClearingParts, LinkClearing } from './link-clearing.ts'
import { linksOf } from './links.ts'
import { findPart } from './status.ts'

const LOOK_MS = 250
/** Without a block or an order, links and groups are read this often. */
const IDLE_MS = 10_000
const RETRY_MS = 2000

/** When a group or a link is looked at. */
interface Schedule {
  dueMs: number
  running?: Promise<void> | undefined
}

interface WatchedGroup extends Schedule {
  /** When its links are searched again. */
  searchMs: number
  readonly links: Map<string, Schedule & { readonly clearing: LinkClearing }>
}

export class Clearing {
  readonly #connection: Connection
  readonly #parts: ClearingParts
  readonly #groups = new Map<number, WatchedGroup>()
  readonly #survey: Schedule = { dueMs: 0 }
  readonly #cancel: () => void
  #awakeUntilMs = -Infinity
  #isStopped = false

  /** It begins at once. */
  constructor(connection: Connection, parts: ClearingParts) {
    this.#connection = connection
    this.#parts = parts
    this.#cancel = every(connection.timers, LOOK_MS, () => this.#look())
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel()
  }

  /** Call it when a link may be new. The index shows it a moment later, so the search is repeated for some time. */
  wake(): void {
    this.#awakeUntilMs = this.#connection.clock.nowMs() + IDLE_MS
    for (const schedule of [this.#survey, ...this.#groups.values()]) schedule.dueMs = 0
  }

  get #isAwake(): boolean {
    return this.#connection.clock.nowMs() < this.#awakeUntilMs
  }

  problemOf(group: number, transfer: string): string | undefined {
    const links = [...(this.#groups.get(group)?.links.values() ?? [])]
    return links.map(({ clearing }) => clearing.problemOf(transfer)).find(Boolean)
  }

  /** Throws `SERVICE_REFUSED` unless people must decide on this transfer. */
  async handOver(group: number, transfer: string): Promise<void> {
    const { link, part } = await findPart(await this.#parts.contextOf(group), transfer)
    if (!link.asset.issuer.isOwn || part.role !== 'order')
      fail('SERVICE_REFUSED', 'only its issuer ends a transfer, in the group of its payer')
    const watched = this.#watch(group)
    await watched.running
    this.wake()
    await this.#readGroup(group, watched)
    await watched.links.get(link.address)?.clearing.handOver(transfer)
  }

  #look(): void {
    this.#run(this.#survey, this.#isAwake ? 2 * LOOK_MS : IDLE_MS, () => this.#findGroups())
    for (const [number, group] of this.#groups) {
      const isBusy =
        this.#isAwake || [...group.links.values()].some(({ clearing }) => clearing.isOpen)
      this.#run(group, isBusy ? 2 * LOOK_MS : IDLE_MS, () => this.#readGroup(number, group))
      for (const link of group.links.values()) {
        const { clearing } = link
        if (clearing.hasOrders && clearing.problem === undefined) link.dueMs = 0
        if (clearing.hasOrders || clearing.isOpen) this.#run(link, IDLE_MS, () => advance(clearing))
      }
    }
  }

  /** A group that is down delays no other. */
  #run(schedule: Schedule, periodMs: number, work: () => Promise<void>): void {
    const { clock } = this.#connection
    if (this.#isStopped || schedule.running !== undefined || clock.nowMs() < schedule.dueMs) return
    schedule.dueMs = clock.nowMs() + periodMs
    schedule.running = work()
      .catch(() => void (schedule.dueMs = clock.nowMs() + RETRY_MS))
      .finally(() => (schedule.running = undefined))
  }

  #watch(number: number): WatchedGroup {
    const group = this.#groups.get(number) ?? { dueMs: 0, searchMs: 0, links: new Map() }
    this.#groups.set(number, group)
    return group
  }

  /** A member that has never linked an asset lacks the account, and asks nobody. */
  async #findGroups(): Promise<void> {
    if (!this.#connection.keys.accountNames().includes(LINK_ACCOUNT)) return
    const hosted = (await this.#connection.hostedGroups()).map(({ number }) => number)
    for (const number of this.#groups.keys())
      if (!hosted.includes(number)) this.#groups.delete(number)
    for (const number of hosted) this.#watch(number)
  }

  async #readGroup(number: number, watched: WatchedGroup): Promise<void> {
    const here = await this.#parts.contextOf(number)
    const { group } = here
    const { indexedBlock } = await group.client.index.status()
    const nowMs = group.clock.nowMs()
    if (this.#isAwake || nowMs >= watched.searchMs) {
      for (const link of await linksOf(here, await group.parties.self())) {
        if (watched.links.has(link.address)) continue
        // A key outside the service can have the label too.
        const holder = (await lineOf(group, link.account)).at(-1) ?? ''
        if ((await group.keys.accountAt(holder, group.suite)) === undefined) continue
        const clearing = await LinkClearing.open(this.#parts, here, link)
        watched.links.set(link.address, { dueMs: 0, clearing })
      }
      watched.searchMs = nowMs + IDLE_MS
    }
    for (const { clearing } of watched.links.values()) await clearing.scan(indexedBlock)
  }
}

async function advance(clearing: LinkClearing): Promise<void> {
  try {
    await clearing.advance()
    clearing.problem = undefined
  } catch (error) {
    clearing.problem = messageOf(error)
    throw error
  }
}
