/**
 * Creates the consensus engine of a group, and decides from which block it may vote.
 * @module
 */
import {
  claimAbandonment,
  heightBeforeVoting,
  startsAt,
  votesFolder,
} from '@bcos-ts/chain-data/internal'
import { createSyncedBlocks, type VoteStore } from '@bcos-ts/consensus/internal'
import { engineOf, type GroupInit, type PeerClock } from '@bcos-ts/ledger/internal'
import type { BlockExecutor, BlockStore, ConsensusEngine } from '@bcos-ts/protocol/ports'
import { InvalidPartsError } from '../errors.ts'
import type { EngineHost } from '../parts/define-parts.ts'
import { ofPart } from '../parts/load-parts.ts'
import type { GroupContext } from './group-components.ts'
import type { StartedStorage } from './start-storage.ts'

interface Voting {
  readonly votes: VoteStore
  /** Whether the operator has told this node to vote although it has lost earlier votes. */
  readonly abandonsLostVotes: boolean
  /** The engine starts when the chain has this block. It is 0 unless the node has lost votes. */
  readonly firstHeight: number
}

/** Checks whether the node has lost votes, and starts the vote store. */
export async function startVoting(
  { settings, components }: GroupContext,
  {
    chain,
    votes,
    knownBlock,
  }: Pick<StartedStorage, 'votes' | 'knownBlock'> & { readonly chain: BlockStore },
): Promise<Voting> {
  const { self, suite, logger } = components
  const type = settings.genesis.consensusType
  const folder = votesFolder(settings.dataFolder, type)
  const abandonsLostVotes = claimAbandonment({ folder, logger })
  const node = { self, suite, logger, type, folder }
  const firstHeight = heightBeforeVoting({ ...node, votes, chain, knownBlock, abandonsLostVotes })
  await votes.start()
  return { votes, abandonsLostVotes, firstHeight }
}

interface ConsensusDependencies {
  readonly chain: BlockStore
  readonly executor: BlockExecutor
  readonly peerClock: PeerClock
  readonly voting: Voting
}

export function createConsensus(
  context: GroupContext,
  { chain, executor, peerClock, voting }: ConsensusDependencies,
  { pool, committer, sync }: Parameters<GroupInit['consensus']>[0],
): ConsensusEngine {
  const { settings, components } = context
  const { groupId, consensusType, rules } = settings.genesis
  const { self, suite, logger, onFailure } = components
  const engine = createEngine(context, {
    // A custom engine may read any of the node's components.
    ...components,
    groupId,
    rules,
    pool,
    sync,
    executor,
    votes: voting.votes,
    abandonsLostVotes: voting.abandonsLostVotes,
    blockClock: peerClock,
    chain: withCommit(chain, committer.commit),
    syncedBlocks: createSyncedBlocks(consensusType, { chain, self, suite }),
  })
  if (voting.firstHeight === 0) return engine
  return startsAt(voting.firstHeight, engine, { chain, logger, onFailure })
}

const ENGINE_METHODS = ['start', 'stop', 'status', 'checkSyncedBlock', 'onBlockCommitted'] as const

/** Creates the built-in or custom engine. Throws `InvalidPartsError` when the engine lacks a method. */
function createEngine({ settings, parts }: GroupContext, host: EngineHost): ConsensusEngine {
  const { consensusType: type, engine: name } = settings.genesis
  const label = `the engine "${parts.engine.name}"`
  const engine = ofPart(label, () => parts.engine.create(host, settings))
  const missing = ENGINE_METHODS.find((method) => typeof engine[method] !== 'function')
  if (missing !== undefined) throw new InvalidPartsError(label, `it has no method "${missing}"`)
  // An engine that states its type is not wrapped, because the program that made it may use its other members.
  return hasType(engine) && name === undefined ? engine : engineOf(engine, { type, name })
}

const hasType = (engine: Omit<ConsensusEngine, 'type'>): engine is ConsensusEngine =>
  'type' in engine

/** The chain for consensus. It commits blocks through the committer that synchronisation uses too. */
function withCommit(store: BlockStore, commit: BlockStore['commit']) {
  return {
    head: () => store.head(),
    headHash: () => store.headHash(),
    membership: () => store.membership(),
    systemConfig: (key: string) => store.systemConfig(key),
    block: (number: number) => store.block(number),
    commitProof: () => store.commitProof(),
    commit,
  }
}
