/**
 * Checks whether the storage of a group still suits its size.
 * @module
 */
import { databaseOf } from '@bcos-ts/chain-data'
import {
  archiveProblemOf,
  lastBlockIn,
  lostBlockIn,
  tableBytesOf,
} from '@bcos-ts/chain-data/internal'
import { archivePlaceOf, type StoredGroup } from '@bcos-ts/node'
import { failed, type Finding, ok, skipped, type Text, warning, wrong } from './finding.ts'
import { say } from './messages.ts'
import { type Ask, numberOf, type RunningNodeView } from './node-rpc.ts'

const GIB = 2 ** 30
/** Ten million token balances have this size. LevelDB then needs twice the processor time of RocksDB. */
const LEVELDB_BYTES_MAX = GIB

/** Advises RocksDB for a large LevelDB. */
export function checkEngines(groups: readonly StoredGroup[]): Finding[] {
  return groups.flatMap(({ storage, dataFolder, genesis: { groupId: group } }) => {
    const bytes = storage.name === 'leveldb' ? tableBytesOf(databaseOf(dataFolder)) : 0
    if (bytes < LEVELDB_BYTES_MAX) return []
    const detail = say('levelDbLarge', { size: (bytes / GIB).toFixed(1) })
    return warning(say('groupEngine', { group }), detail, say('levelDbRemedy', { group }))
  })
}

/** Whether the archives of the groups have all blocks that have left their databases, and take further ones. */
export async function checkArchives(
  groups: readonly StoredGroup[],
  { ask }: RunningNodeView,
): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const settings of groups) {
    const place = archivePlaceOf(settings)
    if (place === undefined) continue
    const check = say('groupArchive', { group: settings.genesis.groupId })
    const finding = checkArchive(check, { ...settings, place }, ask)
    findings.push(await finding.catch((error: unknown) => failed(check, error)))
  }
  return findings
}

async function checkArchive(
  check: Text,
  { place, dataFolder, config, genesis: { groupId } }: StoredGroup & { readonly place: string },
  ask: Ask,
): Promise<Finding> {
  const height = numberOf((await ask('getBlockNumber', [groupId])).result)
  if (height === undefined) return skipped(check, say('notReported'))
  // A node that has joined from a snapshot may lack an older block, but then also its hash.
  const canRead = async (block: number): Promise<boolean> =>
    (await ask('getBlockByNumber', [groupId, String(block), false])).result !== undefined ||
    (await ask('getBlockHashByNumber', [groupId, String(block)])).result === undefined
  const block = await lostBlockIn(place, { groupId, height, canRead })
  if (block !== undefined)
    return wrong(check, say('archiveLost', { block, place }), say('archiveLostRemedy'))
  const reason = config.storage.keptBlocks === undefined ? undefined : archiveProblemOf(dataFolder)
  if (reason !== undefined)
    return warning(check, say('archiveStuck', { reason }), say('archiveRemedy'))
  const last = await lastBlockIn(place, groupId)
  const detail = say('archivedUpTo', { last, height })
  return last > height ? warning(check, detail, say('archiveForeignRemedy')) : ok(check, detail)
}
