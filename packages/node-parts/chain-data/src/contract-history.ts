/**
 * Stops a node whose custom native contracts would execute its stored blocks differently. Such a node would continue, but no
 * node with empty data could follow the chain.
 * @module
 */
import { type Logger, messageOf, type Startable } from '@bcos-ts/common/internal'
import {
  type ContractVersion,
  type VersionDifference,
  versionDifferences,
} from '@bcos-ts/protocol/internal/parts'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { OtherPartsError } from './errors.ts'
import { type RecordedParts, recordedParts, recordParts } from './group-data.ts'

/** The data of a group, and the contracts with which a node starts on them. */
export interface ContractHistory {
  readonly dataFolder: string
  readonly versions: readonly ContractVersion[]
  /** Whether another process, such as a twin, can add blocks without this folder. */
  readonly isShared: boolean
  readonly logger: Logger
}

/** Changes the record. A full disk only pauses a group, so it must not stop a node here. */
export function noteContracts(
  { dataFolder, logger }: ContractHistory,
  change: RecordedParts,
): void {
  try {
    recordParts(dataFolder, change)
  } catch (error) {
    logger.warn('The native contracts were not recorded in parts.json', {
      reason: messageOf(error),
    })
  }
}

/** Records the versions in the data folder. Throws `NODE_OTHER_PARTS` if they differ from those of the stored blocks. */
export function keepContracts(history: ContractHistory, height: number): void {
  const { dataFolder, versions, isShared } = history
  const record = recordedParts(dataFolder)
  const knownHeight = isShared ? Math.min(height, record.height ?? height) : height
  const differencesTo = (recorded: readonly ContractVersion[]) =>
    versionDifferences(recorded, versions, knownHeight)
  // Before the first block, contracts may change. A node that has lost one has probably lost its module.
  const first = differencesTo(record.contracts ?? assumedOf(record, versions)).find(
    ({ address }) => height > 0 || !versions.some((one) => one.address === address),
  )
  // A node that has missed an upgrade has checked each of its blocks against its group, whose versions are the right ones.
  const { contractsOfGroup } = record
  if (first !== undefined && (!contractsOfGroup || differencesTo(contractsOfGroup).length > 0))
    throw new OtherPartsError(dataFolder, reasonOf(first, record, height))
  const execution = record.execution?.filter((one) => !ADDRESS.test(one)) ?? []
  noteContracts(history, { execution, contracts: versions, height: isShared ? height : undefined })
}

/** A record of release 0.5.0 has only the address of each contract, such as `contract 0x5100`. */
const ADDRESS = /^contract (0x[\da-f]+)$/

/** What a record without versions says. If it names no contract either, it says nothing. */
function assumedOf(
  { execution = [] }: RecordedParts,
  versions: readonly ContractVersion[],
): readonly ContractVersion[] {
  const addresses = execution.flatMap((one) => ADDRESS.exec(one)?.slice(1).map(Number) ?? [])
  if (addresses.length === 0) return versions
  return addresses.flatMap((address) => {
    const own = versions.filter((one) => one.address === address)
    return own.length > 0 ? own : [{ address, since: 0, fingerprint: '' }]
  })
}

function reasonOf(
  { address, since, kind }: VersionDifference,
  { contracts = [] }: RecordedParts,
  height: number,
): string {
  const contract = `contract 0x${address.toString(16)}`
  const version = since === 0 ? contract : `${contract} in its version of block ${since}`
  const later = `a "since" above ${height}, which all nodes get before that block`
  if (kind === 'lacking')
    return `were written with an own ${version}, which this node lacks; name its module as parts.module in config.ini, and keep every version that has begun in "contracts", with its "since"`
  if (kind === 'extra')
    return `have blocks up to ${height} that were executed without the ${version}, so this node would execute them differently; give it ${later}`
  const { fingerprint } = contracts.find((one) => one.address === address && one.since === since)!
  return `were written with other code of the ${version}, so this node would execute their blocks differently; put that code back, and add the change as a new version with ${later}. If the change alters no result, give the version sameResultsAs: '${fingerprint}'`
}

/** Keeps in the record of shared data how far this process has brought them: when a version begins, and at the stop. */
export function followContracts(
  history: ContractHistory,
  chain: Pick<BlockStore, 'height' | 'onCommit'>,
): Startable {
  if (!history.isShared) return { start: () => {}, stop: () => {} }
  const note = (): void => noteContracts(history, { height: chain.height() })
  const beginnings = new Set(history.versions.map(({ since }) => since))
  const stopFollowing = chain.onCommit(() => void (beginnings.has(chain.height()) && note()))
  return { start: () => {}, stop: () => (stopFollowing(), note()) }
}
