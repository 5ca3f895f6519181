/**
 * Finds assets and contracts by their names. Any member can publish any name, so a name that the service has paid with or
 * called keeps its meaning: it is pinned.
 * @module
 */
import { hiddenAssetDecimals } from '@bcos-ts/privacy'
import { findVault } from '@bcos-ts/privacy/internal'
import { everyItem, tokenDetails } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/audit'
import type { Asset } from '../api/types.ts'
import { Cache } from '../cache.ts'
import { fail, unlessOutage, unlessRefused } from '../errors.ts'
import type { Pin, Settings } from '../store/settings.ts'
import type { Group } from './group.ts'
import { isAddress } from './parties.ts'

const VALID_MS = 5000

/** An asset. `id` is its exact name on the chain if it is hidden, and otherwise the address of its token. */
export interface KnownAsset extends Asset {
  readonly id: string
}

/** Any member can create an asset whose name looks like another one. */
const escaped = (name: string): string =>
  name.replaceAll(/[^\w.\u4000-\u9FFF-]/gu, (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`)

export class Names {
  readonly #group: Group
  readonly #settings: Settings
  readonly #assets: Cache<KnownAsset>

  constructor(group: Group, settings: Settings) {
    this.#group = group
    this.#settings = settings
    this.#assets = new Cache(group.clock, VALID_MS)
  }

  /** Throws `SERVICE_NOT_FOUND`. */
  asset(text: string): Promise<KnownAsset> {
    return this.#assets.get(`named ${text}`, async () =>
      isAddress(text) ? this.token(text.toLowerCase()) : this.#named(text),
    )
  }

  /** The asset of a payment. Throws `SERVICE_REFUSED` if its decimals have changed since the first one. */
  async pinnedAsset(text: string): Promise<KnownAsset> {
    const asset = await this.asset(text)
    const { name, token, decimals } = asset
    const pin = this.#pin('asset', name, { address: token, decimals })
    if (pin.decimals === decimals && pin.address === token) return asset
    return fail(
      'SERVICE_REFUSED',
      `${name} had ${pin.decimals} decimals, and now reports ${decimals}; ask its issuer, and then remove its pin from ${this.#settings.file}`,
    )
  }

  /** By its exact name. */
  hiddenAsset(id: string): Promise<KnownAsset> {
    return this.#assets.get(`hidden ${id}`, async () => {
      const group = this.#group
      const decimals = await hiddenAssetDecimals(group.hidden, id)
      const source = (await findVault(group.hidden, id))?.token ?? (await this.issuerOf(id)) ?? ''
      return {
        id,
        name: escaped(id),
        decimals,
        isHidden: true,
        issuer: await this.#creatorOf(source),
      }
    })
  }

  /** A token is shown with its name only if that name means this token. */
  token(address: string): Promise<KnownAsset> {
    return this.#assets.get(`token ${address}`, async () => {
      const found = await this.#token(address, address)
      const { registration } = await this.#group.client.index.address({ address })
      const name = foldedName(registration?.name ?? '')
      const named =
        name === '' || isAddress(name) ? undefined : await this.asset(name).catch(unlessOutage)
      return named?.id === address ? named : found
    })
  }

  /** The account or contract that issues a hidden asset; `undefined` if there is no such asset. */
  issuerOf(name: string): Promise<string | undefined> {
    const group = this.#group
    return group.read(group.hidden.address, 'assetOf(string)', 'address', name).catch(unlessRefused)
  }

  /** The address for an address, a published name or `MEMBER/NAME`. Throws `SERVICE_NOT_FOUND`. */
  async contract(text: string, { isPinned }: { readonly isPinned: boolean }): Promise<string> {
    if (isAddress(text)) return text.toLowerCase()
    const name = foldedName(text)
    const address =
      this.#settings.content.pins[this.#keyOf('contract', name)]?.address ??
      (await this.#published(name, 'contract'))
    if (isPinned) this.#pin('contract', name, { address })
    return address
  }

  async #named(text: string): Promise<KnownAsset> {
    const spellings = [...new Set([text, text.toLowerCase(), text.toUpperCase()])]
    for (const name of spellings) {
      const pin = this.#settings.content.pins[this.#keyOf('asset', name)]
      if (pin !== undefined)
        return pin.address === undefined ? this.hiddenAsset(name) : this.#token(pin.address, name)
    }
    const issuers = await Promise.all(spellings.map((name) => this.issuerOf(name)))
    const found = spellings.filter((_, at) => issuers[at] !== undefined)
    // The service creates names in lower case, so another spelling beside one is a stranger's.
    const name = found.find((one) => one === text.toLowerCase()) ?? found[0]
    if (name === undefined)
      return this.#token(await this.#published(foldedName(text), 'asset'), foldedName(text))
    if (name !== text && found.includes(text))
      fail(
        'SERVICE_NOT_FOUND',
        `${text} and ${name} are different assets; only the console uses ${text}`,
      )
    const issuer = issuers[spellings.indexOf(name)] ?? ''
    const isPublic = await this.#group.read(issuer, 'isPublic()', 'bool').catch(unlessOutage)
    return isPublic === 'true' ? this.#token(issuer, name) : this.hiddenAsset(name)
  }

  async #token(token: string, name: string): Promise<KnownAsset> {
    const group = this.#group
    // An NFT has `balanceOf` too, but no `allowance`.
    const allowance = await group
      .read(token, 'allowance(address,address)', 'uint256', token, token)
      .catch(unlessRefused)
    if (allowance === undefined || /^0x0{32}/.test(token))
      fail('SERVICE_NOT_FOUND', `${name} is no ERC-20 token`)
    const { decimals } = await tokenDetails(group.client, token)
    return {
      id: token,
      name,
      decimals,
      isHidden: false,
      token,
      issuer: await this.#creatorOf(token),
    }
  }

  async #published(text: string, what: string): Promise<string> {
    const { client, parties } = this.#group
    const [name = '', member] = text.split('/').toReversed()
    const found: (readonly [address: string, publisher: string])[] = []
    for await (const one of name === '' ? [] : everyItem(client.index.contracts, { name })) {
      const [publisher = ''] = (await parties.ofAddress(one.sender)).name.split('/')
      if (
        foldedName(one.name) === name &&
        (member === undefined || foldedName(publisher) === member)
      )
        found.push([one.address, publisher])
    }
    const [first, second] = found
    if (first === undefined) return fail('SERVICE_NOT_FOUND', `the group has no ${what} "${text}"`)
    if (second === undefined) return first[0]
    const shown = found.slice(0, 5).map(([address, publisher]) => `${address} of ${publisher}`)
    return fail(
      'SERVICE_NOT_FOUND',
      `${found.length} contracts are named "${name}", such as ${shown.join(', ')}; name one as MEMBER/NAME, or by its address`,
    )
  }

  /** A contract can name anybody as its issuer, so the signer of its creation counts. */
  async #creatorOf(address: string): Promise<Asset['issuer']> {
    if (!isAddress(address)) return undefined
    const { creation } = await this.#group.client.index.address({ address })
    return this.#group.parties.ofAddress(creation?.sender ?? address)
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
