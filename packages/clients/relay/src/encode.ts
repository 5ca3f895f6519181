/**
 * Encodes headers, signatures, proofs and messages as the relay's contracts expect them (protocol/light-client).
 * @module
 */
import { bytesToBigInt, concatBytes, fromHex, toHex } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { SignedHeader } from '@bcos-ts/light-client'
import {
  type BlockHeader,
  type CryptoSuite,
  encodeHeader,
  hashHeader,
  merkleLeaf,
  type MerkleLevel,
  type NodeId,
} from '@bcos-ts/protocol/internal'

const HASH_BYTES = 32
const ID_HEAD = Uint8Array.of(0xb8, 0x40)
const RECOVERY_ID = 27

/** Encodes `value` as a big-endian integer of `size` bytes, dropping any higher bytes. */
export function integerBytes(value: number, size: number): Uint8Array {
  return Uint8Array.from(
    { length: size },
    (_, i) => Math.floor(value / 256 ** (size - 1 - i)) % 256,
  )
}

/** Concatenates messages or answers, each prefixed with its length in four bytes. */
export function encodeContents(contents: readonly Uint8Array[]): Uint8Array {
  return concatBytes(...contents.flatMap((one) => [integerBytes(one.length, 4), one]))
}

/**
 * The reverse of {@link encodeContents}. It does not validate the bytes, so use it only for bytes that a messenger
 * contract has accepted.
 */
export function decodeContents(bytes: Uint8Array): readonly Uint8Array[] {
  const contents: Uint8Array[] = []
  for (let at = 0; at < bytes.length;) {
    const end = at + 4 + Number(bytesToBigInt(bytes.subarray(at, at + 4)))
    contents.push(bytes.subarray(at + 4, end))
    at = end
  }
  return contents
}

/** Encodes a list of sealers as it appears in a block header: each node id as an RLP string of 64 bytes. */
export function encodeSealers(sealers: readonly NodeId[]): Uint8Array {
  return concatBytes(
    ...sealers.map((id) => concatBytes(ID_HEAD, bytesArgument(fromHex(id), 'each sealer', 64))),
  )
}

/** Concatenates headers in the form that the light client contract reads. */
export function encodeHeaders(headers: readonly BlockHeader[]): Uint8Array {
  return concatBytes(...headers.map(encodeHeader))
}

/**
 * Encodes a header's signatures for the light client contract, at most one for each sealer and in the order of the
 * sealer list. Each signer is recovered from its signature, because nodes may return wrong indices, duplicates or
 * invalid signatures.
 */
export function encodeSigners(
  { header, signatures }: SignedHeader,
  suite: CryptoSuite,
): Uint8Array {
  const hash = hashHeader(header, suite)
  const found = new Map<number, Uint8Array>()
  for (const one of signatures) {
    const signature = bytesArgument(one.signature, 'signature')
    const key = suite.recover(signature, hash)
    const index = key === undefined ? -1 : header.sealerList.indexOf(toHex(key))
    if (index >= 0) found.set(index, signature)
  }
  const ordered = [...found].toSorted(([a], [b]) => a - b)
  return concatBytes(
    ...ordered.flatMap(([index, signature]) => [
      integerBytes(index, 2),
      signature.subarray(0, 2 * HASH_BYTES),
      integerBytes(
        suite.name === 'standard' ? (signature[2 * HASH_BYTES] ?? 0) + RECOVERY_ID : 0,
        1,
      ),
    ]),
  )
}

/**
 * Encodes a Merkle proof for the light client contract: the nodes of each level, prefixed with their length. The top
 * level is always empty, and is omitted.
 */
export function encodeProof(index: number, proof: readonly MerkleLevel[]): Uint8Array {
  const own = merkleLeaf(index, new Uint8Array(HASH_BYTES))
  const top = proof.at(-1)
  const isTopEmpty = top?.left.length === 0 && top.right.length === 0
  return concatBytes(
    ...proof.slice(0, isTopEmpty ? -1 : undefined).flatMap(({ left, right }, level) => {
      const nodes = concatBytes(...left, level === 0 ? own : own.subarray(-HASH_BYTES), ...right)
      return [integerBytes(nodes.length, 2), nodes]
    }),
  )
}
