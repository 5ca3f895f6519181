/**
 * Adapters for two methods that complete parts cannot require, because the public types of the RPC show those parts.
 * @module
 */
import type { CppSealers, Hazard, Synchronizer } from '../ports/index.ts'
import type { HashText } from '../primitives.ts'
import type { CompletePool } from './group-parts.ts'

/** An older synchroniser knows no C++ sealers. */
export function cppSealersOf(sync: Pick<Synchronizer, 'cppSealers'>): CppSealers {
  return sync.cppSealers?.() ?? 'none'
}

/** An older synchroniser doubts no head. */
export function isHeadInDoubt(sync: Pick<Synchronizer, 'isHeadInDoubt'>, hash: HashText): boolean {
  return sync.isHeadInDoubt?.(hash) ?? false
}

/** An older pool drops every refused transaction at once. */
export function dropUnsent(
  pool: Pick<CompletePool, 'dropForWork' | 'dropUnsent'>,
  hash: HashText,
  hazard: Hazard | undefined,
): void {
  if (pool.dropUnsent === undefined) pool.dropForWork(hash, hazard)
  else pool.dropUnsent(hash, hazard)
}
