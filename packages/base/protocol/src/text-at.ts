import { bytesToText, type ByteText } from '@bcos-ts/common'

/** Up to this length, the engine makes a text faster than the host, and copies a slice. */
const SHORT = 12

/** `bytesToText` of `[start, end)`. */
export function textAt(from: Uint8Array, start: number, end: number): ByteText {
  if (end - start > SHORT || start + SHORT > from.length)
    return bytesToText(from.subarray(start, end))
  return String.fromCharCode(
    from[start]!,
    from[start + 1]!,
    from[start + 2]!,
    from[start + 3]!,
    from[start + 4]!,
    from[start + 5]!,
    from[start + 6]!,
    from[start + 7]!,
    from[start + 8]!,
    from[start + 9]!,
    from[start + 10]!,
    from[start + 11]!,
  ).slice(0, end - start)
}
