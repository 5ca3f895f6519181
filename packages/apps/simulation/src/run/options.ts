import type { PbftOptions } from '@bcos-ts/consensus'
import type { AdversaryKind } from '../adversaries/adversary.ts'
import type { EngineKind } from '../engines.ts'
import type { CompanionKind } from '../model/companion.ts'
import type { Plant } from '../plan.ts'
import type { FaultMix } from './fault-mixes.ts'

/** The size, adversaries and faults of one simulated run. */
export interface RunOptions {
  /** Determines everything that the options do not specify. */
  readonly seed: number
  /** Number of nodes. Each seals in every group. */
  readonly size: number
  /** Groups on the same nodes. Default 1. */
  readonly groups?: number
  /**
   * The maximum number that the engine tolerates, alternating between these kinds; `random`: determined by the seed,
   * possibly none.
   */
  readonly adversaries: readonly AdversaryKind[] | 'random'
  readonly faults: FaultMix
  /**
   * The seed draws narrow links, distances and slow disks. Episodes follow each period of faults: restarts after an idle
   * time, large values, disks that stall, transactions with differing results, and slow members. Default false.
   */
  readonly hasSite?: boolean
  /** Simulated time. */
  readonly hours: number
  /** Length of a period with faults. Default 20 to 90 seconds. */
  readonly faultyMs?: { readonly min: number; readonly max: number }
  /** Number of clients per group. Default 1. */
  readonly transactionsPerSecond?: number
  readonly engine: EngineKind
  /** Pool and synchronisation; default `shipping`. */
  readonly companion?: CompanionKind
  readonly pbft?: Partial<PbftOptions>
  readonly plant?: Plant
  /** Receives a line for every event. */
  readonly onTrace?: (line: string) => void
  /** Ends the run early, before the next period with faults. */
  readonly signal?: { readonly aborted: boolean }
  /** Receives intermediate results. */
  readonly onProgress?: (report: RunReport) => void
}

/** A guarantee of consensus that a run has broken. */
export interface Violation {
  /** The violated property. */
  readonly invariant: string
  readonly message: string
}

/** What happened in one seed. Times are simulated. */
export interface RunReport {
  readonly seed: number
  readonly nodes: number
  readonly groups: number
  /** Names of the adversaries, one per malicious node. */
  readonly adversaries: readonly string[]
  readonly simulatedMs: number
  readonly events: number
  /** Number of faults by kind. */
  readonly faults: Readonly<Record<string, number>>
  readonly blocks: number
  /** Mined transactions of all groups. */
  readonly transactions: number
  /** Longest time from the end of faults until all honest nodes made progress and mined all pending transactions. */
  readonly longestStuckMs: number
  readonly violation: Violation | undefined
}
