/**
 * Buys and sells receivables for hidden money. One transaction moves both, or neither.
 * @module
 */
import { Buffer } from 'node:buffer'
import { equalBytes } from '@bcos-ts/common'
import { HIDDEN_ASSET_ADDRESS, type HiddenDelivery } from '@bcos-ts/privacy'
import {
  amountOf,
  encodeTerms,
  findSettlementAccount,
  offerExpiry,
  offerIds,
  offerStateAt,
  readKeyRing,
  readOffer,
  type StoredOffer,
} from '@bcos-ts/privacy/internal'
import { HiddenSignature, OFFER_LIFE_MS_MAX } from '@bcos-ts/protocol/internal/hidden'
import type { Offer, Page, Terms } from '../api/types.ts'
import { fail, unlessOutage } from '../errors.ts'
import type { Actions, Plan, Scope, Step } from './action.ts'
import { amountText, moneyText } from './amounts.ts'
import { assetIdOf, hiddenAssetsOf } from './asset-claims.ts'
import type { Group } from './group.ts'
import { auditorOf, checkMoney, fundedWallet, moneyOf } from './money.ts'
import { getReceivable } from './receivables.ts'
import { ensureShared, findShared } from './shipped.ts'

const MINUTES_DEFAULT = 60

async function deliveryOf(group: Group, receivable: number): Promise<HiddenDelivery | undefined> {
  const [register, contract] = [
    await findShared(group, 'Receivables'),
    await findShared(group, 'HiddenNftSale'),
  ]
  if (register === undefined || contract === undefined) return undefined
  return { contract, signature: 'sell(bytes32,address,uint256)', values: [register, receivable] }
}

/** The number of the receivable, if the offer is exactly for its sale in the contracts of the group. */
async function receivableOf(
  group: Group,
  { offer, terms }: StoredOffer,
): Promise<number | undefined> {
  const number = Number(/, (\d{1,9})\)$/.exec(offer.call)?.[1] ?? 0)
  const delivery = number > 0 ? await deliveryOf(group, number) : undefined
  return delivery && equalBytes(encodeTerms(offer.id, offer.expiresAt, delivery), terms)
    ? number
    : undefined
}

export async function shownOffer({ group, names }: Scope, stored: StoredOffer): Promise<Offer> {
  const { id, expiresAt, contract, call } = stored.offer
  // Without its byte-order mark, the name would be that of another asset.
  const asset = await names.hiddenAsset(Buffer.from(stored.asset).toString())
  const [from, to] = [
    await group.parties.ofAddress(stored.offer.from),
    await group.parties.ofAddress(stored.offer.to),
  ]
  if (to.isOwn) names.pinReceived(asset)
  const isReceiver = (await group.parties.ownAddresses()).includes(to.address)
  const owner = isReceiver ? to.address : from.address
  const viewingKey = await group.viewingKey(asset.id, owner).catch(unlessOutage)
  const keys =
    viewingKey && (await readKeyRing(group.hidden, { asset: asset.id, owner, viewingKey }))
  const units = keys && amountOf(stored, keys, isReceiver ? 'receiver' : 'sender')
  const number = await receivableOf(group, stored)
  return {
    id,
    state: offerStateAt(stored.offer, group.nowMs()),
    from,
    to,
    asset: asset.name,
    assetId: assetIdOf(asset),
    issuer: asset.issuer,
    amount: units === undefined ? undefined : amountText(units, asset),
    receivable:
      number === undefined ? undefined : await getReceivable(group, number).catch(unlessOutage),
    delivery: `${contract}.${call}`,
    expiresAt: new Date(expiresAt).toISOString(),
  }
}

/** The own offers of an account that keep money, and the open ones that it has received. */
async function* lockedOffers(
  group: Group,
  asset: string,
  address: string,
): AsyncGenerator<StoredOffer> {
  const settlement = await findSettlementAccount(group.hidden, asset, address)
  if (settlement === undefined) return
  for (const id of settlement.openOffers) yield readOffer(group.hidden, id)
  for await (const id of offerIds(group.hidden, asset, address)) {
    if (id.startsWith(`0x${address}`)) continue
    const stored = await readOffer(group.hidden, id)
    // It was made before its expiry, so all earlier offers have expired too.
    if (stored.offer.expiresAt < group.nowMs() - OFFER_LIFE_MS_MAX) return
    if (stored.offer.state === 'open') yield stored
  }
}

export async function listOffers(scope: Scope): Promise<Page<Offer>> {
  const { group } = scope
  const items = new Map<string, Offer>()
  const gaps: string[] = []
  for (const [, { address }] of await group.accounts(gaps))
    for (const asset of await hiddenAssetsOf(group, address))
      for await (const stored of lockedOffers(group, asset, address))
        items.set(stored.offer.id, await shownOffer(scope, stored))
  return { items: [...items.values()], ...(gaps.length > 0 && { gaps }) }
}

async function checkPrice(scope: Scope, request: Terms): Promise<Terms> {
  const { receivable = 0 } = request
  const { asset } = await moneyOf(scope, request)
  if (!asset.isHidden)
    fail(
      'SERVICE_INVALID_REQUEST',
      `asset: offers need a hidden asset, and ${asset.name} is public`,
    )
  const { debtor, documentName: name } = await getReceivable(scope.group, receivable)
  return { receivable, name, debtor: debtor.name, ...(await checkMoney(scope, request)) }
}

async function planOffer(step: Step): Promise<Plan> {
  const { group, terms, account } = step
  const { receivable = 0, minutes = MINUTES_DEFAULT } = terms
  const { asset, units } = await moneyOf(step, terms)
  const { owner, debtor, isConfirmed } = await getReceivable(group, receivable)
  if (!isConfirmed)
    fail(
      'SERVICE_REFUSED',
      `${debtor.registeredBy ?? debtor.name} has not confirmed receivable ${receivable}`,
    )
  if (owner.name !== terms.to || owner.address === `0x${account.address}`)
    fail('SERVICE_REFUSED', `receivable ${receivable} now belongs to ${owner.name}`)
  const to = await group.parties.address(owner.address, asset.id)
  const { wallet, viewingKey } = await fundedWallet(step, asset, units)
  await ensureShared(group, 'HiddenNftSale', account)
  const delivery =
    (await deliveryOf(group, receivable)) ??
    fail('SERVICE_UNAVAILABLE', 'the sale is not published yet')
  const { timestamp } = await group.client.getBlockHeaderByNumber(
    await group.client.getBlockNumber(),
  )
  const expiresAt = offerExpiry({ nowMs: group.nowMs(), blockMs: Number(timestamp) }, minutes)
  const { id, result } = await wallet.offer({ to, amount: units, expiresAt, delivery })
  return { ...result, viewingKey, result: { offer: id } }
}

async function planAcceptance(step: Step): Promise<Plan> {
  const { group, terms, account } = step
  const { receivable = 0, buyer } = terms
  const { asset, units } = await moneyOf(step, terms)
  const offers: Offer[] = []
  for await (const stored of lockedOffers(group, asset.id, account.address)) {
    if (
      stored.offer.to === `0x${account.address}` &&
      (await receivableOf(group, stored)) === receivable
    )
      offers.push(await shownOffer(step, stored))
  }
  const open = offers.filter(
    ({ state, from }) =>
      state === 'open' &&
      (buyer === undefined || [from.name, from.address, `${from.name}/main`].includes(buyer)),
  )
  const fitting = open.filter(({ amount }) => amount === terms.amount)
  const [offer, delivery] = [fitting[0], await deliveryOf(group, receivable)]
  const listed = open
    .slice(0, 5)
    .map(({ from, amount }) => `${from.name} offers ${moneyText(amount, asset.name)}`)
    .join(', ')
  if (offer === undefined || delivery === undefined)
    return fail(
      'SERVICE_REFUSED',
      `no open offer has this price for receivable ${receivable}${listed && `; ${listed}`}`,
    )
  if (fitting.some(({ from }) => from.address !== offer.from.address))
    fail('SERVICE_REFUSED', `name the buyer: ${listed}`)
  const register = (await findShared(group, 'Receivables')) ?? ''
  if (offer.receivable?.owner.address !== `0x${account.address}`)
    fail('SERVICE_REFUSED', `receivable ${receivable} belongs to ${offer.receivable?.owner.name}`)
  if (
    (await group.read(register, 'getApproved(uint256)', 'address', receivable)) !==
    delivery.contract
  )
    await group
      .contract(account, register)
      .write({ signature: 'approve(address,uint256)', values: [delivery.contract, receivable] })
  const viewingKey = await group.open(asset.id, account)
  const unsigned = await group
    .wallet(asset.id, account, viewingKey)
    .take(offer.id, { amount: units, delivery })
  return { ...unsigned, viewingKey, result: { offer: offer.id } }
}

export const OFFERS: Actions<'makeOffer' | 'acceptOffer' | 'releaseOffer'> = {
  makeOffer: {
    approval: 'byAmount',
    check: async (request, scope) => ({
      ...(await checkPrice(scope, request)),
      ...(await auditorOf(scope, request)),
      to: (await getReceivable(scope.group, request.receivable)).owner.name,
      minutes: request.minutes ?? MINUTES_DEFAULT,
    }),
    plan: planOffer,
    text: ({ amount, asset, to, receivable, debtor }) =>
      `Offer ${moneyText(amount, asset)} to ${to} for receivable ${receivable}, which ${debtor} owes`,
  },
  // A low price is the danger here, so no limit makes a sale safe.
  acceptOffer: {
    approval: 'always',
    check: async (request, scope) => ({
      ...(await checkPrice(scope, request)),
      buyer: request.buyer && (await scope.group.parties.checked(request.buyer)),
    }),
    plan: planAcceptance,
    text: ({ amount, asset, receivable, buyer }) =>
      `Sell receivable ${receivable}${buyer === undefined ? '' : ` to ${buyer}`} for ${moneyText(amount, asset)}`,
  },
  releaseOffer: {
    approval: 'never',
    check: async ({ offer }, { group }) => {
      const { from, id } = (await readOffer(group.hidden, offer)).offer
      return { offer: id, to: (await group.parties.ofAddress(from)).name }
    },
    plan: async ({ group, terms: { offer = '' }, account }) => {
      const { state, to, expiresAt } = (await readOffer(group.hidden, offer)).offer
      if (state === 'settled' || state === 'released')
        fail('SERVICE_REFUSED', `the offer is ${state}`)
      if (state === 'open' && to !== `0x${account.address}` && expiresAt > group.nowMs())
        fail(
          'SERVICE_REFUSED',
          `until ${new Date(expiresAt).toISOString()}, only its receiver can end the offer`,
        )
      return group.unsigned(HIDDEN_ASSET_ADDRESS, {
        signature: HiddenSignature.release,
        values: [offer],
      })
    },
    text: ({ to }) => `End an offer, and return its money to ${to}`,
  },
}
