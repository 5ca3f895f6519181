/**
 * Offers: hidden payments that wait for one call of a contract (protocol/hidden-settlement §3).
 * @module
 */
import {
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
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { type AssetBook, beginV2Change, type Order } from './hidden-asset-book.ts'
import { addHolder, keyOf } from './hidden-asset-records.ts'
import { accountOf, assetNamed } from './hidden-asset-rows.ts'
import {
  assertNotPaused,
  OFFER_LISTS,
  type OfferField,
  OFFERS,
  putStanding,
  type Row,
  standingOf,
} from './hidden-settlement-rows.ts'

const EVENT = 'HiddenSettlement(bytes32,address,address,string,bytes)'
const SWAP = 'swap(bytes32,string,bytes32)'
const SIGNATURE = /^[\w$]{1,64}\(bytes32[\w,()[\]]{0,128}\)$/
const ARGUMENT_BYTES_MAX = 1024
const OPEN_MAX = 64
const LIFE_MS_MAX = 30n * 86_400_000n
const POINT_BYTES = 33
const WORD = 32
/** Expiry, contract, and the lengths of signature and arguments. */
const HEAD_BYTES = 8 + 20 + 1 + 2
const GAS = 20_000

/** For what, and until when, an offer pays. */
interface Terms {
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

  offer(call: NativeFrame, order: Order & Payment, prefix: Uint8Array): void {
    const { asset, from, to } = order
    const terms = termsOf(prefix)
    const id = toHex(terms.id)
    beginV2Change(call, asset)
    assertTerms(call, terms)
    // Nobody else can then take the id first.
    if (!id.startsWith(from)) refuse('the id of an offer begins with its sender')
    if (OFFERS.find(call, id) !== undefined) refuse('the offer exists')
    if (from === to) refuse('an offer is for another account')
    assertNotPaused(call, [asset, to])
    const open = openOffers(call, asset, from)
    if (open.length >= OPEN_MAX) refuse('an account has at most 64 open offers: release some')
    const statement = this.#book.take(call, order, { prefix })
    OFFERS.put(call, id, {
      asset: toHex(textToBytes(asset)),
      sender: from,
      receiver: to,
      memo: toHex(order.memo),
      points: toHex(statement),
      terms: toHex(prefix),
      state: 'open',
      block: String(call.blockNumber),
      end_block: '0',
    })
    putStanding(call, [asset, from], { open_offers: [...open, id].join('') })
    for (const owner of [from, to]) {
      addHolder(call, [asset, owner])
      const count = BigInt(standingOf(call, [asset, owner])('offers'))
      OFFER_LISTS.put(call, keyOf(asset, owner, count), { offer: id })
      putStanding(call, [asset, owner], { offers: String(count + 1n) })
    }
  }

  /** For the contract that the offer names. `input` is the call that it is running. */
  settle(
    call: NativeFrame,
    id: Uint8Array,
    input: Uint8Array,
  ): readonly [asset: ByteText, from: Address, to: Address, invoice: Uint8Array] {
    const offer = this.#take(call, id, call.sender, input)
    const { asset, from, to } = paymentOf(offer)
    return [asset, from, to, this.#book.commitmentOf(fromHex(offer('points')))]
  }

  /** The receiver of an offer takes it, and pays the invoice that it names in another asset. */
  swap(call: NativeFrame, id: Uint8Array, order: Order & Payment): void {
    const { asset, memo } = order
    const args = encodeAbi(['bytes32', 'string', 'bytes32'], [id, textToBytes(asset), memo])
    const offer = this.#take(
      call,
      id,
      HIDDEN_ASSET_ADDRESS,
      concatBytes(selectorOf(SWAP, call.suite), args),
    )
    if (order.from !== offer('receiver') || order.to !== offer('sender'))
      refuse('the offer is for another account')
    beginV2Change(call, asset)
    const statement = this.#book.take(call, order)
    if (!equalBytes(this.#book.commitmentOf(statement), memo))
      refuse('the offer asks for another amount')
    this.#pay(call, id, order, statement)
  }

  /** Gives the money back, as a pending payment without a record. */
  release(call: NativeFrame, id: Uint8Array): void {
    const offer = openOffer(call, id)
    const { asset, from, to } = paymentOf(offer)
    if (call.sender !== to && stateOf(call, offer) === 'open')
      refuse('until the offer expires, only its receiver can release it')
    const statement = fromHex(offer('points'))
    // Both halves, each with the handle of the sender.
    const credit = [5, 7, 6, 8].map((at) => pointsOf(statement, at, at + 1))
    this.#book.pay(call, [asset, from], concatBytes(...credit))
    end(call, id, offer, 'released')
  }

  #take(call: NativeFrame, id: Uint8Array, target: Address, input: Uint8Array): Offer {
    const offer = openOffer(call, id)
    const terms = termsOf(fromHex(offer('terms')))
    const agreed = concatBytes(selectorOf(terms.signature, call.suite), terms.args)
    if (target !== terms.target || !equalBytes(input, agreed))
      refuse('the offer is for another call')
    const state = stateOf(call, offer)
    if (state === 'expired') refuse('the offer has expired')
    if (state === 'void') refuse('the offer is void, because a viewing key was replaced')
    this.#pay(call, id, paymentOf(offer), fromHex(offer('points')))
    end(call, id, offer, 'settled')
    return offer
  }

  #pay(call: NativeFrame, id: Uint8Array, payment: Payment, statement: Uint8Array): void {
    const { asset, from, to } = payment
    this.#book.deliver(call, payment, statement, toHex(id))
    call.emitLog?.({
      address: HIDDEN_ASSET_ADDRESS,
      topics: [
        call.suite.hash(utf8(EVENT)),
        new Uint8Array(id),
        ...[from, to].map((one) => encodeAbi(['address'], [one])),
      ],
      data: encodeAbi(['string', 'bytes'], [textToBytes(asset), pointsOf(statement, 5, 13)]),
    })
  }
}

export function paymentOf(offer: Offer): Payment {
  const asset = bytesToText(fromHex(offer('asset')))
  return { asset, from: offer('sender'), to: offer('receiver'), memo: fromHex(offer('memo')) }
}

/** An offer that is `expired` or `void` still locks its money. */
export function stateOf(call: NativeFrame, offer: Offer): string {
  if (offer('state') !== 'open') return offer('state')
  if (timeOf(call) >= termsOf(fromHex(offer('terms'))).expires) return 'expired'
  const { asset, to } = paymentOf(offer)
  const keys = concatBytes(accountOf(call, asset, to).viewingKey, assetNamed(call, asset).auditor)
  return equalBytes(pointsOf(fromHex(offer('points')), 1, 3), keys) ? 'open' : 'void'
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

function openOffer(call: NativeFrame, id: Uint8Array): Offer {
  call.gas.add(GAS)
  const offer = OFFERS.find(call, toHex(id)) ?? refuse('unknown offer')
  beginV2Change(call, paymentOf(offer).asset)
  if (offer('state') !== 'open') refuse(`the offer is ${offer('state')} already`)
  return offer
}

function end(call: NativeFrame, id: Uint8Array, offer: Offer, state: string): void {
  const { asset, from } = paymentOf(offer)
  const others = openOffers(call, asset, from).filter((one) => one !== toHex(id))
  putStanding(call, [asset, from], { open_offers: others.join('') })
  OFFERS.put(call, toHex(id), { state, end_block: String(call.blockNumber) })
}

function openOffers(call: NativeFrame, asset: ByteText, owner: Address): readonly string[] {
  return standingOf(call, [asset, owner])('open_offers').match(/.{64}/g) ?? []
}

function timeOf({ timestamp }: NativeFrame): bigint {
  return timestamp ?? refuse('the executor does not tell native contracts the time')
}

function pointsOf(statement: Uint8Array, from: number, to: number): Uint8Array {
  return statement.subarray(POINT_BYTES * from, POINT_BYTES * to)
}
