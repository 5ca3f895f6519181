/**
 * Derives a scenario from a seed: number of nodes, malicious and absent nodes, and faults.
 * @module
 */
import {
  maxFaulty,
  type PbftHost,
  type PbftOptions,
  type raftStep,
  type step,
  type VoteKind,
} from '@bcos-ts/consensus/internal'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import {
  type DiskOptions,
  type FaultProfile,
  MIXED_FAULTS,
  type Prng,
  type Skew,
} from '@bcos-ts/testing/internal/simulator'
import type { AdversaryKind } from './adversaries/adversary.ts'
import type { ModelEpoch } from './model/chain.ts'
import type { CompanionKind } from './model/companion.ts'

/** A deliberate bug in the tested code, to verify that the simulator finds it. */
export interface Plant {
  readonly step?: typeof step
  readonly raftStep?: typeof raftStep
  readonly alterHost?: (host: PbftHost) => PbftHost
  /** The ledger reports a block before it is durable. */
  readonly isLedgerHasty?: boolean
  /** Synchronisation treats every block with signatures of a quorum as committed. */
  readonly isSyncCredulous?: boolean
}

/** A seed, and the choices that are not left to it. */
export interface SimulationOptions {
  readonly seed: number
  readonly isTracing?: boolean
  readonly plant?: Plant
  /** Default: determined by the seed. */
  readonly isAmbush?: boolean
  /** What the malicious sealer does. Default: a mix of votes and forgeries. */
  readonly adversary?: AdversaryKind
  /** Raft in place of PBFT. */
  readonly isRaft?: boolean
  /** rPBFT in place of PBFT. */
  readonly isRotating?: boolean
  readonly pbft?: Partial<PbftOptions>
  /** Default: simulated signatures, because real ones are slow. */
  readonly suite?: CryptoSuite
  /** Pool and synchronisation; default `simple`. */
  readonly companion?: CompanionKind
  /** Data per transaction. Default 4 bytes. Proposals above 64 KiB are repeated by hashes. */
  readonly dataBytes?: number
}

/** Behaviour of a malicious sealer. */
export interface Character {
  /** Ignores votes and locks, so it never holds a lock and proposes anything. */
  readonly isDeaf: boolean
  /** Sends two different proposals; otherwise the same to all. */
  readonly isTwoFaced: boolean
}

/** A node that becomes a sealer, or stops being one, during the run. */
interface Change {
  readonly node: number
  readonly isJoining: boolean
  /** Last height with the old committee. */
  readonly atHeight: number
}

/** What a seed decides before a run: size, liars, clocks, disks and faults. */
export interface Plan {
  readonly size: number
  readonly byzantine: readonly number[]
  readonly character: Character
  /** Nodes that stay down after the faults. */
  readonly staysDown: readonly number[]
  readonly skews: readonly Skew[]
  readonly disks: readonly DiskOptions[]
  readonly options: Partial<PbftOptions>
  readonly profile: FaultProfile
  readonly faultsUntilMs: number
  /** Probability of lost votes during faults, which leads to locks without commits. */
  readonly voteLoss: Readonly<Record<VoteKind, number>>
  readonly change: Change | undefined
  /** Probability that the first node to commit a block crashes immediately, before it can send anything. */
  readonly suddenDeath: number
  /** rPBFT: number of working sealers and length of an epoch. */
  readonly epoch: ModelEpoch | undefined
  /** Two sealers that are never connected and depend on forwarded messages. */
  readonly strangers: readonly [number, number] | undefined
  /** No transaction comes during the faults, and this outage ends them. */
  readonly idleOutage?: 'restart' | 'partition'
}

const FAST_DISK = { min: 0.5, max: 8 }
/** Slow enough that crashes often happen during writes. */
const SLOW_DISK = { min: 20, max: 250 }

const CALM: FaultProfile = {
  ...MIXED_FAULTS,
  everyMs: 5000,
  blackout: 0,
  downMs: { min: 5000, max: 12_000 },
}

/** Draws the scenario of a run. The same options and generator state give the same plan. */
export function planOf(options: SimulationOptions, prng: Prng): Plan {
  if (options.isRaft === true) return withoutLiars(options, prng)
  if (options.isRotating === true) return rotating(options, prng)
  if (options.adversary !== undefined && prng.chance(0.6))
    return prng.chance(0.7) ? duel(options, prng) : idleDuel(options, prng)
  const isAmbush = options.isAmbush ?? prng.chance(0.15)
  return isAmbush ? ambush(options, prng) : mixture(options, prng)
}

/** A mix of all faults. */
function mixture(options: SimulationOptions, prng: Prng): Plan {
  const size = prng.pick([4, 4, 4, 5, 7])
  const liars = prng.chance(0.35) || options.adversary !== undefined ? 1 : 0
  return {
    ...common(options, { size, liars }, prng),
    character: { isDeaf: prng.chance(0.5), isTwoFaced: prng.chance(0.7) },
    profile: MIXED_FAULTS,
    faultsUntilMs: prng.between(5000, 15_000),
    voteLoss: prng.chance(0.5)
      ? { sign: prng.between(0, 0.5), commit: prng.between(0.3, 1) }
      : { sign: 0, commit: 0 },
    change: planChange(size, prng),
    epoch: undefined,
    suddenDeath: prng.chance(0.5) ? 0.4 : 0,
    strangers: prng.chance(0.3) ? [0, 1 + prng.below(size - 1)] : undefined,
  }
}

/** Raft: no malicious nodes, and almost half may be absent. */
function withoutLiars(options: SimulationOptions, prng: Prng): Plan {
  const isAmbush = options.isAmbush ?? prng.chance(0.2)
  const size = isAmbush ? 3 : prng.pick([1, 2, 3, 3, 4, 5, 5])
  const plan = isAmbush ? ambush(options, prng) : mixture(options, prng)
  const parts = common(options, { size, liars: 0 }, prng)
  const change = planChange(size, prng)
  const spare = Math.floor((size - (change === undefined ? 1 : 2)) / 2)
  const gone = prng.chance(0.5) ? Math.max(spare, 0) : 0
  return {
    ...plan,
    ...parts,
    size,
    byzantine: [],
    // Here: probability of a lost heartbeat with a block.
    voteLoss: { sign: isAmbush ? 0.5 : prng.pick([0, 0, 0.3]), commit: 0 },
    staysDown: prng.shuffled(Array.from({ length: size }, (_, index) => index)).slice(0, gone),
    change,
    strangers: undefined,
  }
}

/** A mix of all faults in a group with few working sealers. Any sealer may fail and still be selected. */
function rotating(options: SimulationOptions, prng: Prng): Plan {
  const size = prng.pick([4, 5, 6, 8])
  const workers = Math.min(size, prng.pick([3, 4, 4, 5, 8]))
  const spare = maxFaulty(workers)
  const liars = prng.chance(0.4) || options.adversary !== undefined ? spare : 0
  const plan = mixture(options, prng)
  const { byzantine, staysDown, skews, disks } = common(options, { size, liars }, prng)
  return {
    ...plan,
    size,
    byzantine,
    staysDown: staysDown.slice(0, spare - liars),
    skews,
    disks,
    change: undefined,
    epoch: { workers, blocks: prng.pick([2, 3, 5]) },
    strangers: prng.chance(0.3) ? [0, 1 + prng.below(size - 1)] : undefined,
  }
}

/** Tests locks: one node commits a block and crashes before others know, and the next leader ignores locks. */
function ambush(options: SimulationOptions, prng: Prng): Plan {
  return {
    ...common(options, { size: 4, liars: 1 }, prng),
    character: { isDeaf: true, isTwoFaced: false },
    profile: CALM,
    faultsUntilMs: prng.between(15_000, 25_000),
    voteLoss: { sign: 0.05, commit: prng.between(0.4, 0.7) },
    change: undefined,
    epoch: undefined,
    suddenDeath: 0.8,
    strangers: undefined,
  }
}

/** Few faults beside those that the malicious sealer causes, so that it gets many turns. */
function duel(options: SimulationOptions, prng: Prng): Plan {
  const voteLoss = { sign: 0, commit: 0 }
  const faultsUntilMs = prng.between(30_000, 50_000)
  const profile = { ...CALM, everyMs: 20_000 }
  return { ...ambush(options, prng), profile, faultsUntilMs, voteLoss, suddenDeath: 0 }
}

/** The malicious sealer collects messages for minutes at one height. All others then restart, or one returns from a partition. */
function idleDuel(options: SimulationOptions, prng: Prng): Plan {
  const plan = duel(options, prng)
  const profile = { ...plan.profile, crash: 0, partition: 0, storm: 0 }
  const idleOutage = prng.pick(['restart', 'partition'] as const)
  const faultsUntilMs = prng.between(60_000, idleOutage === 'restart' ? 180_000 : 400_000)
  return { ...plan, profile, faultsUntilMs, idleOutage }
}

function common(
  options: SimulationOptions,
  { size, liars }: { readonly size: number; readonly liars: number },
  prng: Prng,
): Pick<Plan, 'size' | 'byzantine' | 'staysDown' | 'skews' | 'disks' | 'options'> {
  const order = prng.shuffled(Array.from({ length: size }, (_, index) => index))
  // Without one sealer the group must still tolerate this number of faults.
  const lost = prng.chance(0.5) ? maxFaulty(Math.max(size - 1, 4)) - liars : 0
  return {
    size,
    byzantine: order.slice(0, liars),
    staysDown: order.slice(liars, liars + lost),
    skews: order.map(() => ({
      offsetMs: prng.between(-2000, 2000),
      drift: prng.between(-0.01, 0.01),
    })),
    disks: order.map(() => ({ latencyMs: prng.pick([FAST_DISK, FAST_DISK, SLOW_DISK]) })),
    options: {
      isPrepareByHashes: prng.chance(0.8),
      isTtlOptimized: prng.chance(0.8),
      minBlockGenerationMs: prng.pick([20, 200, 500]),
      ...options.pbft,
    },
  }
}

function planChange(size: number, prng: Prng): Change | undefined {
  // With fewer than five nodes, a change would leave a group that tolerates no fault.
  if (size < 5 || !prng.chance(0.5)) return undefined
  return { node: prng.below(size), isJoining: prng.chance(0.5), atHeight: 1 + prng.below(6) }
}
