/**
 * Contracts that only this browser knows.
 * @module
 */
import { recordOf } from '@bcos-ts/common/internal'
import type { AnyAbi } from '@bcos-ts/sdk'
import type { Chain } from './chain.ts'
import { readStoredList, store } from './storage.ts'

const KEPT_MAX = 200

export interface KeptContract {
  /** `0x` and 40 digits. */
  readonly address: string
  readonly name: string
  readonly abi: AnyAbi
}

type ChainKey = Pick<Chain, 'groupId' | 'version'>

function placeOf({ groupId, version }: ChainKey): string {
  return `contracts:${version.chainId}:${groupId}`
}

/** Lists ask for every row, and reading the storage is slow. */
const read = new Map<string, readonly KeptContract[]>()

/** Newest first. */
export function keptContracts(place: ChainKey): readonly KeptContract[] {
  const name = placeOf(place)
  const known = read.get(name) ?? readStoredList(name, isContract)
  read.set(name, known)
  return known
}

function write(place: ChainKey, contracts: readonly KeptContract[]): void {
  read.set(placeOf(place), contracts)
  store(placeOf(place), contracts)
}

export function keepContract(place: ChainKey, contract: KeptContract): void {
  const others = keptContracts(place).filter(({ address }) => address !== contract.address)
  write(place, [contract, ...others].slice(0, KEPT_MAX))
}

export function forgetContract(place: ChainKey, address: string): void {
  write(
    place,
    keptContracts(place).filter((one) => one.address !== address),
  )
}

function isContract(value: unknown): value is KeptContract {
  const { address, name, abi } = recordOf(value)
  return typeof address === 'string' && typeof name === 'string' && Array.isArray(abi)
}
