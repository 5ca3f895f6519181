import { standardSuite as suite } from '@bcos-ts/crypto'
import { expect, it } from 'vitest'
import { encodeReceipt } from '../src/codec/receipt.ts'
import { merkleRoot } from '../src/merkle.ts'
import type { Receipt } from '../src/receipt.ts'
import { receiptsRoot } from '../src/roots.ts'

/** Receipts of different seeds differ in every field. Their gas is equal when it is rounded to a number. */
const receiptOf = (seed: number): Receipt => ({
  stateRoot: new Uint8Array(32).fill(seed),
  gasUsed: 2n ** 70n + BigInt(seed),
  contractAddress: String(seed).repeat(40),
  logBloom: new Uint8Array(256).fill(seed),
  status: seed,
  output: Uint8Array.of(seed),
  remainGas: BigInt(seed),
  logs: seed === 0 ? [] : [{ address: '1'.repeat(40), topics: [], data: new Uint8Array(0) }],
})

it.each(Object.entries(receiptOf(1)))('hashes receipts that differ only in %s', (field, value) => {
  const first = receiptOf(0)
  const other = { ...first, [field]: value }
  const receipts = [first, first, other, other, first]
  const hashes = receipts.map((receipt) => suite.hash(encodeReceipt(receipt)))
  expect(receiptsRoot(receipts, suite)).toEqual(merkleRoot(hashes, suite))
})
