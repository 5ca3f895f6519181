import { ZERO_HASH } from '@bcos-ts/protocol/internal'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { packJob, unpackJob } from './lane-job.ts'
import { packResults, unpackResults } from './lane-result.ts'

const text = fc.string({
  unit: fc.integer({ min: 0, max: 255 }).map((byte) => String.fromCharCode(byte)),
  maxLength: 90,
})
const bytes = fc.uint8Array({ maxLength: 300 })
const count = fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER })
const wide = fc.bigInt({ min: 0n, max: 2n ** 256n - 1n })
const address = fc
  .uint8Array({ minLength: 20, maxLength: 20 })
  .map((one) => [...one].map((byte) => byte.toString(16).padStart(2, '0')).join(''))

const EMPTY_BLOOM = new Uint8Array(256)
/** Packing leaves out what repeats. */
const repeating = <T>(item: fc.Arbitrary<T>) =>
  fc.array(item, { maxLength: 3 }).map((items) => items.concat(items.toReversed()))

const transaction = fc.record({
  origin: address,
  to: fc.option(address, { nil: undefined }),
  value: wide,
  data: bytes,
  gas: wide,
  gasPrice: wide,
  isSigned: fc.constant(true),
})
const numbers = fc.float64Array({ noNaN: true })
const batch = fc.record({ calls: repeating(transaction), objectsBefore: numbers })
const receipt = fc
  .record({
    stateRoot: fc.constant(ZERO_HASH),
    gasUsed: wide,
    contractAddress: address,
    logBloom: fc.uint8Array({ minLength: 256, maxLength: 256 }),
    status: fc.nat(),
    output: bytes,
    remainGas: wide,
    logs: fc.array(
      fc.record({
        address,
        topics: fc.array(fc.uint8Array({ minLength: 32, maxLength: 32 }), { maxLength: 4 }),
        data: bytes,
      }),
    ),
  })
  .map((one) => (one.logs.length === 0 ? Object.assign(one, { logBloom: EMPTY_BLOOM }) : one))
const result = fc.record({
  batch: fc.nat(),
  receipts: repeating(receipt),
  work: numbers,
  objects: numbers,
  tips: wide,
  changes: bytes,
})

describe('what travels between threads', () => {
  it('arrives as it was, a job with the state before it', async () => {
    const job = fc.record({
      header: fc.record({
        number: count,
        timestamp: wide,
        gasLimit: wide,
        sealer: fc.constant(0n),
        sealerList: fc.tuple(text),
      }),
      parentNumber: count,
      parentHash: fc.uint8Array({ minLength: 32, maxLength: 32 }),
      state: bytes,
      isWorkLimited: fc.boolean(),
      limitMs: fc.nat(2000),
    })
    await fc.assert(
      fc.property(job, fc.array(batch, { maxLength: 3 }), (block, batches) => {
        const unpacked = unpackJob(packJob(block, batches))
        expect(unpacked.block).toEqual(block)
        expect(batches.map((_, index) => unpacked.batchAt(index))).toEqual(batches)
      }),
    )
  })

  it('arrives as it was, a report with all its receipts and rows', async () => {
    await fc.assert(
      fc.property(fc.array(result, { maxLength: 2 }), (results) => {
        expect(unpackResults(packResults(results), EMPTY_BLOOM)).toEqual(results)
      }),
    )
  })
})
