/**
 * Output of Solidity compilers.
 * @module
 */
import type { AbiItem } from '@bcos-ts/protocol/abi'
import type { Slots } from './storage-layout.ts'

export interface ContractOutput {
  readonly abi: readonly AbiItem[]
  readonly storageLayout?: { readonly storage: Slots }
  readonly evm: {
    readonly bytecode: { readonly object: string; readonly linkReferences?: LinkReferences }
    readonly methodIdentifiers?: Readonly<Record<string, string>>
  }
}

/** Positions of library addresses, by unit and library, in bytes. */
export type LinkReferences = Readonly<
  Record<string, Readonly<Record<string, readonly { readonly start: number }[]>>>
>
