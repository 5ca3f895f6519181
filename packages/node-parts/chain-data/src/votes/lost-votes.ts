/**
 * Handles a sealer that has lost its votes or blocks. It does not vote on blocks that it may have voted on before, and
 * starts to vote after the group has committed them (ADR 0005).
 * @module
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Logger } from '@bcos-ts/common'
import { makeFolder, removeFile, replaceFile } from '@bcos-ts/common/internal/files'
import type { VoteStore } from '@bcos-ts/consensus'
import { decodeRaftRecord, decodeVoteRecord } from '@bcos-ts/consensus/internal/wire'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { engineOf } from '@bcos-ts/ledger/internal'
import { type ConsensusType, NewerDataError, type NodeId } from '@bcos-ts/protocol/internal'
import type { BlockStore, ConsensusEngine } from '@bcos-ts/protocol/ports'
import { DamagedDatabaseError } from '@bcos-ts/storage-crud/internal/maintenance'
import type { VoteFile } from './vote-file.ts'

export interface LostVotesInit {
  readonly folder: string
  /** Absent for a store that cannot lose votes. */
  readonly votes: Pick<VoteStore, 'restore'> & Partial<Pick<VoteFile, 'loss' | 'unreadable'>>
  readonly chain: Pick<BlockStore, 'height' | 'membership'>
  /** The highest block that the disk ever had; `undefined` for a new node. */
  readonly knownBlock: number | undefined
  readonly self: NodeId
  readonly type: ConsensusType
  readonly suite: CryptoSuite
  readonly logger: Logger
  /** The result of {@link claimAbandonment}. */
  readonly abandonsLostVotes?: boolean
}

/** File that preserves the wait over restarts. */
export const MARKER = 'votes.lost'
const FORMAT = 1
/** The operator creates this file when too many sealers have lost their votes for the others to make a block. */
const ABANDONING_FILE = 'abandon-lost-votes'

/** Whether the operator has given up the lost votes of this node. The decision counts for one start only. */
export function claimAbandonment({
  folder,
  logger,
}: Pick<LostVotesInit, 'folder' | 'logger'>): boolean {
  const file = join(folder, ABANDONING_FILE)
  if (!existsSync(file)) return false
  removeFile(file)
  logger.warn('This node gives up its lost votes', {
    file,
  })
  return true
}

/**
 * The height that the chain must reach before this node votes; 0 for no wait. Call it before the votes are started.
 * Throws `PROTOCOL_NEWER_DATA`, and `STORAGE_DAMAGED` for damaged votes without blocks.
 */
export function heightBeforeVoting(init: LostVotesInit): number {
  const { folder, chain, knownBlock = 0, logger } = init
  const lostBlock = Math.max(heightOfLastVote(init), knownBlock)
  const height = Math.max(heightOfLostVotes(init), lostBlock)
  if (height <= chain.height()) {
    rmSync(join(folder, MARKER), { force: true })
    return 0
  }
  const section = lostBlock > chain.height() ? 'Blocks that nobody has' : 'Lost votes'
  logger.warn('This node does not vote yet: it may have voted on blocks that it does not have', {
    height: chain.height(),
    votesAfterBlock: height,
    remedy: `start all other sealers; if that does not help, see "${section}" in docs/operating/data.md`,
  })
  return height
}

function heightOfLostVotes(init: LostVotesInit): number {
  const { folder, votes, knownBlock, logger } = init
  const marker = join(folder, MARKER)
  // The marker of an earlier loss stays until the next start, and must not hide a new one.
  const held = existsSync(marker) ? heightIn(marker, knownBlock) : 0
  reportUnreadable(init)
  const reason = votes.loss?.()
  if (init.abandonsLostVotes === true) return 0
  if (knownBlock === undefined || reason === undefined) return held
  logger.error('Votes of this node are lost', { reason })
  if (!canGoOnWithout(init)) return held
  const height = Math.max(held, knownBlock + 1)
  waitFor(folder, height)
  return height
}

const UNREADABLE = {
  torn: 'A file of votes is incomplete, as after a crash during its write; the node continues without it',
  older: 'A file of votes is damaged, and is set aside; the other file has the newest votes',
  lost: 'A file of votes is damaged, and is set aside; it may have had the newest votes',
} as const

/** Names each vote file that cannot be read. Without its blocks, nothing tells for which block a node with lost votes must wait. */
function reportUnreadable(init: LostVotesInit): void {
  const { folder, votes, knownBlock = 0, logger } = init
  const files = votes.unreadable?.() ?? []
  const lost = files.filter(({ state }) => state === 'lost').map(({ file }) => basename(file))
  // A start that is refused here has written block 0 already.
  const lacksBlocks = (): boolean => knownBlock === 0 || heightOfLastVote(init) > knownBlock
  if (lost.length > 0 && lacksBlocks() && init.abandonsLostVotes !== true) {
    const names = lost.join(' and ')
    throw new DamagedDatabaseError(
      folder,
      `the votes in ${names} cannot be read, and the node lacks the blocks that tell where it may have voted`,
      undefined,
      `Wait until the other sealers have committed a further block, rename ${names}, and start the node while they all run`,
    )
  }
  for (const { file, state } of files)
    logger[state === 'lost' ? 'error' : 'warn'](UNREADABLE[state], { file })
}

/** The node does not vote before its chain has this height. */
export function waitFor(folder: string, height: number): void {
  makeFolder(folder)
  replaceFile(join(folder, MARKER), `format ${FORMAT} height ${height}\n${EXPLANATION}`)
}

/** After damage of the marker file the wait starts again. */
function heightIn(marker: string, knownBlock = 0): number {
  const [, format = 0, height = knownBlock + 1] =
    /^format (\d{1,9}) height (\d{1,15})\n/.exec(readFileSync(marker, 'utf8')) ?? []
  if (Number(format) > FORMAT) throw new NewerDataError(marker, Number(format), FORMAT)
  return Number(height)
}

/** When every sealer is needed for a block, the other sealers prevent a second block of the same height. */
export function canGoOnWithout({
  chain,
  self,
  type,
}: Pick<LostVotesInit, 'chain' | 'self' | 'type'>): boolean {
  const { workingSealers } = chain.membership()
  return workingSealers.includes(self) && workingSealers.length > (type === 'raft' ? 2 : 3)
}

const EXPLANATION =
  'The votes of this node are lost. It resumes voting when its group has committed the block above.\n'

/** A vote on a block implies that the disk had the previous one. */
function heightOfLastVote(init: LostVotesInit): number {
  return Math.max(0, ...votedBlocks(init).map(({ height }) => height - 1))
}

/** The blocks of the stored votes. `sealers` is known for a block that this node has locked or accepted. */
export function votedBlocks({
  votes,
  type,
  suite,
}: Pick<LostVotesInit, 'votes' | 'type' | 'suite'>): readonly VotedBlock[] {
  return votes.restore().map((bytes) => {
    if (type === 'raft') {
      const header = decodeRaftRecord(bytes, suite)?.kept.entry?.proposal.header
      return { height: header?.number ?? 0, sealers: header?.sealerList }
    }
    const { height = 0, lock } = decodeVoteRecord(bytes, suite)?.votes ?? {}
    return { height, sealers: lock?.proposal.header.sealerList }
  })
}

/** The record from which an engine would continue. */
export function latestVotes({
  votes,
  type,
  suite,
}: Pick<LostVotesInit, 'votes' | 'type' | 'suite'>): Uint8Array | undefined {
  const decode = type === 'raft' ? decodeRaftRecord : decodeVoteRecord
  return votes
    .restore()
    .map((bytes) => ({ bytes, sequence: decode(bytes, suite)?.sequence ?? -1 }))
    .filter(({ sequence }) => sequence >= 0)
    .toSorted((a, b) => b.sequence - a.sequence)[0]?.bytes
}

interface VotedBlock {
  readonly height: number
  readonly sealers: readonly NodeId[] | undefined
}

/** Starts the engine when the chain has reached a height. Before, it checks blocks and does not vote. */
export function startsAt(
  height: number,
  engine: ConsensusEngine,
  {
    chain,
    logger,
    onFailure,
  }: {
    readonly chain: Pick<BlockStore, 'height'>
    readonly logger: Logger
    readonly onFailure: (error: Error) => void
  },
): ConsensusEngine {
  let isStarted = false
  let isStopped = false
  const startWhenDue = async (): Promise<void> => {
    if (isStarted || isStopped || chain.height() < height) return
    isStarted = true
    logger.info('This node resumes voting', { height: chain.height() })
    await engine.start()
  }
  return engineOf(engine, {
    type: engine.type,
    start: startWhenDue,
    status: () => (isStarted ? engine.status() : { ...engine.status(), votesAfterBlock: height }),
    stop: () => {
      isStopped = true
      return engine.stop()
    },
    onBlockCommitted: () => {
      engine.onBlockCommitted()
      startWhenDue().catch((error: unknown) =>
        onFailure(error instanceof Error ? error : new Error(String(error))),
      )
    },
  })
}
