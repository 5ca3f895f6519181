import {
  assert,
  bytesArgument,
  bytesToText,
  type ByteText,
  EMPTY_BYTES,
  fromHex,
  textToBytes,
  toHex,
} from '@bcos-ts/common/internal'
import {
  accountTable,
  type Address,
  DEFAULT_RULES,
  type VersionRules,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import { ETHEREUM_ACCOUNTS } from '@bcos-ts/protocol/internal/ethereum'
import type {
  AccountState,
  CreateAccountState,
  EthereumAccountState,
  StateTables,
  Table,
  VmCode,
  Writer,
} from '@bcos-ts/protocol/internal/ports'
import { DecimalMemo } from './decimal-memo.ts'
import { SizedCache } from './sized-cache.ts'

/** Keys of required and optional account rows (protocol/state §6). */
const Key = {
  balance: 'balance',
  codeHash: 'codeHash',
  code: 'code',
  nonce: 'nonce',
  alive: 'alive',
  authority: 'authority',
  frozen: 'frozen',
  remainGas: 'remain_gas',
  /** Marks code that was stored with the extension `ethereum`. */
  ethereum: 'ethereum',
} as const

const VALUE = 'value'
/** The memory limit for the cache of contract code. */
const CODE_BYTES_MAX = 64 * 1024 * 1024
/** Memory overhead of a cache entry. */
const CODE_OVERHEAD = 500
/** The options of a write without a writer: access lists do not apply to writes of the machine itself. */
const NOBODY = { writer: undefined }
const NO_CODE: VmCode = { bytes: EMPTY_BYTES }

/** Accounts stored in tables. The returned factory shares one cache of contract code between all blocks. */
export function tableAccountState(
  hash: (message: Uint8Array) => Uint8Array,
  rules: VersionRules = DEFAULT_RULES,
): CreateAccountState {
  const { storesCodeAsHex } = rules
  const toStored = storesCodeAsHex ? toHex : bytesToText
  const shared: Shared = {
    hash,
    rules,
    toStored,
    fromStored: storesCodeAsHex ? fromHex : textToBytes,
    codes: new SizedCache<ByteText, VmCode>(CODE_BYTES_MAX),
    decimals: new DecimalMemo(),
    emptyHash: toStored(hash(EMPTY_BYTES)),
  }
  return (tables) => new TableAccountState(tables, shared)
}

interface Shared {
  readonly hash: (message: Uint8Array) => Uint8Array
  readonly rules: VersionRules
  /** Encoding of code and its hash in their rows. */
  readonly toStored: (bytes: Uint8Array) => ByteText
  readonly fromStored: (text: ByteText) => Uint8Array
  readonly codes: SizedCache<ByteText, VmCode>
  readonly decimals: DecimalMemo
  readonly emptyHash: ByteText
}

class TableAccountState implements AccountState {
  readonly #tables: StateTables
  readonly #shared: Shared
  /** Open tables. They stay open for the lifetime of this object. */
  readonly #open = new Map<Address, Table>()
  /** The table name of each address. Every transaction looks for the table of its sender, which rarely exists, and a reused name is hashed once. */
  readonly #names = new Map<Address, string>()

  constructor(tables: StateTables, shared: Shared) {
    this.#tables = tables
    this.#shared = shared
  }

  exists(address: Address): boolean {
    return this.#table(address) !== undefined
  }

  isEmpty(address: Address): boolean {
    return this.balance(address) === 0n && !this.hasCode(address) && this.nonce(address) === 0n
  }

  nonce(address: Address): bigint {
    return BigInt(this.read(address, Key.nonce) ?? 0n)
  }

  incrementNonce(address: Address): void {
    if (!this.exists(address)) return this.#create(address, { nonce: 1n })
    const nonce = this.read(address, Key.nonce)
    if (nonce !== undefined) this.#update(address, Key.nonce, String(BigInt(nonce) + 1n))
  }

  balance(address: Address): bigint {
    return BigInt(this.read(address, Key.balance) ?? 0n)
  }

  canPay(address: Address, amount: bigint): boolean {
    const balance = this.read(address, Key.balance)
    return balance === undefined ? this.exists(address) : BigInt(balance) >= amount
  }

  touchBalance(address: Address, amount = 0n): void {
    const balance = this.read(address, Key.balance)
    if (balance === undefined) return
    this.#update(address, Key.balance, String(BigInt(balance) - amount))
  }

  createContract(address: Address, managers: readonly Address[], amount = 0n): void {
    if (this.exists(address)) {
      if (amount > 0n) this.touchBalance(address, -amount)
      this.#update(address, Key.nonce, '0')
    } else {
      this.#create(address, { nonce: 0n, balance: amount })
    }
    for (const manager of managers) this.#insert(address, Key.authority, manager)
  }

  managers(address: Address): readonly Address[] {
    return (this.#table(address)?.select(Key.authority) ?? []).map((row) => row.get(VALUE) ?? '')
  }

  hasCode(address: Address): boolean {
    const codeHash = this.read(address, Key.codeHash)
    return codeHash !== undefined && codeHash !== this.#shared.emptyHash
  }

  code(address: Address): VmCode {
    const { codes, emptyHash } = this.#shared
    const hash = this.read(address, Key.codeHash)
    if (hash === undefined || hash === emptyHash) return NO_CODE
    const known = codes.get(hash)
    if (known !== undefined) return known
    const bytes = this.#shared.fromStored(this.read(address, Key.code) ?? '')
    const code: VmCode = { bytes, hash }
    codes.set(hash, code, code.bytes.length + CODE_OVERHEAD)
    return code
  }

  codeHash(address: Address): Uint8Array {
    const { rules, fromStored, emptyHash } = this.#shared
    return rules.hidesCodeHashes
      ? ZERO_HASH
      : fromStored(this.read(address, Key.codeHash) ?? emptyHash)
  }

  setCode(address: Address, given: Uint8Array): void {
    const code = bytesArgument(given, 'code')
    const { hash, toStored } = this.#shared
    this.#ensure(address)
    this.#update(address, Key.code, toStored(code))
    this.#update(address, Key.codeHash, toStored(hash(code)))
  }

  storage(address: Address, slot: bigint): bigint {
    const { decimals } = this.#shared
    const value = this.read(address, decimals.text(slot))
    return value === undefined ? 0n : decimals.value(value)
  }

  mayWriteStorage(address: Address, writer: Writer): boolean {
    return this.#table(address)?.isAuthorized(writer) ?? true
  }

  setStorage(address: Address, slot: bigint, value: bigint): void {
    const { decimals } = this.#shared
    this.put(address, decimals.text(slot), decimals.text(value))
  }

  isFrozen(address: Address): boolean {
    return this.read(address, Key.frozen) === 'true'
  }

  remainGas(address: Address): bigint | undefined {
    const gas = this.read(address, Key.remainGas)
    return this.#tables.accountGas?.get(address) ?? (gas === undefined ? undefined : BigInt(gas))
  }

  setRemainGas(address: Address, gas: bigint): void {
    this.put(address, Key.remainGas, String(gas))
    this.#tables.accountGas?.set(address, gas)
  }

  kill(address: Address): void {
    this.#update(address, Key.nonce, '0')
    this.#update(address, Key.balance, '0')
    this.#update(address, Key.code, '')
    this.#update(address, Key.codeHash, this.#shared.emptyHash)
    this.#update(address, Key.alive, 'false')
  }

  setBalance(address: Address, balance: bigint): void {
    this.put(address, Key.balance, String(balance))
  }

  setNonce(address: Address, nonce: bigint): void {
    this.put(address, Key.nonce, String(nonce))
  }

  ofEthereum(): EthereumAccountState {
    return new EthereumAccounts(this.#tables, this.#shared)
  }

  /** Whether an open table stays open. */
  protected get keepsTables(): boolean {
    return true
  }

  #table(address: Address): Table | undefined {
    const open = this.#open.get(address)
    if (open !== undefined) return open
    let name = this.#names.get(address)
    if (name === undefined)
      this.#names.set(address, (name = accountTable(address, this.#shared.rules)))
    const table = this.#tables.open(name)
    if (table !== undefined && this.keepsTables) this.#open.set(address, table)
    return table
  }

  protected read(address: Address, key: ByteText): ByteText | undefined {
    const table = this.#table(address)
    return table?.first(key)?.get(VALUE)
  }

  #create(
    address: Address,
    { nonce, balance = 0n }: { readonly nonce: bigint; readonly balance?: bigint },
  ): void {
    const name = accountTable(address, this.#shared.rules)
    const definition = { name, keyField: 'key', valueFields: VALUE }
    if (this.#tables.create(definition, undefined) !== 0) return
    this.#insert(address, Key.balance, String(balance))
    this.#insert(address, Key.codeHash, this.#shared.emptyHash)
    this.#insert(address, Key.code, '')
    this.#insert(address, Key.nonce, String(nonce))
    this.#insert(address, Key.alive, 'true')
  }

  #insert(address: Address, key: ByteText, value: ByteText, replacesKey = false): void {
    const row = this.#tables.newEntry({ replacesKey })
    row.set(VALUE, value)
    this.#table(address)?.insert(key, row, undefined)
  }

  /** Changes a row in place. If the row does not exist, the table is still flagged as written, which affects the state root. */
  #update(address: Address, key: ByteText, value: ByteText): number {
    return this.#table(address)?.updateField(key, VALUE, value, undefined) ?? 0
  }

  protected put(address: Address, key: ByteText, value: ByteText): void {
    this.#ensure(address)
    if (this.#update(address, key, value) === 0) this.#insert(address, key, value, true)
  }

  #ensure(address: Address): void {
    if (!this.exists(address)) this.#create(address, { nonce: 0n })
  }
}

/**
 * The accounts of a group with the extension `ethereum`. Nonces and balances are in one table, so that a payee does not become a table of a
 * database server.
 */
class EthereumAccounts extends TableAccountState implements EthereumAccountState {
  readonly #tables: StateTables

  constructor(tables: StateTables, shared: Shared) {
    super(tables, shared)
    this.#tables = tables
  }

  /** Open tables are not kept here, because a failed frame closes the tables that it has created. */
  protected override get keepsTables(): boolean {
    return false
  }

  /** The nonce of an account. It continues the count of creations from before the extension `ethereum`. */
  override nonce(address: Address): bigint {
    const nonce = this.#totals().select(address)[0]?.get(Key.nonce)
    return nonce === undefined ? super.nonce(address) : BigInt(nonce)
  }

  /** The balance of an account. Balances from before the extension `ethereum` do not count: a flaw of 2.x lets a charger of gas make them up. */
  override balance(address: Address): bigint {
    return BigInt(this.#totals().select(address)[0]?.get(Key.balance) ?? 0n)
  }

  override setNonce(address: Address, nonce: bigint): void {
    this.#setTotal(address, Key.nonce, nonce)
  }

  override setBalance(address: Address, balance: bigint): void {
    this.#setTotal(address, Key.balance, balance)
  }

  override setCode(address: Address, code: Uint8Array): void {
    super.setCode(address, code)
    this.put(address, Key.ethereum, 'true')
  }

  isOlder(address: Address): boolean {
    return this.read(address, Key.ethereum) === undefined && this.hasCode(address)
  }

  #setTotal(address: Address, field: 'nonce' | 'balance', value: bigint): void {
    const totals = this.#totals()
    const row = this.#tables.newEntry()
    row.set(field, String(value))
    if (totals.update(address, row, NOBODY) > 0) return
    if (field === Key.nonce) row.set(Key.balance, '0')
    else row.set(Key.nonce, String(super.nonce(address)))
    totals.insert(address, row, undefined)
  }

  #totals(): Table {
    const table = this.#tables.open(ETHEREUM_ACCOUNTS.name)
    assert(table !== undefined, 'the extension creates its table')
    return table
  }
}
