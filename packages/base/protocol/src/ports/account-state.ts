import type { Address } from '../primitives.ts'
import type { StateTables, Writer } from './state-tables.ts'
import type { VmCode } from './virtual-machine.ts'

/** Accounts, contract code and contract storage in tables `c_<address>` (protocol/state §6). */
export interface AccountState {
  exists(address: Address): boolean
  /** Whether the account has neither code nor balance nor nonce. EXTCODEHASH is 0 for it. */
  isEmpty(address: Address): boolean
  nonce(address: Address): bigint
  /** Creates the account with nonce 1 when it does not exist. */
  incrementNonce(address: Address): void
  balance(address: Address): bigint
  /**
   * Whether a contract creation may transfer an amount from the account. As in C++ nodes, an account of which a
   * rollback left only the table always may.
   */
  canPay(address: Address, amount: bigint): boolean
  /**
   * Writes the balance row again, reduced by an amount (default 0), as a contract creation does for its creator
   * (protocol/state §6).
   */
  touchBalance(address: Address, amount?: bigint): void
  /**
   * Creates an account with nonce 0, no code, the given managers (`authority` rows) and an initial balance (default 0).
   */
  createContract(address: Address, managers: readonly Address[], amount?: bigint): void
  managers(address: Address): readonly Address[]
  hasCode(address: Address): boolean
  /** Empty when there is none. */
  code(address: Address): VmCode
  /** Hash of the empty string for an account that does not exist or has no code. */
  codeHash(address: Address): Uint8Array
  setCode(address: Address, code: Uint8Array): void
  storage(address: Address, slot: bigint): bigint
  mayWriteStorage(address: Address, writer: Writer): boolean
  setStorage(address: Address, slot: bigint, value: bigint): void
  isFrozen(address: Address): boolean
  /** Account gas (`remain_gas`); `undefined` without such a row. */
  remainGas(address: Address): bigint | undefined
  setRemainGas(address: Address, gas: bigint): void
  /** SELFDESTRUCT at the end of a transaction: resets the account rows and keeps the storage. */
  kill(address: Address): void
  /** For overrides and development chains. Like `setCode` and `setStorage`, it creates the account when needed. */
  setBalance(address: Address, balance: bigint): void
  setNonce(address: Address, nonce: bigint): void
  /** The same tables as a group with the extension `ethereum` sees them. Without it, only other groups can run. */
  ofEthereum?(): EthereumAccountState
}

/**
 * Accounts in a group with the extension `ethereum` (protocol/ethereum-execution §5). Nonce and balance are in one table for
 * all accounts, so `exists` says only whether there is a table for code and storage.
 */
export interface EthereumAccountState extends AccountState {
  /** Whether the account got its code before the extension was switched on. */
  isOlder(address: Address): boolean
}

/** Gives the view of accounts, code and slots over the tables of one block. */
export type CreateAccountState = (tables: StateTables) => AccountState
