import { concatBytes } from '@bcos-ts/common'
import { keccak_256 } from '@noble/hashes/sha3.js'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { withWideBatches } from '../src/node/x64-keccak256.ts'
import { portableKeccak256 } from '../src/standard.ts'
import { WITHOUT_IFMA } from './processor.ts'
import { describeWide } from './wide-builds.ts'

describeWide('keccak256 in eight lanes', (addon) => {
  function expectDigests(messages: readonly Uint8Array[]): void {
    const digests = new Uint8Array(32 * messages.length)
    const lengths = Uint32Array.from(messages, ({ length }) => length)
    addon().hashWide!(concatBytes(...messages), lengths, digests)
    expect(digests).toEqual(concatBytes(...messages.map((message) => keccak_256(message))))
  }

  it('hashes every length up to three blocks', () => {
    const bytes = Uint8Array.from({ length: 3 * 136 + 2 }, (_, i) => i * i + 1)
    expectDigests(Array.from(bytes, (_, length) => bytes.subarray(0, length)))
  })

  it('hashes any number of messages of mixed lengths', () => {
    const message = fc.uint8Array({ maxLength: 700, size: 'max' })
    const batch = fc.array(fc.oneof(message, fc.uint8Array()), { maxLength: 26, size: 'max' })
    fc.assert(fc.property(batch, expectDigests), { seed: 256, numRuns: 60 })
    expectDigests([])
    expectDigests([new Uint8Array(0)])
  })

  it('stays inside its buffers', () => {
    const message = Uint8Array.of(1, 2, 3)
    const digests = new Uint8Array(64)
    addon().hashWide!(message, Uint32Array.of(0xffff_ffff, 5), digests)
    expect(digests).toEqual(concatBytes(keccak_256(message), keccak_256(new Uint8Array(0))))
    expect(() => addon().hashWide!(message, Uint32Array.of(1, 1, 1), digests)).toThrow(RangeError)
  })
})

it.skipIf(WITHOUT_IFMA)(
  `keccak256 in eight lanes is used only when it agrees with the single engine${WITHOUT_IFMA}`,
  { tags: 'processor' },
  () => {
    expect(withWideBatches(portableKeccak256).hashMany).toBeDefined()
    const other = { engine: 'other', hash: () => new Uint8Array(32) }
    expect(withWideBatches(other)).toBe(other)
  },
)
