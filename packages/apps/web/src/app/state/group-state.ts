import type { AllianceView, ParticipantView } from '@bcos-ts/alliance/internal'
import { getConsensusProgress, type ResultOf } from '@bcos-ts/protocol/internal/methods'
import { ask } from '@bcos-ts/sdk/internal'
import { isUnknownMethod } from '../net/node-errors.ts'
import type { Chain } from './chain.ts'
import type { TextName } from './language.ts'

/** A sealer whose messages arrive through others counts as reachable for this time. */
const HEARD_MS = 15_000

type Progress = NonNullable<ResultOf<typeof getConsensusProgress>>

/** A sealer in the answer to `getConsensusProgress`. */
export type Sealer = Progress['sealers'][number]

/** What the next block waits for. It is empty for nodes of other implementations, which do not report it. */
export async function loadProgress(client: Chain['client']): Promise<Partial<Progress>> {
  try {
    return (await ask(client, getConsensusProgress)) ?? {}
  } catch (error) {
    if (isUnknownMethod(error)) return {}
    throw error
  }
}

/** What the agent says about the selected group. */
export function runningGroup({
  allianceView: { value: view },
  groupId,
}: Chain): AllianceView['ledger'] {
  return groupId === 1 ? view?.ledger : view?.groups.find(({ number }) => number === groupId)
}

/** The members of a group with their agreed roles. All take part in group 1. */
export function participantsOf(
  { members, groups }: AllianceView,
  groupId: number,
): readonly ParticipantView[] {
  if (groupId !== 1) return groups.find(({ number }) => number === groupId)?.members ?? []
  return members.map(({ name, isObserver, isWitness = false }) => ({
    name,
    isWitness,
    role: isObserver === true ? 'observer' : 'sealer',
  }))
}

export function roleName({ role, isWriter, isWitness }: Omit<ParticipantView, 'name'>): TextName {
  if (role === 'none') return 'free'
  if (isWitness === true) return 'kindWitness'
  return role === 'observer' && isWriter === true ? 'writer' : role
}

/** Whether a group is known to make no blocks. */
export async function isStopped(chain: Chain): Promise<boolean> {
  const { client, hasAlliance, allianceView, nodes } = chain
  if (hasAlliance && allianceView.error === undefined)
    return runningGroup(chain)?.chain?.stop !== undefined
  const { sealers, quorum } = await loadProgress(client)
  if (sealers === undefined || typeof quorum !== 'number') return false
  const reachable = sealers.filter(
    ({ nodeId, heardAgoMs }) =>
      nodes.some((one) => one.nodeId === nodeId) ||
      (typeof heardAgoMs === 'number' && heardAgoMs < HEARD_MS),
  )
  return reachable.length < quorum
}
