/**
 * The encodings that the tables of idempotency keys share.
 * @module
 */
import { type ByteText, bytesToText, textToBytes } from '@bcos-ts/common'
import { encodeBytes, type RlpList } from '@bcos-ts/protocol/internal'

const LENGTH_BYTES = 3

export const rowsOf = (table: RlpList): RlpList[] => table.items.map((_, i) => table.list(i))

export const encodeText = (text: ByteText): Uint8Array => encodeBytes(textToBytes(text))

/** One RLP string with the keys and the records, each after its length. */
export function encodeRecords(records: ReadonlyMap<ByteText, ByteText>): Uint8Array {
  const texts: ByteText[] = []
  for (const pair of records)
    for (const text of pair) texts.push(textOfNumber(text.length, LENGTH_BYTES), text)
  return encodeText(texts.join(''))
}

/** The keys and records in `bytes`, which is the content of a result of {@link encodeRecords}. */
export function* recordsIn(bytes: Uint8Array): Iterable<[key: ByteText, record: ByteText]> {
  const text = bytesToText(bytes)
  let at = 0
  const next = (): ByteText => {
    const start = at + LENGTH_BYTES
    at = start + numberAt(text, at, LENGTH_BYTES)
    return text.slice(start, at)
  }
  while (at < text.length) yield [next(), next()]
}

export function textOfNumber(number: number, length: number): ByteText {
  let text = ''
  for (let rest = number; text.length < length; rest = Math.floor(rest / 256))
    text = String.fromCharCode(rest % 256) + text
  return text
}

export function numberAt(text: ByteText, start: number, length: number): number {
  let number = 0
  for (let at = start; at < start + length; at++) number = 256 * number + text.charCodeAt(at)
  return number
}
