/**
 * Links libraries: they are deployed separately, and the code of contracts contains their addresses.
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import { bytesArgument, copyOfArgument } from '@bcos-ts/common/internal'
import type { CompiledContract, LibraryLink } from '@bcos-ts/sdk/internal'
import type { ContractOutput } from './output.ts'

const ADDRESS_DIGITS = 40
/** Placeholder for a library address: its name or a hash of it. */
const PLACEHOLDER = /__.{36}__/g

/** The code with zeros in place of addresses. */
export function unlinkedCode({ evm }: ContractOutput): Uint8Array {
  return fromHex(evm.bytecode.object.replaceAll(PLACEHOLDER, '0'.repeat(ADDRESS_DIGITS)))
}

/** The libraries of a contract. `toContract` returns a library by unit and name. */
export function linkedLibraries(
  { evm }: ContractOutput,
  toContract: (library: { readonly unit: string; readonly name: string }) => CompiledContract,
): readonly LibraryLink[] {
  return Object.entries(evm.bytecode.linkReferences ?? {}).flatMap(([unit, libraries]) =>
    Object.entries(libraries).map(([name, places]) => ({
      library: toContract({ unit, name }),
      sourceName: unit,
      positions: places.map(({ start }) => start),
    })),
  )
}

/** The code of a contract with library addresses of 20 bytes, in the order of `libraries`. */
export function linkCode(
  { code, libraries = [] }: CompiledContract,
  addresses: readonly Uint8Array[],
): Uint8Array {
  const linked = copyOfArgument(code, 'code')
  for (const [index, { library, positions }] of libraries.entries()) {
    const address = bytesArgument(
      addresses[index],
      `the address of ${library.name}`,
      ADDRESS_DIGITS / 2,
    )
    for (const position of positions) linked.set(address, position)
  }
  return linked
}
