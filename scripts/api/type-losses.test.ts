import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { sourceProgram } from './source-program.ts'
import { type Entries, typeLosses } from './type-losses.ts'

/** A name, a source in which `NEW` stands for a further member, and the path to this member. */
const KINDS: readonly (readonly [name: string, source: string, line: string])[] = [
  ['an interface', 'export interface A { a: 1; NEW }', 'A'],
  ['an interface without required members', 'export interface A { a?: 1; NEW }', 'A'],
  ['a merged interface', 'export interface A { a: 1 }; export interface A { NEW }', 'A'],
  ['a base', 'interface B { NEW }; export interface A extends B { a: 1 }', 'A'],
  [
    'a base with members left out',
    "interface B { a: 1; c: 1; NEW }; export interface A extends Omit<B, 'c'> {}",
    'A',
  ],
  ['an alias', 'export type A = { a: 1; NEW }', 'A'],
  ['a read-only alias', 'export type A = Readonly<{ a: 1; NEW }>', 'A'],
  ['a generic alias', 'export type A<T> = { a: T; NEW }', 'A'],
  ['an intersection', 'export type A = { a: 1 } & { NEW }', 'A'],
  ['a generic intersection', 'export type A<T> = T & { a: 1; NEW }', 'A'],
  ['a union', 'export type A = { a: 1; NEW } | { c: 1 }', 'A'],
  ['nested options', 'export interface A { x?: { y: { a: 1; NEW } | undefined } }', 'A.x.y'],
  ['the items of a list', 'export interface A { x: readonly { a: 1; NEW }[] }', 'A.x[]'],
  ['a parameter', 'export function f(x: 1, y?: { a: 1; NEW }): void {}', 'f(2)'],
  ['an arrow function', 'export const f = (x: { a: 1; NEW }): void => {}', 'f(1)'],
  ['a result of a callback', 'export interface A { f: () => { a: 1; NEW } }', 'A.f()'],
  [
    'a type that only a method names',
    'interface B { a: 1; NEW }; export class A { f(x: Promise<B>): void {} }',
    'A.f(1)[]',
  ],
  [
    'a type that only another hidden type names',
    'interface C { a: 1; NEW }; interface B { c?: C }; export function f(x: B): void {}',
    'f(1).c',
  ],
  [
    'a type that only `typeof` leads to',
    'function g(x: { a: 1; NEW }): void {}; export interface A { g: typeof g }',
    'A.g(1)',
  ],
  ['a renamed export', 'interface B { a: 1; NEW }; export type { B as A }', 'A'],
]

const MEMBERS = { none: '', optional: 'b?: 1', property: 'b: 1', method: 'b(): void' } as const

/** Changes that are not one more member in braces. */
const REWRITES: readonly (readonly [name: string, before: string, after: string, line: string])[] =
  [
    [
      'a further base',
      'export interface A { a: 1 }',
      'interface B { b: 1 }; export interface A extends B { a: 1 }',
      'A',
    ],
    [
      'a further key of a record',
      "type K = 'a'; export function f(x: Record<K, 1>): void {}",
      "type K = 'a' | 'b'; export function f(x: Record<K, 1>): void {}",
      'f(1)',
    ],
    [
      'an optional member under `Required`',
      'interface B { a?: 1 }; export type A = Required<B>',
      'interface B { a?: 1; b?: 1 }; export type A = Required<B>',
      'A',
    ],
    [
      'an abstract member',
      'export abstract class A { abstract a: 1; c = 1 }',
      'export abstract class A { abstract a: 1; abstract b: 1; c = 1 }',
      'A',
    ],
  ]

const FREE: readonly (readonly [name: string, source: string])[] = [
  ['a class', 'export class A { a: 1; NEW }'],
  ['a private member', 'export class A { #x?: { a: 1; NEW }; private y?: { a: 1; NEW } }'],
  ['a type inside a function', 'export function f(): void { let x: { a: 1; NEW } }'],
  ['a type that no export leads to', 'interface B { NEW }; export interface A { a: 1 }'],
  ['a constant', 'export declare const a: { a: 1; NEW }'],
]

const returning = (type: string): string => `export declare function f(): ${type}`

/** What a reader loses, and other changes of a signature. */
const LOSSES: readonly (readonly [before: string, after: string, loss: string])[] = [
  ['export const a = 1, b = 1', 'export const a = 1', 'b: is gone'],
  ['export class A {}', 'export interface A {}', 'A: is gone'],
  ['export interface A { a: 1; b: 1 }', 'export interface A { a: 1 }', 'A.b: is gone'],
  ['export interface A { f(): 1 }', 'export interface A { f?(): 1 }', 'A.f: can be undefined'],
  [
    'export declare function f(): string',
    'export declare function f(): number',
    'f(): can be number',
  ],
  [
    'export function f(a?: 1): void {}',
    'export function f(a: 1): void {}',
    'f: needs more arguments',
  ],
  [
    'export function f(x: { a?: 1 }): void {}',
    'export function f(x: {}): void {}',
    'f(1).a: is gone',
  ],
  [
    'export function g(a: 1, b: 1): void {}',
    'export function g(...a: [1]): void {}',
    'g(2): is gone',
  ],
  ["export type A = 'a' | 'b'", "export type A = 'a'", 'A: refuses "b"'],
  ['export declare function f(): 1', 'export declare function f(): void', 'f(): can be undefined'],
  [
    'export function f(a: readonly [1]): void {}',
    'export function f(a: readonly [1, 1]): void {}',
    'f(1).1: is required',
  ],
  // What a program loses that implements a port.
  [
    `${returning('Uint8Array')}; export interface A { own: typeof f }`,
    `${returning('Uint8Array<ArrayBuffer>')}; export interface A { own: typeof f }`,
    'A.own(): is narrowed from Uint8Array<ArrayBufferLike> to Uint8Array<ArrayBuffer>',
  ],
  ['export interface A { f(): void }', 'export interface A { f(): 1 }', 'A.f(): refuses undefined'],
  [
    "export interface A { f: (a: 'a') => 1 }",
    "export interface A { f: (a: 'a' | 'b') => 1 }",
    'A.f(1): can be "b"',
  ],
  [
    'export interface A { f: (a: { a: 1 }) => 1 }',
    'export interface A { f: (a: { a: 1 } | { b: 1 }) => 1 }',
    'A.f(1).a: is gone',
  ],
  [
    'export interface A { f(a: string): 1 }',
    'export interface A { f(a: string): 1; f(a: number): 1 }',
    'A.f(1): can be number',
  ],
  // What a program loses that keeps bytes in a variable, or passes them to a `Blob`.
  [
    returning('Uint8Array'),
    returning('Uint8Array<ArrayBuffer>'),
    'f(): is narrowed from Uint8Array<ArrayBufferLike> to Uint8Array<ArrayBuffer>',
  ],
  [
    returning('Uint8Array<any>'),
    returning('Uint8Array'),
    'f(): is narrowed from Uint8Array<any> to Uint8Array<ArrayBufferLike>',
  ],
  [
    returning('Uint8Array<ArrayBuffer>'),
    returning('Uint8Array'),
    'f(): can be Uint8Array<ArrayBufferLike>',
  ],
  [
    returning('Uint8Array'),
    `import type { hash } from 'other'; ${returning('ReturnType<typeof hash>')}`,
    'f(): has a type that cannot be compared',
  ],
  [returning('Uint8Array'), returning('Int8Array'), 'f(): can be Int8Array<ArrayBufferLike>'],
]

/** Changes that no program notices. */
const HARMLESS: readonly (readonly [before: string, after: string])[] = [
  ['export function f(a: 1): void {}', 'export function f(a: 1 | 2, b?: 1): void {}'],
  [
    'export declare function f(): { a: 1 }',
    'interface B { a: 1; b: 1 }; export declare function f(): B',
  ],
  [
    'export declare function f(a: 1): 1',
    'export declare function f(): 2; export declare function f(a: 1): 1',
  ],
  ['export function h(a: 1, b?: 1): void {}', 'export function h(...a: [1, 1?]): void {}'],
  ["export type A = 'a'", "export type A = 'a' | 'b'"],
  [
    "export type K = 'a' | 'b'; export interface A { f: (a?: K) => 1 }",
    "export type K = 'a' | 'b' | 'c'; export interface A { f: (a?: K) => 1 }",
  ],
  ['export function f(a: () => 1): void {}', 'export function f(a: () => void): void {}'],
  [returning('void'), returning('1')],
  [returning('Uint8Array'), returning('Uint8Array<any>')],
  [returning('Uint8Array<ArrayBuffer>'), returning('Uint8Array<any>')],
  [
    'export function f(a: Uint8Array<ArrayBuffer>): void {}',
    'export function f(a: Uint8Array): void {}',
  ],
]

const withMember = (source: string, member: keyof typeof MEMBERS): string =>
  source.replaceAll('NEW', MEMBERS[member])

// One program holds every source as a package, because each program reads the standard library.
const sources = [
  ...[...KINDS, ...FREE].flatMap(([, source]) =>
    Object.values(MEMBERS).map((member) => source.replaceAll('NEW', member)),
  ),
  ...REWRITES.flatMap(([, before, after]) => [before, after]),
  ...[...LOSSES, ...HARMLESS].flatMap(([before, after]) => [before, after]),
]
const modules = sources.map((_, index) => ({
  name: `p${index}`,
  source: `/packages/p${index}/src/index.ts`,
}))
const program = sourceProgram(
  modules,
  (path) =>
    sources[modules.findIndex(({ source }) => source === path)] ?? readFileSync(path, 'utf8'),
)

const entriesOf = (source: string): Entries => ({
  program,
  files: new Map([['p', modules[sources.indexOf(source)]!.source]]),
})

const lost = (before: string, after: string): readonly string[] =>
  typeLosses(entriesOf(before), entriesOf(after)).map((line) => line.slice('p '.length))

describe.each(KINDS)('%s', (_, source, line) => {
  it.each([
    ['a required property', 'none', 'property'],
    ['a required method', 'none', 'method'],
    ['an optional member that becomes required', 'optional', 'property'],
  ] as const)('may not get %s', (_change, before, after) => {
    expect(lost(withMember(source, before), withMember(source, after))).toContain(
      `${line}.b: is required`,
    )
  })

  it('may get an optional member', () => {
    expect(lost(withMember(source, 'none'), withMember(source, 'optional'))).toEqual([])
  })
})

it.each(REWRITES)('sees %s', (_, before, after, line) => {
  expect(lost(before, after)).toEqual([`${line}.b: is required`])
})

it.each(FREE)('lets %s grow', (_, source) => {
  expect(lost(withMember(source, 'none'), withMember(source, 'property'))).toEqual([])
})

it.each(LOSSES)('sees the loss from `%s` to `%s`', (before, after, loss) => {
  expect(lost(before, after)).toContain(loss)
})

it.each(HARMLESS)('allows `%s` to become `%s`', (before, after) => {
  expect(lost(before, after)).toEqual([])
})
