/**
 * Compares the custom native contracts of two nodes, or of two starts of one node. The comparison is local: it enters no
 * block and no hash.
 * @module
 */
import { recordOf } from '@bcos-ts/common/internal'

/** One version of a custom native contract. */
export interface ContractVersion {
  readonly address: number
  /** The first block that this version executes. */
  readonly since: number
  /** Stands for the declaration and the code of the version: 16 hexadecimal digits. */
  readonly fingerprint: string
}

/** The versions of the custom native contracts that the members of a group have. */
export interface GroupContractVersions {
  readonly own: readonly ContractVersion[]
  /** The other members. One that is not connected, or that is no node of this release, has no `versions`. */
  members(): readonly {
    readonly nodeId: string
    readonly versions: readonly ContractVersion[] | undefined
  }[]
}

/** A version that only one of two lists has, or that has other code in each. */
export interface VersionDifference {
  readonly address: number
  readonly since: number
  readonly kind: 'lacking' | 'extra' | 'otherCode'
}

/** How many versions the custom contracts of a node can have together. */
export const CONTRACT_VERSIONS_MAX = 1000

/** The form of a fingerprint. */
export const FINGERPRINT: RegExp = /^[\da-f]{16}$/

/** How `other` differs from `expected` in the blocks up to `height`, earliest first. */
export function versionDifferences(
  expected: readonly ContractVersion[],
  other: readonly ContractVersion[],
  height: number = Infinity,
): readonly VersionDifference[] {
  const [ofExpected, ofOther] = [byPlace(expected), byPlace(other)]
  const differences: VersionDifference[] = []
  for (const [place, { address, since }] of new Map([...ofExpected, ...ofOther])) {
    const [wanted, found] = [ofExpected.get(place), ofOther.get(place)]
    if (since > height || wanted?.fingerprint === found?.fingerprint) continue
    const kind = found === undefined ? 'lacking' : wanted === undefined ? 'extra' : 'otherCode'
    differences.push({ address, since, kind })
  }
  return differences.toSorted((one, two) => one.since - two.since || one.address - two.address)
}

const byPlace = (versions: readonly ContractVersion[]): Map<string, ContractVersion> =>
  new Map(versions.map((one) => [`${one.address} ${one.since}`, one]))

/** The versions in a value from a file or a peer; `undefined` if the value is anything else. */
export function contractVersionsIn(value: unknown): readonly ContractVersion[] | undefined {
  if (!Array.isArray(value) || value.length > CONTRACT_VERSIONS_MAX) return undefined
  const versions = value.map(recordOf).flatMap(({ address, since, fingerprint }) => {
    const isValid = typeof fingerprint === 'string' && FINGERPRINT.test(fingerprint)
    return isValid && isCount(address) && isCount(since) ? [{ address, since, fingerprint }] : []
  })
  return versions.length === value.length ? versions : undefined
}

const isCount = (value: unknown): value is number =>
  Number.isSafeInteger(value) && Number(value) >= 0
