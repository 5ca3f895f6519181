import type { ConsensusEngine } from '@bcos-ts/protocol/ports'
import type { Prng, SimulatedCluster, Site } from '@bcos-ts/testing/simulator'
import type { Checker } from '../checker.ts'
import type { Clients } from './clients.ts'
import type { GroupMessage, Machine } from './machine.ts'

/** The parts of a run that its episodes work with. */
export interface EpisodesInit {
  readonly cluster: SimulatedCluster<GroupMessage, Machine>
  readonly site: Site
  readonly prng: Prng
  readonly clients: Clients
  /** The checker of the first group, which gets the values. */
  readonly checker: Checker
  readonly honest: readonly number[]
  /** The number of honest machines that may be down while the others are a quorum. */
  readonly spare: number
  /** The time that dishonest members may add to a deadline; 0 without any. */
  readonly liarsMs: number
  readonly engine: ConsensusEngine['type']
  readonly onFault: (kind: string) => void
}
