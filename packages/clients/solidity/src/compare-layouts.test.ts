// @module-tag system
import { describe, expect, it } from 'vitest'
import { layoutConflicts } from './compare-layouts.ts'
import { compileAllSteps, runSteps } from './compile-steps.ts'
import { runCompiler } from './run-compiler.ts'

async function conflictsOf(old: string, next: string, pragma = '^0.8.20') {
  const text = `pragma solidity ${pragma}; contract Old { ${old} } contract Next { ${next} }`
  const request = { sources: new Map([['A.sol', text]]), main: 'A.sol' }
  const all = await runSteps(compileAllSteps(request), async (run) => runCompiler(run))
  const [before, after] = ['Old', 'Next'].map((name) => all.find((one) => one.name === name))
  return layoutConflicts(before!.storage!, after!.storage!)
}

const namespace = (id: string, members: string): string =>
  `\n/// @custom:storage-location erc7201:${id}\nstruct S { ${members} }`
const [SMALL, LARGE] = ['struct S { uint a; }', 'struct S { uint a; uint b; }']

describe('a new version', () => {
  it.each([
    ['a variable at the end', 'uint8 a;', 'uint8 a; uint8 b; string c;'],
    ['a constant', 'uint a;', 'uint constant B = 1; uint a;'],
    [
      'a larger struct in a mapping',
      `${SMALL} mapping(uint => S) m; uint z;`,
      `${LARGE} mapping(uint => S) m; uint z;`,
    ],
    ['a larger struct at the end', `${SMALL} S s;`, `${LARGE} S s;`],
    ['a variable in a gap', 'uint[9] __gap; uint z;', 'uint a; uint[8] __gap; uint z;'],
    ['another enum value', 'enum E { A } E e;', 'enum F { A, B } F e;'],
    ['other names of types', 'address payable a; uint b;', 'type T is uint; Old a; T b;'],
    ['a larger namespace', namespace('a', 'uint a;'), namespace('a', 'uint a; uint b;')],
    ['a struct that contains itself', 'struct S { S[] all; } S s;', 'struct T { T[] all; } T s;'],
    [
      'another value of a key',
      'enum K { A } mapping(K => uint) m;',
      'enum L { A, B } mapping(L => uint) m;',
    ],
    [
      'a larger struct that contains itself in a mapping',
      'struct S { mapping(uint => S) m; } S s;',
      'struct S { mapping(uint => S) m; uint z; } S s;',
    ],
    [
      'other names in an external function',
      'enum K { A } function(K, Old) external f;',
      'enum L { A, B } function(L, address) external f;',
    ],
  ])('may have %s', async (_, old, next) => {
    expect(await conflictsOf(old, next)).toEqual([])
  })

  it.each([
    ['uint a;', 'uint b; uint a;', 'a has moved from slot 0 to slot 1'],
    ['uint8 a;', 'bool b; uint8 a;', 'a has moved from slot 0 to slot 0, byte 1'],
    ['uint a;', 'uint b;', 'b has taken the place of a in slot 0'],
    ['uint a; uint b;', 'uint a;', 'b is missing in slot 1'],
    ['uint a;', 'int a;', 'a has changed from uint256 to int256'],
    ['uint[2] a;', 'uint[] a;', 'a has changed from array[2] to array'],
    [
      'mapping(uint => uint) a;',
      'mapping(string => uint) a;',
      'a has changed from mapping(uint256) to mapping(string)',
    ],
    [
      'uint[9] __gap; uint z;',
      'uint a; uint[9] __gap; uint z;',
      'z has moved from slot 9 to slot 10',
    ],
    [
      `${SMALL} S[] all;`,
      `${LARGE} S[] all;`,
      'all[] has new members, which move what is stored behind it',
    ],
    [`${SMALL} S s; uint z;`, `${LARGE} S s; uint z;`, 'z has moved from slot 1 to slot 2'],
    [`${LARGE} S s;`, `${SMALL} S s;`, 's.b is missing'],
    [
      `${SMALL} struct T { S s; uint z; } T t;`,
      `${LARGE} struct T { S s; uint z; } T t;`,
      't.s has new members, which move what is stored behind it',
    ],
    ['enum E { A, B } E e;', 'enum E { A, C, B } E e;', 'the value B of e has lost its number'],
    [namespace('a', 'uint a;'), namespace('a', 'uint b; uint a;'), 'S.b has taken the place of a'],
    [
      namespace('a', 'uint a;'),
      namespace('b', 'uint a;'),
      'S has moved from erc7201:a to erc7201:b',
    ],
    [
      'type P is uint8; mapping(P => uint) m;',
      'type P is int8; mapping(P => uint) m;',
      'm has changed from mapping(uint8) to mapping(int8)',
    ],
    [
      'type P is uint8; function(P) external f;',
      'type P is int8; function(P) external f;',
      'f has changed from function(uint8) to function(int8)',
    ],
    ['function() f;', 'function() f;', 'f is an internal function, which points into the old code'],
    [
      'struct S { S[] all; } S s;',
      'struct S { S[] all; uint z; } S s;',
      's.all[] has new members, which move what is stored behind it',
    ],
    [
      `${SMALL} struct T { T[] all; S s; } T t;`,
      `${LARGE} struct T { T[] all; S s; } T t;`,
      't.all[] has new members, which move what is stored behind it',
    ],
  ])('may not change %j into %j', async (old, next, conflict) => {
    expect(await conflictsOf(old, next)).toEqual([conflict])
  })

  it.each([
    ['mapping(K => uint) m;', 'm(key)'],
    ['mapping(uint => mapping(K => uint)) m;', 'm[](key)'],
    ['struct S { mapping(K => uint)[] m; } S s;', 's.m[](key)'],
    ['function(uint, K) external f;', 'f(parameter 2)'],
    ['function() external returns (K[] memory) f;', 'f(result 1)[]'],
  ])('may not reorder the enum of %j', async (code, path) => {
    expect(await conflictsOf(`enum K { A, B } ${code}`, `enum K { B, A } ${code}`)).toEqual([
      `the value A of ${path} has lost its number`,
    ])
  })

  it('has the size of its enums checked before Solidity 0.8', async () => {
    const [old, next] = [256, 257].map((length) => {
      const values = Array.from({ length }, (_, index) => `V${index}`)
      return `enum E { ${values.join()} } E[] all; function(uint) external f;`
    })
    expect(await conflictsOf(old!, next!, '^0.6.0')).toEqual([
      'all[] has changed from enum to enum of two bytes',
    ])
  })

  it('is checked with Solidity 0.6 too', async () => {
    const [old, next] = [`${SMALL} S[] all;`, `${LARGE} S[] all;`]
    expect(await conflictsOf(old, next, '^0.6.0')).toHaveLength(1)
  })
})
