/**
 * Finds out from the chain who uses a name for an asset or a contract. Names are not unique: any member can *claim* any
 * name, by creating a hidden asset with some spelling of it, or by publishing a contract under it. `names.ts` decides
 * which claim this member uses.
 * @module
 */
import { Buffer } from 'node:buffer'
import { randomUUID } from 'node:crypto'
import { findVault } from '@bcos-ts/privacy/internal'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { everyItem } from '@bcos-ts/sdk'
import { fullPage } from '@bcos-ts/sdk/internal'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Party } from '../api/types.ts'
import { unlessOutage, unlessRefused } from '../errors.ts'
import type { AssetRef } from './group-memory.ts'
import type { Group } from './group.ts'
import { isAddress, memberOf } from './parties.ts'
import { shippedAssetAt } from './shipped-assets.ts'
import { inputOf } from './shipped.ts'
import { textsIn } from './texts-in.ts'

const HIDDEN = 'hidden:'
/**
 * Matches asset names that cannot imitate others: only ASCII letters and digits, `_`, `.`, `-` and Chinese characters,
 * and no `0x` at the start.
 */
const PLAIN = /^(?!0x)[\w.\u4000-\u9FFF-]+$/i
/** The most hidden assets, counted from the oldest, that are searched for other spellings of a name. */
const SEARCHED_MAX = 5000

export interface Claim extends AssetRef {
  readonly by: Party
  /**
   * The exact name under which the asset is registered in the native contract of hidden assets. The service registers
   * its public assets there too, to reserve their names.
   */
  readonly entry?: string
  /**
   * The block in which the token's name was published. Set only for a token that is not registered in the contract of
   * hidden assets.
   */
  readonly block?: number
}

export const isSameAsset = (a: AssetRef, b: AssetRef): boolean =>
  a.id === b.id && a.isHidden === b.isHidden

/**
 * Appends a random suffix to an asset name, for registering it in the contract of hidden assets when another member may
 * have taken the plain name. Nobody can guess the suffix, so nobody can register the result first.
 */
export const freeEntryOf = (name: string): string => `${name}~${randomUUID().slice(0, 8)}`

/**
 * Removes the random suffix from an asset's registered name. Returns `undefined` if the name has characters with which
 * it could imitate another name, or looks like an address.
 */
export function claimedName(text: string): string | undefined {
  const name = text.replace(/~[0-9a-f]{8}$/, '')
  return PLAIN.test(name) ? name : undefined
}

const escaped = (one: string): string => Buffer.from(one).toString('hex').replaceAll(/../g, '%$&')

/** Returns the permanent id of an asset, which is the same for every member: `hidden:NAME`, or the address of a token. */
export function assetIdOf({ id, isHidden }: AssetRef): string {
  return isHidden ? HIDDEN + id.replaceAll(/[^\w.~\u4000-\u9FFF-]/gu, escaped) : id
}

/** Extracts the exact name of a hidden asset from its id `hidden:NAME`. `undefined` for any other text. */
export function hiddenNameIn(text: string): string | undefined {
  if (!text.startsWith(HIDDEN)) return undefined
  return text
    .slice(HIDDEN.length)
    .replaceAll(/(?:%[0-9a-f]{2})+/gi, (all) =>
      Buffer.from(all.replaceAll('%', ''), 'hex').toString(),
    )
}

/** The account or contract that issues a hidden asset; `undefined` if there is no such asset. */
export const issuerOf = (group: Group, entry: string): Promise<string | undefined> =>
  group.read(group.hidden.address, HiddenSignature.assetOf, 'address', entry).catch(unlessRefused)

/**
 * Returns the party that has signed the creation of a contract. That party counts as the issuer of the contract's
 * asset, because what the contract itself reports as its issuer could be a lie.
 */
export async function creatorOf(group: Group, address: string): Promise<Party> {
  const { creation } = await group.client.index.address({ address })
  return group.parties.ofAddress(creation?.sender ?? address, () => creation?.time ?? Infinity)
}

/** Whether a contract is an ERC-20 token. The test uses `allowance`, because an NFT has `balanceOf` too. */
export async function isToken(group: Group, address: string): Promise<boolean> {
  const allowance = await group
    .read(address, 'allowance(address,address)', 'uint256', address, address)
    .catch(unlessOutage)
  return allowance !== undefined && !/^0x0{32}/.test(address)
}

/** Returns the normalised name that the creator of a token has published for it, or an empty text. */
export async function publishedName(group: Group, id: string): Promise<string> {
  const { registration } = await group.client.index.address({ address: id })
  if (!registration) return ''
  const by = await group.parties.ofAddress(registration.sender)
  return (await isOwnToken(group, { id, by })) ? foldedName(registration.name) : ''
}

/**
 * Returns the address whose creator counts as the issuer of a hidden asset. For an asset that is backed by a token,
 * that is the token's address, but only if the asset has the name that the token's creator published. Otherwise anybody
 * could back an asset of any name with a bank's token, and the bank would appear as its issuer.
 */
export async function sourceOf(group: Group, entry: string): Promise<string | undefined> {
  const { token = '', unit } = (await findVault(group.hidden, entry)) ?? {}
  const isBacked = isAddress(token) && /^10*$/.test(String(unit))
  return isBacked && (await publishedName(group, token)) === entry ? token : issuerOf(group, entry)
}

/**
 * Returns the asset that is registered under the exact name `entry` in the contract of hidden assets, or `undefined` if
 * there is none.
 */
export async function claimOfEntry(group: Group, entry: string): Promise<Claim | undefined> {
  const issuer = await issuerOf(group, entry)
  if (issuer === undefined) return undefined
  const isHidden = (await group.read(issuer, 'isPublic()', 'bool').catch(unlessOutage)) !== 'true'
  const by = await creatorOf(group, (await sourceOf(group, entry)) ?? issuer)
  return { id: isHidden ? entry : issuer, isHidden, entry, by }
}

/** Returns the contracts that are published under a normalised name, the oldest first. */
export async function publishedAs(group: Group, name: string): Promise<readonly Claim[]> {
  const found: Claim[] = []
  for await (const one of name === '' ? [] : everyItem(group.client.index.contracts, { name })) {
    if (foldedName(one.name) !== name) continue
    const by = await group.parties.ofAddress(one.sender)
    found.push({ id: one.address, isHidden: false, by, block: one.blockNumber })
  }
  return found.toSorted((a, b) => Number(a.block) - Number(b.block))
}

/** Returns all assets, of any member, that use this name in any letter case. */
export async function claimsOf(
  group: Group,
  text: string,
  paid: readonly string[],
): Promise<readonly Claim[]> {
  const name = foldedName(text)
  const published = await publishedAs(group, name)
  const entries = new Set([name, text, name.toUpperCase(), ...paid])
  for (const { id } of published)
    entries.add((await group.read(id, 'name()', 'string').catch(unlessOutage)) ?? '')
  const claims: Claim[] = []
  for (const entry of [...entries].filter((one) => claimedName(one)?.toLowerCase() === name))
    claims.push(...[(await claimOfEntry(group, entry)) ?? []].flat())
  for (const claim of published) {
    const isNew = !claims.some((one) => isSameAsset(one, claim))
    if (isNew && (await isOwnToken(group, claim))) claims.push(claim)
  }
  return claims
}

/**
 * Whether a token's name was published by the member that created the token. Otherwise a stranger could give a bank's
 * token the name of another currency. A token that a contract has created has no known creator, and passes.
 */
async function isOwnToken(group: Group, { id, by }: Pick<Claim, 'id' | 'by'>): Promise<boolean> {
  const creator = await creatorOf(group, id)
  const isOwn =
    creator.address === id || [memberOf(creator), creator.registeredBy].includes(memberOf(by))
  return isOwn && isToken(group, id)
}

/**
 * Returns the hidden assets that have had a payment, grouped by the normalised name that they claim, in the order of their first
 * payments.
 */
export async function paidEntries({
  client,
  hidden,
}: Group): Promise<ReadonlyMap<string, readonly string[]>> {
  const filter = { token: `0x${hidden.address}`, order: 'oldest' } as const
  const entries = new Map<string, readonly string[]>()
  let count = 0
  for await (const { asset = '' } of everyItem(client.index.tokens, filter)) {
    const name = claimedName(asset)?.toLowerCase()
    if (name !== undefined) entries.set(name, [...(entries.get(name) ?? []), asset])
    if (++count === SEARCHED_MAX) break
  }
  return entries
}

/**
 * Chooses among several assets that use the same name (`claims`), for a member that has not used that name yet. The
 * winner is registered in the contract of hidden assets, and is older than the assets of all other members. Another
 * member's asset never wins over this member's own. Returns `undefined` if there is no clear winner.
 */
export async function firstClaim(
  group: Group,
  claims: readonly Claim[],
  paid: readonly string[],
): Promise<Claim | undefined> {
  if (claims.length < 2) return claims[0]
  const ages: Age[] = []
  for (const { block, entry = '' } of claims)
    ages.push(block === undefined ? await ageOf(group, entry) : exactly(block))
  const placeOf = (at: number): number => [...paid, claims[at]!.entry].indexOf(claims[at]!.entry)
  // Whether the asset at index `at` is certainly older than the one at `its`. If the latter's creation block is unknown,
  // assuming the worst would let it make any name ambiguous. So it counts as older only if it had its first payment earlier.
  const isOlder = (at: number, its: number): boolean =>
    (ages[at]!.latest ?? Infinity) <
    (ages[its]!.earliest ?? (placeOf(its) < placeOf(at) ? 0 : Infinity))
  return claims.find(
    ({ entry, by }, at) =>
      entry !== undefined &&
      claims.every(
        (other, its) =>
          memberOf(other.by) === memberOf(by) || (!other.by.isOwn && isOlder(at, its)),
      ),
  )
}

/** The range of blocks in which an asset got its name, as far as that is known. */
interface Age {
  readonly earliest?: number | undefined
  readonly latest?: number | undefined
}

const exactly = (block: number | undefined): Age => ({ earliest: block, latest: block })

/**
 * Finds the range of blocks in which a name was registered in the contract of hidden assets. If a contract with unknown
 * code has registered it, that can have happened at any time after the contract's own creation.
 */
async function ageOf(group: Group, entry: string): Promise<Age> {
  const { client, hidden } = group
  const issuer = (await issuerOf(group, entry)) ?? ''
  if ((await findVault(hidden, entry)) !== undefined) {
    // A hidden asset that is backed by a token is issued by a vault contract, which has no creation transaction of its own.
    // So the vault's first use counts as the asset's creation.
    const first = { contract: issuer, outcome: 'success', order: 'oldest', limit: 1 } as const
    const [used] = (await fullPage(client.index.transactions, first)).items
    return exactly(used?.blockNumber)
  }
  const { creation } = await client.index.address({ address: issuer })
  if (creation !== null) {
    const isShipped = (await shippedAssetAt(group, issuer)) !== undefined
    const earliest = creation.blockNumber
    return { earliest, latest: isShipped ? earliest : undefined }
  }
  for await (const one of everyItem(client.index.transactions, {
    sender: issuer,
    contract: `0x${hidden.address}`,
    method: HiddenSignature.createAsset,
    outcome: 'success',
  })) {
    if (textsIn((await inputOf(group, one)).subarray(4), 1)[0] === entry)
      return exactly(one.blockNumber)
  }
  return {}
}

/** The names of the hidden assets in which an account is open. */
export async function hiddenAssetsOf(group: Group, address: string): Promise<ReadonlySet<string>> {
  const at = group.hidden.address
  const count = await group.read(at, 'assetCount(address)', 'uint256', address).catch(unlessRefused)
  const names = new Set<string>()
  for (let index = 0; index < Number(count ?? 0); index++) {
    const name = await group.read(at, 'assetAt(address,uint256)', 'bytes', address, index)
    names.add(Buffer.from(name.slice(2), 'hex').toString())
  }
  if (count !== undefined) return names
  // Only groups with the extension `ownership` list the assets of an account. In other groups, return all hidden assets that
  // the index knows.
  for await (const { asset } of everyItem(group.client.index.tokens, { token: `0x${at}` }))
    if (asset !== undefined) names.add(asset)
  return names
}
