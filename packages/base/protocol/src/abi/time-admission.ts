/**
 * The name under which a group admits a contract that the check of time units refuses (protocol/safe-rules).
 * @module
 */
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { bytesToText, toHex } from '@bcos-ts/common/internal'

/** No table can have a name with a colon, so a grant on such a name changes no right. */
const ADMISSION_PREFIX = 'milliseconds:'
const HASH_BYTES = 16
/** Keys of the metadata with which Solidity ends the code of a contract, as CBOR writes `bzzr0`, `bzzr1` and `solc`. */
const METADATA_KEYS = ['ebzzr', 'dsolcC']

/** The name covers the code up to its last metadata, so it is the same for all arguments of the constructor. */
export function admissionNameOf(deployment: Uint8Array, suite: CryptoSuite): string {
  const text = bytesToText(deployment)
  const end = Math.max(...METADATA_KEYS.map((key) => text.lastIndexOf(key)))
  const code = end > 0 ? deployment.subarray(0, end) : deployment
  return ADMISSION_PREFIX + toHex(suite.hash(code).subarray(0, HASH_BYTES))
}
