import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import {
  abiOf,
  createNativeContracts,
  defineContract,
  helloWorld,
  native,
  type NativeContract,
  refuse,
} from '@bcos-ts/precompiled'
import { versionsOf } from '@bcos-ts/precompiled/internal/versions'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import { afterAll, describe, expect, expectTypeOf, it } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-versions-'))
afterAll(() => rmSync(folder, { recursive: true }))

const FILES: Readonly<Record<string, string>> = {
  'quota.mts': `import { bonusOf, feeOf, guarded } from './rules.mts'
import * as texts from './texts.mts'
import { round } from './node_modules/rounding/index.mjs'
const LIMITS = { first: 100n }
const OWNERS = new Set(['0x01'])
let amount = 'of another function'
let calls = 0, resets = 0
export const other = () => [amount, LIMITS]
export default ({ defineContract, refuse }, bonus = 1n) => defineContract({
  name: 'Quota', address: 0x5100, summary: 'Counts.', state: { used: 'uint64' }, events: ['Used(uint64 amount)'],
  functions: {
    'use(uint64 amount)'({ state, sender }, amount) {
      if (amount > LIMITS.first + bonus && !OWNERS.has(sender)) refuse(texts.tooMuch)
      calls += 1, resets++, bonusOf(sender)
      state.used.set(round(amount + feeOf(amount), 'up'))
    },
    'reset()': { run: guarded(({ state }) => state.used.set(0n)), criticalFields: () => ['a'] },
  },
})`,
  'rules.mts': `const RATE = 3n
export const feeOf = (amount) => (amount > 9n ? feeOf(amount / 2n) : amount * RATE)
export const guarded = (run) => (call) => run(call)
const TIERS = { gold: 5n, base: 6n }, STEP = 7n
const times = (one, other) => one * other
const tripled = times.bind(null, 11n)
export const bonusOf = (name) => {
  if (/^[a-z,]{2}$/.test(name)) { const STEP = 0xFFn; return STEP }
  return tripled(Object.values(TIERS)[0]) + STEP * 1000n + { 'it': BigInt(\`\${name}\`) }.it
}`,
  'texts.mts': `export const tooMuch = 'too much'`,
  'node_modules/rounding/index.mjs': 'export const round = (value) => value',
}

/** The fingerprint of the contract in these files, after a text in them was replaced. Node.js itself loads them. */
function fingerprintAfter(before = '', after = ''): string {
  expect(Object.values(FILES).join()).toContain(before)
  const project = mkdtempSync(join(folder, 'project-'))
  for (const [name, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(project, name)), { recursive: true })
    writeFileSync(join(project, name), text.replaceAll(before, after))
  }
  const { default: define } = createRequire(import.meta.url)(join(project, 'quota.mts'))
  return versionsOf([define({ defineContract, refuse })])[0]!.fingerprint
}

describe('the fingerprint of a version', () => {
  const FINGERPRINT = '1a198405fb058936'

  it('is the same in every release, because nodes have stored it', () => {
    expect(fingerprintAfter()).toBe(FINGERPRINT)
    expect(versionsOf([helloWorld])[0]?.fingerprint).toBe('0000000000005001')
  })

  it.for([
    ['a function', 'amount >', 'amount >='],
    ['a constant', '100n', '200n'],
    ['a set', "'0x01'", "'0x02'"],
    ['an argument of a factory', 'bonus = 1n', 'bonus = 2n'],
    ['a helper in another file', '/ 2n', '/ 4n'],
    ['a constant of that helper', 'RATE = 3n', 'RATE = 4n'],
    ['a blank in a pattern', '[a-z,]', '[a-z, ]'],
    ['a sign in a pattern', '[a-z,]', '[a-z,;]'],
    ['a count in a pattern', '{2}', '{2,}'],
    ['a constant whose name a block declares again', 'STEP = 7n', 'STEP = 8n'],
    ['a bound argument', '11n', '12n'],
    ['a bound function', 'one * other', 'one + other'],
    ['the order of members', 'gold: 5n, base: 6n', 'base: 6n, gold: 5n'],
    ['brackets that change the order', '+ STEP * 1000n +', '+ STEP * (1000n + 0n) +'],
    ['a wrapped function', 'set(0n)', 'set(1n)'],
    ['the wrapper', '=> run(call)', '=> void run(call)'],
    ['a text of a refusal', 'too much', 'too  much'],
    ['the name, which receipts have', "'Quota'", "'Limit'"],
    ['an event', 'Used(uint64', 'Used(uint64 indexed'],
    ['a variable', "used: 'uint64'", "used: 'uint128'"],
    ['an option', 'criticalFields', 'allowsDelegatedCalls: true, criticalFields'],
    ['a new function', "'reset()'", "'more()': () => {}, 'reset()'"],
  ] as const)('changes with %s', ([, before, after]) => {
    expect(fingerprintAfter(before, after)).not.toBe(FINGERPRINT)
  })

  it.for([
    ['line ends of Windows', '\n', '\r\n'],
    ['a comment', '      if (', "      // LIMITS can't be\n /* more */ if ("],
    [
      'a formatter',
      "(round(amount + feeOf(amount), 'up'))",
      '(\n round(amount+feeOf(amount), "up"),\n);',
    ],
    ['brackets that clarify', 'STEP * 1000n', '(STEP * 1000n)'],
    ['brackets around a parameter', 'bonusOf = (name)', 'bonusOf = name'],
    ['the case of digits', '0xFFn', '0xffn'],
    ['a separator of digits', '1000n', '1_000n'],
    ['quotes around a key', "'it':", 'it:'],
    ['a type in a template', 'name}`', '(name as string)!}`'],
    ['types', 'feeOf = (amount)', 'feeOf = (amount: bigint): bigint'],
    ['a member for a later version', 'first: 100n', 'first: 100n, second: 500n'],
    ['a further export', "'too much'", "'too much', later = 'later'"],
    ['an outer variable with the name of a parameter', 'of another function', 'changed'],
    ['the value of a counter', 'calls = 0, resets = 0', 'calls = 7, resets = 8'],
    ['an update of a library', '(value) => value', '(value) => value + 0n'],
    ['the summary', 'Counts.', 'Adds.'],
    ['the keys of parallel calls', "['a']", "['b']"],
  ] as const)('stays with %s', ([, before, after]) => {
    expect(fingerprintAfter(before, after)).toBe(FINGERPRINT)
  })

  it('covers a contract on raw tables, and a wrapper around one of its functions', () => {
    const raw = (result: bigint, factor: bigint): NativeContract => {
      const inner = native('get() view returns (uint256)', { run: () => result })
      const run: typeof inner.run = (call, args) => (factor > 0n ? inner.run(call, args) : 0n)
      const { name, summary, memory } = helloWorld
      return {
        name,
        summary,
        memory,
        address: 0x5100,
        unknown: 'empty',
        functions: [{ ...inner, run }],
      }
    }
    const all = [raw(1n, 1n), raw(1n, 1n), raw(2n, 1n), raw(1n, 0n)]
    expect(new Set(versionsOf(all).map(({ fingerprint }) => fingerprint)).size).toBe(3)
  })
})

describe('the versions at an address', () => {
  const version = (since: number, state: Readonly<Record<string, string>>) =>
    defineContract({ name: 'Lots', address: 0x5100, since, state, functions: {} })
  const assemble = (...custom: NativeContract[]) =>
    createNativeContracts({ builtIn: [], extensions: custom })
  const LOT = 'mapping(uint id => (uint64 gross, uint64 net))'

  it('may add, drop and respell variables', () => {
    const respelt = 'mapping(uint256 => (uint64 gross,uint64 net))'
    expect(() =>
      assemble(
        version(9, { lot: respelt }),
        version(0, { lot: LOT }),
        version(5, { more: 'bool' }),
      ),
    ).not.toThrow()
  })

  it.for([
    'mapping(uint => (uint64 net, uint64 gross))',
    'mapping(uint => (uint64 gross, uint64 net, bool isCold))',
    'mapping(address => (uint64 gross, uint64 net))',
  ])('cannot read an earlier variable as %s', (lot) => {
    expect(() => assemble(version(0, { lot: LOT }), version(5, {}), version(9, { lot }))).toThrow(
      'the version of block 9 would misread lot, which an earlier version stores as mapping(uint256 => (uint64 gross, uint64 net))',
    )
  })

  it('need different heights, which are block numbers', () => {
    expect(() => assemble(version(5, {}), version(5, {}))).toThrow('needs a later block as since')
    for (const since of [-1, 1.5, Number.NaN, '5', 5n]) {
      const contract = Object.assign(version(0, {}), { since })
      expect(() => assemble(contract)).toThrow('since must be a block number')
    }
  })
})

it('gives the ABI of a contract literal types', () => {
  const contract = defineContract({
    name: 'Lots',
    address: 0x5100,
    events: ['Packed(uint indexed id, string)'],
    functions: { 'weigh((uint[2] grams, bool)[] lots) view returns (int)': () => 0n },
  })
  const abi = [
    {
      type: 'function',
      name: 'weigh',
      stateMutability: 'view',
      inputs: [
        {
          name: 'lots',
          type: 'tuple[]',
          components: [
            { name: 'grams', type: 'uint256[2]' },
            { name: '', type: 'bool' },
          ],
        },
      ],
      outputs: [{ name: '', type: 'int256' }],
    },
    {
      type: 'event',
      name: 'Packed',
      anonymous: false,
      inputs: [
        { name: 'id', type: 'uint256', indexed: true },
        { name: '', type: 'string' },
      ],
    },
  ] as const satisfies typeof contract.abi
  expect(contract.abi).toMatchObject(abi)
  expectTypeOf(abiOf(contract)[0]!.name).toEqualTypeOf<'weigh' | 'Packed'>()
  expectTypeOf(abiOf(helloWorld)).toEqualTypeOf<AbiItem[]>()
})
