/**
 * Moves old blocks of a stopped group from its database into files.
 * @module
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { assert, equalBytes, isBcosError, toHex, whenLoaded } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { openBlockStore } from '@bcos-ts/ledger'
import { type GenesisParameters, SystemTableName } from '@bcos-ts/protocol'
import type { BlockStore, EngineStorage, StorageEngine } from '@bcos-ts/protocol/ports'
import { ArchiveError } from '@bcos-ts/storage-crud'
import {
  type ArchivedRange,
  archivedRows,
  archivedStorage,
  archiveFileName,
  type BlockArchive,
  writeArchive,
} from '@bcos-ts/storage-crud/archive'
import type { DataEncryption } from '../encryption/data-encryption.ts'
import { ArchiveCopyError } from '../errors.ts'
import { assertStopped, openData } from '../group-data.ts'
import { failedWrite } from '../target-folder.ts'
import { type ArchiveTarget, archiveTarget } from './archive-target.ts'
import { openArchive } from './open-archive.ts'

const FILE_BLOCKS = 10_000
const BATCH_BLOCKS = 500

/** A stopped group, and which of its blocks go where. */
export interface ArchiveGroupInit {
  readonly dataFolder: string
  readonly genesis: GenesisParameters
  readonly suite: CryptoSuite
  readonly encryption?: DataEncryption | undefined
  /** @default the embedded LevelDB */
  readonly storage?: StorageEngine | undefined
  /** Blocks below this number are moved. The latest block always stays. */
  readonly before: number
  /** Folder of the files, or the address of a bucket: `https://server/bucket/folder`. */
  readonly to: string
  /** Called before blocks leave the database. From then on the node needs the archive. */
  readonly onRemoval?: () => void
  readonly progress?: (block: number) => void
  /** Called while a large file goes into a bucket, with its bytes so far and its size. */
  readonly uploadProgress?: (sent: number, size: number) => void
}

/**
 * Returns the number of blocks in the archive. A block leaves the database only after it has been read from the archive
 * and compared, so an interrupted call can be repeated. Throws `STORAGE_OPEN_FAILED` when the node runs,
 * `NODE_ARCHIVE_COPY` and `STORAGE_ARCHIVE`.
 */
export async function archiveGroup(init: ArchiveGroupInit): Promise<number> {
  const { dataFolder, genesis, suite, encryption, before, to, progress } = init
  const { groupId, rules } = genesis
  const cipher = encryption?.entries
  await assertStopped(dataFolder)
  const target = archiveTarget(to, dataFolder)
  const files = await target.files(groupId)
  const archive = openArchive(to, { groupId, cipher })
  const open = await openData(init)
  const { storage } = open
  try {
    const chain = openBlockStore({ storage: archivedStorage(storage, archive), suite, rules })
    const end = Math.min(before, chain.height()) - 1
    let last = lastArchived(storage, chain)
    if (last > 0) await assertContinued(to, chain, last)
    while (last < end) {
      const first = last + 1
      const next = files.find((file) => file.last >= first)
      const lastMax = Math.min(last + FILE_BLOCKS, end, (next?.first ?? Infinity) - 1)
      // An interrupted call, or a restore, leaves blocks in the database that have a file.
      const file =
        next !== undefined && next.first <= first
          ? next
          : await addFile({ first, last: lastMax }, { ...init, target, chain })
      const range = { ...file, first, last: Math.min(file.last, end) }
      await compareBlocks(range, chain, archive)
      init.onRemoval?.()
      await removeBlocks(storage, chain, range)
      last = range.last
      progress?.(last)
    }
    await storage.compact?.()
    return last
  } finally {
    archive.close()
    await open.stop()
  }
}

/** The node reads all archived blocks from one place. */
async function assertContinued(place: string, chain: BlockStore, last: number): Promise<void> {
  await whenLoaded(() => chain.encodedBlock(last)).catch((error: unknown) => {
    if (!isBcosError<ArchiveError>(error, 'STORAGE_ARCHIVE')) throw error
    const reason = `${error.details.reason}. Blocks 1 to ${last} were archived before: name their place, or move their files here first`
    throw new ArchiveError(place, reason, error)
  })
}

/** Blocks leave the database in order. */
function lastArchived(storage: EngineStorage, chain: BlockStore): number {
  let low = 0
  for (let high = chain.height(); high - low > 1;) {
    const middle = Math.floor((low + high) / 2)
    const [row] = storage.select(SystemTableName.hashToBlock, keyOf(chain, middle))
    if (row?.fields.get('value') === '') low = middle
    else high = middle
  }
  return low
}

const keyOf = (chain: BlockStore, number: number): string =>
  toHex(chain.hashOf(number) ?? new Uint8Array())

function blockOf(chain: BlockStore, number: number): Uint8Array {
  const block = chain.encodedBlock(number)
  assert(block !== undefined, 'the chain has all blocks')
  return block
}

async function addFile(
  range: Omit<ArchivedRange, 'path'>,
  init: ArchiveGroupInit & { readonly target: ArchiveTarget; readonly chain: BlockStore },
): Promise<ArchivedRange> {
  const { genesis, encryption, target, chain } = init
  const { groupId } = genesis
  const name = archiveFileName(groupId, range.first, range.last)
  const path = join(target.drafts, `${name}.partial`)
  rmSync(path, { force: true })
  try {
    const cipher = encryption?.entries
    writeArchive({ path, groupId, ...range, blockOf: (number) => blockOf(chain, number), cipher })
    await target.add(path, name, init.uploadProgress)
  } catch (error) {
    failedWrite(target.drafts, error)
  } finally {
    rmSync(path, { force: true })
  }
  return { ...range, path: name }
}

/** Reads the blocks as the node will. Throws `NODE_ARCHIVE_COPY`. */
async function compareBlocks(
  { path, first, last }: ArchivedRange,
  chain: BlockStore,
  archive: BlockArchive,
): Promise<void> {
  for (let number = first; number <= last; number++) {
    const copy = await whenLoaded(() => archive.block(number)).catch((error: unknown) => {
      if (!isBcosError<ArchiveError>(error, 'STORAGE_ARCHIVE')) throw error
      throw new ArchiveCopyError(path, number, error.details.reason)
    })
    if (equalBytes(copy, blockOf(chain, number))) continue
    throw new ArchiveCopyError(path, number, 'its block is another one')
  }
}

async function removeBlocks(
  storage: EngineStorage,
  chain: BlockStore,
  { first, last }: { readonly first: number; readonly last: number },
): Promise<void> {
  const table = SystemTableName.hashToBlock
  for (let from = first; from <= last; from += BATCH_BLOCKS) {
    const count = Math.min(BATCH_BLOCKS, last - from + 1)
    const rows = Array.from({ length: count }, (_, i) => {
      const key = keyOf(chain, from + i)
      return archivedRows({ table, key, rows: storage.select(table, key) })
    })
    assert(storage.rewrite !== undefined, 'the engine has declared that it can rewrite')
    await storage.rewrite(rows)
  }
}
