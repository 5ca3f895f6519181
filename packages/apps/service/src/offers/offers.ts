/**
 * Buys and sells receivables for hidden money. One transaction moves both, or neither.
 * @module
 */
import { Buffer } from 'node:buffer'
import { bareHex } from '@bcos-ts/common/internal'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/privacy'
import {
  amountOf,
  offerStateAt,
  readKeyRing,
  readOffer,
  type StoredOffer,
} from '@bcos-ts/privacy/internal'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import type { TermsOf } from '../api/terms.ts'
import type { Cause, Offer, Page, Requests, Terms } from '../api/types.ts'
import type { Actions, ActionScope, Plan, Scope, Step } from '../chain/action.ts'
import { amountText, moneyText } from '../chain/amounts.ts'
import { assetIdOf, hiddenAssetsOf, isSameAsset } from '../chain/asset-claims.ts'
import { auditorOf, checkMoney, fundedWallet, moneyOf } from '../chain/money.ts'
import type { KnownAsset } from '../chain/names.ts'
import { madeOffers, receivedOffers } from '../chain/open-offers.ts'
import { memberOf } from '../chain/parties.ts'
import { ensureShared } from '../chain/shipped.ts'
import { refuse, unlessOutage } from '../errors.ts'
import { checkTerms } from '../invoices/agreed-terms.ts'
import { assertWithinOpenAmount } from '../invoices/check.ts'
import { approveClaim, type Claim, claimOf, openClaim } from '../invoices/claims.ts'
import { deliveryOf, expiryAfter, subjectOf } from '../invoices/deliveries.ts'
import { assertRepayable, assertRest } from '../invoices/endings.ts'
import { getReceivable, shownClaim } from '../invoices/lists.ts'
import { checkOwner } from '../invoices/moving-owner.ts'
import { prepareToOwn } from '../invoices/receivables.ts'
import { owedTerms, owedText } from '../invoices/terms-text.ts'
import { partsReceivedFor, withReceivedParts } from './received-parts.ts'

const MINUTES_DEFAULT = 60

/**
 * Whether this offer is only the first step of an invoice's repayment, which the payer completes itself. The receiver
 * need not accept it.
 */
export const isSettledByPayer = ({ isRepayment, delivery }: Offer): boolean =>
  isRepayment === true && delivery.includes('.repay(')

export async function shownOffer({ group, names }: Scope, stored: StoredOffer): Promise<Offer> {
  const { id, expiresAt, contract, call } = stored.offer
  // Decode the asset's name with `Buffer`, which keeps a leading byte-order mark. Dropping the mark would give the name of
  // another asset.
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
  const subject = await subjectOf(group, stored)
  return {
    id,
    state: offerStateAt(stored.offer, group.nowMs()),
    from,
    to,
    asset: asset.name,
    assetId: assetIdOf(asset),
    issuer: asset.issuer,
    amount: units === undefined ? undefined : amountText(units, asset),
    receivable: subject && (await shownClaim({ group, names }, subject.claim).catch(unlessOutage)),
    ...(subject && subject.purpose !== 'sell' && { isRepayment: true }),
    delivery: `${contract}.${call}`,
    expiresAt: new Date(expiresAt).toISOString(),
  }
}

export async function listOffers(scope: Scope): Promise<Page<Offer>> {
  const { group } = scope
  const items = new Map<string, Offer>()
  const gaps: string[] = []
  const gapCauses: Record<string, Cause> = {}
  for (const [, { address }] of await group.accounts(gaps, gapCauses))
    for (const asset of await hiddenAssetsOf(group, address))
      for (const stored of [
        ...(await madeOffers(group, asset, address)),
        ...(await receivedOffers(group, asset, address)),
      ])
        items.set(stored.offer.id, await shownOffer(scope, stored))
  const listed = [...items.values()].filter((one) => one.from.isOwn || !isSettledByPayer(one))
  const known = new Map()
  const shown = await Promise.all(listed.map((one) => withReceivedParts(scope, one, known)))
  return { items: shown, ...(gaps.length > 0 && { gaps, gapCauses }) }
}

async function checkPrice(scope: Scope, request: Requests['acceptOffer']) {
  const { receivable } = request
  const { asset } = await moneyOf(scope, request)
  if (!asset.isHidden)
    refuse('publicOffer', {
      asset: asset.name,
      advice: request.isRepayment ? '; pay the owner, which then cancels the invoice' : '',
    })
  return {
    ...owedTerms(await getReceivable(scope, receivable)),
    ...(await checkMoney(scope, request)),
  }
}

async function checkOffer(request: Requests['makeOffer'], scope: ActionScope) {
  const { receivable, isRepayment, allowsOverpayment, minutes = MINUTES_DEFAULT } = request
  const claim = await claimOf(scope.group, receivable)
  // If the invoice has encrypted terms, its debtor can settle it by paying the amount in those terms, whatever the invoice
  // document says. So a buyer must be able to read the terms before it offers a price.
  if (claim.debt !== undefined)
    await (isRepayment === true ? assertRest(scope, claim, request) : checkTerms(scope, claim, {}))
  const { isConfirmed, creditor } = await shownClaim(scope, claim)
  const terms = {
    ...(await checkPrice(scope, request)),
    ...(await auditorOf(scope, request)),
    ...(isRepayment === true && !isConfirmed && { creditor: memberOf(creditor) }),
    to: (await scope.group.parties.ofAddress(claim.owner)).name,
    minutes,
    isRepayment,
    allowsOverpayment,
  }
  if (isRepayment === true) await assertWithinOpenAmount(scope, terms)
  else if (allowsOverpayment !== true) await assertPriceWithinInvoice(scope, terms)
  return terms
}

/** A price above the amount of its invoice is probably mistyped. */
async function assertPriceWithinInvoice(scope: Scope, terms: Terms): Promise<void> {
  const { receivable, amount, asset, owedAmount, owedAsset } = terms
  if (owedAmount === undefined) return
  const price = await moneyOf(scope, terms)
  const owed = await moneyOf(scope, { amount: owedAmount, asset: owedAsset })
  if (isSameAsset(price.asset, owed.asset) && price.units > owed.units)
    refuse('priceAboveInvoice', {
      receivable,
      price: moneyText(amount, asset),
      owed: moneyText(owedAmount, owedAsset),
    })
}

/** Refuses to sell an invoice for which its debtor has paid this member something, because the buyer expects all of it. */
async function assertOwedInFull(
  scope: ActionScope,
  { receivable, paysInFull }: TermsOf<'acceptOffer'>,
): Promise<void> {
  if (paysInFull === true) return
  const { parts, unread } = await partsReceivedFor(scope, await getReceivable(scope, receivable))
  if (parts.length > 0)
    refuse('partlyPaidSale', {
      receivable,
      parts: parts
        .slice(0, 5)
        .map(({ amount, asset }) => moneyText(amount, asset))
        .join(', '),
    })
  if (unread.length > 0)
    refuse('unreadPayments', { receivable, transactions: unread.slice(0, 5).join(', ') })
}

async function planOffer(step: Step<'makeOffer'>): Promise<Plan> {
  const { group, terms, account } = step
  const { receivable, minutes, isRepayment = false } = terms
  const { asset, units } = await moneyOf(step, terms)
  const claim = await openClaim(group, receivable)
  const shown = await shownClaim(step, claim)
  const { owner, debtor, isConfirmed } = shown
  if (isRepayment) assertRepayable(shown, isRepayment)
  else if (!isConfirmed)
    refuse('saleUnconfirmed', { name: debtor.registeredBy ?? debtor.name, receivable })
  if (owner.name !== terms.to || owner.address === `0x${account.address}`)
    refuse('otherOwner', { receivable, name: owner.name })
  if (isRepayment) await assertWithinOpenAmount(step, terms)
  if (isRepayment) await checkOwner(step, claim, asset)
  const to = await group.parties.address(owner.address, asset.id)
  const { wallet, viewingKey } = await fundedWallet(step, asset, units)
  await ensureShared(group, isRepayment ? 'InvoiceBook' : 'HiddenNftSale', account)
  await prepareToOwn(step, claim)
  const delivery = await deliveryOf(group, isRepayment ? 'acceptRepayment' : 'sell', claim)
  const expiresAt = await expiryAfter(group, minutes)
  const { id, result } = await wallet.offer({ to, amount: units, expiresAt, delivery })
  return { ...result, viewingKey, result: { offer: id } }
}

/** Returns the open offers that this account can accept for a receivable. If the terms name a buyer, only that buyer's offers count. */
async function offersFor(
  scope: Scope,
  { receivable, buyer }: Terms,
  asset: KnownAsset,
  address: string,
): Promise<readonly Offer[]> {
  const offers: Offer[] = []
  for (const stored of await receivedOffers(scope.group, asset.id, address)) {
    const subject = await subjectOf(scope.group, stored)
    if (subject?.claim.number === receivable && subject?.purpose !== 'repay')
      offers.push(await shownOffer(scope, stored))
  }
  return offers.filter(
    ({ state, from }) =>
      state === 'open' &&
      (buyer === undefined || [from.name, from.address, `${from.name}/main`].includes(buyer)),
  )
}

/**
 * Validates a request to accept an offer for a receivable. The result says whether the offer is a repayment or a
 * purchase, so that an approver sees it.
 */
async function checkAcceptance(request: Requests['acceptOffer'], scope: Scope) {
  const terms = {
    ...(await checkPrice(scope, request)),
    buyer: request.buyer && (await scope.group.parties.checked(request.buyer)),
    paysInFull: request.paysInFull,
  }
  if (request.isRepayment !== undefined) return { ...terms, isRepayment: request.isRepayment }
  const { owner } = await claimOf(scope.group, terms.receivable)
  if (!(await scope.group.parties.ownAddresses()).includes(owner)) return terms
  const { asset } = await moneyOf(scope, terms)
  const offers = await offersFor(scope, terms, asset, bareHex(owner))
  const fitting = offers.filter(({ amount }) => amount === terms.amount)
  const isRepayment = fitting.length > 0 && fitting.every((one) => one.isRepayment === true)
  return isRepayment ? { ...terms, isRepayment } : terms
}

/**
 * Whether an offer is of the kind that the accepting request asks for: a purchase or a repayment. If the request does
 * not say, a repayment is accepted only for an invoice without a recorded amount. With a recorded amount, the owner
 * could unknowingly settle for less than it is owed.
 */
const isAgreed = ({ isRepayment = false }: Offer, terms: Terms, claim: Claim): boolean =>
  isRepayment === (terms.isRepayment ?? (isRepayment && claim.debt === undefined))

async function planAcceptance(step: Step<'acceptOffer'>): Promise<Plan> {
  const { group, terms, account } = step
  const { receivable } = terms
  const { asset, units } = await moneyOf(step, terms)
  const claim = await openClaim(group, receivable)
  const open = await offersFor(step, terms, asset, account.address)
  const fitting = open.filter((one) => one.amount === terms.amount && isAgreed(one, terms, claim))
  const [offer] = fitting
  const listed = open
    .slice(0, 5)
    .map(
      ({ from, amount, isRepayment }) =>
        `${from.name} offers ${moneyText(amount, asset.name)}${isRepayment ? ' as the repayment' : ''}`,
    )
    .join(', ')
  if (offer === undefined)
    return refuse('noFittingOffer', { receivable, offers: listed && `; ${listed}` })
  if (fitting.some(({ from }) => from.address !== offer.from.address))
    refuse('severalBuyers', { offers: listed })
  if (offer.receivable?.owner.address !== `0x${account.address}`)
    refuse('otherOwner', { receivable, name: offer.receivable?.owner.name })
  if (offer.isRepayment !== true) await assertOwedInFull(step, terms)
  const delivery = await deliveryOf(group, offer.isRepayment ? 'acceptRepayment' : 'sell', claim)
  await approveClaim(group, account, claim, delivery.contract)
  const viewingKey = await group.open(asset.id, account)
  const unsigned = await group
    .wallet(asset.id, account, viewingKey)
    .take(offer.id, { amount: units, delivery })
  return { ...unsigned, viewingKey, result: { offer: offer.id } }
}

export const OFFERS: Actions<'makeOffer' | 'acceptOffer' | 'releaseOffer'> = {
  makeOffer: {
    approval: 'byAmount',
    spendsOwnBalance: true,
    check: checkOffer,
    plan: planOffer,
    text: ({ amount, asset, to, receivable, debtor, ...terms }) =>
      terms.isRepayment === true
        ? `Offer ${moneyText(amount, asset)} to ${to} as the ${terms.owedAmount === undefined ? 'repayment' : 'rest'} of receivable ${receivable}${owedText(terms)}${terms.allowsOverpayment === true ? ', even if that overpays it' : ''}`
        : `Offer ${moneyText(amount, asset)} to ${to} for receivable ${receivable}, which ${debtor} owes${owedText(terms)}${terms.allowsOverpayment === true ? ', even if that is more' : ''}`,
  },
  // Selling a receivable always needs a second person. Approval limits catch high amounts, but the risk of a sale is a price
  // that is too low.
  acceptOffer: {
    approval: 'always',
    check: checkAcceptance,
    plan: planAcceptance,
    text: ({ amount, asset, receivable, buyer, ...terms }) =>
      terms.isRepayment === true
        ? `Accept ${moneyText(amount, asset)}${buyer === undefined ? '' : ` from ${buyer}`} as the last payment for receivable ${receivable}${owedText(terms)}, so that ${terms.debtor} owes nothing more for it`
        : `Sell receivable ${receivable}${owedText(terms)}${buyer === undefined ? '' : ` to ${buyer}`} for ${moneyText(amount, asset)}${terms.paysInFull === true ? ', as owed in full besides any payment for it' : ''}`,
  },
  releaseOffer: {
    approval: 'never',
    check: async ({ offer }, { group }) => {
      const { from, id } = (await readOffer(group.hidden, offer)).offer
      return { offer: id, to: (await group.parties.ofAddress(from)).name }
    },
    plan: async ({ group, terms: { offer }, account }) => {
      const { state, to, expiresAt } = (await readOffer(group.hidden, offer)).offer
      // If the offer is already released, nothing is left to do. The agent releases expired offers too, and may have been
      // first.
      if (state === 'released') return undefined
      if (state === 'settled') refuse('offerSettled')
      if (state === 'open' && to !== `0x${account.address}` && expiresAt > group.nowMs())
        refuse('offerBinds', { time: new Date(expiresAt).toISOString(), name: 'its receiver' })
      return group.unsigned(HIDDEN_ASSET_ADDRESS, {
        signature: HiddenSignature.release,
        values: [offer],
      })
    },
    text: ({ to }) => `End an offer, and return its money to ${to}`,
  },
}
