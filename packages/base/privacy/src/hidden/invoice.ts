/**
 * Invoices (protocol/hidden-transfers §11): with them a contract can check that a hidden amount was paid.
 * @module
 */
import { equalBytes, type RandomSource, systemRandom } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import {
  BASE,
  pointBytes,
  randomScalar,
  SCALAR_BYTES,
  scalarAt,
  scalarBytes,
  times,
} from '../curve/points.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { VALUE } from './generators.ts'

/** The receiver gives all of it to the payer, and only `id` to contracts. */
export interface HiddenInvoice {
  /** 32 bytes that hide the amount, and that fit no other amount. */
  readonly id: Uint8Array
  readonly amount: bigint
  /** 32 bytes. With them, anyone can find the amount in the id. */
  readonly secret: Uint8Array
}

/** Throws `PRIVACY_INVALID_INPUT` unless the amount is from 0 to 2^64 - 1. */
export function createHiddenInvoice(
  amount: bigint,
  random: RandomSource = systemRandom,
): HiddenInvoice {
  const secret = scalarBytes(randomScalar(random))
  return { id: idOf(amount, secret), amount, secret }
}

/** Throws `PRIVACY_INVALID_INPUT`. A payment with other numbers would arrive, but not count for the invoice. */
export function assertInvoice({ id, amount, secret }: HiddenInvoice): void {
  secret = bytesArgument(secret, 'secret')
  if (secret.length === SCALAR_BYTES && equalBytes(idOf(amount, secret), id)) return
  throw new InvalidPrivacyInputError('invoice', 'its amount and secret do not give its id')
}

/** The commitment to an amount, by which a contract recognises its payment. */
export function idOf(amount: bigint, secret: Uint8Array): Uint8Array {
  assertAmount(amount)
  return pointBytes(times(BASE, scalarAt(secret, 0)).add(times(VALUE, amount))).slice(1)
}

export function assertAmount(amount: bigint): void {
  if (typeof amount !== 'bigint')
    throw new InvalidPrivacyInputError('amount', 'it is no bigint, such as 5n')
  if (amount === BigInt.asUintN(64, amount)) return
  throw new InvalidPrivacyInputError('amount', 'it is negative, or not below 2^64')
}
