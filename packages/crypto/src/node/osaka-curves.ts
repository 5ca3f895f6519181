/**
 * BLS12-381 (EIP-2537), KZG proofs (EIP-4844) and P-256 (EIP-7951) in the encodings of Ethereum's precompiled contracts. The
 * arithmetic is that of `@noble/curves`, whose modules are loaded at their first use: most nodes never need them.
 * @module
 */
import { createRequire } from 'node:module'
import { bigIntToBytes, bytesToBigInt, concatBytes, equalBytes } from '@bcos-ts/common'
import { bytesArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import type { Fp2 } from '@noble/curves/abstract/tower.js'
import type { WeierstrassPoint, WeierstrassPointCons } from '@noble/curves/abstract/weierstrass.js'
import type * as BlsModule from '@noble/curves/bls12-381.js'
import type * as NistModule from '@noble/curves/nist.js'

type Bls = typeof BlsModule.bls12_381
type Run = (input: Uint8Array) => Uint8Array | undefined

/**
 * The curve operations of Ethereum's newer precompiled contracts. An input of a wrong length throws `COMMON_INVALID_ARGUMENT`. Any other
 * invalid input gives `undefined`.
 */
export interface OsakaCurves {
  /** Verifies a KZG proof: whether the committed polynomial has the value y at z. The input is z, y, commitment and proof. */
  readonly verifyKzg: (input: Uint8Array) => boolean
  /** Verifies a P-256 signature. The input is the digest, r, s, and the coordinates of the key. */
  readonly verifyP256: (input: Uint8Array) => boolean
  readonly blsAddG1: Run
  readonly blsAddG2: Run
  /** Sums of multiples of points of BLS12-381, in G1 and in G2. */
  readonly blsSumG1: Run
  readonly blsSumG2: Run
  readonly blsMapG1: Run
  readonly blsMapG2: Run
  readonly blsPairing: Run
}

const WORD = 32
const FP_BYTES = 64
const COMPRESSED_BYTES = 48

/** The secret of Ethereum's KZG ceremony times the generator of G2. */
const KZG_SETUP =
  'b5bfd7dd8cdeb128843bc287230af38926187075cbfbefa81009a2ce615ac53d2914e5870cb452d2afaaab24f3499f72185cbfee53492714734429b7b38608e23926c911cceceac9a36851477ba4c60b087041de621000edc98edada20c1def2'

/** G1 or G2, and the encoding of its coordinates. */
interface Group<T> {
  readonly Point: WeierstrassPointCons<T>
  readonly bytes: number
  readonly read: (input: Uint8Array, at: number) => T
  readonly write: (element: T) => Uint8Array
}

const readFp = (input: Uint8Array, at: number): bigint =>
  bytesToBigInt(input.subarray(at, at + FP_BYTES))
const writeFp = (element: bigint): Uint8Array => bigIntToBytes(element, FP_BYTES)

const g1 = ({ G1 }: Bls): Group<bigint> => ({
  Point: G1.Point,
  bytes: FP_BYTES,
  read: readFp,
  write: writeFp,
})

const g2 = ({ G2 }: Bls): Group<Fp2> => ({
  Point: G2.Point,
  bytes: 2 * FP_BYTES,
  read: (input, at) => ({ c0: readFp(input, at), c1: readFp(input, at + FP_BYTES) }),
  write: ({ c0, c1 }) => concatBytes(writeFp(c0), writeFp(c1)),
})

/** A point of the curve, which may be outside of the subgroup. Zeros are infinity. */
function readPoint<T>(
  group: Group<T>,
  input: Uint8Array,
  at: number,
): WeierstrassPoint<T> | undefined {
  const { Point, bytes, read } = group
  const { Fp } = Point
  const [x, y] = [read(input, at), read(input, at + bytes)]
  if (!Fp.isValid(x) || !Fp.isValid(y)) return undefined
  if (Fp.is0(x) && Fp.is0(y)) return Point.ZERO
  const isOnCurve = Fp.eql(Fp.sqr(y), Fp.add(Fp.mul(Fp.sqr(x), x), Point.CURVE().b))
  return isOnCurve ? Point.fromAffine({ x, y }) : undefined
}

function readMember<T>(
  group: Group<T>,
  input: Uint8Array,
  at: number,
): WeierstrassPoint<T> | undefined {
  const point = readPoint(group, input, at)
  return point !== undefined && (point.is0() || point.isTorsionFree()) ? point : undefined
}

function writePoint<T>({ bytes, write }: Group<T>, point: WeierstrassPoint<T>): Uint8Array {
  if (point.is0()) return new Uint8Array(2 * bytes)
  const { x, y } = point.toAffine()
  return concatBytes(write(x), write(y))
}

function add<T>(group: Group<T>, input: Uint8Array): Uint8Array | undefined {
  const [a, b] = [readPoint(group, input, 0), readPoint(group, input, 2 * group.bytes)]
  return a && b && writePoint(group, a.add(b))
}

function sum<T>(group: Group<T>, input: Uint8Array): Uint8Array | undefined {
  const { Point, bytes } = group
  let total = Point.ZERO
  for (let at = 0; at < input.length; at += 2 * bytes + WORD) {
    const point = readMember(group, input, at)
    if (point === undefined) return undefined
    const scalar = bytesToBigInt(input.subarray(at + 2 * bytes, at + 2 * bytes + WORD))
    total = total.add(point.multiplyUnsafe(scalar % Point.Fn.ORDER))
  }
  return writePoint(group, total)
}

/** Maps a field element to a point. The declared type of `mapToCurve` is wrong: it takes one number for G1, and returns a point of the subgroup. */
function map<T>(group: Group<T>, hasher: object, input: Uint8Array): Uint8Array | undefined {
  if (!group.Point.Fp.isValid(group.read(input, 0))) return undefined
  const first = readFp(input, 0)
  const element = group.bytes === FP_BYTES ? first : [first, readFp(input, FP_BYTES)]
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const { mapToCurve } = hasher as { mapToCurve: (of: typeof element) => WeierstrassPoint<T> }
  return writePoint(group, mapToCurve(element))
}

interface Pair {
  readonly g1: WeierstrassPoint<bigint>
  readonly g2: WeierstrassPoint<Fp2>
}

/** Whether the product of the pairings is one. A pairing with infinity is one and does not change the product. */
function isProductOne(bls: Bls, pairs: readonly Pair[]): boolean {
  const { Fp12 } = bls.fields
  const finite = pairs.filter((pair) => !pair.g1.is0() && !pair.g2.is0())
  return finite.length === 0 || Fp12.eql(bls.pairingBatch(finite), Fp12.ONE)
}

function pairing(bls: Bls, input: Uint8Array): Uint8Array | undefined {
  const pairs: Pair[] = []
  for (let at = 0; at < input.length; at += 6 * FP_BYTES) {
    const first = readMember(g1(bls), input, at)
    const second = readMember(g2(bls), input, at + 2 * FP_BYTES)
    if (first === undefined || second === undefined) return undefined
    pairs.push({ g1: first, g2: second })
  }
  return bigIntToBytes(isProductOne(bls, pairs) ? 1n : 0n, WORD)
}

function readCompressed(bls: Bls, input: Uint8Array, at: number): Pair['g1'] | undefined {
  const bytes = input.subarray(at, at + COMPRESSED_BYTES)
  try {
    const point = bls.G1.Point.fromBytes(bytes)
    // Only the one canonical encoding of a point is accepted.
    return equalBytes(point.toBytes(true), bytes) ? point : undefined
  } catch {
    return undefined
  }
}

/** Verifies a KZG proof by the equation e(commitment - y·G + z·proof, H) = e(proof, secret·H). */
function verifyKzg(bls: Bls, input: Uint8Array): boolean {
  const z = bytesToBigInt(input.subarray(0, WORD))
  const y = bytesToBigInt(input.subarray(WORD, 2 * WORD))
  const commitment = readCompressed(bls, input, 2 * WORD)
  const proof = readCompressed(bls, input, 2 * WORD + COMPRESSED_BYTES)
  const { ORDER } = bls.fields.Fr
  if (z >= ORDER || y >= ORDER || commitment === undefined || proof === undefined) return false
  const left = commitment.subtract(bls.G1.Point.BASE.multiplyUnsafe(y)).add(proof.multiplyUnsafe(z))
  return isProductOne(bls, [
    { g1: left.negate(), g2: bls.G2.Point.BASE },
    { g1: proof, g2: bls.G2.Point.fromHex(KZG_SETUP) },
  ])
}

function verifyP256({ p256 }: typeof NistModule, input: Uint8Array): boolean {
  const key = concatBytes(Uint8Array.of(4), input.subarray(3 * WORD))
  const [digest, signature] = [input.subarray(0, WORD), input.subarray(WORD, 3 * WORD)]
  return p256.verify(signature, digest, key, { prehash: false, lowS: false })
}

/**
 * Loads a module synchronously, or with `fromBundle`. A bundle has no packages beside it, but bundlers include a module that a plain
 * `require` names.
 */
function load<T>(name: string, fromBundle: () => T): T {
  try {
    return createRequire(import.meta.url)(name)
  } catch (error) {
    if (typeof require !== 'function') throw error
    return fromBundle()
  }
}

const exactly = (input: Uint8Array, length: number): Uint8Array =>
  bytesArgument(input, 'input', length)

function listOf(input: Uint8Array, itemBytes: number): Uint8Array {
  input = bytesArgument(input, 'input')
  if (input.length % itemBytes === 0) return input
  throw new InvalidArgumentError('input', `must be whole items of ${itemBytes} bytes`)
}

/** The curves of the precompiled contracts that Ethereum has added since Istanbul. */
export function osakaCurves(): OsakaCurves {
  // The modules are loaded synchronously at first use, because execution is synchronous, and a vote can switch the extension `ethereum` on
  // at any block.
  let blsModule: typeof BlsModule | undefined
  let nist: typeof NistModule | undefined
  const bls = (): Bls =>
    (blsModule ??= load<typeof BlsModule>('@noble/curves/bls12-381.js', () =>
      require('@noble/curves/bls12-381.js'),
    )).bls12_381
  return {
    verifyKzg: (input) => verifyKzg(bls(), exactly(input, 160)),
    verifyP256: (input) =>
      verifyP256(
        (nist ??= load<typeof NistModule>('@noble/curves/nist.js', () =>
          require('@noble/curves/nist.js'),
        )),
        exactly(input, 160),
      ),
    blsAddG1: (input) => add(g1(bls()), exactly(input, 256)),
    blsAddG2: (input) => add(g2(bls()), exactly(input, 512)),
    blsSumG1: (input) => sum(g1(bls()), listOf(input, 160)),
    blsSumG2: (input) => sum(g2(bls()), listOf(input, 288)),
    blsMapG1: (input) => map(g1(bls()), bls().G1, exactly(input, 64)),
    blsMapG2: (input) => map(g2(bls()), bls().G2, exactly(input, 128)),
    blsPairing: (input) => pairing(bls(), listOf(input, 384)),
  }
}
