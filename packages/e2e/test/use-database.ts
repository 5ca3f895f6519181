import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  type DatabaseServer,
  type DatabaseSystem,
  startDatabaseServer,
  whyNoDatabaseServer,
} from '@bcos-ts/testing/servers'
import { startMongoServer, WHY_NO_MONGO } from '../../storage-mongodb/test/cluster.ts'

export type System = DatabaseSystem | 'mongodb'
export type AnyServer = Pick<DatabaseServer, 'port' | 'user' | 'password' | 'dispose'>

export const startServer = (system: System): Promise<AnyServer> =>
  system === 'mongodb' ? startMongoServer() : startDatabaseServer(system)

export const whyNoServer = (system: System): string | undefined =>
  system === 'mongodb' ? WHY_NO_MONGO : whyNoDatabaseServer(system)

/** Changes the settings of a node as an operator does, so that it keeps its data in a database server. */
export function useDatabase(
  folder: string,
  system: System,
  { port, user, password }: Pick<DatabaseServer, 'port' | 'user' | 'password'>,
  others: Readonly<Record<string, string>> = {},
): void {
  const file = join(folder, 'conf', 'group.1.ini')
  const changes: Readonly<Record<string, string>> = {
    type: { mysql: 'MySQL', postgres: 'Postgres', mongodb: 'MongoDB' }[system],
    db_port: String(port),
    db_username: user,
    db_passwd: encodeURIComponent(password),
    db_name: 'node_group1',
    ...others,
  }
  let text = readFileSync(file, 'utf8')
  for (const [key, value] of Object.entries(changes)) {
    text = text.replace(new RegExp(`^( *${key})=.*$`, 'm'), (_, name: string) => `${name}=${value}`)
  }
  writeFileSync(file, text)
}
