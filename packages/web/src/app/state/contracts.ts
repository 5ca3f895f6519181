/**
 * Contracts whose functions this browser knows, and values as text.
 * @module
 */
import { recordOf } from '@bcos-ts/common'
import type { DecodedAbiValue } from '@bcos-ts/protocol/abi'
import { type AnyAbi, nativeAbi, NativeAddress } from '@bcos-ts/sdk'
import type { Chain } from './chain.ts'
import { readStored, store } from './storage.ts'

const KEPT_MAX = 200

export interface KnownContract {
  /** `0x` and 40 digits. */
  readonly address: string
  readonly name: string
  readonly abi: AnyAbi
}

type Place = Pick<Chain, 'groupId' | 'version'>

function placeOf({ groupId, version }: Place): string {
  return `contracts:${version.chainId}:${groupId}`
}

/** Lists ask for every row, and reading the storage is slow. */
const read = new Map<string, readonly KnownContract[]>()

/** Newest first. */
export function knownContracts(place: Place): readonly KnownContract[] {
  const name = placeOf(place)
  const known = read.get(name) ?? readStored(name, isContractList) ?? []
  read.set(name, known)
  return known
}

function write(place: Place, contracts: readonly KnownContract[]): void {
  read.set(placeOf(place), contracts)
  store(placeOf(place), contracts)
}

export function keepContract(place: Place, contract: KnownContract): void {
  const others = knownContracts(place).filter(({ address }) => address !== contract.address)
  write(place, [contract, ...others].slice(0, KEPT_MAX))
}

export function forgetContract(place: Place, address: string): void {
  write(
    place,
    knownContracts(place).filter((one) => one.address !== address),
  )
}

/** A contract of every chain, or one that this browser knows. */
export function contractAt(place: Place, address: string): KnownContract | undefined {
  const abi = nativeAbi(address)
  if (abi === undefined) return knownContracts(place).find((one) => one.address === address)
  const [name = ''] =
    Object.entries(NativeAddress).find(([, native]) => `0x${native}` === address) ?? []
  return { address, name, abi }
}

function isContractList(value: unknown): value is readonly KnownContract[] {
  return Array.isArray(value) && value.every(isContract)
}

function isContract(value: unknown): value is KnownContract {
  const { address, name, abi } = recordOf(value)
  return typeof address === 'string' && typeof name === 'string' && Array.isArray(abi)
}

/** A decoded value for people: text as it is, lists in brackets. */
export function valueText(value: DecodedAbiValue): string {
  if (!Array.isArray(value)) return String(value)
  return `[${value.map((one: DecodedAbiValue) => valueText(one)).join(', ')}]`
}
