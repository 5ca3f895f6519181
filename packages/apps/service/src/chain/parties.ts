/**
 * Resolves the names of members and their accounts. Only a member's fixed name is used, because its display name can
 * change. A name stands only for the member's root key, and for the accounts to which the member has given a name (a
 * *label*). Any other key is shown by its address.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import { readAccount } from '@bcos-ts/privacy/internal'
import { assertPayable, type NativeContract, ownershipOf } from '@bcos-ts/sdk'
import { presentLabel } from '@bcos-ts/sdk/internal'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Party } from '../api/types.ts'
import { Cache } from '../cache.ts'
import { fail, refuse, unlessRefused } from '../errors.ts'
import { MAIN, type NamedMember } from '../host.ts'
import { type RightChange, rightChangesOf } from './past-rights.ts'

const ADDRESS = /^0x[0-9a-f]{40}$/i
const VALID_MS = 2000

interface Directory {
  readonly clock: Clock
  members(): Promise<readonly NamedMember[]>
  refresh(): void
}

type Account = NamedMember['accounts'][number]

export const isAddress = (text: string): boolean => ADDRESS.test(text)

/** Returns the name of the member that a party belongs to, or the party's address if it is an account without a name. */
export const memberOf = ({ name }: Party): string => name.split('/')[0] ?? ''

export { partyText } from './party-text.ts'

export class Parties {
  readonly #directory: Directory
  readonly #hidden: NativeContract
  readonly #usual: Cache<string>
  readonly #resolved: Cache<string>
  readonly #rights: Cache<readonly RightChange[]>
  readonly #owners = new WeakMap<
    readonly NamedMember[],
    ReadonlyMap<string, readonly [NamedMember, Account]>
  >()

  constructor(directory: Directory, hidden: NativeContract) {
    this.#directory = directory
    this.#hidden = hidden
    this.#rights = new Cache(directory.clock, VALID_MS)
    this.#usual = new Cache(directory.clock, VALID_MS)
    this.#resolved = new Cache(directory.clock, VALID_MS)
  }

  /** Drops the cached members, so that the next answers come from the agent. */
  refresh(): void {
    this.#directory.refresh()
  }

  /** Drops the cached names and rights, so that they are read from the chain again. */
  forget(): void {
    for (const cache of [this.#usual, this.#resolved, this.#rights]) cache.clear()
  }

  /** Returns all members of the alliance, including those that have left. */
  members(): Promise<readonly NamedMember[]> {
    return this.#directory.members()
  }

  /** Returns the members that have not left the alliance. */
  async presentMembers(): Promise<readonly NamedMember[]> {
    return (await this.#directory.members()).filter(({ isFormer }) => !isFormer)
  }

  async self(): Promise<NamedMember> {
    const found = (await this.#directory.members()).find(({ isSelf }) => isSelf)
    return found ?? fail('SERVICE_UNAVAILABLE', 'this organisation is no member of an alliance yet')
  }

  /** All accounts that this member has had in the group. */
  async ownAddresses(): Promise<readonly string[]> {
    return this.#accountsOf(await this.self()).map(({ address }) => address)
  }

  /**
   * Returns this member's accounts in the group that have, or once had, a published name (label). With `label`, only
   * those with that name.
   */
  async namedAddresses(label?: string): Promise<readonly string[]> {
    return this.#accountsOf(await this.self())
      .filter((one) =>
        label === undefined
          ? (one.label ?? one.removedLabel) !== undefined
          : foldedName(one.label ?? '') === label,
      )
      .map(({ address }) => address)
  }

  async hasLabel(address: string): Promise<boolean> {
    const [, account] = (await this.#ownerOf(address)) ?? []
    return account !== undefined && presentLabel(account) !== undefined
  }

  /**
   * Returns the name of another member that has registered or claimed this address first, so that we cannot use it in
   * this group. `undefined` if there is none.
   */
  async takerOf(address: string): Promise<string | undefined> {
    const [owner] = (await this.#ownerOf(address)) ?? []
    if (owner !== undefined) return owner.isSelf ? undefined : owner.name
    // In an open group, accounts have no owner on the chain. There, another member's registration of the address in any open
    // group blocks ours.
    const other = (await this.#directory.members()).find(
      ({ isSelf, accounts }) => !isSelf && accounts.some((one) => one.address === address),
    )
    return other && (await ownershipOf(this.#hidden.client, address)) === undefined
      ? other.name
      : undefined
  }

  /**
   * Returns the party that an address belongs to. `timeOf` gives the time at which the account acted. If the account
   * had a name then, that name is shown, even if the member has removed it since.
   */
  async ofAddress(
    address: string,
    timeOf: () => Promise<number> | number = () => Infinity,
  ): Promise<Party> {
    const found = await this.#ownerOf(address)
    if (found === undefined) return { name: address, address, isOwn: false }
    const [member, { group, label: present, removedLabel }] = found
    const earlier = removedLabel && (await this.#labelAt(...found, await timeOf()))
    const label = group === undefined ? MAIN : (present ?? earlier)
    if (label === undefined)
      return { name: address, address, isOwn: false, registeredBy: member.name }
    const name = foldedName(label) === MAIN ? member.name : `${member.name}/${label}`
    return { name, displayName: member.displayName, address, isOwn: member.isSelf }
  }

  /**
   * For an account whose name (label) was removed: returns that name if it was valid at `atMs`. It counts as valid only
   * while the member allowed the account to write, because another member can register a key that the first has given
   * up.
   */
  async #labelAt(
    member: NamedMember,
    { address, removedLabel }: Account,
    atMs: number,
  ): Promise<string | undefined> {
    if (removedLabel === undefined || atMs > removedLabel.timeMs) return undefined
    const changes = await this.#rights.get(member.name, () =>
      rightChangesOf(this.#hidden.client, member),
    )
    const last = changes.findLast(
      ({ accounts, timeMs, mayWrite }) =>
        accounts.includes(address.slice(2)) && (mayWrite ? timeMs <= atMs : timeMs < atMs),
    )
    const hasKnownEnd = removedLabel.timeMs < Number.MAX_SAFE_INTEGER
    return (last?.mayWrite ?? hasKnownEnd) ? removedLabel.label : undefined
  }

  /** Lists the parties that can be paid by name: each present member, and each of its named accounts other than `main`. */
  async list(): Promise<readonly Party[]> {
    const members = await this.presentMembers()
    const addresses = members.flatMap((member) => {
      const accounts = this.#accountsOf(member)
      const main = accounts.findLast((one) => presentLabel(one) === MAIN)?.address ?? rootOf(member)
      const named = accounts.filter((one) => (presentLabel(one) ?? MAIN) !== MAIN)
      // A replaced account and its successor have the same name. List only the successor, because a payment to that name
      // goes there.
      const latest = new Map(named.map((one) => [presentLabel(one), one.address]))
      return [main].concat(Array.from(latest.values()))
    })
    return Promise.all(addresses.map((address) => this.ofAddress(address)))
  }

  /** Finds a present member by name. Throws `SERVICE_NOT_FOUND` if no present member has that name. */
  async member(text: string): Promise<NamedMember> {
    const find = async () =>
      (await this.presentMembers()).find(({ name }) => foldedName(name) === foldedName(text))
    const found = (await find()) ?? (this.#directory.refresh(), await find())
    if (found !== undefined) return found
    const names = (await this.presentMembers()).map(({ name }) => name)
    return refuse('noMember', { name: text, names: names.join(', ') })
  }

  /** Finds a member by name, even one that has left. Throws `SERVICE_NOT_FOUND` if no member has ever had that name. */
  async presentOrFormer(text: string): Promise<NamedMember> {
    const named = (await this.#directory.members()).filter(
      ({ name }) => foldedName(name) === foldedName(text),
    )
    return named.find(({ isFormer }) => !isFormer) ?? named.at(-1) ?? this.member(text)
  }

  /**
   * Validates and normalises `MEMBER`, `MEMBER/ACCOUNT` or an address. An unknown address is refused, because a mistyped one would
   * lose money.
   */
  checked(text: string): Promise<string> {
    return this.#usual.get(text, () =>
      this.#checked(text).catch(() => (this.refresh(), this.#checked(text))),
    )
  }

  async #checked(text: string): Promise<string> {
    if (isAddress(text)) {
      const address = text.toLowerCase()
      if ((await this.#ownerOf(address)) ?? (await this.#hidden.at(address).hasCode()))
        return address
      refuse('unknownAddress', { name: address })
    }
    const [name = '', ...rest] = text.split('/')
    const member = await this.member(name)
    if (rest.length === 0) return member.name
    const label = foldedName(rest.join('/'))
    if (label === MAIN || this.#accountsOf(member).some((one) => presentLabel(one) === label))
      return `${member.name}/${label}`
    return refuse('noSuchAccount', { name: member.name, account: label, hint: '' })
  }

  /**
   * Returns the address that receives money for a validated name. Throws `SERVICE_NOT_READY` if the name has no account
   * in this group yet or, with `hiddenAsset`, none that is open in that asset.
   */
  address(text: string, hiddenAsset?: string): Promise<string> {
    return this.#resolved.get(`${text} ${hiddenAsset}`, async () => {
      const { client } = this.#hidden
      const usable: Account[] = []
      for (const account of await this.#unlessRetired(text)) {
        const isOpen =
          hiddenAsset === undefined ||
          (await readAccount(this.#hidden, hiddenAsset, account.address).catch(unlessRefused)) !==
            undefined
        if (isOpen) usable.push(account)
      }
      const [chosen, other] = usable
      if (chosen === undefined)
        return refuse('noAccountYet', { name: text, asset: hiddenAsset ?? 'this group' })
      if (other !== undefined) refuse('severalAccounts', { name: text, count: usable.length })
      await assertPayable(client, chosen.address)
      return chosen.address
    })
  }

  /** Returns the accounts of a name that are not retired. Throws `SERVICE_REFUSED` if all are retired without a successor. */
  async #unlessRetired(text: string): Promise<readonly Account[]> {
    const all = await this.#candidates(text)
    if (isAddress(text)) return all
    const active: Account[] = []
    // A retired account's successor gets its name only a moment later. In between, return no account instead of refusing, so
    // that the payment is tried again.
    let hasSuccessor = false
    for (const account of all) {
      const found = await ownershipOf(this.#hidden.client, account.address)
      if (found?.isRetired !== true) active.push(account)
      hasSuccessor ||= found?.successor !== undefined
    }
    return active.length > 0 || all.length === 0 || hasSuccessor
      ? active
      : refuse('retiredAccount', { name: text })
  }

  async #candidates(text: string): Promise<readonly Account[]> {
    if (isAddress(text)) return [{ address: text }]
    const [name = '', ...rest] = text.split('/')
    const all = this.#accountsOf(await this.member(name))
    return all.filter((one) => presentLabel(one) === (rest.join('/') || MAIN))
  }

  #accountsOf({ accounts }: NamedMember): readonly Account[] {
    return accounts.filter(({ group }) => group === this.#hidden.client.groupId)
  }

  /**
   * Returns a function from an address to the normalised name of the member that has registered it, whether or not the
   * account has a name.
   */
  async holders(): Promise<(address: string) => string | undefined> {
    const owners = await this.#allOwners()
    return (address) => {
      const [member] = owners.get(address) ?? []
      return member && foldedName(member.name)
    }
  }

  async #ownerOf(address: string): Promise<readonly [NamedMember, Account] | undefined> {
    return (await this.#allOwners()).get(address)
  }

  async #allOwners(): Promise<ReadonlyMap<string, readonly [NamedMember, Account]>> {
    const members = await this.#directory.members()
    const { groupId } = this.#hidden.client
    const entriesOf = (member: NamedMember) =>
      member.accounts
        .filter(({ group = groupId }) => group === groupId)
        .map((account) => [account.address, [member, account] as const] as const)
    return this.#owners.getOrInsertComputed(members, () => new Map(members.flatMap(entriesOf)))
  }
}

/** Returns the address of a member's present root key. Documents are addressed to it. */
export function rootOf({ accounts }: NamedMember): string {
  return accounts.findLast(({ group }) => group === undefined)?.address ?? ''
}
