import { fromUtf8 } from '@bcos-ts/common/internal'
import {
  type BlockHeader,
  type CryptoSuite,
  hashHeader,
  type NodeId,
  sortNodeIds,
} from '@bcos-ts/protocol/internal'
import { InvalidTrustError } from './errors.ts'

/** A block that the group has committed, and the sealers that are known to decide after it. */
export interface TrustedBlock {
  readonly number: number
  /** 32 bytes. */
  readonly hash: Uint8Array
  readonly sealers: readonly NodeId[]
}

/** Positions in the genesis mark (protocol/blocks §6). */
const SEALERS = 1
const CONSENSUS = 2
/** The mark of rPBFT ends with the number of working sealers, the length of an epoch, and from 2.6 on a time limit. */
const PARTS_WITH_TIMEOUT = 10

/**
 * The start of a light client, from the header of a block that the application trusts. Throws `LIGHT_INVALID_TRUST`
 * for blocks that name no sealers. A later block than 0 does not show the consensus: see {@link requireSignedBlocks}.
 */
export function trustedBlock(header: BlockHeader, suite: CryptoSuite): TrustedBlock {
  const { number } = header
  const sealers = number === 0 ? sealersOfGenesis(header) : header.sealerList
  if (sealers.length === 0) throw new InvalidTrustError(number, 'it names no sealers')
  return { number, hash: hashHeader(header, suite), sealers: [...sealers] }
}

/** Throws `LIGHT_INVALID_TRUST` for the genesis block of a group that no light client can follow. */
export function requireSignedBlocks(genesis: BlockHeader): void {
  if (markOf(genesis)[CONSENSUS]?.toLowerCase() !== 'raft') return
  throw new InvalidTrustError(genesis.number, 'Raft does not sign blocks')
}

function markOf({ extraData }: BlockHeader): readonly string[] {
  return fromUtf8(extraData[0] ?? new Uint8Array()).split('-')
}

function sealersOfGenesis(genesis: BlockHeader): readonly NodeId[] {
  requireSignedBlocks(genesis)
  const { number } = genesis
  const parts = markOf(genesis)
  const sealers = (parts[SEALERS] ?? '').split(',').filter((id) => /^[0-9a-f]{128}$/.test(id))
  if (parts[CONSENSUS]?.toLowerCase() === 'rpbft') {
    const working = Number(parts.at(parts.length === PARTS_WITH_TIMEOUT ? -3 : -2))
    // The first committee is a selection, which the next block lists.
    if (!(working >= sealers.length)) {
      throw new InvalidTrustError(number, 'not all sealers work in the first epoch; trust block 1')
    }
  }
  return sortNodeIds(sealers)
}
