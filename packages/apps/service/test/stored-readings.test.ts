/** The readings and running sums that 0.3.0 has stored keep opening. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { nameOfListed } from '@bcos-ts/privacy/internal'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { Readings } from '@bcos-ts/shell/internal/sealed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { openSum } from '../src/statements/sealed-sums.ts'

const SUM_KEY = 'sealedSums/1/0x01/cny/0000000000000007'
const PAYMENT = {
  blockNumber: 7,
  time: 1_800_000_000_000,
  transactionHash: '0xaa',
  logIndex: 0,
  from: '0x01',
  to: '0x02',
  encryptedAmount: '0x03cc',
  sender: '0x01',
  asset: 'cny',
} as IndexedTransfer

describe.each(['standard', 'guomi'] as const)('with the suite %s', (suite) => {
  function setUp() {
    const folder = mkdtempSync(join(tmpdir(), 'readings-'))
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
    cpSync(join(import.meta.dirname, 'fixtures', `readings-${suite}`), folder, { recursive: true })
    return { folder, open: () => new Readings(folder, suite, 1, [new Uint8Array(32).fill(1)]) }
  }

  it('opens a payment only for the answer from which it was read', () => {
    const readings = setUp().open()
    const find = (change = {}) =>
      readings.find(7, `payment ${nameOfListed({ ...PAYMENT, ...change })}`)
    expect(find()).toBe('{"units":"00000000000000002500","reference":"订单 17","isComplete":true}')
    for (const name of Object.keys(PAYMENT)) expect(find({ [name]: 9 })).toBeUndefined()
  })

  it('opens a running sum until the readings are deleted', () => {
    const { folder, open } = setUp()
    const entry = readFileSync(join(folder, 'sealed-sum'), 'utf8')
    expect(openSum(open(), SUM_KEY, entry)).toEqual({
      hash: `0x${'ab'.repeat(32)}`,
      count: 16,
      sum: 2500n,
    })
    rmSync(folder, { recursive: true })
    expect(openSum(open(), SUM_KEY, entry)).toBeUndefined()
  })
})
