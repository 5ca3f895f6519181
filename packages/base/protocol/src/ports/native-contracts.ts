import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { Address } from '../primitives.ts'
import type { LogEntry } from '../receipt.ts'
import type { VersionRules } from '../version.ts'
import type { StateTables } from './state-tables.ts'

/** Environment of the native contracts in one block. */
export interface NativeContext {
  readonly tables: StateTables
  readonly suite: CryptoSuite
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  /** Hash of the parent block, 32 bytes. */
  readonly parentHash: Uint8Array
  /** The number that Solidity sees as `block.number`: in a read-only call, that of the latest block. @default the block after that of the tables */
  readonly blockNumber?: number | undefined
  /** Time of the block, ms since 1970. */
  readonly timestamp?: bigint | undefined
  /** Whether the chain uses the gas prices of `evm.enable_free_storage`. */
  readonly isFreeStorage: boolean
  /** Whether the group has the extension `ethereum`. A session then serves one transaction. @default false */
  readonly hasEthereum?: boolean | undefined
  /** Reports that a function of a custom contract keeps state in a table that users can write. It changes no result. */
  readonly onSharedTable?: ((place: string, table: string) => void) | undefined
  /** Reports the exception that has failed a call, of which a receipt has only a short text. It changes no result. */
  readonly onFailure?: ((cause: unknown) => void) | undefined
}

/** What the executor hands to a native contract for one call. */
export interface NativeCall {
  readonly address: Address
  readonly input: Uint8Array
  /** Signer of the transaction. With `direct_calls`, during a plain payment: the receiver, which acts in its own name. */
  readonly origin: Address
  /** Immediate caller. */
  readonly sender: Address
  /**
   * Whether the transaction may continue with work of about this many milliseconds that its gas does not cover. Contracts
   * compute the number from their input, so that it is the same on all nodes. @default always
   */
  readonly mayWork?: ((ms: number) => boolean) | undefined
  /** Announces such work for the limit of proposals alone. It never changes the result of a committed block. */
  readonly noteWork?: ((ms: number) => void) | undefined
  /** Reports that this call would end a C++ node (protocol/tables §9). It changes no result. */
  readonly noteCppCrash?: (() => void) | undefined
  /** Reports that this call changes a row of a table that its caller may not write, so that sealers can refuse it. It changes no result. */
  readonly noteForeignRow?: (() => void) | undefined
  /** Reports that this call administers the group although `administers` has said no, so that sealers can refuse it. It changes no result. */
  readonly noteAdministration?: (() => void) | undefined
  /** Whether the call is a DELEGATECALL or CALLCODE. In a DELEGATECALL, `sender` is the caller's caller. @default false */
  readonly isDelegated?: boolean | undefined
  /**
   * Whether the call must change nothing: in a STATICCALL, and after a refused creation in the transaction, when a failure
   * can undo a part of its writes. The contracts of 2.x ignore it. @default false
   */
  readonly isStatic?: boolean | undefined
  /** Adds a log to the receipt, unless the call fails. The contracts of 2.x have no logs. */
  readonly emitLog?: ((entry: LogEntry) => void) | undefined
  /** Only with the extension `ethereum`. The tables have the balances from before the transaction. */
  readonly balances?: NativeBalances | undefined
  /** Tells how the call has come about. Ask only in a group with `safe_rules_2`, because it opens tables. @default nothing is known */
  readonly path?: (() => CallPath) | undefined
}

/** The contracts between the signer of a transaction and a native call. */
export interface CallPath {
  /** The signer, if it has deployed each of these contracts, so that no code of another party runs. */
  readonly soleActor: Address | undefined
  /** If the direct caller runs its constructor: the account or contract that creates it. */
  readonly creator: Address | undefined
}

/** The balances of accounts within a transaction. Changes are reverted with the call. */
export interface NativeBalances {
  balance(address: Address): bigint
  setBalance(address: Address, balance: bigint): void
}

/**
 * `failed`: the contract refused the call. `output` is the message for the receipt, as `Error(string)` with status 21
 * (protocol/native-contracts §6). The caller must revert its writes.
 */
export type NativeOutcome =
  | { readonly type: 'done'; readonly output: Uint8Array; readonly gas: number }
  | ViewOutcome
  | { readonly type: 'failed'; readonly text: string }

/** With the extension `ethereum`: the result of a view function, which has written at most the defaults of a new table. */
export interface ViewOutcome {
  readonly type: 'done'
  readonly output: Uint8Array
  readonly gas: number
  readonly isView: true
}

/** The rules of closed groups for whole transactions (protocol/closed-groups). In an open group they change nothing. */
export interface GroupGate {
  /** Why the account may not send this transaction. The text is part of the receipt. */
  refusalOf(origin: Address, to: Address | undefined): string | undefined
  /** Whether transactions to this address are votes or registrations, which work without account gas. */
  isAdministrative(to: Address | undefined): boolean
  /**
   * Closes the group, or switches another extension on, from the next block on, if these call data have the signatures
   * that it needs (protocol/extensions). Otherwise it returns `false` and leaves no trace.
   */
  close(input: Uint8Array): boolean
}

/** A call in the name of a retired account. */
export interface SuccessorCall {
  readonly account: Address
  readonly to: Address
  readonly value: bigint
  readonly data: Uint8Array
}

/** The native contracts of one block or call: fixed addresses, and the objects that they created. */
export interface NativeSession {
  /** Without it, the contracts can run only open groups. */
  readonly gate?: GroupGate
  isNative(address: Address): boolean
  /** Whether the address has a custom contract. Its code may never check a deadline. */
  isCustom(address: Address): boolean
  /**
   * Whether this call would use the rights of the origin to change settings, roles or permissions. It leaves no trace.
   * Managing a contract that the transaction has created, which `isNew` tells, does not count.
   */
  administers(address: Address, input: Uint8Array, isNew: (contract: Address) => boolean): boolean
  /** With `ownership`: the call in a transaction to 0x4012, if its signer is the successor of the account. */
  successorCall(origin: Address, input: Uint8Array): SuccessorCall | undefined
  /** With `ownership`: says that the account is retired, and names its successor. The text is part of the receipt. */
  retirementOf(account: Address): string | undefined
  /** With `ownership`: whether the account is retired, or has lost its right to write. Its delegation then runs no code. */
  isBarred(account: Address): boolean
  /** Never throws because of its input. */
  call(call: NativeCall): NativeOutcome
  /**
   * Conflict keys of a transaction to this address. Transactions with a common key conflict. `undefined` for an unknown
   * or undeclared function, which conflicts with everything (protocol/parallel-execution §1). With `isShort`, keys of
   * different contracts may be equal, which is cheaper.
   */
  criticalFields(
    address: Address,
    input: Uint8Array,
    isShort?: boolean,
  ): readonly string[] | undefined
  /** Opens only the tables that {@link criticalFields} reads (protocol/parallel-execution §1). */
  openConflicts(address: Address, input: Uint8Array): void
  /**
   * Whether objects were created or accessed. Their addresses depend on all earlier calls, so such a call runs in a lane
   * only with {@link objects}.
   */
  usesObjects(): boolean
  /** Lets lanes number objects as serial execution does. */
  readonly objects?: ObjectNumbering
}

/** Objects have consecutive addresses through a whole block, and each exists only on the thread that has created it. */
interface ObjectNumbering {
  /** Number of objects in the block so far, including those of other threads. */
  readonly count: number
  /** Whether a call has asked for an object that is counted, but is not here. Its result is then wrong. */
  readonly hasMissed: boolean
  /** Adds the number of objects that lanes have created. */
  skip(count: number): void
  /** In a lane, before each transaction: forgets all objects and their use, and continues after this number of them. */
  restartAfter(count: number): void
}

/** The native contracts of a chain. */
export interface NativeContracts {
  open(context: NativeContext): NativeSession
  /**
   * The same contracts without the checks of custom ones. The executor uses them only for a committed block whose roots
   * show that it was executed that way.
   */
  readonly unchecked?: NativeContracts
}
