import { EMPTY_BYTES, textToBytes } from '@bcos-ts/common/internal'
import type {
  Address,
  BlockHeader,
  CryptoSuite,
  LogEntry,
  NodeId,
  VersionRules,
} from '@bcos-ts/protocol'
import { encodeErrorText } from '@bcos-ts/protocol/internal/abi'
import { type ExecutionNote, hiddenNoteOf } from '@bcos-ts/protocol/internal/contracts'
import type { AccessListEntry } from '@bcos-ts/protocol/internal/ethereum'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type {
  AccountState,
  Deadline,
  EthereumBlock,
  EthereumContracts,
  EthereumMachine,
  NativeSession,
  StateTables,
  VirtualMachine,
  VmMessage,
  VmStatus,
  VmTracer,
} from '@bcos-ts/protocol/internal/ports'
import type { WorkMeter } from './work.ts'

/** The header fields that contracts see. With the extension `ethereum`, they also see the sealer: see {@link sealerOf}. */
export type SeenHeader = Pick<BlockHeader, 'number' | 'timestamp' | 'gasLimit'>

/** The node that has proposed the block. `undefined` if the header names none, in which case COINBASE is 0. */
export function sealerOf({ sealer, sealerList }: Partial<BlockHeader>): NodeId | undefined {
  return sealerList?.[Number(sealer)]
}

/** The execution environment that the transactions of a block share: state, rules, contracts and limits. */
export interface World {
  readonly suite: CryptoSuite
  readonly rules: VersionRules
  readonly tables: StateTables
  readonly accounts: AccountState
  readonly native: NativeSession
  readonly ethereum: EthereumContracts
  readonly vm: VirtualMachine
  /** Header with the number, time and gas limit that contracts see. */
  readonly header: SeenHeader
  readonly blockHash: (number: number) => Uint8Array | undefined
  /** Gas limit of a transaction, as configured at the parent block. */
  readonly txGasLimit: bigint
  readonly isFreeStorage: boolean
  readonly isWithoutPlan: boolean
  readonly charging: GasCharging
  /** Limits the time of a read-only call. */
  readonly deadline?: Deadline | undefined
  /** Counts and limits the execution effort (work) of a proposed block. */
  readonly work?: WorkMeter | undefined
  /**
   * Set during parallel execution, so that each thread can add up the sealer's tips separately. The
   * callback must call `pay`, which adds the tip to the sealer's balance. It is called only for
   * transactions that have not otherwise used that balance.
   */
  readonly onTip?: ((tip: bigint, pay: () => void) => void) | undefined
  readonly tracer?: CallTracer | undefined
  /** Present only in a group with the extension `ethereum`, whose transactions follow the rules in the folder `ethereum/`. */
  readonly extension?: Extension | undefined
}

/** The parameters in which a group with the extension `ethereum` can differ from Ethereum itself. */
export interface EthereumParameters extends EthereumBlock {
  readonly chainId: bigint
  /** Largest gas limit of a transaction. */
  readonly gasMax: bigint
  readonly codeBytesMax: number
  /** Whether every transaction may be signed without a chain id, and not only a creation without value. */
  readonly takesUnprotected: boolean
  /**
   * Whether a contract may be the sender, against EIP-3607. A development chain needs this to impersonate contracts.
   * @default false
   */
  readonly takesSendersWithCode?: boolean
}

/** The settings and components of the extension `ethereum` for one block. `baseFee` is the gas price of the group. */
export interface Extension extends EthereumParameters {
  readonly vm: EthereumMachine
  /** Whether the extension was enabled by a vote after genesis, so that contracts from before it may exist. */
  readonly hasOlderContracts: boolean
  /**
   * Whether the group has the extension `direct_calls`, with which a contract cannot administer the
   * group in the name of its caller.
   * @default false
   */
  readonly hasDirectCalls?: boolean
  /**
   * Whether the group has the extension `work_receipts`, with which an Ethereum transaction that is
   * too expensive to execute gets a failed receipt instead of being dropped.
   * @default false
   */
  readonly hasWorkReceipts?: boolean
  /**
   * Opens the native contracts afresh, without the temporary objects, such as opened tables, that
   * earlier transactions created.
   */
  readonly openNative: () => NativeSession
}

/** Why code stopped: a status of the virtual machine, or `invalidInput` when a precompiled contract of Ethereum has failed. */
export type StopReason = VmStatus | 'invalidInput'

/** Receives the events of a transaction's call frames, including frames that run no code. */
export interface CallTracer extends VmTracer {
  /** Called when a frame begins. For a creation, `recipient` is the new address if that is known already. */
  enter(message: VmMessage): void
  /** Called before `exit` with the reason why the code stopped, which the status of a receipt does not always tell. */
  stopped?(reason: StopReason): void
  exit(end: FrameEnd): void
  /** Called for each log, including logs that are reverted later. */
  log(entry: LogEntry): void
  /** Called for SELFDESTRUCT, before its frame exits. */
  destroy?(address: Address, beneficiary: Address, balance: bigint): void
  /**
   * Called at the end of a transaction under Ethereum's rules, with the accounts and slots that it
   * has accessed (EIP-2929), even in reverted frames. Precompiled and native contracts are left
   * out.
   */
  accessed?(list: readonly AccessListEntry[]): void
}

/** The result of a call frame. `status` is a receipt status, and the output of a creation is the deployed code. */
export interface FrameEnd {
  readonly status: number
  readonly gasLeft: number
  readonly output: Uint8Array
  readonly createdAddress?: Address | undefined
}

/**
 * Whether the group deducts the gas of transactions from a prepaid balance of their sender, and
 * which accounts are exempt (protocol/execution §14).
 */
export interface GasCharging {
  readonly isOn: boolean
  readonly isExempt: (account: Address) => boolean
}

/** Tells the deadline of a read-only call that custom code follows, so that the call can move to a thread on which it may be ended. */
export function announceNativeCall({ deadline, native }: World, address: Address): void {
  if (deadline !== undefined && native.isCustom(address)) deadline.check(Infinity)
}

/** Encodes an ASCII error message as the output of a receipt: `Error(string)`, or nothing on old chains. */
export function errorOutput(
  text: string,
  { suite, rules }: Pick<World, 'suite' | 'rules'>,
): Uint8Array {
  return rules.explainsRefusals ? encodeErrorText(textToBytes(text), suite) : EMPTY_BYTES
}

/**
 * If a successful call of a native contract has paid with a hidden asset (one with encrypted
 * amounts), returns a note on that payment for the node's search index. The note is needed because
 * hidden assets of version 1 write neither logs nor payment records.
 */
export function noteOfNativeCall(
  { codeAddress, data }: VmMessage,
  output: Uint8Array,
  { suite }: Pick<World, 'suite'>,
): ExecutionNote | undefined {
  const mayMove = codeAddress === HIDDEN_ASSET_ADDRESS && output.length === 0
  return mayMove ? hiddenNoteOf(data, suite) : undefined
}
