/**
 * One group, and the accounts that the service has in it.
 * @module
 */
import { bareHex, type Clock, concatBytes, isBcosError, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { HIDDEN_ASSET_ADDRESS, HiddenWallet, TransferProofs } from '@bcos-ts/privacy'
import { readAccount } from '@bcos-ts/privacy/internal'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import {
  acceptOwner,
  type Client,
  generateAccount,
  type NativeCall,
  NativeContract,
  ownershipOf,
  type SigningAccount,
} from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/audit'
import { Cache } from '../cache.ts'
import { fail, unlessRefused } from '../errors.ts'
import type { NamedMember, ServiceInit } from '../host.ts'
import { type Keys, MAIN } from '../store/keys.ts'
import { Parties } from './parties.ts'

const VALID_MS = 2000
const REGISTERED_MS = 60_000
const SUCCESSORS_MAX = 256

/** What a group gets from its {@link Connection}. */
interface Surroundings {
  readonly init: ServiceInit
  readonly keys: Keys
  readonly clock: Clock
  readonly timeOfDay: Clock
  members(): Promise<readonly NamedMember[]>
  refresh(): void
}

/** A transaction before it is signed. Without `to`, it deploys. */
export interface Unsigned {
  readonly to?: string | undefined
  readonly data: Uint8Array
}

export class Group {
  readonly client: Client
  readonly suite: CryptoSuite
  readonly keys: Keys
  readonly parties: Parties
  /** Reads the hidden assets. Its account is new, so that no vote has frozen it. */
  readonly hidden: NativeContract
  readonly #around: Surroundings
  readonly #accounts: Cache<SigningAccount>
  readonly #registered: Cache<void>
  #proofs: TransferProofs | undefined

  constructor(around: Surroundings, client: Client, suite: CryptoSuite) {
    this.#around = around
    this.client = client
    this.suite = suite
    this.keys = around.keys
    this.hidden = new NativeContract(
      { client, account: generateAccount(suite) },
      HIDDEN_ASSET_ADDRESS,
    )
    this.parties = new Parties(around, this.hidden)
    this.#accounts = new Cache(around.clock, VALID_MS)
    this.#registered = new Cache(around.clock, REGISTERED_MS)
  }

  get number(): number {
    return this.client.groupId
  }

  get clock(): Clock {
    return this.#around.clock
  }

  /** Whole milliseconds since 1970. */
  nowMs(): number {
    return Math.floor(this.#around.timeOfDay.nowMs())
  }

  /** The name as its file has it. `main` exists as soon as it is needed. Throws `SERVICE_NOT_FOUND`. */
  accountNamed(text: string = MAIN): string {
    if (text === MAIN) return MAIN
    const names = [...new Set([MAIN, ...this.keys.accountNames()])]
    const found = names.find((name) => foldedName(name) === foldedName(text))
    return (
      found ??
      fail('SERVICE_NOT_FOUND', `the service has no account "${text}"; it has ${names.join(', ')}`)
    )
  }

  /** The accounts that can sign; `gaps` gets why others cannot. Until `main` exists, the account of the console stands for it. */
  async accounts(
    gaps: string[] = [],
  ): Promise<readonly (readonly [name: string, account: SigningAccount])[]> {
    const names = this.keys.accountNames()
    const found: (readonly [string, SigningAccount])[] = []
    for (const name of names) {
      try {
        found.push([name, await this.present(name)])
      } catch (error) {
        if (!isBcosError(error, 'SERVICE_REFUSED')) throw error
        gaps.push(error.message)
      }
    }
    const [address] = names.includes(MAIN) ? [] : ((await this.consoleAccount()) ?? [])
    const main = address === undefined ? undefined : await this.keys.accountAt(address, this.suite)
    return main === undefined ? found : [[MAIN, main], ...found]
  }

  /** The first key of the console that belongs to this member here, so that console and service have the same money. */
  async consoleAccount(): Promise<readonly [address: string, file: string] | undefined> {
    const own = await this.parties.ownAddresses()
    return [...(await this.keys.consoleFiles(this.suite))].find(([address]) =>
      own.includes(address),
    )
  }

  /** An account that may write. It is created, registered and given to its member as far as that is needed. */
  async writer(name: string): Promise<SigningAccount> {
    await this.#registered.get(name, async () => {
      if (!this.keys.accountNames().includes(name))
        await this.keys.createAccount(
          name,
          this.suite,
          name === MAIN ? (await this.consoleAccount())?.[1] : undefined,
        )
      const account = await this.present(name)
      const label = (await this.parties.hasLabel(`0x${account.address}`)) ? undefined : name
      const { owner } = await this.#around.init.host.register({
        account: account.address,
        group: this.number,
        label,
      })
      if (owner !== undefined) await acceptOwner({ client: this.client, account }, owner)
      if (label !== undefined) this.#around.refresh()
    })
    return this.present(name)
  }

  /** A contract whose `write` sends a transaction at once. It is for steps that can be repeated. */
  contract(account: SigningAccount, address: string): NativeContract {
    return new NativeContract({ client: this.client, account }, bareHex(address))
  }

  unsigned(to: string, { signature, values }: NativeCall): Unsigned {
    const types = signature.match(/[\w[\]]+(?=[,)])/g) ?? []
    return {
      to: bareHex(to),
      data: concatBytes(selectorOf(signature, this.suite), encodeAbi(types, values)),
    }
  }

  /** The first result of a view function, as text. */
  async read(
    address: string,
    signature: string,
    output: string,
    ...values: NativeCall['values']
  ): Promise<string> {
    return String((await this.hidden.at(address).read({ signature, values, outputs: [output] }))[0])
  }

  /** The key that reads a hidden account; `undefined` if that is not open. Throws `SERVICE_REFUSED` if the key is missing. */
  async viewingKey(asset: string, address: string): Promise<Uint8Array | undefined> {
    const found = await readAccount(this.hidden, asset, address).catch(unlessRefused)
    if (found === undefined) return undefined
    return (
      this.keys.viewingKeys().get(toHex(found.viewingKey)) ??
      fail(
        'SERVICE_REFUSED',
        `the account has another viewing key in ${asset}; copy its file into ${this.#around.init.folder}/keys`,
      )
    )
  }

  /** Opens a hidden account unless it is open. Resolves with its viewing key. */
  async open(asset: string, account: SigningAccount): Promise<Uint8Array> {
    const known = await this.viewingKey(asset, account.address)
    if (known !== undefined) return known
    const viewingKey = await this.keys.firstViewingKey()
    await new HiddenWallet({
      contract: this.contract(account, HIDDEN_ASSET_ADDRESS),
      asset,
      viewingKey,
    }).open()
    return viewingKey
  }

  /** A wallet whose methods return their last transaction, and do not send it. */
  wallet(asset: string, account: SigningAccount, viewingKey: Uint8Array): HiddenWallet<Unsigned> {
    const at = (address: string) => {
      const [reader, sender] = [this.hidden.at(address), this.contract(account, address)]
      return {
        account,
        at,
        read: (call: NativeCall) => reader.read(call),
        hasCode: () => reader.hasCode(),
        whyNotCallable: (call: NativeCall) => sender.whyNotCallable(call),
        write: async (call: NativeCall) => {
          if (call.value !== undefined)
            fail('SERVICE_REFUSED', 'only the console deposits the coin')
          // A deposit first approves its vault.
          if (call.signature.startsWith('approve(')) await sender.write(call)
          return this.unsigned(address, call)
        },
      }
    }
    const proofs = (this.#proofs ??= new TransferProofs())
    return new HiddenWallet({ contract: at(HIDDEN_ASSET_ADDRESS), asset, viewingKey, proofs })
  }

  /** The key of a name, or that of its last successor if the member has it. */
  present(name: string): Promise<SigningAccount> {
    return this.#accounts.get(name, async () => {
      const first = await this.keys.account(name, this.suite)
      let address: string | undefined = `0x${first.address}`
      for (let step = 0; address !== undefined && step < SUCCESSORS_MAX; step++) {
        const found = await ownershipOf(this.client, address)
        if (found?.isRetired !== true) break
        address = found.successor
      }
      if (address === `0x${first.address}`) return first
      return (
        (address === undefined ? undefined : await this.keys.accountAt(address, this.suite)) ??
        fail(
          'SERVICE_REFUSED',
          `the account ${name} is retired; name a successor with "bcos-ts account replace", or save the key of the present one as keys/service/${name}.pem`,
        )
      )
    })
  }
}
