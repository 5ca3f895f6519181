import { EMPTY_BYTES, textToBytes } from '@bcos-ts/common'
import type {
  Address,
  BlockHeader,
  CryptoSuite,
  LogEntry,
  NodeId,
  VersionRules,
} from '@bcos-ts/protocol'
import { encodeErrorText } from '@bcos-ts/protocol/abi'
import type { AccessListEntry } from '@bcos-ts/protocol/ethereum'
import { type ExecutionNote, hiddenNoteOf } from '@bcos-ts/protocol/internal/contracts'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type {
  CompleteAccounts,
  CompletePrecompiled,
  CompleteSession,
  CompleteTables,
} from '@bcos-ts/protocol/internal/parts'
import type {
  Deadline,
  EthereumBlock,
  EthereumMachine,
  VirtualMachine,
  VmMessage,
  VmStatus,
  VmTracer,
} from '@bcos-ts/protocol/ports'
import type { WorkMeter } from './work.ts'

/** With the extension `ethereum`, contracts also see its sealer: see {@link sealerOf}. */
export type SeenHeader = Pick<BlockHeader, 'number' | 'timestamp' | 'gasLimit'>

/** The node that has proposed the block, if the header names one. Without it, COINBASE is 0. */
export function sealerOf({ sealer, sealerList }: Partial<BlockHeader>): NodeId | undefined {
  return sealerList?.[Number(sealer)]
}

/** Shared environment of the transactions in a block. */
export interface World {
  readonly suite: CryptoSuite
  readonly rules: VersionRules
  readonly tables: CompleteTables
  readonly accounts: CompleteAccounts
  readonly native: CompleteSession
  readonly ethereum: CompletePrecompiled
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
  /** Limits the work of a proposed block. */
  readonly work?: WorkMeter | undefined
  /** In a lane: must call `pay`, which adds a tip to the sealer's balance. Nothing else in the transaction has used it. */
  readonly onTip?: ((tip: bigint, pay: () => void) => void) | undefined
  readonly tracer?: CallTracer | undefined
  /** Only in a group with the extension `ethereum`. Its transactions then follow the rules in `ethereum/`. */
  readonly extension?: Extension | undefined
}

/** What differs between a group with the extension `ethereum` and Ethereum itself. */
export interface EthereumParameters extends EthereumBlock {
  readonly chainId: bigint
  /** Largest gas limit of a transaction. */
  readonly gasMax: bigint
  readonly codeBytesMax: number
  /** Whether every transaction may be signed without a chain id, and not only a creation without value. */
  readonly takesUnprotected: boolean
  /** Whether a contract may be the sender, against EIP-3607. A development chain impersonates them. @default false */
  readonly takesSendersWithCode?: boolean
}

/** The extension `ethereum` in one block. `baseFee` is the gas price of the group. */
export interface Extension extends EthereumParameters {
  readonly vm: EthereumMachine
  /** Whether a vote switched it on, so that there may be older contracts. */
  readonly hasOlderContracts: boolean
  /** Whether the group has the extension `direct_calls`. @default false */
  readonly hasDirectCalls?: boolean
  /** Whether the group has the extension `work_receipts`. @default false */
  readonly hasWorkReceipts?: boolean
  /** Native contracts without the objects of earlier transactions. */
  readonly openNative: () => CompleteSession
}

/** `invalidInput`: a precompiled contract of Ethereum has failed. */
export type StopReason = VmStatus | 'invalidInput'

/** Learns of the frames of a transaction, also of those that run no code. */
export interface CallTracer extends VmTracer {
  /** The recipient of a creation is the new address, if it has one. */
  enter(message: VmMessage): void
  /** Before `exit`: how the code has ended, which the status of a receipt does not always tell. */
  stopped?(reason: StopReason): void
  exit(end: FrameEnd): void
  /** Also logs that are reverted later. */
  log(entry: LogEntry): void
  /** SELFDESTRUCT, within its frame. */
  destroy?(address: Address, beneficiary: Address, balance: bigint): void
  /**
   * At the end of a transaction under Ethereum's rules: the accounts and slots that were warm at some time, without
   * precompiled and native contracts.
   */
  accessed?(list: readonly AccessListEntry[]): void
}

/** `status` is that of a receipt. The output of a creation is its code. */
export interface FrameEnd {
  readonly status: number
  readonly gasLeft: number
  readonly output: Uint8Array
  readonly createdAddress?: Address | undefined
}

/** Who pays account gas (protocol/execution §14). */
export interface GasCharging {
  readonly isOn: boolean
  readonly isExempt: (account: Address) => boolean
}

/** An error message as in a receipt: `Error(string)`, or nothing on old chains. Messages of the node are ASCII. */
export function errorOutput(
  text: string,
  { suite, rules }: Pick<World, 'suite' | 'rules'>,
): Uint8Array {
  return rules.explainsRefusals ? encodeErrorText(textToBytes(text), suite) : EMPTY_BYTES
}

/** What a successful call of a native contract has moved. Hidden assets of version 1 have neither logs nor records. */
export function noteOfNativeCall(
  { codeAddress, data }: VmMessage,
  output: Uint8Array,
  { suite }: Pick<World, 'suite'>,
): ExecutionNote | undefined {
  const mayMove = codeAddress === HIDDEN_ASSET_ADDRESS && output.length === 0
  return mayMove ? hiddenNoteOf(data, suite) : undefined
}
