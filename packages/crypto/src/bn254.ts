/**
 * The pairing-friendly curve alt_bn128 (bn254): addition and multiplication (EIP-196) and pairing (EIP-197). Contracts
 * call them at addresses 6, 7 and 8. Inputs have the encoding of these contracts. `undefined` is a failure, which
 * consumes all gas. This is the portable engine and the reference. The fast one in `@bcos-ts/privacy` reads its input
 * and splits its scalars with the functions of this module.
 * @module
 */
import {
  bigIntToBytes,
  bytesArgument,
  bytesToBigInt,
  bytesToText,
  concatBytes,
  LruMap,
} from '@bcos-ts/common/internal'
import { mulAddUnsafe } from '@noble/curves/abstract/curve.js'
import { bn254 } from '@noble/curves/bn254.js'

const WORD = 32
const G1_BYTES = 2 * WORD
const G2_BYTES = 4 * WORD
const PAIR_BYTES = G1_BYTES + G2_BYTES

type G1Point = ReturnType<typeof bn254.G1.Point.fromAffine>
type G2Point = ReturnType<typeof bn254.G2.Point.fromAffine>

/** The integer in the 32 bytes at `at`. Missing bytes at the end count as zeros. */
function wordAt(input: Uint8Array, at: number): bigint {
  const word = new Uint8Array(WORD)
  word.set(input.subarray(at, at + WORD))
  return bytesToBigInt(word)
}

/** The `count` coordinates of a point at `at`. Zeros are infinity. A coordinate must be below the field's modulus. */
export function bn254Coordinates(
  input: Uint8Array,
  at: number,
  count: number,
): readonly bigint[] | 'infinity' | 'invalid' {
  input = bytesArgument(input, 'input')
  const parts = Array.from({ length: count }, (_, i) => wordAt(input, at + WORD * i))
  if (parts.every((part) => part === 0n)) return 'infinity'
  return parts.every((part) => part < bn254.fields.Fp.ORDER) ? parts : 'invalid'
}

/** The factor in the input of {@link bn254Multiply}, modulo the order. */
export function bn254Scalar(input: Uint8Array): bigint {
  input = bytesArgument(input, 'input')
  return wordAt(input, G1_BYTES) % ORDER
}

/** Creates a point, or returns `undefined` unless it is on its curve and in the subgroup of the right order. */
function ifValid<T extends G1Point | G2Point>(create: () => T): T | undefined {
  try {
    const point = create()
    point.assertValidity()
    return point
  } catch {
    return undefined
  }
}

function readG1(input: Uint8Array, at: number): G1Point | undefined {
  const parts = bn254Coordinates(input, at, 2)
  if (typeof parts === 'string') return parts === 'infinity' ? bn254.G1.Point.ZERO : undefined
  const [x = 0n, y = 0n] = parts
  return ifValid(() => bn254.G1.Point.fromAffine({ x, y }))
}

/** Reads a point of G2, whose coordinates have their imaginary parts first. */
function readG2(input: Uint8Array, at: number): G2Point | undefined {
  const parts = bn254Coordinates(input, at, 4)
  if (typeof parts === 'string') return parts === 'infinity' ? bn254.G2.Point.ZERO : undefined
  const [x1 = 0n, x0 = 0n, y1 = 0n, y0 = 0n] = parts
  return ifValid(() => bn254.G2.Point.fromAffine({ x: { c0: x0, c1: x1 }, y: { c0: y0, c1: y1 } }))
}

function writeG1(point: G1Point): Uint8Array {
  if (point.is0()) return new Uint8Array(G1_BYTES)
  const { x, y } = point.toAffine()
  return concatBytes(bigIntToBytes(x, WORD), bigIntToBytes(y, WORD))
}

/** Sum of two points (address 6). Input is cut or filled with zeros to 128 bytes; output has 64. */
export function bn254Add(input: Uint8Array): Uint8Array | undefined {
  const a = readG1(input, 0)
  const b = readG1(input, G1_BYTES)
  return a && b && writeG1(a.add(b))
}

/** A point times an integer (address 7). Input is cut or filled with zeros to 96 bytes; output has 64. */
export function bn254Multiply(input: Uint8Array): Uint8Array | undefined {
  const point = readG1(input, 0)
  const scalar = bn254Scalar(input)
  if (point === undefined) return undefined
  return writeG1(point.is0() || scalar === 0n ? bn254.G1.Point.ZERO : multiple(point, scalar))
}

const ORDER = bn254.fields.Fr.ORDER
/** The constant of the curve's endomorphism: λ times the point (x, y) is (BETA · x, y). */
const BETA = 0x30644e72e131a0295e6dd9e7e0acccb0c28f069fbb966e3de4bd44e5607cfd48n
/** Short vectors (a, b) with a + b · λ = 0 modulo the order: (LONG, -SHORT) and (SHORT, LONGER). */
const LONG = 0x6f4d8248eeb859fc8211bbeb7d4f1128n
const LONGER = 0x6f4d8248eeb859fd0be4e1541221250bn
const SHORT = 0x89d3256894d213e3n

/** A multiple of (x, y) as `ofPoint · (x, y) + ofImage · (beta · x, y)`. The factors can be negative. */
export interface Bn254Halves {
  readonly ofPoint: bigint
  readonly ofImage: bigint
  readonly beta: bigint
}

/** Splits a scalar in two of half the length, which share their doublings (Gallant, Lambert, Vanstone, CRYPTO 2001). */
export function bn254Halves(scalar: bigint): Bn254Halves {
  const first = (LONGER * scalar + ORDER / 2n) / ORDER
  const second = (SHORT * scalar + ORDER / 2n) / ORDER
  return {
    ofPoint: scalar - first * LONG - second * SHORT,
    ofImage: first * SHORT - second * LONGER,
    beta: BETA,
  }
}

function multiple(point: G1Point, scalar: bigint): G1Point {
  const { ofPoint, ofImage } = bn254Halves(scalar)
  const halves = [ofPoint, ofImage]
  const { x, y } = point.toAffine()
  const mapped = bn254.G1.Point.fromAffine({ x: bn254.fields.Fp.mul(x, BETA), y })
  return mulAddUnsafe(
    bn254.G1.Point,
    [point, mapped].map((one, i) => ((halves[i] ?? 0n) < 0n ? one.negate() : one)),
    halves.map((half) => (half < 0n ? -half : half)),
  )
}

/** Lines of the Miller loop for a point of G2. */
type Lines = ReturnType<typeof bn254.utils.calcPairingPrecomputes>

/** Number of G2 points whose Miller lines are cached, with some 100 KB each. Verifiers of SNARKs pass the same points of their keys each time. */
const LINES_KEPT = 64
const keptLines = new LruMap<string, Lines>(LINES_KEPT)

/** The Miller lines of the G2 point at `at`. `null` for infinity, and `undefined` for bytes that are no point of the subgroup. */
function linesOf(input: Uint8Array, at: number): Lines | null | undefined {
  const key = bytesToText(input.subarray(at, at + G2_BYTES))
  const kept = keptLines.get(key)
  if (kept !== undefined) return kept
  const point = readG2(input, at)
  if (point === undefined || point.is0()) return point && null
  const lines = bn254.utils.calcPairingPrecomputes(point)
  keptLines.set(key, lines)
  return lines
}

/**
 * Whether the product of the pairings is one (address 8), as an integer of 32 bytes. The input is any number of pairs
 * of 192 bytes, also zero.
 */
export function bn254Pairing(input: Uint8Array): Uint8Array | undefined {
  input = bytesArgument(input, 'input')
  if (input.length % PAIR_BYTES !== 0) return undefined
  const pairs: [Lines, bigint, bigint][] = []
  for (let at = 0; at < input.length; at += PAIR_BYTES) {
    const g1 = readG1(input, at)
    const lines = linesOf(input, at + G1_BYTES)
    if (g1 === undefined || lines === undefined) return undefined
    // A pairing with infinity is one and does not change the product.
    if (g1.is0() || lines === null) continue
    const { x, y } = g1.toAffine()
    pairs.push([lines, x, y])
  }
  const { Fp12 } = bn254.fields
  const value = Fp12.finalExponentiate(bn254.millerLoopBatch(pairs))
  return bigIntToBytes(Fp12.eql(value, Fp12.ONE) ? 1n : 0n, WORD)
}
