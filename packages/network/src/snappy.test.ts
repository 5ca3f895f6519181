import { createHash } from 'node:crypto'
import { concatBytes, equalBytes, fromHex, isBcosError } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { compress, uncompress } from 'snappyjs'
import { describe, expect, it } from 'vitest'
import { snappyCompress, snappyUncompress } from './snappy.ts'

const LIMIT = 1 << 20

describe('snappy blocks', () => {
  it('come back whole, repetitive or not', async () => {
    const words = fc.array(fc.constantFrom('abcd', 'efghijkl', 'zz', '0123456789'), {
      maxLength: 600,
      size: 'max',
    })
    const text = words.map((parts) => new TextEncoder().encode(parts.join('')))
    await fc.assert(
      fc.property(fc.oneof(text, fc.uint8Array({ maxLength: 3000, size: 'max' })), (bytes) => {
        expect(equalBytes(snappyUncompress(snappyCompress(bytes), LIMIT), bytes)).toBe(true)
      }),
    )
  })

  it('are read by the library, and read those of the library, with literals and distances of all sizes', async () => {
    const noise = createHash('shake128', { outputLength: 70_000 }).digest()
    const length = fc.oneof(
      fc.nat(70),
      fc.nat(300),
      fc.constantFrom(256, 257, 2048, 65_535, 65_536, 65_537),
    )
    const part = fc
      .tuple(length, fc.nat(6))
      .map(([bytes, period]) =>
        period === 0 ? noise.subarray(0, bytes) : new Uint8Array(bytes).map((_, i) => i % period),
      )
    await fc.assert(
      fc.property(fc.array(part, { minLength: 1 }), (parts) => {
        const bytes = concatBytes(...parts)
        expect(equalBytes(uncompress(snappyCompress(bytes)), bytes)).toBe(true)
        expect(equalBytes(snappyUncompress(snappyCompress(bytes), LIMIT), bytes)).toBe(true)
        expect(equalBytes(snappyUncompress(compress(bytes), LIMIT), bytes)).toBe(true)
      }),
      { seed: 1, numRuns: 60 },
    )
  })

  it('read every kind of element', () => {
    // A literal of four bytes, then copies with one, two and four bytes of offset, all four bytes back.
    const block = fromHex('140c616263640d041204000f04000000')
    expect(new TextDecoder().decode(snappyUncompress(block, LIMIT))).toBe('abcd'.repeat(5))
  })

  it('agree with the library on whatever the library reads to its end', async () => {
    const compressed = fc.uint8Array({ minLength: 1, maxLength: 300, size: 'max' })
    await fc.assert(
      fc.property(compressed, fc.nat(400), fc.nat(255), (bytes, at, value) => {
        const block = snappyCompress(bytes)
        block[at % block.length] = value
        const own = attempt(() => snappyUncompress(block, LIMIT))
        // The library hangs on literals of negative length and reads on behind the announced end.
        return own === undefined || equalBytes(own, uncompress(block))
      }),
      { numRuns: 2000 },
    )
  })

  it('refuse a literal of negative length, with which the library never ends', () => {
    expect(attempt(() => snappyUncompress(fromHex('0afcf7ffffff000000000000'), LIMIT))).toBe(
      undefined,
    )
  })
})

function attempt(read: () => Uint8Array): Uint8Array | undefined {
  try {
    return read()
  } catch (error) {
    if (!isBcosError(error, 'NETWORK_INVALID_FRAME')) throw error
    return undefined
  }
}
