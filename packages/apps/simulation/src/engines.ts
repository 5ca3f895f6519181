import {
  createPbftEngine,
  maxFaulty,
  type PbftHost,
  type PbftOptions,
  raftQuorum,
} from '@bcos-ts/consensus/internal'
import type { ConsensusEngine } from '@bcos-ts/protocol/ports'
import type { Prng } from '@bcos-ts/testing/simulator'
import type { ModelEpoch } from './model/chain.ts'
import { raftOn, rpbftOn } from './model/other-engines.ts'

/** A consensus engine for simulated groups. Add others to {@link ENGINES}. */
export interface EngineKind {
  readonly name: ConsensusEngine['type']
  readonly create: (host: PbftHost, prng: Prng, options: Partial<PbftOptions>) => ConsensusEngine
  /** Votes are persisted before they are sent, as in PBFT. The checker verifies each of them. */
  readonly isVoteJudged: boolean
  /** Blocks contain signatures of a quorum. */
  readonly isSigned: boolean
  /** Maximum number of malicious nodes in a group of this size. */
  readonly liarsMax: (size: number) => number
  /** Maximum number of nodes that may be down or malicious. @default {@link liarsMax} */
  readonly faultyMax?: (size: number) => number
  /** rPBFT: number of working sealers, and length of an epoch in blocks. */
  readonly epochOf?: (size: number) => ModelEpoch
}

/** One of many sealers pauses. In a group of four, the minimum for one fault, all of them work. */
const WORKERS_MIN = 4
const EPOCH_BLOCKS = 5
const epochOf = (size: number): ModelEpoch => ({
  workers: Math.min(size, Math.max(WORKERS_MIN, size - 1)),
  blocks: EPOCH_BLOCKS,
})

/** PBFT, rPBFT and Raft, each with the number of liars that it tolerates. */
export const ENGINES: readonly EngineKind[] = [
  {
    name: 'pbft',
    create: (host, _, options) => createPbftEngine(host, options),
    isVoteJudged: true,
    isSigned: true,
    liarsMax: maxFaulty,
  },
  {
    name: 'rpbft',
    create: (host, prng, options) => rpbftOn(host, prng, { options }),
    isVoteJudged: true,
    isSigned: true,
    liarsMax: (size) => maxFaulty(epochOf(size).workers),
    epochOf,
  },
  {
    name: 'raft',
    create: (host, prng, options) => raftOn(host, prng, { options }),
    isVoteJudged: false,
    isSigned: false,
    liarsMax: () => 0,
    faultyMax: (size) => size - raftQuorum(size),
  },
]
