/**
 * Checks whether the storage of a group still suits its size.
 * @module
 */
import {
  archiveProblemOf,
  type ArchiveReader,
  awaitsImport,
  databaseOf,
  hasDatabase,
  lastBlockIn,
  lostBlockIn,
  tableBytesOf,
  withStoppedReader,
} from '@bcos-ts/chain-data/internal'
import {
  archiveOf,
  archivePlaceOf,
  inspectDatabase,
  type StoredGroup,
} from '@bcos-ts/node/internal'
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
  running: RunningNodeView | undefined,
): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const settings of groups) {
    const place = archivePlaceOf(settings)
    if (place === undefined || (running === undefined && !(await hasStarted(settings)))) continue
    const check = say('groupArchive', { group: settings.genesis.groupId })
    const finding = withReader(settings, running, async (reader) =>
      reader === undefined
        ? skipped(check, say('notReported'))
        : checkArchive(check, { ...settings, place }, reader),
    )
    findings.push(await finding.catch((error: unknown) => failed(check, error)))
  }
  return findings
}

/** A node creates its database at its first start, also on a server. */
async function hasStarted(group: StoredGroup): Promise<boolean> {
  const { database } = group.config.storage
  if (database === undefined) return !awaitsImport(group) && hasDatabase(group)
  return (await inspectDatabase(database)).height !== undefined
}

/** `work` gets no reader when a running node does not tell the height of the group. */
async function withReader(
  group: StoredGroup,
  running: RunningNodeView | undefined,
  work: (reader: ArchiveReader | undefined) => Promise<Finding>,
): Promise<Finding> {
  const { groupId } = group.genesis
  if (running !== undefined) return work(await readerOfRunning(groupId, running.ask))
  const archive = archiveOf({ ...group, neverBlocks: true }, group.encryption?.entries)
  return withStoppedReader({ ...group, groupId, archive }, work)
}

async function readerOfRunning(groupId: number, ask: Ask): Promise<ArchiveReader | undefined> {
  const height = numberOf((await ask('getBlockNumber', [groupId])).result)
  if (height === undefined) return undefined
  // A late answer has no code, and proves no loss. A node that has joined from a snapshot may lack a block, but then also its hash.
  const canRead = async (block: number): Promise<boolean> =>
    (await ask('getBlockByNumber', [groupId, String(block), false])).code === undefined ||
    (await ask('getBlockHashByNumber', [groupId, String(block)])).result === undefined
  return { groupId, height, canRead }
}

async function checkArchive(
  check: Text,
  { place, dataFolder, config }: StoredGroup & { readonly place: string },
  reader: ArchiveReader,
): Promise<Finding> {
  const { groupId, height } = reader
  const block = await lostBlockIn(place, reader)
  if (block !== undefined)
    return wrong(check, say('archiveLost', { block, place }), say('archiveLostRemedy'))
  const reason = config.storage.keptBlocks === undefined ? undefined : archiveProblemOf(dataFolder)
  if (reason !== undefined)
    return warning(check, say('archiveStuck', { reason }), say('archiveRemedy'))
  const last = await lastBlockIn(place, groupId)
  const detail = say('archivedUpTo', { last, height })
  return last > height ? warning(check, detail, say('archiveForeignRemedy')) : ok(check, detail)
}
