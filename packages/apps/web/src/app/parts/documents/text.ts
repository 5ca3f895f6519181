import { textOfFile, withoutBidi } from '@bcos-ts/common/internal'

export const SHOWN_BYTES_MAX = 262_144

/** The content of a file as text; `undefined` for a file that is no text. */
export async function textOf(blob: Blob): Promise<string | undefined> {
  if (blob.size > SHOWN_BYTES_MAX) return undefined
  try {
    const text = textOfFile(new Uint8Array(await blob.arrayBuffer()))
    return /^%PDF|\uFFFD|(?![\t\n\r])\p{Cc}/u.test(text) ? undefined : withoutBidi(text)
  } catch {
    return undefined
  }
}
