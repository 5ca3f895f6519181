/**
 * Finds recently decoded texts again. Contracts pass the same names of tables and fields in every call, and a key in several calls in a
 * row. To find such a text again costs less than to create it, and the JavaScript engine then also knows its hash.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { textAt } from '@bcos-ts/protocol/internal/cells'

const TEXT_BYTES_MAX = 64
const SLOTS = 256
const texts: ByteText[] = Array.from({ length: SLOTS }, () => '')

/** The text of these bytes, as {@link textAt} returns it. A recent text is found again instead of being created. */
export function recentTextAt(data: Uint8Array, start: number, end: number): ByteText {
  const length = end - start
  if (length <= 0 || length > TEXT_BYTES_MAX || end > data.length) return textAt(data, start, end)
  const slot = (31 * length + 17 * data[start]! + data[end - 1]!) & (SLOTS - 1)
  const known = texts[slot]!
  let same = 0
  if (known.length === length)
    while (same < length && known.charCodeAt(same) === data[start + same]) same++
  return same === length ? known : (texts[slot] = textAt(data, start, end))
}
