import { toHex } from '@bcos-ts/common'
import type { Address, NodeId } from '@bcos-ts/protocol'
import * as fc from 'fast-check'

/** Bytes with an exact length. */
export function anyBytes(length: number): fc.Arbitrary<Uint8Array> {
  return fc.uint8Array({ minLength: length, maxLength: length })
}

/** A number below `2 ** bits`, often at the limits. */
export function anyUint(bits: number): fc.Arbitrary<bigint> {
  return fc.bigInt({ min: 0n, max: 2n ** BigInt(bits) - 1n })
}

/** 32 bytes. */
export function anyHash(): fc.Arbitrary<Uint8Array> {
  return anyBytes(32)
}

/** 40 lowercase hexadecimal digits, without `0x`. */
export function anyAddress(): fc.Arbitrary<Address> {
  return anyBytes(20).map(toHex)
}

/** 128 hexadecimal digits, which need not be a point of a curve. */
export function anyNodeId(): fc.Arbitrary<NodeId> {
  return anyBytes(64).map(toHex)
}
