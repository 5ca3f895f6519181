import { ZERO_HASH } from '@bcos-ts/protocol/internal'
import { type ConsensusEngine, NO_TABLES } from '@bcos-ts/protocol/internal/ports'
import type { PbftHost, VoteStore } from '../driver/host.ts'
import type { BuiltInEngine } from '../driver/standing.ts'
import type { RaftHost } from '../raft/host.ts'
import type { BatchLog, ProvenBatch } from './batch-log.ts'
import type { Context } from './context.ts'
import type { MemberName, OrdererOptions } from './init.ts'
import { NO_KEYS } from './keyring.ts'
import type { Links } from './links.ts'
import type { ValuePool } from './value-pool.ts'

const BATCH_MS = 50

/** A synchronisation that is never behind: a member catches up beside the engine, which never has to wait for that. */
const IN_SYNC: PbftHost['sync'] = {
  isSyncing: () => false,
  isFarBehind: () => false,
  status: () => ({
    isSyncing: false,
    knownHighestNumber: 0,
    knownLatestHash: ZERO_HASH,
    peers: [],
  }),
  prioritize: () => {},
  difference: () => undefined,
  yieldTo: (write) => write,
}

export interface EngineParts {
  readonly context: Context
  readonly log: BatchLog
  readonly pool: ValuePool
  readonly links: Links
  readonly votes: VoteStore
  /** Whether the application lags so far that this member proposes nothing. */
  readonly isHeld: () => boolean
  readonly commit: (batch: ProvenBatch) => Promise<void>
  readonly onLeader: () => void
  readonly onFailure: (error: Error) => void
}

export const LOST_VOTES =
  'The others know of votes that the store of this member lacks, so it does not vote. It votes again when it has the log of all other members, or when they have committed a further batch'

export const isAbstaining = (engine: ConsensusEngine): boolean =>
  engine.status().votesAfterBlock !== undefined

/** Creates the PBFT or Raft engine of an orderer. It is the engine of a node, with the log as its chain. */
export function createEngine(
  init: OrdererOptions<MemberName, unknown>,
  parts: EngineParts,
): BuiltInEngine {
  const { context, log } = parts
  const { protocol } = context
  const host: PbftHost & RaftHost = {
    groupId: 1,
    self: context.self,
    keys: NO_KEYS,
    suite: context.keyring.suite,
    clock: context.clock,
    // With this clock the timestamp of a batch is its number, and no clocks have to agree.
    blockClock: { nowMs: () => 0 },
    random: context.random,
    timers: context.timers,
    logger: context.logger,
    chain: {
      head: () => log.last.block.header,
      headHash: () => log.last.hash,
      membership() {
        const sealers = [...log.state.members.keys()]
        return { sealers, workingSealers: sealers, sealersInRowOrder: sealers, observers: [] }
      },
      systemConfig: () => undefined,
      // The engine asks only for the last batch.
      block: (number) => (number === log.head ? log.last.block : undefined),
      commitProof: () => log.last.proof,
      commit: ({ block, hash }, _, proof) => parts.commit({ block, hash, proof }),
    },
    executor: { execute: (block) => ({ ...log.execute(block), tables: NO_TABLES }) },
    pool: parts.pool,
    network: parts.links,
    sync: IN_SYNC,
    votes: parts.votes,
    // A member with a store in memory loses its votes at every restart.
    abandonsLostVotes: !context.isDurable,
    isOverloaded: parts.isHeld,
    onStopped: (listener) => parts.links.onGoodbye(listener),
    onLeader: parts.onLeader,
    onFailure: parts.onFailure,
  }
  const minBlockGenerationMs = (init.batchMs ?? BATCH_MS) / context.timeouts.stretch
  return protocol.createEngine(host, { minBlockGenerationMs })
}
