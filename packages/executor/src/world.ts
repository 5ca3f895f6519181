import { EMPTY_BYTES, textToBytes } from '@bcos-ts/common'
import type { Address, BlockHeader, CryptoSuite, VersionRules } from '@bcos-ts/protocol'
import { encodeErrorText } from '@bcos-ts/protocol/abi'
import type {
  AccountState,
  EthereumContracts,
  NativeSession,
  Deadline,
  StateTables,
  VirtualMachine,
} from '@bcos-ts/protocol/ports'
import type { WorkMeter } from './work.ts'

export type SeenHeader = Pick<BlockHeader, 'number' | 'timestamp' | 'gasLimit'>

/** Shared environment of the transactions in a block. */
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
  /** Limits the work of a proposed block. */
  readonly work?: WorkMeter | undefined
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
