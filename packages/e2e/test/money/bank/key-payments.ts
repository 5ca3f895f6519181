/**
 * Moves the assets of a holder to the shop, by each route that its key, a thief or its successor can try.
 * @module
 */
import { bareHex, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { SUCCESSOR_CALL, SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { accountOfSuccessor, NativeAddress } from '@bcos-ts/sdk'
import { FEE_RESERVE } from './bank-run.ts'
import type { Books } from './books.ts'
import { type Message, programOf } from './group.ts'
import { type KeyParts, type Outcome, sendBySdk, sendByWallet } from './key-clients.ts'
import { SHOP, type Signer } from './key-model.ts'
import { type Holder, HOLDERS, type Spending } from './key-plan.ts'

export const REGISTRY = 'registry'
export const TITLES_EACH = 4
const ALLOWANCE = 10_000

/** Without `from`, the caller pays. The books learn what these bytes mean. */
export function tokenPayment(
  { group, model }: Books,
  { from, to, amount }: { readonly from?: string; readonly to: string; readonly amount: bigint },
): Message {
  const [token, payee] = [group.address('token'), group.address(to)]
  const message =
    from === undefined
      ? group.message(token, 'transfer(address,uint256)', payee, amount)
      : group.message(
          token,
          'transferFrom(address,address,uint256)',
          group.address(from),
          payee,
          amount,
        )
  group.explain(token, message.data, {
    do: 'deal',
    apply: (place, caller) =>
      model.pay(place, { asset: 'token', from: from ?? caller, to, amount }),
  })
  return message
}

export class KeyPayments {
  /** The numbers of the titles of each holder. */
  readonly titles: ReadonlyMap<Holder, number[]> = new Map(
    HOLDERS.map((holder, index) => [
      holder,
      Array.from({ length: TITLES_EACH }, (_, at) => index * TITLES_EACH + at),
    ]),
  )
  readonly #parts: KeyParts
  #count = 0

  constructor(parts: KeyParts) {
    this.#parts = parts
  }

  /** Resolves with `undefined` when the group lacks the route, or the holder the asset. */
  async send(step: Spending, signer: Signer): Promise<Outcome | undefined> {
    const { of, holding, route } = step
    const { group } = this.#parts.books
    const titles = this.titles.get(of)!
    if (route === 'delegation' && group.chainId === undefined) return undefined
    if (holding === 'coin' && !group.hasGenesisCoins) return undefined
    const title = holding === 'title' ? titles.shift() : 0
    if (title === undefined) return undefined
    const message = this.#messageOf(step, title)
    const outcome = await this.#sendOver(step, signer, message)
    const hasLog = (address: string): boolean =>
      outcome.receipt?.logs.some((log) => bareHex(log.address) === address) === true
    // A puppet hides the failure of its call, and an address without code accepts everything.
    const isDone =
      outcome.isDone &&
      (holding === 'coin' || holding === 'row'
        ? route === 'own key' || hasLog(SUCCESSORS_ADDRESS)
        : hasLog(message.to))
    if (holding === 'title' && !isDone) titles.push(title)
    return { ...outcome, isDone }
  }

  #messageOf(step: Spending, title: number): Message {
    const { of, holding, route } = step
    const { books } = this.#parts
    const { group } = books
    const shop = group.address(SHOP)
    const amount = this.#amountOf(step)
    switch (holding) {
      case 'coin':
        return { to: shop, data: EMPTY_BYTES, value: amount }
      case 'token':
        return tokenPayment(books, { to: SHOP, amount, ...(route === 'allowance' && { from: of }) })
      case 'approval': {
        const allowed = route === 'own key' ? ALLOWANCE : 0
        return group.message(group.address('token'), 'approve(address,uint256)', shop, allowed)
      }
      case 'row': {
        const row = [REGISTRY, String(amount), '{"note":""}', '']
        return group.message(NativeAddress.crud, 'insert(string,string,string,string)', ...row)
      }
      default:
        return route === 'permit'
          ? this.#permit(of, title)
          : group.message(group.address('titles'), 'transfer(address,uint256)', shop, title)
    }
  }

  #amountOf({ of, holding, route, isWhole }: Spending): bigint {
    const { model } = this.#parts.books
    if (isWhole !== true) return BigInt((this.#count += 1))
    if (holding !== 'coin') return model.balance('token', of)
    // A successor pays the fee, so the retired account keeps nothing.
    return model.balance('coin', of) - (route === 'own key' ? FEE_RESERVE : 0n)
  }

  #permit(of: Holder, title: number): Message {
    const { books, network } = this.#parts
    const { group } = books
    const [suite, keys, shop] = [network.suite, network.keysOf(of), group.address(SHOP)]
    const signature = suite.sign(suite.hash(encodeAbi(['address', 'uint256'], [shop, title])), keys)
    return group.message(
      group.address('titles'),
      'permit(address,uint256,bytes32,bytes32,uint8,bytes)',
      shop,
      title,
      signature.subarray(0, 32),
      signature.subarray(32, 64),
      27 + (signature[64]! & 1),
      suite.name === 'guomi' ? keys.publicKey : EMPTY_BYTES,
    )
  }

  #sendOver(
    { of, route, isByWallet, isReplaced }: Spending,
    signer: Signer,
    inner: Message,
  ): Promise<Outcome> {
    const parts = this.#parts
    const { group } = parts.books
    const key = parts.network.keyOf(signer)
    const account = parts.network.accountOfKey(key)
    const hasWallet = isByWallet === true && group.chainId !== undefined
    if (route === 'successor' && !hasWallet)
      return sendBySdk(parts, accountOfSuccessor(account, group.address(of)), inner, isReplaced)
    const values = [group.address(of), inner.to, inner.value, inner.data]
    const callAs = group.message(SUCCESSORS_ADDRESS, SUCCESSOR_CALL, ...values)
    const run = (on: string, call: Message): Message =>
      group.message(group.address(on), 'run(bytes)', programOf('call', call))
    const messages: Partial<Record<Spending['route'], Message>> = {
      successor: callAs,
      impostor: callAs,
      contract: run('puppet', callAs),
      delegation: run(of, inner),
    }
    const message = messages[route] ?? inner
    return hasWallet ? sendByWallet(parts, key, message) : sendBySdk(parts, account, message)
  }
}
