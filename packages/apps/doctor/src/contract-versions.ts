/**
 * Compares the custom native contracts of a running node with those that the other members have reported to it.
 * @module
 */
import { recordOf } from '@bcos-ts/common/internal'
import {
  type ContractVersion,
  contractVersionsIn,
  type VersionDifference,
  versionDifferences,
} from '@bcos-ts/protocol/internal/parts'
import { type Finding, ok, type Text, warning, wrong } from './finding.ts'
import { say } from './messages.ts'
import { listOf, numberOf, type RunningNodeView, textOf } from './node-rpc.ts'

const DETAILS = {
  lacking: 'contractLacking',
  extra: 'contractExtra',
  otherCode: 'contractOtherCode',
} as const satisfies Record<VersionDifference['kind'], string>

/** `otherSince` is the block at which the other node begins a version that this one has with another `since`. */
type Difference = VersionDifference & { readonly otherSince?: number }

type Versions = readonly ContractVersion[]

/** A group in which no node has a custom contract has no finding. */
export async function checkContractVersions(
  group: number,
  { ask, peers, nodeId: ownId }: RunningNodeView,
  nameOf: (nodeId: string) => string,
  sealers: readonly string[],
): Promise<Finding[]> {
  const answer = recordOf((await ask('getContractVersions', [group])).result)
  const own = contractVersionsIn(answer['versions']) ?? []
  const height = numberOf(answer['height']) ?? 0
  const members = listOf(answer['members']).map((one) => {
    const nodeId = textOf(recordOf(one)['nodeId']) ?? ''
    const versions = contractVersionsIn(recordOf(one)['versions'])
    const certified = peers.find((peer) => peer.nodeId === nodeId)?.name
    const name = certified ? `${certified} (${nameOf(nodeId)})` : nameOf(nodeId)
    return { nodeId, name, versions, difference: versions && firstDifference(own, versions) }
  })
  const check = say('groupContracts', { group })
  const differing = members.filter(({ difference }) => difference !== undefined)
  const alike = Map.groupBy(differing, ({ difference }) => JSON.stringify(difference))
  if (alike.size > 0) {
    const ofSealers = sealers.map((id) =>
      id === ownId ? own : members.find(({ nodeId }) => nodeId === id)?.versions,
    )
    return [...alike.values()].map((all) => {
      const difference = all[0]!.difference!
      const block = Math.min(difference.since, difference.otherSince ?? Infinity)
      const remedy =
        block > height
          ? say('contractsComingRemedy', { block, height })
          : pastRemedy(ofSealers, height)
      return wrong(check, detailOf(difference, namesOf(all)), remedy)
    })
  }
  if (own.length === 0) return []
  const silent = members.filter(({ versions }) => versions === undefined)
  const block = own.find(({ since }) => since > height)?.since
  const count = members.length - silent.length + 1
  if (block === undefined) return [ok(check, say('contractsEqual', { count }))]
  return silent.length === 0
    ? [ok(check, say('contractsReady', { count, block, height }))]
    : [
        warning(
          check,
          say('contractsUnreported', { names: namesOf(silent), block }),
          say('contractsUnreportedRemedy'),
        ),
      ]
}

const namesOf = (members: readonly { readonly name: string }[]): string =>
  members.map(({ name }) => name).join(', ')

function firstDifference(own: Versions, other: Versions): Difference | undefined {
  const all = versionDifferences(own, other)
  const [first] = all
  if (first === undefined || first.kind === 'otherCode') return first
  const onlyIn = (versions: Versions, kind: Difference['kind']): Versions =>
    versions.filter(
      ({ address, since }) =>
        address === first.address &&
        all.some((one) => one.kind === kind && one.address === address && one.since === since),
    )
  const theirs = onlyIn(other, 'extra')
  for (const { since, fingerprint } of onlyIn(own, 'lacking')) {
    const moved = theirs.find(
      (one) => one.fingerprint === fingerprint && [since, one.since].includes(first.since),
    )
    if (moved !== undefined) return { ...first, since, otherSince: moved.since }
  }
  return first
}

function detailOf({ address, since: block, kind, otherSince }: Difference, names: string): Text {
  const values = { names, contract: `0x${address.toString(16)}`, block }
  return otherSince === undefined
    ? say(DETAILS[kind], values)
    : say('contractOtherSince', { ...values, otherBlock: otherSince })
}

/** A sealer that has not reported has no versions, and counts for no side. Versions that have not begun decide nothing yet. */
function pastRemedy(ofSealers: readonly (Versions | undefined)[], height: number): Text {
  const known = ofSealers.filter((versions) => versions !== undefined)
  const sides = known.map(
    (one) => known.filter((other) => versionDifferences(one, other, height).length === 0).length,
  )
  const [count, total] = [Math.max(0, ...sides), ofSealers.length]
  return 2 * count > total
    ? say('contractsPastRemedy')
    : say('contractsSplitRemedy', { count, total })
}
