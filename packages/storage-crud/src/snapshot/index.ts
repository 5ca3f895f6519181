/**
 * The state of a group in pieces that are equal on all of its nodes, so that a new node can check them.
 *
 * @example
 * ```ts
 * import { snapshotPieces } from '@bcos-ts/storage-crud/snapshot'
 *
 * for await (const piece of snapshotPieces(storage.scan())) hashes.push(sha256(piece))
 * ```
 * @module
 */
export { rowsOfPiece, snapshotPieces } from './pieces.ts'
