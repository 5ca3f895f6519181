import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { Address } from '../primitives.ts'
import type { LogEntry } from '../receipt.ts'
import type { VersionRules } from '../version.ts'
import type { Deadline } from './deadline.ts'

/** The instruction that starts a new frame. */
export type CallKind = 'call' | 'callcode' | 'delegatecall' | 'staticcall' | 'create' | 'create2'

/** Parameters of one frame. Gas is a number of at most 2^53. */
export interface VmMessage {
  readonly kind: CallKind
  readonly isStatic: boolean
  /** 0 for the frame of the transaction itself. */
  readonly depth: number
  readonly gas: number
  /** Gas above 2^52, for chains with a higher limit. */
  readonly spareGas?: bigint
  readonly sender: Address
  /** Account whose storage is used; ADDRESS. */
  readonly recipient: Address
  /** Account whose code runs. Differs from the recipient in CALLCODE and DELEGATECALL. */
  readonly codeAddress: Address
  readonly value: bigint
  /** Call data, or the init code of a creation. */
  readonly data: Uint8Array
  readonly salt?: bigint
}

/**
 * Result of a frame (protocol/execution §16). The executor decides how it affects the caller's gas. `gasLeft` is the unused gas
 * of the frame.
 */
export type VmStatus =
  | 'success'
  | 'revert'
  | 'outOfGas'
  | 'badInstruction'
  | 'badJump'
  | 'stackOverflow'
  | 'stackUnderflow'
  | 'invalidMemoryAccess'
  | 'staticViolation'
  | 'permissionDenied'

/** How a frame ended. */
export interface VmResult {
  readonly status: VmStatus
  readonly gasLeft: number
  /** Remaining gas above the range of a number, if the message had any. */
  readonly spareGas?: bigint
  /** Return data, revert data, or the code of a creation. */
  readonly output: Uint8Array
}

/** Result of a nested call or creation for its caller. */
export interface NestedResult {
  readonly isSuccess: boolean
  readonly gasLeft: number
  readonly spareGas?: bigint
  readonly returnData: Uint8Array
  readonly createdAddress?: Address
}

/** Constant for all frames of a transaction. */
export interface VmTransactionContext {
  readonly origin: Address
  readonly gasPrice: bigint
  readonly blockNumber: number
  /** Milliseconds. */
  readonly timestamp: bigint
  readonly gasLimit: bigint
}

/** A frame before an instruction. Its lists are valid only until the instruction runs. */
export interface VmStep {
  readonly pc: number
  /** As in geth, such as `PUSH1`. */
  readonly op: string
  readonly gas: number
  readonly message: VmMessage
  readonly host: VmHost
  /** The top is last. */
  stack(): readonly bigint[]
  readonly memory: Uint8Array
  readonly returnData: Uint8Array
}

/** Learns what only the machine knows. A tracer has the methods for what it wants to learn. */
export interface VmTracer {
  /** A call or creation that starts no frame, because of its value or its depth. */
  skipped?(message: VmMessage): void
  /** Before each instruction. */
  step?(step: VmStep): void
  /** Adds to the cost of the latest step. That of a call includes the gas that it passes on. */
  charged?(gas: number): void
  /** An instruction asks for more gas than it costs, as SSTORE does, and would still run with this much less. */
  spares?(gas: number): void
  /** Before a call or creation, which takes `paid` of the frame's `available` gas. Estimates need fewer runs with this and `spares`. */
  forwards?(paid: number, available: number): void
}

/** The environment of a frame. Every method is synchronous. Storage keys and values are 256-bit numbers. */
export interface VmHost {
  readonly context: VmTransactionContext
  /** Only for traces. */
  readonly tracer?: VmTracer | undefined
  /** For traces: the sum of `addRefund` so far. */
  readonly refund?: number
  /** Only for read-only calls. */
  readonly deadline?: Deadline | undefined
  /**
   * Counts work for the limit of proposals; throws to stop the code. A frame reports the gas of its own instructions, at
   * intervals and before each turn ends. The sum must not depend on the intervals.
   */
  readonly countWork?: ((work: number) => void) | undefined
  getStorage(address: Address, slot: bigint): bigint
  /** `false` when the origin may not write this contract's storage. The frame then ends with `permissionDenied`. */
  mayWriteStorage(address: Address): boolean
  setStorage(address: Address, slot: bigint, value: bigint): void
  getBalance(address: Address): bigint
  getCodeSize(address: Address): number
  getCode(address: Address): Uint8Array
  /** 32 bytes; `undefined` for an account that does not exist or is empty. */
  getCodeHash(address: Address): Uint8Array | undefined
  /** 32 bytes; `undefined` outside of the last 256 blocks. */
  getBlockHash(number: number): Uint8Array | undefined
  emitLog(entry: LogEntry): void
  addRefund(gas: number): void
  selfDestruct(address: Address, beneficiary: Address): void
}

/**
 * Executes one frame in steps. Calls and creations are returned to the caller, which runs them from a list. Nested
 * contracts therefore cannot overflow the process stack.
 */
export interface VmFrame {
  /** Runs until the frame ends or needs the result of a call. */
  run(): VmTurn
  /** Passes the result of a call. Call it once after each step of type `call`. */
  resume(result: NestedResult): void
}

/** Why a frame has stopped running: it has ended, or it waits for the executor to make a call. */
export type VmTurn =
  | { readonly type: 'end'; readonly result: VmResult }
  | { readonly type: 'call'; readonly message: VmMessage }

/** Creates frames. */
export interface VirtualMachine {
  readonly name: string
  start(code: VmCode, message: VmMessage, host: VmHost): VmFrame
  /** The machine for groups with the extension `ethereum`. Without it, only other groups can run. */
  ofEthereum?(): EthereumMachine
}

/** Creates frames with the instructions and prices of Osaka. Messages have no spare gas, and frames report all their gas to `countWork`. */
export interface EthereumMachine {
  readonly name: string
  start(code: VmCode, message: VmMessage, host: EthereumHost): VmFrame
}

/** What contracts see of the block in a group with the extension `ethereum`. */
export interface EthereumBlock {
  readonly coinbase: Address
  readonly baseFee: bigint
  readonly blobBaseFee: bigint
  readonly prevRandao: bigint
  /** Longer init code ends the frame that passes it to CREATE or CREATE2. */
  readonly initCodeBytesMax: number
}

/**
 * The environment of a frame under Osaka's rules. The host reverts warmth and transient storage with a frame. `addRefund`
 * also takes negative amounts, and `selfDestruct` moves the balance. SSTORE asks `mayWriteStorage` after its charge, and a
 * frame that ends with `permissionDenied` keeps its gas.
 */
export interface EthereumHost extends VmHost {
  readonly block: EthereumBlock
  /** TIMESTAMP and CHAINID for code that uses the storage of this account. */
  getTimestamp(address: Address): bigint
  getChainId(address: Address): bigint
  /** Both return whether it was cold (EIP-2929). */
  warmAccount(address: Address): boolean
  warmSlot(address: Address, slot: bigint): boolean
  /** The value before the transaction. */
  getOriginalStorage(address: Address, slot: bigint): bigint
  getTransient(address: Address, slot: bigint): bigint
  setTransient(address: Address, slot: bigint, value: bigint): void
  /** The account whose code this one runs (EIP-7702). */
  getDelegate(address: Address): Address | undefined
}

/** Code, and the hash under which an engine may cache its analysis. Init code has no hash. */
export interface VmCode {
  readonly bytes: Uint8Array
  readonly hash?: string
}

/** Ethereum's contracts at addresses 1 to 9 (protocol/execution §8). */
export interface EthereumContracts {
  has(address: Address): boolean
  gas(address: Address, input: Uint8Array): bigint
  /** The real cost of a call, in gas of ordinary instructions. */
  work(address: Address, input: Uint8Array): number
  /** `undefined` for a failure. */
  run(address: Address, input: Uint8Array): Uint8Array | undefined
  /** The contracts of a format version. Absent when they are the same for all. */
  ofChain?(suite: CryptoSuite, rules: VersionRules): EthereumContracts
  /** The contracts of Osaka, for groups with the extension `ethereum`. Without them, only other groups can run. */
  ofEthereum?(): EthereumContracts
}
