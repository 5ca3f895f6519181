/**
 * Finds the tables from before the extension `safe_rules` that every account can still write.
 * @module
 */
import { recordOf } from '@bcos-ts/common/internal'
import type { StoredGroup } from '@bcos-ts/node/internal'
import { type Client, generateAccount, Permission } from '@bcos-ts/sdk'

const PAGE = 1000
/** The tables of the sample contracts of 2.x, which every account may call. */
const SAMPLES: ReadonlySet<string> = new Set(['dag_transfer', 'hello_world'])

/** The tables with neither an owner nor an access list. `undefined` if the node cannot list tables, as with encryption. */
export async function openTablesOf(
  client: Client,
  { genesis }: StoredGroup,
): Promise<readonly string[] | undefined> {
  if (genesis.extensions?.includes('safe_rules') === true) return []
  const permission = new Permission({ client, account: generateAccount(await client.suite()) })
  const open: string[] = []
  for (let after: unknown = ''; typeof after === 'string';) {
    const { tables, next } = recordOf(await client.request('getTables', after, PAGE))
    if (!Array.isArray(tables)) return undefined
    for (const { name, owner } of tables.map(recordOf)) {
      if (typeof name !== 'string' || owner !== undefined || SAMPLES.has(name)) continue
      if ((await permission.listUserTable(name)).length === 0) open.push(name)
    }
    after = next
  }
  return open
}
