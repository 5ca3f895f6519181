/**
 * Accounts of hidden assets, over a client of the native contract `HiddenAsset` (protocol/hidden-transfers §6).
 * @module
 */
import { copyOfArgument, unsignedArgument } from '@bcos-ts/common/internal'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { WalletQueue } from '../chain/wallet-queue.ts'
import { UnknownBalanceError } from '../errors.ts'
import { disclose, type DisclosedPayment } from '../settlement/disclosure.ts'
import { announceKey, recover, replaceKey, requestRecovery } from '../settlement/key-change.ts'
import {
  type HiddenOfferTerms,
  type HiddenSale,
  makeOffer,
  type MadeOffer,
  offerSwap,
  takeOffer,
  takeSwap,
} from '../settlement/offers.ts'
import { type HiddenOffer, ownOffers } from '../settlement/read-offers.ts'
import { deposit, findVault } from '../settlement/vault.ts'
import { addCredit, NO_BALANCE, readBalance } from './amounts.ts'
import { assertVersion2, contractAt } from './contract.ts'
import { assertInvoice, type HiddenInvoice } from './invoice.ts'
import { publicViewingKey } from './keys.ts'
import { type HiddenWalletInit, OwnAccount } from './own-account.ts'
import { type BlockRange, countRecords, type HiddenRecord, type RecordMemory } from './records.ts'

/** What the owner of a viewing key can read. */
export interface HiddenBalance {
  /** Can be spent. */
  readonly available: bigint
  /** Received, and available after `collect`. */
  readonly pending: bigint
  /** In offers that are neither taken nor released. Absent when it is 0. */
  readonly locked?: bigint
  /** The account is replacing its viewing key, and neither pays nor receives. Absent otherwise. */
  readonly isPaused?: boolean
}

/**
 * The account of one owner in one asset. With a queue (see `hasQueue`), its changes of the balance run in the order of their calls.
 * Of two other changes at the same time, an asset of version 2 refuses the later one, which can be repeated.
 */
export class HiddenWallet<TResult = unknown> {
  readonly #own: OwnAccount<TResult>
  readonly #queue: WalletQueue<TResult>

  constructor(init: HiddenWalletInit<TResult>) {
    this.#own = new OwnAccount(init)
    this.#queue = new WalletQueue(this.#own, init.hasQueue)
  }

  /** Registers the viewing key. Once for each account and asset. */
  async open(): Promise<TResult> {
    return this.#own.contract.write({
      signature: 'openAccount(string,address,bytes)',
      values: [this.#own.asset, this.#own.owner, publicViewingKey(this.#own.viewingKey)],
    })
  }

  async balance(): Promise<HiddenBalance> {
    const account = await this.#own.read()
    const available = await this.#own.availableIn(account)
    const { locked, isPaused } = await this.#own.settlement()
    return {
      available,
      pending: this.#own.pendingIn(account),
      ...(locked > 0n && { locked }),
      ...(isPaused && { isPaused }),
    }
  }

  /**
   * Pays an account. Only sender, receiver and auditor can read the amount. `memo` is public and has 32 bytes.
   * With a queue, payments that are called without waiting for each other share blocks. Each has its own result or error.
   */
  async pay(to: string, amount: bigint, memo: Uint8Array = new Uint8Array(32)): Promise<TResult> {
    return this.#queue.pay({ to, amount, memo: copyOfArgument(memo, 'memo', 32) })
  }

  /** Pays an invoice of `createHiddenInvoice`, once. From the next block on, `payerOf` of the contract names this account. */
  async payInvoice(to: string, invoice: HiddenInvoice): Promise<TResult> {
    assertInvoice(invoice)
    const { amount, id, secret } = invoice
    const order = { to, amount, memo: new Uint8Array(id), blinding: new Uint8Array(secret) }
    return this.#queue.pay(order, async () => {
      if (!(await this.#own.isV2())) await assertVersion2(this.#own.contract, this.#own.asset)
    })
  }

  /** Makes received payments available. Those that arrive in the meantime stay pending. */
  async collect(): Promise<TResult> {
    return this.#queue.alone(() => this.#collect())
  }

  async #collect(): Promise<TResult> {
    const isV2 = await this.#own.isV2()
    const account = await this.#own.read()
    const { balance, pending, payments, counter } = account
    const available = (await this.#own.availableIn(account)) + this.#own.pendingIn(account)
    const note = this.#own.note(addCredit(balance, pending) ?? NO_BALANCE, available)
    return this.#own.contract.write(
      isV2
        ? {
            signature: 'collectPayments(string,address,uint256,uint256,bytes)',
            values: [this.#own.asset, this.#own.owner, counter, payments, note],
          }
        : {
            signature: 'collect(string,address,uint256,bytes)',
            values: [this.#own.asset, this.#own.owner, payments, note],
          },
    )
  }

  /** The payments, issues and withdrawals of the account, oldest first. Throws `PRIVACY_OLD_RULES` for version 1. */
  async history(
    range: BlockRange & { readonly memory?: RecordMemory } = {},
  ): Promise<readonly HiddenRecord[]> {
    await assertVersion2(this.#own.contract, this.#own.asset)
    await this.#own.read()
    const { count } = await countRecords(this.#own.contract, this.#own.asset, this.#own.owner)
    return this.#own.records(count, range)
  }

  /**
   * Collects, and so writes a new note, after `PRIVACY_UNKNOWN_BALANCE`. `available` is the available amount, or less than
   * 2^40 below it.
   */
  async restore(available: bigint): Promise<TResult> {
    available = unsignedArgument(available, 'available')
    const { balance } = await this.#own.read()
    const amount = readBalance(balance, this.#own.viewingKey, available)
    if (amount === undefined) throw new UnknownBalanceError(this.#own.asset)
    this.#own.note(balance, amount)
    return this.collect()
  }

  /** Takes units out of the asset; a backed asset pays its token for them. Everyone can see the amount, but not what is left. */
  async withdraw(amount: bigint): Promise<TResult> {
    return this.#queue.alone(() => this.#withdraw(amount))
  }

  async #withdraw(amount: bigint): Promise<TResult> {
    const account = await this.#own.read()
    const order = { amount, to: this.#own.owner, memo: new Uint8Array(32), isPublic: true }
    const taken = await this.#own.take(account, { ...order, receiver: account.viewingKey })
    const backing = await findVault(this.#own.contract, this.#own.asset)
    if (backing !== undefined) {
      const call = { signature: 'withdraw(uint256,bytes,bytes,bytes)', values: [amount, ...taken] }
      return contractAt(this.#own.contract, backing.vault).write(call)
    }
    return this.#own.contract.write({
      signature: HiddenSignature.withdraw,
      values: [this.#own.asset, this.#own.owner, amount, ...taken],
    })
  }

  /**
   * Puts tokens into the vault of a backed asset, for `amount` pending units less the token's fee. It approves the vault first.
   * This method and the following ones need the extension `hidden_settlement`, and throw `PRIVACY_REFUSED`.
   */
  async deposit(token: string, amount: bigint): Promise<TResult> {
    return deposit(this.#own, token, amount)
  }

  /** Locks an amount. The receiver gets it in the transaction that makes the delivery, and in no other way. */
  async offer(
    terms: HiddenOfferTerms & HiddenSale & { readonly invoice?: HiddenInvoice },
  ): Promise<MadeOffer<TResult>> {
    const given = { ...terms }
    return this.#queue.alone(() => makeOffer(this.#own, given))
  }

  /** Locks an amount, which the receiver gets for a hidden price in another asset. */
  async offerSwap(
    terms: HiddenOfferTerms & {
      readonly price: { readonly asset: string; readonly amount: bigint }
    },
  ): Promise<MadeOffer<TResult>> {
    const given = { ...terms }
    return this.#queue.alone(() => offerSwap(this.#own, given))
  }

  /** Makes the delivery, if the offer pays this amount of this asset for it. Never take `delivery` from the offer: you sign it. */
  async take(id: string, sale: HiddenSale): Promise<TResult> {
    return takeOffer(this.#own, id, sale)
  }

  /** Pays the price from your wallet of the other asset, if the offer gives this amount for it. */
  async takeSwap(
    id: string,
    {
      amount,
      price,
    }: {
      readonly amount: bigint
      readonly price: { readonly wallet: HiddenWallet; readonly amount: bigint }
    },
  ): Promise<TResult> {
    const terms = { amount, price: price.amount, payer: price.wallet.#own }
    return price.wallet.#queue.alone(() => takeSwap(this.#own, id, terms), this.#queue)
  }

  /** The offers that the account has made or got in these blocks, oldest first. */
  async offers(range: BlockRange = {}): Promise<readonly HiddenOffer[]> {
    await this.#own.read()
    return ownOffers(this.#own.contract, this.#own, range)
  }

  /**
   * Moves balance and pending payments to a new viewing key, which also reads the history. Store it first, and use a
   * wallet with it afterwards. The account is paused between the two transactions: after a failure, call this again.
   */
  async replaceKey(newKey: Uint8Array): Promise<TResult> {
    newKey = copyOfArgument(newKey, 'newKey')
    return this.#queue.alone(() => replaceKey(this.#own, newKey))
  }

  /** For a wallet with a new key, when the old one is lost. Pauses the account, and prepares it for `answerHiddenRecovery`. */
  async requestRecovery(): Promise<TResult> {
    return requestRecovery(this.#own)
  }

  /** Gives the account the key of this wallet, with the answer of the auditor. */
  async recover(answer: Uint8Array): Promise<TResult> {
    answer = copyOfArgument(answer, 'answer')
    return recover(this.#own, answer)
  }

  /** Ends the pause of `requestRecovery` or of an interrupted `replaceKey`. The old key stays. */
  async cancelKeyChange(): Promise<TResult> {
    return announceKey(this.#own, new Uint8Array(0))
  }

  /** Proves the amount of the payment with this `index` in the history. It needs no right to write. Give it away with the evidence of the transaction in `result`. */
  async disclose(index: number): Promise<DisclosedPayment<TResult>> {
    return disclose(this.#own, index)
  }

  /** Binds the wallet to this public key, as its option `auditor` does. */
  acceptAuditor(key: Uint8Array): void {
    this.#own.trustedAuditor = copyOfArgument(key, 'key')
  }
}
