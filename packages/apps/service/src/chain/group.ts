/**
 * One group, and the accounts that the service has in it.
 * @module
 */
import { join } from 'node:path'
import { bareHex, type Clock, concatBytes, isBcosError, toHex } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { isPkcs11Uri } from '@bcos-ts/crypto/internal/pkcs11'
import { HIDDEN_ASSET_ADDRESS, HiddenWallet, type HiddenWalletInit } from '@bcos-ts/privacy'
import { PaymentQueue, PENDING_PAYMENTS_MAX, readAccount } from '@bcos-ts/privacy/internal'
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
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import { readText } from '@bcos-ts/shell'
import { memberPath } from '@bcos-ts/shell/internal'
import type { Cause } from '../api/types.ts'
import { Cache } from '../cache.ts'
import { refuse, unlessRefused } from '../errors.ts'
import { type HostedGroup, MAIN, type NamedMember, type ServiceInit } from '../host.ts'
import type { Keys } from '../store/keys.ts'
import {
  InvoiceMemory,
  NewAssets,
  ReferenceMemory,
  type SeenOffers,
  ShippedContracts,
} from './group-memory.ts'
import { Parties } from './parties.ts'

const VALID_MS = 2000
const REGISTERED_MS = 60_000
const SUCCESSORS_MAX = 256
/**
 * The suffix of a substitute key's file name. Such a key replaces an account's key in one group, for example because another member
 * has registered its address there.
 */
const STAND_IN = /\.group\d+-\d+$/

/** What a group gets from its {@link Connection}. */
interface Surroundings {
  readonly init: ServiceInit
  readonly keys: Keys
  readonly clock: Clock
  readonly timeOfDay: Clock
  members(): Promise<readonly NamedMember[]>
  hostedGroups(): Promise<readonly HostedGroup[]>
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
  /**
   * Reads the native contract of hidden assets. The calls come from a freshly generated account, because an existing
   * account could have been frozen, and its calls would fail.
   */
  readonly hidden: NativeContract
  readonly newAssets: NewAssets = new NewAssets()
  readonly shipped: ShippedContracts = new ShippedContracts()
  /**
   * A cache of the offers that each account had received in each hidden asset at the last listing, so that the next
   * listing reads only what is new.
   */
  readonly seenOffers: Map<string, SeenOffers> = new Map()
  readonly references: ReferenceMemory
  readonly invoices: InvoiceMemory
  readonly #around: Surroundings
  readonly #accounts: Cache<SigningAccount>
  readonly #registered: Cache<void>
  readonly #queues = new Map<string, PaymentQueue>()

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
    this.references = new ReferenceMemory(around.clock)
    this.invoices = new InvoiceMemory(around.clock)
    this.#accounts = new Cache(around.clock, VALID_MS)
    this.#registered = new Cache(around.clock, REGISTERED_MS)
  }

  get number(): number {
    return this.client.groupId
  }

  /** Returns the group's name in the alliance, or its number if the member has left it. */
  async name(): Promise<string> {
    return (await this.#hosted())?.name ?? String(this.number)
  }

  /** Whether this member may send transactions in this group, according to the alliance's log. */
  async mayWrite(): Promise<boolean> {
    return (await this.#hosted())?.mayWrite === true
  }

  async #hosted(): Promise<HostedGroup | undefined> {
    return (await this.#around.hostedGroups()).find(({ number }) => number === this.number)
  }

  /** The folder of the member. */
  get folder(): string {
    return this.#around.init.folder
  }

  get clock(): Clock {
    return this.#around.clock
  }

  /** Returns the time of day in whole milliseconds since 1970. */
  nowMs(): number {
    return Math.floor(this.#around.timeOfDay.nowMs())
  }

  /** Drops the cached accounts and names, so that they are read from the chain again. */
  refresh(): void {
    this.#accounts.clear()
    this.parties.forget()
  }

  /**
   * Returns the queue that runs an account's operations in order, because the proof of a hidden payment needs the
   * latest balance. Documents have a separate queue.
   */
  queueOf(name: string, lane: 'money' | 'documents' = 'money'): PaymentQueue {
    const key = `${lane} ${name}`
    return this.#queues.getOrInsertComputed(key, () => new PaymentQueue(PENDING_PAYMENTS_MAX))
  }

  /**
   * Runs a task in an account's queue, so that it does not overlap with that account's operations. The task is not
   * recorded in the journal.
   */
  inTurn<T>(name: string, work: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      void this.queueOf(name).add({ runAlone: () => work().then(resolve, reject) })
    })
  }

  /** Returns the names of the accounts that have a key file. */
  accountNames(): readonly string[] {
    return this.keys.accountNames().filter((name) => !STAND_IN.test(name))
  }

  /**
   * Returns an account's name as its key file spells it. Throws `SERVICE_NOT_FOUND` if there is no such key file.
   * `main` is always accepted, because it is created on first use.
   */
  accountNamed(text: string = MAIN): string {
    if (text === MAIN) return MAIN
    const names = [...new Set([MAIN, ...this.accountNames()])]
    const found = names.find((name) => foldedName(name) === foldedName(text))
    return found ?? refuse('noOwnAccount', { name: text, names: names.join(', ') })
  }

  /**
   * Returns the service's accounts that can sign, and appends to `gaps` why the others cannot. Until the account `main`
   * has a key file, the account of the interactive console is returned under that name.
   */
  async accounts(
    gaps: string[] = [],
    causes: Record<string, Cause> = {},
  ): Promise<readonly (readonly [name: string, account: SigningAccount])[]> {
    const names = this.accountNames()
    const found: (readonly [string, SigningAccount])[] = []
    for (const name of names) {
      try {
        found.push([name, await this.present(name)])
      } catch (error) {
        if (!isBcosError(error, 'SERVICE_REFUSED')) throw error
        gaps.push(error.message)
        causes[error.message] = { reason: 'unusableKey' }
      }
    }
    const [address] = names.includes(MAIN) ? [] : ((await this.consoleAccount()) ?? [])
    const main = address === undefined ? undefined : await this.keys.accountAt(address, this.suite)
    return main === undefined ? found : [[MAIN, main], ...found]
  }

  /**
   * Finds the first key file of the interactive console whose account belongs to this member in this group. The service
   * adopts that key as its account `main`, so that the console and the service share one balance.
   */
  async consoleAccount(): Promise<readonly [address: string, file: string] | undefined> {
    const files = [...(await this.keys.consoleFiles(this.suite))]
    const own = files.length === 0 ? [] : await this.parties.ownAddresses()
    return files.find(([address]) => own.includes(address))
  }

  /**
   * Returns an account that may write in this group. As far as needed, it first creates the key, registers it, and makes the member
   * its owner.
   */
  async writer(name: string): Promise<SigningAccount> {
    await this.#registered.get(name, async () => {
      if (!this.keys.accountNames().includes(name))
        await this.keys.createAccount(name, this.suite, {
          source: name === MAIN ? (await this.consoleAccount())?.[1] : undefined,
        })
      if (await this.#isRetiredElsewhere(name))
        await this.#createStandInKey(
          name,
          `the key of the account ${name} is retired in another group`,
        )
      const taker = await this.#register(name)
      if (taker === undefined) return
      await this.#createStandIn(name, taker)
      if ((await this.#register(name)) !== undefined) refuse('keyTaken', { account: name })
    })
    return this.present(name)
  }

  /**
   * Whether an account's key is not yet registered in this group, and is retired in another one. A key may have been
   * retired because it was stolen, so it must not become an account in a group that was created later.
   */
  async #isRetiredElsewhere(name: string): Promise<boolean> {
    const address = `0x${(await this.present(name)).address}`
    const groups = (await this.parties.self()).accounts.flatMap((one) =>
      one.address === address ? (one.group ?? []) : [],
    )
    if (groups.includes(this.number)) return false
    const found = await Promise.all(
      groups.map((number) =>
        ownershipOf(this.client.group(number), address).catch((error: unknown) => {
          // This node does not run the other group, so it cannot check whether the key is retired there. To be safe, assume
          // that it is.
          if (isBcosError(error, 'SDK_RPC_ERROR')) return { isRetired: true }
          throw error
        }),
      ),
    )
    return found.some((one) => one?.isRetired === true)
  }

  /**
   * Registers an account in this group, and publishes its name (label). If another member has registered the address
   * first, resolves with that member's name instead.
   */
  async #register(name: string): Promise<string | undefined> {
    const { host } = this.#around.init
    const account = await this.present(name)
    const address = `0x${account.address}`
    const request = { account: account.address, group: this.number }
    // Register the account before publishing its name. Publishing reveals the address to all members, and one of them could
    // register it first.
    const { owner } = await host.register({ ...request, label: undefined })
    if (owner !== undefined) await acceptOwner({ client: this.client, account }, owner)
    if (!(await this.parties.hasLabel(address))) this.#around.refresh()
    const taker = await this.parties.takerOf(address)
    if (taker !== undefined || (await this.parties.hasLabel(address))) return taker
    await host.register({ ...request, label: name })
    this.#around.refresh()
    return undefined
  }

  /**
   * Creates a substitute key for an account whose address another member has registered. The chain gives an address for ever to the
   * member that registers it first.
   */
  async #createStandIn(name: string, taker: string): Promise<void> {
    const [file] = this.#filesOf(name)
    const { address } = await this.keys.account(file, this.suite)
    const taken = `${taker} has registered the address of the account ${name} first in this group`
    this.#accounts.forget(name)
    if ((await this.present(name)).address !== address)
      refuse('unusableKey', {
        message: `${taken}; name another successor with "bcos-ts account replace"`,
      })
    // The agent may have created the substitute key a moment ago. If no other member has registered the current key's
    // address, keep that key.
    if ((await this.parties.takerOf(`0x${address}`)) === undefined) return
    await this.#createStandInKey(name, taken)
  }

  async #createStandInKey(name: string, reason: string): Promise<void> {
    const [file, next] = this.#filesOf(name)
    const folder = memberPath(this.#around.init.folder, 'serviceAccounts')
    const refusal = isPkcs11Uri((await readText(join(folder, `${file}.pem`))).trim())
      ? `${reason}; create a new key in the HSM, and write its URI into ${join(folder, `${next}.pem`)}`
      : undefined
    await this.keys.createAccount(next, this.suite, { refusal })
    this.#accounts.forget(name)
  }

  /** Returns the name of an account's present key file in this group, and the name that its next substitute would get. */
  #filesOf(name: string): readonly [present: string, next: string] {
    const files = new Set(this.keys.accountNames())
    const standIn = (count: number): string => `${name}.group${this.number}-${count}`
    let count = 0
    while (files.has(standIn(count + 1))) count++
    return [count === 0 ? name : standIn(count), standIn(count + 1)]
  }

  /**
   * Returns a contract whose `write` sends a transaction at once, without a record in the journal. Use it only for steps that are
   * safe to repeat.
   */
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

  /** Calls a view function, and returns its first result as text. */
  async read(
    address: string,
    signature: string,
    output: string,
    ...values: NativeCall['values']
  ): Promise<string> {
    return String((await this.hidden.at(address).read({ signature, values, outputs: [output] }))[0])
  }

  /**
   * Returns the viewing key of a hidden account, or `undefined` if the account is not open. Throws `SERVICE_REFUSED` if this member
   * lacks the key.
   */
  async viewingKey(asset: string, address: string): Promise<Uint8Array | undefined> {
    const found = await readAccount(this.hidden, asset, address).catch(unlessRefused)
    if (found === undefined) return undefined
    return (
      this.keys.viewingKeys().get(toHex(found.viewingKey)) ??
      refuse('unusableKey', {
        message: `the account has another viewing key in ${asset}; copy its file into ${this.#around.init.folder}/keys`,
      })
    )
  }

  /**
   * Opens an account in a hidden asset, which publishes its viewing key, unless it is open already. Resolves with the
   * viewing key.
   */
  async open(asset: string, account: SigningAccount): Promise<Uint8Array> {
    const known = await this.viewingKey(asset, account.address)
    if (known !== undefined) return known
    const viewingKey = await this.keys.firstViewingKey()
    const contract = this.contract(account, HIDDEN_ASSET_ADDRESS)
    try {
      await new HiddenWallet({ contract, asset, viewingKey }).open()
      return viewingKey
    } catch (error) {
      if (!isBcosError(error, 'SDK_TRANSACTION_FAILED')) throw error
      // The transaction may have failed because the interactive console or another program has just opened the same account.
      // Use that one then.
      return (await this.viewingKey(asset, account.address)) ?? Promise.reject(error)
    }
  }

  /**
   * Returns a wallet for a hidden asset whose methods, such as `pay`, return their final transaction unsigned instead
   * of sending it.
   */
  wallet(asset: string, account: SigningAccount, viewingKey: Uint8Array): HiddenWallet<Unsigned> {
    return new HiddenWallet(this.walletInit(asset, account, viewingKey))
  }

  walletInit(
    asset: string,
    account: SigningAccount,
    viewingKey: Uint8Array,
  ): HiddenWalletInit<Unsigned> {
    const at = (address: string) => {
      const reader = this.hidden.at(address)
      const sender = this.contract(account, address)
      return {
        account,
        at,
        read: (call: NativeCall) => reader.read(call),
        hasCode: () => reader.hasCode(),
        whyNotCallable: (call: NativeCall) => sender.whyNotCallable(call),
        write: async (call: NativeCall) => {
          if (call.value !== undefined)
            refuse('forOperator', { message: 'only the console deposits the coin' })
          // A deposit of tokens into a hidden asset first calls `approve` on the token. That call is safe to repeat, so it
          // is sent at once.
          if (call.signature.startsWith('approve(')) await sender.write(call)
          return this.unsigned(address, call)
        },
      }
    }
    return { contract: at(HIDDEN_ASSET_ADDRESS), asset, viewingKey }
  }

  /**
   * Returns the key that now signs for an account name: the account's own key or, if that was retired, the key of its
   * latest successor. Throws `SERVICE_REFUSED` if the member lacks that key.
   */
  present(name: string): Promise<SigningAccount> {
    return this.#accounts.get(name, async () => {
      const first = await this.keys.accountUnlessLost(this.#filesOf(name)[0], this.suite)
      // If the HSM has lost the key, find the account's address by its published name. The account may have a successor
      // whose key we have.
      let address = first ? `0x${first.address}` : (await this.parties.namedAddresses(name)).at(-1)
      for (let step = 0; address !== undefined && step < SUCCESSORS_MAX; step++) {
        const found = await ownershipOf(this.client, address)
        if (found?.isRetired !== true) break
        address = found.successor
      }
      if (first !== undefined && address === `0x${first.address}`) return first
      return (
        (address === undefined ? undefined : await this.keys.accountAt(address, this.suite)) ??
        refuse('unusableKey', {
          message: `${first ? `the account ${name} is retired` : `the HSM lacks the key of the account ${name}`}; name a successor with "bcos-ts account replace", or save the key of the present one as keys/service/${this.#filesOf(name)[0]}.pem`,
        })
      )
    })
  }
}
