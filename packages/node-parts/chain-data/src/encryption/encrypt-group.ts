/**
 * Encrypts the data of a stopped group. It can be repeated after an interruption.
 * @module
 */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { moveFile, replaceFile } from '@bcos-ts/common/internal/files'
import type { ConsensusType } from '@bcos-ts/protocol/internal'
import { levelEngine } from '@bcos-ts/storage-crud/internal/level'
import { encryptHistory } from '@bcos-ts/storage-crud/internal/maintenance'
import { sealReport } from '../difference/difference-file.ts'
import { counted, writeDraft } from '../draft.ts'
import { databaseOf, type GroupData, historyOf, indexOf, withData } from '../group-data.ts'
import { SNAPSHOTS_FOLDER } from '../snapshot/piece-files.ts'
import { rewriteVotes, votesFolder } from '../votes/vote-file.ts'
import { type DataEncryption, openVotes, sealVotes } from './data-encryption.ts'
import { encryptIndex } from './encrypt-index.ts'

/** A stopped group, and the ciphers that it gets. */
export interface EncryptGroupInit extends GroupData {
  readonly encryption: DataEncryption
  readonly consensusType: ConsensusType
  /** Called with the number of keys so far. */
  readonly progress?: (keys: number) => void
}

/** Encrypts rows, votes, reports, the index and the history of state. The storage engine must declare `encrypt` and `load`. */
export async function encryptGroup(init: EncryptGroupInit): Promise<void> {
  const { dataFolder, encryption, consensusType } = init
  const { entries } = encryption
  await encryptDatabase(init)
  rewriteVotes(votesFolder(dataFolder, consensusType), (record) =>
    sealVotes(openVotes(record, entries), entries),
  )
  encryptReports(dataFolder, encryption)
  // The node writes new ones.
  rmSync(join(dataFolder, SNAPSHOTS_FOLDER), { recursive: true, force: true })
  await encryptIndex(indexOf(dataFolder), entries)
  await encryptHistory(historyOf(dataFolder), entries)
}

/** Copies the database into an encrypted one and replaces it. */
async function encryptDatabase(init: EncryptGroupInit): Promise<void> {
  const path = databaseOf(init.dataFolder)
  const [draft, former] = [`${path}.encrypting`, `${path}.plain`]
  // An earlier run ended between the two renames.
  if (!existsSync(path) && existsSync(former)) moveFile(draft, path)
  if (!existsSync(path)) return
  if (await copyEncrypted(init, draft)) {
    moveFile(path, former)
    moveFile(draft, path)
  }
  rmSync(former, { recursive: true, force: true })
}

/** Returns `false` when the database is encrypted already, or empty. */
async function copyEncrypted(
  { dataFolder, storage = levelEngine, encryption, progress }: EncryptGroupInit,
  path: string,
): Promise<boolean> {
  try {
    return await withData({ dataFolder, storage }, async (plain) => {
      const height = plain.committedBlock()
      if (height === undefined) return false
      const rows = counted(plain.scan(), progress)
      await writeDraft(storage, { path, cipher: encryption.entries }, { rows, height })
      return true
    })
  } catch (error) {
    if (isBcosError(error, 'STORAGE_ENCRYPTED')) return false
    throw error
  }
}

/** Reports on different results contain rows. */
function encryptReports(folder: string, { entries }: DataEncryption): void {
  if (!existsSync(folder)) return
  for (const name of readdirSync(folder)) {
    if (!/^difference-\d+\.json$/.test(name)) continue
    const file = join(folder, name)
    const text = readFileSync(file, 'utf8').trim()
    if (text.startsWith('{')) replaceFile(file, `${sealReport(text, entries)}\n`)
  }
}
