import { equalBytes } from '@bcos-ts/common'
import type { HashEngine } from '../hash.ts'
import { hashOneByOne } from '../many.ts'
import { loadAddon } from './x64-ecdsa.ts'

/** More messages than lanes, with lengths around the block of 136 bytes. */
const TESTED_LENGTHS = Uint32Array.of(0, 1, 135, 136, 137, 64, 300, 272, 271, 32, 5)

/**
 * Adds batches with eight messages at once to a tested engine. Returns that engine where the processor has no AVX-512
 * IFMA, or where the results differ.
 */
export function withWideBatches(single: HashEngine): HashEngine {
  const hashWide = loadAddon()?.hashWide
  if (hashWide === undefined) return single
  const hashMany = (messages: Uint8Array, lengths: Uint32Array): Uint8Array => {
    const digests = new Uint8Array(32 * lengths.length)
    hashWide(messages, lengths, digests)
    return digests
  }
  const total = TESTED_LENGTHS.reduce((sum, length) => sum + length)
  const messages = Uint8Array.from({ length: total }, (_, i) => i % 251)
  const expected = hashOneByOne(single, messages, TESTED_LENGTHS)
  if (!equalBytes(hashMany(messages, TESTED_LENGTHS), expected)) return single
  return { ...single, hashMany }
}
