/**
 * Changes bytes as a cheater would: one field at a time, at any depth of their RLP.
 * @module
 */
import { bytesToBigInt, concatBytes, isBcosError } from '@bcos-ts/common'
import { oneOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import {
  decodeSequence,
  encodeBytes,
  encodeInteger,
  encodeList,
  type RlpList,
} from '@bcos-ts/protocol/internal'
import type { Prng } from '@bcos-ts/testing/simulator'

/** A signature that covers too few bits of a number misses one of these. */
const STEPS = [1n, 1n << 8n, 1n << 16n, 1n << 31n, 1n << 32n, 1n << 40n, 1n << 47n, 1n << 64n]

/** The result of `read`, or `undefined` after a typed error. */
export function unlessRefused<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (isBcosError(error)) return undefined
    throw error
  }
}

export function alter(bytes: Uint8Array, prng: Prng): Uint8Array {
  const items = prng.chance(0.97) ? unlessRefused(() => decodeSequence(bytes, 16)) : undefined
  if (items !== undefined && items.length > 0) return concatBytes(...alterItems(items, prng))
  const at = prng.below(bytes.length + 1)
  if (at === bytes.length) return concatBytes(bytes, prng.bytes(1))
  return prng.chance(0.1)
    ? bytes.subarray(0, at)
    : bytes.with(at, bytes[at]! ^ (1 << prng.below(8)))
}

function alterItems(list: RlpList, prng: Prng): Uint8Array[] {
  const items = list.items.map((_, i) => list.raw(i))
  if (items.length === 0) return [encodeInteger(prng.below(4))]
  const at = prng.below(items.length)
  if (prng.chance(0.05)) return items.toSpliced(at, 1)
  if (prng.chance(0.05)) return items.toSpliced(at + 1, 0, oneOf(prng, items))
  if (prng.chance(0.05))
    return items.with(at, oneOf(prng, [...items, encodeList([]), encodeInteger(0)]))
  if (list.isList(at)) {
    const inner = unlessRefused(() => list.list(at))
    return items.with(at, encodeList(inner ? alterItems(inner, prng) : []))
  }
  const content = list.bytes(at)
  if (content.length > 8) return items.with(at, encodeBytes(alter(content, prng)))
  const number = prng.chance(0.2)
    ? BigInt(prng.below(20))
    : bytesToBigInt(content) + oneOf(prng, STEPS)
  return items.with(at, encodeInteger(number))
}
