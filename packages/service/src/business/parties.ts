/**
 * The names of members and their accounts. Only fixed names count, because a member can change its display name.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import { readAccount } from '@bcos-ts/privacy/internal'
import { assertPayable, type NativeContract, ownershipOf } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/audit'
import type { Party } from '../api/types.ts'
import { Cache } from '../cache.ts'
import { fail, unlessRefused } from '../errors.ts'
import type { NamedMember } from '../host.ts'
import { MAIN } from '../store/keys.ts'

const ADDRESS = /^0x[0-9a-f]{40}$/i
const VALID_MS = 2000
/** Of more accounts than this, a name means only the labelled one. */
const CANDIDATES_MAX = 20

interface Directory {
  readonly clock: Clock
  members(): Promise<readonly NamedMember[]>
  refresh(): void
}

type Account = NamedMember['accounts'][number]

export const isAddress = (text: string): boolean => ADDRESS.test(text)

export class Parties {
  readonly #directory: Directory
  readonly #hidden: NativeContract
  readonly #usual: Cache<string>
  readonly #resolved: Cache<string>
  readonly #owners = new WeakMap<
    readonly NamedMember[],
    ReadonlyMap<string, readonly [NamedMember, Account]>
  >()

  constructor(directory: Directory, hidden: NativeContract) {
    this.#directory = directory
    this.#hidden = hidden
    this.#usual = new Cache(directory.clock, VALID_MS)
    this.#resolved = new Cache(directory.clock, VALID_MS)
  }

  /** The next answers come from the agent. */
  refresh(): void {
    this.#directory.refresh()
  }

  async self(): Promise<NamedMember> {
    const found = (await this.#directory.members()).find(({ isSelf }) => isSelf)
    return found ?? fail('SERVICE_UNAVAILABLE', 'this organisation is no member of an alliance yet')
  }

  /** All accounts that this member has had in the group. */
  async ownAddresses(): Promise<readonly string[]> {
    return this.#accountsOf(await this.self()).map(({ address }) => address)
  }

  async hasLabel(address: string): Promise<boolean> {
    return (await this.#ownerOf(address))?.[1].label !== undefined
  }

  async ofAddress(address: string): Promise<Party> {
    const [member, { label = MAIN } = {}] = (await this.#ownerOf(address)) ?? []
    if (member === undefined) return { name: address, address, isOwn: false }
    const name = label === MAIN ? member.name : `${member.name}/${label}`
    return { name, displayName: member.displayName, address, isOwn: member.isSelf }
  }

  /** Each present member, and its accounts with another label than `main`. */
  async list(): Promise<readonly Party[]> {
    const members = (await this.#directory.members()).filter(({ isFormer }) => !isFormer)
    const addresses = members.flatMap((member) => {
      const accounts = this.#accountsOf(member)
      const main = accounts.findLast(({ label }) => label === MAIN)?.address ?? rootOf(member)
      const named = accounts.filter(({ label = MAIN }) => label !== MAIN)
      return [main].concat(named.map(({ address }) => address))
    })
    return Promise.all(addresses.map((address) => this.ofAddress(address)))
  }

  /** Throws `SERVICE_NOT_FOUND`. */
  async member(text: string): Promise<NamedMember> {
    const find = async () =>
      (await this.#directory.members()).find(
        ({ name, isFormer }) => !isFormer && foldedName(name) === foldedName(text),
      )
    const found = (await find()) ?? (this.#directory.refresh(), await find())
    if (found !== undefined) return found
    const names = (await this.#directory.members()).flatMap(({ name, isFormer }) =>
      isFormer ? [] : [name],
    )
    return fail('SERVICE_NOT_FOUND', `"${text}" is no member; there are ${names.join(', ')}`)
  }

  /** The usual form of `MEMBER`, `MEMBER/ACCOUNT` or an address. A mistyped address would lose money, so an unknown one is refused. */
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
      fail('SERVICE_NOT_FOUND', `${address} is neither an account of a member nor a contract`)
    }
    const [name = '', ...rest] = text.split('/')
    const member = await this.member(name)
    if (rest.length === 0) return member.name
    const label = foldedName(rest.join('/'))
    if (
      label === MAIN ||
      this.#accountsOf(member).some((one) => foldedName(one.label ?? '') === label)
    )
      return `${member.name}/${label}`
    return fail('SERVICE_NOT_FOUND', `${member.name} has no account "${label}"`)
  }

  /** The account that gets money for a checked name. With `hiddenAsset`, it must be open there. Throws `SERVICE_NOT_READY`. */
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
      const [chosen, other] =
        usable.length === 1 ? usable : usable.filter(({ label }) => label === MAIN)
      if (usable.length === 0)
        fail(
          'SERVICE_NOT_READY',
          `${text} has no account in ${hiddenAsset ?? 'this group'} yet; a member that only reads gets none`,
        )
      if (chosen === undefined || other !== undefined)
        return fail(
          'SERVICE_NOT_FOUND',
          `${text} has ${usable.length} accounts; name one as MEMBER/ACCOUNT, or by its address`,
        )
      await assertPayable(client, chosen.address)
      return chosen.address
    })
  }

  /** Throws `SERVICE_REFUSED` if all accounts of that name are retired without a successor. */
  async #unlessRetired(text: string): Promise<readonly Account[]> {
    const all = await this.#candidates(text)
    if (isAddress(text)) return all
    const active: Account[] = []
    // A successor gets the name a moment after the retirement, so a payment waits for that.
    let hasSuccessor = false
    for (const account of all) {
      const found = await ownershipOf(this.#hidden.client, account.address)
      if (found?.isRetired !== true) active.push(account)
      hasSuccessor ||= found?.successor !== undefined
    }
    return active.length > 0 || all.length === 0 || hasSuccessor
      ? active
      : fail('SERVICE_REFUSED', `${text} is retired, and has no successor`)
  }

  async #candidates(text: string): Promise<readonly Account[]> {
    if (isAddress(text)) return [{ address: text }]
    const [name = '', ...rest] = text.split('/')
    const all = this.#accountsOf(await this.member(name))
    const labelled = all.filter(({ label = '' }) => foldedName(label) === (rest.join('/') || MAIN))
    // While its agent opens `main` in a new asset, the money of a member must not go to another of its accounts.
    if (rest.length > 0 || labelled.length > 0) return labelled
    return all.length <= CANDIDATES_MAX
      ? all
      : fail(
          'SERVICE_NOT_FOUND',
          `${text} has ${all.length} accounts; name one as MEMBER/ACCOUNT, or by its address`,
        )
  }

  #accountsOf({ accounts }: NamedMember): readonly Account[] {
    return accounts.filter(({ group }) => group === this.#hidden.client.groupId)
  }

  async #ownerOf(address: string): Promise<readonly [NamedMember, Account] | undefined> {
    const members = await this.#directory.members()
    const { groupId } = this.#hidden.client
    const owners =
      this.#owners.get(members) ??
      new Map(
        members.flatMap((member) =>
          member.accounts
            .filter(({ group = groupId }) => group === groupId)
            .map((account) => [account.address, [member, account] as const]),
        ),
      )
    this.#owners.set(members, owners)
    return owners.get(address)
  }
}

/** The account of the present root key of a member. Documents are addressed to it. */
export function rootOf({ accounts }: NamedMember): string {
  return accounts.findLast(({ group }) => group === undefined)?.address ?? ''
}
