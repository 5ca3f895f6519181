/**
 * Recognises the contracts of `asset create` by the code that has created them.
 * @module
 */
import { LruMap } from '@bcos-ts/common'
import type { Group } from './group.ts'
import { creationOf, inputOf } from './shipped.ts'

const NAMES = ['HiddenIssuer', 'PublicAsset', 'RedeemableAsset'] as const
const CACHED_MAX = 10_000

type AssetContract = (typeof NAMES)[number]

const FOUND = new WeakMap<Group, LruMap<string, { readonly name: AssetContract | undefined }>>()

/** `undefined` for any other address. */
export async function shippedAssetAt(
  group: Group,
  address: string,
): Promise<AssetContract | undefined> {
  const known = FOUND.get(group) ?? new LruMap(CACHED_MAX)
  FOUND.set(group, known)
  const found = known.get(address)
  if (found !== undefined) return found.name
  const { creation } = await group.client.index.address({ address })
  if (creation === null) return undefined
  const input = await inputOf(group, creation)
  const name = NAMES.find((one) => input.indexOf(creationOf(group, one)) === 0)
  known.set(address, { name })
  return name
}
