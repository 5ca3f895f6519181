import { join } from 'node:path'
import { assert, toHex } from '@bcos-ts/common'
import type { SynchronizerComponents } from '@bcos-ts/ledger/internal'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { databaseOf, type GroupData } from '../group-data.ts'
import type { ThreadProgram } from '../thread-program.ts'
import { SNAPSHOTS_FOLDER } from './piece-files.ts'
import { FolderDraft, removeDrafts } from './snapshot-draft.ts'
import { SnapshotMaker, type SnapshotMakerComponents } from './snapshot-maker.ts'

/** How a group uses snapshots. */
export interface SnapshotsInit extends GroupData {
  readonly thread: ThreadProgram
  /** Blocks between two offered snapshots; 0 for none. */
  readonly interval: number
  /** A new node starts from a snapshot when its group has this number of blocks; 0 for never. */
  readonly blocksMin: number
  /** Closes the group, awaits `replace`, and opens the group again. Without it, a new node executes all blocks. */
  readonly reopen?: ((replace: () => void) => Promise<void>) | undefined
}

/** Offers snapshots to new members, and lets a new node start from one. */
export function openSnapshots(
  { dataFolder, storage, encryption, thread, interval, blocksMin, reopen }: SnapshotsInit,
  components: SnapshotMakerComponents & { readonly chain: BlockStore },
): Pick<SynchronizerComponents, 'snapshots' | 'join'> {
  const { chain, logger } = components
  const database = databaseOf(dataFolder)
  const cipher = encryption?.entries
  const folder = join(dataFolder, SNAPSHOTS_FOLDER)
  const snapshots =
    interval > 0
      ? new SnapshotMaker({ interval, thread, folder, path: database, cipher }, components)
      : undefined
  if (blocksMin === 0 || chain.height() > 0 || reopen === undefined) {
    removeDrafts(database)
    return { snapshots }
  }
  const genesis = (): Uint8Array => {
    const block = chain.encodedBlock(0)
    assert(block !== undefined, 'the chain has a block 0')
    return block
  }
  const genesisHash = toHex(chain.genesisHash())
  const progress = (keys: number): void => logger.info('The snapshot is loaded', { keys })
  const draft = new FolderDraft({
    database,
    storage,
    cipher,
    genesis,
    genesisHash,
    reopen,
    progress,
    logger,
  })
  return { snapshots, join: { blocksMin, draft } }
}
