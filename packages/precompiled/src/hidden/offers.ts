/**
 * Delivery against hidden payment (protocol/hidden-settlement §3). An *offer* is a hidden payment that has left the balance of
 * its *sender*, the buyer, and has not yet reached its *receiver*, the seller. Its *terms* name an expiry and one exact call
 * of one contract, the *delivery*. While that contract runs that call, it calls `settle` here, so goods and money move in one
 * transaction or not at all. In a *swap* the delivery is a second hidden payment, from the receiver to the sender.
 *
 * An offer *ends* once, when it is settled or released. Until then its row says `open`, and `stateOf` tells three cases
 * apart. It is `open` while it can be settled. It is `expired` after its expiry, and `void` once its receiver or the auditor may be
 * unable to read it. Such an offer can only be released, and locks its money until then.
 *
 * Invariants:
 * - The money of an offer is credited exactly once: to the receiver when it is settled, or to the sender when it is released.
 * - Only the contract in the terms can settle an offer, and only with exactly the agreed call.
 * - The sender cannot take an open offer back. The receiver can release it at any time, and anybody can once it is expired or void.
 * - The sender cannot replace its viewing key while one of its offers has not ended (keys.ts), so it can read a refund.
 * - With the extension `ownership`, the same holds in the asset of the price of a swap, so the receiver can always pay it.
 * @module
 */
import {
  assert,
  type ByteText,
  bytesToBigInt,
  bytesToText,
  concatBytes,
  equalBytes,
  fromHex,
  textToBytes,
  toHex,
  utf8,
} from '@bcos-ts/common'
import type { Address } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import {
  AT,
  creditFor,
  HIDDEN_ASSET_ADDRESS,
  HiddenSignature,
  OFFER_LIFE_MS_MAX,
  pointsOf,
  recordedAmountsOf,
} from '@bcos-ts/protocol/internal/hidden'
import type { NativeFrame } from '../framework/declaration.ts'
import { readArgument } from '../framework/decode-arguments.ts'
import { refuse } from '../framework/refusal.ts'
import { hasOwnership } from '../ownership.ts'
import { assertPayable, type AssetBook, beginV2Change, type Order } from './asset-book.ts'
import { addHolder, isPaid, keyOf } from './asset-records.ts'
import { accountOf, assetNamed, findAccount } from './asset-rows.ts'
import { upgradeOf } from './asset-versions.ts'
import { assertSupervised, isSupervised } from './consent.ts'
import {
  addToCount,
  assertNotPaused,
  AWAITED_PRICES,
  BINDINGS,
  countIn,
  LOST_KEYS,
  OFFER_LISTS,
  type OfferField,
  OFFERS,
  putSettlementAccount,
  type Row,
  settlementAccountOf,
} from './settlement-rows.ts'

const SIGNATURE = /^[\w$]{1,64}\(bytes32[\w,()[\]]{0,128}\)$/
const ARGUMENT_BYTES_MAX = 1024
const OPEN_MAX = 64
const LIFE_MS_MAX = BigInt(OFFER_LIFE_MS_MAX)
const WORD = 32
/** The terms begin with the expiry (8 bytes), the contract (20), and the lengths of the signature (1) and of the arguments (2). */
const HEAD_BYTES = 8 + 20 + 1 + 2
const GAS = 20_000

/** For which call, and until when, an offer pays. */
interface Terms {
  /** The id of the offer, which is the first argument of the delivery. */
  readonly id: Uint8Array
  readonly expires: bigint
  readonly target: Address
  readonly signature: ByteText
  readonly args: Uint8Array
}

type Offer = Row<OfferField>
type Payment = Required<Pick<Order, 'asset' | 'from' | 'to' | 'memo'>>

export class OfferBook {
  readonly #book: AssetBook

  constructor(book: AssetBook) {
    this.#book = book
  }

  /** Takes the amount from the balance of the sender. The proof is bound to the encoded terms, so nobody can change them. */
  offer(call: NativeFrame, order: Order & Payment, encodedTerms: Uint8Array): void {
    const { asset, from, to } = order
    const terms = termsOf(encodedTerms)
    const id = toHex(terms.id)
    beginV2Change(call, asset)
    assertTerms(call, terms)
    // An id begins with the address of its sender, so that no other account can use that id first.
    if (!id.startsWith(from)) refuse('the id of an offer begins with its sender')
    if (OFFERS.find(call, id) !== undefined) refuse('the offer exists')
    if (from === to) refuse('an offer is for another account')
    assertPayable(call, [asset, to])
    assertNotPaused(call, [asset, to])
    const open = unendedOfferIdsOf(call, asset, from)
    if (open.length >= OPEN_MAX) refuse('an account has at most 64 open offers: release some')
    const statement = this.#book.take(call, order, { prefix: encodedTerms })
    if (hasOwnership(call.tables)) {
      if (this.#book.isInvoice(order.memo, statement) && isPaid(call, [asset, to], order.memo))
        refuse('the invoice is paid already')
      bind(call, order, terms)
    }
    OFFERS.put(call, id, {
      asset: toHex(textToBytes(asset)),
      sender: from,
      receiver: to,
      memo: toHex(order.memo),
      points: toHex(statement),
      terms: toHex(encodedTerms),
      state: 'open',
      block: String(call.blockNumber),
      end_block: '0',
    })
    putSettlementAccount(call, [asset, from], { open_offers: [...open, id].join('') })
    for (const owner of [from, to]) {
      addHolder(call, [asset, owner])
      const count = BigInt(settlementAccountOf(call, [asset, owner])('offers'))
      OFFER_LISTS.put(call, keyOf(asset, owner, count), { offer: id })
      putSettlementAccount(call, [asset, owner], { offers: String(count + 1n) })
    }
  }

  /**
   * Pays the receiver. The caller must be the contract in the terms, and `input` the call that it is running. That contract
   * decides who may deliver. The result tells it who has paid whom, and lets it compare the hidden amount with an invoice.
   */
  settle(
    call: NativeFrame,
    id: Uint8Array,
    input: Uint8Array,
  ): readonly [asset: ByteText, from: Address, to: Address, invoice: Uint8Array] {
    const offer = this.#settleOrRefuse(call, id, call.sender, input)
    const { asset, from, to } = paymentOf(offer)
    return [asset, from, to, this.#book.commitmentOf(fromHex(offer('points')))]
  }

  /**
   * The receiver of an offer takes it, and makes the payment `order` in return. The terms name the asset of that payment and
   * its invoice, which is a commitment to the amount. The memo of `order` must be that invoice.
   */
  swap(call: NativeFrame, id: Uint8Array, order: Order & Payment): void {
    const { asset, memo } = order
    const args = swapArguments(id, asset, memo)
    const offer = this.#settleOrRefuse(
      call,
      id,
      HIDDEN_ASSET_ADDRESS,
      concatBytes(selectorOf(HiddenSignature.swapDelivery, call.suite), args),
    )
    if (order.from !== offer('receiver') || order.to !== offer('sender'))
      refuse('the offer is for another account')
    beginV2Change(call, asset)
    assertSupervised(call, asset)
    const statement = this.#book.take(call, order)
    if (!equalBytes(this.#book.commitmentOf(statement), memo))
      refuse('the offer asks for another amount')
    this.#payReceiver(call, id, order, statement)
  }

  /** Gives the money back to the sender as a pending payment, which its wallet collects. No record is added, because nobody was paid. */
  release(call: NativeFrame, id: Uint8Array): void {
    const offer = readUnendedOffer(call, id)
    const { asset, from, to } = paymentOf(offer)
    if (call.sender !== to && stateOf(call, offer) === 'open')
      refuse('until the offer expires, only its receiver can release it')
    const amounts = recordedAmountsOf(fromHex(offer('points')))
    this.#book.addPending(call, [asset, from], creditFor(amounts, 'sender'))
    end(call, id, offer, 'released')
  }

  /** Checks that `target` delivers with exactly the agreed call, pays the receiver, and ends the offer. */
  #settleOrRefuse(call: NativeFrame, id: Uint8Array, target: Address, input: Uint8Array): Offer {
    const offer = readUnendedOffer(call, id)
    const terms = termsOf(fromHex(offer('terms')))
    const agreed = concatBytes(selectorOf(terms.signature, call.suite), terms.args)
    if (target !== terms.target || !equalBytes(input, agreed))
      refuse('the offer is for another call')
    const state = stateOf(call, offer)
    if (state === 'expired') refuse('the offer has expired')
    if (state === 'void') {
      const other = hasOwnership(call.tables) ? ', or the group requires another auditor' : ''
      refuse(`the offer is void, because a viewing key was replaced${other}`)
    }
    this.#payReceiver(call, id, paymentOf(offer), fromHex(offer('points')))
    end(call, id, offer, 'settled')
    return offer
  }

  /** Credits the receiver of a payment whose amount has left its sender already, and emits the event that audits read. */
  #payReceiver(call: NativeFrame, id: Uint8Array, payment: Payment, statement: Uint8Array): void {
    const { asset, from, to } = payment
    this.#book.creditAndRecord(call, payment, statement, toHex(id))
    call.emitLog?.({
      address: HIDDEN_ASSET_ADDRESS,
      topics: [
        call.suite.hash(utf8(HiddenSignature.settlementEvent)),
        new Uint8Array(id),
        ...[from, to].map((one) => encodeAbi(['address'], [one])),
      ],
      data: encodeAbi(['string', 'bytes'], [textToBytes(asset), recordedAmountsOf(statement)]),
    })
  }
}

export function paymentOf(offer: Offer): Payment {
  const asset = bytesToText(fromHex(offer('asset')))
  return { asset, from: offer('sender'), to: offer('receiver'), memo: fromHex(offer('memo')) }
}

/** The state of an offer: the stored one, or `expired` or `void` for an open offer that can no longer be settled. */
export function stateOf(call: NativeFrame, offer: Offer): string {
  if (offer('state') !== 'open') return offer('state')
  const { id, expires } = termsOf(fromHex(offer('terms')))
  if (timeOf(call) >= expires) return 'expired'
  const { asset, to } = paymentOf(offer)
  // The statement has the keys of receiver and auditor, one after the other, as they were at the time of the offer.
  // The amount is encrypted for those. The holder of a newer key could not read it.
  const statement = fromHex(offer('points'))
  const auditor = pointsOf(statement, AT.auditor)
  const isForReceiver = equalBytes(
    pointsOf(statement, AT.receiver),
    accountOf(call, asset, to).viewingKey,
  )
  const binding = BINDINGS.find(call, toHex(id))
  // The offer stays valid while the auditor's key has only been replaced with a link to the old key, because the new key can then read it
  // too. So a creator that audits its own asset cannot void its offers.
  const isForAuditor =
    equalBytes(auditor, assetNamed(call, asset).auditor) ||
    binding?.('lost_keys') === String(countIn(call, LOST_KEYS, keyOf(asset)))
  const price = priceAssetOf(binding)
  const isAccepted =
    isSupervised(call, asset, auditor) && (price === '' || isSupervised(call, price))
  return isForReceiver && isForAuditor && isAccepted ? 'open' : 'void'
}

function swapArguments(id: Uint8Array, asset: ByteText, invoice: Uint8Array): Uint8Array {
  return encodeAbi(['bytes32', 'string', 'bytes32'], [id, textToBytes(asset), invoice])
}

/**
 * Stores how often the auditor's key has been lost so far, by which `stateOf` tells whether a new offer is still valid. For a swap, it also
 * stores the asset of the price, and counts the price as awaited by the sender's account.
 */
function bind(call: NativeFrame, { asset, from }: Payment, terms: Terms): void {
  const price = terms.target === HIDDEN_ASSET_ADDRESS ? checkedPriceAsset(call, from, terms) : ''
  if (price !== '') addToCount(call, AWAITED_PRICES, keyOf(price, from), 1n)
  const lost = String(countIn(call, LOST_KEYS, keyOf(asset)))
  BINDINGS.put(call, toHex(terms.id), { price: keyOf(price), lost_keys: lost })
}

/** The asset of the price of a new swap. It fails the call unless the sender can be paid in that asset. */
function checkedPriceAsset(
  call: NativeFrame,
  from: Address,
  { id, signature, args }: Terms,
): ByteText {
  const name = readArgument('string', args, WORD)
  const asset = typeof name === 'string' ? name : ''
  const invoice = args.subarray(2 * WORD, 3 * WORD)
  const isSwap = signature === HiddenSignature.swapDelivery && invoice.length === WORD
  if (!isSwap || !equalBytes(args, swapArguments(id, asset, invoice)))
    refuse('an offer for this contract names a swap')
  if (findAccount(call, asset, from) === undefined || upgradeOf(call, asset) === undefined)
    refuse(
      'the sender of a swap needs an account in the asset of the price, which must have version 2',
    )
  assertNotPaused(call, [asset, from])
  assertSupervised(call, asset)
  return asset
}

/** The asset in which the price of a swap is paid. It is empty for an offer that is no swap, or that is older than the extension `ownership`. */
function priceAssetOf(binding: Row<'price'> | undefined): ByteText {
  return bytesToText(fromHex(binding?.('price') ?? ''))
}

function termsOf(bytes: Uint8Array): Terms {
  const argsAt = HEAD_BYTES + (bytes[28] ?? 0)
  if (bytes.length < argsAt || bytes.length !== argsAt + Number(bytesToBigInt(bytes, 29, 31)))
    refuse('the terms are damaged')
  return {
    id: bytes.subarray(argsAt, argsAt + WORD),
    expires: bytesToBigInt(bytes, 0, 8),
    target: toHex(bytes.subarray(8, 28)),
    signature: bytesToText(bytes.subarray(HEAD_BYTES, argsAt)),
    args: bytes.subarray(argsAt),
  }
}

function assertTerms(call: NativeFrame, { id, expires, signature, args }: Terms): void {
  if (expires <= timeOf(call)) refuse('the expiry is in the past')
  if (expires > timeOf(call) + LIFE_MS_MAX) refuse('an offer expires within 30 days')
  if (args.length > ARGUMENT_BYTES_MAX)
    refuse('the arguments of a delivery have at most 1024 bytes')
  if (!SIGNATURE.test(signature) || id.length < WORD)
    refuse('a delivery is a function whose first argument is the id of the offer')
}

/** Reads an offer that has not ended, and fails the call for any other. */
function readUnendedOffer(call: NativeFrame, id: Uint8Array): Offer {
  call.gas.add(GAS)
  const offer = OFFERS.find(call, toHex(id)) ?? refuse('unknown offer')
  beginV2Change(call, paymentOf(offer).asset)
  if (offer('state') !== 'open') refuse(`the offer is ${offer('state')} already`)
  return offer
}

function end(call: NativeFrame, id: Uint8Array, offer: Offer, state: 'settled' | 'released'): void {
  assert(offer('state') !== 'settled' && offer('state') !== 'released', 'an offer ends only once')
  const { asset, from } = paymentOf(offer)
  const others = unendedOfferIdsOf(call, asset, from).filter((one) => one !== toHex(id))
  putSettlementAccount(call, [asset, from], { open_offers: others.join('') })
  const price = priceAssetOf(BINDINGS.find(call, toHex(id)))
  if (price !== '') addToCount(call, AWAITED_PRICES, keyOf(price, from), -1n)
  OFFERS.put(call, toHex(id), { state, end_block: String(call.blockNumber) })
}

/** The ids of the offers that an account has made and that still lock its money. */
function unendedOfferIdsOf(call: NativeFrame, asset: ByteText, owner: Address): readonly string[] {
  return settlementAccountOf(call, [asset, owner])('open_offers').match(/.{64}/g) ?? []
}

function timeOf({ timestamp }: NativeFrame): bigint {
  return timestamp ?? refuse('the executor does not tell native contracts the time')
}
