/**
 * Contracts that only this browser knows.
 * @module
 */
import { recordOf } from '@bcos-ts/common/internal'
import type { AnyAbi } from '@bcos-ts/sdk'
import type { Chain } from './chain.ts'
import { changeStoredList, readStoredList, useStored, watchStored } from './storage.ts'

const KEPT_MAX = 200

export interface KeptContract {
  /** The contract's address: `0x` and 40 digits. */
  readonly address: string
  readonly name: string
  readonly abi: AnyAbi
}

type ChainKey = Pick<Chain, 'groupId' | 'version'>

function placeOf({ groupId, version }: ChainKey): string {
  return `contracts:${version.chainId}:${groupId}`
}

/** A cache of the stored contracts. Lists ask for them in every row, and reading the browser's storage is slow. */
const read = new Map<string, readonly KeptContract[]>()
watchStored('contracts:', () => read.clear())

/** The contracts that this browser keeps for a group, newest first. */
export function keptContracts(place: ChainKey): readonly KeptContract[] {
  const name = placeOf(place)
  const known = read.get(name) ?? readStoredList(name, isContract)
  read.set(name, known)
  return known
}

/** The contracts that this browser keeps for a group. The result follows the changes of all tabs. */
export function useKeptContracts(place: ChainKey): readonly KeptContract[] {
  return useStored(placeOf(place), () => keptContracts(place))
}

/** Replaces the contract that is kept for an address. Without `contract`, it only removes the address. */
function replace(place: ChainKey, address: string, contract?: KeptContract): void {
  const change = (before: readonly KeptContract[]): readonly KeptContract[] =>
    [contract ?? [], before.filter((one) => one.address !== address)].flat().slice(0, KEPT_MAX)
  const shown = keptContracts(place)
  // What the browser refuses to store is still known in this tab.
  if (!changeStoredList(placeOf(place), isContract, change)) read.set(placeOf(place), change(shown))
}

export function keepContract(place: ChainKey, contract: KeptContract): void {
  replace(place, contract.address, contract)
}

export function forgetContract(place: ChainKey, address: string): void {
  replace(place, address)
}

function isContract(value: unknown): value is KeptContract {
  const { address, name, abi } = recordOf(value)
  return typeof address === 'string' && typeof name === 'string' && Array.isArray(abi)
}
