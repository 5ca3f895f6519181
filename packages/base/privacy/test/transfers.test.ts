// @module-tag system
import { bigIntToBytes, concatBytes, fromHex, toHex, systemRandom } from '@bcos-ts/common'
import { portablePointSums } from '@bcos-ts/crypto/point-sums'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { ownPointSums } from '../src/curve/engine.ts'
import {
  addCredit,
  balanceAfter,
  creditOf,
  NO_BALANCE,
  publicCredit,
  readCredit,
} from '../src/hidden/amounts.ts'
import { computeGenerators, readGenerators } from '../src/hidden/generators.ts'
import { proveHalves } from '../src/hidden/prove.ts'
import {
  createHiddenTransferVerifier,
  createViewingKey,
  publicViewingKey,
  readHiddenBalance,
  readHiddenCredit,
  TransferProofs,
} from '../src/index.ts'
import vectors from '../vectors/transfers.json' with { type: 'json' }
import { found } from './vectors.ts'

const POINT = 33
const ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n

const proofs = new TransferProofs()
const { noAuditor } = createHiddenTransferVerifier()
const sender = createViewingKey()
const receiver = createViewingKey()
const auditor = createViewingKey()
const context = Uint8Array.of(1, 2, 3)

const cases = vectors.transfers.map(({ name, valid, ...claim }) => ({
  name,
  valid,
  claim: {
    context: fromHex(claim.context),
    statement: fromHex(claim.statement),
    proof: fromHex(claim.proof),
  },
}))

/** A balance with this amount, as deposits make it. */
const balanceOf = (amount: bigint): Uint8Array => found(addCredit(NO_BALANCE, publicCredit(amount)))

const order = (balanceAmount: bigint, amount: bigint) => ({
  context,
  viewingKey: sender,
  receiver: publicViewingKey(receiver),
  auditor: publicViewingKey(auditor),
  balance: balanceOf(balanceAmount),
  balanceAmount,
  amount,
})

describe('a hidden transfer', () => {
  it.each(cases)('is judged as by the second implementation: $name', ({ valid, claim }) => {
    expect(proofs.verify(claim)).toBe(valid)
  })

  it('is judged the same without WebAssembly', () => {
    const portable = new TransferProofs(portablePointSums())
    const [valid, , , changed] = cases
    expect(portable.verify(found(valid).claim)).toBe(true)
    expect(portable.verify(found(changed).claim)).toBe(false)
  })

  it('uses generators that are hashes of their names', () => {
    const points = computeGenerators()
    readGenerators({
      engine: 'comparison',
      read: (slot, bytes) => {
        expect([slot, toHex(bytes)]).toEqual([0, toHex(points)])
        return true
      },
      sum: () => undefined,
    })
    const at = (i: number): string => toHex(points.subarray(POINT * i, POINT * (i + 1)))
    const { generators } = vectors
    const named = [at(0), at(127), at(128), at(255), at(256), at(257), toHex(noAuditor)]
    expect(named).toEqual([
      generators['left 0'],
      generators['left 127'],
      generators['right 0'],
      generators['right 127'],
      generators.value,
      generators['inner product'],
      generators['no auditor'],
    ])
  })

  it('moves any amount up to the balance, readable for receiver and auditor', async () => {
    // Both halves are quickly found.
    const half = fc.nat(5000).map(BigInt)
    const either = fc.tuple(half, half).map(([low, high]) => low + high * 2n ** 32n)
    const property = fc.property(either, either, (a, b) => {
      const [amount, balance] = a < b ? [a, b] : [b, a]
      const claim = proofs.prove(order(balance, amount))
      expect(proofs.verify(claim)).toBe(true)
      expect(readCredit(creditOf(claim.statement), receiver)).toBe(amount)
      // What is left can be spent to the last unit, and not beyond.
      const rest = { ...order(0n, 0n), balance: balanceAfter(claim.statement) }
      const left = balance - amount
      const next = proofs.prove({ ...rest, balanceAmount: left, amount: left })
      expect(proofs.verify(next)).toBe(true)
      expect(() => proofs.prove({ ...rest, balanceAmount: left + 1n, amount: left })).toThrow(
        expect.objectContaining({ code: 'PRIVACY_INVALID_INPUT' }),
      )
    })
    await fc.assert(property, { numRuns: 5, seed: 5 })
  })

  it('leaves a balance and a credit that their owners can read, as 0x4001 returns them', () => {
    const large = 2n ** 50n
    const { statement } = proofs.prove(order(large + 300n, 100n))
    const [balance, credit] = [balanceAfter(statement), creditOf(statement)]
    expect(readHiddenBalance(balance, sender, large)).toBe(large + 200n)
    expect(readHiddenBalance(found(addCredit(NO_BALANCE, credit)), receiver)).toBe(100n)
    expect(readHiddenCredit(credit, receiver)).toBe(100n)
    expect(readHiddenCredit(balance, sender)).toBeUndefined()
    expect(readHiddenBalance(credit, receiver)).toBeUndefined()
  })

  it.each([0n, 1n, 2n ** 32n, 2n ** 64n - 1n])('moves %d of the largest balance', (amount) => {
    expect(proofs.verify(proofs.prove(order(2n ** 64n - 1n, amount)))).toBe(true)
  })

  it('is invalid when any point or number of it is changed', () => {
    const claim = proofs.prove(order(5_000_000_000n, 1n))
    const replace = (bytes: Uint8Array, at: number, part: Uint8Array): Uint8Array =>
      concatBytes(bytes.subarray(0, at), part, bytes.subarray(at + part.length))
    const other = publicViewingKey(createViewingKey())
    for (let at = 0; at < claim.statement.length; at += POINT) {
      const statement = replace(claim.statement, at, other)
      expect([at, proofs.verify({ ...claim, statement })]).toEqual([at, false])
    }
    const sizes = [...Array(11).fill(33), ...Array(7).fill(32), ...Array(4).fill(33)]
    sizes.push(...Array(3).fill(32), ...Array(14).fill(33), 32, 32)
    let at = 0
    for (const size of sizes) {
      const part = size === POINT ? other : bigIntToBytes(12_345n, 32)
      const proof = replace(claim.proof, at, part)
      expect([at, proofs.verify({ ...claim, proof })]).toEqual([at, false])
      at += size
    }
    expect(at).toBe(claim.proof.length)
  })

  it('has one encoding of each number', () => {
    const at = claimOfOne.proof.length - 32
    const last = BigInt(`0x${toHex(claimOfOne.proof.subarray(at))}`)
    const unreduced = bigIntToBytes((last + ORDER) % 2n ** 256n, 32)
    const proof = concatBytes(claimOfOne.proof.subarray(0, at), unreduced)
    expect(proofs.verify({ ...claimOfOne, proof })).toBe(false)
  })

  it('is refused for any other bytes, without an exception', async () => {
    const verifier = createHiddenTransferVerifier()
    const { statement, proof } = claimOfOne
    const point = fc.constantFrom(0, 1, 2, 3).map((i) => proof.subarray(POINT * i, POINT * (i + 1)))
    const bytes = fc.oneof(
      fc.uint8Array({ maxLength: 200 }),
      fc
        .array(fc.oneof(point, fc.constant(new Uint8Array(POINT))), { maxLength: 5 })
        .map((all) => concatBytes(...all)),
    )
    const property = fc.property(bytes, bytes, fc.nat(), (first, second, place) => {
      const at = place % (proof.length - first.length)
      const changed = concatBytes(proof.subarray(0, at), first, proof.subarray(at + first.length))
      const isSame = toHex(changed) === toHex(proof)
      expect(proofs.verify({ ...claimOfOne, proof: changed })).toBe(isSame)
      expect(proofs.verify({ context, statement: first, proof: second })).toBe(false)
      expect(proofs.verify({ context, statement, proof: second })).toBe(false)
      const ring = [first, second]
      const signature = concatBytes(...[1, 2, 3].map(() => new Uint8Array(32).fill(1)))
      const claim = { scope: first, ring, message: second, tag: first, signature }
      expect(verifier.verifyRingSignature(claim)).toBe(false)
      const sums = [verifier.addEncrypted(first, second), verifier.addCredit(first, second)]
      for (const sum of sums) expect([undefined, first.length]).toContain(sum?.length)
      verifier.isKey(first)
    })
    await fc.assert(property, { numRuns: 100, seed: 3 })
  })

  it('cannot be replayed in another context', () => {
    expect(proofs.verify({ ...claimOfOne, context: Uint8Array.of(1, 2, 4) })).toBe(false)
  })

  it.each([
    ['more than the balance', { amount: 2n }],
    ['a negative amount', { amount: -1n }],
    ['a balance that the account does not have', { balanceAmount: 100n }],
    ['the balance of another account', { balance: balanceAfter(found(cases[0]).claim.statement) }],
    ['no key of a receiver', { receiver: new Uint8Array(POINT) }],
  ])('is not made with %s', (_what, change) => {
    expect(() => proofs.prove({ ...order(1n, 1n), ...change })).toThrow(
      expect.objectContaining({ code: 'PRIVACY_INVALID_INPUT' }),
    )
  })
})

describe('a sender who skips the checks of the prover', () => {
  const HALF = 2n ** 32n
  /** Halves of the amount and of the new balance. */
  type Halves = readonly [bigint, bigint, bigint, bigint]
  const passes = (balance: bigint, halves: Halves): boolean => {
    const [v0, v1, b0, b1] = halves.map((half) => (half + ORDER) % ORDER)
    const claimed = { values: [v0!, v1!], rest: [b0!, b1!] } as const
    return proofs.verify(proveHalves(ownPointSums(), order(balance, 0n), claimed, systemRandom))
  }

  it('can pay what the balance covers', () => {
    expect(passes(HALF + 5n, [7n, 0n, HALF - 2n, 0n])).toBe(true)
  })

  it.each<[string, (balance: bigint, extra: bigint) => Halves]>([
    ['pay a negative amount', (balance, extra) => [-extra, 0n, balance + extra, 0n]],
    ['pay a negative high half', (balance, extra) => [0n, -extra, balance, extra]],
    ['keep a negative balance', (balance, extra) => [balance + extra, 0n, -extra, 0n]],
    ['keep a negative high half', (balance, extra) => [0n, extra, balance, -extra]],
    ['wrap around at 2^64', (balance, extra) => [0n, extra, balance, HALF - extra]],
    ['keep what was paid', (balance, extra) => [extra, 0n, balance, 0n]],
  ])('cannot %s', async (_what, halvesOf) => {
    const number = fc.bigInt({ min: 1n, max: HALF / 2n - 1n })
    const property = fc.property(
      number,
      number,
      (balance, extra) => !passes(balance, halvesOf(balance, extra)),
    )
    await fc.assert(property, { numRuns: 3, examples: [[1n, 1n]] })
  })

  it('cannot pay a half that is too large for the receiver to read', () => {
    expect(passes(HALF, [HALF, 0n, 0n, 0n])).toBe(false)
  })
})

const claimOfOne = proofs.prove(order(1n, 1n))
