import { concatBytes } from '@bcos-ts/common'
import { keccak_256 } from '@noble/hashes/sha3.js'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { HashFunction } from '../src/hash.ts'
import { loadAddon, type NativeHash } from '../src/node/x64-ecdsa.ts'
import { withNativeHash } from '../src/node/x64-hashes.ts'
import { sm3 } from '../src/sm3.ts'
import { WITHOUT_ADX } from './processor.ts'
import { describeWide } from './wide-builds.ts'

function testHash(native: () => NativeHash, reference: HashFunction): void {
  function expectDigests(messages: readonly Uint8Array[]): void {
    const digests = new Uint8Array(32 * messages.length)
    const lengths = Uint32Array.from(messages, ({ length }) => length)
    native()(concatBytes(...messages), lengths, digests)
    expect(digests).toEqual(concatBytes(...messages.map((message) => reference(message))))
  }

  it('hashes every length up to three blocks, together and alone', () => {
    const bytes = Uint8Array.from({ length: 3 * 136 + 2 }, (_, i) => i * i + 1)
    const messages = Array.from(bytes, (_, length) => bytes.subarray(0, length))
    expectDigests(messages)
    for (const message of messages) expectDigests([message])
  })

  it('hashes any number of messages of mixed lengths', async () => {
    const message = fc.uint8Array({ maxLength: 700, size: 'max' })
    const batch = fc.array(fc.oneof(message, fc.uint8Array()), { maxLength: 26, size: 'max' })
    await fc.assert(fc.property(batch, expectDigests), { seed: 256, numRuns: 60 })
    expectDigests([])
    expectDigests([new Uint8Array(0)])
  })

  it('stays inside its buffers', () => {
    const message = Uint8Array.of(1, 2, 3)
    const digests = new Uint8Array(96)
    const empty = reference(new Uint8Array(0))
    native()(message, Uint32Array.of(0xffff_ffff, 5, 5), digests)
    expect(digests).toEqual(concatBytes(reference(message), empty, empty))
    expect(() => native()(message, Uint32Array.of(1, 1, 1, 0), digests)).toThrow(RangeError)
  })

  it('is used only when it agrees with the engine for short messages', () => {
    expect(withNativeHash({ engine: 'reference', hash: reference }, native())).toBeDefined()
    const other = { engine: 'other', hash: () => new Uint8Array(32) }
    expect(withNativeHash(other, native())).toBeUndefined()
  })
}

describeWide('keccak256 in eight lanes', (addon) => testHash(() => addon().hashWide!, keccak_256))

describe.skipIf(WITHOUT_ADX)(
  `with AVX2${WITHOUT_ADX}`,
  { tags: WITHOUT_ADX ? ['system', 'processor'] : 'system' },
  () => {
    describe('keccak256', () => {
      testHash(() => loadAddon()!.keccak256!, keccak_256)
    })
    describe('SM3', () => {
      testHash(() => loadAddon()!.sm3!, sm3)
    })
  },
)
