/**
 * Accounts in memory. Equal states have equal contents: a slot with 0 and an empty account are not kept.
 * Over a base they are kept, because they hide the values of that base.
 * @module
 */
import { bytesToText, EMPTY_BYTES, textToBytes } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import type { EthereumAccountState, VmCode } from '@bcos-ts/protocol/internal/ports'

export interface Account {
  nonce: bigint
  balance: bigint
  code: VmCode
  /** The storage of the account. The keys are hexadecimal text, because JavaScript engines hash a bigint by its lowest 64 bits only. */
  readonly slots: Map<string, bigint>
  /** Identifies who may change this account object in place. Anyone else must copy it first, because snapshots share it. */
  readonly owner?: object
}

export type Accounts = ReadonlyMap<Address, Account>

/** The state beneath the accounts in memory. Its accounts have no slots, and are never changed. */
interface BaseState {
  account(address: Address): Readonly<Account> | undefined
  accountAtHand(address: Address): Readonly<Account> | undefined
  storage(address: Address, slot: bigint): bigint
}

/** The most bits of a balance that a program sets. No sum of such balances overflows a word. */
export const BALANCE_BITS = 192
/** The most bits of a nonce (EIP-2681). */
export const NONCE_BITS = 64

const NO_CODE: VmCode = { bytes: EMPTY_BYTES }
const NO_ACCOUNT: Readonly<Account> = { nonce: 0n, balance: 0n, code: NO_CODE, slots: new Map() }

/** Code with the hash under which the interpreter keeps its analysis. */
export function codeOf(bytes: Uint8Array, hash: (message: Uint8Array) => Uint8Array): VmCode {
  return bytes.length === 0
    ? NO_CODE
    : { bytes: new Uint8Array(bytes), hash: bytesToText(hash(bytes)) }
}

export const isBlank = ({ nonce, balance, code, slots }: Account): boolean =>
  nonce === 0n && balance === 0n && code.bytes.length === 0 && slots.size === 0

/** The accounts for both sets of rules. Nobody has managers, permissions or account gas. */
export class MemoryAccounts implements EthereumAccountState {
  readonly #hash: (message: Uint8Array) => Uint8Array
  readonly #base: BaseState | undefined
  #accounts = new Map<Address, Account>()
  #owner = {}
  /** Each function reverts one change since the last `commit`. */
  #journal: (() => void)[] = []
  #touched: Address[] = []

  constructor(hash: (message: Uint8Array) => Uint8Array, base?: BaseState) {
    this.#base = base
    this.#hash = hash
  }

  /** The accounts as they are now. They are valid until the next write. */
  get all(): Accounts {
    return this.#accounts
  }

  /** The present accounts, in a copy that stays valid for ever. The next write to an account copies that account. */
  snapshot(): Accounts {
    this.#owner = {}
    return new Map(this.#accounts)
  }

  restore(accounts: Accounts): void {
    this.#accounts = new Map(accounts)
  }

  savepoint(): number {
    return this.#journal.length
  }

  rollback(savepoint: number): void {
    while (this.#journal.length > savepoint) this.#journal.pop()?.()
  }

  /** Makes the writes final. */
  commit(): void {
    for (const address of this.#touched)
      if (this.#base === undefined && isBlank(this.#read(address))) this.#accounts.delete(address)
    this.#touched = []
    this.#journal = []
  }

  /** Whether an address is taken. Under Ethereum's rules a balance does not take an address. The rules of 2.x ask `isEmpty` too. */
  exists(address: Address): boolean {
    const { nonce, code, slots } = this.#read(address)
    return nonce > 0n || code.bytes.length > 0 || slots.size > 0
  }

  isEmpty(address: Address): boolean {
    return this.balance(address) === 0n && !this.hasCode(address) && this.nonce(address) === 0n
  }

  nonce(address: Address): bigint {
    return this.#read(address).nonce
  }

  setNonce(address: Address, nonce: bigint): void {
    this.#set(address, 'nonce', nonce)
  }

  incrementNonce(address: Address): void {
    this.setNonce(address, this.nonce(address) + 1n)
  }

  balance(address: Address): bigint {
    return this.#read(address).balance
  }

  setBalance(address: Address, balance: bigint): void {
    // A source may give a balance near 2^256. A payment to it then wraps around, as in geth.
    this.#set(address, 'balance', BigInt.asUintN(256, balance))
  }

  canPay(address: Address, amount: bigint): boolean {
    return this.balance(address) >= amount
  }

  touchBalance(address: Address, amount = 0n): void {
    this.setBalance(address, this.balance(address) - amount)
  }

  createContract(address: Address, _managers: readonly Address[], amount = 0n): void {
    this.setBalance(address, this.balance(address) + amount)
  }

  hasCode(address: Address): boolean {
    return this.code(address).bytes.length > 0
  }

  code(address: Address): VmCode {
    return this.#read(address).code
  }

  /** The code of an account, without asking the state source. Code that has run is always in memory. */
  codeAtHand(address: Address): VmCode {
    return (this.#accounts.get(address) ?? this.#base?.accountAtHand(address) ?? NO_ACCOUNT).code
  }

  codeHash(address: Address): Uint8Array {
    const { hash } = this.code(address)
    return hash === undefined ? this.#hash(EMPTY_BYTES) : textToBytes(hash)
  }

  setCode(address: Address, code: Uint8Array): void {
    this.#set(address, 'code', codeOf(code, this.#hash))
  }

  storage(address: Address, slot: bigint): bigint {
    return (
      this.#read(address).slots.get(slot.toString(16)) ?? this.#base?.storage(address, slot) ?? 0n
    )
  }

  setStorage(address: Address, slot: bigint, value: bigint): void {
    const { slots } = this.#edit(address)
    const key = slot.toString(16)
    const old = slots.get(key)
    putSlot(slots, key, value === 0n && this.#base === undefined ? undefined : value)
    this.#journal.push(() => putSlot(slots, key, old))
  }

  kill(address: Address): void {
    this.setNonce(address, 0n)
    this.setBalance(address, 0n)
    this.setCode(address, EMPTY_BYTES)
  }

  managers(): readonly Address[] {
    return []
  }

  mayWriteStorage(): boolean {
    return true
  }

  isFrozen(): boolean {
    return false
  }

  isOlder(): boolean {
    return false
  }

  remainGas(): undefined {
    return undefined
  }

  setRemainGas(): void {}

  #read(address: Address): Readonly<Account> {
    return this.#accounts.get(address) ?? this.#base?.account(address) ?? NO_ACCOUNT
  }

  #edit(address: Address): Account {
    this.#touched.push(address)
    const known = this.#read(address)
    if (known.owner === this.#owner) return known
    const { nonce, balance, code, slots } = known
    const copy = { nonce, balance, code, slots: new Map(slots), owner: this.#owner }
    this.#accounts.set(address, copy)
    return copy
  }

  #set<TField extends 'nonce' | 'balance' | 'code'>(
    address: Address,
    field: TField,
    value: Account[TField],
  ): void {
    const account = this.#edit(address)
    const old = account[field]
    account[field] = value
    this.#journal.push(() => (account[field] = old))
  }
}

function putSlot(slots: Map<string, bigint>, key: string, value: bigint | undefined): void {
  if (value === undefined) slots.delete(key)
  else slots.set(key, value)
}
