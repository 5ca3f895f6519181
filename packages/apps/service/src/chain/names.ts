/**
 * What the names of assets and contracts mean to this member. Any member can claim any name, so a name that this member has paid
 * with, been paid in or called keeps its meaning: it is *pinned*.
 *
 * Invariant: an asset is shown only under a name that means this asset. That is its short name, `ISSUER/NAME`, or its id.
 * @module
 */
import { findHiddenDecimals } from '@bcos-ts/privacy/internal'
import { tokenDetails, type TransactionReceipt } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Asset, Party } from '../api/types.ts'
import { Cache } from '../cache.ts'
import { refuse, unlessOutage } from '../errors.ts'
import { padded } from '../store/journal.ts'
import type { Pin, Settings } from '../store/settings.ts'
import {
  assetIdOf,
  type Claim,
  claimedName,
  claimsOf,
  creatorOf,
  firstClaim,
  hiddenNameIn,
  isSameAsset,
  isToken,
  paidEntries,
  publishedAs,
  publishedName,
  sourceOf,
} from './asset-claims.ts'
import type { AssetRef } from './group-memory.ts'
import type { Group } from './group.ts'
import { isAddress, memberOf, partyText } from './parties.ts'

const VALID_MS = 5000
/**
 * Pinning an asset's name stores in the settings which asset it means. Any member can send assets to this one, so the
 * names of received assets are pinned only while the settings have fewer pins than this.
 */
const RECEIVED_PINS_MAX = 2000

export interface KnownAsset extends Asset, AssetRef {
  readonly issuer: Party
  /** Its contract is frozen, and no pin has its decimals. It is shown by its id, in smallest units, and cannot be paid. */
  readonly hasUnknownDecimals?: true
}

export class Names {
  readonly #group: Group
  readonly #settings: Settings
  readonly #assets: Cache<KnownAsset>
  readonly #paid: Cache<ReadonlyMap<string, readonly string[]>>

  constructor(group: Group, settings: Settings) {
    this.#group = group
    this.#settings = settings
    this.#assets = new Cache(group.clock, VALID_MS)
    this.#paid = new Cache(group.clock, VALID_MS)
  }

  /** Drops the cached assets, so that the next answers come from the chain. */
  refresh(): void {
    this.#assets.clear()
    this.#paid.clear()
  }

  /** Resolves the name or id of an asset. Throws `SERVICE_NOT_FOUND` if no asset has this name, or if the name is ambiguous. */
  asset(text: string): Promise<KnownAsset> {
    return this.#assets.get(`named ${text}`, async () => this.#describe(await this.#meaning(text)))
  }

  /**
   * Resolves the asset of a payment, and pins its name, so that the name always means this asset from now on. Throws
   * `SERVICE_REFUSED` if the name is pinned to another asset, or if the asset's decimals have changed since it was
   * pinned.
   */
  async pinnedAsset(text: string): Promise<KnownAsset> {
    const asset = await this.asset(text)
    const { name, decimals } = asset
    if (asset.hasUnknownDecimals) refuse('unknownDecimals', { asset: text })
    const pin = this.#pin('asset', name, pinOf(asset))
    if (!isSameAsset(refOf(name, pin), asset)) refuse('otherAsset', { name, id: assetIdOf(asset) })
    if (pin.decimals === decimals) return asset
    return refuse('changedDecimals', {
      asset: name,
      before: pin.decimals,
      decimals,
      file: this.#settings.file,
    })
  }

  /**
   * Pins an asset's name, so that the name always means this asset from now on. Call this before telling the member
   * that it has received the asset or is offered it, so that another asset cannot take over the name that the member
   * has seen.
   */
  pinReceived(asset: KnownAsset): void {
    const hasRoom = Object.keys(this.#settings.content.pins).length < RECEIVED_PINS_MAX
    if (hasRoom && asset.name !== assetIdOf(asset)) this.#pin('asset', asset.name, pinOf(asset))
  }

  /** Resolves a hidden asset by its exact name on the chain. */
  hiddenAsset(id: string): Promise<KnownAsset> {
    return this.asset(assetIdOf({ id, isHidden: true }))
  }

  /** The assets that `NAME` or `MEMBER/NAME` can mean. */
  async claims(text: string): Promise<readonly Claim[]> {
    return ofMemberIn(text, await this.#allClaims(text))
  }

  /**
   * Resolves a contract, given by address, published name or `MEMBER/NAME`. Throws `SERVICE_NOT_FOUND` unless exactly
   * one contract matches.
   */
  async contract(text: string, { isPinned }: { readonly isPinned: boolean }): Promise<string> {
    if (isAddress(text)) return text.toLowerCase()
    const name = foldedName(text)
    const pinned = this.#settings.content.pins[this.#keyOf('contract', name)]?.address
    if (pinned !== undefined) return pinned
    const all = await publishedAs(this.#group, shortNameIn(name))
    const claims = ofMemberIn(name, all)
    const { id: address } = (claims.length === 1 && claims[0]) || refuseName('contract', name, all)
    if (isPinned) this.#pin('contract', name, { address })
    return address
  }

  /**
   * Makes a name mean the contract that this service has deployed under it. Rebuilding the journal from the chain
   * reports old deployments again, in any order, so a deployment counts only if it is later than the recorded one.
   */
  async noteDeployment(name: string, receipt: TransactionReceipt): Promise<void> {
    const { from, contractAddress: address, blockNumber, transactionIndex } = receipt
    // Ignore deployments by the accounts that the member had under an earlier root key, because a thief may have used those
    // accounts.
    if (name.includes('/') || this.#settings.content.former?.senders.includes(from)) return
    const member = memberOf(await this.#group.parties.ofAddress(from))
    const short = this.#keyOf('contract', foldedName(name))
    const full = this.#keyOf('contract', foldedName(`${member}/${name}`))
    const { pins } = this.#settings.content
    const pin = { address, deployedAt: padded(blockNumber) + padded(transactionIndex) }
    const known = [short, full].flatMap((key) => pins[key] ?? [])
    if (known.some(({ deployedAt = '' }) => deployedAt >= pin.deployedAt)) return
    this.#settings.change({
      pins: { ...pins, [full]: pin, ...(known.length > 0 && { [short]: pin }) },
    })
  }

  async #allClaims(text: string): Promise<readonly Claim[]> {
    return claimsOf(this.#group, shortNameIn(text), await this.#paidAs(text))
  }

  async #paidAs(text: string): Promise<readonly string[]> {
    const paid = await this.#paid.get('', () => paidEntries(this.#group))
    return paid.get(foldedName(shortNameIn(text))) ?? []
  }

  async #meaning(text: string): Promise<AssetRef & Pick<Claim, 'entry'>> {
    if (isAddress(text)) return { id: text.toLowerCase(), isHidden: false }
    const id = hiddenNameIn(text)
    if (id !== undefined) return { id, isHidden: true }
    const pins = this.#assetPins().filter(([name]) => foldedName(name) === foldedName(text))
    const [, pinned] = pins.find(([name]) => name === text) ?? pins[0] ?? []
    if (pinned !== undefined) return pinned
    const all = await this.#allClaims(text)
    const claims = ofMemberIn(text, all)
    const first = await firstClaim(this.#group, claims, await this.#paidAs(text))
    // If the text is the exact registered name of an asset other than the one chosen above, the user may mean that one. So
    // it is ambiguous.
    const isOther = claims.some((one) => one !== first && one.entry === shortNameIn(text))
    // In stored payments, `MEMBER/NAME` can mean a public token. Refuse such a name if it matches both a token and a
    // hidden asset. Otherwise a payment list that was paid in the token could be paid again in the hidden asset.
    const isMixed = text.includes('/') && claims.some((one) => one.isHidden !== first?.isHidden)
    return first === undefined || isOther || isMixed ? refuseName('asset', text, all) : first
  }

  async #describe({ id, isHidden }: AssetRef): Promise<KnownAsset> {
    const group = this.#group
    if (!isHidden && !(await isToken(group, id))) refuse('noToken', { token: id })
    const source = isHidden ? await sourceOf(group, id) : id
    const issuer = await creatorOf(
      group,
      source ?? refuseName('asset', assetIdOf({ id, isHidden }), []),
    )
    const name = await this.#nameOf({ id, isHidden }, issuer)
    if (isHidden) {
      const known = { id, isHidden, issuer }
      const decimals =
        (await findHiddenDecimals(group.hidden, id)) ?? this.#pinnedDecimals(name, known)
      if (decimals !== undefined) return { ...known, name, decimals }
      return { ...known, name: assetIdOf(known), decimals: 0, hasUnknownDecimals: true }
    }
    const { decimals } = await tokenDetails(group.client, id)
    return { id, name, decimals, isHidden, token: id, issuer }
  }

  /**
   * Returns the name under which an asset is shown. A name that is pinned to the asset in the settings is kept, even if
   * a shorter one becomes free.
   */
  async #nameOf(asset: AssetRef, issuer: Party): Promise<string> {
    const [pinned] =
      this.#assetPins().find(([name, one]) => !isAddress(name) && isSameAsset(one, asset)) ?? []
    if (pinned !== undefined) return pinned
    const name = claimedName(asset.isHidden ? asset.id : await publishedName(this.#group, asset.id))
    if (name === undefined) return assetIdOf(asset)
    const meaningOf = async (text: string) => {
      const meant = await this.#meaning(text).catch(unlessOutage)
      return meant !== undefined && isSameAsset(meant, asset) ? meant : undefined
    }
    if ((await meaningOf(name)) !== undefined) return name
    const full = `${memberOf(issuer)}/${name}`
    // The deployer of a token can publish it under another name at any time. So show `ISSUER/NAME` only if the name is
    // registered in the contract of hidden assets, where it cannot change. Otherwise show the asset's id.
    return (await meaningOf(full))?.entry === undefined ? assetIdOf(asset) : full
  }

  #pinnedDecimals(name: string, asset: AssetRef): number | undefined {
    const pin = this.#settings.content.pins[this.#keyOf('asset', name)]
    return pin !== undefined && isSameAsset(refOf(name, pin), asset) ? pin.decimals : undefined
  }

  #assetPins(): readonly (readonly [name: string, asset: AssetRef])[] {
    const prefix = this.#keyOf('asset', '')
    return Object.entries(this.#settings.content.pins).flatMap(([key, pin]) => {
      const name = key.slice(prefix.length)
      return key.startsWith(prefix) ? [[name, refOf(name, pin)] as const] : []
    })
  }

  #keyOf(kind: string, name: string): string {
    return `${this.#group.number}/${kind}/${name}`
  }

  #pin(kind: string, name: string, pin: Pin): Pin {
    const [{ pins }, key] = [this.#settings.content, this.#keyOf(kind, name)]
    if (pins[key] === undefined) this.#settings.change({ pins: { ...pins, [key]: pin } })
    return pins[key] ?? pin
  }
}

/** Returns the name without its member: `usd` for `bank/usd`. */
export const shortNameIn = (text: string): string => text.slice(text.indexOf('/') + 1)

function ofMemberIn(text: string, claims: readonly Claim[]): readonly Claim[] {
  if (!text.includes('/')) return claims
  const [member] = foldedName(text).split('/')
  return claims.filter(({ by }) => foldedName(memberOf(by)) === member)
}

const pinOf = ({ id, name, token, decimals }: KnownAsset): Pin => ({
  address: token,
  decimals,
  ...(token === undefined && id !== name && { id }),
})

const refOf = (name: string, { address, id = name }: Pin): AssetRef => ({
  id: address ?? id,
  isHidden: address === undefined,
})

const claimsText = (claims: readonly Claim[]): string =>
  claims
    .slice(0, 5)
    .map((one) => `${assetIdOf(one)} of ${partyText(one.by)}`)
    .join(', ')

/**
 * Throws `SERVICE_NOT_FOUND` for a name that matches no asset or contract, or several. `all` are those that any member
 * has published under the name without its `MEMBER/` prefix.
 */
function refuseName(what: string, text: string, all: readonly Claim[]): never {
  const claims = ofMemberIn(text, all)
  if (claims.length === 0) {
    const [member] = foldedName(text).split('/')
    const unnamed = claimsText(all.filter(({ by }) => foldedName(by.registeredBy ?? '') === member))
    const hint = unnamed && `, but it has ${unnamed}; name one as it stands here`
    refuse('notInGroup', { kind: what, name: text, hint })
  }
  return refuse('ambiguousName', {
    count: claims.length,
    kind: what,
    name: text,
    examples: claimsText(claims),
    hint: text.includes('/') ? '' : 'as MEMBER/NAME, or ',
  })
}
