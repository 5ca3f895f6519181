import type { AbiParameter } from '@bcos-ts/protocol/abi'

/** Names the tuples of one Solidity interface. Tuples with the same fields are the same struct. */
export class Structs {
  /** The name for the text of the fields. */
  readonly #names = new Map<string, string>()

  /** The type in Solidity. A struct is named after its first parameter: `order` gives `OrderStruct`. */
  typeOf({ name, type, components }: AbiParameter): string {
    if (components === undefined) return type
    const fields = components
      .map((one, at) => `${this.typeOf(one)} ${one.name || `_${at}`};`)
      .join(' ')
    if (!this.#names.has(fields)) {
      const wanted = `${name.charAt(0).toUpperCase()}${name.slice(1)}Struct`
      const isFree = name !== '' && ![...this.#names.values()].includes(wanted)
      this.#names.set(fields, isFree ? wanted : `${wanted}${this.#names.size + 1}`)
    }
    return `${this.#names.get(fields)}${type.slice('tuple'.length)}`
  }

  declarations(): string[] {
    return Array.from(this.#names, ([fields, name]) => `    struct ${name} { ${fields} }`)
  }
}
