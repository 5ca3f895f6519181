/**
 * Decides about the blocks after a restored backup. A sealer that has voted on them waits for them, which never ends when
 * no member has them.
 * @module
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setAside, syncFolder } from '@bcos-ts/common/internal/files'
import { openBlockStore } from '@bcos-ts/ledger'
import type { NodeId } from '@bcos-ts/protocol'
import type { EngineStorage } from '@bcos-ts/protocol/ports'
import { withData } from '../group-data.ts'
import { abandonFormerBlocks } from '../import/former-leftovers.ts'
import { SNAPSHOTS_FOLDER } from '../snapshot/piece-files.ts'
import { groupVotes } from '../votes/group-votes.ts'
import { votedBlocks } from '../votes/lost-votes.ts'
import { VoteFile, votesFolder } from '../votes/vote-file.ts'
import type { RestoreInit } from './restore-group.ts'

/** A restored group, and the decision of its operator. */
export interface LaterBlocksInit extends Omit<RestoreInit, 'series' | 'progress'> {
  readonly self: NodeId
  /** The operator knows that no member has later blocks. */
  readonly isAbandoning: boolean
  /** Without `isAbandoning`, the only member of a group keeps waiting for blocks on which it has voted. @default false */
  readonly needsDecision?: boolean
}

/** What a node does about the blocks after its restored backup. */
export interface LaterBlocks {
  /** The last block that this node has voted on; 0 when that is unknown. */
  readonly votedUpTo: number
  /** The group continues directly after the backup. */
  readonly isAbandoned: boolean
  /** No other member can have the later blocks, so the node waits until its operator abandons them. */
  readonly isUndecided?: boolean
  /** The folders that now have the abandoned blocks of the binary log and of a C++ node. */
  readonly movedTo?: readonly string[]
}

/** Call it after `restoreGroup`. The only member of a group abandons later blocks, unless `needsDecision` is set. */
export async function settleLaterBlocks(init: LaterBlocksInit): Promise<LaterBlocks> {
  return withData(init, (storage) => settle(init, storage))
}

async function settle(init: LaterBlocksInit, storage: EngineStorage): Promise<LaterBlocks> {
  const { dataFolder, genesis, suite, self } = init
  const type = genesis.consensusType
  const folder = votesFolder(dataFolder, type)
  const voted = votedBlocks({ votes: groupVotes(init, storage), type, suite })
  const chain = openBlockStore({ storage, suite, rules: genesis.rules })
  // The votes of a server are in its former database. Its height shows the blocks that the node had.
  const known = storage.votes?.replace === undefined ? 0 : (storage.knownBlock?.() ?? 0)
  const { sealers, observers } = chain.membership()
  const members = [...sealers, ...observers, ...voted.flatMap((block) => block.sealers ?? [])]
  const isAlone = members.every((id) => id === self)
  const votedUpTo = Math.max(known, ...voted.map(({ height }) => height))
  if (isAlone && !init.isAbandoning && init.needsDecision === true && votedUpTo > chain.height())
    return { votedUpTo, isAbandoned: false, isUndecided: true }
  const isAbandoned = init.isAbandoning || isAlone
  const movedTo = isAbandoned ? abandonFormerBlocks(init, chain) : []
  if (isAbandoned) {
    rmSync(join(dataFolder, SNAPSHOTS_FOLDER), { recursive: true, force: true })
    setAside(folder)
    // Empty files mean that the node has not voted. Missing ones would mean lost votes.
    const file = new VoteFile(folder, self)
    await file.start()
    await file.stop()
    syncFolder(dataFolder)
    await storage.votes?.replace?.({ record: undefined, knownBlock: chain.height(), isLost: false })
  }
  return { votedUpTo, isAbandoned, ...(movedTo.length > 0 && { movedTo }) }
}
