/**
 * Decides about the blocks after a restored backup. A sealer that has voted on them waits for them, which never ends when
 * no member has them.
 * @module
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { openBlockStore } from '@bcos-ts/ledger'
import type { NodeId } from '@bcos-ts/protocol'
import type { Membership } from '@bcos-ts/protocol/ports'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { setAside, syncFolder } from '../durable-file.ts'
import { encryptedVotes } from '../encryption/data-encryption.ts'
import { votedBlocks } from '../groups/lost-votes.ts'
import { databaseOf } from '../lanes/thread-data.ts'
import { SNAPSHOTS_FOLDER } from '../snapshot/piece-files.ts'
import { VoteFile, votesFolder } from '../vote-file.ts'
import type { RestoreInit } from './restore-group.ts'

export interface LaterBlocksInit extends Omit<RestoreInit, 'series' | 'progress'> {
  readonly self: NodeId
  /** The operator knows that no member has later blocks. */
  readonly isAbandoning: boolean
}

export interface LaterBlocks {
  /** The last block that this node has voted on; 0 when that is unknown. */
  readonly votedUpTo: number
  /** The group continues directly after the backup. */
  readonly isAbandoned: boolean
}

/** Call it after `restoreGroup`. The only member of a group abandons later blocks without being asked. */
export async function settleLaterBlocks(init: LaterBlocksInit): Promise<LaterBlocks> {
  const { dataFolder, genesis, suite, encryption, self } = init
  const type = genesis.consensusType
  const folder = votesFolder(dataFolder, type)
  const file = new VoteFile(folder, self)
  const votes = encryption === undefined ? file : encryptedVotes(file, encryption.entries)
  const voted = votedBlocks({ votes, type, suite })
  const { sealers, observers } = await membershipOf(init)
  const members = [...sealers, ...observers, ...voted.flatMap((block) => block.sealers ?? [])]
  const isAbandoned = init.isAbandoning || members.every((id) => id === self)
  if (isAbandoned) {
    rmSync(join(dataFolder, SNAPSHOTS_FOLDER), { recursive: true, force: true })
    setAside(folder)
    // Empty files mean that the node has not voted. Missing ones would mean lost votes.
    await file.start()
    await file.stop()
    syncFolder(dataFolder)
  }
  return { votedUpTo: Math.max(0, ...voted.map(({ height }) => height)), isAbandoned }
}

async function membershipOf(init: LaterBlocksInit): Promise<Membership> {
  const { dataFolder, genesis, suite, encryption } = init
  const storage = createLevelStorage({ path: databaseOf(dataFolder), cipher: encryption?.entries })
  await storage.start()
  try {
    return openBlockStore({ storage, suite, rules: genesis.rules }).membership()
  } finally {
    await storage.stop()
  }
}
