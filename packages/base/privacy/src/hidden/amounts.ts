/**
 * Encrypted amounts (protocol/hidden-transfers §3): ElGamal with the amount as a multiple of a point. Sums of ciphertexts
 * are ciphertexts of sums. An amount of 64 bits has two halves, which can be found again.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { bytesArgument, integerArgument } from '@bcos-ts/common/internal'
import { AT, creditFor, pointsOf, recordedAmountsOf } from '@bcos-ts/protocol/internal/hidden'
import {
  type CurvePoint,
  INFINITY,
  invertSecret,
  POINT_BYTES,
  pointBytes,
  readPoint,
  times,
  ZERO,
} from '../curve/points.ts'
import { findAmount } from './find-amount.ts'
import { VALUE } from './generators.ts'
import { secretOf } from './keys.ts'

export const LIMB: bigint = 2n ** 32n

/** An encrypted balance: two points. */
export const BALANCE_BYTES: number = 2 * POINT_BYTES
/** Encrypted payments: two points for the low half, and two for the high one. */
export const CREDIT_BYTES: number = 4 * POINT_BYTES

/** The balance of a new account. */
export const NO_BALANCE: Uint8Array = new Uint8Array(BALANCE_BYTES)

export function limbsOf(amount: bigint): readonly [low: bigint, high: bigint] {
  return [amount % LIMB, amount / LIMB]
}

/** An amount that everyone can see, as a credit. */
export function publicCredit(amount: bigint): Uint8Array {
  const [low, high] = limbsOf(amount).map((limb) => pointBytes(times(VALUE, limb)))
  return concatBytes(low ?? INFINITY, INFINITY, high ?? INFINITY, INFINITY)
}

/** Adds balances, or credits, point by point. `undefined` for anything else. */
export function addEncrypted(first: Uint8Array, second: Uint8Array): Uint8Array | undefined {
  first = bytesArgument(first, 'first')
  second = bytesArgument(second, 'second')
  if (first.length !== second.length) return undefined
  const [a, b] = [readPoints(first), readPoints(second)]
  return a && b && sumsOf(a, b)
}

/** The balance with the credit. `undefined` for anything else. */
export function addCredit(balance: Uint8Array, credit: Uint8Array): Uint8Array | undefined {
  balance = bytesArgument(balance, 'balance')
  credit = bytesArgument(credit, 'credit')
  if (balance.length !== BALANCE_BYTES) return undefined
  const [before, added] = [readPoints(balance), wholeOf(credit)]
  return before && added && sumsOf(before, added)
}

function sumsOf(a: readonly CurvePoint[], b: readonly CurvePoint[]): Uint8Array {
  return concatBytes(...a.map((point, i) => pointBytes(point.add(b[i] ?? ZERO))))
}

/** Both halves of a credit together, as the two points of a balance. */
export function wholeOf(credit: Uint8Array): readonly CurvePoint[] | undefined {
  const points = credit.length === CREDIT_BYTES ? readPoints(credit) : undefined
  if (points === undefined) return undefined
  const [low = ZERO, lowHandle = ZERO, high = ZERO, highHandle = ZERO] = points
  return [low.add(shifted(high)), lowHandle.add(shifted(highHandle))]
}

/** The sender's balance after a transfer. */
export function balanceAfter(statement: Uint8Array): Uint8Array {
  statement = bytesArgument(statement, 'statement')
  const before = readPoints(pointsOf(statement, AT.balance, 2))
  if (before?.length !== 2) return NO_BALANCE
  const taken = wholeOf(creditFor(recordedAmountsOf(statement), 'sender'))
  return concatBytes(...before.map((point, i) => pointBytes(point.subtract(taken?.[i] ?? ZERO))))
}

/** What a transfer gives to the receiver. */
export function creditOf(statement: Uint8Array): Uint8Array {
  statement = bytesArgument(statement, 'statement')
  return creditFor(recordedAmountsOf(statement), 'receiver')
}

/** Whether the balance contains this amount for the owner of the key. */
export function opens(
  balance: Uint8Array,
  { viewingKey, amount }: { readonly viewingKey: Uint8Array; readonly amount: bigint },
): boolean {
  const [point] = valuesOf(balance, viewingKey) ?? []
  return point?.equals(times(VALUE, amount)) === true
}

const INVERSES = new WeakMap<Uint8Array, { readonly secret: bigint; readonly inverse: bigint }>()

/** A list of payments inverts its key once. The caller may have written another key into the same bytes. */
export function inverseOf(viewingKey: Uint8Array): bigint {
  const [secret, known] = [secretOf(viewingKey), INVERSES.get(viewingKey)]
  if (known?.secret === secret) return known.inverse
  const inverse = invertSecret(secret)
  INVERSES.set(viewingKey, { secret, inverse })
  return inverse
}

/** The multiples of the value point inside; one for each pair of points. */
function valuesOf(
  encrypted: Uint8Array,
  viewingKey: Uint8Array,
): readonly CurvePoint[] | undefined {
  const inverse = inverseOf(viewingKey)
  const points = readPoints(encrypted)
  return points?.flatMap((point, i) => {
    const handle = points[i + 1]
    return i % 2 === 1 || handle === undefined ? [] : [point.subtract(times(handle, inverse))]
  })
}

export function readPoints(bytes: Uint8Array): readonly CurvePoint[] | undefined {
  bytes = bytesArgument(bytes, 'bytes')
  if (bytes.length % POINT_BYTES !== 0) return undefined
  const points: CurvePoint[] = []
  for (let at = 0; at < bytes.length; at += POINT_BYTES) {
    const point = readPoint(bytes.subarray(at, at + POINT_BYTES))
    if (point === undefined) return undefined
    points.push(point)
  }
  return points
}

function shifted(point: CurvePoint): CurvePoint {
  return point.is0() ? ZERO : point.multiplyUnsafe(LIMB)
}

/** Numbers that half an amount can be. */
const LIMB_SIZE = 2 ** 32

/** A quick test of the key. It is also false for amounts from 2^54 on. */
export function isLikelyFor(credit: Uint8Array, viewingKey: Uint8Array): boolean {
  const [high] = valuesOf(credit.subarray(BALANCE_BYTES), viewingKey) ?? []
  return high !== undefined && findAmount(high, 2 ** 22) !== undefined
}

/** Balances are searched in a range of this size, which takes a fraction of a second. */
const BALANCE_RANGE = 2 ** 40

/**
 * The amount of an encrypted balance of 66 bytes, if it is `from` or less than 2^40 above. Otherwise `undefined`, as for
 * another key. Throws `PRIVACY_INVALID_INPUT` for bytes that are no viewing key.
 */
export function readBalance(
  balance: Uint8Array,
  viewingKey: Uint8Array,
  from: bigint = 0n,
): bigint | undefined {
  balance = bytesArgument(balance, 'balance')
  viewingKey = bytesArgument(viewingKey, 'viewingKey')
  const [value] = (balance.length === BALANCE_BYTES && valuesOf(balance, viewingKey)) || []
  const above = value && findAmount(value.subtract(times(VALUE, from)), BALANCE_RANGE)
  return above === undefined ? undefined : from + BigInt(above)
}

/**
 * The amount of a credit of 132 bytes. `payments` is the number of payments in it: each large one makes the search longer.
 * `undefined` for another key. Throws `PRIVACY_INVALID_INPUT` for bytes that are no viewing key.
 */
export function readCredit(
  credit: Uint8Array,
  viewingKey: Uint8Array,
  payments = 1,
): bigint | undefined {
  credit = bytesArgument(credit, 'credit')
  viewingKey = bytesArgument(viewingKey, 'viewingKey')
  const [low, high] = (credit.length === CREDIT_BYTES && valuesOf(credit, viewingKey)) || []
  const find = (half: CurvePoint | undefined): number | undefined =>
    half && findAmount(half, LIMB_SIZE * integerArgument(payments, 'payments'))
  const ofHigh = find(high)
  const ofLow = ofHigh === undefined ? undefined : find(low)
  return ofLow === undefined || ofHigh === undefined
    ? undefined
    : BigInt(ofLow) + LIMB * BigInt(ofHigh)
}
