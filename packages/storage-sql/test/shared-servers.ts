import {
  type DatabaseServer,
  type DatabaseSystem,
  startDatabaseServer,
  whyNoDatabaseServer,
} from '@bcos-ts/testing/servers'
import type { TestProject } from 'vitest/node'

export type ServerAddress = Pick<DatabaseServer, 'host' | 'port' | 'user' | 'password' | 'folder'>

declare module 'vitest' {
  interface ProvidedContext {
    readonly databaseServers: Partial<Record<DatabaseSystem, ServerAddress>>
  }
}

/** Starts one server of each installed system for all tests of this folder, when the run has any. */
export async function setup(project: TestProject): Promise<() => Promise<unknown>> {
  const isNeeded = project.vitest.state
    .getPaths()
    .some((path) => path.includes('/storage-sql/test/'))
  const systems = (['mysql', 'postgres'] as const).filter(
    (system) => isNeeded && whyNoDatabaseServer(system) === undefined,
  )
  const servers = await Promise.all(systems.map((system) => startDatabaseServer(system)))
  const addresses = servers.map(({ host, port, user, password, folder }, index) => [
    systems[index],
    { host, port, user, password, folder },
  ])
  project.provide('databaseServers', Object.fromEntries(addresses))
  return () => Promise.all(servers.map((server) => server.dispose()))
}
