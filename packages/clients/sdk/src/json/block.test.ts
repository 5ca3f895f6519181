import { toHex } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { type BlockHeader, hashHeader } from '@bcos-ts/protocol'
import { expect, it } from 'vitest'
import { chainHeaderOf } from '../verify/rebuild.ts'
import { readBlock, readFullBlock, readHeader } from './block.ts'

const ROOT = new Uint8Array(32).fill(7)
const HEADER: BlockHeader = {
  parentHash: ROOT,
  stateRoot: ROOT,
  transactionsRoot: ROOT,
  receiptsRoot: ROOT,
  dbHash: ROOT,
  logBloom: new Uint8Array(256),
  number: 5,
  gasLimit: 0n,
  gasUsed: 0n,
  timestamp: 9n,
  extraData: [],
  sealer: 2n ** 256n - 1n,
  sealerList: ['ab'.repeat(64)],
}
const ROOTS = ['parentHash', 'stateRoot', 'transactionsRoot', 'receiptsRoot', 'dbHash']
const ANSWER = {
  ...Object.fromEntries(ROOTS.map((name) => [name, `0x${toHex(ROOT)}`])),
  hash: `0x${toHex(hashHeader(HEADER, standardSuite))}`,
  logsBloom: `0x${toHex(HEADER.logBloom)}`,
  number: '0x5',
  gasLimit: '0x0',
  gasUsed: '0x0',
  timestamp: '0x9',
  extraData: [],
  sealer: `0x${'f'.repeat(64)}`,
  sealerList: HEADER.sealerList,
  transactions: [],
}

it.each([readHeader, readBlock, readFullBlock])(
  'a header that names no leader is read, and its hash can be verified (%#)',
  (read) => {
    const view = read('getBlockByNumber', ANSWER)
    expect(view.sealer).toBe(-1)
    expect(`0x${toHex(hashHeader(chainHeaderOf(view), standardSuite))}`).toBe(view.hash)
  },
)

it('refuses any other index that a number cannot hold', () => {
  const sealer = `0x${'f'.repeat(63)}e`
  expect(() => readHeader('getBlockByNumber', { ...ANSWER, sealer })).toThrow(
    expect.objectContaining({ code: 'SDK_INVALID_ANSWER' }),
  )
})
