/**
 * Binds the parts of a vote to each other.
 *
 * In the wire format of 2.x, one signature covers the block hash and the other covers height, view, index and
 * timestamp. Neither covers the message kind, and nothing connects the two (protocol/pbft §13, W8), so parts of different
 * votes can be combined. The timestamp is a 256-bit number that no receiver reads. This implementation writes
 * milliseconds into its low 64 bits and a digest of the vote's meaning into the high 192 bits, so the second signature
 * covers everything. C++ nodes accept such timestamps. Their own are below 2^64 and are used unchanged.
 * @module
 */
import { bytesToBigInt, concatBytes, fromHex, toHex, utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { HashText } from '../primitives.ts'

const BINDING_BYTES = 24
const CLOCK_BITS = 64n

/** 48 hex digits. Two votes with equal bindings have the same meaning. */
export type VoteBinding = string

/** The binding of a message with this meaning, about these hashes. */
export function bindingFor(
  meaning: string,
  hashes: readonly HashText[],
  suite: Pick<CryptoSuite, 'hash'>,
): VoteBinding {
  const digest = suite.hash(concatBytes(utf8(`bcos-ts/pbft/${meaning}`), ...hashes.map(fromHex)))
  return toHex(digest.subarray(0, BINDING_BYTES))
}

/** The binding of a vote of this kind for this proposal, with the hash after its execution. */
export function voteBinding(
  kind: 'sign' | 'commit',
  hashes: { readonly proposal: HashText; readonly executed: HashText },
  suite: Pick<CryptoSuite, 'hash'>,
): VoteBinding {
  return bindingFor(kind, [hashes.proposal, hashes.executed], suite)
}

/** The timestamp to sign. Without a binding it is the plain clock, as in C++ nodes. */
export function boundTimestamp(nowMs: number, bondOrNone: VoteBinding | undefined): bigint {
  const clock = BigInt(Math.floor(nowMs))
  if (bondOrNone === undefined) return clock
  return (bytesToBigInt(fromHex(bondOrNone)) << CLOCK_BITS) | clock
}

/** The binding in a timestamp; `undefined` for a plain one. */
export function bindingOf(timestamp: bigint): VoteBinding | undefined {
  const high = timestamp >> CLOCK_BITS
  return high === 0n ? undefined : high.toString(16).padStart(2 * BINDING_BYTES, '0')
}
