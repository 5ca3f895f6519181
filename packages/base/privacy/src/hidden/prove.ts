/**
 * Makes hidden transfers (protocol/hidden-transfers §4). Secrets that are used more than once are multiplied with
 * constant-time code only.
 * @module
 */
import { concatBytes, equalBytes, type RandomSource } from '@bcos-ts/common'
import type { PointSums } from '@bcos-ts/crypto/point-sums'
import {
  BASE,
  type CurvePoint,
  INFINITY,
  modulo,
  POINT_BYTES,
  pointBytes,
  randomScalar,
  readPoint,
  scalarAt,
  scalarBytes,
  times,
} from '../curve/points.ts'
import { Transcript } from '../curve/transcript.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { inverseOf, LIMB, limbsOf, opens } from './amounts.ts'
import { SLOT, sumOf } from './generators.ts'
import { publicViewingKey, secretOf } from './keys.ts'
import { proveRange } from './prove-range.ts'
import { restOfBalance } from './public-sums.ts'
import { addStatement, proofOf, TRANSFER_TRANSCRIPT } from './statement.ts'
import type { TransferClaim } from './verify.ts'

/** What the owner of an account knows, and decides. */
export interface TransferOrder {
  readonly context: Uint8Array
  /** The viewing key of the sender, 32 bytes. */
  readonly viewingKey: Uint8Array
  /** Public viewing keys, 33 bytes each. */
  readonly receiver: Uint8Array
  readonly auditor: Uint8Array
  /** The encrypted balance, 66 bytes, and what it contains. */
  readonly balance: Uint8Array
  readonly balanceAmount: bigint
  readonly amount: bigint
  /** Whether everyone may see the amount, as for a withdrawal. */
  readonly isPublic?: boolean
  /** The blinding factor of the commitment to the whole amount, 32 bytes, as for an invoice. Random by default. */
  readonly blinding?: Uint8Array
}

/** Throws `PRIVACY_INVALID_INPUT` when the balance does not cover the amount or is not what the key opens. */
export function proveTransfer(
  sums: PointSums,
  order: TransferOrder,
  random: RandomSource,
): TransferClaim {
  const { viewingKey, balance, amount, balanceAmount } = order
  if (!opens(balance, { viewingKey, amount: balanceAmount })) {
    throw new InvalidPrivacyInputError('balance', 'it does not contain this amount for this key')
  }
  if (amount < 0n || amount > balanceAmount) {
    throw new InvalidPrivacyInputError('amount', `the balance is ${balanceAmount}`)
  }
  const halves = { values: limbsOf(amount), rest: limbsOf(balanceAmount - amount) }
  return proveHalves(sums, order, halves, random)
}

/** Takes the halves of the amount and of the new balance as they are. Wrong ones give an invalid proof. */
export function proveHalves(
  sums: PointSums,
  order: TransferOrder,
  { values, rest }: Pick<Openings, 'values' | 'rest'>,
  random: RandomSource,
): TransferClaim {
  const { context, viewingKey } = order
  const randomPair = (): Pair => [randomScalar(random), randomScalar(random)]
  const blindings = blindingsOf(order, randomPair)
  const restBlindings = randomPair()
  const prover = new Prover(sums, order)
  const statement = prover.statement({ values, blindings, rest, restBlindings })
  const [k0, k1] = restBlindings
  const secrets = [
    inverseOf(viewingKey),
    ...blindings,
    ...values,
    modulo(rest[0] + LIMB * rest[1]),
    modulo(k0 + LIMB * k1),
  ]

  const transcript = new Transcript(TRANSFER_TRANSCRIPT)
  addStatement(transcript, context, statement)
  const nonces = secrets.map(() => randomScalar(random))
  const commitments = prover.commitments(statement, nonces)
  const c = transcript.add('W', ...commitments).challenge('c')
  const responses = secrets.map((secret, i) => scalarBytes(modulo((nonces[i] ?? 0n) + c * secret)))
  transcript.add('responses', ...responses)
  const range = proveRange(sums, {
    transcript,
    random,
    values: [...values, ...rest],
    blindings: [...blindings, ...restBlindings],
  })
  return { context, statement, proof: proofOf({ commitments, responses, ...range }) }
}

type Pair = readonly [low: bigint, high: bigint]

function blindingsOf({ isPublic, blinding }: TransferOrder, randomPair: () => Pair): Pair {
  if (isPublic === true) return [0n, 0n]
  const [low, high] = randomPair()
  return [blinding === undefined ? low : modulo(scalarAt(blinding, 0) - LIMB * high), high]
}

interface Openings {
  readonly values: Pair
  readonly blindings: Pair
  readonly rest: Pair
  readonly restBlindings: Pair
}

/** Points of one transfer. The keys are in the first free slots, in the order of the statement. */
class Prover {
  readonly #sums: PointSums
  readonly #keys: Uint8Array
  readonly #balance: Uint8Array
  readonly #secret: bigint

  constructor(sums: PointSums, { viewingKey, receiver, auditor, balance }: TransferOrder) {
    const keys = [publicViewingKey(viewingKey), receiver, auditor]
    this.#sums = sums
    this.#balance = balance
    this.#secret = secretOf(viewingKey)
    this.#keys = concatBytes(...keys)
    const areKeys = keys.every((key) => key.length === POINT_BYTES && !equalBytes(key, INFINITY))
    if (!areKeys || !sums.read(SLOT.free, this.#keys)) {
      const reason = 'it is no compressed point of 33 bytes'
      throw new InvalidPrivacyInputError('public viewing key', reason)
    }
  }

  statement({ values, blindings, rest, restBlindings }: Openings): Uint8Array {
    return concatBytes(
      this.#keys,
      this.#balance,
      ...values.map((value, i) => this.#commit(value, blindings[i])),
      ...this.#handles(blindings),
      ...rest.map((value, i) => this.#commit(value, restBlindings[i])),
    )
  }

  /** The right side of each relation, with random numbers instead of the secrets. */
  commitments(statement: Uint8Array, nonces: readonly bigint[]): readonly Uint8Array[] {
    const [t = 0n, r0 = 0n, r1 = 0n, v0 = 0n, v1 = 0n, rest = 0n, k = 0n] = nonces
    const handles = this.#handles([r0, r1])
    // This sum may use the slots of the keys, so it comes after their last use.
    const handle = pointFrom(restOfBalance(statement).subarray(POINT_BYTES))
    return [
      // t times the key of the sender, computed as a multiple of the base point.
      pointBytes(times(BASE, t * this.#secret)),
      this.#commit(v0, r0),
      this.#commit(v1, r1),
      ...handles,
      this.#commit(rest, k),
      pointBytes(times(handle, t).add(pointFrom(this.#commit(rest)))),
    ]
  }

  #commit(value: bigint, blinding = 0n): Uint8Array {
    return sumOf(this.#sums, SLOT.value, [value, 0n, blinding])
  }

  /** Both blinding factors times the key of the sender, the receiver and the auditor. */
  #handles(blindings: Pair): readonly Uint8Array[] {
    return [0, 1, 2].flatMap((key) =>
      blindings.map((blinding) => sumOf(this.#sums, SLOT.free + key, [blinding])),
    )
  }
}

function pointFrom(bytes: Uint8Array): CurvePoint {
  const point = readPoint(bytes)
  if (point !== undefined) return point
  throw new InvalidPrivacyInputError('balance', 'it contains no points')
}
