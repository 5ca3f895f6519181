import { readFileSync } from 'node:fs'
import { bytesToBigInt, to0x, utf8 } from '@bcos-ts/common'
import { guomiSuite } from '@bcos-ts/crypto'
import { SM2_ORDER, Sm2Point } from '@bcos-ts/crypto/internal/sm2'
import { compileContract } from '@bcos-ts/solidity'
import { describe, expect, it } from 'vitest'
import { contractSources } from '../src/index.ts'
import { OtherChain } from './other-evm.ts'

const main = 'NationalProbe.sol'
const sources = new Map([
  [main, readFileSync(new URL(main, import.meta.url), 'utf8')],
  ['NativeCrypto.sol', (await contractSources()).get('NativeCrypto.sol') ?? ''],
])
const { call } = await new OtherChain().deploy(compileContract({ sources, main }))

const wordOf = (bytes: Uint8Array, at: number) => bytesToBigInt(bytes.subarray(at, at + 32))

it.each([0, 1, 55, 56, 63, 64, 65, 119, 120, 300])(
  'SM3 in Solidity hashes %i bytes',
  async (length) => {
    const data = Uint8Array.from({ length }, (_, index) => 255 - 7 * index)
    expect(await call('hash', data)).toEqual([to0x(guomiSuite.hash(data))])
  },
)

describe('SM2 in Solidity', () => {
  const message = guomiSuite.hash(utf8('message'))
  const keys = guomiSuite.keyPair(guomiSuite.hash(utf8('key')))
  const signature = guomiSuite.sign(message, keys)
  const [r, s] = [wordOf(signature, 0), wordOf(signature, 32)]
  const [x, y] = [wordOf(keys.publicKey, 0), wordOf(keys.publicKey, 32)]
  const G = Sm2Point.BASE

  it('accepts a signature', async () => {
    expect(await call('verify', message, x, y, r, s)).toEqual([true])
  })

  it.each([
    ['another message', [new Uint8Array(32), x, y, r, s]],
    ['another key', [message, G.x, G.y, r, s]],
    ['a key beside the curve', [message, x, y + 1n, r, s]],
    ['a key of zeros', [message, 0, 0, r, s]],
    ['another r', [message, x, y, r + 1n, s]],
    ['another s', [message, x, y, r, SM2_ORDER - s]],
    ['r = 0', [message, x, y, 0, s]],
    ['s = 0', [message, x, y, r, 0]],
    ['s = n', [message, x, y, r, SM2_ORDER]],
    ['r + s = n', [message, x, y, r, SM2_ORDER - r]],
  ])('refuses %s', async (_, args) => {
    expect(await call('verify', ...args)).toEqual([false])
  })

  it('adds equal and opposite points', async () => {
    expect(await call('sumHasX', 5, 4, G.x, G.y, G.multiply(9n).x)).toEqual([true])
    expect(await call('sumHasX', 7, 4, G.x, G.negate().y, G.multiply(3n).x)).toEqual([true])
    expect(await call('sumHasX', 4, 4, G.x, G.negate().y, 0)).toEqual([false])
  })
})
