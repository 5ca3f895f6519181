/**
 * Builds what a member's service needs to reach its node, agent and backups. That code is imported lazily, so a command
 * that only calls the service does not load it.
 * @module
 */
import type { GuardsInLog, GuardsVersion, NamedOrganisation } from '@bcos-ts/alliance/internal'
import type { OwnGroup, Registration } from './agent-answers.ts'
import { isServiceRunByAgent } from './agent-status.ts'
import type { KeyBackup } from './keys/key-backup.ts'
import { filesOf, readSettings } from './settings.ts'

/** The same shape as `ServiceInit` of `@bcos-ts/service`, which this package does not import. */
interface ServiceParts {
  readonly folder: string
  readonly nodeFolder: string
  readonly nodeUrl: string
  readonly isRunByAgent: () => boolean
  readonly host: {
    members(): Promise<readonly NamedOrganisation[]>
    groups(): Promise<readonly OwnGroup[]>
    register(init: Registration): Promise<{ readonly owner?: string }>
    keepKey(file: string): Promise<void>
    backUp(): Promise<readonly string[]>
    guardsInLog(): Promise<GuardsInLog | undefined>
    noteGuards(version: GuardsVersion): Promise<void>
  }
}

const answers = () => import('./agent-answers.ts')

/**
 * Builds the options for the service of the member in `folder`. Returns `undefined` for an additional node, which has
 * neither the member's keys nor its backups.
 */
export function serviceInitOf(folder: string, backup?: KeyBackup): ServiceParts | undefined {
  const { ports, furtherNodeOf } = readSettings(folder)
  if (furtherNodeOf !== undefined) return undefined
  const keys = async () => (await import('./keys/own-keys.ts')).ownKeysOf(folder, backup)
  return {
    folder,
    nodeFolder: filesOf(folder).node,
    nodeUrl: `http://127.0.0.1:${ports.rpc}`,
    isRunByAgent: () => isServiceRunByAgent(folder),
    host: {
      members: async () => (await answers()).membersOf(folder),
      groups: async () => (await answers()).groupsOf(folder),
      register: async (init) => (await answers()).register(folder, init),
      guardsInLog: async () => (await answers()).guardsInLog(folder),
      noteGuards: async (version) => (await answers()).noteGuards(folder, version),
      backUp: async () => (await (await keys())?.backUp()) ?? [],
      keepKey: async (file) => (await keys())?.keep(file),
    },
  }
}
