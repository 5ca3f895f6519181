/// <reference types="node" />
/**
 * Gives each version of a custom contract a fingerprint, by which nodes notice changed code before it changes a result. It
 * covers the declaration, the syntax of the functions, and the constants and helper functions that these use. Comments,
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
import { assignedBy, nodesOf, type Path, textOf, treeOf } from './syntax.ts'

/** The fingerprint of each contract. It is taken once, before a call can fill a cache of that contract. */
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

  /** The text that stands for a value in a fingerprint. `user` is the script of the function that uses the value. */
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
    // An instance of a class, such as a logger, is not described, because its state is hidden and cannot be compared.
    if (!isPlain(value)) return 'instance'
    // The members of a value that a function uses keep their order, because the function can depend on it. Those of the declaration are
    // sorted.
    const members = Object.entries(value)
    return list(user ? members : members.toSorted(([one], [other]) => compare(one, other)))
  }

  #code(code: Code, user: string | undefined): string {
    const source = sourceOf(code)
    if (source !== undefined) return this.describe(source)
    const { script, variables, bound } = this.#closureOf(code)
    if (bound !== undefined) return `bound ${this.describe(bound, user)}`
    if (user !== undefined && script !== user && isOfPackage(fileOf(script))) return 'library'
    const text = Function.prototype.toString.call(code)
    const tree = treeOf(text)
    if (tree === undefined) return JSON.stringify(text)
    const nodes = [...nodesOf(tree)]
    const names = new Set(nodes.flatMap((one) => (one.type === 'Identifier' ? one.name : [])))
    // A variable that the function changes, such as a counter for a test, is no constant.
    const outer = [...names.difference(new Set(nodes.map(assignedBy)))].filter((name) =>
      variables.has(name),
    )
    const constants = new Set(freeNamesOf(text, outer, this.#closureOf))
    return textOf(tree, (path) =>
      constants.has(path[0])
        ? this.#constant(path, variables.get(path[0]), script)
        : path.join('.'),
    )
  }

  /**
   * The text for the part of a constant that a function reads. One that reads only `LIMITS.first` does not depend on the other members,
   * which later versions add.
   */
  #constant([name, ...members]: Path, value: unknown, user: string): string {
    const [member, ...rest] = members
    const isMember = member !== undefined && isReference(value) && Object.hasOwn(value, member)
    if (isMember && !isCode(value) && isPlain(value) && !usesThis(Reflect.get(value, member))) {
      // The name of a module is left out, because code compiled to CommonJS writes it before each imported name.
      const prefix = Object.hasOwn(value, '__esModule') || isNamespace(value) ? '' : `${name}.`
      return prefix + this.#constant([member, ...rest], Reflect.get(value, member), user)
    }
    return `${[name, ...members].join('.')}=(${this.describe(value, user)})`
  }
}

const isReference = (value: unknown): value is object => Object(value) === value
const isCode = (value: object): value is Code => typeof value === 'function'
const isPlain = (value: object): boolean =>
  Object.getPrototypeOf(Object.getPrototypeOf(value) ?? Object.prototype) === null
const isNamespace = (value: object): boolean => Reflect.get(value, Symbol.toStringTag) === 'Module'
/** Whether a value is a function that uses `this`, through which a method can reach the other members of its object. */
const usesThis = (value: unknown): boolean =>
  typeof value === 'function' && /\bthis\b/.test(String(value))

/** The folder of all packages of bcos-ts. In a checkout, it is not below `node_modules`. A bundle in CommonJS has no URL. */
const OWN_PACKAGES = /^.*(?=precompiled\/(?:src|dist)\/)/.exec(import.meta.url)?.[0]
/** The start of a path below `OWN_PACKAGES` that leads to the code of a package. In a checkout, most packages lie in a group. */
const CODE_OF_PACKAGE = /^(?:(?:apps|base|clients|node-parts)\/)?[^/]+\/(?:src|dist)\//

/** Whether the file at this URL belongs to Node.js, to an installed package or to a package of bcos-ts. */
export function isOfPackage(file: string): boolean {
  if (file === '' || file.startsWith('node:') || /[/\\]node_modules[/\\]/.test(file)) return true
  if (OWN_PACKAGES === undefined) return false
  return file.startsWith(OWN_PACKAGES) && CODE_OF_PACKAGE.test(file.slice(OWN_PACKAGES.length))
}
