import { to0x } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { expect, it } from 'vitest'
import { Client } from '../client/client.ts'
import { formatAmount, parseAmount } from './amounts.ts'
import { tokenDetails } from './token.ts'

it('writes and reads amounts without rounding', () => {
  expect([formatAmount(1_500_000n, 6), formatAmount('-5', 2), formatAmount(70n, 0)]).toEqual([
    '1.5',
    '-0.05',
    '70',
  ])
  expect([parseAmount('1,000.5', 2), parseAmount('0.001', 2, 'up'), parseAmount('1,5', 2)]).toEqual(
    [100_050n, 1n, undefined],
  )
})

it('reads full-width digits and wide blanks, and no raised digits', () => {
  expect(['１，０００.５', '1\u202F000', '10²'].map((text) => parseAmount(text, 1))).toEqual([
    10_005n,
    10_000n,
    undefined,
  ])
})

it('reads a token from a C++ node, which answers a call from the zero address with nothing', async () => {
  const decimals = to0x(selectorOf('decimals()', standardSuite))
  const request = async (_: string, [, call]: readonly unknown[]): Promise<unknown> => {
    const text = JSON.stringify(call)
    const value = text.includes(decimals)
      ? encodeAbi(['uint8'], [2n])
      : encodeAbi(['string'], ['T\u202EK'])
    const output = text.includes(`"from":"0x${'0'.repeat(40)}"`) ? '0x' : to0x(value)
    return { status: '0x0', currentBlockNumber: '0x1', output }
  }
  const client = new Client({ transport: { request, close: async () => {} }, suite: standardSuite })
  expect(await tokenDetails(client, 'a'.repeat(40))).toEqual({
    name: 'TK',
    symbol: 'TK',
    decimals: 2,
  })
})
