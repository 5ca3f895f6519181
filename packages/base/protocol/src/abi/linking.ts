import { bareHex, fromHex, isHex } from '@bcos-ts/common/internal'
import type { Address } from '../primitives.ts'

/** Positions of the addresses of libraries in bytes, by source and name. */
export type LinkReferences = Readonly<
  Record<string, Readonly<Record<string, readonly { readonly start: number }[]>>>
>

/** Code for one suite. */
export interface ArtifactCode {
  /** Hex text. Foundry has it in `object`. */
  readonly bytecode: string | { readonly object: string; readonly linkReferences?: LinkReferences }
  readonly linkReferences?: LinkReferences
}

/** The hexadecimal text of the code, if the file is valid. */
export const codeTextOf = ({ bytecode }: ArtifactCode): unknown =>
  typeof bytecode === 'string' ? bytecode : bytecode?.object

/** How a caller names the libraries of a contract, and reports what is wrong. */
interface Linker {
  /** By full name, as `contracts/Fee.sol:Fee`, or by a name that only one library of the code has. */
  readonly libraries: Readonly<Record<string, string>>
  /** Checks the address that `libraries` has under a key. */
  readonly toAddress: (given: string, key: string) => Address
  readonly refuse: (reason: string) => Error
  /** The reason if `libraries` lacks a library. */
  readonly missing: (name: string) => string
}

/** The code with the addresses of its libraries. */
export function linkedCode(code: ArtifactCode, linker: Linker): Uint8Array {
  const { libraries, refuse } = linker
  let digits = bareHex(String(codeTextOf(code)).trim())
  const { linkReferences = {} } = typeof code.bytecode === 'string' ? code : code.bytecode
  const needed = Object.entries(linkReferences).flatMap(([file, names]) =>
    Object.entries(names).map(([name, places]) => ({ name, fullName: `${file}:${name}`, places })),
  )
  for (const { name, fullName, places } of needed) {
    const namesakes = needed.filter((one) => one.name === name).map((one) => one.fullName)
    const key = [fullName, name].find(
      (one) => Object.hasOwn(libraries, one) && libraries[one] !== undefined,
    )
    if (key === undefined) throw refuse(linker.missing(namesakes.length > 1 ? fullName : name))
    if (key === name && namesakes.length > 1)
      throw refuse(
        `the library ${name} is ambiguous; give the addresses of ${namesakes.join(' and ')}`,
      )
    const address = linker.toAddress(libraries[key]!, key)
    for (const { start } of places) {
      digits = digits.slice(0, 2 * start) + address + digits.slice(2 * start + 40)
    }
  }
  if (!isHex(digits))
    throw refuse('its "bytecode" is not hexadecimal, or lacks the address of a library')
  return fromHex(digits)
}
