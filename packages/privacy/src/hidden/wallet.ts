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
import type { AbiValue, DecodedAbiValue } from '@bcos-ts/protocol/abi'
import { InvalidPrivacyInputError } from '../errors.ts'
import {
  addCredit,
  balanceAfter,
  LIMB,
  NO_BALANCE,
  opens,
  readCredit,
  valuesOf,
} from './amounts.ts'
import { findAmount } from './find-amount.ts'
import { publicViewingKey } from './keys.ts'
import { AT, pointsOf, STATEMENT_POINTS } from './statement.ts'
import { TransferProofs } from './transfer-proofs.ts'

/** Address of the contract, 40 digits. Only groups that switch it on in their genesis have it. */
export const HIDDEN_ASSET_ADDRESS: string = '4002'.padStart(40, '0')

/** A client of the contract for one account: `new NativeContract(user, HIDDEN_ASSET_ADDRESS)` of `@bcos-ts/sdk`. */
export interface HiddenAssetContract<TResult = unknown> {
  /** Its address has 40 digits. */
  readonly account: { readonly address: string }
  /** Sends a transaction. Throws when the contract refuses it. */
  write(call: ContractCall): Promise<TResult>
  read(
    call: ContractCall & { readonly outputs: readonly string[] },
  ): Promise<readonly DecodedAbiValue[]>
}

interface ContractCall {
  readonly signature: string
  readonly values: readonly AbiValue[]
}

/** Creates an asset, whose issuer is the account of the contract. The auditor can read all of its payments. */
export async function createHiddenAsset<TResult>(
  contract: HiddenAssetContract<TResult>,
  asset: string,
  auditor: Uint8Array = new Uint8Array(0),
): Promise<TResult> {
  const values = [asset, auditor]
  return contract.write({ signature: 'createAsset(string,bytes)', values })
}

/** Gives new units to an account. Everyone can see the amount. Only for the issuer. */
export async function issueHiddenAsset<TResult>(
  contract: HiddenAssetContract<TResult>,
  asset: string,
  { to, amount }: { readonly to: string; readonly amount: bigint },
): Promise<TResult> {
  const values = [asset, to, amount]
  return contract.write({ signature: 'issue(string,address,uint256)', values })
}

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

/** The account of one owner in one asset. Do not run two operations at the same time. */
export class HiddenWallet<TResult = unknown> {
  readonly #contract: HiddenAssetContract<TResult>
  readonly #asset: string
  readonly #viewingKey: Uint8Array
  readonly #proofs: TransferProofs
  #publicKey: Uint8Array | undefined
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
    return { available: this.#availableIn(account), pending: this.#pendingIn(account) }
  }

  /** Pays an account. Only sender, receiver and auditor can read the amount. `memo` is public and has 32 bytes. */
  async pay(to: string, amount: bigint, memo: Uint8Array = new Uint8Array(32)): Promise<TResult> {
    const account = await this.#account()
    const receiver = await this.#accountOf(to)
    const receiverKey = receiver.viewingKey
    const taken = await this.#take(account, { amount, to, memo, receiver: receiverKey })
    return this.#contract.write({
      signature: 'transfer(string,address,address,bytes32,bytes,bytes,bytes)',
      values: [this.#asset, this.#owner, to, memo, ...taken],
    })
  }

  /** Makes received payments available. */
  async collect(): Promise<TResult> {
    const account = await this.#account()
    const { balance, pending, payments } = account
    const available = this.#availableIn(account) + this.#pendingIn(account)
    const note = this.#note(addCredit(balance, pending) ?? NO_BALANCE, available)
    return this.#contract.write({
      signature: 'collect(string,address,uint256,bytes)',
      values: [this.#asset, this.#owner, payments, note],
    })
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

  /** The amounts, the proof and the note for the contract. */
  async #take(
    account: AccountView,
    { to, memo, ...order }: Taking,
  ): Promise<readonly [Uint8Array, Uint8Array, Uint8Array]> {
    const [, auditor] = await this.#contract.read({
      signature: 'assetOf(string)',
      values: [this.#asset],
      outputs: ['address', 'bytes', 'uint256'],
    })
    const balanceAmount = this.#availableIn(account)
    const { statement, proof } = this.#proofs.prove({
      ...order,
      viewingKey: this.#viewingKey,
      auditor: bytesOf(auditor),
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

  #availableIn({ balance, note }: AccountView): bigint {
    if (this.#expected && equalBytes(this.#expected.balance, balance)) return this.#expected.amount
    const viewingKey = this.#viewingKey
    const noted = bytesToBigInt(this.#mask(balance, note))
    for (const amount of [noted, 0n]) if (opens(balance, { viewingKey, amount })) return amount
    // Another program changed the balance last, and left no note.
    const [value] = valuesOf(balance, viewingKey) ?? []
    const found = value && findAmount(value, Number(LIMB))
    if (found !== undefined) return BigInt(found)
    throw new InvalidPrivacyInputError('viewing key', 'it does not open the balance')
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
    const account = await this.#accountOf(this.#owner)
    this.#publicKey ??= publicViewingKey(this.#viewingKey)
    if (equalBytes(account.viewingKey, this.#publicKey)) return account
    throw new InvalidPrivacyInputError('viewing key', 'the account was opened with another one')
  }

  async #accountOf(owner: string): Promise<AccountView> {
    const values = await this.#contract.read({
      signature: 'accountOf(string,address)',
      values: [this.#asset, owner],
      outputs: ['bytes', 'bytes', 'bytes', 'uint256', 'uint256', 'bytes'],
    })
    const [viewingKey, balance, pending, payments, counter, note] = values
    return {
      viewingKey: bytesOf(viewingKey),
      balance: bytesOf(balance),
      pending: bytesOf(pending),
      payments: BigInt(String(payments)),
      counter: BigInt(String(counter)),
      note: bytesOf(note),
    }
  }
}

interface Taking {
  readonly amount: bigint
  readonly to: string
  readonly memo: Uint8Array
  readonly receiver: Uint8Array
  readonly isPublic?: boolean
}

interface AccountView {
  readonly viewingKey: Uint8Array
  readonly balance: Uint8Array
  readonly pending: Uint8Array
  readonly payments: bigint
  readonly counter: bigint
  readonly note: Uint8Array
}

function bytesOf(value: DecodedAbiValue | undefined): Uint8Array {
  return fromHex(String(value))
}

function bareAddress(address: string): string {
  return address.replace(/^0x/, '').toLowerCase()
}
