/**
 * Compares the custom native contracts of a running node with those that the other members have reported to it.
 * @module
 */
import { recordOf } from '@bcos-ts/common/internal'
import {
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

/** A group in which no node has a custom contract has no finding. */
export async function checkContractVersions(
  group: number,
  { ask, peers }: RunningNodeView,
  nameOf: (nodeId: string) => string,
): Promise<Finding[]> {
  const answer = recordOf((await ask('getContractVersions', [group])).result)
  const own = contractVersionsIn(answer['versions']) ?? []
  const height = numberOf(answer['height']) ?? 0
  const members = listOf(answer['members']).map((one) => {
    const nodeId = textOf(recordOf(one)['nodeId']) ?? ''
    const versions = contractVersionsIn(recordOf(one)['versions'])
    const certified = peers.find((peer) => peer.nodeId === nodeId)?.name
    const name = certified ? `${certified} (${nameOf(nodeId)})` : nameOf(nodeId)
    return { name, versions, difference: versions && versionDifferences(own, versions)[0] }
  })
  const check = say('groupContracts', { group })
  const differing = members.filter(({ difference }) => difference !== undefined)
  const alike = Map.groupBy(differing, ({ difference }) => JSON.stringify(difference))
  if (alike.size > 0)
    return [...alike.values()].map((all) =>
      findingOf(check, all[0]!.difference!, namesOf(all), height),
    )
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

function findingOf(
  check: Text,
  { address, since: block, kind }: VersionDifference,
  names: string,
  height: number,
): Finding {
  const detail = say(DETAILS[kind], { names, contract: `0x${address.toString(16)}`, block })
  return block > height
    ? wrong(check, detail, say('contractsComingRemedy', { block, height }))
    : wrong(check, detail, say('contractsPastRemedy'))
}
