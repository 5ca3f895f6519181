import { loadDialect } from '@bcos-ts/storage-sql/internal'
import {
  type DatabaseServer,
  type DatabaseSystem,
  startDatabaseServer,
} from '@bcos-ts/testing/servers'

/** Database servers that start when a plan first needs them. */
export class Servers {
  readonly #started = new Map<DatabaseSystem, Promise<DatabaseServer>>()

  readonly serverOf = (system: DatabaseSystem): Promise<DatabaseServer> => {
    const server = this.#started.get(system) ?? startDatabaseServer(system)
    this.#started.set(system, server)
    return server
  }

  async stop(): Promise<void> {
    for (const server of this.#started.values()) await (await server).dispose()
  }
}

/** The rows of a query, as a reporting tool reads them. */
export async function select(
  system: DatabaseSystem,
  address: DatabaseServer & { readonly database: string },
  query: string,
): Promise<readonly (readonly unknown[])[]> {
  const connection = await (await loadDialect(system, address)).connect(address)
  try {
    return (await connection.run(query)).at(-1) ?? []
  } finally {
    connection.destroy()
  }
}
