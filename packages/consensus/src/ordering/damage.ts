/**
 * Tells a damaged store from an empty one. `put` is atomic, so a crash leaves no unreadable record.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { NewerDataError } from '@bcos-ts/protocol/internal'
import { StoreDamagedError } from '../errors.ts'
import type { Context } from './context.ts'

/** How many keys after a missing record are searched for a later record, which would show a gap. */
const GAP_MAX = 32

/** The result of `decode` for the record with this key. Throws `CONSENSUS_STORE_DAMAGED` if there is none. */
export function decodeStored<T>(key: string, decode: () => T | undefined): T {
  let cause: unknown
  try {
    const result = decode()
    if (result !== undefined) return result
  } catch (error) {
    if (!isBcosError(error) || error instanceof NewerDataError) throw error
    cause = error
  }
  throw new StoreDamagedError(key, 'damaged', cause)
}

/** Throws `CONSENSUS_STORE_DAMAGED` if a record follows the missing one with this number. */
export function requireEnd({ store }: Context, prefix: string, missing: number): void {
  for (let number = missing + 1; number <= missing + GAP_MAX; number++) {
    if (store.get(`${prefix}${number}`) !== undefined)
      throw new StoreDamagedError(`${prefix}${missing}`, 'missing')
  }
}
