/**
 * The option `--encoding`, for files without a byte-order mark.
 * @module
 */
import type { TextFileOptions } from '@bcos-ts/common'
import { UsageError } from './errors.ts'

/**
 * How to read a file in the encoding with this WHATWG label, by default UTF-8. The decoders of Node.js are not used for
 * a label, because they misread parts of GBK, Big5, EUC-KR and Windows-1252. Throws `CLI_USAGE`.
 */
export async function readingIn(encoding: string | undefined): Promise<TextFileOptions> {
  if (encoding === undefined) return { decoder: new TextDecoder() }
  const library = await import('@exodus/bytes/encoding.js')
  try {
    return { decoder: new library.TextDecoder(encoding) }
  } catch (error) {
    const reason = `"${encoding}" is not known; write a name such as gbk, big5, euc-kr or utf-16le`
    throw new UsageError('--encoding', reason, error)
  }
}
