import { type RandomSource, toHex } from '@bcos-ts/common'
import {
  createPbftEngine,
  createRaftEngine,
  createRpbftEngine,
  type VrfProver,
  type PbftOptions,
} from '@bcos-ts/consensus/internal'
import type { KeyPair } from '@bcos-ts/crypto'
import { vrfProve, vrfPublicKey } from '@bcos-ts/crypto/vrf'
import type { ConsensusType } from '@bcos-ts/protocol/internal'
import type { GroupConfig } from '../config/group-config.ts'
import { FeatureNotOfferedError } from '../errors.ts'
import type { EnginePart } from './define-parts.ts'

/** The engines of 2.x, by `consensus_type`. */
export const BUILT_IN_ENGINES: Readonly<Record<ConsensusType, EnginePart>> = {
  pbft: {
    name: 'pbft',
    signsBlocks: true,
    create: (host, { config }) => createPbftEngine(host, pbftOptions(config)),
  },
  rpbft: {
    name: 'rpbft',
    signsBlocks: true,
    create: (host, { config, settingsFile }) =>
      createRpbftEngine(
        { ...host, lottery: proverOf(host.keys, host.random, settingsFile) },
        {
          ...pbftOptions(config),
          isPrepareByTree: config.consensus.sendsPrepareByTree,
          mentionPercent: config.consensus.prepareMentionPercent,
          prepareWaitMs: config.consensus.prepareWaitMs,
        },
      ),
  },
  raft: {
    name: 'raft',
    create: (host, { config }) => createRaftEngine(host, config.consensus),
  },
}

function pbftOptions({ consensus: config, sync }: GroupConfig): Partial<PbftOptions> {
  return {
    ttl: config.ttl,
    minBlockGenerationMs: config.minBlockGenerationMs,
    isPaceAutomatic: config.isPaceAutomatic ?? false,
    isBlockSizeDynamic: config.hasDynamicBlockSize,
    isTtlOptimized: config.hasTtlOptimization,
    isPrepareByHashes: config.sendsPrepareWithHashes,
    hasCppMembers: sync.hasCppMembers ?? true,
  }
}

/**
 * The VRF prover of rPBFT. It uses the secret key in the text form that C++ nodes use. Proofs have the form of recorded chains, which is
 * also shorter. Both forms are accepted.
 */
function proverOf(keys: KeyPair, random: RandomSource, file: string): VrfProver {
  if (keys.token !== undefined) {
    throw new FeatureNotOfferedError(file, {
      feature: 'rPBFT',
      reason: 'its VRF needs the secret key of the node, which does not leave the PKCS#11 token',
      remedy: 'use PBFT, or a node whose key is in a file',
    })
  }
  const secret = toHex(keys.secretKey)
  return {
    publicKey: vrfPublicKey(secret),
    prove: (input) => vrfProve(secret, input, { form: 'bytes', random }),
  }
}
