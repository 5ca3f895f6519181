/**
 * Interfaces that the host program implements so that a node can join from a snapshot, and offer snapshots to others.
 * @module
 */
import type { HashText } from '@bcos-ts/protocol'
import type { SnapshotPoint } from '../packet.ts'

/** An encoded block that a joining node keeps until its snapshot is complete. */
export interface StoredBlock {
  readonly hash: HashText
  readonly bytes: Uint8Array
}

/** Stores the downloaded parts of a snapshot, so that they survive a restart. */
export interface SnapshotDraft {
  start(): Promise<void>
  stop(): Promise<void>
  blocks(): AsyncIterable<StoredBlock>
  addBlocks(blocks: readonly StoredBlock[]): Promise<void>
  block(hash: HashText): Uint8Array | undefined
  hasPiece(hash: HashText): boolean
  /** Stores a compressed piece. Throws `SYNC_FALSE_SNAPSHOT` if its content does not have the SHA-256 `hash`. */
  addPiece(hash: HashText, bytes: Uint8Array): Promise<void>
  /** The content of a snapshot piece that has been downloaded and stored. */
  piece(hash: HashText): Uint8Array
  /**
   * Creates the database and replaces the empty one with it. The group restarts. Throws `SYNC_FALSE_SNAPSHOT` when the
   * state does not fit the blocks.
   */
  install(target: SnapshotPoint, pieces: readonly HashText[]): Promise<void>
  /** Removes all downloaded parts. */
  discard(): Promise<void>
}

/** The snapshots that this node offers to new members. */
export interface SnapshotSource {
  start(): void | Promise<void>
  stop(): void | Promise<void>
  points(): readonly SnapshotPoint[]
  /** The compressed piece with this SHA-256, or the list of pieces. */
  piece(hash: HashText): Promise<Uint8Array | undefined>
}
