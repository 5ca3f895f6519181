import { bytesToBigInt, fromHex } from '@bcos-ts/common'
import {
  type CryptoSuite,
  type GenesisParameters,
  type NodeId,
  sortNodeIds,
} from '@bcos-ts/protocol/internal'

/**
 * The sealers that vote in the first epoch of an rPBFT chain. These are all sealers if
 * `epochSealerCount` allows that many, and otherwise a deterministic random selection
 * (protocol/blocks §7). Empty for other consensus types, and in versions where sealers rotate in a
 * fixed order.
 */
export function workingSealersOfGenesis(
  genesis: GenesisParameters,
  suite: CryptoSuite,
): ReadonlySet<NodeId> {
  if (genesis.consensusType !== 'rpbft' || genesis.rules?.rotation === 'turns') return new Set()
  const sealers = sortNodeIds(genesis.sealers)
  const seats = Math.min(genesis.epochSealerCount, sealers.length)
  if (sealers.length > seats) shuffle(sealers, suite)
  return new Set(sealers.slice(0, seats))
}

function shuffle(ids: NodeId[], suite: CryptoSuite): void {
  for (let i = ids.length - 1; i > 0; i--) {
    const here = ids[i] ?? ''
    const j = Number(bytesToBigInt(suite.hash(fromHex(here))) % BigInt(i + 1))
    ids[i] = ids[j] ?? ''
    ids[j] = here
  }
}
