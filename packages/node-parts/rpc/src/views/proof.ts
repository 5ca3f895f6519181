import { toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { merkleProofOfDigests } from '@bcos-ts/protocol/internal/codecs'
import type { JsonValue } from '@bcos-ts/protocol/json'

/** Proof of a transaction or a receipt against its root (protocol/json-rpc §12). `hashes` are those of its whole block. */
export function proofView(hashes: Uint8Array, index: number, suite: CryptoSuite): JsonValue {
  return merkleProofOfDigests(hashes, index, suite).map(({ left, right }) => ({
    left: left.map(toHex),
    right: right.map(toHex),
  }))
}
