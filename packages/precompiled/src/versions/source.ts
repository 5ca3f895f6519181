/**
 * Links a function of this package to what the author of a contract has written for it. A fingerprint covers the latter, so
 * an update of this package changes none.
 * @module
 */

/**
 * The key under which a function has its source. It is a registered symbol, because a module of parts may use another copy of this package
 * than its node.
 */
const SOURCE = Symbol.for('bcos-ts.source')

export const withSource = <T extends object>(source: unknown, wrapper: T): T =>
  Object.assign(wrapper, { [SOURCE]: source })

export const sourceOf = (wrapper: object): unknown => Reflect.get(wrapper, SOURCE)
