/**
 * Recognises the asset contracts that the command `asset create` deploys, by their creation code.
 * @module
 */
import type { AssetContract } from './group-memory.ts'
import type { Group } from './group.ts'
import { creationOf, inputOf } from './shipped.ts'

const NAMES: readonly AssetContract[] = ['HiddenIssuer', 'PublicAsset', 'RedeemableAsset']

/**
 * Returns which of the asset contracts that ship with this package is deployed at an address, or `undefined` for any
 * other code.
 */
export async function shippedAssetAt(
  group: Group,
  address: string,
): Promise<AssetContract | undefined> {
  const known = group.shipped.assets
  const found = known.get(address)
  if (found !== undefined) return found.name
  const { creation } = await group.client.index.address({ address })
  if (creation === null) return undefined
  const input = await inputOf(group, creation)
  const name = NAMES.find((one) => input.indexOf(creationOf(group, one)) === 0)
  known.set(address, { name })
  return name
}
