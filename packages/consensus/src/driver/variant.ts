/**
 * What a variant of PBFT, such as rPBFT, can add to the driver or replace in it.
 * @module
 */
import type { Block, NodeId, Transaction } from '@bcos-ts/protocol'
import type { P2pMessage } from '@bcos-ts/protocol/ports'
import type { Committee } from '../committee.ts'
import type { Envelope, SignedBody } from '../pbft/messages.ts'
import type { PbftState } from '../pbft/state.ts'

/** A valid packet from a peer, with the data needed to forward it. */
export interface Passage {
  readonly envelope: Envelope
  readonly packetType: number
  readonly body: SignedBody
  readonly from: NodeId
  readonly owner: NodeId
}

/** Sends packets to the other sealers. */
export interface Spreading {
  readonly protocolId: number
  /** Whether proposals arrive through other nodes, so that a forwarded proposal is valid even when its author is connected. */
  readonly isRelayed: boolean
  send(to: NodeId, packetType: number, payload: Uint8Array): void
  /** Sends to one sealer over a direct connection only. */
  sendPacket(to: NodeId, packetId: number, data: Uint8Array, packetType?: number): void
  /** Sends to all working sealers. */
  broadcast(
    committee: Committee,
    packetType: number,
    packet: Pick<Envelope, 'packetId' | 'data' | 'isEmptyBlock'>,
  ): void
  /** Forwards a valid message of a peer. */
  passOn(passage: Passage, committee: Committee, height: number): void
  /** Receives a message of a working sealer whose type PBFT does not have. `now` returns the current state. */
  hear(message: P2pMessage, from: NodeId, now: () => PbftState | undefined): void
  stop(): void
}

/** A committee that the transactions of its leaders change. */
export interface CommitteeRotation {
  /** Whether the next block must start with a rotation. */
  isDue(): boolean
  /** Whether the last block changed the committee. */
  isCommitteeNew(): boolean
  /** The rotation transaction that this node adds at the start of its block when it leads. */
  transaction(): Transaction
  /** Whether this is a rotation that a sealer has signed. */
  isOfSealer?(transaction: Transaction): boolean
  /** Reason to refuse a vote for an executed block, or `undefined`. */
  refuses(block: Block, proposer: NodeId): string | undefined
}

export interface PbftVariant {
  readonly type: 'rpbft'
  readonly rotation: CommitteeRotation
  readonly spreading: (plain: Spreading, isBcosTsPeer: (nodeId: NodeId) => boolean) => Spreading
}
