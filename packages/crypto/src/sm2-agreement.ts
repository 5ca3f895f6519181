/**
 * SM2 key agreement (GB/T 32918.3-2016): two sides that know each other's public key derive a new secret key.
 *
 * The ephemeral secret keys never leave this module, and each serves one attempt.
 * @module
 */
import type { RandomSource } from '@bcos-ts/common'
import { bytesArgument, integerArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import { concatBytes } from '@noble/hashes/utils.js'
import { agreedPoint } from './agreement-secret.ts'
import { assertKnownOptions, objectArgument } from './arguments.ts'
import type { Bytes } from './bytes.ts'
import { KeyAgreementError } from './errors.ts'
import { sm2PublicKeyOf } from './key-file/sm2-keys.ts'
import { isDigest } from './sm2-cipher-text.ts'
import {
  ephemeralSm2Keys,
  portableSm2Multiplier,
  sm2Kdf,
  type Sm2Multiplier,
} from './sm2-encryption.ts'
import { sm2SecretArgument } from './sm2-forms.ts'
import { type Sm2KeyPair, sm2Z } from './sm2.ts'
import { sm3 } from './sm3.ts'

/** Who agrees with whom, and on a key of which length. */
export interface Sm2AgreementOptions {
  /** The static keys of this side. */
  readonly keys: Sm2KeyPair
  /** The static public key of the other side. It must come from a source that you trust. */
  readonly peerPublicKey: Uint8Array
  /** The length of the agreed key. @default 16 */
  readonly keyBytes?: number
  /** The identity of this side, as bytes or as text in UTF-8. @default '1234567812345678' */
  readonly userId?: Uint8Array | string
  /** The identity of the other side. @default '1234567812345678' */
  readonly peerUserId?: Uint8Array | string
  /** The source of the ephemeral key. @default systemRandom */
  readonly random?: RandomSource
  /** @default portableSm2Multiplier */
  readonly multiplier?: Sm2Multiplier
}

/** What the responder sends to the initiator. */
export interface Sm2AgreementReply {
  /** The ephemeral public key of the responder, R_B of the standard: 04, X and Y. */
  readonly ephemeralKey: Uint8Array
  /** The responder's confirmation of the agreed key, S_B of the standard, 32 bytes. */
  readonly confirmation: Uint8Array
}

/** The side that begins a key agreement, A in the standard. It can be finished once, whether that succeeds or not. */
export interface Sm2Initiator {
  /** The ephemeral public key to send to the responder, R_A of the standard: 04, X and Y. */
  readonly ephemeralKey: Bytes
  /** Returns the key, and the confirmation S_A for the responder. Throws `CRYPTO_KEY_AGREEMENT` and `CRYPTO_INVALID_KEY`. */
  finish(reply: Sm2AgreementReply): { readonly key: Bytes; readonly confirmation: Bytes }
  /** Returns the key for a responder that sends no confirmation. A wrong peer then gives another key, and no error. */
  finishUnconfirmed(ephemeralKey: Uint8Array): Bytes
}

/** The side that answers a key agreement, B in the standard. It can be finished once, whether that succeeds or not. */
export interface Sm2Responder {
  /** What to send to the initiator. */
  readonly reply: { readonly ephemeralKey: Bytes; readonly confirmation: Bytes }
  /** Takes the confirmation of the initiator, and returns the key. Throws `CRYPTO_KEY_AGREEMENT`. */
  finish(confirmation: Uint8Array): Bytes
  /** Returns the key for an initiator that sends no confirmation. A wrong peer then gives another key, and no error. */
  finishUnconfirmed(): Bytes
}

interface Outcome {
  readonly key: Bytes
  readonly ofResponder: Bytes
  readonly ofInitiator: Bytes
}

/** Begins an agreement. Send `ephemeralKey` to the other side. Throws `CRYPTO_INVALID_KEY`. */
export function initiateSm2Agreement(options: Sm2AgreementOptions): Sm2Initiator {
  const { ephemeralKey, agree } = sideOf(options, true)
  const take = once(agree)
  return {
    ephemeralKey,
    finish(reply) {
      const { key, ofInitiator, ofResponder } = take()(objectArgument(reply, 'reply').ephemeralKey)
      assertConfirmed(reply.confirmation, ofResponder)
      return { key, confirmation: ofInitiator }
    },
    finishUnconfirmed: (peerKey) => take()(peerKey).key,
  }
}

/** Answers the ephemeral key of an initiator. Send `reply` back. Throws `CRYPTO_INVALID_KEY` and `CRYPTO_KEY_AGREEMENT`. */
export function respondToSm2Agreement(
  ephemeralKey: Uint8Array,
  options: Sm2AgreementOptions,
): Sm2Responder {
  const side = sideOf(options, false)
  const outcome = side.agree(ephemeralKey)
  const take = once(outcome)
  return {
    reply: { ephemeralKey: side.ephemeralKey, confirmation: outcome.ofResponder },
    finish(confirmation) {
      const { key, ofInitiator } = take()
      assertConfirmed(confirmation, ofInitiator)
      return key
    },
    finishUnconfirmed: () => take().key,
  }
}

function once<T>(value: T | undefined): () => T {
  return () => {
    const taken = value
    value = undefined
    if (taken !== undefined) return taken
    throw new InvalidArgumentError('the agreement', 'has ended: begin another one for each key')
  }
}

function assertConfirmed(given: Uint8Array | undefined, expected: Uint8Array): void {
  if (given === undefined)
    throw new KeyAgreementError(
      'no confirmation; for a peer that sends none, use finishUnconfirmed',
    )
  if (!isDigest(bytesArgument(given, 'confirmation'), expected))
    throw new KeyAgreementError('the confirmation is wrong: other keys or ids, or changed data')
}

const OPTIONS = [
  'keys',
  'peerPublicKey',
  'keyBytes',
  'userId',
  'peerUserId',
  'random',
  'multiplier',
]

/** Checks and copies the options, and makes the ephemeral key. `agree` wipes the secret keys, so it works once. */
function sideOf(options: Sm2AgreementOptions, isInitiator: boolean) {
  assertKnownOptions(options, OPTIONS)
  const { keys, userId, peerUserId, random, multiplier = portableSm2Multiplier } = options
  const keyBytes = integerArgument(options.keyBytes ?? 16, 'keyBytes', 1, 65_536)
  const staticKeys = {
    secretKey: new Uint8Array(sm2SecretArgument(objectArgument(keys, 'keys').secretKey)),
    publicKey: sm2PublicKeyOf(bytesArgument(keys.publicKey, 'publicKey')),
  }
  const peerKey = sm2PublicKeyOf(bytesArgument(options.peerPublicKey, 'peerPublicKey'))
  const inOrder = (own: Uint8Array, peer: Uint8Array) =>
    isInitiator ? concatBytes(own, peer) : concatBytes(peer, own)
  const identities = inOrder(
    sm2Z(staticKeys.publicKey, { userId }),
    sm2Z(peerKey, { userId: peerUserId }),
  )
  const ephemeral = ephemeralSm2Keys(random, multiplier)

  function agree(given: Uint8Array): Outcome {
    try {
      const theirs = sm2PublicKeyOf(bytesArgument(given, 'ephemeralKey'))
      const peer = { static: peerKey, ephemeral: theirs }
      const point = agreedPoint({ static: staticKeys, ephemeral }, peer, multiplier)
      if (point === undefined) throw new KeyAgreementError('the keys give the point at infinity')
      const [x, y] = [point.subarray(0, 32), point.subarray(32)]
      const inner = sm3(concatBytes(x, identities, inOrder(ephemeral.publicKey, theirs)))
      return {
        key: sm2Kdf(concatBytes(point, identities), keyBytes),
        ofResponder: sm3(concatBytes(Uint8Array.of(2), y, inner)),
        ofInitiator: sm3(concatBytes(Uint8Array.of(3), y, inner)),
      }
    } finally {
      staticKeys.secretKey.fill(0)
      ephemeral.secretKey.fill(0)
    }
  }
  return { ephemeralKey: Uint8Array.of(4, ...ephemeral.publicKey), agree }
}
