/**
 * The background task of an issuer's service that carries transfers between groups. For each payment to its account
 * `transfers` (an *order*), it pays the receiver in the other group or refunds the payer, without a request from a
 * person.
 * @module
 */
import { every, messageOf, SerialQueue } from '@bcos-ts/common/internal'
import { type LinkAlarm, writeLinkAlarms } from '@bcos-ts/shell/internal'
import type { Terms } from '../api/types.ts'
import { Cache } from '../cache.ts'
import { assetIdOf } from '../chain/asset-claims.ts'
import type { Connection } from '../chain/connection.ts'
import { type Link, linksOf, reportOf, stateOf } from '../chain/links.ts'
import { successionOf } from '../chain/successors.ts'
import { refuse } from '../errors.ts'
import type { GroupContext } from '../group-context.ts'
import { LINK_ACCOUNT } from '../host.ts'
import { mayTakeEffect, type OperationRecord } from '../operations/record.ts'
import { decisionKey, returnKey } from '../transfers/payouts.ts'
import { findPart } from '../transfers/status.ts'
import { type LostHalf, lostHalfText, lostHalvesOf } from './comparison.ts'
import { LinkClearing } from './link-clearing.ts'
import type { ClearingParts } from './parts.ts'
import { type ScannedLinks, type Spender, Stock } from './stock.ts'

const POLL_MS = 250
/** How often the issuer's groups are checked for new links between groups and new transfers while none is in progress. */
const IDLE_MS = 10_000
const RETRY_MS = 2000
/**
 * How long the check that neither of two linked groups has lost a transfer's transaction is cached, so that
 * simultaneous transfers share one check.
 */
const COMPARED_MS = 1000

/** When a periodic task is due next, and its current run. */
interface Schedule {
  dueMs: number
  running?: Promise<unknown> | undefined
}

interface WatchedGroup extends Schedule {
  /** When the group is next searched for new contracts that link this member's assets to other groups. */
  searchMs: number
  readonly links: Map<string, WatchedLink>
  readonly scans: SerialQueue
  stock?: Stock
}

interface WatchedLink extends Schedule {
  readonly clearing: LinkClearing
  /**
   * The periodic task that checks whether either of the two linked groups has lost a transfer's transaction (`lost`),
   * and whether the issuer's money for payouts is low, with its latest results.
   */
  readonly inspection: Schedule & { lost: readonly LostHalf[]; isLow: boolean }
}

const pairOf = ({ asset, otherGroup }: Link): string => `${assetIdOf(asset)} ${otherGroup}`

/**
 * Returns the latest link contract for each pair of asset and target group. Only those are checked for lost
 * transactions: by creating a new link, the issuer declares that it has corrected the transfers of the earlier ones.
 */
function latestOf(links: readonly Link[]): readonly Link[] {
  const inOrder = links.toSorted((a, b) => a.creation.blockNumber - b.creation.blockNumber)
  return [...new Map(inOrder.map((link) => [pairOf(link), link])).values()]
}

const latestIn = async (scope: GroupContext): Promise<readonly Link[]> =>
  latestOf(await linksOf(scope, await scope.group.parties.self()))

const linksIn = ({ links }: WatchedGroup): readonly Link[] =>
  [...links.values()].map(({ clearing }) => clearing.link)

export class Clearing {
  readonly #connection: Connection
  readonly #parts: ClearingParts
  readonly #groups = new Map<number, WatchedGroup>()
  readonly #survey: Schedule = { dueMs: 0 }
  readonly #cancel: () => void
  readonly #comparisons: Cache<readonly LostHalf[]>
  #published: string | undefined
  #awakeUntilMs = -Infinity
  #isStopped = false

  /** Starts polling the member's groups for transfers between groups at once. */
  constructor(connection: Connection, parts: ClearingParts) {
    this.#connection = connection
    this.#parts = parts
    this.#comparisons = new Cache(connection.clock, COMPARED_MS)
    this.#cancel = every(connection.timers, POLL_MS, () => this.#poll())
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel()
  }

  /**
   * Polls more often for a while. Call this when this member may have linked an asset or decided on a transfer, because the
   * node's index shows that only a moment later.
   */
  wake(): void {
    this.#awakeUntilMs = this.#connection.clock.nowMs() + IDLE_MS
    for (const schedule of [this.#survey, ...this.#groups.values()]) schedule.dueMs = 0
    for (const { links } of this.#groups.values())
      for (const { inspection } of links.values()) inspection.dueMs = 0
  }

  get #isAwake(): boolean {
    return this.#connection.clock.nowMs() < this.#awakeUntilMs
  }

  problemOf(group: number, transfer: string): string | undefined {
    const links = [...(this.#groups.get(group)?.links.values() ?? [])]
    return links.map(({ clearing }) => clearing.problemOf(transfer)).find(Boolean)
  }

  /**
   * Checks a request of an issuer. Throws `SERVICE_REFUSED` if it would spend money that is reserved for refunding open
   * transfers between groups, or would use a link between groups that is stopped because a group has lost a
   * transaction.
   */
  async check(here: GroupContext, request: Spender): Promise<void> {
    const { account, asset = '', transfer } = request.terms
    if (account === LINK_ACCOUNT) await this.#stockOf(here).check(request)
    if (request.kind === 'linkAsset') return this.#checkNewLink(here, request.terms)
    if (transfer?.role !== 'order') return
    const { id, issuer } = await here.names.asset(asset)
    const isUsed = (link: Link) => link.asset.id === id && link.otherGroup === transfer.group
    const [stop] = issuer.isOwn ? await this.stopsIn(here, isUsed) : []
    if (stop !== undefined) refuse('stoppedLink', { message: stop })
  }

  /**
   * Refuses to link an asset to another group again while the earlier link is stopped, in either direction, because a
   * group has lost a transfer's transaction. Only the latest link is checked for such losses, so a new one would hide
   * them. `isCorrected` declares that people have corrected those transfers.
   */
  async #checkNewLink(here: GroupContext, terms: Terms): Promise<void> {
    const { asset = '', limit = '', transfer, isCorrected } = terms
    if (isCorrected === true || !/[1-9]/.test(limit) || !this.#hasAccount) return
    const there = await here.otherScope(String(transfer?.group))
    const ends = [
      [here, `${assetIdOf(await here.names.asset(asset))} ${transfer?.group}`],
      [there, `${transfer?.otherAsset} ${here.group.number}`],
    ] as const
    for (const [scope, pair] of ends) {
      const link = scope && (await latestIn(scope)).find((one) => pairOf(one) === pair)
      const [stop] = scope && link ? await this.#stopsOf(scope, link) : []
      if (stop !== undefined) refuse('stoppedLink', { message: stop })
    }
  }

  async #stopsOf(scope: GroupContext, link: Link): Promise<readonly string[]> {
    const name = await scope.group.name()
    return (await this.#lostHalvesOf(scope, link)).map((one) => lostHalfText(one, link, name))
  }

  /**
   * If the issuer's account `transfers` pays this operation, reserves the amount from that account's free money. See
   * {@link Stock.claim}.
   */
  async claimStock(here: GroupContext, record: OperationRecord): Promise<void> {
    if (record.terms.account === LINK_ACCOUNT) await this.#stockOf(here).claim(record)
  }

  /**
   * Returns a message for each transfer between groups of which one group has lost a transaction. Such a loss stops
   * this issuer's link between the two groups, in both directions. Links that cannot be checked now are left out.
   */
  async stopsIn(
    here: GroupContext,
    isWanted: (link: Link) => boolean = () => true,
  ): Promise<readonly string[]> {
    if (!this.#hasAccount) return []
    const ofBothEnds = async (link: Link): Promise<readonly string[]> => {
      const there = await here.otherScope(String(link.otherGroup))
      const pair = `${link.otherAsset} ${here.group.number}`
      const back = there && (await latestIn(there)).find((one) => pairOf(one) === pair)
      return [
        ...(await this.#stopsOf(here, link)),
        ...(back ? await this.#stopsOf(there, back) : []),
      ]
    }
    const links = (await latestIn(here)).filter(isWanted)
    return (await Promise.all(links.map((link) => ofBothEnds(link).catch(() => [])))).flat()
  }

  /**
   * Prepares a transfer between groups to be ended by hand by the issuer's people, and returns the idempotency key of their
   * request. That is the key of the service's own refund, so that only one of the two takes effect, or for a lost delivery the
   * key of the one decision on that loss. Throws `SERVICE_REFUSED` if the service can end it itself, or if the transaction `deliveredBy` cannot be the payment to its receiver.
   */
  async handOver(
    group: number,
    transfer: string,
    deliveredBy: string | undefined,
  ): Promise<string> {
    const here = await this.#parts.contextOf(group)
    const { link, part } = await findPart(here, transfer)
    if (!link.asset.issuer.isOwn || part.role !== 'order')
      refuse('forOperator', {
        message: 'only its issuer ends a transfer, in the group of its payer',
      })
    const { count, payment } = await reportOf(here.group, link, transfer)
    const [next, last] = [decisionKey(transfer, count), decisionKey(transfer, count - 1)]
    const begun = [next, last, returnKey(transfer)].filter((key) =>
      mayTakeEffect(here.store.get(here.operations.idOf(key))),
    )
    // Only the decision on an earlier loss leaves room for another one.
    if (begun.some((key) => key !== last)) return begun[0]!
    const watched = this.#watch(group)
    this.wake()
    await this.#readGroup(group, watched)
    const { clearing } = watched.links.get(link.address) ?? {}
    if (count === 0) {
      await clearing?.handOver(transfer, deliveredBy)
      return returnKey(transfer)
    }
    // By making a later link, the issuer has declared the transfers of this one corrected.
    const isLatest = clearing && latestOf(linksIn(watched)).includes(clearing.link)
    if (isLatest && (await clearing.canEndAgain(payment))) return next
    return begun[0] ?? refuse('forOperator', { message: 'the transfer has ended' })
  }

  #poll(): void {
    this.#run(this.#survey, this.#isAwake ? 2 * POLL_MS : IDLE_MS, () => this.#findGroups())
    for (const [number, group] of this.#groups) {
      const isBusy =
        this.#isAwake || [...group.links.values()].some(({ clearing }) => clearing.isOpen)
      this.#run(group, isBusy ? 2 * POLL_MS : IDLE_MS, () => this.#readGroup(number, group))
      for (const link of group.links.values()) {
        const { clearing } = link
        if (clearing.hasOrders && clearing.problem === undefined) link.dueMs = 0
        if (clearing.hasOrders || clearing.isOpen) this.#run(link, IDLE_MS, () => advance(clearing))
        this.#run(link.inspection, IDLE_MS, () => this.#inspect(number, group, link))
      }
    }
  }

  /**
   * Runs the periodic checks of one link between groups: whether a group has lost a transfer's transaction, and whether
   * the issuer's money for payouts is low. It is low when it cannot cover the daily limits of all links of the asset.
   */
  async #inspect(number: number, watched: WatchedGroup, { clearing, inspection }: WatchedLink) {
    const { link } = clearing
    const latest = latestOf(linksIn(watched))
    if (!latest.includes(link)) return void Object.assign(inspection, { lost: [], isLow: false })
    const here = await this.#parts.contextOf(number)
    let limits = 0n
    for (const one of latest.filter(({ asset }) => asset.id === link.asset.id)) {
      const { isOpen, limit } = await stateOf(here.group, one)
      if (isOpen) limits += limit
    }
    // If one of the two checks fails, its previous result stays, and the next periodic run tries again.
    await Promise.allSettled([
      this.#stockOf(here)
        .isBelow(link.asset, limits)
        .then((isLow) => (inspection.isLow = isLow && clearing.isOpen)),
      clearing.compare().then((lost) => (inspection.lost = lost)),
    ])
    return this.#publish()
  }

  /**
   * Writes the alarms of all this issuer's links between groups into the status file that `bcos-ts doctor` and the
   * metrics read.
   */
  async #publish(): Promise<void> {
    const hosted = await this.#connection.hostedGroups()
    const alarms = hosted.flatMap(({ number, name }) =>
      [...(this.#groups.get(number)?.links.values() ?? [])].flatMap((one) => alarmsOf(one, name)),
    )
    const text = JSON.stringify(alarms)
    if (text === this.#published || this.#isStopped) return
    if (writeLinkAlarms(this.#connection.init.folder, alarms)) this.#published = text
  }

  /**
   * Returns the transfers over a link between groups for which the other group has lost its transaction: the payer's
   * payment, or the payout to the receiver. Returns none if this member has left that group, and so cannot read it.
   */
  #lostHalvesOf(here: GroupContext, link: Link): Promise<readonly LostHalf[]> {
    return this.#comparisons.get(`${here.group.number} ${link.address}`, async () => {
      const there = await here.otherScope(String(link.otherGroup))
      if (there === undefined) return []
      for (const context of [here, there]) await this.#parts.assertCurrent(context)
      return lostHalvesOf(here, there, link)
    })
  }

  #stockOf(here: GroupContext): Stock {
    const { number } = here.group
    const watched = this.#watch(number)
    return (watched.stock ??= new Stock(here, () => this.#readGroup(number, watched, true)))
  }

  get #hasAccount(): boolean {
    return this.#connection.keys.accountNames().includes(LINK_ACCOUNT)
  }

  /**
   * Starts `work` in the background if it is due and not running. Each schedule runs independently, so a group that is down delays
   * no other.
   */
  #run(schedule: Schedule, periodMs: number, work: () => Promise<unknown>): void {
    const { clock } = this.#connection
    if (this.#isStopped || schedule.running !== undefined || clock.nowMs() < schedule.dueMs) return
    schedule.dueMs = clock.nowMs() + periodMs
    schedule.running = work()
      .catch(() => void (schedule.dueMs = clock.nowMs() + RETRY_MS))
      .finally(() => (schedule.running = undefined))
  }

  #watch(number: number): WatchedGroup {
    return this.#groups.getOrInsertComputed(number, () => ({
      dueMs: 0,
      searchMs: 0,
      links: new Map(),
      scans: new SerialQueue(),
    }))
  }

  /**
   * Updates the set of groups that are watched for transfers. A member that has never linked an asset to another group
   * lacks the account `transfers`, and watches none.
   */
  async #findGroups(): Promise<void> {
    if (!this.#hasAccount) return
    const hosted = (await this.#connection.hostedGroups()).map(({ number }) => number)
    for (const number of this.#groups.keys())
      if (!hosted.includes(number)) this.#groups.delete(number)
    for (const number of hosted) this.#watch(number)
    await this.#publish()
  }

  #readGroup(number: number, watched: WatchedGroup, mustSearch = false): Promise<ScannedLinks> {
    return watched.scans.run(() => this.#scan(number, watched, mustSearch))
  }

  async #scan(number: number, watched: WatchedGroup, mustSearch: boolean): Promise<ScannedLinks> {
    const here = await this.#parts.contextOf(number)
    const { group } = here
    const { indexedBlock } = await group.client.index.status()
    const nowMs = group.clock.nowMs()
    if (mustSearch || this.#isAwake || nowMs >= watched.searchMs) {
      for (const link of await linksOf(here, await group.parties.self())) {
        if (watched.links.has(link.address)) continue
        // Skip a link contract if this service lacks the key of the account that created it. A key outside the service can
        // have the account name `transfers` too.
        const holder = (await successionOf(group, link.account)).at(-1) ?? ''
        if ((await group.keys.accountAt(holder, group.suite)) === undefined) continue
        const parts = { ...this.#parts, lostHalvesOf: this.#lostHalvesOf.bind(this) }
        const clearing = await LinkClearing.open(parts, here, link)
        const inspection = { dueMs: 0, lost: [], isLow: false }
        watched.links.set(link.address, { dueMs: 0, clearing, inspection })
      }
      watched.searchMs = nowMs + IDLE_MS
    }
    const links = [...watched.links.values()].map(({ clearing }) => clearing)
    for (const clearing of links) await clearing.scan(indexedBlock)
    return { block: indexedBlock, links }
  }
}

function alarmsOf({ clearing, inspection }: WatchedLink, group: string): readonly LinkAlarm[] {
  const link = { group, asset: clearing.link.asset.name, otherGroup: clearing.link.otherGroupName }
  const overdue = clearing.overdueOrders()
  const alarms: LinkAlarm[] = inspection.lost.map(({ lost, transfer }) => ({
    ...link,
    kind: lost === 'order' ? 'lostOrder' : 'lostDelivery',
    transfer,
  }))
  if (overdue[0] !== undefined)
    alarms.push({ ...link, kind: 'overdue', transfer: overdue[0], count: overdue.length })
  if (inspection.isLow) alarms.push({ ...link, kind: 'lowStock' })
  return alarms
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
