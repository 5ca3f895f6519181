/**
 * Looks up the public keys for which a payment's reference text is encrypted (protocol/service §5), and the secrets
 * that this member has for them. Every member derives the same keys from the chain, so a reader notices if the payer
 * has left out the receiver or the auditor.
 * @module
 */
import { Buffer } from 'node:buffer'
import { bytesToBigInt, type Clock, fromHex, fromUtf8, to0x } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { requiredHiddenAuditors } from '@bcos-ts/privacy'
import {
  bytesAt,
  type KeyRing,
  readAccount,
  readAuditor,
  readKeyChanges,
  readKeyRing,
  referenceKeyOf,
} from '@bcos-ts/privacy/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { pointsOf } from '@bcos-ts/protocol/internal/hidden'
import { type Client, everyItem, type NativeCall, type NativeContract } from '@bcos-ts/sdk'
import { transactionOf } from '@bcos-ts/sdk/internal'
import { Cache } from '../cache.ts'
import { unlessRefused } from '../errors.ts'
import type { Keys } from '../store/keys.ts'

/** A transaction can enter a block up to this many blocks after it was signed. */
const VALID_BLOCKS = 1000

/** Where a viewing key is registered: an account in a hidden asset. The zero address as `owner` means the asset's auditor. */
export interface KeyPlace {
  readonly asset: string
  readonly owner: string
}

/** The parts of a group from which keys are read. */
interface KeySource {
  readonly client: Client
  readonly suite: CryptoSuite
  readonly clock: Clock
  readonly keys: Keys
  readonly hidden: NativeContract
  read(
    address: string,
    signature: string,
    output: string,
    ...values: NativeCall['values']
  ): Promise<string>
}

/** Looks up the keys of payers, receivers and auditors. It caches every answer for ever, so create one instance for each request. */
export class ReaderKeys {
  readonly #group: KeySource
  readonly #texts: Cache<string | undefined>
  readonly #changes: Cache<Awaited<ReturnType<typeof readKeyChanges>>>
  readonly #rings: Cache<readonly KeyRing[]>
  #owned: ReadonlyMap<string, Uint8Array> | undefined
  #requirements: ReturnType<typeof requirementsOf> | undefined

  constructor(group: KeySource) {
    this.#group = group
    this.#texts = new Cache(group.clock, Infinity)
    this.#changes = new Cache(group.clock, Infinity)
    this.#rings = new Cache(group.clock, Infinity)
  }

  /** The viewing keys of this member, by their public keys. */
  get owned(): ReadonlyMap<string, Uint8Array> {
    return (this.#owned ??= this.#group.keys.viewingKeys())
  }

  /** Returns the secret of a viewing key that this member has, or that it had for this account before replacing it. */
  async secretOf(place: KeyPlace, publicKey: Uint8Array): Promise<Uint8Array | undefined> {
    const known = this.owned.get(Buffer.from(publicKey).toString('hex'))
    if (known !== undefined) return known
    const rings = await this.#rings.get(`${place.owner} ${place.asset}`, () =>
      Promise.all(
        Array.from(this.owned.values(), (viewingKey) =>
          readKeyRing(this.#group.hidden, { ...place, viewingKey }),
        ),
      ),
    )
    return rings.map((ring) => ring.secretFor(publicKey)).find((one) => one !== undefined)
  }

  /** The first hidden asset in which an account was opened. */
  firstAssetOf(address: string): Promise<string | undefined> {
    const group = this.#group
    return this.#texts.get(`first ${address}`, () =>
      group
        .read(group.hidden.address, 'assetAt(address,uint256)', 'bytes', address, 0)
        .then((name) => Buffer.from(fromHex(name)).toString(), unlessRefused),
    )
  }

  /**
   * Returns the public key for which payers encrypt the reference texts of payments to this account: its viewing key in
   * `hiddenAsset` or, without that argument, in its first hidden asset. If it has none, returns its signing key.
   */
  async ofAccount(owner: string, hiddenAsset?: string): Promise<string | undefined> {
    const asset = hiddenAsset ?? (await this.firstAssetOf(owner))
    return (
      (asset === undefined ? undefined : await this.present({ asset, owner })) ??
      this.signingKeyOf(owner)
    )
  }

  /** Returns the auditor's key for a hidden asset. Without an asset, it returns the auditor that the group requires, if any. */
  ofAuditor(asset: string | undefined): Promise<string | undefined> {
    if (asset !== undefined) return this.present({ asset, owner: ZERO_ADDRESS })
    return this.#texts.get('required', async () => {
      const [key] = (await requiredHiddenAuditors(this.#group.hidden).catch(unlessRefused)) ?? []
      return key && referenceKeyOf(key)
    })
  }

  /**
   * Whether `key` is one for which an honest payer could have encrypted a reference text to the account `owner` in this
   * block: the account's present key, or one that it still had at about that time.
   */
  async isOfAccount(
    key: string,
    block: number,
    owner: string,
    hiddenAsset?: string,
  ): Promise<boolean> {
    if (key === (await this.ofAccount(owner, hiddenAsset))) return true
    const asset = hiddenAsset ?? (await this.firstAssetOf(owner))
    if (asset !== undefined && (await this.#wasReplacedSince({ asset, owner }, key, block)))
      return true
    if (hiddenAsset !== undefined || key !== (await this.signingKeyOf(owner))) return false
    const opened = await this.#texts.get(`opened ${owner}`, async () => {
      const filter = { sender: owner, method: 'openAccount(string,address,bytes)' }
      for await (const one of callsOfHidden(this.#group, filter)) return String(one.blockNumber)
      return undefined
    })
    return block <= Number(opened ?? Infinity) + VALID_BLOCKS
  }

  /**
   * Whether `key` is the auditor key for which an honest payer would have encrypted a reference text in this block.
   * `undefined` means that the text was not encrypted for any auditor.
   */
  async isOfAuditor(key: string | undefined, block: number, asset?: string): Promise<boolean> {
    if (key === (await this.ofAuditor(asset))) return true
    if (asset !== undefined)
      return this.#wasReplacedSince({ asset, owner: ZERO_ADDRESS }, key, block)
    const requirements = await (this.#requirements ??= requirementsOf(this.#group))
    return requirements.some(
      (one, at) =>
        one.key === key && one.block <= block && block <= (requirements[at + 1]?.block ?? Infinity),
    )
  }

  /**
   * Recovers the public signing key of an account from one of its transactions. A service's account sends its first one
   * when it joins a group.
   */
  signingKeyOf(sender: string): Promise<string | undefined> {
    const { client, suite } = this.#group
    return this.#texts.get(`signing ${sender}`, async () => {
      for await (const { transactionHash: hash } of everyItem(client.index.transactions, {
        sender,
        limit: 1,
      })) {
        const view = await client.getTransactionByHash(hash)
        const signed = view && transactionOf(view, hash, suite)
        const key = signed && suite.recover(signed.signature, signed.signingHash)
        if (key !== undefined && to0x(suite.address(key)) === sender)
          return referenceKeyOf(key, suite.name !== 'standard')
      }
      return undefined
    })
  }

  /** Returns the present viewing key of an account or an auditor. `undefined` for an account that is not open. */
  present({ asset, owner }: KeyPlace): Promise<string | undefined> {
    const { hidden } = this.#group
    return this.#texts.get(`present ${owner} ${asset}`, async () => {
      const key =
        owner === ZERO_ADDRESS
          ? await readAuditor(hidden, asset).catch(unlessRefused)
          : (await readAccount(hidden, asset, owner).catch(unlessRefused))?.viewingKey
      return key && referenceKeyOf(key)
    })
  }

  async #wasReplacedSince(
    place: KeyPlace,
    key: string | undefined,
    block: number,
  ): Promise<boolean> {
    const changes = await this.#changes.get(`${place.owner} ${place.asset}`, () =>
      readKeyChanges(this.#group.hidden, place),
    )
    return (changes ?? []).some(
      (one) => one.blockNumber >= block && referenceKeyOf(one.oldKey) === key,
    )
  }
}

function callsOfHidden({ client, hidden }: KeySource, filter: { readonly method: string }) {
  return everyItem(client.index.transactions, {
    ...filter,
    contract: `0x${hidden.address}`,
    outcome: 'success',
    order: 'oldest',
  })
}

/**
 * Returns the auditor keys that the group has required over time: the one of its genesis, and one for each vote that
 * has changed it.
 */
async function requirementsOf(
  group: KeySource,
): Promise<readonly { readonly block: number; readonly key: string | undefined }[]> {
  const [mark = new Uint8Array()] = (await group.client.getBlockHeaderByNumber(0)).extraData
  const [, first] = /required_auditor\W([\da-f]{66})/.exec(fromUtf8(mark)) ?? []
  const found = [{ block: 0, key: first && referenceKeyOf(fromHex(first)) }]
  for await (const vote of callsOfHidden(group, { method: 'requireAuditor(bytes)' })) {
    const receipt = await group.client.getTransactionReceipt(vote.transactionHash)
    if (receipt === undefined || bytesToBigInt(receipt.output) !== 1n) continue
    const key = pointsOf(bytesAt(receipt.input.subarray(4), 0) ?? new Uint8Array(), 0)
    found.push({ block: vote.blockNumber, key: key.length === 0 ? undefined : referenceKeyOf(key) })
  }
  return found
}
