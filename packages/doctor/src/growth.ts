/**
 * Checks whether the storage of a group still suits its size.
 * @module
 */
import { databaseOf } from '@bcos-ts/chain-data'
import { archiveStepOf, lastBlockIn, tableBytesOf } from '@bcos-ts/chain-data/internal'
import { archivePlaceOf, type StoredGroup } from '@bcos-ts/node'
import { failed, type Finding, ok, warning } from './finding.ts'
import { say } from './messages.ts'
import { numberOf, type RunningNodeView } from './node-rpc.ts'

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

/** Whether the groups with `storage.keep_blocks` keep up with their archives. */
export async function checkArchives(
  groups: readonly StoredGroup[],
  { ask }: RunningNodeView,
): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const settings of groups) {
    const { keptBlocks } = settings.config.storage
    const place = archivePlaceOf(settings)
    if (keptBlocks === undefined || place === undefined) continue
    const group = settings.genesis.groupId
    const check = say('groupArchive', { group })
    const height = numberOf((await ask('getBlockNumber', [group])).result) ?? 0
    try {
      const last = await lastBlockIn(place, group)
      const detail = say('archivedUpTo', { last, height })
      const isBehind = height - last > keptBlocks + 2 * archiveStepOf(keptBlocks)
      findings.push(isBehind ? warning(check, detail, say('archiveRemedy')) : ok(check, detail))
    } catch (error) {
      findings.push(failed(check, error))
    }
  }
  return findings
}
