/**
 * The verifiable random function with which rPBFT selects its working sealers. Contracts verify it at address 0x5006.
 * It uses ristretto255 (RFC 9496) with SHA3-512 (protocol/rpbft §5, protocol/system-contracts §13).
 *
 * A public key has 64 hexadecimal digits. A proof has three times as many: gamma, c and s, with scalars in
 * little-endian order. There are two encodings, which the proof itself distinguishes: see `VrfForm`.
 * @module
 */
import {
  bigIntToBytes,
  bytesArgument,
  bytesToBigInt,
  concatBytes,
  EMPTY_BYTES,
  fromHex,
  isHex,
  type RandomSource,
  systemRandom,
  textArgument,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { ristretto255, ristretto255_hasher } from '@noble/curves/ed25519.js'
import { sha3_512 } from '@noble/hashes/sha3.js'
import { assertChoice } from './arguments.ts'
import { keccak256 } from './keccak256.ts'

type Point = InstanceType<typeof ristretto255.Point>

const COFACTOR = 8n

/** Text from a contract: the bytes up to the first zero, which must be UTF-8. */
export function vrfText(bytes: Uint8Array): string | undefined {
  bytes = bytesArgument(bytes, 'bytes')
  const end = bytes.indexOf(0)
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(
      end < 0 ? bytes : bytes.subarray(0, end),
    )
  } catch {
    return undefined
  }
}

function order(): bigint {
  return ristretto255.Point.Fn.ORDER
}

function fromLittleEndian(bytes: Uint8Array): bigint {
  return bytesToBigInt(bytes.toReversed())
}

function scalarToHex(scalar: bigint): string {
  return toHex(bigIntToBytes(scalar, 32).toReversed())
}

/** Parses a scalar from hexadecimal text: 256 bits without the top bit. As in C++ nodes, the scalar may exceed the group order. */
function scalarOf(text: string): bigint | undefined {
  return isHex(text, 32) ? BigInt.asUintN(255, fromLittleEndian(fromHex(text))) : undefined
}

/** Parses a point from hexadecimal text, which must be its only valid encoding. */
function pointOf(text: string): Point | undefined {
  if (!isHex(text, 32)) return undefined
  try {
    return ristretto255.Point.fromBytes(fromHex(text))
  } catch {
    return undefined
  }
}

function hashToScalar(message: Uint8Array): bigint {
  return fromLittleEndian(sha3_512(message)) % order()
}

function hashToPoint(message: Uint8Array): Point {
  const point = ristretto255_hasher.deriveToCurve?.(sha3_512(message))
  // The hasher of ristretto255 always has `deriveToCurve`; only its general type makes it optional.
  return point ?? ristretto255.Point.ZERO
}

/** a·A + b·B of public values. */
function combine(a: bigint, pointA: Point, b: bigint, pointB: Point): Point {
  const n = order()
  return pointA.multiplyUnsafe(a % n).add(pointB.multiplyUnsafe(b % n))
}

/**
 * - `text`: `gamma|c|s`. Everything is hashed as text with `|` between the parts, in its original letter case, as in
 * the library of 2.x nodes.
 * - `bytes`: 192 digits without separators, hashed as bytes, as in later releases of that library.
 */
export type VrfForm = 'text' | 'bytes'

interface Proof {
  readonly form: VrfForm
  readonly gamma: string
  readonly c: string
  readonly s: string
}

function readProof(proof: string): Proof | undefined {
  if (isHex(textArgument(proof, 'proof'), 96)) {
    return {
      form: 'bytes',
      gamma: proof.slice(0, 64),
      c: proof.slice(64, 128),
      s: proof.slice(128),
    }
  }
  const [gamma = '', c = '', s, ...more] = proof.split('|')
  return s === undefined || more.length > 0 ? undefined : { form: 'text', gamma, c, s }
}

/** The encoding of points in hashed data, and the separator of a form. */
const FORMS: Readonly<
  Record<VrfForm, { readonly encode: (hex: string) => Uint8Array; readonly separator: Uint8Array }>
> = {
  text: { encode: utf8, separator: /* @__PURE__ */ Uint8Array.of(0x7c) },
  bytes: { encode: fromHex, separator: EMPTY_BYTES },
}

/** The statement of a proof: the bytes that are hashed to the point h. */
function statement(form: VrfForm, publicKey: string, alpha: string): Uint8Array {
  const { encode, separator } = FORMS[form]
  return concatBytes(encode(publicKey), separator, utf8(textArgument(alpha, 'alpha')))
}

interface Transcript {
  readonly form: VrfForm
  readonly publicKey: string
  readonly alpha: string
  readonly gamma: string
}

/** The challenge c: Fiat-Shamir over the statement, gamma and two commitments. */
function challenge({ form, publicKey, alpha, gamma }: Transcript, u: Point, v: Point): bigint {
  const { encode, separator } = FORMS[form]
  const points = [publicKey, gamma, toHex(u.toBytes()), toHex(v.toBytes())].map((hex) =>
    encode(hex),
  )
  return hashToScalar(concatBytes(statement(form, publicKey, alpha), separator, ...points))
}

/** The public key for a secret text. A sealer's secret is its node key, as 64 lower-case hexadecimal digits. */
export function vrfPublicKey(secret: string): string {
  return toHex(
    ristretto255.Point.BASE.multiply(hashToScalar(utf8(textArgument(secret, 'secret')))).toBytes(),
  )
}

/** Whether a text is a valid public key. */
export function isVrfPublicKey(publicKey: string): boolean {
  return pointOf(textArgument(publicKey, 'publicKey')) !== undefined
}

/** The form of a proof, and the source of its nonce. */
export interface VrfProveOptions {
  /** @default 'text' */
  readonly form?: VrfForm
  /** @default systemRandom */
  readonly random?: RandomSource
}

/** Proof that {@link vrfProofToHash} is the random value of `alpha` under the key of `secret`. */
export function vrfProve(secret: string, alpha: string, options: VrfProveOptions = {}): string {
  const { form = 'text', random = systemRandom } = options
  assertChoice(form, 'form', ['text', 'bytes'])
  const n = order()
  const x = hashToScalar(utf8(textArgument(secret, 'secret')))
  const publicKey = vrfPublicKey(secret)
  const h = hashToPoint(statement(form, publicKey, alpha))
  const gamma = toHex(h.multiply(x).toBytes())
  // The nonce is reduced from 64 random bytes, twice the length of the order, so it has no bias. A nonce of zero would reveal the key. It
  // practically never occurs, and is replaced by 1.
  const k = fromLittleEndian(bytesArgument(random.bytes(64), 'the result of random', 64)) % n || 1n
  const u = ristretto255.Point.BASE.multiply(k)
  const c = challenge({ form, publicKey, alpha, gamma }, u, h.multiply(k))
  const s = (((k - c * x) % n) + n) % n
  return [gamma, scalarToHex(c), scalarToHex(s)].join(form === 'text' ? '|' : '')
}

/** Whether a proof of either form is valid for `alpha` and the public key. Throws only for arguments that are not text. */
export function vrfVerify(publicKey: string, alpha: string, proof: string): boolean {
  const parts = readProof(proof)
  const signer = pointOf(textArgument(publicKey, 'publicKey'))
  if (parts === undefined || signer === undefined) return false
  const { form, gamma } = parts
  const gammaPoint = pointOf(gamma)
  const c = scalarOf(parts.c)
  const s = scalarOf(parts.s)
  if (gammaPoint === undefined || c === undefined || s === undefined) return false
  const h = hashToPoint(statement(form, publicKey, alpha))
  const u = combine(c, signer, s, ristretto255.Point.BASE)
  const v = combine(c, gammaPoint, s, h)
  return c === challenge({ form, publicKey, alpha, gamma }, u, v)
}

/**
 * The random value of a proof, 32 bytes; keccak256 on guomi chains too. `undefined` when the proof contains no point.
 * Does not verify the proof: do that first.
 */
export function vrfProofToHash(proof: string): Uint8Array | undefined {
  const gamma = pointOf(readProof(proof)?.gamma ?? '')
  return gamma && keccak256(gamma.multiplyUnsafe(COFACTOR).toBytes())
}
