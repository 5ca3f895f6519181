/// <reference types="node" />
/**
 * Gives each version of a custom contract a fingerprint, by which nodes notice changed code before it changes a result. It
 * covers the declaration, the text of the functions, and the constants and helper functions that these use. Comments,
 * layout, types and the code of installed packages do not count, so that a formatter or an update changes nothing.
 *
 * Nodes store fingerprints and compare them across releases: never change how one is computed.
 * @module
 */
import { CONTRACT_VERSIONS_MAX, type ContractVersion } from '@bcos-ts/protocol/internal/parts'
import { InvalidDeclarationError } from '../errors.ts'
import type { NativeContract } from '../framework/declaration.ts'
import { type Closure, type Code, fileOf, freeNamesOf, withClosures } from './closures.ts'
import { sinceOf } from './schedule.ts'
import { sourceOf } from './source.ts'

/** Each fingerprint is taken once, before a call can fill a cache of its contract. */
const fingerprints = new WeakMap<NativeContract, string>()

/** The versions of these custom contracts, earliest first. It needs Node.js. */
export function versionsOf(contracts: readonly NativeContract[]): readonly ContractVersion[] {
  if (contracts.length > CONTRACT_VERSIONS_MAX) {
    const reason = `a node takes ${CONTRACT_VERSIONS_MAX} versions at most`
    throw new InvalidDeclarationError('contracts', reason)
  }
  const unknown = contracts.filter((one) => !one.sameResultsAs && !fingerprints.has(one))
  if (unknown.length > 0) {
    withClosures((closureOf) => {
      for (const one of unknown) fingerprints.set(one, fingerprintOf(one, closureOf))
    })
  }
  return contracts
    .map((one) => ({
      address: one.address,
      since: sinceOf(one),
      fingerprint: one.sameResultsAs ?? fingerprints.get(one)!,
    }))
    .toSorted((one, other) => one.since - other.since || one.address - other.address)
}

function fingerprintOf(contract: NativeContract, closureOf: (code: Code) => Closure): string {
  const { name, extension, memory, unknown, events, stateTypes, functions } = contract
  const ofFunctions = functions
    .toSorted((one, other) => compare(one.selectorText, other.selectorText))
    .map((one) => [one.selectorText, one.charges, one.existsIn, Reflect.get(one, 'run')])
  const parts = [name, extension, memory, unknown, stateTypes, events?.toSorted(), ofFunctions]
  const text = new Describer(closureOf).describe(parts)
  return process.getBuiltinModule('node:crypto').hash('sha256', text).slice(0, 16)
}

const compare = (one: string, other: string): number => Number(one > other) - Number(one < other)

/** Turns values and functions into a text that is equal if they are. */
class Describer {
  readonly #closureOf: (code: Code) => Closure
  readonly #seen = new Map<object, number>()

  constructor(closureOf: (code: Code) => Closure) {
    this.#closureOf = closureOf
  }

  /** `user` is the script of the function that uses the value. */
  describe(value: unknown, user?: string): string {
    if (typeof value === 'string') return JSON.stringify(value)
    if (typeof value === 'bigint') return `${value}n`
    if (!isReference(value)) return String(value)
    const seen = this.#seen.get(value)
    if (seen !== undefined) return `#${seen}`
    this.#seen.set(value, this.#seen.size)
    return isCode(value) ? this.#code(value, user) : this.#object(value, user)
  }

  #object(value: object, user: string | undefined): string {
    const { types } = process.getBuiltinModule('node:util')
    const list = (items: Iterable<unknown>): string =>
      `[${Array.from(items, (item) => this.describe(item, user)).join()}]`
    if (Array.isArray(value) || types.isSet(value) || types.isMap(value)) return list(value)
    if (types.isTypedArray(value)) return `[${value.join()}]`
    if (types.isRegExp(value)) return String(value)
    if (types.isDate(value)) return `date ${value.getTime()}`
    // An instance of a class, such as a logger, has its state where nobody can compare it.
    if (!isPlain(value)) return 'instance'
    return list(Object.entries(value).toSorted(([one], [other]) => compare(one, other)))
  }

  #code(code: Code, user: string | undefined): string {
    const source = sourceOf(code)
    if (source !== undefined) return this.describe(source)
    const { script, variables } = this.#closureOf(code)
    if (user !== undefined && script !== user && isOfPackage(fileOf(script))) return 'library'
    const text = Function.prototype.toString.call(code)
    const plain = tokensOf(text).join(' ')
    const names = [...new Set(text.match(WORD))].filter(
      (name) => variables.has(name) && name !== 'this' && !isAssigned(name, plain),
    )
    const used = freeNamesOf(text, names.toSorted(), this.#closureOf).map(
      (name) => `${name}=${this.describe(usedPartOf(variables.get(name), name, plain), script)}`,
    )
    return JSON.stringify([plain, used])
  }
}

const isReference = (value: unknown): value is object => Object(value) === value
const isCode = (value: object): value is Code => typeof value === 'function'
const isPlain = (value: object): boolean =>
  Object.getPrototypeOf(Object.getPrototypeOf(value) ?? Object.prototype) === null

/** A variable that the function changes, such as a counter for a test, is no constant. `tokens` has a blank between all signs. */
function isAssigned(name: string, tokens: string): boolean {
  const word = `(?<![\\w$]|\\. )${RegExp.escape(name)}(?![\\w$])`
  return new RegExp(
    `${word} (?:[-+*/%|&?] ){0,2}= [^=>]|${word} ([-+]) \\1 |([-+]) \\2 ${word}`,
  ).test(tokens)
}

/** A function that reads only `LIMITS.first` does not depend on the other members, which later versions add. */
function usedPartOf(value: unknown, name: string, text: string): unknown {
  if (!isReference(value) || isCode(value) || !isPlain(value)) return value
  const uses = text.matchAll(
    new RegExp(`(?<![\\w$])${RegExp.escape(name)}(?![\\w$])(?:\\s*\\.\\s*([\\w$]+))?`, 'g'),
  )
  const members = [...new Set(Array.from(uses, ([, member = '']) => member))].toSorted()
  if (!members.every((member) => Object.hasOwn(value, member))) return value
  const used = members.map((member): unknown[] => [member, Reflect.get(value, member)])
  // A method can reach the other members through `this`.
  return used.some(([, one]) => typeof one === 'function' && /\bthis\b/.test(String(one)))
    ? value
    : used
}

/** The folder of all packages of bcos-ts. In a checkout, it is not below `node_modules`. */
const OWN_PACKAGES = import.meta.url.replace(/precompiled\/(?:src|dist)\/.*/, '')

function isOfPackage(file: string): boolean {
  if (file === '' || file.startsWith('node:') || /[/\\]node_modules[/\\]/.test(file)) return true
  return (
    file.startsWith(OWN_PACKAGES) && /^[^/]+\/(?:src|dist)\//.test(file.slice(OWN_PACKAGES.length))
  )
}

const WORD = /[\p{ID_Continue}$]+/gu
const TOKEN =
  /\/\/.*|\/\*[^]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\[^]|[^`\\])*`|[\p{ID_Continue}$]+|\\.|\S/gu

/** The words and signs of a function, without what a formatter changes: comments, semicolons, last commas, and quotes. */
function tokensOf(text: string): readonly string[] {
  const tokens = (text.replaceAll('\r\n', '\n').match(TOKEN) ?? []).filter(
    (token) => token !== ';' && !/^\/[/*]/.test(token),
  )
  return tokens
    .filter((token, at) => token !== ',' || !/^[)\]}]$/.test(tokens[at + 1] ?? ''))
    .map((token) => token.replace(/^'(.*)'$/, '"$1"'))
}
