import { concatBytes, fromHex } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createPointSums } from '../src/curve/engine.ts'
import { BASE, INFINITY, ORDER, pointBytes, times } from '../src/curve/points.ts'
import { addCredit, addEncrypted, balanceAfter, LIMB } from '../src/hidden/amounts.ts'
import { readGenerators } from '../src/hidden/generators.ts'
import { Verdicts } from '../src/hidden/verdicts.ts'
import { areValidTransfers } from '../src/hidden/verify-batch.ts'
import type { TransferClaim } from '../src/hidden/verify.ts'
import { createHiddenTransferVerifier } from '../src/index.ts'
import vectors from '../vectors/transfers.json' with { type: 'json' }
import { found } from './vectors.ts'

const cases = vectors.transfers.map(({ valid, context, statement, proof }) => ({
  valid,
  claim: { context: fromHex(context), statement: fromHex(statement), proof: fromHex(proof) },
}))
const valid = cases.filter((one) => one.valid).map(({ claim }) => claim)
const honest = found(valid[0])
const repeated = (count: number): TransferClaim[] =>
  Array.from({ length: count }, (_, i) => found(valid[i % valid.length]))
const flipped = (bytes: Uint8Array, at: number): Uint8Array =>
  bytes.map((byte, i) => (i === at ? byte ^ 1 : byte))

describe('a batch', () => {
  const sums = { generators: createPointSums(), proofs: createPointSums() }
  readGenerators(sums.generators)

  it.each([1, 2, 7, 8, 21])('of %i valid transfers passes', (count) => {
    expect(areValidTransfers(sums, repeated(count))).toBe(true)
  })

  it('judges each vector as the second implementation does', () => {
    const verdicts = cases.map(({ claim }) => areValidTransfers(sums, [honest, claim]))
    expect(verdicts).toEqual(cases.map((one) => one.valid))
  })

  it.each([0, 6, 7, 14])('fails with a forged proof at position %i', (at) => {
    const claims = repeated(15)
    claims[at] = { ...honest, proof: flipped(honest.proof, honest.proof.length - 1) }
    expect(areValidTransfers(sums, claims)).toBe(false)
  })

  it('fails for a change of any point or scalar', () => {
    for (const part of ['statement', 'proof'] as const) {
      for (let at = 0; at < honest[part].length; at += 32) {
        const forged = { ...honest, [part]: flipped(honest[part], at) }
        expect(areValidTransfers(sums, [honest, forged]), `${part} ${at}`).toBe(false)
      }
    }
  })
})

describe('verdicts', () => {
  it('are those of single verification, also for another verifier with the same memory', () => {
    const ahead = createHiddenTransferVerifier()
    const claims = cases.map(({ claim }) => claim)
    expect(ahead.verifyAhead(claims)).toBe(false)
    // Nothing is verified again, so no invalid proof is new.
    const other = createHiddenTransferVerifier(ahead.shareVerdicts())
    expect(other.verifyAhead(claims)).toBe(true)
    expect(claims.map((one) => other.verifyTransfer(one))).toEqual(cases.map((one) => one.valid))
  })

  it('do not cover other bytes, or the same bytes in other parts', () => {
    const verifier = createHiddenTransferVerifier()
    expect(verifier.verifyAhead(valid)).toBe(true)
    const { context, statement, proof } = honest
    const others = [
      { context: concatBytes(context, Uint8Array.of(0)) },
      { statement: flipped(statement, 0) },
      { proof: flipped(proof, proof.length - 1) },
      { context: concatBytes(context, statement.subarray(0, 1)), statement: statement.subarray(1) },
      { statement: concatBytes(statement, proof.subarray(0, 1)), proof: proof.subarray(1) },
    ]
    for (const other of others) expect(verifier.verifyTransfer({ ...honest, ...other })).toBe(false)
  })

  it('of valid proofs outlast a flood of invalid ones, which displace each other', () => {
    const verdicts = new Verdicts()
    const keyOf = (i: number) => verdicts.keyOf({ ...honest, proof: Uint8Array.of(i, i >> 8) })
    const kept = Array.from({ length: 1000 }, (_, i) => keyOf(i))
    for (const key of kept) verdicts.set(key, true)
    for (let i = 1000; i < 21_000; i++) verdicts.set(keyOf(i), false)
    expect(kept.filter((key) => verdicts.get(key) !== true)).toEqual([])
    expect([1000, 20_999].map((i) => verdicts.get(keyOf(i)))).toEqual([undefined, false])
  })

  it('refuse memory of another size', () => {
    expect(() => createHiddenTransferVerifier(new SharedArrayBuffer(64))).toThrow('shareVerdicts')
  })
})

it('contracts add ciphertexts as wallets do, also equal, opposite and broken ones', async () => {
  const verifier = createHiddenTransferVerifier()
  const multiples = [1n, 2n, ORDER - 1n, LIMB, ORDER - LIMB, LIMB + 1n, 12_345n]
  const good = fc.constantFrom(INFINITY, ...multiples.map((one) => pointBytes(times(BASE, one))))
  const broken = fc.constantFrom(
    ...['02', '04', '00'].map((kind) => fromHex(kind.padEnd(65, '0') + '5')),
    fromHex('02'.padEnd(66, '0')),
    fromHex('03'.padEnd(66, 'f')),
    Uint8Array.of(2),
  )
  const point = fc.oneof({ arbitrary: good, weight: 30 }, { arbitrary: broken, weight: 1 })
  const points = (count: number) =>
    fc.array(point, { minLength: count, maxLength: count }).map((all) => concatBytes(...all))
  await fc.assert(
    fc.property(points(2), points(4), points(4), points(15), (balance, a, b, statement) => {
      expect(verifier.addEncrypted(a, b)).toEqual(addEncrypted(a, b))
      expect(verifier.addEncrypted(a, balance)).toEqual(addEncrypted(a, balance))
      expect(verifier.addCredit(balance, a)).toEqual(addCredit(balance, a))
      expect(verifier.balanceAfter(statement)).toEqual(balanceAfter(statement))
    }),
    { numRuns: 150 },
  )
})
