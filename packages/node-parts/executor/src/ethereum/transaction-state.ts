/**
 * Everything that one transaction changes under Ethereum's rules. Accounts and slots stay in memory until its end, so a
 * failed frame leaves nothing in the tables, and the state root has only the net changes.
 * @module
 */
import { assert, bytesToText, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { type Address, type LogEntry, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { ExecutionNote } from '@bcos-ts/protocol/internal/contracts'
import type { AccessListEntry } from '@bcos-ts/protocol/internal/ethereum'
import type { EthereumAccountState, NativeBalances, VmCode } from '@bcos-ts/protocol/internal/ports'
import { hasSafeRules2, storedDeployer, storeDeployer } from '../deployers.ts'
import type { World } from '../world.ts'

const NO_CODE: VmCode = { bytes: EMPTY_BYTES }

/** A nonce, balance or storage slot: its stored value, which is read at its first use, and the value written since. */
class Cell {
  stored: bigint | undefined = undefined
  written: bigint | undefined = undefined

  /** The value to store, if it has changed. */
  get change(): bigint | undefined {
    return this.written === this.stored ? undefined : this.written
  }
}

class Slot extends Cell {
  readonly slot: bigint
  isWarm = false
  wasWarm = false
  transient = 0n

  constructor(slot: bigint) {
    super()
    this.slot = slot
  }
}

class Account {
  readonly address: Address
  readonly nonce = new Cell()
  readonly balance = new Cell()
  /** The storage slots in use. Keyed by text, because JavaScript engines hash a bigint by its lowest 64 bits only. */
  slots: Map<string, Slot> | undefined = undefined
  storedCode: VmCode | undefined = undefined
  newCode: (VmCode & { readonly digest: Uint8Array }) | undefined = undefined
  /**
   * The accounts that may freeze and unfreeze the contract. Set only if this transaction has
   * created the contract.
   */
  managers: readonly Address[] | undefined = undefined
  /** The deployer of a contract that this transaction has created. */
  deployer: Address | undefined = undefined
  isDestroyed = false
  isWarm = false
  wasWarm = false
  /** Whether the new contract's table has been created. `isCodeStored` says the same about its code. */
  hasTable = false
  isCodeStored = false

  constructor(address: Address) {
    this.address = address
  }
}

/** A point to which {@link TransactionState.undo} returns. */
export interface Mark {
  readonly changes: number
  readonly logs: number
  readonly notes: number
  readonly refund: number
  readonly idleGas: number
  readonly savepoint: number
}

export class TransactionState implements NativeBalances {
  readonly logs: LogEntry[] = []
  readonly notes: ExecutionNote[] = []
  refund = 0
  /**
   * The part of the gas for first (cold) accesses to accounts and slots that costs no time here. It
   * is deducted from the count of execution effort (work) at the end. A frame may fail before it
   * has paid for an access, so only successful frames add to it.
   */
  idleGas = 0
  readonly #world: World
  readonly #stored: EthereumAccountState
  readonly #accounts = new Map<Address, Account>()
  /** The undo log. Each function reverts one change. */
  readonly #journal: (() => void)[] = []
  /** New contracts that are not written to the tables yet, so that native contracts cannot see them. */
  #unpublished: Account[] = []
  /** The slot that was used last. Cached, because SLOAD and SSTORE look up the same slot several times. */
  #last: { readonly account: Account; readonly slot: Slot } | undefined

  constructor(world: World) {
    assert(isOfEthereum(world.accounts), 'a world with the extension has its accounts')
    this.#world = world
    this.#stored = world.accounts
  }

  mark(): Mark {
    const savepoint = this.#world.tables.savepoint()
    const { refund, idleGas } = this
    const changes = this.#journal.length
    return { changes, logs: this.logs.length, notes: this.notes.length, refund, idleGas, savepoint }
  }

  hasChangedSince({ changes, logs, savepoint }: Mark): boolean {
    const now = this.mark()
    return now.changes > changes || now.logs > logs || now.savepoint > savepoint
  }

  undo({ changes, logs, notes, refund, idleGas, savepoint }: Mark): void {
    while (this.#journal.length > changes) this.#journal.pop()?.()
    this.logs.length = logs
    this.notes.length = notes
    this.refund = refund
    this.idleGas = idleGas
    this.#world.tables.undo(savepoint)
  }

  nonce(address: Address): bigint {
    const { nonce } = this.#account(address)
    return nonce.written ?? (nonce.stored ??= this.#stored.nonce(address))
  }

  raiseNonce(address: Address): void {
    this.#write(this.#account(address).nonce, this.nonce(address) + 1n)
  }

  balance(address: Address): bigint {
    const { balance } = this.#account(address)
    return balance.written ?? (balance.stored ??= this.#stored.balance(address))
  }

  setBalance(address: Address, balance: bigint): void {
    if (balance !== this.balance(address)) this.#write(this.#account(address).balance, balance)
  }

  /** Adds to a balance. An amount of 0 does not even read the account, so it causes no conflict in parallel execution. */
  addBalance(address: Address, amount: bigint): void {
    if (amount !== 0n) this.setBalance(address, this.balance(address) + amount)
  }

  transfer(from: Address, to: Address, amount: bigint): void {
    this.addBalance(from, -amount)
    this.addBalance(to, amount)
    this.notePayment('coin', [from, to], amount)
  }

  note(note: ExecutionNote | undefined): void {
    if (note !== undefined) this.notes.push(note)
  }

  notePayment(kind: 'coin' | 'fee', parties: readonly [Address, Address], amount: bigint): void {
    if (amount !== 0n) this.notes.push([kind, parties[0], parties[1], String(amount)])
  }

  code(address: Address): VmCode {
    const account = this.#account(address)
    return account.newCode ?? (account.storedCode ??= this.#stored.code(address))
  }

  codeHash(address: Address): Uint8Array {
    return this.#account(address).newCode?.digest ?? this.#stored.codeHash(address)
  }

  setCode(address: Address, bytes: Uint8Array): void {
    if (bytes.length === 0 && this.code(address).bytes.length === 0) return
    const account = this.#account(address)
    const digest = this.#world.suite.hash(bytes)
    this.#set(account, 'newCode', { bytes, digest, hash: bytesToText(digest) })
    if (account.managers !== undefined) this.#unpublished.push(account)
  }

  /** Whether an account has no code, nonce or balance (EIP-161). */
  isEmpty(address: Address): boolean {
    return (
      this.code(address).bytes.length === 0 &&
      this.nonce(address) === 0n &&
      this.balance(address) === 0n
    )
  }

  /**
   * Whether a creation at this address collides (EIP-684, EIP-7610). Slots cannot be listed, so any account with a
   * table counts as having storage.
   */
  isTaken(address: Address): boolean {
    return this.nonce(address) > 0n || this.#stored.exists(address)
  }

  isOlder(address: Address): boolean {
    return this.#account(address).newCode === undefined && this.#stored.isOlder(address)
  }

  /** Whether this transaction has created the contract. */
  isNew(address: Address): boolean {
    return this.#accounts.get(address)?.managers !== undefined
  }

  managers(address: Address): readonly Address[] {
    const { managers, hasTable } = this.#account(address)
    return managers === undefined || hasTable ? this.#stored.managers(address) : managers
  }

  deployer(address: Address): Address | undefined {
    const { managers, deployer } = this.#account(address)
    return managers === undefined ? storedDeployer(this.#world.tables, address) : deployer
  }

  create(address: Address, managers: readonly Address[], deployer: Address | undefined): void {
    const account = this.#account(address)
    account.storedCode = NO_CODE
    this.#set(account, 'managers', managers)
    this.#set(account, 'deployer', deployer)
    this.raiseNonce(address)
    this.#unpublished.push(account)
  }

  /** Sends the balance to the beneficiary. Destroys the contract only if this transaction has created it (EIP-6780). */
  selfDestruct(address: Address, beneficiary: Address): void {
    const balance = this.balance(address)
    if (beneficiary !== address) this.transfer(address, beneficiary, balance)
    const account = this.#account(address)
    if (account.managers === undefined) return
    this.notePayment('coin', [address, ZERO_ADDRESS], this.balance(address))
    this.setBalance(address, 0n)
    this.#set(account, 'isDestroyed', true)
  }

  originalStorage(address: Address, slot: bigint): bigint {
    return (this.#slot(address, slot).stored ??= this.#stored.storage(address, slot))
  }

  storage(address: Address, slot: bigint): bigint {
    return this.#slot(address, slot).written ?? this.originalStorage(address, slot)
  }

  setStorage(address: Address, slot: bigint, value: bigint): void {
    this.#write(this.#slot(address, slot), value)
  }

  transient(address: Address, slot: bigint): bigint {
    return this.#slot(address, slot).transient
  }

  setTransient(address: Address, slot: bigint, value: bigint): void {
    this.#set(this.#slot(address, slot), 'transient', value)
  }

  /** Marks an account as accessed (EIP-2929), and returns whether it was cold. `warmSlot` does the same for a slot. */
  warmAccount(address: Address): boolean {
    return this.#warm(this.#account(address))
  }

  warmSlot(address: Address, slot: bigint): boolean {
    return this.#warm(this.#slot(address, slot))
  }

  /** The accounts and slots that the transaction has accessed, including those of reverted frames. */
  accessed(): AccessListEntry[] {
    return [...this.#accounts.values()]
      .filter(({ wasWarm }) => wasWarm)
      .map(({ address, slots = [] }) => ({
        address,
        slots: [...slots.values()].filter(({ wasWarm }) => wasWarm).map(({ slot }) => slot),
      }))
  }

  /** Writes the contracts that were created since the last call, because native contracts look for them in the tables. */
  publish(): void {
    if (this.#unpublished.length === 0) return
    const accounts = this.#unpublished
    this.#unpublished = []
    this.#journal.push(() => (this.#unpublished = accounts))
    for (const account of accounts) {
      this.#world.work?.countContract(account.managers?.length ?? 0, account.newCode?.bytes.length)
      if (account.managers !== undefined) this.#storeCode(account)
    }
  }

  /**
   * Writes the transaction's changes to the tables, and pays the tip to the sealer. Unless the
   * transaction has read the sealer's balance, the tip is paid in a separate step. Parallel threads
   * can then add up their tips in any order without a conflict.
   */
  commitWithTip(sealer: Address, tip: bigint): void {
    const isSeparate = tip > 0n && this.#accounts.get(sealer)?.balance.stored === undefined
    if (!isSeparate) this.addBalance(sealer, tip)
    this.commit()
    if (!isSeparate) return
    const world = this.#world
    if (world.onTip === undefined) payTip(world, sealer, tip)
    else world.onTip(tip, () => payTip(world, sealer, tip))
  }

  /** Writes the net changes of the transaction to the tables. */
  commit(): void {
    for (const account of this.#accounts.values()) {
      const { address, nonce, balance, isDestroyed } = account
      if (isDestroyed) {
        // Coins that the contract has received since its destruction are burnt.
        this.notePayment('coin', [address, ZERO_ADDRESS], this.balance(address))
        nonce.written = balance.written = 0n
        if (account.hasTable) this.#stored.kill(address)
      } else {
        this.#storeContract(account)
      }
      if (nonce.change !== undefined) this.#stored.setNonce(address, nonce.change)
      if (balance.change !== undefined) this.#stored.setBalance(address, balance.change)
    }
  }

  #storeContract(account: Account): void {
    if (account.newCode !== undefined) this.#storeCode(account)
    if (account.slots === undefined) return
    for (const { slot, change } of account.slots.values()) {
      if (change !== undefined) this.#stored.setStorage(account.address, slot, change)
    }
  }

  #storeCode(account: Account): void {
    const { address, managers, newCode } = account
    if (managers !== undefined && !account.hasTable) {
      this.#stored.createContract(address, managers)
      const { tables } = this.#world
      if (hasSafeRules2(tables)) storeDeployer(tables, address, account.deployer)
      this.#set(account, 'hasTable', true)
    }
    if (newCode !== undefined && !account.isCodeStored) {
      this.#stored.setCode(address, newCode.bytes)
      this.#set(account, 'isCodeStored', true)
    }
  }

  #warm(item: Account | Slot): boolean {
    if (item.isWarm) return false
    item.isWarm = item.wasWarm = true
    this.#journal.push(() => (item.isWarm = false))
    return true
  }

  #write(cell: Cell, value: bigint): void {
    const old = cell.written
    cell.written = value
    this.#journal.push(() => (cell.written = old))
  }

  #set<T, K extends keyof T>(item: T, field: K, value: T[K]): void {
    const old = item[field]
    item[field] = value
    this.#journal.push(() => (item[field] = old))
  }

  #account(address: Address): Account {
    let account = this.#accounts.get(address)
    if (account === undefined) this.#accounts.set(address, (account = new Account(address)))
    return account
  }

  #slot(address: Address, number: bigint): Slot {
    const last = this.#last
    if (last?.slot.slot === number && last.account.address === address) return last.slot
    const account = this.#account(address)
    const key = number.toString(32)
    let slot = (account.slots ??= new Map()).get(key)
    if (slot === undefined) account.slots.set(key, (slot = new Slot(number)))
    this.#last = { account, slot }
    return slot
  }
}

/** Adds a tip to the sealer's balance, directly in the tables. */
export function payTip({ accounts }: World, sealer: Address, tip: bigint): void {
  assert(isOfEthereum(accounts), 'a world with the extension has its accounts')
  accounts.setBalance(sealer, accounts.balance(sealer) + tip)
}

const isOfEthereum = (
  accounts: World['accounts'],
): accounts is World['accounts'] & EthereumAccountState => 'isOlder' in accounts
