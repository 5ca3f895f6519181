/**
 * Compares the output of a compiler with code on a chain.
 * @module
 */
import type { LinkReferences } from './output.ts'

/** Code as a compiler describes it. Positions are in bytes. */
export interface CodeOutput {
  readonly object: string
  readonly linkReferences?: LinkReferences
  readonly immutableReferences?: Readonly<Record<string, readonly { readonly start: number }[]>>
}

/** What the deployment has filled in, as `0x` text. */
export interface FilledCode {
  /** By `UNIT:NAME`. */
  readonly libraries: ReadonlyMap<string, string>
  readonly immutables: readonly string[]
}

const ADDRESS_DIGITS = 40
const WORD_DIGITS = 64
/** The entries `ipfs`, `bzzr0` and `bzzr1` of the CBOR at the end of code. */
const METADATA_HASH = /^a[1-4](?:646970667358221220|65627a7a723[01]5820)([0-9a-f]{64})/

/** The hash of the sources and settings that compilers append to code, which is given as hexadecimal digits. */
export function metadataHashOf(code: string): string | undefined {
  const length = 2 * Number.parseInt(code.slice(-4), 16)
  return METADATA_HASH.exec(code.slice(-4 - length, -4))?.[1]
}

/**
 * `undefined` unless the codes are equal in all but the places of libraries and immutable variables. All places of one
 * library or variable must have the same value.
 */
export function filledIn(compiled: CodeOutput, found: string): FilledCode | undefined {
  let expected = compiled.object
  if (expected === '' || expected.length !== found.length) return undefined
  const fill = (places: readonly { readonly start: number }[], digits: number): string => {
    const first = 2 * (places[0]?.start ?? 0)
    const value = found.slice(first, first + digits)
    for (const { start } of places) {
      expected = expected.slice(0, 2 * start) + value + expected.slice(2 * start + digits)
    }
    return `0x${value}`
  }
  const libraries = Object.entries(compiled.linkReferences ?? {}).flatMap(([unit, names]) =>
    Object.entries(names).map(
      ([name, places]) => [`${unit}:${name}`, fill(places, ADDRESS_DIGITS)] as const,
    ),
  )
  const immutables = Object.values(compiled.immutableReferences ?? {}).map((places) =>
    fill(places, WORD_DIGITS),
  )
  return expected === found ? { libraries: new Map(libraries), immutables } : undefined
}

/** A library starts with its own address, to refuse direct calls. Compilers write zeros there. */
export function withOwnAddress(code: string, digits: string): string {
  return code.replace(/^730{40}/, `73${digits}`)
}
