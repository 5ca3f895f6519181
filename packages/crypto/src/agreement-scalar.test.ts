import { bigIntToBytes } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { agreementScalar } from './agreement-scalar.ts'
import { SM2_ORDER } from './sm2.ts'

const edges = [0n, 1n, 2n, SM2_ORDER >> 1n, 2n ** 255n, SM2_ORDER - 2n, SM2_ORDER - 1n]
const secret = fc.oneof(fc.constantFrom(...edges), fc.bigInt(0n, SM2_ORDER - 1n))
const factor = fc.oneof(fc.bigInt(0n, 3n), fc.bigInt(2n ** 127n, 2n ** 128n - 1n))
const bytesOf = (value: bigint): Uint8Array => bigIntToBytes(value, 32)

it('computes the scalar of the key agreement like bigints', async () => {
  const property = fc.property(secret, secret, factor, (key, ephemeral, times) => {
    const expected = (key + times * ephemeral) % SM2_ORDER
    expect(agreementScalar(bytesOf(key), bytesOf(ephemeral), times)).toEqual(
      expected === 0n ? undefined : bytesOf(expected),
    )
  })
  await fc.assert(property, { seed: 2, numRuns: 300, examples: [[1n, SM2_ORDER - 1n, 1n]] })
})
