/**
 * What everybody can read about hidden assets. Pages load this file on demand.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { findHiddenDecimals, offerIds, readOffer } from '@bcos-ts/privacy/internal'
import { OFFER_LIFE_MS_MAX } from '@bcos-ts/protocol/internal/hidden'
import type { NativeContract } from '@bcos-ts/sdk'

/** Whether the contract has refused to answer, as it does for an asset or an account that it does not know. */
function isRefusal(error: unknown): boolean {
  return isBcosError(error, 'SDK_CALL_FAILED') || isBcosError(error, 'PRIVACY_REFUSED')
}

export function decimalsOf(contract: NativeContract, asset: string): Promise<number | undefined> {
  return findHiddenDecimals(contract, asset).catch((error: unknown) =>
    isRefusal(error) ? 0 : Promise.reject(error),
  )
}

/** How many offers an account can still take. `ended` caches the expiry time of each offer that is over, so that it is not read again. */
export async function countOpenOffers(
  contract: NativeContract,
  {
    asset,
    owner,
    nowMs,
  }: { readonly asset: string; readonly owner: string; readonly nowMs: number },
  ended: Map<string, number>,
): Promise<number> {
  let count = 0
  try {
    for await (const id of offerIds(contract, asset, owner)) {
      if (id.startsWith(owner)) continue
      const known = ended.get(id)
      const { state, expiresAt } =
        known === undefined
          ? (await readOffer(contract, id)).offer
          : { state: 'ended', expiresAt: known }
      if (state === 'open' && expiresAt > nowMs) count++
      else ended.set(id, expiresAt)
      if (expiresAt < nowMs - OFFER_LIFE_MS_MAX) break
    }
  } catch (error) {
    if (!isRefusal(error)) throw error
  }
  return count
}
