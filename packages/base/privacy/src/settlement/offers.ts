/**
 * Makes, takes and releases offers in a wallet (protocol/hidden-settlement §3). The rules are those of the native contract, in
 * precompiled/src/hidden/offers.ts. The chain cannot see amounts, so this module adds the checks that only a wallet can make.
 *
 * Invariants:
 * - A wallet takes an offer only after it has opened the amount with its own key, and compared amount, asset and delivery with the agreed ones.
 * - A wallet makes no offer that it can see nobody could take, because the money would be locked until the expiry.
 * @module
 */
import { equalBytes, fromHex, systemRandom, toHex, utf8 } from '@bcos-ts/common'
import { AT, HiddenSignature, pointsOf } from '@bcos-ts/protocol/internal/hidden'
import { randomScalar, scalarBytes } from '../curve/points.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { addCredit, creditOf, NO_BALANCE, opens } from '../hidden/amounts.ts'
import {
  assertVersion2,
  bareAddress,
  contractAt,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  readAccount,
} from '../hidden/contract.ts'
import { assertAmount, assertInvoice, type HiddenInvoice, idOf } from '../hidden/invoice.ts'
import type { OwnAccount } from '../hidden/own-account.ts'
import { assertUsable } from '../hidden/receiver.ts'
import { sharedSecret } from './key-ring.ts'
import { readOffer, type StoredOffer } from './read-offers.ts'
import { assertSettlement, refuse } from './settlement-account.ts'
import { encodeTerms, type HiddenDelivery } from './terms.ts'

export type { HiddenDelivery }

/** Who can take how much, and until when. */
export interface HiddenOfferTerms {
  readonly to: string
  readonly amount: bigint
  /** Milliseconds since 1970, within 30 days. Until then the sender cannot take the offer back. */
  readonly expiresAt: number
  /** The secret of an invoice, which lets the delivery check the amount. Unlike with `invoice`, no earlier payment can block the offer. */
  readonly blinding?: Uint8Array
}

/** What buyer and seller have agreed on. */
export interface HiddenSale {
  readonly amount: bigint
  readonly delivery: HiddenDelivery
}

/** The id of a new offer, and the result of its transaction. */
export interface MadeOffer<TResult> {
  readonly id: string
  readonly result: TResult
}

export async function makeOffer<TResult>(
  own: OwnAccount<TResult>,
  {
    to,
    amount,
    expiresAt,
    delivery,
    invoice,
    blinding,
  }: HiddenOfferTerms & HiddenSale & { readonly invoice?: HiddenInvoice },
  id: string = newId(own),
): Promise<MadeOffer<TResult>> {
  const prefix = encodeTerms(id, expiresAt, delivery)
  if (invoice !== undefined) assertInvoice(invoice)
  if (invoice !== undefined && invoice.amount !== amount)
    throw new InvalidPrivacyInputError('invoice', 'it is for another amount')
  await assertSettlement(own.contract)
  await assertDeliverable(own, id, delivery)
  await assertUsable(own.contract, to)
  const memo = invoice?.id ?? new Uint8Array(32)
  const payment = await own.payment({
    to,
    amount,
    memo,
    prefix,
    ...(blinding && { blinding }),
    ...(invoice && { blinding: invoice.secret }),
  })
  const signature = 'offer(string,address,address,bytes32,bytes,bytes,bytes,bytes)'
  return { id, result: await own.contract.write({ signature, values: [...payment, prefix] }) }
}

/** Both parties can compute the secret of the invoice, so they exchange nothing but the two amounts. */
export async function offerSwap<TResult>(
  own: OwnAccount<TResult>,
  {
    price,
    ...terms
  }: HiddenOfferTerms & { readonly price: { readonly asset: string; readonly amount: bigint } },
): Promise<MadeOffer<TResult>> {
  const { contract } = own
  const id = newId(own)
  // Otherwise the money would be locked for an offer that nobody can take.
  await readAccount(contract, price.asset, own.owner)
  await assertVersion2(contract, price.asset)
  const { viewingKey } = await readAccount(contract, own.asset, terms.to)
  const invoice = idOf(price.amount, sharedSecret(own.viewingKey, viewingKey, fromHex(id)))
  return makeOffer(own, { ...terms, delivery: swapFor(price.asset, invoice) }, id)
}

export async function takeOffer<TResult>(
  own: OwnAccount<TResult>,
  id: string,
  { amount, delivery }: HiddenSale,
): Promise<TResult> {
  const stored = await offerFor(own, id, amount)
  const { offer } = stored
  if (!asksFor(stored, delivery))
    refuse(`the offer is for another delivery: ${offer.call} of ${offer.contract}`)
  await assertDeliverable(own, offer.id, delivery)
  const call = { signature: delivery.signature, values: [offer.id, ...delivery.values] }
  return contractAt(own.contract, delivery.contract).write(call)
}

export async function takeSwap<TResult>(
  own: OwnAccount<TResult>,
  id: string,
  {
    amount,
    price,
    payer,
  }: { readonly amount: bigint; readonly price: bigint; readonly payer: OwnAccount },
): Promise<TResult> {
  const stored = await offerFor(own, id, amount)
  const blinding = sharedSecret(own.viewingKey, pointsOf(stored.statement, AT.sender), fromHex(id))
  const memo = idOf(price, blinding)
  if (!asksFor(stored, swapFor(payer.asset, memo)))
    refuse('the offer asks for another price or asset')
  const payment = await payer.payment({ to: stored.offer.from, amount: price, memo, blinding })
  const signature = 'swap(string,address,address,bytes32,bytes,bytes,bytes,bytes32)'
  return own.contract.write({ signature, values: [...payment, stored.offer.id] })
}

/** Gives the money back to the sender, as a pending payment. The receiver can always do it, and anybody once the offer is expired or void. */
export async function releaseHiddenOffer<TResult>(
  contract: HiddenAssetContract<TResult>,
  id: string,
): Promise<TResult> {
  await assertSettlement(contract)
  const { offer } = await readOffer(contract, id)
  return contract.write({ signature: HiddenSignature.release, values: [offer.id] })
}

async function offerFor(own: OwnAccount, id: string, amount: bigint): Promise<StoredOffer> {
  assertAmount(amount)
  await assertSettlement(own.contract)
  await own.read()
  const stored = await readOffer(own.contract, id)
  const { state, to } = stored.offer
  if (state !== 'open') refuse(`the offer is ${state}`)
  if (bareAddress(to) !== bareAddress(own.owner)) refuse('the offer is for another account')
  if (!equalBytes(stored.asset, utf8(own.asset))) refuse('the offer pays in another asset')
  const offered = addCredit(NO_BALANCE, creditOf(stored.statement)) ?? NO_BALANCE
  if (!opens(offered, { viewingKey: own.viewingKey, amount }))
    refuse('the offer pays another amount')
  return stored
}

/** An offer for a wrong contract would lock its money until it expires. */
async function assertDeliverable(
  own: OwnAccount,
  id: string,
  { contract, signature, values }: HiddenDelivery,
): Promise<void> {
  if (contract === HIDDEN_ASSET_ADDRESS) return
  const reason = await own.contract
    .at?.(contract)
    .whyNotCallable?.({ signature, values: [id, ...values] })
  if (reason !== undefined) refuse(`0x${bareAddress(contract)} cannot deliver: ${reason}`)
}

function asksFor({ offer, terms }: StoredOffer, delivery: HiddenDelivery): boolean {
  return equalBytes(encodeTerms(offer.id, offer.expiresAt, delivery), terms)
}

function swapFor(asset: string, invoice: Uint8Array): HiddenDelivery {
  return {
    contract: HIDDEN_ASSET_ADDRESS,
    signature: HiddenSignature.swapDelivery,
    values: [asset, invoice],
  }
}

function newId({ owner }: OwnAccount): string {
  return `0x${bareAddress(owner)}${toHex(scalarBytes(randomScalar(systemRandom)).subarray(20))}`
}
