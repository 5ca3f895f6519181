/**
 * Named values beside the rows, such as the votes of the node.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import type { Snapshot } from './snapshot.ts'
import { idsIn, NODE } from './state.ts'
import type { NodeDocument } from './transactions.ts'

/** A vote can contain a whole block. */
const PART_BYTES = 8 * 1_048_576

interface Part {
  readonly _id: string
  readonly bytes: Uint8Array
}

const prefixOf = (name: string): string => `record/${encodeURIComponent(name)}`

export function documentsOfRecord(name: string, bytes: Uint8Array): readonly NodeDocument[] {
  const prefix = prefixOf(name)
  const count = Math.max(1, Math.ceil(bytes.length / PART_BYTES))
  const idOf = (index: number): string => `${prefix}/${String(index).padStart(4, '0')}`
  return Array.from({ length: count }, (_, index) => ({
    _id: idOf(index),
    bytes: bytes.subarray(index * PART_BYTES, (index + 1) * PART_BYTES),
    parts: count,
  }))
}

export async function readRecord(
  snapshot: Snapshot,
  name: string,
): Promise<Uint8Array | undefined> {
  const query = { filter: { _id: idsIn(prefixOf(name)) }, sort: { _id: 1 } }
  const found = await snapshot.find<Part & { readonly parts: number }>(NODE, query)
  // Further parts are those of an earlier, longer value.
  return found[0] && concatBytes(...found.slice(0, found[0].parts).map(({ bytes }) => bytes))
}
