import { listsFor } from '@bcos-ts/fixtures/evm-adapter/standalone/lists'
import { describe, expect, it } from 'vitest'
import { createEvm, type Hardfork } from '../../src/index.ts'

const Lists = listsFor('istanbul')
const RICH = `0x${'71'.repeat(20)}`

describe.each<Hardfork>(['osaka', '2.x'])('a source with promises, under %s', (hardfork) => {
  function fork(count: number, isRefused: (slot: bigint) => boolean = () => false) {
    const base = createEvm({ hardfork })
    const original = base.deploy(Lists)
    original.send('fill', [count])
    const counts = { runs: 0, slots: 0, open: 0, mostOpen: 0 }
    const evm = createEvm({
      hardfork,
      state: {
        account: async (address) => ({
          code: base.getCode(address),
          nonce: base.getNonce(address),
        }),
        async storage(address, slot) {
          counts.slots += 1
          counts.mostOpen = Math.max(counts.mostOpen, ++counts.open)
          await Promise.resolve()
          counts.open -= 1
          if (isRefused(slot)) throw new Error('refused')
          return base.getStorage(address, slot)
        },
      },
    })
    const lists = evm.at(Lists.abi, original.address, 'Lists')
    const seen: unknown[] = []
    const read = (name: string) =>
      evm.fetching(() => {
        counts.runs += 1
        seen.push(lists.read(name))
        return seen
      })
    return { evm, lists, original, counts, read }
  }

  it.each([
    ['ofPlaces', 3, 1000],
    ['ofItems', 4, 1001],
  ])('supplies the 1,000 slots of %s in %i runs', async (name, runs, slots) => {
    const { counts, read } = fork(1000)
    expect(await read(name)).toEqual([500_500n])
    expect(counts).toEqual({ runs, slots, open: 0, mostOpen: 100 })
  })

  it('supplies a linked list link by link', async () => {
    const { counts, read } = fork(20)
    expect(await read('ofLinks')).toEqual([210n])
    expect(counts).toMatchObject({ runs: 23, slots: 21 })
  })

  it('ends loops that are endless on guesses', async () => {
    const { counts, read } = fork(3)
    expect(await read('spin')).toEqual([128n])
    expect(counts.slots).toBe(1)
    const other = fork(3)
    expect(await other.read('search')).toEqual([0n])
    expect(other.counts.slots).toBeLessThanOrEqual(4096)
  })

  it('may fail for a slot that only a guess has needed', async () => {
    expect(await fork(3, (slot) => slot > 0n).read('search')).toEqual([0n])
    await expect(fork(3, (slot) => slot === 500n).read('ofPlaces')).rejects.toMatchObject({
      code: 'EVM_STATE_SOURCE_FAILED',
      message: expect.stringContaining('slot 0x1f4'),
    })
  })

  it('keeps no write of a guess, also if the function catches the error', async () => {
    const { evm, lists, original } = fork(3)
    const seen: unknown[] = []
    const result = await evm.fetching(() => {
      try {
        return lists.send('store', [], { trace: true })
      } catch {
        seen.push(evm.getStorage(lists.address, 2))
        return undefined
      }
    })
    expect(result).toEqual(original.send('store', [], { trace: true }))
    expect([seen.includes(99n), evm.getStorage(lists.address, 2)]).toEqual([false, 5n])
  })
})

it('takes a balance near 2^256, and 0x for 0', () => {
  const balance = 2n ** 256n - 9n
  const evm = createEvm({
    state: {
      account: (address) => ({ nonce: '0x', balance: address === RICH ? balance : 20 }),
      storage: () => '0x',
    },
  })
  expect(evm.getStorage(RICH, 0)).toBe(0n)
  expect(evm.send({ from: RICH, to: evm.defaultSender, value: 1 }).status).toBe('success')
  expect(evm.getBalance(RICH)).toBe(balance - 1n)
  // The code returns its own balance.
  evm.setCode(RICH, '0x475f5260205ff3')
  expect(evm.send({ to: RICH, value: 12 }).output).toEqual(new Uint8Array(32).with(31, 2))
  expect(evm.getBalance(RICH)).toBe(2n)
})
