import { EMPTY_BYTES, fromHex } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { createInterpreter } from '@bcos-ts/evm-adapter'
import { randomContracts } from '@bcos-ts/fixtures/evm-adapter/programs/generator'
import type { VirtualMachine } from '@bcos-ts/protocol/ports'
import { describe, expect, it } from 'vitest'
import { emptyTables, World } from './world.ts'

const CONTRACTS = ['aa', 'bb', 'cc'].map((byte) => byte.repeat(20))
const TARGETS = CONTRACTS.map((address) => BigInt(`0x${address}`))

const machine = (compileAfter: number) =>
  createInterpreter({ hash: standardSuite.hash, compileAfter })

async function workOf(
  codes: readonly Uint8Array[],
  vm: VirtualMachine,
  gas: number,
): Promise<number> {
  let work = 0
  const countWork = (part: number): void => void (work += part)
  const world = Object.assign(new World(await emptyTables(), { vm }), { countWork })
  for (const [index, code] of codes.entries()) world.setCode(CONTRACTS[index]!, code)
  world.call(CONTRACTS[0]!, EMPTY_BYTES, { gas })
  return work
}

describe('the work of code', () => {
  it.each([
    ['an endless loop', '5b600056', 5_000_000],
    ['an invalid instruction, which burns gas without work', '6000fe', 3],
    ['memory that is refused', '600063ffffff0052', 9],
    ['a write to storage', '6001600055', 806],
  ])('is what has run: %s', async (_, code, work) => {
    for (const compileAfter of [Infinity, 0]) {
      expect(await workOf([fromHex(code)], machine(compileAfter), 5_000_000)).toBe(work)
    }
  })

  it('is the same for interpreted and compiled code', async () => {
    const [interpreting, compiling] = [machine(Infinity), machine(0)]
    for (let seed = 0; seed < 40; seed++) {
      const codes = randomContracts(seed, CONTRACTS.length, TARGETS)
      const gas = seed % 2 === 0 ? 400_000 : 1000 * seed
      const expected = await workOf(codes, interpreting, gas)
      for (let run = 0; run < 2; run++) {
        expect(await workOf(codes, compiling, gas), `seed ${seed}`).toBe(expected)
      }
    }
  })
})
