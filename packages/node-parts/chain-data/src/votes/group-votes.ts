import type { Startable } from '@bcos-ts/common'
import type { VoteStore } from '@bcos-ts/consensus'
import type { ConsensusType, NodeId } from '@bcos-ts/protocol/internal'
import type { EngineStorage } from '@bcos-ts/protocol/ports'
import { type DataEncryption, encryptedVotes } from '../encryption/data-encryption.ts'
import { VoteFile, votesFolder } from './vote-file.ts'

/** Whose votes, and of which group. */
export interface GroupVotesInit {
  readonly dataFolder: string
  readonly genesis: { readonly consensusType: ConsensusType }
  readonly self: NodeId
  readonly encryption?: Pick<DataEncryption, 'entries'> | undefined
}

/** The votes of a node: in its storage if that keeps votes, and otherwise in files. */
export function groupVotes(
  { dataFolder, genesis, self, encryption }: GroupVotesInit,
  storage: EngineStorage | undefined,
): VoteStore & Startable & Pick<VoteFile, 'loss'> {
  const file = new VoteFile(votesFolder(dataFolder, genesis.consensusType), self)
  if (storage?.votes === undefined) {
    return encryption === undefined ? file : encryptedVotes(file, encryption.entries)
  }
  const { votes } = storage
  const isBehind = (): boolean => (storage.knownBlock?.() ?? -1) > (storage.committedBlock() ?? -1)
  return {
    loss: () =>
      votes.loss?.() ?? (isBehind() ? 'the database has gone back to an earlier block' : undefined),
    start: () => {},
    stop: () => {},
    persist: (record) => votes.persist(record),
    // A group that used files before has its last votes there. Its node must not vote again at the same height.
    restore: () => {
      const records = votes.restore()
      return records.length > 0 ? records : file.restore()
    },
  }
}
