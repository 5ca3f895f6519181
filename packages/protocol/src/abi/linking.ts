import { bareHex, fromHex, isHex } from '@bcos-ts/common'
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

/** The code with the addresses of its libraries. `refuse` makes the error for invalid code. */
export function linkedCode(
  code: ArtifactCode,
  refuse: (reason: string) => Error,
  addressOfLibrary: (name: string) => Address,
): Uint8Array {
  let digits = bareHex(String(codeTextOf(code)).trim())
  const { linkReferences = {} } = typeof code.bytecode === 'string' ? code : code.bytecode
  for (const [name, places] of Object.values(linkReferences).flatMap((unit) =>
    Object.entries(unit),
  )) {
    const address = addressOfLibrary(name)
    for (const { start } of places) {
      digits = digits.slice(0, 2 * start) + address + digits.slice(2 * start + 40)
    }
  }
  if (!isHex(digits))
    throw refuse('its "bytecode" is not hexadecimal, or lacks the address of a library')
  return fromHex(digits)
}
