import { recordOf } from '@bcos-ts/common'
import { alliance } from '../net/alliance.ts'
import type { Chain } from './chain.ts'

/** A sealer whose messages arrive through others counts as reachable for this time. */
const HEARD_MS = 15_000

/** Whether a group is known to make no blocks. */
export async function isStopped({ client, hasAlliance, nodes }: Chain): Promise<boolean> {
  if (hasAlliance) {
    const { groups, ledger } = await alliance.view()
    const group =
      client.groupId === 1 ? ledger : groups.find(({ number }) => number === client.groupId)
    return group?.chain?.stop !== undefined
  }
  const { sealers, quorum } = recordOf(await client.request('getConsensusProgress'))
  if (!Array.isArray(sealers) || typeof quorum !== 'number') return false
  const reachable = sealers
    .map(recordOf)
    .filter(
      ({ nodeId, heardAgoMs }) =>
        nodes.some((one) => one.nodeId === nodeId) ||
        (typeof heardAgoMs === 'number' && heardAgoMs < HEARD_MS),
    )
  return reachable.length < quorum
}
