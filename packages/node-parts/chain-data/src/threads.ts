/**
 * Snapshots, backups and archives of a running group are read on other threads, so that consensus does not wait.
 * The node provides the program of these threads, because only it knows the storage engine.
 * @module
 */
import type { Served } from '@bcos-ts/common/internal/threads'
import type { CryptoSuite, VersionRules } from '@bcos-ts/protocol'
import type { StoragePlace, StorageReader } from '@bcos-ts/protocol/ports'
import { type ArchiveJob, serveArchive } from './archive/serve-archive.ts'
import { type BackupJob, serveBackup } from './backup/serve-backup.ts'
import { serveSnapshots, type SnapshotJob } from './snapshot/serve-snapshots.ts'

/** What a thread is started for. Its program finds it as `job` in its data. */
export type DataJob = ArchiveJob | BackupJob | SnapshotJob

/**
 * The functions of a thread. `open` returns a reader of the group's storage. Without `suite`, a later backup reads all
 * blocks, and an archive refuses files with other signatures. Without `rules`, archived blocks are not checked.
 */
export async function serveDataJob(
  job: DataJob,
  { rules, ...place }: StoragePlace & { readonly rules?: VersionRules },
  open: (place: StoragePlace) => StorageReader,
  suite?: CryptoSuite,
): Promise<Served<object>> {
  // A snapshot reads the nonces of a thousand blocks once. They would fill the group's cache and displace its state.
  const reader = open({ ...place, cachesViews: job.type === 'backup' })
  await reader.start()
  if (job.type === 'archive') return serveArchive(job, reader, { ...place, suite, rules })
  return job.type === 'backup'
    ? serveBackup(job, reader, { ...place, suite, rules })
    : serveSnapshots(job, reader, place)
}
