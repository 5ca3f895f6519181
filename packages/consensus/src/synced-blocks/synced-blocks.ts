/**
 * Checks synchronised blocks. Depends on the chain and not on the engine, so that synchronisation can be created before
 * the engine.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import type { Block, ConsensusType, HashText, NodeId } from '@bcos-ts/protocol/internal'
import type {
  BlockStore,
  CryptoSuite,
  P2pMessage,
  SyncedBlockCheck,
  SyncedBlockEvidence,
  SyncedBlockVerdict,
} from '@bcos-ts/protocol/ports'
import { committeeOf } from '../committee.ts'
import type { ChainSource } from '../driver/chain-view.ts'
import { provesCommit } from '../pbft/commit-proof.ts'
import { BcosTsPeers } from './bcos-ts-peers.ts'
import { checkSyncedBlock, refusesSyncedHeader, syncedBlockTerms } from './check-synced-block.ts'
import { CheckedSignatures } from './checked-signatures.ts'

/** The chain whose settings decide whether a downloaded block was agreed. */
export interface SyncedBlocksInit extends ChainSource {
  readonly chain: ChainSource['chain'] & Pick<BlockStore, 'commitProof'>
  readonly suite: CryptoSuite
}

/** The check of synchronised blocks. The engine reports messages to it, to detect peers of this implementation. */
export interface SyncedBlocks extends SyncedBlockCheck {
  noteMessage(message: P2pMessage, from: NodeId, index: number): void
  /** Whether this commit proof shows that the last block of the chain was committed. */
  provesHead?(proof: Uint8Array): boolean
}

/** Creates the check of synchronised blocks. Pass the same instance to the synchronisation and to the engine of a group. */
export function createSyncedBlocks(type: ConsensusType, init: SyncedBlocksInit): SyncedBlocks {
  return type === 'raft' ? new UnsignedBlocks(init) : new SignedBlocks(init)
}

/** Checks blocks of PBFT and rPBFT, which contain signatures of a quorum. */
class SignedBlocks implements SyncedBlocks {
  readonly #init: SyncedBlocksInit
  readonly #signatures: CheckedSignatures
  readonly #peers = new BcosTsPeers()

  constructor(init: SyncedBlocksInit) {
    this.#init = init
    this.#signatures = new CheckedSignatures(init.suite)
  }

  checkSyncedBlock(
    block: Block,
    hash: Uint8Array,
    evidence: SyncedBlockEvidence,
  ): SyncedBlockVerdict {
    const { chain, self } = this.#init
    const terms = syncedBlockTerms({ chain, self, suite: this.#signatures })
    const verdict = checkSyncedBlock(block, hash, terms, evidence)
    const { proof } = evidence
    if (verdict.refusal !== undefined || proof === undefined) return verdict
    const place = { height: block.header.number, hash: toHex(hash) }
    return provesCommit(proof, place, terms) ? { ...verdict, proof } : verdict
  }

  commitProof(hash: HashText): Uint8Array | undefined {
    const { chain } = this.#init
    return toHex(chain.headHash()) === hash ? chain.commitProof() : undefined
  }

  provesHead(proof: Uint8Array): boolean {
    const { chain, self, suite } = this.#init
    const { number: height, sealerList: workingSealers } = chain.head()
    const place = { height, hash: toHex(chain.headHash()) }
    // The block may have changed the sealers. Its header lists all former ones in PBFT, and the working ones in rPBFT.
    return [workingSealers, chain.membership().sealers].some((sealers) => {
      const committee = committeeOf({ sealers, workingSealers }, self)
      const isWhole = height > 0 && committee.working.length === workingSealers.length
      return isWhole && provesCommit(proof, place, { committee, suite })
    })
  }

  isBcosTsPeer(nodeId: NodeId): boolean {
    return this.#peers.has(nodeId)
  }

  noteMessage(message: P2pMessage, from: NodeId, index: number): void {
    this.#peers.note(message, from, index)
  }
}

/** Checks blocks of Raft, which contain no signatures. A node serves only blocks that it has committed (protocol/raft §3). */
class UnsignedBlocks implements SyncedBlocks {
  readonly #init: SyncedBlocksInit

  constructor(init: SyncedBlocksInit) {
    this.#init = init
  }

  checkSyncedBlock(block: Block, hash: Uint8Array): SyncedBlockVerdict {
    const refusal = refusesSyncedHeader(block, hash, syncedBlockTerms(this.#init))
    return refusal === undefined ? { signatures: [], isDecided: true } : { refusal }
  }

  commitProof(): undefined {
    return undefined
  }

  isBcosTsPeer(): boolean {
    return false
  }

  noteMessage(): void {
    // Raft groups use only the packets of 2.x.
  }
}
