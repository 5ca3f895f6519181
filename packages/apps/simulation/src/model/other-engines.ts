import {
  PbftDriver,
  type PbftHost,
  type PbftOptions,
  RaftDriver,
  type raftStep,
  rpbftParts,
  type step,
} from '@bcos-ts/consensus/internal'
import type { ConsensusEngine } from '@bcos-ts/protocol/ports'
import type { Prng } from '@bcos-ts/testing/simulator'

/** Source of randomness in a simulated world. */
const randomOf = (prng: Prng) => ({ bytes: (count: number) => prng.bytes(count) })

interface RaftParts {
  readonly options?: Partial<PbftOptions>
  readonly step?: typeof raftStep | undefined
}

/** Raft on a host for PBFT. */
export function raftOn(
  host: PbftHost,
  prng: Prng,
  { options = {}, step: planted }: RaftParts,
): ConsensusEngine {
  return new RaftDriver({
    host: { ...host, random: randomOf(prng) },
    options,
    ...(planted === undefined ? {} : { step: planted }),
  })
}

interface RpbftParts {
  readonly options?: Partial<PbftOptions>
  readonly step?: typeof step | undefined
  /** This node omits rotations when it leads. */
  readonly skipsRotations?: boolean
}

/** rPBFT on a host for PBFT. */
export function rpbftOn(
  host: PbftHost,
  prng: Prng,
  { options = {}, step: planted, skipsRotations = false }: RpbftParts,
): ConsensusEngine {
  // The model has no VRF. Its chain selects the working sealers.
  const lottery = { publicKey: '00'.repeat(32), prove: (input: string) => input }
  const parts = rpbftParts({ ...host, chainId: 1, random: randomOf(prng), lottery }, options)
  const { rotation } = parts.variant
  const lazy = {
    isDue: () => false,
    isCommitteeNew: () => rotation.isCommitteeNew(),
    transaction: () => rotation.transaction(),
    refuses: () => undefined,
  }
  return new PbftDriver({
    ...parts,
    ...(skipsRotations && { variant: { ...parts.variant, rotation: lazy } }),
    options,
    ...(planted === undefined ? {} : { step: planted }),
  })
}
