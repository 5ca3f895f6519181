/**
 * Maximum lengths of names and values in bytes (protocol/limits §1).
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import type { Entry } from '@bcos-ts/protocol/ports'
import { refuseAsStorage } from '../framework/refusal.ts'

export const FIELD_NAME_BYTES_MAX = 64
export const FIELD_NAMES_BYTES_MAX = 1024
/** The longest name of a table that the contract Permission accepts, including the prefix. */
export const GRANT_TABLE_NAME_BYTES_MAX = 64
const KEY_BYTES_MAX = 255
export const VALUE_BYTES_MAX = 16_777_215
export const CNS_NAME_BYTES_MAX = 128
export const CNS_VERSION_BYTES_MAX = 128

/** Fails the call with a message, as a refusal of either the contract or the storage layer. */
type Refuse = (text: ByteText) => never

/** Fails for longer text, with the message that appears in receipts. */
export function checkLength(
  text: ByteText,
  bytesMax: number,
  refuse: Refuse = refuseAsStorage,
): void {
  if (text.length > bytesMax) refuse(`size of value/key greater than${bytesMax}`)
}

export function checkKey(key: ByteText, refuse?: Refuse): void {
  checkLength(key, KEY_BYTES_MAX, refuse)
}

/** Checks every field of a row. */
export function checkValues(row: Entry, refuse?: Refuse): void {
  if (row.capacity() <= VALUE_BYTES_MAX) return
  for (const [, value] of row.fields()) checkLength(value, VALUE_BYTES_MAX, refuse)
}
