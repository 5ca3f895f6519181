// @module-tag system
/** The SDK finds durations in seconds in the bytecode of every included compiler. */
import { describe, expect, it } from 'vitest'
import { secondsInCode } from '../../sdk/src/contract/seconds-in-code.ts'
import { compileContract } from '../src/compile.ts'

const returning = (value: string): string =>
  `function f(uint n) public view returns (uint) { return ${value}; }`

describe.each(['0.4.25', '0.6.10', '^0.8.0'])('Solidity %s', (version) => {
  it.each([
    ['uint public at = block.timestamp + 1 hours;', 3600],
    [returning('block.timestamp + n * 30 days'), 86_400 * 30],
    [returning('block.timestamp + 5 minutes'), 300],
    [returning('block.timestamp + 86400'), 86_400],
    [
      `uint supply = 1000; uint term = 52 weeks; ${returning('block.timestamp + term')}`,
      31_449_600,
    ],
    [returning('block.timestamp / 1000 + 1 days'), undefined],
    [returning('block.timestamp + 1 days * 1000'), undefined],
    [returning('block.timestamp + 15 minutes * 1000'), undefined],
    [`uint fee = 300; uint price = 3000; ${returning('block.timestamp')}`, undefined],
    [`string public name = "BBB"; ${returning('n * 1 days')}`, undefined],
  ])('%s', (body, seconds) => {
    const sources = new Map([['A.sol', `pragma solidity ${version}; contract A { ${body} }`]])
    const { code } = compileContract({ sources, main: 'A.sol', contract: 'A' })
    expect(secondsInCode(code)).toBe(seconds)
  })
})
