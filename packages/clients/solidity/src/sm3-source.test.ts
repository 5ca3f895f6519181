import { toHex } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { compileWith } from './compile-steps.ts'
import { compileText } from './compile.ts'
import { runCompiler } from './run-compiler.ts'
import { sm3Source } from './sm3-source.ts'

/** An example of EIP-55, and the form that the official compiler 0.5.2 for national cryptography asks for. */
const STANDARD = '0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed'
const NATIONAL = '0x5Aaeb6053f3e94C9B9A09f33669435e7eF1BEaeD'

it.each(['^0.4.25', '^0.5.0', '^0.6.0', '^0.8.0'])(
  '%s takes an address with the checksum of either suite',
  { tags: 'long' },
  (pragma) => {
    const text = `pragma solidity ${pragma}; contract A { // 地址 😀
      function f() public view returns (uint) { return ${STANDARD}.balance + ${NATIONAL}.balance; } }`
    expect(toHex(compileText(text, 'A', 'guomi').code)).toContain(STANDARD.slice(2).toLowerCase())
  },
)

it('refuses an address with a wrong checksum', () => {
  const text = `pragma solidity ^0.8.0; contract A { address a = ${STANDARD.replace('5', '6')}; }`
  expect(() => compileText(text, 'A', 'guomi')).toThrow('invalid checksum')
})

it('changes addresses only in code', () => {
  const others = `"${STANDARD}" /* ${STANDARD} */ a${STANDARD} ${STANDARD}00`
  const grouped = STANDARD.replace('b6', '_b6')
  expect(sm3Source(`${grouped} ${others}`).content).toBe(`${NATIONAL} ${others}`)
})

describe.each(['^0.4.25', '^0.8.0'])('an ordinary compiler %s', (pragma) => {
  const compile = (value: string) => {
    const text = `pragma solidity ${pragma};
      contract A { function transfer(address, uint256) public pure returns (uint256) { return ${value}; } }`
    return compileWith(
      { sources: new Map([['A.sol', text]]), main: 'A.sol', suite: 'guomi' },
      async (run) => runCompiler({ ...run, suite: 'standard' }),
    )
  }

  it('makes code with the selectors of SM3', async () => {
    const code = toHex((await compile('7')).code)
    expect([code.includes('636904e965'), code.includes('a9059cbb')]).toEqual([true, false])
  })

  it.each(['0xa9059cbb', '2835717307'])('makes none that would change %s', async (value) => {
    await expect(compile(value)).rejects.toThrow(/equals the hash of "transfer.*loadSm3Compiler/)
  })
})
