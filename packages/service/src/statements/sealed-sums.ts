/**
 * The form in which the journal keeps the running sum of a hidden account (protocol/service §6).
 * @module
 */
import { systemRandom, toHex } from '@bcos-ts/common'
import type { Readings } from '@bcos-ts/shell/internal/sealed'

/** The sum of the first `count` records of an account. */
export interface Checkpoint {
  readonly count: number
  readonly sum: bigint
}

type KeptSum = Checkpoint & { readonly hash: string }

/** Sums are padded to this many digits, so that the length of an entry does not reveal its sum. */
const SUM_DIGITS = 24
const SALT = 'salt of sums'

/** Encrypts a running sum for the journal. Returns `undefined` if the member has no viewing key. */
export function sealSum(
  readings: Readings,
  key: string,
  { hash, count, sum }: KeptSum,
): string | undefined {
  return readings.entryOf(
    nameOf(readings, key),
    [hash, count, String(sum).padStart(SUM_DIGITS)].join(),
  )
}

export function openSum(readings: Readings, key: string, entry: string): KeptSum | undefined {
  const [hash = '', count, sum] = readings.textOf(nameOf(readings, key), entry)?.split(',') ?? []
  return sum === undefined ? undefined : { hash, count: Number(count), sum: BigInt(sum) }
}

/**
 * Returns the salted name to which an encrypted sum is bound. No hash proves a sum. The salt is stored with the cache of decrypted
 * payments, so deleting that cache also discards wrong sums.
 */
function nameOf(readings: Readings, key: string): string {
  if (readings.find(0, SALT) === undefined) readings.keep(0, SALT, toHex(systemRandom.bytes(16)))
  return `${key} ${readings.find(0, SALT)}`
}
