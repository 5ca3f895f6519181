// @module-tag system
/** The SDK and the node find calculations with the time in the bytecode of every included compiler. */
import { timeInCode } from '@bcos-ts/protocol/internal/abi'
import { describe, expect, it } from 'vitest'
import { compileContract } from '../src/compile.ts'

const returning = (value: string): string =>
  `function f(uint n) public view returns (uint) { return ${value}; }`

describe.each(['0.4.25', '0.6.10', '^0.8.0'])('Solidity %s', (version) => {
  const timeOf = (body: string) => {
    const sources = new Map([['A.sol', `pragma solidity ${version}; contract A { ${body} }`]])
    return timeInCode(compileContract({ sources, main: 'A.sol', contract: 'A' }).code)
  }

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
    expect(timeOf(body)?.seconds).toBe(seconds)
  })

  it.each([
    ['uint at; function f() public view { require(block.timestamp >= at); }', true],
    [
      'mapping(address => uint) at; function f() public view { require(at[msg.sender] < block.timestamp); }',
      true,
    ],
    ['uint64 at; function f() public view { require(uint64(block.timestamp) > at); }', true],
    [returning('block.timestamp + n'), true],
    [returning('n - block.timestamp'), true],
    [
      `function g(uint t, uint n) internal view returns (uint) { require(msg.sender != address(this)); return t + n; } ${returning('g(block.timestamp, n)')}`,
      true,
    ],
    [
      `function g(uint t, uint n) internal pure returns (bool) { return t < n; } ${returning('g(block.timestamp, n) ? 1 : 2')}`,
      true,
    ],
    [returning('block.timestamp'), false],
    [returning('block.timestamp + 86400000'), false],
    [returning('block.timestamp < 100000000000 ? 1 : 2'), false],
    [
      'mapping(uint => uint64) at; function f(uint n) public { at[n + 1] = uint64(block.timestamp); }',
      false,
    ],
    [
      'event E(uint n, uint at, string s); function f(uint n) public { emit E(n + 1, block.timestamp, "s"); }',
      false,
    ],
    [
      'struct S { uint at; uint n; } S[] all; function f(uint n) public { all.push(S(block.timestamp, n + 1)); }',
      false,
    ],
  ])('%s', (body, isCalculated) => {
    expect(timeOf(body)?.isCalculated).toBe(isCalculated)
  })
})
