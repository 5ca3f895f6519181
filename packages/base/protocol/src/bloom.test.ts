import { bytesToBigInt, fromHex, toHex } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { expect, it } from 'vitest'
import { logBloom } from './bloom.ts'

it('has three bits for each address and topic, whichever came before, in either suite', () => {
  for (let round = 0; round < 200; round++) {
    const dice = standardSuite.hash(Uint8Array.of(round))
    const suite = dice[0]! % 2 === 0 ? standardSuite : guomiSuite
    const address = toHex(new Uint8Array(20).fill(dice[1]! % 2))
    // Similar ones, which often repeat.
    const topics = [2, 4].map((at) => new Uint8Array(32).with(dice[at]! % 32, dice[at + 1]! % 2))
    let expected = 0n
    for (const hash of [fromHex(address), ...topics].map((one) => suite.hash(one))) {
      for (const at of [0, 2, 4]) expected |= 1n << (bytesToBigInt(hash, at, at + 2) % 2048n)
    }
    const bloom = logBloom([{ address, topics, data: dice }], suite)
    expect(BigInt(`0x${toHex(bloom)}`)).toBe(expected)
  }
})
