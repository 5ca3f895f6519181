/**
 * The part of a PBFT message that a sealer signs (protocol/pbft §3). Nodes and light clients read it with the same code.
 * @module
 */
import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { encodeInteger, type RlpList } from '../codec/rlp.ts'
import type { HashText, NodeId } from '../primitives.ts'
import { safeInteger } from './unwrap.ts'

const HASH_BYTES = 32
/** C++ nodes sign only 32 bits of a view. An idle group would need 136 years to use them up. */
export const VIEW_BYTES = 4
/** The number of items in an encoded {@link SignedBody}. */
export const BODY_ITEMS = 7
/** The longest list of sealers, or of their votes, in a message. */
export const SEALERS_MAX = 10_000

/** The signed part of all four message kinds (protocol/pbft §3). */
export interface SignedBody {
  /** Prepare and votes: the height in progress. View change: the committed height. */
  readonly height: number
  readonly view: number
  /** Position of the signer in the list of sealers. */
  readonly index: number
  /** Milliseconds, or a bound timestamp. See `binding.ts`. */
  readonly timestamp: bigint
  /** Prepare: proposal hash. Votes: hash of the executed header. View change: hash of the committed block. */
  readonly hash: HashText
  /** Signature over {@link hash}. */
  readonly signature: Uint8Array
  /** Signature over height, view, index and timestamp. */
  readonly signature2: Uint8Array
}

/** The bytes that the second signature covers, without a list header (protocol/pbft §3). */
export function encodeSignedFields(
  body: Pick<SignedBody, 'height' | 'view' | 'index' | 'timestamp'>,
): Uint8Array {
  return concatBytes(
    encodeInteger(body.height),
    encodeInteger(body.view),
    encodeInteger(body.index),
    encodeInteger(body.timestamp),
  )
}

/** Whether both signatures are those of this sealer. */
export function verifiesBody(
  body: SignedBody,
  signer: NodeId,
  suite: Pick<CryptoSuite, 'hash' | 'verify'>,
): boolean {
  const key = fromHex(signer)
  if (!suite.verify(body.signature, fromHex(body.hash), key)) return false
  return suite.verify(body.signature2, suite.hash(encodeSignedFields(body)), key)
}

/** Reads the first items of a message. It throws for malformed items, and verifies no signature. */
export function readBody(list: RlpList, view: number = list.number(1, VIEW_BYTES)): SignedBody {
  return {
    height: safeInteger(list, 0),
    view,
    index: safeInteger(list, 2),
    timestamp: list.bigint(3),
    hash: toHex(list.fixed(4, HASH_BYTES)),
    signature: list.bytes(5),
    signature2: list.bytes(6),
  }
}
