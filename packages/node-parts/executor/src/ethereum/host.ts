/**
 * The host interface through which the code of one transaction reads and changes the state, under Ethereum's rules.
 * @module
 */
import type { Address, LogEntry } from '@bcos-ts/protocol'
import { delegateIn, NATIVE_CODE } from '@bcos-ts/protocol/internal/ethereum'
import type {
  Deadline,
  EthereumHost,
  NativeSession,
  VmCode,
  VmTransactionContext,
} from '@bcos-ts/protocol/internal/ports'
import { IDLE_GAS } from '../work.ts'
import type { Extension, World } from '../world.ts'
import { TransactionState } from './transaction-state.ts'

/** A plain payment, which is a call without data. The receiver's code runs with its own permissions, and not with the payer's. */
export interface Payment {
  /** The account whose permissions applied before the payment. */
  readonly payer: Address
  readonly receiver: Address
}

export class Host implements EthereumHost {
  readonly world: World
  readonly block: Extension
  readonly context: VmTransactionContext
  readonly state: TransactionState
  readonly native: NativeSession
  readonly deadline: Deadline | undefined
  readonly tracer: World['tracer']
  readonly countWork: ((work: number) => void) | undefined
  /** The innermost plain payment whose receiver's code is running. Set only with the extension `direct_calls`. */
  payment: Payment | undefined

  constructor(world: World, extension: Extension, context: VmTransactionContext) {
    this.world = world
    this.block = extension
    this.context = context
    this.state = new TransactionState(world)
    this.native = extension.openNative()
    this.deadline = world.deadline
    this.tracer = world.tracer
    this.countWork = world.work?.countInstructions
  }

  /** The account whose permissions apply: the origin, or the receiver of a plain payment while its code runs. */
  get actor(): Address {
    return this.payment?.receiver ?? this.context.origin
  }

  /**
   * Whether an address has a precompiled or native contract. Such an address always counts as
   * already accessed (warm, EIP-2929), and an EIP-7702 delegation to it runs no code.
   */
  isBuiltIn(address: Address): boolean {
    return this.world.ethereum.has(address) || this.native.isNative(address)
  }

  /**
   * Whether a contract was deployed before the group enabled the extension `ethereum`. Such a
   * contract sees times in milliseconds, and chain id 0.
   */
  isOlder(address: Address): boolean {
    return this.block.hasOlderContracts && this.state.isOlder(address)
  }

  code(address: Address): VmCode {
    const code = this.state.code(address)
    this.world.work?.countCode(code)
    return code
  }

  getTimestamp(address: Address): bigint {
    const { timestamp } = this.context
    return this.isOlder(address) ? timestamp : timestamp / 1000n
  }

  getChainId(address: Address): bigint {
    return this.isOlder(address) ? 0n : this.block.chainId
  }

  warmAccount(address: Address): boolean {
    const isCold =
      this.state.warmAccount(address) && address !== this.block.coinbase && !this.isBuiltIn(address)
    if (isCold) this.state.idleGas += IDLE_GAS.coldAccount
    return isCold
  }

  warmSlot(address: Address, slot: bigint): boolean {
    const isCold = this.state.warmSlot(address, slot)
    if (isCold) this.state.idleGas += IDLE_GAS.coldSlot
    return isCold
  }

  getStorage(address: Address, slot: bigint): bigint {
    return this.state.storage(address, slot)
  }

  getOriginalStorage(address: Address, slot: bigint): bigint {
    return this.state.originalStorage(address, slot)
  }

  mayWriteStorage(address: Address): boolean {
    return this.world.accounts.mayWriteStorage(address, this.writerOf(address))
  }

  /**
   * The account that needs the permission to write this contract's storage. If the contract is
   * running because it has received a payment without data, that is the payer.
   */
  writerOf(address: Address): Address {
    return address === this.payment?.receiver ? this.payment.payer : this.actor
  }

  setStorage(address: Address, slot: bigint, value: bigint): void {
    const { state, world } = this
    const current = state.storage(address, slot)
    if (current === value) return
    if (current === state.originalStorage(address, slot)) {
      world.work?.discount(current === 0n ? IDLE_GAS.newSlot : IDLE_GAS.changedSlot)
    }
    state.setStorage(address, slot, value)
  }

  getTransient(address: Address, slot: bigint): bigint {
    return this.state.transient(address, slot)
  }

  setTransient(address: Address, slot: bigint, value: bigint): void {
    this.state.setTransient(address, slot, value)
  }

  getBalance(address: Address): bigint {
    return this.state.balance(address)
  }

  getDelegate(address: Address): Address | undefined {
    return this.isBuiltIn(address) ? undefined : delegateIn(this.code(address).bytes)
  }

  getCodeSize(address: Address): number {
    return this.getCode(address).length
  }

  getCode(address: Address): Uint8Array {
    return this.native.isNative(address) ? NATIVE_CODE : this.code(address).bytes
  }

  getCodeHash(address: Address): Uint8Array | undefined {
    if (this.native.isNative(address)) return this.world.suite.hash(NATIVE_CODE)
    const isEmpty = this.code(address).bytes.length === 0 && this.state.isEmpty(address)
    return isEmpty ? undefined : this.state.codeHash(address)
  }

  getBlockHash(number: number): Uint8Array | undefined {
    return this.world.blockHash(number)
  }

  emitLog(entry: LogEntry): void {
    this.world.work?.discount(IDLE_GAS.logWord * (1 + entry.topics.length))
    this.addLog(entry)
  }

  /**
   * Records a log. Native contracts call this instead of `emitLog`, which also deducts part of the
   * log's gas from the count of execution effort (work).
   */
  addLog(entry: LogEntry): void {
    this.state.logs.push(entry)
    this.world.tracer?.log(entry)
  }

  get refund(): number {
    return this.state.refund
  }

  addRefund(gas: number): void {
    this.state.refund += gas
  }

  selfDestruct(address: Address, beneficiary: Address): void {
    this.world.tracer?.destroy?.(address, beneficiary, this.state.balance(address))
    this.state.selfDestruct(address, beneficiary)
  }
}
