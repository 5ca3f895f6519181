import { isBcosError } from '@bcos-ts/common'
import { TransactionStatus } from '@bcos-ts/protocol'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { contractAt, type HiddenAssetReader, readIfKnown } from '../hidden/contract.ts'
import { findVault, isCancelled } from './vault.ts'

const COIN_DECIMALS = 18
/** 2^64 has 20 digits. */
const DECIMALS_MAX = 20

/**
 * The digits after the point in the amounts of an asset. They are those of its issuing contract, or those of its token less the
 * zeros of its unit, and otherwise 0. A contract of a stranger can change its answer, so remember it before you pay.
 * Throws if that contract is frozen, or if the node cancels its call.
 */
export async function hiddenAssetDecimals(
  contract: HiddenAssetReader,
  asset: string,
): Promise<number> {
  const backing = await findVault(contract, asset)
  const [source] =
    backing === undefined
      ? await contract.read({
          signature: HiddenSignature.assetOf,
          values: [asset],
          outputs: ['address'],
        })
      : [backing.token]
  const unit = String(backing?.unit ?? 1n)
  const ofSource =
    source === 'coin' ? COIN_DECIMALS : await decimalsOf(contractAt(contract, String(source)))
  const decimals = ofSource - (unit.length - 1)
  return /^10*$/.test(unit) && decimals >= 0 && decimals <= DECIMALS_MAX ? decimals : 0
}

async function decimalsOf(contract: HiddenAssetReader): Promise<number> {
  try {
    const found = await readIfKnown(contract, {
      signature: 'decimals()',
      values: [],
      outputs: ['uint256'],
    })
    return Number(found?.[0] ?? 0)
  } catch (error) {
    if (!isBcosError(error, 'SDK_CALL_FAILED') || isUnreadable(error)) throw error
    return 0
  }
}

const isUnreadable = (error: unknown): boolean =>
  isCancelled(error) ||
  (isBcosError(error, 'SDK_CALL_FAILED') &&
    error.details['status'] === TransactionStatus.contractFrozen)

/** The same as `hiddenAssetDecimals`, but `undefined` while the contract of the asset cannot tell them. */
export function findHiddenDecimals(
  contract: HiddenAssetReader,
  asset: string,
): Promise<number | undefined> {
  return hiddenAssetDecimals(contract, asset).catch((error: unknown) =>
    isUnreadable(error) ? undefined : Promise.reject(error),
  )
}
