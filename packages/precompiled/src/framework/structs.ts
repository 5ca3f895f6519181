import type { AbiParameter } from '@bcos-ts/protocol/abi'
import { freeName, freeNames } from './solidity-names.ts'

/** Names the tuples of one Solidity interface. Tuples with the same fields are the same struct. */
export class Structs {
  /** The name of each struct, by the text of its fields. */
  readonly #names = new Map<string, string>()
  readonly #taken: Set<string>

  /** `taken` are all names of the interface. A function or a parameter with the name of a struct would hide it. */
  constructor(taken: Iterable<string>) {
    this.#taken = new Set(taken)
  }

  /** The type in Solidity. A struct is named after its first parameter: `order` gives `OrderStruct`. */
  typeOf({ name, type, components }: AbiParameter): string {
    if (components === undefined) return type
    const names = freeNames(components.map((one, at) => one.name || `_${at}`))
    const fields = components.map((one, at) => `${this.typeOf(one)} ${names[at]};`).join(' ')
    if (!this.#names.has(fields)) {
      const wanted = `${name.charAt(0).toUpperCase()}${name.slice(1)}Struct`
      const isFree = name !== '' && !this.#taken.has(wanted)
      const numbered = isFree ? wanted : `${wanted}${this.#names.size + 1}`
      const free = freeName(numbered, (one) => this.#taken.has(one))
      this.#taken.add(free)
      this.#names.set(fields, free)
    }
    return `${this.#names.get(fields)}${type.slice('tuple'.length)}`
  }

  declarations(): string[] {
    return Array.from(this.#names, ([fields, name]) => `    struct ${name} { ${fields} }`)
  }
}
