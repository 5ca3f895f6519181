// @module-tag system
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { timeInCode } from '@bcos-ts/protocol/internal/abi'
import { afterAll, describe, expect, it } from 'vitest'
import { compileContract } from './compile.ts'
import { sourcesOfFile } from './source-reader.ts'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-time-'))
afterAll(() => rmSync(folder, { recursive: true }))

const MARKER = '// block.timestamp counts milliseconds'
const READS = 'uint public at = block.timestamp;'
const LOCK = 'uint public at = block.timestamp + 1 hours;'

/** `B.sol` is imported. The text of each file begins in line 2. */
function compile(version: string, main: string, other = '', suite?: 'guomi') {
  const pragma = `pragma solidity ${version};`
  const sources = new Map([
    [
      'A.sol',
      `${pragma} import "./B.sol"; // 时间锁时间锁时间锁时间锁时间锁时间锁时间锁时间锁\n${main}\n\n`,
    ],
    ['B.sol', `${pragma}\n${other}`],
  ])
  return compileContract({ sources, main: 'A.sol', contract: 'A', suite })
}

const timeUnitOf = (...given: Parameters<typeof compile>) => compile(...given).timeUnit

describe.each(['0.4.25', '0.5.2', '0.6.10', '^0.8.0'])('Solidity %s', (version) => {
  const library = `library L { uint constant DAY = 1 days;
    function day(uint n) internal pure returns (uint) { return n * DAY; }
    function one() internal pure returns (uint) { return 1; } }`

  it.each([
    ['the contract', `contract A { ${LOCK} }`, '', '1 hours in A.sol:2'],
    [
      'a base',
      `contract A is B { ${READS} }`,
      'contract B { uint d = 2 weeks; }',
      '2 weeks in B.sol:2',
    ],
    ['a library', `contract A { ${READS} uint d = L.day(1); }`, library, '1 days in B.sol:2'],
    [
      'a bound function',
      `contract A { using L for uint; uint d = block.timestamp.day(); }`,
      library,
      '1 days in B.sol:2',
    ],
    [
      'a created contract',
      'contract A { B b = new B(); }',
      `contract C { ${LOCK} } contract B is C {}`,
      '1 hours in B.sol:2',
    ],
    [
      'a contract that reads the time in assembly',
      'contract A { function f() public view returns (uint t) { assembly { t := timestamp() } t += 5 minutes; } }',
      '',
      '5 minutes in A.sol:2',
    ],
    [
      'a contract whose base alone has the marker',
      `contract A is B { ${LOCK} }`,
      `contract B {} ${MARKER}`,
      '1 hours in A.sol:2',
    ],
    [
      'the base of a contract with the marker',
      `${MARKER}\ncontract A is B {}`,
      `contract B { ${LOCK} }`,
      '1 hours in B.sol:2',
    ],
    [
      'a contract that takes the time from another one',
      'contract A { function f(B b) public view returns (uint) { return b.time() + 1 hours; } }',
      'interface B { function time() external view returns (uint); }',
      '1 hours in A.sol:2',
    ],
    [
      'a contract whose base reads the time under the marker',
      'contract A is B { uint d = 1 days; }',
      `${MARKER}\ncontract B { ${LOCK} }`,
      '1 days in A.sol:2',
    ],
    [
      'a contract with the marker in a text',
      `contract A { ${LOCK} string s = "${MARKER}"; }`,
      '',
      '1 hours in A.sol:2',
    ],
  ])('reports the time unit of %s', (_, main, other, place) => {
    expect(timeUnitOf(version, main, other)).toBe(place)
  })

  it.each([
    'uint at; function f() public view { require(block.timestamp >= at); }',
    'uint at; function f(uint wait) public { at = block.timestamp + wait; }',
    'uint at; function f() public { at += block.timestamp; }',
    'function f(uint at) public view { uint t = uint64(block.timestamp); require(t > at); }',
    'function f(uint at) public view { uint t; t = block.timestamp; require(t > at); }',
    'function f(uint at) public view { require(time() > at); } function time() public view returns (uint) { return block.timestamp; }',
    'function f() public view returns (uint) { return vested(block.timestamp); } function vested(uint t) internal pure returns (uint) { return t - 5; }',
    'uint last; function f() public { uint before = last; last = block.timestamp; require(last >= before + 60); }',
    'struct S { uint n; uint at; } mapping(uint => S) all; function f() public { all[1] = S(1, block.timestamp); } function g(uint d) public view returns (uint) { return all[1].at + d; }',
    'uint[] all; function f(uint d) public returns (bool) { all.push(block.timestamp); return all[0] < d; }',
    'function f(uint d) public view returns (bool) { return time() < d; } function time() internal view returns (uint t) { t = block.timestamp; }',
    'function f(uint d) public view { uint t; uint n; (t, n) = (block.timestamp, 1); require(t > d); }',
    'modifier past(uint t, uint d) { require(t > d); _; } function f(uint d) public past(block.timestamp, d) {}',
    'uint day = block.timestamp / 2592000;',
    'uint second = block.timestamp / 1000;',
    'uint second = block.timestamp % 86400;',
    'uint later = block.timestamp * 1000;',
    'uint later = block.timestamp + 86400000;',
    'uint part = block.timestamp >> 10;',
    'uint part = addmod(block.timestamp, 1, 86400);',
    'uint at = block.timestamp; function f() public { at++; }',
    'uint at = block.timestamp; function f() public { at /= 60; }',
    'uint at; function f(uint d) public { require((at = block.timestamp) > d); }',
    'function f(uint d) public view returns (bool) { return block.timestamp == d; }',
    'function f() public view returns (uint r) { uint t = block.timestamp; assembly { r := add(t, 60) } }',
    'uint[] all; function f(uint d) public returns (bool) { uint[] storage some = all; some.push(block.timestamp); return all[0] < d; }',
    'function time() public view returns (uint) { return block.timestamp; } function f() public view returns (uint) { return this.time() + 60; }',
    'function g(uint t) internal pure returns (uint) { return t + 60; } function f() public view { function (uint) pure returns (uint) h = g; h(block.timestamp); }',
    'function text(uint t) internal pure returns (bytes memory) { return new bytes(t / 86400); } bytes day = text(block.timestamp);',
    'using L for uint; function f(uint d) public view returns (uint) { return block.timestamp.add(d); }',
  ])('reports a calculation with the time: %s', (body) => {
    const math =
      'library L { function add(uint a, uint b) internal pure returns (uint) { return a + b; } }'
    expect(timeUnitOf(version, `contract A { ${body} }`, math)).toBe(
      'an operand of block.timestamp in A.sol:2 probably',
    )
  })

  it.each([
    [
      'the time of a contract that it calls',
      'contract A { function f(B b) public view returns (uint) { return b.time() + 3600; } }',
      `contract B { function time() public view returns (uint) { return block.timestamp; } }`,
    ],
    [
      'the time that a getter of another contract gives',
      'contract A { function f(B b) public view returns (uint) { return b.at() + 3600; } }',
      `contract B { ${READS} }`,
    ],
    [
      'the time that a library with the marker returns',
      'contract A { uint at = L.time() + 3600; }',
      `${MARKER}\nlibrary L { function time() internal view returns (uint) { return block.timestamp; } }`,
    ],
    [
      'the time that the constructor of a base gets',
      'contract A is B(block.timestamp) {}',
      'contract B { uint at; constructor(uint t) public { at = t + 3600; } }',
    ],
    [
      'the time that a created contract gets',
      'contract A { B b = new B(block.timestamp); }',
      'contract B { uint at; constructor(uint t) public { at = t + 3600; } }',
    ],
  ])('reports a calculation with %s', (_, main, other) => {
    expect(timeUnitOf(version, main, other)).toBe(
      'an operand of block.timestamp in A.sol:2 probably',
    )
  })

  it('says that a contract counts milliseconds only if its source does', () => {
    const countsMilliseconds = (main: string) => compile(version, main).countsMilliseconds
    expect(countsMilliseconds(`${MARKER}\ncontract A { ${LOCK} }`)).toBe(true)
    expect(countsMilliseconds('contract A { uint a = block.timestamp / 2592000; }')).toBeUndefined()
    expect(countsMilliseconds(`contract A { ${READS} uint price = 86400; }`)).toBeUndefined()
  })

  it.each([
    [
      'a contract that records the time',
      `contract A { struct S { uint at; } S[] all; uint[] times; mapping(uint => uint64) at; uint last; event E(uint at);
        function f(uint n) public returns (uint, bytes32) {
          uint t = block.timestamp; all.push(S(t)); times.push(t); at[n] = uint64(block.timestamp); last = t; emit E(block.timestamp);
          return (t, keccak256(abi.encodePacked(block.timestamp))); } }`,
      '',
    ],
    [
      'a contract that passes the time on',
      `contract A { struct S { uint n; uint at; } S s; mapping(uint => uint) at;
        function f(B b, uint n) public { require(at[n] == 0 && !(at[n] > 0)); b.set(int(block.timestamp)); new B(block.timestamp);
          keep(n, time()); s = S({ at: block.timestamp, n: n }); s.n += 1; }
        function time() internal view returns (uint) { return block.timestamp; }
        function keep(uint n, uint t) internal { at[n + 1] = t; } }`,
      'contract B { int t; constructor(uint at) public {} function set(int at) public { t = at; } }',
    ],
    [
      'a file with the marker that passes the time to a library',
      `${MARKER}\ncontract A { uint at = L.add(block.timestamp, 1 days * 1000); }`,
      'library L { function add(uint a, uint b) internal pure returns (uint) { return a + b; } }',
    ],
    [
      'comments and texts',
      `contract A { ${READS} string s = "1 days"; /* 1 days */ }`,
      `contract B { ${LOCK} }`,
    ],
    [
      'a contract that never reads the time',
      'contract A { struct S { uint timestamp; } S s; uint d = s.timestamp + 1; }',
      '',
    ],
    ['an unused function of a library', `contract A { ${READS} uint d = L.one(); }`, library],
    [
      'a contract that is only called',
      `contract A { ${READS} function f(B b) public { b.g(); } }`,
      'contract B { uint d; function g() public { d = block.timestamp + 1 days; } }',
    ],
    [
      'a file with the marker',
      `${MARKER}\ncontract A is B { ${LOCK} uint d = 1 days; }`,
      'contract B { uint t = block.timestamp; }',
    ],
    [
      'a file with the marker of imports',
      `${MARKER}, also in imports\ncontract A is B {}`,
      `contract B { ${LOCK} }`,
    ],
    ['a base with the marker', 'contract A is B {}', `${MARKER}\ncontract B { ${LOCK} }`],
  ])('reports nothing for %s', (_, main, other) => {
    expect(timeUnitOf(version, main, other)).toBeUndefined()
  })
})

it.each([
  ['0.4.25', 'contract A { uint at = now + 1 years; }', '', '1 years in A.sol:2'],
  ['0.6.10', 'contract A { uint at = now + 9 seconds; }', '', '9 seconds in A.sol:2'],
  [
    '0.6.10',
    'contract A { bytes c = type(B).creationCode; }',
    `contract B { ${LOCK} }`,
    '1 hours in B.sol:2',
  ],
  [
    '^0.8.0',
    'contract A { function f(uint d) public view returns (bool) { return T.unwrap(T.wrap(block.timestamp)) > d; } }',
    'type T is uint;',
    'an operand of block.timestamp in A.sol:2 probably',
  ],
  ['^0.8.0', 'contract A { uint now; uint at = now + 60; }', '', undefined],
  [
    '^0.8.0',
    'contract A is B { function g(uint t) internal override { at = t + 60; } }',
    'abstract contract B { uint at; function g(uint) internal virtual; function f() public { g(block.timestamp); } }',
    'an operand of block.timestamp in B.sol:2 probably',
  ],
  [
    '^0.8.0',
    'contract A { function f(B b) public view { try b.time{gas: 9000}() returns (uint t) { require(t > 60); } catch {} } }',
    'contract B { function time() public view returns (uint) { return block.timestamp; } }',
    'an operand of block.timestamp in A.sol:2 probably',
  ],
  [
    '^0.8.0',
    'contract A { uint at = later(); }',
    'uint constant D = 1 days; function later() view returns (uint) { return block.timestamp + D; }',
    '1 days in B.sol:2',
  ],
  [
    '^0.8.0',
    'contract A { function f() public view returns (uint t) { assembly { t := add(timestamp(), D) } } }',
    'uint constant D = 1 days;',
    '1 days in B.sol:2',
  ],
  [
    '^0.8.0',
    'contract A { T at = -T.wrap(block.timestamp); }',
    'type T is uint; using {back as -} for T global; function back(T t) pure returns (T) { return T.wrap(T.unwrap(t) - 1 days); }',
    '1 days in B.sol:2',
  ],
])('Solidity %s: %s', (version, main, other, place) => {
  expect(timeUnitOf(version, main, other)).toBe(place)
})

it.each([
  ['', /ERC20Permit\.sol/],
  [`${MARKER}, also in imports`, /^$/],
])('the comment "%s" above a token whose permits have deadlines', async (comment, place) => {
  const file = join(folder, 'Coin.sol')
  writeFileSync(
    file,
    `pragma solidity ^0.8.20; ${comment}
    import "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
    contract Coin is ERC20Permit { constructor() ERC20("C", "C") ERC20Permit("C") {} }`,
  )
  const { timeUnit = '', code } = compileContract(await sourcesOfFile(file, folder))
  expect(timeUnit).toMatch(place)
  expect(timeInCode(code)).toEqual({ isCalculated: true, seconds: undefined })
})

it('a contract for a national chain has its time unit too', () => {
  expect(timeUnitOf('^0.8.0', `contract A { ${LOCK} }`, '', 'guomi')).toBe('1 hours in A.sol:2')
})

it.each([
  ['', /VestingWallet\.sol/],
  [MARKER, /VestingWallet\.sol/],
  [`${MARKER}, also in imports`, /^$/],
])('the comment "%s" above a contract of OpenZeppelin', async (comment, place) => {
  const file = join(folder, 'A.sol')
  const text = `pragma solidity ^0.8.20; ${comment}
    import "@openzeppelin/contracts/finance/VestingWallet.sol";
    contract A is VestingWallet { constructor(uint64 at) VestingWallet(msg.sender, at, at) {} }`
  writeFileSync(file, text)
  const { timeUnit = '', countsMilliseconds } = compileContract({
    ...(await sourcesOfFile(file, folder)),
    contract: 'A',
  })
  expect(timeUnit).toMatch(place)
  expect(countsMilliseconds).toBe(timeUnit === '' || undefined)
})
