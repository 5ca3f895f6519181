/**
 * Completes a part that was written for an earlier release.
 *
 * The public ports keep their later methods optional, so that older programs still compile. Inside the node every method
 * is required: a wrapper that forgets one then fails to compile. Each public function that takes a part passes it through
 * one of the `complete…` functions of this folder, which say what a missing method means.
 *
 * Invariants:
 * - A part that has all methods, as every built-in one does, is returned itself. It pays nothing on the hot path.
 * - An older part is never changed, and always gets the same adapter, so the adapter can be the key of a map.
 * @module
 */
import { InvalidOptionError } from '../errors.ts'

/** A port in which the methods `TNames` are required. */
export type Complete<TPort, TNames extends keyof TPort> = TPort & Required<Pick<TPort, TNames>>

/** Takes some members of a port, and returns them together with the methods `TNames` of the complete port. */
export type Completer<TPort, TComplete, TNames extends keyof TComplete> = <TPart extends TPort>(
  part: TPart,
) => TPart & Pick<TComplete, TNames>

/**
 * Makes the function that completes the parts of one port. `defaultsFor` gives the method that stands in for each missing
 * one.
 */
export function completer<TPort extends object, TDefaults extends object>(
  names: readonly (keyof TDefaults & string)[],
  defaultsFor: (part: TPort) => TDefaults,
): <TPart extends TPort>(part: TPart) => TPart & TDefaults {
  const adapters = new WeakMap<object, object>()
  const complete = (part: TPort): object => {
    if (hasAll(part, names)) return part
    const adapter = adapters.get(part) ?? withDefaults(part, defaultsFor(part))
    adapters.set(part, adapter)
    return adapter
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the result has the members of the part, and a default for each other name
  return complete as <TPart extends TPort>(part: TPart) => TPart & TDefaults
}

function hasAll(part: object, names: readonly string[]): boolean {
  for (const name of names) if (Reflect.get(part, name) === undefined) return false
  return true
}

function withDefaults(part: object, defaults: object): object {
  const lacking = Object.entries(defaults).filter(([name]) => Reflect.get(part, name) === undefined)
  return forwarding(part, Object.fromEntries(lacking))
}

/** An object that has the members of `own`, and forwards all others to the part, also those of its class. */
export function forwarding<TPart extends object, TOwn extends object>(
  part: TPart,
  own: TOwn,
): TPart & TOwn {
  const adapter = {}
  for (const name of memberNamesOf(part)) {
    const get = getterOf(part, name)
    Object.defineProperty(adapter, name, { get, enumerable: true, configurable: true })
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- it has a getter for each member of the part
  return Object.defineProperties(adapter, Object.getOwnPropertyDescriptors(own)) as TPart & TOwn
}

/** The getter follows changes of the part. It binds a method only when that has changed, so a call allocates nothing. */
function getterOf(part: object, name: string): () => unknown {
  let member: unknown
  let bound: unknown
  return () => {
    const current: unknown = Reflect.get(part, name)
    if (current !== member) bound = typeof current === 'function' ? current.bind(part) : current
    member = current
    return bound
  }
}

function memberNamesOf(part: object): ReadonlySet<string> {
  const names = new Set<string>()
  for (let level: object | null = part; level !== null && level !== Object.prototype;) {
    for (const name of Object.getOwnPropertyNames(level)) names.add(name)
    level = Reflect.getPrototypeOf(level)
  }
  names.delete('constructor')
  return names
}

/** The default of a method for which nothing can stand in. It throws `PROTOCOL_INVALID_OPTION`. */
export function missing(part: string, method: string): () => never {
  return () => {
    throw new InvalidOptionError(part, `one with the method ${method}`, 'an older part')
  }
}
