import { concatBytes } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import { compileContracts } from '@bcos-ts/fixtures/evm-adapter/standalone/contracts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createEvm } from '../../src/index.ts'

const { Shop, Token, Mortal } = compileContracts('istanbul')
const PEOPLE = ['a1', 'b2', '0c'].map((digits) => `0x${digits.repeat(20)}`)
const [ALICE = '', BOB = ''] = PEOPLE
const INVALID = expect.objectContaining({ code: 'EVM_INVALID_STATE' })

describe.each(['osaka', '2.x'] as const)('the saved state under the rules of %s', (hardfork) => {
  it('is equal in a replica that is loaded anew, reads, and returns to snapshots', async () => {
    const start = createEvm({ hardfork })
    const shop = start.deploy(Shop)
    const token = start.at(Token.abi, shop.read('token') as string)
    const salt = new Uint8Array(32)
    const mortal = start.at(Mortal.abi, shop.read('make', [salt]) as string)
    const genesis = start.save()
    const person = fc.constantFrom(...PEOPLE)
    const payment = fc.tuple(person, fc.constantFrom(0, 1, 50, 101))
    const action = fc.oneof(
      payment.map((args) => ({ to: shop.address, data: shop.encode('attempt', args) })),
      payment.map((args) => ({ to: token.address, data: token.encode('transfer', args) })),
      fc.constantFrom(
        { to: shop.address, data: shop.encode('make', [salt]) },
        { to: mortal.address, data: mortal.encode('die') },
        { to: shop.address, data: shop.encode('spin'), gas: 90_000 },
        { data: '0x6001600055' },
        { data: '0x6001600055fe' },
      ),
    )
    const steps = fc.array(fc.tuple(person, action, fc.boolean()), { maxLength: 16, size: 'max' })
    const property = fc.property(steps, (calls) => {
      const steady = createEvm({ hardfork })
      let restless = createEvm({ hardfork })
      steady.load(genesis)
      restless.load(genesis)
      for (const [from, call, restarts] of calls) {
        if (restarts) {
          const bytes = restless.save()
          restless = createEvm({ hardfork })
          restless.load(bytes)
          bytes.fill(0)
        }
        const snapshot = restless.snapshot()
        restless.send({ ...call, from })
        restless.restore(snapshot)
        restless.simulate({ ...call, from })
        expect(restless.send({ ...call, from })).toEqual(steady.send({ ...call, from }))
      }
      expect(sha256(restless.save())).toEqual(sha256(steady.save()))
    })
    await fc.assert(property, { numRuns: 25 })
  })

  it('does not depend on the order of writes, nor on cleared values', () => {
    const one = createEvm({ hardfork })
    const other = createEvm({ hardfork })
    const slots = [2n ** 255n, 16n, 9n, 0n]
    for (const slot of slots) for (const at of PEOPLE) one.setStorage(at, slot, 1)
    for (const slot of slots.toReversed())
      for (const at of PEOPLE.toReversed()) other.setStorage(at, slot, 1)
    for (const value of [5, 0]) {
      other.setStorage(ALICE, 77, value)
      other.setBalance('dd'.repeat(20), value)
    }
    expect(other.save()).toEqual(one.save())
    other.load(one.save())
    expect(other.getStorage(BOB, 2n ** 255n)).toBe(1n)
  })
})

describe('loading', () => {
  const evm = createEvm()
  evm.setCode(ALICE, '0x6001')
  evm.setStorage(ALICE, 1, 2)
  evm.setStorage(ALICE, 3, 4)
  evm.setBalance(BOB, 1)
  const saved = evm.save()

  it('refuses every changed byte and every cut, and keeps the state', () => {
    for (const [at, byte] of saved.entries()) {
      expect(() => evm.load(saved.with(at, byte ^ 1))).toThrow(INVALID)
      expect(() => evm.load(saved.subarray(0, at))).toThrow(INVALID)
    }
    expect(evm.save()).toEqual(saved)
  })

  it('takes changed bytes with a right checksum only if they are the encoding of a state', () => {
    const body = saved.subarray(0, -32)
    const other = createEvm()
    const outcomes = [...body.keys()].flatMap((at) =>
      [body.with(at, 0), body.with(at, 0xff), body.subarray(0, at)].map((changed) => {
        const bytes = concatBytes(changed, sha256(changed))
        try {
          other.load(bytes)
          return other.save().join() === bytes.join() ? 'equal' : 'different'
        } catch (error) {
          return Object(error).code
        }
      }),
    )
    expect(new Set(outcomes)).toEqual(new Set(['equal', 'EVM_INVALID_STATE']))
  })

  it('refuses the state of other rules', () => {
    expect(() => createEvm({ hardfork: '2.x' }).load(saved)).toThrow(/"osaka standard"/)
  })
})
