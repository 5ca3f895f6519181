/** An object that has the members of `own`, and forwards all others to the part, also those of its class. */
export function forwarding<TPart extends object, TOwn extends object>(
  part: TPart,
  own: TOwn,
): TPart & TOwn {
  const wrapper = {}
  for (const name of memberNamesOf(part)) {
    const get = getterOf(part, name)
    Object.defineProperty(wrapper, name, { get, enumerable: true, configurable: true })
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- it has a getter for each member of the part
  return Object.defineProperties(wrapper, Object.getOwnPropertyDescriptors(own)) as TPart & TOwn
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
