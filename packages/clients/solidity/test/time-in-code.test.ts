// @module-tag system
/** The SDK and the node find durations in seconds in the bytecode of every included compiler. */
import { timeInCode } from '@bcos-ts/protocol/internal/abi'
import { describe, expect, it } from 'vitest'
import { compileSteps } from '../src/compile-steps.ts'
import { runCompiler } from '../src/run-compiler.ts'

const returning = (value: string): string =>
  `function f(uint n) public view returns (uint) { return ${value}; }`
const requiring = (condition: string): string =>
  `function g(uint n) public view { require(${condition}); }`
const STORES = 'uint at; function start() public { at = block.timestamp; }'
const STORES_EACH =
  'mapping(uint => uint) at; function start(uint n) public { at[n] = block.timestamp; }'
const SAFE_MATH = `library L {
  function add(uint a, uint b) internal pure returns (uint c) { c = a + b; require(c >= a); }
  function mul(uint a, uint b) internal pure returns (uint c) { if (a == 0) return 0; c = a * b; require(c / a == b); }
  function div(uint a, uint b) internal pure returns (uint) { require(b > 0); return a / b; } }`

describe.each([
  ['0.4.25', 'plain'],
  ['^0.8.0', 'optimised'],
])('Solidity %s, %s', (version, mode) => {
  describeCode(version, mode)
})

describe('further compilers', { tags: 'long' }, () => {
  describe.each([
    ['0.4.25', 'optimised'],
    ['0.5.2', 'plain'],
    ['0.6.10', 'plain'],
    ['0.6.10', 'optimised'],
    ['^0.8.0', 'plain'],
    ['^0.8.0', 'through IR'],
  ])('Solidity %s, %s', (version, mode) => {
    describeCode(version, mode)
  })
})

function describeCode(version: string, mode: string): void {
  function timeOf(body: string) {
    const text = `pragma solidity ${version}; ${SAFE_MATH} contract A { using L for uint; ${body} }`
    const sources = new Map([['A.sol', text]])
    const viaIR = mode === 'through IR'
    const steps = compileSteps({ sources, main: 'A.sol', contract: 'A', viaIR })
    let step = steps.next()
    while (step.done !== true) {
      // The official console compiles without the optimiser.
      const input = step.value.input.replace('"enabled":true', `"enabled":${mode !== 'plain'}`)
      step = steps.next(runCompiler({ ...step.value, input }))
    }
    return timeInCode(step.value.code)
  }

  it.each([
    ['uint public at = block.timestamp + 1 hours;', 3600],
    [returning('block.timestamp + n * 30 days'), 2_592_000],
    [returning('block.timestamp + 100 days'), 8_640_000],
    [returning('block.timestamp + 5 minutes'), 300],
    [returning('block.timestamp + n * 1 minutes'), 60],
    [returning('block.timestamp + 45 seconds'), 45],
    [returning('block.timestamp - 1 days'), 86_400],
    [returning('block.timestamp / 2592000'), 2_592_000],
    [returning('block.timestamp % 1 days'), 86_400],
    [returning('block.timestamp.add(n.mul(1 days))'), 86_400],
    [`uint fee = 1000; uint term = 52 weeks; ${returning('block.timestamp + term')}`, 31_449_600],
    [`${STORES} ${returning('at + 1 days')}`, 86_400],
    [`${STORES} ${requiring('n > at + 10 minutes')} ${returning('at + 10 minutes')}`, 600],
    [`${STORES} uint term = 1 days; ${returning('at + term')}`, 86_400],
    [`${STORES_EACH} ${requiring('at[0] > at[n] + 1 days')}`, 86_400],
    [`${STORES_EACH} ${requiring('block.timestamp > at[n] + 1 days')}`, 86_400],
    [`${returning('block.timestamp / 1000')} ${requiring('block.timestamp > n + 1 days')}`, 86_400],
    [
      `uint public at = block.timestamp + 1 hours * 1000; ${returning('block.timestamp + 1 days')}`,
      86_400,
    ],
    [
      `function t() internal view returns (uint) { return block.timestamp; } ${returning('t() + 1 days')}`,
      86_400,
    ],
    [
      'function f() public view returns (uint t) { assembly { t := add(timestamp(), 3600) } }',
      3600,
    ],
  ])('finds the seconds of %s', (body, seconds) => {
    expect(timeOf(body)?.seconds).toBe(seconds)
  })

  it.each([
    returning('block.timestamp / 1000 + 1 days'),
    returning('block.timestamp / 1000 / 1 days'),
    returning('block.timestamp / (1 days * 1000)'),
    returning('block.timestamp + 1 days * 1000'),
    returning('block.timestamp + 15 minutes * 1000'),
    returning('block.timestamp + n * 1 minutes * 1000'),
    returning('block.timestamp.div(1000).add(1 days)'),
    returning('block.timestamp % 100'),
    `uint term = 1 days; ${returning('block.timestamp + term * 1000')}`,
    `uint fee = 300; uint public price = 3600; ${STORES} ${returning('at')}`,
    `${STORES_EACH} ${requiring('n < 18000')}`,
    `string public name = "BBB"; ${returning('n * 1 days')}`,
  ])('finds no seconds in %s', (body) => {
    expect(timeOf(body)?.seconds).toBeUndefined()
  })

  // The check loses a factor that the optimiser of 0.8 moves into another routine. Such a contract needs an admission.
  const unlessMoved = (isMoved: boolean) => (isMoved ? it.fails : it)

  unlessMoved(mode === 'through IR').each([
    returning('block.timestamp + n * 24 * 60 * 60 * 1000'),
    returning('block.timestamp.add(n.mul(1 days).mul(1000))'),
    requiring('(block.timestamp - n) / 1000 > 1 days'),
    `${returning('block.timestamp + n * 1 days * 1000')} ${requiring('block.timestamp > n')}`,
  ])('finds no seconds in %s', (body) => {
    expect(timeOf(body)?.seconds).toBeUndefined()
  })

  unlessMoved(version === '^0.8.0' && mode !== 'plain')('finds no seconds after the factor', () => {
    expect(timeOf(returning('block.timestamp + n * 1000 * 1 hours'))?.seconds).toBeUndefined()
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
}
