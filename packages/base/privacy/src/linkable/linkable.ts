/**
 * A ring signature that hides its signer: the scheme of Liu, Wei and Wong (ACISP 2004) on secp256k1, with a tag whose base
 * is hashed to the curve (protocol/privacy §5).
 * @module
 */
import { concatBytes, equalBytes, type RandomSource, systemRandom } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { POINT_SLOTS } from '@bcos-ts/crypto/internal/point-sums'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { ownPointSums } from '../curve/engine.ts'
import {
  BASE,
  type CurvePoint,
  hashToPoint,
  INFINITY,
  modulo,
  ORDER,
  POINT_BYTES,
  pointBytes,
  randomScalar,
  readPoint,
  SCALAR_BYTES,
  scalarAt,
  scalarBytes,
  times,
} from '../curve/points.ts'
import { Transcript } from '../curve/transcript.ts'
import { InvalidPrivacyInputError } from '../errors.ts'

const DOMAIN = 'BCOSTS-RS-V01-CS01-with-secp256k1_XMD:SHA-256_SSWU_RO_'
/** The last slots: the generator, the key of a member, the base of tags, the tag. */
const SLOT = POINT_SLOTS - 4

/** What is signed, and for whom. */
export interface LinkableStatement {
  readonly message: Uint8Array
  /** Such as the id of a vote. Signatures of one member have equal tags in one scope, and unrelated tags in others. */
  readonly scope: Uint8Array
  /** Public keys of all members, 33 bytes each: compressed points of secp256k1. */
  readonly ring: readonly Uint8Array[]
}

/** A ring signature whose tag shows when one member signs twice, but not who it is. */
export interface LinkableSignature {
  /** 33 bytes. Store it to refuse a second signature of the same member. */
  readonly tag: Uint8Array
  /** 32 bytes for each member and 32 more. */
  readonly signature: Uint8Array
}

/** Signs as the member with this secret key of 32 bytes. */
export function signLinkable(
  statement: LinkableStatement,
  secretKey: Uint8Array,
  random: RandomSource = systemRandom,
): LinkableSignature {
  statement = checked(statement)
  const { ring, scope } = statement
  const own = linkablePublicKey(secretKey)
  const position = ring.findIndex((key) => equalBytes(key, own))
  if (position < 0)
    throw new InvalidPrivacyInputError('secret key', 'its member is not in the ring')
  const secret = scalarAt(secretKey, 0)
  const keys = ring.map(keyOf)
  const base = hashToPoint(scope, DOMAIN)
  const tag = times(base, secret)
  const next = challenges(statement, tag.toBytes())
  const start = randomScalar(random)
  const scalars: bigint[] = []
  let challenge = next(times(BASE, start).toBytes(), times(base, start).toBytes())
  for (let i = 1; i <= keys.length; i++) {
    const at = (position + i) % keys.length
    if (at === 0) scalars[0] = challenge
    const key = keys[at]
    if (i === keys.length || key === undefined) {
      scalars[at + 1] = modulo(start - challenge * secret)
      break
    }
    const response = randomScalar(random)
    scalars[at + 1] = response
    challenge = next(
      pointBytes(times(BASE, response).add(times(key, challenge))),
      pointBytes(times(base, response).add(times(tag, challenge))),
    )
  }
  return { tag: tag.toBytes(), signature: concatBytes(...scalars.map(scalarBytes)) }
}

/** Whether a member of the ring signed, and the tag is that of the member. Returns `false` for invalid bytes. */
export function verifyLinkable(
  statement: LinkableStatement,
  { tag, signature }: LinkableSignature,
): boolean {
  statement = checked(statement)
  tag = bytesArgument(tag, 'tag')
  signature = bytesArgument(signature, 'signature')
  const { ring, scope } = statement
  if (ring.length === 0 || signature.length !== SCALAR_BYTES * (ring.length + 1)) return false
  if (![tag, ...ring].every(isFinite)) return false
  const sums = ownPointSums()
  const base = hashToPoint(scope, DOMAIN)
  if (!sums.read(SLOT, concatBytes(BASE.toBytes(), INFINITY, base.toBytes(), tag))) return false
  const next = challenges(statement, tag)
  const start = scalarAt(signature, 0)
  let challenge = start
  for (const [i, key] of ring.entries()) {
    if (challenge === 0n || challenge >= ORDER || !sums.read(SLOT + 1, key)) return false
    const response = signature.subarray(SCALAR_BYTES * (i + 1), SCALAR_BYTES * (i + 2))
    const factors = concatBytes(response, scalarBytes(challenge))
    const [left, right] = [sums.sum(SLOT, factors), sums.sum(SLOT + 2, factors)]
    if (left === undefined || right === undefined) return false
    challenge = next(left, right)
  }
  return challenge === start
}

/** The public key of a member, as a ring needs it. */
export function linkablePublicKey(secretKey: Uint8Array): Uint8Array {
  secretKey = bytesArgument(secretKey, 'secretKey')
  if (secp256k1.utils.isValidSecretKey(secretKey)) return secp256k1.getPublicKey(secretKey)
  throw new InvalidPrivacyInputError('secret key', 'it is not a private key of 32 bytes')
}

function checked({ message, scope, ring }: LinkableStatement): LinkableStatement {
  return {
    message: bytesArgument(message, 'message'),
    scope: bytesArgument(scope, 'scope'),
    ring: ring.map((key) => bytesArgument(key, 'each key of the ring')),
  }
}

/** The next challenge from the two commitments of a member. */
function challenges(
  { message, scope, ring }: LinkableStatement,
  tag: Uint8Array,
): (left: Uint8Array, right: Uint8Array) => bigint {
  const common = new Transcript('bcos-ts ring signature v1')
    .add('scope', scope)
    .add('ring', ...ring)
    .add('tag', tag)
    .add('message', message)
  return (left, right) => new Transcript(common).add('step', left, right).challenge('c')
}

function isFinite(key: Uint8Array): boolean {
  return key.length === POINT_BYTES && !equalBytes(key, INFINITY)
}

function keyOf(bytes: Uint8Array): CurvePoint {
  const point = readPoint(bytes)
  if (point !== undefined && !point.is0()) return point
  throw new InvalidPrivacyInputError('ring', 'a key is no compressed point of 33 bytes')
}
