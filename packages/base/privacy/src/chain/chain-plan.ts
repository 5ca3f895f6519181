import { assert, concatBytes, EMPTY_BYTES, systemRandom, toHex } from '@bcos-ts/common/internal'
import { HiddenSignature, pointsOf } from '@bcos-ts/protocol/internal/hidden'
/**
 * Computes the encrypted balance after each payment of a chain before any proof, so that all proofs can be made at once.
 * @module
 */
import { proveSoon } from '#proof-threads'
import { ownPointSums } from '../curve/engine.ts'
import { BASE, modulo, pointBytes, randomScalar, scalarAt, scalarBytes } from '../curve/points.ts'
import { type AccountView, type ContractCall, readAccount } from '../hidden/contract.ts'
import { SLOT, sumOf, VALUE } from '../hidden/generators.ts'
import { assertAmount } from '../hidden/invoice.ts'
import { amountsOf, type Debit, type OwnAccount } from '../hidden/own-account.ts'
import { assertUsable } from '../hidden/receiver.ts'

/** A payment, and the account that makes it. */
export interface LinkOrder extends Pick<Debit, 'to' | 'amount' | 'memo' | 'blinding'> {
  readonly own: OwnAccount
}

/** The part of an account that only its owner changes. */
interface Funds extends Pick<AccountView, 'viewingKey' | 'balance' | 'counter'> {
  readonly available: bigint
}

/** What the node has said about the parties of a payment. */
interface Basis {
  readonly funds: Funds
  readonly receiver: Uint8Array
  readonly auditor: Uint8Array
}

/** A payment whose proof is valid directly after the link before it. */
export interface Link {
  /** All that the proof assumes. */
  readonly assumptions: string
  readonly before: Funds
  readonly after: Funds
  /** The first call begins the proof. It resolves with `undefined` if the payment cannot be proved. */
  prove(): Promise<ContractCall | undefined>
}

/** It reads each account and key once. Its payments can be in several assets. */
export class ChainPlan {
  /** The most received payments that one of its accounts has not collected. */
  pendingPayments = 0n
  readonly #committed = new Map<string, Promise<Funds>>()
  readonly #predicted = new Map<string, Funds>()
  readonly #keys = new Map<string, Promise<Uint8Array>>()

  /** Makes the checks of a single payment, except that of the balance, and throws their errors. */
  async read({ own, to, amount }: LinkOrder): Promise<Basis> {
    assertAmount(amount)
    const { contract, asset, trustedAuditor = EMPTY_BYTES } = own
    const [funds, auditor, receiver] = await Promise.all([
      once(this.#committed, nameOf(own), () => this.#readFunds(own)),
      once(this.#keys, `auditor ${toHex(trustedAuditor)} ${asset}`, () => own.auditor()),
      once(this.#keys, `receiver ${to} ${asset}`, async () => {
        await assertUsable(contract, to)
        return (await readAccount(contract, asset, to)).viewingKey
      }),
    ])
    return { funds, auditor, receiver }
  }

  /** The next link, which is `earlier` if that still fits. Returns `undefined` if the rest of the balance is too low. */
  append(order: LinkOrder, basis: Basis, earlier: Link | undefined): Link | undefined {
    const { own, amount } = order
    const funds = this.#predicted.get(nameOf(own)) ?? basis.funds
    if (amount > funds.available) return undefined
    const points = concatBytes(funds.viewingKey, funds.balance, basis.receiver, basis.auditor)
    const assumptions = [toHex(points), funds.counter, order.to, amount, nameOf(own)].join()
    const link =
      earlier?.assumptions === assumptions
        ? earlier
        : { assumptions, ...linkOf(order, { ...basis, funds }) }
    this.#predicted.set(nameOf(own), link.after)
    return link
  }

  async #readFunds(own: OwnAccount): Promise<Funds> {
    const account = await own.read()
    if (account.payments > this.pendingPayments) this.pendingPayments = account.payments
    return { ...account, available: await own.availableIn(account) }
  }
}

const nameOf = ({ owner, asset }: OwnAccount): string => `${owner} ${asset}`

function once<T>(known: Map<string, T>, key: string, read: () => T): T {
  const value = known.get(key) ?? read()
  known.set(key, value)
  return value
}

function linkOf(order: LinkOrder, { funds, receiver, auditor }: Basis): Omit<Link, 'assumptions'> {
  const { own, to, memo, amount, blinding = scalarBytes(randomScalar(systemRandom)) } = order
  const after = fundsAfter(funds, amount, scalarAt(blinding, 0))
  const prove = async (): Promise<ContractCall> => {
    const { statement, proof } = await proveSoon(own.proofs, {
      context: own.contextOf(order, funds.counter),
      viewingKey: own.viewingKey,
      receiver,
      auditor,
      balance: funds.balance,
      balanceAmount: funds.available,
      amount,
      blinding,
    })
    const note = own.note(after.balance, after.available)
    const values = [own.asset, own.owner, to, memo, amountsOf(statement), proof, note]
    return { signature: HiddenSignature.transfer, values }
  }
  let call: Promise<ContractCall | undefined> | undefined
  return { before: funds, after, prove: () => (call ??= prove().catch(() => undefined)) }
}

/** Amount and blinding factor belong to one payment, so they may use the quick engine. The key here is the public one. */
function fundsAfter(funds: Funds, amount: bigint, blinding: bigint): Funds {
  const { viewingKey, balance, counter, available } = funds
  const sums = ownPointSums()
  const sum = (points: readonly Uint8Array[], factors: readonly bigint[]): Uint8Array => {
    assert(sums.read(SLOT.free, concatBytes(...points)), 'a decrypted balance consists of points')
    return sumOf(sums, SLOT.free, factors.map(modulo))
  }
  const rest = concatBytes(
    sum([pointsOf(balance, 0), pointBytes(BASE), pointBytes(VALUE)], [1n, -blinding, -amount]),
    sum([pointsOf(balance, 1), viewingKey], [1n, -blinding]),
  )
  return { viewingKey, balance: rest, counter: counter + 1n, available: available - amount }
}
