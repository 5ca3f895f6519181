import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { AbiItem } from '../abi/contract.ts'
import type { BlockHeader } from '../block.ts'
import type { Address } from '../primitives.ts'
import type { AccountState } from './account-state.ts'
import type { NativeCall, NativeOutcome } from './native-contracts.ts'

/** What an EVM without a chain gives to its native contracts. */
export interface StandaloneHost {
  readonly suite: CryptoSuite
  readonly hasEthereum: boolean
  /** A contract keeps its table in the slots of its address, so the EVM rolls it back and saves it with all other state. */
  readonly slots: Pick<AccountState, 'storage' | 'setStorage'>
  /** The block of the running call. Its time is in milliseconds. */
  readonly block: () => Pick<BlockHeader, 'number' | 'timestamp'>
  /** Gets the exception that has failed a call, and what it tells beyond the receipt. */
  readonly onFailure: (cause: unknown, text: string | undefined) => void
}

/** A native contract for an EVM without a chain: a result of `forEvm` of `@bcos-ts/precompiled`. Its members can change in any release. */
export interface StandaloneContract<
  TName extends string = string,
  TAbi extends readonly AbiItem[] = readonly AbiItem[],
> {
  readonly name: TName
  readonly address: Address
  readonly abi: TAbi
  readonly open: (host: StandaloneHost) => (call: NativeCall) => NativeOutcome
}
