/**
 * Accounts of hidden assets, over a client of the native contract `HiddenAsset` (protocol/hidden-transfers §6).
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  equalBytes,
  fromHex,
  utf8,
} from '@bcos-ts/common'
import { keccak256 } from '@bcos-ts/crypto/keccak256'
import { InvalidPrivacyInputError, UnknownBalanceError } from '../errors.ts'
import { addCredit, balanceAfter, NO_BALANCE, opens, readBalance, readCredit } from './amounts.ts'
import {
  type AccountView,
  assertVersion2,
  bareAddress,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  hiddenAssetVersion,
  readAccount,
  readAuditor,
} from './contract.ts'
import { assertInvoice, type HiddenInvoice } from './invoice.ts'
import { publicViewingKey } from './keys.ts'
import { type BlockRange, countRecords, type HiddenRecord, readOwnRecords } from './records.ts'
import { AT, pointsOf, STATEMENT_POINTS } from './statement.ts'
import { TransferProofs } from './transfer-proofs.ts'

/** One account's access to one hidden asset. */
export interface HiddenWalletInit<TResult = unknown> {
  readonly contract: HiddenAssetContract<TResult>
  readonly asset: string
  /** Of `createViewingKey`, 32 bytes. Everyone who has it can read the account, but not spend from it. */
  readonly viewingKey: Uint8Array
  /** Share them between wallets. */
  readonly proofs?: TransferProofs
}

/** What the owner of a viewing key can read. */
export interface HiddenBalance {
  /** Can be spent. */
  readonly available: bigint
  /** Received, and available after `collect`. */
  readonly pending: bigint
}

/**
 * The account of one owner in one asset. Of two operations that change its balance at the same time, an asset of version 2
 * refuses the later one, which can then be repeated.
 */
export class HiddenWallet<TResult = unknown> {
  readonly #contract: HiddenAssetContract<TResult>
  readonly #asset: string
  readonly #viewingKey: Uint8Array
  readonly #proofs: TransferProofs
  #publicKey: Uint8Array | undefined
  /** An asset never goes back to version 1. */
  #isKnownAsV2 = false
  /** The balance that this wallet computed last. It need not be decrypted when the chain has it. */
  #expected: { readonly balance: Uint8Array; readonly amount: bigint } | undefined

  constructor({ contract, asset, viewingKey, proofs }: HiddenWalletInit<TResult>) {
    this.#contract = contract
    this.#asset = asset
    this.#viewingKey = viewingKey
    this.#proofs = proofs ?? new TransferProofs()
  }

  /** Registers the viewing key. Once for each account and asset. */
  async open(): Promise<TResult> {
    return this.#contract.write({
      signature: 'openAccount(string,address,bytes)',
      values: [this.#asset, this.#owner, publicViewingKey(this.#viewingKey)],
    })
  }

  async balance(): Promise<HiddenBalance> {
    const account = await this.#account()
    return { available: await this.#availableIn(account), pending: this.#pendingIn(account) }
  }

  /** Pays an account. Only sender, receiver and auditor can read the amount. `memo` is public and has 32 bytes. */
  async pay(to: string, amount: bigint, memo: Uint8Array = new Uint8Array(32)): Promise<TResult> {
    return this.#transfer({ to, amount, memo })
  }

  /** Pays an invoice of `createHiddenInvoice`, once. From the next block on, `payerOf` of the contract names this account. */
  async payInvoice(to: string, invoice: HiddenInvoice): Promise<TResult> {
    assertInvoice(invoice)
    await assertVersion2(this.#contract, this.#asset)
    return this.#transfer({
      to,
      amount: invoice.amount,
      memo: invoice.id,
      blinding: invoice.secret,
    })
  }

  /** Makes received payments available. Those that arrive in the meantime stay pending. */
  async collect(): Promise<TResult> {
    const isV2 = await this.#isV2()
    const account = await this.#account()
    const { balance, pending, payments, counter } = account
    const available = (await this.#availableIn(account)) + this.#pendingIn(account)
    const note = this.#note(addCredit(balance, pending) ?? NO_BALANCE, available)
    return this.#contract.write(
      isV2
        ? {
            signature: 'collectPayments(string,address,uint256,uint256,bytes)',
            values: [this.#asset, this.#owner, counter, payments, note],
          }
        : {
            signature: 'collect(string,address,uint256,bytes)',
            values: [this.#asset, this.#owner, payments, note],
          },
    )
  }

  /** The payments, issues and withdrawals of the account, oldest first. Throws `PRIVACY_OLD_RULES` for version 1. */
  async history(range: BlockRange = {}): Promise<readonly HiddenRecord[]> {
    await assertVersion2(this.#contract, this.#asset)
    await this.#account()
    const { count } = await countRecords(this.#contract, this.#asset, this.#owner)
    return this.#records(count, range)
  }

  /**
   * Collects, and so writes a new note, after `PRIVACY_UNKNOWN_BALANCE`. `available` is the available amount, or less than
   * 2^40 below it.
   */
  async restore(available: bigint): Promise<TResult> {
    const { balance } = await this.#account()
    const amount = readBalance(balance, this.#viewingKey, available)
    if (amount === undefined) throw new UnknownBalanceError(this.#asset)
    this.#expected = { balance, amount }
    return this.collect()
  }

  /** Takes units out of the asset. Everyone can see the amount, but not what is left. */
  async withdraw(amount: bigint): Promise<TResult> {
    const account = await this.#account()
    const order = { amount, to: this.#owner, memo: new Uint8Array(32), isPublic: true }
    const taken = await this.#take(account, { ...order, receiver: account.viewingKey })
    return this.#contract.write({
      signature: 'withdraw(string,address,uint256,bytes,bytes,bytes)',
      values: [this.#asset, this.#owner, amount, ...taken],
    })
  }

  get #owner(): string {
    return this.#contract.account.address
  }

  async #isV2(): Promise<boolean> {
    this.#isKnownAsV2 ||= (await hiddenAssetVersion(this.#contract, this.#asset)).version === 2
    return this.#isKnownAsV2
  }

  async #transfer(order: Omit<Debit, 'receiver'>): Promise<TResult> {
    const account = await this.#account()
    const receiver = await readAccount(this.#contract, this.#asset, order.to)
    const taken = await this.#take(account, { ...order, receiver: receiver.viewingKey })
    return this.#contract.write({
      signature: 'transfer(string,address,address,bytes32,bytes,bytes,bytes)',
      values: [this.#asset, this.#owner, order.to, order.memo, ...taken],
    })
  }

  /** The amounts, the proof and the note for the contract. */
  async #take(
    account: AccountView,
    { to, memo, ...order }: Debit,
  ): Promise<readonly [Uint8Array, Uint8Array, Uint8Array]> {
    const auditor = await readAuditor(this.#contract, this.#asset)
    const balanceAmount = await this.#availableIn(account)
    const { statement, proof } = this.#proofs.prove({
      ...order,
      viewingKey: this.#viewingKey,
      auditor,
      balance: account.balance,
      balanceAmount,
      context: concatBytes(
        ...[HIDDEN_ASSET_ADDRESS, this.#owner, bareAddress(to)].map(fromHex),
        bigIntToBytes(account.counter, 8),
        memo,
        utf8(this.#asset),
      ),
    })
    const note = this.#note(balanceAfter(statement), balanceAmount - order.amount)
    return [pointsOf(statement, AT.amount, STATEMENT_POINTS - AT.amount), proof, note]
  }

  async #availableIn(account: AccountView): Promise<bigint> {
    const { balance, note } = account
    if (this.#expected && equalBytes(this.#expected.balance, balance)) return this.#expected.amount
    const viewingKey = this.#viewingKey
    const noted = bytesToBigInt(this.#mask(balance, note))
    if (opens(balance, { viewingKey, amount: noted })) return noted
    // Another program changed the balance last, and left no note or a wrong one.
    const amount = readBalance(balance, viewingKey) ?? (await this.#availableByRecords(account))
    if (amount === undefined) throw new UnknownBalanceError(this.#asset)
    this.#expected = { balance, amount }
    return amount
  }

  /** The sum of the records. What the account had before the asset got version 2 is searched for. */
  async #availableByRecords(account: AccountView): Promise<bigint | undefined> {
    if (!(await this.#isV2())) return undefined
    const { count, payments } = await countRecords(this.#contract, this.#asset, this.#owner)
    // Without the payments that have arrived since the account was read.
    const records = await this.#records(count - (payments - account.payments))
    let sum = -this.#pendingIn(account)
    for (const { from, to, amount = 0n } of records) {
      if (bareAddress(to) === bareAddress(this.#owner)) sum += amount
      if (bareAddress(from) === bareAddress(this.#owner)) sum -= amount
    }
    return readBalance(account.balance, this.#viewingKey, sum)
  }

  async #records(count: bigint, range: BlockRange = {}): Promise<readonly HiddenRecord[]> {
    const list = { asset: this.#asset, owner: this.#owner, count, ...range }
    return readOwnRecords(this.#contract, list, this.#viewingKey)
  }

  #pendingIn({ pending, payments }: AccountView): bigint {
    const amount = payments === 0n ? 0n : readCredit(pending, this.#viewingKey, Number(payments))
    if (amount !== undefined) return amount
    throw new InvalidPrivacyInputError('viewing key', 'it does not open the payments')
  }

  /** Remembers the new balance, and writes it for the owner only. Balances are too large to be searched for. */
  #note(balance: Uint8Array, amount: bigint): Uint8Array {
    this.#expected = { balance, amount }
    return this.#mask(balance, bigIntToBytes(amount, 8))
  }

  /** Each encrypted balance has a mask of its own. */
  #mask(balance: Uint8Array, note: Uint8Array): Uint8Array {
    const mask = keccak256(concatBytes(utf8('bcos-ts balance note v1'), this.#viewingKey, balance))
    return note.slice(0, 8).map((byte, i) => byte ^ (mask[i] ?? 0))
  }

  async #account(): Promise<AccountView> {
    const account = await readAccount(this.#contract, this.#asset, this.#owner)
    this.#publicKey ??= publicViewingKey(this.#viewingKey)
    if (equalBytes(account.viewingKey, this.#publicKey)) return account
    throw new InvalidPrivacyInputError('viewing key', 'the account was opened with another one')
  }
}

interface Debit {
  readonly amount: bigint
  readonly to: string
  readonly memo: Uint8Array
  readonly receiver: Uint8Array
  readonly isPublic?: boolean
  readonly blinding?: Uint8Array
}
