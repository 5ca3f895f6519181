import { equalBytes } from '@bcos-ts/common'
import {
  type CryptoSuite,
  decodeList,
  decodeHeader,
  decodeSignatures,
} from '@bcos-ts/protocol/internal'
import { SignatureCheck } from '../verify/signature-check.ts'

/** Positions in an encoded block (protocol/blocks §2). */
const [HEADER, HASH, SIGNATURES] = [0, 2, 3]

/**
 * Returns a function that says why a block of a file cannot replace that of the database, if it cannot. Each node stores
 * the first quorum of signatures that it sees, so a node that has downloaded its blocks again has other ones than its
 * files. They may differ if those of the file are valid too. Without `suite`, they must be equal.
 */
export function blockComparer(
  suite: CryptoSuite | undefined,
): (ofFile: Uint8Array, own: Uint8Array) => string | undefined {
  const check = suite && new SignatureCheck(suite)
  return (ofFile, own) => {
    if (equalBytes(ofFile, own)) return undefined
    const [theirs, ours] = [decodeList(ofFile), decodeList(own)]
    const isSame =
      theirs.length === ours.length &&
      ours.items.every((_, at) => at === SIGNATURES || equalBytes(theirs.raw(at), ours.raw(at)))
    if (!isSame || check === undefined) return 'its block is another one'
    const signatures = decodeSignatures(theirs.list(SIGNATURES))
    return check.refusal(decodeHeader(ours.list(HEADER)), ours.bytes(HASH), signatures)
  }
}
