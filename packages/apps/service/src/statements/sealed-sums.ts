/**
 * Encrypts and decrypts the running sums of hidden payments that the journal caches for account statements
 * (protocol/service §6).
 * @module
 */
import { systemRandom, toHex } from '@bcos-ts/common'
import type { Readings } from '@bcos-ts/shell/internal/sealed'

/** The balance change from the first `count` hidden payments of an account. */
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
 * Returns the name under which a running sum is encrypted: its journal key plus a random salt. A cached sum cannot be
 * verified against the chain, so users need a way to discard a wrong one. The salt is stored in the cache of decrypted
 * payments, so deleting that cache invalidates all sums too.
 */
function nameOf(readings: Readings, key: string): string {
  if (readings.find(0, SALT) === undefined) readings.keep(0, SALT, toHex(systemRandom.bytes(16)))
  return `${key} ${readings.find(0, SALT)}`
}
