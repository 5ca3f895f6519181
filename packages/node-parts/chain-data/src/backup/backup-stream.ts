import { assert, systemTimers, toHex } from '@bcos-ts/common'
import { type CryptoSuite, SystemTableName } from '@bcos-ts/protocol/internal'
import type { BlockStore, RowsOfKey, StorageSnapshot, TableStorage } from '@bcos-ts/protocol/ports'
import { type BackupCipher, encodeBackup } from '@bcos-ts/storage-crud/backup'
import type { DataEncryption } from '../encryption/data-encryption.ts'
import { recordedParts } from '../group-data.ts'
import { rowsSince } from './changed-rows.ts'

/** The header of a backup has 4096 bytes at most. */
const PARTS_MAX = 100

/** As `since`: all rows except the blocks, so that no archive is read. Such a stream cannot be restored. */
export const WITHOUT_BLOCKS = -2

/** The open data of a group. */
export interface BackupSource {
  readonly groupId: number
  readonly storage: Pick<TableStorage, 'snapshot'>
  readonly chain: Pick<BlockStore, 'hashOf' | 'genesisHash'>
  /** With it, the backup names the own parts that the folder has recorded. */
  readonly dataFolder?: string | undefined
  /** With it, a later backup finds the rows of new blocks without reading older ones. */
  readonly suite?: CryptoSuite | undefined
  /** Of an encrypted node. Its backups are encrypted too. */
  readonly encryption?: Pick<DataEncryption, 'entries'> | undefined
}

/**
 * A backup of a group, with the rows that were written after the block `since`. The group can commit blocks meanwhile:
 * the backup has the state of the block at its start. `undefined` when the storage has no snapshots.
 */
export function backupStream(
  { groupId, storage, chain, encryption, dataFolder, suite }: BackupSource,
  since = -1,
): AsyncIterable<Uint8Array> | undefined {
  const snapshot = storage.snapshot?.()
  return (
    snapshot &&
    backupOf(snapshot, { groupId, chain, dataFolder, suite, cipher: encryption?.entries }, since)
  )
}

export interface BackupTerms {
  readonly groupId: number
  readonly chain: Pick<BlockStore, 'hashOf'>
  readonly cipher: BackupCipher | undefined
  readonly dataFolder: string | undefined
  readonly suite: CryptoSuite | undefined
}

/** The same of an open snapshot, which is closed at the end. */
export function backupOf(
  snapshot: StorageSnapshot,
  { groupId, chain, cipher, dataFolder, suite }: BackupTerms,
  since: number,
): AsyncIterable<Uint8Array> {
  const height = snapshot.committedBlock() ?? -1
  const [hash, genesisHash] = [chain.hashOf(height), chain.hashOf(0)]
  assert(hash !== undefined && genesisHash !== undefined, 'a committed block has a hash')
  const { execution = [], contracts } = dataFolder === undefined ? {} : recordedParts(dataFolder)
  const parts = execution.length > 0 && { parts: execution.slice(0, PARTS_MAX) }
  const header = {
    groupId,
    genesisHash: toHex(genesisHash),
    height,
    hash: toHex(hash),
    since,
    ...parts,
    ...(contracts && { contracts }),
  }
  return (async function* () {
    try {
      yield* encodeBackup(header, rowsFor(snapshot, since, suite), cipher, systemTimers)
    } finally {
      await snapshot.close()
    }
  })()
}

function rowsFor(
  snapshot: StorageSnapshot,
  since: number,
  suite: CryptoSuite | undefined,
): AsyncIterable<RowsOfKey> {
  if (since === WITHOUT_BLOCKS) return withoutBlocks(snapshot)
  return since < 0 || suite === undefined ? snapshot.scan() : rowsSince(snapshot, since, suite)
}

async function* withoutBlocks(snapshot: StorageSnapshot): AsyncIterable<RowsOfKey> {
  for await (const one of snapshot.scanWithoutArchive?.() ?? snapshot.scan()) {
    if (one.table !== SystemTableName.hashToBlock) yield one
  }
}
