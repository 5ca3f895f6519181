import { EMPTY_BYTES, fromHex, toHex, utf8 } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { createInterpreter } from '@bcos-ts/evm-adapter'
import { Chance } from '@bcos-ts/fixtures/evm-adapter/programs/generator'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { emptyTables, World } from './world.ts'

const CONTRACT = 'aa'.repeat(20)

async function worldWith(code: string, compileAfter: number): Promise<World> {
  const vm = createInterpreter({ hash: standardSuite.hash, compileAfter })
  const world = new World(await emptyTables(), { vm })
  world.setCode(CONTRACT, fromHex(code.replaceAll(' ', '')))
  return world
}

/** Counts down from 5000 with SUB, and returns the last number. */
const COUNTDOWN = '611388 5b 6001 90 03 80 6003 57 6000 52 6020 6000 f3'

afterEach(() => void vi.unstubAllGlobals())

describe('hot code', () => {
  it('becomes JavaScript while it runs, and costs the same', async () => {
    const interpreted = (await worldWith(COUNTDOWN, Infinity)).call(CONTRACT, EMPTY_BYTES)
    const compiled = (await worldWith(COUNTDOWN, 100)).call(CONTRACT, EMPTY_BYTES)
    expect(interpreted.status).toBe('success')
    expect(compiled).toEqual(interpreted)
  })

  it('is interpreted on where the platform makes no code of text', async () => {
    const expected = (await worldWith(COUNTDOWN, Infinity)).call(CONTRACT, EMPTY_BYTES)
    vi.stubGlobal('Function', function refuse() {
      throw new EvalError('refused by the policy of this page')
    })
    expect((await worldWith(COUNTDOWN, 0)).call(CONTRACT, EMPTY_BYTES)).toEqual(expected)
  })

  it.each([
    ['additions on one another', `6001 ${'6001 01'.repeat(20_000)}`],
    ['words on the stack', `${'6001'.repeat(1000)} ${'01'.repeat(999)}`],
    ['tests on one another', `6001 ${'15'.repeat(30_000)}`],
    ['values that nobody uses', `${'36 6001 01 50'.repeat(10_000)} 6001`],
    ['writes to unknown places', `${'36 36 52'.repeat(3000)} 6001`],
    ['small blocks', `${'5b 36 50'.repeat(5000)} 6001`],
  ])('may be long: %s', async (_, code) => {
    const text = `${code} 6000 52 6020 6000 f3`
    const expected = (await worldWith(text, Infinity)).call(CONTRACT, EMPTY_BYTES)
    expect(expected.status).toBe('success')
    const world = await worldWith(text, 0)
    for (let i = 0; i < 3; i++) expect(world.call(CONTRACT, EMPTY_BYTES)).toEqual(expected)
  })

  it.each(['00000001', '7fffffff', 'a9059cbb', '0000000080', `${'ff00'.repeat(15)}0001`])(
    'overwrites a whole word with a constant that begins with %s',
    async (start) => {
      const word = start.padEnd(64, '0')
      const world = await worldWith(`6000 19 6001 52 7f${word} 6001 52 6020 6001 f3`, 0)
      for (let i = 0; i < 3; i++) expect(toHex(world.call(CONTRACT, EMPTY_BYTES).output)).toBe(word)
    },
  )

  it('copies the word that it has loaded, whatever was written in between', async () => {
    const data = Uint8Array.from({ length: 160 }, (_, i) => i + 1)
    for (let seed = 0; seed < 150; seed++) {
      const chance = new Chance(seed)
      // The compiler does not know a place that is computed from CALLVALUE.
      const place = () =>
        `60${chance.of(['00', '01', '1f', '20', '40'])} ${chance.of(['', '34 01'])}`
      const [load, store] = [() => `${place()} 51`, () => `${place()} 52`]
      const between = () =>
        chance.of([
          '',
          `80 ${store()}`,
          `${load()} ${store()}`,
          `${load()} 90 ${store()}`,
          `60ee ${place()} 53`,
          `6005 6064 ${place()} 37`,
          `80 6001 01 ${store()}`,
          '610800 51 50',
        ])
      const copies = Array.from(
        { length: 4 },
        () => `${load()} ${between()} ${between()} ${store()}`,
      )
      const code = `36 6000 6000 37 ${copies.join(' ')} 36 6000 f3`
      const world = await worldWith(code, 0)
      const interpreted = world.call(CONTRACT, data)
      expect(interpreted.status).toBe('success')
      expect(world.call(CONTRACT, data), code).toEqual(interpreted)
    }
  })

  it.each([0, 1, 7, 31, 32, 33, 300, 2n ** 60n, 2n ** 255n])(
    'clears the last %s bytes of a word as Solidity does for a string',
    async (count) => {
      const data = Uint8Array.from({ length: 96 }, (_, i) => i + 1)
      const mask = `6001 7f${count.toString(16).padStart(64, '0')} 34 01 610100 0a 03 19`
      const cleared = [
        `6005 51 ${mask} 16`,
        `${mask} 6005 51 16`,
        `6005 51 ${mask} 16 60ee 6006 53`,
      ]
      for (const word of cleared)
        for (const to of ['6005', '6002', '6014 34 01', '80 6040 52 6005']) {
          const code = `36 6000 6000 37 ${word} ${to} 52 36 6000 f3`
          const world = await worldWith(code, 0)
          const interpreted = world.call(CONTRACT, data)
          expect(interpreted.status).toBe('success')
          expect(world.call(CONTRACT, data), code).toEqual(interpreted)
        }
    },
  )

  it.each(['00', '01', '80000000', 'ffffffff', '01fedcba98', 'ab'.repeat(32)])(
    'moves the selector in %s to the start of a word',
    async (word) => {
      const data = fromHex(word.padStart(64, '0'))
      const expected = word.padStart(8, '0').slice(-8).padEnd(64, '0')
      for (const mask of ['', '63ffffffff 16', '64ffffffffff 16'])
        for (const shift of ['60e0 1b', `7c01${'00'.repeat(28)} 02`]) {
          const code = `6000 19 6001 52 6000 35 ${mask} ${shift} 6001 52 6020 6001 f3`
          const world = await worldWith(code, 0)
          for (let i = 0; i < 3; i++)
            expect(toHex(world.call(CONTRACT, data).output)).toBe(expected)
        }
    },
  )

  it('takes no name or text from a contract into its source', async () => {
    // Push data and call data that would end a string or a statement.
    const evil = toHex(utf8('");process.exit(1)//`${x}`'))
    const text = `7f${evil.padEnd(64, '0')} 6000 52 6020 6000 f3`
    const world = await worldWith(text, 0)
    for (let i = 0; i < 3; i++) {
      expect(toHex(world.call(CONTRACT, EMPTY_BYTES).output)).toBe(evil.padEnd(64, '0'))
    }
  })
})

describe('numbers at the border between two forms', () => {
  const word = (value: bigint): string => `7f${value.toString(16).padStart(64, '0')}`
  const BORDER = [2n ** 53n - 2n, 2n ** 53n - 1n, 2n ** 53n, 2n ** 53n + 1n, 2n ** 256n - 1n]
  const wrap = (value: bigint): bigint => BigInt.asUintN(256, value)
  const OPERATIONS: readonly (readonly [string, (a: bigint, b: bigint) => bigint])[] = [
    ['01', (a, b) => wrap(a + b)],
    ['02', (a, b) => wrap(a * b)],
    ['03', (a, b) => wrap(a - b)],
    ['04', (a, b) => a / b],
    ['06', (a, b) => a % b],
    ['10', (a, b) => (a < b ? 1n : 0n)],
    ['14', (a, b) => (a === b ? 1n : 0n)],
    ['16', (a, b) => a & b],
    ['17', (a, b) => a | b],
    ['18', (a, b) => a ^ b],
  ]

  it.each([Infinity, 0])('compute as 256-bit words (compiled after %s)', async (compileAfter) => {
    for (const [opcode, compute] of OPERATIONS) {
      for (const a of BORDER) {
        for (const b of BORDER) {
          // Both words come as call data, so that nothing is known of them when the code is compiled.
          const world = await worldWith(
            `6020 35 6000 35 ${opcode} 6000 52 6020 6000 f3`,
            compileAfter,
          )
          const data = fromHex(word(a).slice(2) + word(b).slice(2))
          world.call(CONTRACT, data)
          const { output } = world.call(CONTRACT, data)
          expect(BigInt(`0x${toHex(output)}`), `${opcode} ${a} ${b}`).toBe(compute(a, b))
        }
      }
    }
  })
})
