/**
 * Encrypts the reference of a payment, which is the payer's free text, and decrypts it as payer, receiver or regulator
 * (protocol/service §5).
 * @module
 */
import { bareHex, equalBytes, fromHex, fromUtf8, sleep, utf8 } from '@bcos-ts/common/internal'
import {
  type ReferenceParties,
  referenceKeyOf,
  SealedReference,
  sealReference,
} from '@bcos-ts/privacy/internal'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { HIDDEN_ASSET_ADDRESS, HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { transactionOf } from '@bcos-ts/sdk/internal'
import type { CommonTerms } from '../api/terms.ts'
import type { Terms } from '../api/types.ts'
import { Cache } from '../cache.ts'
import { refuse, unlessOutage } from '../errors.ts'
import type { Plan, Step } from './action.ts'
import { assetIdOf } from './asset-claims.ts'
import type { FoundReference } from './group-memory.ts'
import type { Group } from './group.ts'
import type { KnownAsset } from './names.ts'
import { createdAssets } from './new-assets.ts'
import { memberOf } from './parties.ts'
import { ReaderKeys } from './reader-keys.ts'
import { successionOf } from './successors.ts'
import { noteText } from './transfer-texts.ts'

/** The zero address, which appears as the payer of an issue and the receiver of a redemption. */
export const NO_PARTY: string = `0x${ZERO_ADDRESS}`

const KEY_TRIES = 20
const KEY_PAUSE_MS = 250

/**
 * Flags the reference text of a new payment request as one to send to the receiver. In a stored request
 * without this flag, the reference is a private note of the payer, and is not sent.
 */
export const referenceTerms = ({ reference }: CommonTerms): CommonTerms =>
  reference === undefined ? {} : { isReferenceShared: true }

export const sharedReferenceOf = (terms: CommonTerms): string | undefined =>
  terms.isReferenceShared === true ? terms.reference : undefined

/**
 * Whether a payment to `to` is a redemption. The contract `PublicAsset` cannot burn tokens, so holders redeem them
 * by paying the token contract's own address.
 */
export const isRedemption = (to: string, token: string): boolean => to === NO_PARTY || to === token

/**
 * Returns the addresses that count as the receiver of a payment's reference text, and the hidden asset in which their
 * key is registered. For a redemption, these are the asset's issuer and its successors.
 */
async function receiversOf(
  group: Group,
  asset: KnownAsset,
  to: string,
): Promise<readonly [addresses: readonly string[], hiddenAsset: string | undefined]> {
  if (!isRedemption(to, asset.token ?? '')) return [[to], hiddenIdOf(asset)]
  const succession = await successionOf(group, asset.issuer.address)
  // After a change of the root key, all retired accounts point directly to the newest successor, so the issuer's chain of
  // successors can skip an account in between. Find those among the member's accounts by their final successor.
  const member =
    succession.length > 1
      ? await group.parties.presentOrFormer(memberOf(asset.issuer)).catch(unlessOutage)
      : undefined
  const former: string[] = []
  for (const one of member?.accounts.filter((it) => it.group === group.number) ?? [])
    if ((await successionOf(group, one.address)).at(-1) === succession.at(-1))
      former.push(one.address)
  return [[...former, ...succession], undefined]
}

const hiddenIdOf = ({ id, isHidden }: KnownAsset): string | undefined => (isHidden ? id : undefined)

const recentKeysOf = (group: Group): Promise<ReaderKeys> =>
  group.references.recentKeys.get('', async () => new ReaderKeys(group))

/**
 * Reads a receiver's public key again, and waits a few seconds for it to appear. In a new group, an account's name is
 * published a moment before its first transaction reveals its key.
 */
async function latestKeyOf(group: Group, address: string, hiddenAsset: string | undefined) {
  const find = () => new ReaderKeys(group).ofAccount(address, hiddenAsset)
  await group.references.waits.get(address, async () => {
    if (!(await group.parties.hasLabel(address))) return
    for (let tries = 0; tries < KEY_TRIES && (await find()) === undefined; tries++)
      await sleep(group.client.timers, KEY_PAUSE_MS)
  })
  return find()
}

interface NewReference {
  readonly asset: KnownAsset
  readonly to: string
  readonly text: string | undefined
  /** A cache of the readers' public keys, shared by hidden payments that are sent in one sequence. */
  readonly keys?: ReaderKeys
}

/**
 * Adds the encrypted reference text to the unsigned transaction of a payment to `to`. If the payment is part of a
 * transfer between groups, it also adds the encrypted note with the transfer's details.
 */
export async function withReference(
  { group, account, terms }: Step & { readonly terms: Terms },
  plan: Plan,
  { asset, to, text, keys: known }: NewReference,
): Promise<Plan> {
  if (text === undefined && terms.transfer === undefined) return plan
  const keys = known ?? (asset.isHidden ? new ReaderKeys(group) : await recentKeysOf(group))
  const from = `0x${account.address}`
  const own = referenceKeyOf(account.publicKey, group.suite.name !== 'standard')
  const [receivers, hiddenAsset] = await receiversOf(group, asset, to)
  const reader = receivers.at(-1) ?? to
  const [payer = own, receiver, auditor] = await Promise.all([
    keys.ofAccount(from, hiddenIdOf(asset)),
    keys
      .ofAccount(reader, hiddenAsset)
      .then((key) => key ?? latestKeyOf(group, reader, hiddenAsset)),
    keys.ofAuditor(hiddenIdOf(asset)),
  ])
  if (receiver === undefined && terms.transfer?.role === 'order')
    refuse('linkNotReady', { message: 'the account of the link has no known key' })
  if (receiver === undefined)
    return { ...plan, result: { ...plan.result, isReferencePrivate: true } }
  const readers = auditor === undefined ? [payer, receiver] : [payer, receiver, auditor]
  return {
    ...plan,
    description: describe(terms, text, (one) => sealReference(one, { from, to }, readers)),
  }
}

/** Builds the JSON for `extraData` with the encrypted texts of a payment. */
function describe(
  terms: Terms,
  text: string | undefined,
  seal: (text: string) => Uint8Array,
): Uint8Array {
  const note = noteText(terms)
  if (note === undefined) return seal(text ?? '')
  const digitsOf = (one: string): unknown => JSON.parse(fromUtf8(seal(one))).reference
  const link = terms.transfer?.link
  return utf8(JSON.stringify({ reference: text && digitsOf(text), link, transfer: digitsOf(note) }))
}

type Transfer = Pick<IndexedTransfer, 'from' | 'to' | 'sender' | 'transactionHash' | 'blockNumber'>

interface Readers {
  readonly receivers: readonly string[]
  readonly hiddenAsset: string | undefined
  /**
   * The addresses in whose name this member may read the reference text: its own among payer and receivers, and the
   * zero address if it is the auditor.
   */
  readonly roles: readonly string[]
}

/** Decrypts the reference texts of payments. It caches keys for ever, so create one instance for each request. */
export class ReferenceReader {
  readonly #group: Group
  readonly #keys: ReaderKeys
  readonly #secrets: Cache<Uint8Array | undefined>

  constructor(group: Group, keys: ReaderKeys) {
    this.#group = group
    this.#keys = keys
    this.#secrets = new Cache(group.clock, Infinity)
  }

  /**
   * Decrypts the reference text of a payment. Finds nothing unless this member is its payer, receiver or auditor. The
   * text is ignored if somebody other than the payer has signed the transaction, except for newly issued money, which
   * has no payer.
   */
  async read(transfer: Transfer, asset: KnownAsset): Promise<FoundReference> {
    const { from, to, sender, transactionHash } = transfer
    if (from !== sender && from !== NO_PARTY) return {}
    const known = this.#group.references.opened
    const key = `${transactionHash} ${sender} ${transfer.blockNumber} ${to} ${assetIdOf(asset)}`
    const found = known.get(key) ?? (await this.#find(transfer, asset))
    if (found.opened !== undefined && found.isProven === true) known.set(key, found)
    return found
  }

  async #find(transfer: Transfer, asset: KnownAsset): Promise<FoundReference> {
    const readers = await this.#readersOf(transfer, asset)
    if (readers.roles.length === 0 && this.#keys.owned.size === 0) return {}
    const { client, suite } = this.#group
    const transaction = await client.getTransactionByHash(transfer.transactionHash)
    if (transaction === undefined) return {}
    const facts = {
      isProven: transactionOf(transaction, transfer.transactionHash, suite) !== undefined,
      isTransfer:
        bareHex(transaction.to) === HIDDEN_ASSET_ADDRESS &&
        equalBytes(transaction.input.subarray(0, 4), selectorOf(HiddenSignature.transfer, suite)),
    }
    const sealed = SealedReference.of(transaction.extraData)
    if (sealed === undefined) return facts
    const found = await this.#openChecked(sealed, transfer, asset, readers)
    return found.opened === undefined ? found : { ...found, ...facts }
  }

  /**
   * Decrypts a text that a payment carries besides its reference, such as the details of a transfer between groups.
   * Both have the same readers.
   */
  async readSealed(
    sealed: SealedReference,
    transfer: Transfer,
    asset: KnownAsset,
  ): Promise<FoundReference> {
    const known = this.#group.references.opened
    const key = `note ${transfer.transactionHash} ${transfer.blockNumber}`
    const found =
      known.get(key) ??
      (await this.#openChecked(sealed, transfer, asset, await this.#readersOf(transfer, asset)))
    if (found.opened !== undefined) known.set(key, found)
    return found
  }

  async #readersOf({ to, sender }: Transfer, asset: KnownAsset): Promise<Readers> {
    const [receivers, hiddenAsset] = await receiversOf(this.#group, asset, to)
    return { receivers, hiddenAsset, roles: await this.#rolesAmong([sender, ...receivers], asset) }
  }

  /**
   * Decrypts a text that a payment carries, such as its reference. It counts as invalid unless the payer has encrypted
   * it for the right receiver and auditor.
   */
  async #openChecked(
    sealed: SealedReference,
    { to, sender, blockNumber: block }: Transfer,
    asset: KnownAsset,
    { receivers, hiddenAsset, roles }: Readers,
  ): Promise<FoundReference> {
    const found = await this.#open(sealed, { from: sender, to }, roles, asset)
    if (found.problem === 'missingKey' && roles.length === 0) return {}
    const [, ofReceiver = '', ofAuditor] = sealed.readers
    const fits = await Promise.all(
      receivers.map((one) => this.#keys.isOfAccount(ofReceiver, block, one, hiddenAsset)),
    )
    const isForAll =
      fits.includes(true) && (await this.#keys.isOfAuditor(ofAuditor, block, hiddenIdOf(asset)))
    return isForAll ? found : { problem: 'invalid' }
  }

  /**
   * Returns those of `addresses` that belong to this member, plus the zero address if this member is the asset's
   * present auditor.
   */
  async #rolesAmong(addresses: readonly string[], asset: KnownAsset): Promise<readonly string[]> {
    const { accounts } = await this.#group.parties.self()
    const auditor = await this.#keys.ofAuditor(hiddenIdOf(asset))
    const own = addresses.filter((one) => accounts.some(({ address }) => address === one))
    return this.#keys.owned.has(auditor?.slice(2) ?? '') ? [...own, ZERO_ADDRESS] : own
  }

  async #open(
    sealed: SealedReference,
    parties: ReferenceParties,
    roles: readonly string[],
    asset: KnownAsset,
  ): Promise<FoundReference> {
    for (const [at, key] of sealed.readers.entries()) {
      let secret = this.#keys.owned.get(key.slice(2))
      for (const owner of roles)
        secret ??= await this.#secrets.get(`${key} ${owner} ${asset.id}`, () =>
          this.#secretOf(key, owner, asset),
        )
      // Skip a key whose secret we lack. Also skip a viewing key that is named with a prefix other than `00`: that prefix
      // means the curve SM2, and viewing keys are never on that curve.
      if (secret === undefined || (this.#keys.owned.has(key.slice(2)) && !key.startsWith('00')))
        continue
      const opened = sealed.open(at, secret, parties)
      return opened === undefined ? { problem: 'invalid' } : { opened }
    }
    return { problem: 'missingKey' }
  }

  /**
   * Finds the secret of a key for which a reference text was encrypted, when that is none of this member's present
   * viewing keys. It can be an earlier viewing key of the account `owner`, or its signing key.
   */
  async #secretOf(key: string, owner: string, paid: KnownAsset): Promise<Uint8Array | undefined> {
    const group = this.#group
    const keys = this.#keys
    const isAuditor = owner === ZERO_ADDRESS
    if (!isAuditor && key === (await keys.signingKeyOf(owner)))
      return group.keys.secretKeyAt(owner, group.suite)
    if (!key.startsWith('00')) return undefined
    const others = isAuditor
      ? (await createdAssets(group)).filter(({ isHidden }) => isHidden).map(({ id }) => id)
      : [await keys.firstAssetOf(owner)]
    for (const asset of new Set([hiddenIdOf(paid), ...others])) {
      const secret = asset && (await keys.secretOf({ asset, owner }, fromHex(key.slice(2))))
      if (secret) return secret
    }
    return undefined
  }
}
