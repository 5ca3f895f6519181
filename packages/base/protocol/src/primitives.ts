/**
 * Representations of addresses, node ids and hashes.
 * @module
 */

/** An account or contract: 40 lower-case hex digits without `0x`, as in table names. */
export type Address = string

/** A node: its public key X || Y as 128 lower-case hex digits without `0x`. */
export type NodeId = string

/** A hash as map key: 64 lower-case hex digits without `0x`. */
export type HashText = string

/** Forty zeros, without `0x` like every {@link Address}. */
export const ZERO_ADDRESS: Address = '0'.repeat(40)

/** 32 zero bytes. The array is shared: do not write to it. */
export const ZERO_HASH: Uint8Array = new Uint8Array(32)

/** Order of node ids, which determines the indices of sealers (protocol/pbft §1). */
export function sortNodeIds(ids: readonly NodeId[]): NodeId[] {
  return [...ids].toSorted()
}
