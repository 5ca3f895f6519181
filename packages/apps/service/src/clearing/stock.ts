/**
 * Keeps an issuer able to refund every open transfer between groups. The *stock* of its account `transfers` is the
 * balance minus the amounts of those transfers, which are reserved.
 *
 * Invariant: every payment from that account, except a refund, *claims* its amount from the stock before it is signed.
 * A new transfer and its refund change the balance and the reserve alike, so only claims lower the stock. An old
 * reading of the stock, minus the claims since, is therefore never too high, and only a refusal needs a new reading.
 * @module
 */
import { assert, SerialQueue } from '@bcos-ts/common/internal'
import { findVault } from '@bcos-ts/privacy/internal'
import { everyItem } from '@bcos-ts/sdk'
import { amountText, moneyText, unitsOf } from '../chain/amounts.ts'
import { assetIdOf } from '../chain/asset-claims.ts'
import type { KnownAsset } from '../chain/names.ts'
import { fail, refuse, unlessOutage } from '../errors.ts'
import type { GroupContext } from '../group-context.ts'
import { LINK_ACCOUNT } from '../host.ts'
import { ACTIONS, isKind, type OperationRecord } from '../operations/record.ts'
import { amountsOf } from '../payments/balances.ts'
import { assetIdIn, PaymentReader } from '../payments/payment-reader.ts'
import type { LinkClearing } from './link-clearing.ts'

/**
 * How long a reading of the free money in the issuer's account `transfers` is used. It must expire, because the
 * interactive console can spend with that account's key too.
 */
const VALID_MS = 1000
/**
 * The token functions that the issuer's account `transfers` may call, because their last argument is the whole amount
 * that they spend.
 */
const SPENDING_CALLS: ReadonlySet<string> = new Set([
  'transfer(address,uint256)',
  'redeem(uint256)',
])

/** An operation, or a request for one, that may spend money of the issuer's account `transfers`. */
export type Spender = Pick<OperationRecord, 'kind' | 'terms' | 'payload'>

/** This member's links from one group to others, whose incoming transfers have been read up to `block`. */
export interface ScannedLinks {
  readonly block: number
  readonly links: readonly LinkClearing[]
}

interface Spending {
  readonly asset: KnownAsset
  readonly units: bigint
}

/**
 * One reading of the money in the issuer's account `transfers` that is not `reserved` for refunds, before unfinished
 * payments are subtracted. Blocks arrive during the reading, so the true value lies between `least` and `most`.
 */
interface Reading {
  readonly least: bigint
  readonly most: bigint
  readonly reserved: bigint
}

/** What the service knows about the free money of its account `transfers` in one asset. */
interface Holding {
  /**
   * The amounts that operations have reserved, and that the last reading of the balance may not include yet, by {@link
   * claimKey}.
   */
  readonly claims: Map<string, Pick<OperationRecord, 'id' | 'timeMs'> & { readonly units: bigint }>
  claimed: bigint
  readonly turns: SerialQueue
  begunReadings: number
  /**
   * The last reading of the money that the issuer has free for payouts of transfers between groups. `reading` is
   * `undefined` for an asset that is not linked to another group.
   */
  last?: { readonly number: number; readonly atMs: number; readonly reading: Reading | undefined }
}

/**
 * Identifies an operation's reservation of money. The request time is included because a retry has the same id, and
 * needs its own reservation.
 */
const claimKey = ({ id, timeMs }: OperationRecord): string => `${id} ${timeMs}`

const sum = (all: readonly { readonly units: bigint }[]): bigint =>
  all.reduce((total, { units }) => total + units, 0n)

function refuseStock(asset: KnownAsset, { most, reserved }: Reading): never {
  const money = (units: bigint) => moneyText(amountText(units, asset), asset.name)
  const free = money(most > 0n ? most : 0n)
  if (reserved === 0n) refuse('lowBalance', { money: free })
  return refuse('reservedBalance', { money: free, reserved: money(reserved) })
}

export class Stock {
  readonly #here: GroupContext
  readonly #scan: () => Promise<ScannedLinks>
  readonly #holdings = new Map<string, Holding>()

  constructor(here: GroupContext, scan: () => Promise<ScannedLinks>) {
    this.#here = here
    this.#scan = scan
  }

  /**
   * Throws `SERVICE_REFUSED` if a new request would spend money that is needed to refund open transfers between groups.
   * Reserves nothing.
   */
  async check(request: Spender): Promise<void> {
    const spending = await this.#spendingOf(request)
    if (spending === undefined) return
    const { asset, units } = spending
    const holding = this.#holdingOf(asset)
    if (this.#recentlyCovers(holding, units)) return
    const reading = await this.#readAnew(asset, holding)
    if (reading !== undefined && units > reading.most) refuseStock(asset, reading)
  }

  /**
   * Reserves the amount of an operation from the free money of the issuer's account `transfers`. Call this before
   * signing. Throws `SERVICE_REFUSED` if too little is free, and `SERVICE_UNAVAILABLE` while that depends on payments
   * in flight.
   */
  async claim(record: OperationRecord): Promise<void> {
    const spending = await this.#spendingOf(record)
    if (spending === undefined) return
    const { asset, units } = spending
    const holding = this.#holdingOf(asset)
    if (holding.claims.has(claimKey(record))) return
    if (!this.#recentlyCovers(holding, units)) {
      const reading = await this.#readAnew(asset, holding)
      if (holding.claims.has(claimKey(record))) return
      if (reading !== undefined && units > reading.most) refuseStock(asset, reading)
      if (reading !== undefined && units > reading.least - holding.claimed)
        fail('SERVICE_UNAVAILABLE', 'other payments of the account must end first')
    }
    this.#addClaim(holding, record, units)
  }

  /**
   * Whether the issuer's account `transfers` has less than this amount free for payouts, in an asset that is linked to
   * another group.
   */
  async isBelow(asset: KnownAsset, units: bigint): Promise<boolean> {
    const reading = await this.#readAnew(asset, this.#holdingOf(asset))
    return reading !== undefined && reading.most < units
  }

  #holdingOf({ id }: KnownAsset): Holding {
    return this.#holdings.getOrInsertComputed(id, () => ({
      claims: new Map(),
      claimed: 0n,
      turns: new SerialQueue(),
      begunReadings: 0,
    }))
  }

  #addClaim(holding: Holding, record: OperationRecord, units: bigint): void {
    if (holding.claims.has(claimKey(record))) return
    holding.claims.set(claimKey(record), { id: record.id, timeMs: record.timeMs, units })
    holding.claimed += units
  }

  #recentlyCovers({ last, claimed }: Holding, units: bigint): boolean {
    if (last === undefined || this.#here.group.clock.nowMs() >= last.atMs + VALID_MS) return false
    return last.reading === undefined || units <= last.reading.least - claimed
  }

  /**
   * Returns what an operation takes from the free money of the issuer's account `transfers`, or `undefined` if it takes
   * nothing. Throws `SERVICE_REFUSED` if the amount cannot be known.
   */
  async #spendingOf({ kind, terms, payload }: Spender): Promise<Spending | undefined> {
    const { account, transfer, asset: name = '', amount = '' } = terms
    // Skip other accounts, and payments with `transfer.reason`. Those are refunds, which spend money that is already
    // reserved for them, and cancelled payouts, which spend nothing.
    if (account !== LINK_ACCOUNT || transfer?.reason !== undefined) return undefined
    if (kind === 'call') return this.#spendingOfCall({ kind, terms, payload })
    const spends = isKind(kind) && ACTIONS[kind].spendsOwnBalance === true
    if (!spends && kind !== 'issue') return undefined
    const asset = await this.#here.names.asset(name)
    if (spends) return asset.issuer.isOwn ? { asset, units: unitsOf(amount, asset) } : undefined
    // Issuing a hidden asset that is backed by a token spends that token. The token may be reserved for transfers between
    // groups, so treat this as spending an unknown amount.
    const backing = asset.isHidden ? await findVault(this.#here.group.hidden, asset.id) : undefined
    return backing && this.#refuseUnknownAmount(`deposits for ${asset.name}`)
  }

  /**
   * Returns what a contract call by the issuer's account `transfers` spends. While the account carries transfers
   * between groups, only known functions of the transferred token are allowed. Any other call could move the reserved
   * money, or let another account move it later.
   */
  async #spendingOfCall({ terms, payload }: Spender): Promise<Spending | undefined> {
    const { address = '', function: signature = '' } = terms
    const units = String(payload?.arguments?.at(-1))
    const { links } = await this.#scan()
    const asset = links.find(({ link }) => link.asset.id === address)?.link.asset
    return asset?.isHidden === false && SPENDING_CALLS.has(signature) && /^\d+$/.test(units)
      ? { asset, units: BigInt(units) }
      : this.#refuseUnknownAmount('such calls')
  }

  async #refuseUnknownAmount(what: string): Promise<undefined> {
    const { links } = await this.#scan()
    if (!links.some(({ isOpen, hasOrders }) => isOpen || hasOrders)) return undefined
    return refuse('reservedAccount', { account: LINK_ACCOUNT, what })
  }

  /**
   * Reads how much money the issuer has free for payouts of transfers between groups. The reading begins after this
   * call, and callers that wait at the same time share one.
   */
  #readAnew(asset: KnownAsset, holding: Holding): Promise<Reading | undefined> {
    const { store, group } = this.#here
    const tooOld = holding.begunReadings
    return holding.turns.run(async () => {
      if (holding.last !== undefined && holding.last.number > tooOld) return holding.last.reading
      const number = ++holding.begunReadings
      if (holding.last === undefined) await this.#claimSigned(asset, holding)
      const settled = [...holding.claims].filter(
        ([, { id, timeMs }]) => store.getUnfinished(id)?.timeMs !== timeMs,
      )
      const reading = await this.#read(asset)
      for (const [key, { units }] of settled) {
        holding.claims.delete(key)
        holding.claimed -= units
      }
      assert(
        holding.claimed === sum([...holding.claims.values()]),
        'the claimed amount is the sum of the open claims',
      )
      holding.last = { number, atMs: group.clock.nowMs(), reading }
      return reading
    })
  }

  /**
   * Reserves the amounts of the operations that were signed before a restart, because their transactions can still
   * reach a block.
   */
  async #claimSigned(asset: KnownAsset, holding: Holding): Promise<void> {
    for (const record of this.#here.store.unfinished()) {
      if (record.state !== 'sent' && record.signedUntil === undefined) continue
      const spending = await this.#spendingOf(record).catch(unlessOutage)
      if (spending?.asset.id === asset.id) this.#addClaim(holding, record, spending.units)
    }
  }

  /**
   * Reads how much of an asset the issuer's account `transfers` has beyond the amounts of open transfers. The transfers
   * are read before the balance. In the other order, a refund between the two reads would still count in the balance
   * but no longer be reserved, and the result would be too high.
   */
  async #read(asset: KnownAsset): Promise<Reading | undefined> {
    const { group } = this.#here
    const { block, links } = await this.#scan()
    const own = links.filter(({ link }) => link.asset.id === asset.id)
    if (own.length === 0) return undefined
    const orders = (await Promise.all(own.map((one) => one.owedOrders(block)))).flat()
    const account = await group.present(LINK_ACCOUNT)
    const balance = unitsOf((await amountsOf(group, account, asset)).amount ?? '', asset)
    const arrived = await this.#receivedAfter(block, asset, `0x${account.address}`)
    const reserved = sum(orders)
    const returning = sum(orders.filter((one) => one.isBeingReturned()))
    return { least: balance - reserved - arrived, most: balance - reserved + returning, reserved }
  }

  /**
   * Sums what the issuer's account `transfers` has received after `block`. The balance may include these payments, but
   * they may order transfers that have not been found and reserved yet.
   */
  async #receivedAfter(block: number, asset: KnownAsset, to: string): Promise<bigint> {
    const { client } = this.#here.group
    const toBlock = await client.getBlockNumber()
    if (toBlock <= block) return 0n
    await this.#here.freshness.assertIndexed(toBlock)
    const reader = new PaymentReader(this.#here)
    let units = 0n
    for await (const one of everyItem(client.index.transfers, {
      to,
      fromBlock: block + 1,
      toBlock,
    }))
      if (assetIdIn(one) === assetIdOf(asset))
        units += BigInt((await reader.show(one))?.smallestUnits ?? 0)
    return units
  }
}
