/**
 * Says which contract an address has in a block. A contract, or a version of one, can begin at a height, with an
 * extension, or both.
 * @module
 */
import { type Address, type ExtensionName, isExtensionName } from '@bcos-ts/protocol/internal'
import { FINGERPRINT } from '@bcos-ts/protocol/internal/parts'
import { InvalidDeclarationError } from '../errors.ts'
import { nativeAddress } from '../framework/address.ts'
import type { NativeContract } from '../framework/declaration.ts'

/** The versions at each address, the latest first. */
export type Schedule = ReadonlyMap<Address, readonly NativeContract[]>

/** Orders the versions of these contracts by address. Throws `PRECOMPILED_INVALID_DECLARATION` for versions that cannot follow each other. */
export function scheduleOf(contracts: readonly NativeContract[]): Schedule {
  for (const contract of contracts) assertConditions(contract)
  const latestFirst = contracts.toSorted((one, other) => sinceOf(other) - sinceOf(one))
  const schedule = Map.groupBy(latestFirst, ({ address }) => nativeAddress(address))
  for (const versions of schedule.values()) assertSuccession(versions.toReversed())
  return schedule
}

/** The latest of these versions that has begun. */
export function versionInForce(
  versions: readonly NativeContract[],
  blockNumber: number,
  hasExtension: (name: ExtensionName) => boolean,
): NativeContract | undefined {
  for (const version of versions) {
    if (sinceOf(version) > blockNumber) continue
    const { extension = NONE } = version
    if (typeof extension === 'string' ? hasExtension(extension) : extension.every(hasExtension))
      return version
  }
  return undefined
}

export const sinceOf = ({ since = 0 }: NativeContract): number => since

const NONE: readonly ExtensionName[] = []

/** Checks the options that a program can also add by `{ ...contract, since }`. */
export function assertConditions(contract: NativeContract): void {
  const { name, since = 0, sameResultsAs, extension = NONE } = contract
  if (!Number.isSafeInteger(since) || since < 0)
    throw new InvalidDeclarationError(name, 'since must be a block number, such as 5000')
  if (sameResultsAs !== undefined && !FINGERPRINT.test(sameResultsAs))
    throw new InvalidDeclarationError(name, 'sameResultsAs must be a fingerprint of 16 digits')
  const unknown = [extension].flat().find((one): boolean => !isExtensionName(one))
  if (unknown !== undefined)
    throw new InvalidDeclarationError(name, `there is no extension ${unknown}`)
}

/** Throws unless the versions at an address can follow each other. They all share its state, so a variable must mean the same in each. */
function assertSuccession(earliestFirst: readonly NativeContract[]): void {
  const types = new Map<string, string>()
  for (const [at, version] of earliestFirst.entries()) {
    const earlier = earliestFirst[at - 1]
    if (earlier !== undefined && sinceOf(earlier) === sinceOf(version)) {
      const reason = `its address belongs to ${earlier.name}; a new version needs a later block as since`
      throw new InvalidDeclarationError(version.name, reason)
    }
    for (const [variable, type] of Object.entries(version.stateTypes ?? {})) {
      const stored = types.get(variable) ?? type
      types.set(variable, stored)
      if (stored === type) continue
      const reason = `the version of block ${sinceOf(version)} would misread ${variable}, which an earlier version stores as ${stored}; keep that variable, and give the new type another name`
      throw new InvalidDeclarationError(version.name, reason)
    }
  }
}
