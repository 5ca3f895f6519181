/**
 * Predicts which proof a call of HiddenAsset 0x4002 will have verified, so that a node can do that earlier. A wrong
 * prediction only costs time, because the contract builds its own claim from the state in which it runs.
 * @module
 */
import { EMPTY_BYTES, equalBytes } from '@bcos-ts/common/internal'
import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { AMOUNTS_BYTES } from '@bcos-ts/protocol/internal/hidden'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { decodeArguments } from '../framework/decode-arguments.ts'
import type { NativeHiddenTransfers } from '../native-hidden-transfers.ts'
import { claimOf, type Order, type PaymentClaim } from './asset-book.ts'
import { accountKey, findAccount } from './asset-rows.ts'
import { hiddenAsset } from './asset.ts'

const SELECTOR_BYTES = 4
/** The longest call data that is read for a claim. An offer with the longest terms has less than 4 KiB. */
const CALL_BYTES_MAX = 8192

/**
 * Returns a function that reads the claim of a direct call, or `undefined` if the call will verify no payment. It assumes
 * that the calls which it has read with the same `tables` succeed before this one.
 */
export function hiddenClaimReader(
  proofs: NativeHiddenTransfers,
  suite: CryptoSuite,
): (tables: StateTables, sender: Address, data: Uint8Array) => PaymentClaim | undefined {
  const payments = hiddenAsset(proofs)
    .functions.filter(({ inputs }) => inputs.some(({ name }) => name === 'amounts'))
    .map(({ inputs, selectorText }) => ({ inputs, selector: selectorOf(selectorText, suite) }))
  const nextClaim = chainedClaims(proofs)
  return (tables, from, data) => {
    const called = data.subarray(0, SELECTOR_BYTES)
    const inputs = payments.find(({ selector }) => equalBytes(selector, called))?.inputs
    if (inputs === undefined || data.length > CALL_BYTES_MAX) return undefined
    const values = decodeArguments(inputs, data, SELECTOR_BYTES)
    const valueOf = (name: string): unknown => values[inputs.findIndex((one) => one.name === name)]
    const text = (name: string): string | undefined => {
      const value = valueOf(name)
      return typeof value === 'string' ? value : undefined
    }
    const bytes = (name: string): Uint8Array | undefined => {
      const value = valueOf(name)
      return value instanceof Uint8Array ? value : undefined
    }
    // A withdrawal has no receiver and no memo. The memo of a swap is its invoice.
    const [asset = '', to = from] = [text('asset'), text('to')]
    const memo = bytes('memo') ?? bytes('invoice')
    const [amounts, proof = EMPTY_BYTES, terms = EMPTY_BYTES] = ['amounts', 'proof', 'terms'].map(
      bytes,
    )
    if (text('from') !== from || amounts?.length !== AMOUNTS_BYTES) return undefined
    if ([from, to].some((owner) => findAccount({ tables }, asset, owner) === undefined))
      return undefined
    const order = { asset, from, to, amounts, proof, ...(memo && { memo }) }
    return nextClaim(tables, order, terms)
  }
}

/**
 * Returns a function that predicts the claim of an order. It assumes the balance that the sender has after its previous order with the same
 * `tables`.
 */
function chainedClaims(proofs: NativeHiddenTransfers) {
  const latest = new WeakMap<StateTables, Map<string, ReturnType<typeof claimOf>>>()
  return (tables: StateTables, order: Omit<Order, 'note'>, terms: Uint8Array): PaymentClaim => {
    const ofAccounts = latest.get(tables) ?? new Map<string, ReturnType<typeof claimOf>>()
    const key = accountKey(order.asset, order.from)
    const before = ofAccounts.get(key)
    const predicted = before && {
      ...before.sender,
      balance: proofs.balanceAfter(before.claim.statement),
      counter: before.sender.counter + 1n,
    }
    const found = claimOf({ tables }, order, terms, predicted)
    latest.set(tables, ofAccounts.set(key, found))
    return found.claim
  }
}
