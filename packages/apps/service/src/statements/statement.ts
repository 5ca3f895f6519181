/**
 * Builds the statement of an account, and checks that its movements lead from the opening to the closing balance.
 * @module
 */
import { hash } from 'node:crypto'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { lastBlockAt, timeOfBlock } from '@bcos-ts/sdk/internal'
import type { Api, Holding, Movement, Statement } from '../api/types.ts'
import { amountText, moneyText } from '../chain/amounts.ts'
import { assetIdOf } from '../chain/asset-claims.ts'
import { isLinkAccount } from '../chain/links.ts'
import type { KnownAsset } from '../chain/names.ts'
import { fail, refuse } from '../errors.ts'
import { shownAsset } from '../payments/balances.ts'
import {
  assetIdIn,
  gapsOf,
  PaymentReader,
  type ScopeWithOperations,
} from '../payments/payment-reader.ts'
import { inFlightAt } from '../transfers/in-flight.ts'
import { findAccount } from './account.ts'
import { balanceAt, type Books, refuseUnreadable } from './holdings.ts'
import { type Blocks, type Lock, locksOf } from './locks.ts'
import { Period } from './period.ts'

/** The maximum number of payments in an answer that is not paged. */
const PAYMENTS_MAX = 20_000
const INDEX_PAGE = 1000

/** One line of a statement, with its amounts in smallest units. `locks` is what it adds to the money that is locked in offers. */
interface Entry extends Omit<Movement, keyof Holding | 'time' | 'amount' | 'change'> {
  readonly timeMs: number
  readonly units: bigint
  readonly change: bigint
  readonly locks: bigint
}

interface Subject extends Books {
  readonly addresses: readonly string[]
  readonly gaps: Set<string>
}

const sumOf = (all: readonly bigint[]): bigint => all.reduce((sum, one) => sum + one, 0n)
const signedText = (units: bigint, asset: KnownAsset): string =>
  units < 0n ? `-${amountText(-units, asset)}` : amountText(units, asset)

/**
 * Builds the statement of an account. Throws `SERVICE_UNBALANCED` unless the movements lead from the opening balance to the closing
 * one.
 */
export async function getStatement(
  context: ScopeWithOperations & Pick<Books, 'journal' | 'freshness'>,
  request: Api['getStatement'][0],
): Promise<Statement> {
  const { group, names } = context
  const nowMs = group.nowMs()
  const period = new Period(request, nowMs)
  group.parties.refresh()
  const asset = await names.asset(request.asset)
  const { name, addresses } = await findAccount(group, request)
  const { isOwn } = await group.parties.ofAddress(addresses.at(-1) ?? '')
  const subject = {
    ...context,
    asset,
    addresses,
    reader: new PaymentReader(context, isOwn ? context.store : undefined),
    gaps: new Set<string>(),
  }
  const { isFinal, ...whole } = await blocksOf(subject, period, request.cursor)
  const { transfers, closing } = await transfersOf(subject, whole, request.limit)
  const accountId = hash(
    'sha256',
    `${await group.client.getBlockHashByNumber(0)} ${group.number} ${name} ${assetIdOf(asset)}`,
  )
  const lastMs = Math.max(nowMs, await timeOfBlock(group.client, closing))
  const underWay = closing < whole.closing ? [] : await inFlightAt(subject, closing)
  return {
    account: name,
    accountId: accountId.slice(0, 20).toUpperCase(),
    asset: shownAsset(asset),
    timeZone: period.timeZone,
    start: period.localTime(period.startMs),
    end: period.localTime(Math.min(period.endMs, lastMs)),
    createdAt: period.localTime(nowMs),
    isFinal,
    ...(await reconcile(subject, period, { ...whole, closing }, transfers)),
    ...(underWay.length > 0 && { underWay }),
    ...(closing < whole.closing && { next: String(closing) }),
    ...(subject.gaps.size > 0 && { gaps: [...subject.gaps] }),
  }
}

async function blocksOf(
  { group: { client }, freshness }: Subject,
  period: Period,
  cursor: string | undefined,
) {
  const height = await client.getBlockNumber()
  const last = await lastBlockAt(client, period.endMs, height)
  await freshness.assertIndexed(last)
  const opening = await lastBlockAt(client, period.startMs - 1, last)
  const after = Number(cursor ?? opening)
  if (!Number.isInteger(after) || after < opening || after > last)
    fail('SERVICE_INVALID_REQUEST', 'cursor: it is not from this statement')
  return { opening: after, closing: last, isFinal: last < height }
}

/**
 * Reads the account's payments in these blocks from the node's index. With a `limit`, it stops after the block in which
 * that many are reached, and returns that block as `closing`.
 */
async function transfersOf(
  { group, asset, addresses, gaps }: Subject,
  blocks: Blocks,
  limit: number | undefined,
) {
  const transfers: IndexedTransfer[] = []
  const token = asset.token ?? `0x${group.hidden.address}`
  const isWanted = (one: IndexedTransfer): boolean =>
    assetIdIn(one) === assetIdOf(asset) &&
    (addresses.includes(one.from) || addresses.includes(one.to))
  let { closing } = blocks
  let cursor: string | undefined
  do {
    const filter = { token, party: addresses, fromBlock: blocks.opening + 1, toBlock: closing }
    const page = await group.client.index.transfers({
      ...filter,
      order: 'oldest',
      limit: INDEX_PAGE,
      cursor,
    })
    for (const gap of gapsOf(page)) gaps.add(gap)
    for (const one of page.items.filter(isWanted))
      if (one.blockNumber <= closing && transfers.push(one) === limit) closing = one.blockNumber
    if (limit === undefined && transfers.length > PAYMENTS_MAX)
      refuse('periodTooLong', { count: PAYMENTS_MAX })
    cursor = page.next ?? undefined
  } while (cursor !== undefined)
  return { transfers, closing }
}

async function reconcile(
  subject: Subject,
  period: Period,
  blocks: Blocks,
  transfers: readonly IndexedTransfer[],
): Promise<Pick<Statement, 'opening' | 'movements' | 'closing'>> {
  const { asset, addresses } = subject
  const totalAt = async (side: keyof Blocks): Promise<bigint> =>
    sumOf(await Promise.all(addresses.map((one) => balanceAt(subject, one, blocks[side], side))))
  const locks = (await Promise.all(addresses.map((one) => locksOf(subject, one, blocks)))).flat()
  let balance = await totalAt('opening')
  let locked = sumOf(
    locks.filter((one) => one.blockNumber <= blocks.opening).map((one) => one.units),
  )
  const holding = (): Holding => ({
    balance: signedText(balance, asset),
    locked: signedText(locked, asset),
  })
  const opening = holding()
  // Sort by block. The sort is stable, so within one block the line that locks an offer's money stays before the line that
  // pays or releases it.
  const entries = [
    ...(await offerEntries(
      subject,
      'lock',
      locks.filter((one) => one.blockNumber > blocks.opening),
    )),
    ...(await paymentEntries(subject, transfers, locks)),
    ...(await offerEntries(
      subject,
      'release',
      locks.filter((one) => one.state === 'released' && one.endBlock <= blocks.closing),
    )),
  ].toSorted((a, b) => a.block - b.block)
  const movements: Movement[] = []
  for (const { timeMs, units, change, locks: added, ...entry } of entries) {
    balance += change
    locked += added
    movements.push({
      ...entry,
      time: period.localTime(timeMs),
      amount: amountText(units, asset),
      change: signedText(change, asset),
      ...holding(),
    })
  }
  const closing = await totalAt('closing')
  if (closing !== balance)
    fail(
      'SERVICE_UNBALANCED',
      `the statement does not add up: its movements lead from ${moneyText(opening.balance, asset.name)} to ${moneyText(holding().balance, asset.name)}, but the account has ${moneyText(signedText(closing, asset), asset.name)} after block ${blocks.closing}`,
    )
  return { opening, movements, closing: holding() }
}

async function paymentEntries(
  { group, asset, addresses, reader }: Subject,
  transfers: readonly IndexedTransfer[],
  locks: readonly Lock[],
): Promise<readonly Entry[]> {
  const lockedBy = new Map<string | undefined, string>(locks.map(({ id, from }) => [id, from]))
  const payments = await reader.showAll(transfers)
  const entries: Entry[] = []
  let count = 0
  for (const [at, transfer] of transfers.entries()) {
    const { blockNumber: block, transactionHash: transaction, time: timeMs, sender } = transfer
    const {
      kind = 'payment',
      smallestUnits,
      from,
      to,
      offer,
      invoice,
      reference,
      referenceProblem,
      transfer: part,
    } = payments[at] ?? {}
    const units = BigInt(smallestUnits ?? refuseUnreadable(asset, block))
    const isPaid = addresses.includes(transfer.from)
    const isTaken = (kind === 'payment' || kind === 'redemption') && sender !== transfer.from
    count = transfers[at - 1]?.transactionHash === transaction ? count + 1 : 0
    entries.push({
      id: `B${block}-${transfer.transactionIndex}-${count}`,
      kind,
      block,
      timeMs,
      units,
      change: units * (BigInt(addresses.includes(transfer.to)) - BigInt(isPaid)),
      locks: lockedBy.get(offer) === transfer.from ? -units : 0n,
      party: otherParty(isPaid ? to : from, asset),
      movedBy: isTaken ? await group.parties.ofAddress(sender, () => timeMs) : undefined,
      reference,
      referenceProblem,
      offer,
      invoice,
      ...transferOf(part, isPaid ? to : from),
      transaction,
    })
  }
  return entries
}

/**
 * Returns the fields of a statement line for a payment that is part of a transfer between groups. If the direct
 * counterparty is the issuer's account `transfers`, which only carries the money, `realParty` names the payer or
 * receiver in the other group.
 */
const transferOf = (transfer: Movement['transfer'], party: Movement['party']) =>
  transfer && { transfer, realParty: isLinkAccount(party) ? transfer.party : undefined }

/**
 * Returns the counterparty to show on a statement line. For newly issued money and for a redemption, that is the
 * asset's issuer.
 */
const otherParty = (party: Movement['party'], { issuer, token }: KnownAsset): Movement['party'] =>
  party === undefined || party.address === token ? issuer : party

async function offerEntries(
  { group }: Subject,
  kind: 'lock' | 'release',
  locks: readonly Lock[],
): Promise<readonly Entry[]> {
  const entries: Entry[] = []
  for (const { id: offer, to, units, blockNumber, endBlock } of locks) {
    const block = kind === 'lock' ? blockNumber : endBlock
    const timeMs = await timeOfBlock(group.client, block)
    const party = await group.parties.ofAddress(to, () => timeMs)
    entries.push({
      id: `${kind}-${offer.slice(-24)}`,
      kind,
      block,
      timeMs,
      units,
      change: 0n,
      locks: kind === 'lock' ? units : -units,
      party,
      offer,
    })
  }
  return entries
}
