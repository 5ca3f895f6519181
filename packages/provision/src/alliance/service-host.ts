/**
 * Gives the service of a member its node, its agent and its backups.
 * @module
 */
import { AllianceError, type AllianceView, type NamedOrganisation } from '@bcos-ts/alliance'
import { connectAgent } from './connect-agent.ts'
import { ownKeysOf } from './keys/own-keys.ts'
import { savedGroups } from './known-groups.ts'
import { filesOf, readSettings } from './settings.ts'

interface OwnGroup {
  readonly number: number
  readonly name: string
  readonly mayWrite: boolean
}

/** It has the form of `ServiceInit` of `@bcos-ts/service`. */
interface ServiceParts {
  readonly folder: string
  readonly nodeFolder: string
  readonly nodeUrl: string
  readonly host: {
    members(): Promise<readonly NamedOrganisation[]>
    groups(): Promise<readonly OwnGroup[]>
    register(init: {
      account: string
      group: number
      label: string | undefined
    }): Promise<{ readonly owner?: string }>
    keepKey(file: string): Promise<void>
    backUp(): Promise<readonly string[]>
  }
}

/** `undefined` for a further node, which has neither the keys nor the backups of its member. */
export function serviceInitOf(folder: string): ServiceParts | undefined {
  const { ports, furtherNodeOf } = readSettings(folder)
  if (furtherNodeOf !== undefined) return undefined
  return {
    folder,
    nodeFolder: filesOf(folder).node,
    nodeUrl: `http://127.0.0.1:${ports.rpc}`,
    host: {
      members: async () => {
        const { organisations } = await connectAgent(folder).directory()
        return organisations.length > 0 ? organisations : failAsStarting(folder)
      },
      groups: async () => {
        const view = await connectAgent(folder).view()
        const own = ownGroupsIn(view)
        return own.length === 0 && isBehind(folder, view) ? failAsStarting(folder) : own
      },
      register: async ({ account, group, label }) => {
        const agent = connectAgent(folder)
        const request = { accounts: [account], groups: [group], isNewOnly: true }
        await agent.register({ ...request, right: 'write', ...(label !== undefined && { label }) })
        return agent.ownerToAccept({ account, group })
      },
      backUp: async () => (await ownKeysOf(folder)?.backUp()) ?? [],
      keepKey: async (file) => ownKeysOf(folder)?.keep(file),
    },
  }
}

function isBehind(folder: string, { members, groups }: AllianceView): boolean {
  const known = new Set(groups.map(({ number }) => number))
  return (
    members.length === 0 || savedGroups(folder).some((one) => one.isOwn && !known.has(one.number))
  )
}

/** After a reboot the agent may answer before its node. That is an outage: "not found" would tell a payer that nothing was paid. */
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
