/**
 * The queries that a member's service sends to the member's agent: members, groups, accounts and the access policy.
 * @module
 */
import {
  AllianceError,
  type AllianceView,
  type GuardsInLog,
  type GuardsVersion,
  type NamedOrganisation,
} from '@bcos-ts/alliance/internal'
import { connectAgent } from './connect-agent.ts'
import { savedGroups } from './known-groups.ts'

export interface OwnGroup {
  readonly number: number
  readonly name: string
  readonly mayWrite: boolean
}

export interface Registration {
  readonly account: string
  readonly group: number
  readonly label: string | undefined
}

export async function membersOf(folder: string): Promise<readonly NamedOrganisation[]> {
  const { organisations } = await connectAgent(folder).directory()
  return organisations.length > 0 ? organisations : failAsStarting(folder)
}

export async function groupsOf(folder: string): Promise<readonly OwnGroup[]> {
  const view = await connectAgent(folder).view()
  const own = ownGroupsIn(view)
  return own.length === 0 && isBehind(folder, view) ? failAsStarting(folder) : own
}

export async function register(
  folder: string,
  { account, group, label }: Registration,
): Promise<{ readonly owner?: string }> {
  const agent = connectAgent(folder)
  const request = { accounts: [account], groups: [group], isNewOnly: true }
  await agent.register({ ...request, right: 'write', ...(label !== undefined && { label }) })
  return agent.ownerToAccept({ account, group })
}

/** Asks the agent what the alliance log records about this member's access policy. */
export function guardsInLog(folder: string): Promise<GuardsInLog> {
  return connectAgent(folder).guardsInLog()
}

export function noteGuards(folder: string, version: GuardsVersion): Promise<void> {
  return connectAgent(folder).noteGuards(version)
}

function isBehind(folder: string, { members, groups }: AllianceView): boolean {
  const known = new Set(groups.map(({ number }) => number))
  return (
    members.length === 0 || savedGroups(folder).some((one) => one.isOwn && !known.has(one.number))
  )
}

/**
 * Throws an "agent unavailable" error when the agent has not read the log yet, as after a reboot. Returning an empty
 * list instead would lead to "not found", which would tell a payer that nothing was paid.
 */
function failAsStarting(folder: string): never {
  throw new AllianceError(
    'ALLIANCE_NO_AGENT',
    `this member runs no group now, because its agent has not read the log yet; if that lasts, "bcos-ts doctor ${folder}" says why`,
    { details: { folder } },
  )
}

function ownGroupsIn({ groups, self }: AllianceView): readonly OwnGroup[] {
  return groups.flatMap(({ number, name, status, members }) => {
    const own = members.find((one) => one.name === self)
    if (number === undefined || status !== 'running' || own === undefined) return []
    return [{ number, name, mayWrite: own.role === 'sealer' || own.isWriter === true }]
  })
}
