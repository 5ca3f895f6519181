/**
 * Signs and verifies consensus messages at the boundary, so that the protocol only handles verified ones.
 * @module
 */
import { type Clock, concatBytes, equalBytes, fromHex } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { CryptoSuite, KeyPair } from '@bcos-ts/protocol/ports'
import type { Committee } from '../committee.ts'
import { type VoteBinding, bindingOf, boundTimestamp } from '../pbft/binding.ts'
import { encodeSignedFields, verifiesBody } from '../pbft/codec.ts'
import type { SignedBody } from '../pbft/messages.ts'
import type { Lock } from '../pbft/state.ts'

/** The node's key, and whether timestamps bind a message to its meaning. */
export interface SignerInit {
  readonly suite: CryptoSuite
  readonly keys: KeyPair
  readonly clock: Clock
  readonly isVoteBound: boolean
}

/** What a sealer says about a block, before it has a timestamp and signatures. */
export interface Statement {
  readonly height: number
  readonly view: number
  readonly index: number
  readonly hash: HashText
  readonly bond: VoteBinding
  /** The signature over `hash`, if it exists already. */
  readonly signature?: Uint8Array
}

/** Makes both signatures of a PBFT message with the node's key, and sets its timestamp. */
export class Signer {
  readonly #init: SignerInit

  constructor(init: SignerInit) {
    this.#init = init
  }

  get isVoteBound(): boolean {
    return this.#init.isVoteBound
  }

  sign(statement: Statement): SignedBody {
    const { suite, keys, clock, isVoteBound } = this.#init
    const { height, view, index, hash, bond } = statement
    const timestamp = boundTimestamp(clock.nowMs(), isVoteBound ? bond : undefined)
    const fields = encodeSignedFields({ height, view, index, timestamp })
    return {
      height,
      view,
      index,
      timestamp,
      hash,
      signature: statement.signature ?? suite.sign(fromHex(hash), keys),
      signature2: suite.sign(suite.hash(fields), keys),
    }
  }
}

const SM2_BYTES = 64
const KEY_BYTES = 64

/**
 * Replaces the public key at the end of an SM2 signature by that of the signer. Verification against a known key ignores those bytes, but
 * light clients read them to find the signers of a block. Other signatures stay as they are.
 */
export function withKeyOf(signer: NodeId, signature: Uint8Array): Uint8Array {
  if (signature.length !== SM2_BYTES + KEY_BYTES) return signature
  return concatBytes(signature.subarray(0, SM2_BYTES), fromHex(signer))
}

/**
 * Whether both signatures are valid for the sealer with this index (protocol/pbft §3) and in canonical form. Anyone can
 * turn a valid signature into a second valid one without the key, and a node that counts signatures by their bytes (W4)
 * would count it as a second vote.
 */
export function isSignedBy(body: SignedBody, signer: NodeId, suite: CryptoSuite): boolean {
  const isCanonical = [body.signature, body.signature2].every(
    (one) =>
      suite.isWellFormed(one) &&
      (suite.name !== 'guomi' || equalBytes(one, withKeyOf(signer, one))),
  )
  return isCanonical && verifiesBody(body, signer, suite)
}

/** Whether a message matches the meaning its signer bound it to. Messages of C++ nodes are not bound. */
export function isBoundTo(body: SignedBody, expected: VoteBinding): boolean {
  const bond = bindingOf(body.timestamp)
  return bond === undefined || bond === expected
}

/** Whether a lock contains bound sign votes of a quorum of distinct sealers. */
export function isLockProven(
  lock: Pick<Lock, 'isProvable' | 'signs'>,
  committee: Committee,
  suite: CryptoSuite,
): boolean {
  if (!lock.isProvable) return false
  const signers = new Set(lock.signs.map((sign) => sign.index))
  if (signers.size !== lock.signs.length || signers.size < committee.quorum) return false
  return lock.signs.every((sign) => {
    const signer = committee.sealers[sign.index]
    const isMember = signer !== undefined && committee.working.includes(sign.index)
    return isMember && isSignedBy(sign, signer, suite)
  })
}
