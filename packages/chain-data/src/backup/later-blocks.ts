/**
 * Decides about the blocks after a restored backup. A sealer that has voted on them waits for them, which never ends when
 * no member has them.
 * @module
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { openBlockStore } from '@bcos-ts/ledger'
import type { NodeId } from '@bcos-ts/protocol'
import { setAside, syncFolder } from '../durable-file.ts'
import { encryptedVotes } from '../encryption/data-encryption.ts'
import { withData } from '../group-data.ts'
import { SNAPSHOTS_FOLDER } from '../snapshot/piece-files.ts'
import { votedBlocks } from '../votes/lost-votes.ts'
import { VoteFile, votesFolder } from '../votes/vote-file.ts'
import type { RestoreInit } from './restore-group.ts'

/** A restored group, and the decision of its operator. */
export interface LaterBlocksInit extends Omit<RestoreInit, 'series' | 'progress'> {
  readonly self: NodeId
  /** The operator knows that no member has later blocks. */
  readonly isAbandoning: boolean
}

/** What a node does about the blocks after its restored backup. */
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
  const { sealers, observers } = await withData(init, (storage) =>
    openBlockStore({ storage, suite, rules: genesis.rules }).membership(),
  )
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
