/**
 * Reads an account with its viewing key, and proves what leaves it.
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  copyOfArgument,
  EMPTY_BYTES,
  equalBytes,
  fromHex,
  utf8,
} from '@bcos-ts/common/internal'
import { keccak256 } from '@bcos-ts/crypto/keccak256'
import type { AbiValue } from '@bcos-ts/protocol/abi'
import { AT, pointsOf, STATEMENT_POINTS } from '@bcos-ts/protocol/internal/hidden'
import { InvalidPrivacyInputError, UnknownBalanceError } from '../errors.ts'
import { readOffer } from '../settlement/read-offers.ts'
import { findSettlementAccount } from '../settlement/settlement-account.ts'
import { assertAlwaysLinked, assertLinked } from '../settlement/supervision.ts'
import { balanceAfter, opens, readBalance, readCredit } from './amounts.ts'
import { readAmount } from './audit.ts'
import {
  type AccountView,
  bareAddress,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  hiddenAssetVersion,
  readAccount,
  readAuditor,
} from './contract.ts'
import { assertAmount } from './invoice.ts'
import { publicViewingKey } from './keys.ts'
import {
  type BlockRange,
  countRecords,
  type HiddenRecord,
  readOwnRecords,
  sumOfRecords,
} from './records.ts'
import { DEFAULT_PROVER, type TransferProofs } from './transfer-proofs.ts'

/** One account's access to one hidden asset. */
export interface HiddenWalletInit<TResult = unknown> {
  readonly contract: HiddenAssetContract<TResult>
  readonly asset: string
  /** Of `createViewingKey`, 32 bytes. Everyone who has it can read the account, but not spend from it. */
  readonly viewingKey: Uint8Array
  /**
   * The public key of the auditor that you trust. The wallet then reveals no amount to another one, unless this key has agreed
   * to it. It throws `PRIVACY_REFUSED` instead, and can still withdraw. By default it trusts the first auditor of the asset.
   */
  readonly auditor?: Uint8Array | undefined
  /** Makes all proofs of the wallet, on the calling thread. Without it, Node.js proves many payments on worker threads. */
  readonly proofs?: TransferProofs
  /**
   * Whether changes of the balance wait for each other, so that concurrent payments share blocks. By default they do with an
   * unchanged `NativeContract` whose account has its key in this process. Set it for your own `write` or signer, if that
   * always ends and never waits for another call of this wallet.
   */
  readonly hasQueue?: boolean | undefined
}

/** An account as the holder of its viewing key sees it. */
export class OwnAccount<TResult = unknown> {
  readonly contract: HiddenAssetContract<TResult>
  readonly asset: string
  readonly viewingKey: Uint8Array
  trustedAuditor: Uint8Array | undefined
  readonly proofs: Pick<TransferProofs, 'prove'>
  #publicKey: Uint8Array | undefined
  /** An asset never goes back to version 1. */
  #isKnownAsV2 = false
  /** The balance that this wallet computed last. It need not be decrypted when the chain has it. */
  #expected: { readonly balance: Uint8Array; readonly amount: bigint } | undefined

  constructor({ contract, asset, viewingKey, auditor, proofs }: HiddenWalletInit<TResult>) {
    this.trustedAuditor = auditor === undefined ? undefined : copyOfArgument(auditor, 'auditor')
    this.contract = contract
    this.asset = asset
    this.viewingKey = copyOfArgument(viewingKey, 'viewingKey')
    this.proofs = proofs ?? DEFAULT_PROVER
  }

  get owner(): string {
    return this.contract.account.address
  }

  async isV2(): Promise<boolean> {
    this.#isKnownAsV2 ||= (await hiddenAssetVersion(this.contract, this.asset)).version === 2
    return this.#isKnownAsV2
  }

  /** The present key of the auditor, if this wallet may reveal amounts to it. */
  async auditor(): Promise<Uint8Array> {
    const present = await readAuditor(this.contract, this.asset)
    const trusted = this.trustedAuditor
    if (trusted === undefined) {
      await assertAlwaysLinked(this.contract, this.asset, present)
      this.trustedAuditor ??= present
    } else if (!equalBytes(trusted, present))
      await assertLinked(this.contract, this.asset, { trusted, present })
    return present
  }

  /** The arguments of `transfer`, with which those of `offer` and `swap` begin. */
  async payment(
    order: Omit<Debit, 'receiver'>,
    account?: AccountView,
  ): Promise<readonly AbiValue[]> {
    account ??= await this.read()
    const receiver = await readAccount(this.contract, this.asset, order.to)
    const taken = await this.take(account, { ...order, receiver: receiver.viewingKey })
    return [this.asset, this.owner, order.to, order.memo, ...taken]
  }

  /** What its open offers keep, and whether it is replacing its key. */
  async settlement(): Promise<{ readonly locked: bigint; readonly isPaused: boolean }> {
    const settlement = await findSettlementAccount(this.contract, this.asset, this.owner)
    let sum = 0n
    for (const id of settlement?.openOffers ?? []) {
      const { amounts } = await readOffer(this.contract, id)
      sum += readAmount(amounts, this.viewingKey, 'sender') ?? 0n
    }
    return { locked: sum, isPaused: (settlement?.nextKey.length ?? 0) > 0 }
  }

  /** The amounts, the proof and the note for the contract. */
  async take(
    account: AccountView,
    { onProved, ...order }: Debit,
  ): Promise<readonly [Uint8Array, Uint8Array, Uint8Array]> {
    assertAmount(order.amount)
    const auditor = await (order.isPublic === true
      ? readAuditor(this.contract, this.asset)
      : this.auditor())
    const balanceAmount = await this.availableIn(account)
    if (order.amount > balanceAmount) {
      const remedy = account.payments > 0n ? '; collect the pending payments first' : ''
      throw new InvalidPrivacyInputError(
        'amount',
        `the balance is ${balanceAmount} in ${this.asset}${remedy}`,
      )
    }
    const { statement, proof } = this.proofs.prove({
      ...order,
      viewingKey: this.viewingKey,
      auditor,
      balance: account.balance,
      balanceAmount,
      context: this.contextOf(order, account.counter),
    })
    const balance = balanceAfter(statement)
    onProved?.(balance)
    const note = this.note(balance, balanceAmount - order.amount)
    return [amountsOf(statement), proof, note]
  }

  /** What a proof is bound to, after this number of changes of the balance. */
  contextOf(
    { to, memo, prefix = EMPTY_BYTES }: Omit<Debit, 'receiver'>,
    counter: bigint,
  ): Uint8Array {
    return concatBytes(
      prefix,
      ...[HIDDEN_ASSET_ADDRESS, this.owner, bareAddress(to)].map(fromHex),
      bigIntToBytes(counter, 8),
      memo,
      utf8(this.asset),
    )
  }

  async availableIn(account: AccountView): Promise<bigint> {
    const { balance, note } = account
    if (this.#expected && equalBytes(this.#expected.balance, balance)) return this.#expected.amount
    const viewingKey = this.viewingKey
    const noted = bytesToBigInt(this.#mask(balance, note))
    if (opens(balance, { viewingKey, amount: noted })) return noted
    // Another program changed the balance last, and left no note or a wrong one.
    const amount = readBalance(balance, viewingKey) ?? (await this.#availableByRecords(account))
    if (amount === undefined) throw new UnknownBalanceError(this.asset)
    this.#expected = { balance, amount }
    return amount
  }

  /** The sum of the records. What the account had before the asset got version 2 is searched for. */
  async #availableByRecords(account: AccountView): Promise<bigint | undefined> {
    if (!(await this.isV2())) return undefined
    const { count, payments } = await countRecords(this.contract, this.asset, this.owner)
    // Without the payments that have arrived since the account was read.
    const records = await this.records(count - (payments - account.payments))
    const sum =
      sumOfRecords(records, this.owner) - this.pendingIn(account) - (await this.settlement()).locked
    return readBalance(account.balance, this.viewingKey, sum)
  }

  async records(count: bigint, range: BlockRange = {}): Promise<readonly HiddenRecord[]> {
    const list = { asset: this.asset, owner: this.owner, count, ...range }
    return readOwnRecords(this.contract, list, this.viewingKey)
  }

  pendingIn({ pending, payments }: AccountView): bigint {
    const amount = payments === 0n ? 0n : readCredit(pending, this.viewingKey, Number(payments))
    if (amount !== undefined) return amount
    throw new InvalidPrivacyInputError('viewing key', 'it does not open the payments')
  }

  /** Remembers the new balance, and writes it for the owner only. Balances are too large to be searched for. */
  note(balance: Uint8Array, amount: bigint): Uint8Array {
    this.#expected = { balance, amount }
    return this.#mask(balance, bigIntToBytes(amount, 8))
  }

  /** Each encrypted balance has a mask of its own. */
  #mask(balance: Uint8Array, note: Uint8Array): Uint8Array {
    const mask = keccak256(concatBytes(utf8('bcos-ts balance note v1'), this.viewingKey, balance))
    return note.slice(0, 8).map((byte, i) => byte ^ (mask[i] ?? 0))
  }

  async read(): Promise<AccountView> {
    const account = await readAccount(this.contract, this.asset, this.owner)
    this.#publicKey ??= publicViewingKey(this.viewingKey)
    if (equalBytes(account.viewingKey, this.#publicKey)) return account
    throw new InvalidPrivacyInputError(
      'viewing key',
      `in ${this.asset}, the account was opened with another one, or has replaced it`,
    )
  }
}

/** The points of a statement that its transaction carries. */
export const amountsOf = (statement: Uint8Array): Uint8Array =>
  pointsOf(statement, AT.amount, STATEMENT_POINTS - AT.amount)

export interface Debit {
  readonly amount: bigint
  readonly to: string
  readonly memo: Uint8Array
  readonly receiver: Uint8Array
  /** The terms of an offer. */
  readonly prefix?: Uint8Array
  readonly isPublic?: boolean
  readonly blinding?: Uint8Array
  /** Gets the encrypted balance that the debit leaves. */
  readonly onProved?: (balance: Uint8Array) => void
}
