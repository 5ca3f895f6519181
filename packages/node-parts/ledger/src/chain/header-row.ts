import { type ByteText, equalBytes, textToBytes } from '@bcos-ts/common'
import {
  type Block,
  type CryptoSuite,
  decodeHeader,
  decodeList,
  decodeSignatures,
} from '@bcos-ts/protocol/internal'

/** The header and the signatures of a block, without its content. */
export type SignedHeader = Pick<Block, 'header' | 'signatures'>

/**
 * Reads the row that a block has in the table of headers. `undefined` if that is not the header with this hash, or is missing,
 * as for block 0. Throws the errors of `decodeHeader`.
 */
export function headerInRow(
  row: ReadonlyMap<string, ByteText> | undefined,
  hash: Uint8Array,
  suite: CryptoSuite,
): SignedHeader | undefined {
  const [value, sigs] = [row?.get('value'), row?.get('sigs')]
  const header = value && sigs ? textToBytes(value) : undefined
  if (header === undefined || !equalBytes(suite.hash(header), hash)) return undefined
  return {
    header: decodeHeader(decodeList(header)),
    signatures: decodeSignatures(decodeList(textToBytes(sigs!))),
  }
}
