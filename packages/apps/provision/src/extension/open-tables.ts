import { decodeBackup, WITHOUT_BLOCKS } from '@bcos-ts/chain-data/internal'
import { isBcosError, systemClock, textToUtf8 } from '@bcos-ts/common/internal'
import type { NodeFiles, StoredGroup } from '@bcos-ts/node/internal'
import { SystemTableName, userTable } from '@bcos-ts/protocol/internal'
import { tableOwnerKey } from '@bcos-ts/protocol/internal/groups'
/**
 * Finds the tables from before the extension `safe_rules` that every account can still write.
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import { downloadChain } from '@bcos-ts/recovery/internal'
import { type Client, generateAccount, Permission } from '@bcos-ts/sdk'
import { ask } from '@bcos-ts/sdk/internal'
import { urlOfNode } from '../url-of-node.ts'

const PAGE = 1000
/** The tables of the sample contracts of 2.x, which every account may call. */
const SAMPLES: ReadonlySet<string> = new Set(['dag_transfer', 'hello_world'])

/** A group of a running node. */
interface TableSource {
  readonly group: StoredGroup
  readonly files: NodeFiles
  /** Time limit for reading the whole state. @default none */
  readonly limitMs?: number
}

/** The tables with neither an owner nor an access list. `undefined` if they cannot be listed. */
export async function openTablesOf(
  client: Client,
  source: TableSource,
): Promise<readonly string[] | undefined> {
  if (source.group.genesis.extensions?.includes('safe_rules') === true) return []
  const unowned = (await unownedInList(client)) ?? (await unownedInState(source).catch(unread))
  if (unowned === undefined) return undefined
  const permission = new Permission({ client, account: generateAccount(await client.suite()) })
  const open: string[] = []
  for (const name of unowned) {
    if (!SAMPLES.has(name) && (await permission.listUserTable(name)).length === 0) open.push(name)
  }
  return open
}

/** `undefined` if the node cannot list tables, as with encryption. */
async function unownedInList(client: Client): Promise<readonly string[] | undefined> {
  const unowned: string[] = []
  for (let after: string | null | undefined = ''; typeof after === 'string';) {
    const page: declared.ResultOf<typeof declared.getTables> = await ask(
      client,
      declared.getTables,
      after,
      PAGE,
    )
    if (page === null) return undefined
    for (const { name, owner } of page.tables) if (owner === undefined) unowned.push(name)
    after = page.next
  }
  return unowned
}

/** Reads the stream of a backup, which has all rows of an encrypted database too. `undefined` after the time limit. */
async function unownedInState({
  group: { genesis, encryption },
  files,
  limitMs = Infinity,
}: TableSource): Promise<readonly string[] | undefined> {
  const endMs = systemClock.nowMs() + limitMs
  const bytes = await downloadChain(files, urlOfNode(files), genesis.groupId, WITHOUT_BLOCKS)
  const backup = await decodeBackup(bytes, files.folder, encryption?.entries)
  const prefix = userTable('', genesis.rules)
  const [tables, ownerKeys] = [new Set<string>(), new Set<string>()]
  for await (const { table, key, rows } of backup.rows) {
    if (systemClock.nowMs() > endMs) return undefined
    if (rows.every(({ isRemoved }) => isRemoved)) continue
    if (table === SystemTableName.tables && key.startsWith(prefix)) tables.add(key)
    if (table === SystemTableName.config && key.startsWith(tableOwnerKey(''))) ownerKeys.add(key)
  }
  return [...tables]
    .filter((table) => !ownerKeys.has(tableOwnerKey(table)))
    .toSorted()
    .map((table) => textToUtf8(table.slice(prefix.length)))
}

/** The node may be busy with another backup, or this user may lack its token. */
function unread(error: unknown): undefined {
  if (isBcosError(error)) return undefined
  throw error
}
