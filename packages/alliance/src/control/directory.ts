/**
 * Who owns nodes and accounts. An account belongs to the member that was the first to register or claim it in a group.
 * Neither the log nor a chain forgets that, so no later statement or transaction changes an owner.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol'
import type { GroupRules } from '../agent/ports.ts'
import type { HistoryEvent } from '../log/history.ts'
import { displayNameOf, everyMember, nameOf, notesOf } from '../log/notes.ts'
import { ALLIANCE_GROUP, type AllianceState } from '../log/state.ts'
import { sameName } from '../names.ts'
import type { AllianceDirectory, NamedOrganisation } from './control.ts'

interface Source {
  readonly state: AllianceState
  readonly self: string
  readonly nodeOwners: ReadonlyMap<string, string>
  readonly host: { readonly rules?: GroupRules }
  history(): Promise<readonly HistoryEvent[]>
}

/** What has been read of a closed group. */
interface Registrations {
  /** Length of the list of each member. */
  readonly counts: Map<string, number>
  /** Members by account, the earliest first. */
  readonly registrars: Map<string, readonly string[]>
}

type Account = NamedOrganisation['accounts'][number]

/** `rootKeys` are those of its member, the present one last. A thief may have set the labels of the others. */
function namingOf(
  state: AllianceState,
  rootKeys: readonly string[],
  account: string,
): Pick<Account, 'label' | 'isFormer' | 'removedLabel'> & {
  readonly nextRootKey?: string | undefined
} {
  const { labels, removedLabels } = notesOf(state)
  const keys = rootKeys.map((id) => `${id} ${account}`)
  const given = keys.map((key) => labels.get(key) || removedLabels?.get(key)?.label)
  const at = given.findLastIndex(Boolean)
  const [label, nextRootKey] = [given[at], rootKeys[at + 1]]
  if (!label) return {}
  const removal = removedLabels?.get(keys.slice(at).find((key) => labels.get(key) === '') ?? '')
  if (removal !== undefined) return { removedLabel: { label, timeMs: removal.timeMs }, nextRootKey }
  return { label, ...(nextRootKey !== undefined && { isFormer: true, nextRootKey }) }
}

/** Reads each registration once. */
export class Directory {
  readonly #source: Source
  readonly #groups = new Map<number, Registrations>()
  readonly #admittedMs = new Map<string, number>()
  readonly #readings = new SerialQueue()

  constructor(source: Source) {
    this.#source = source
  }

  async read(): Promise<AllianceDirectory> {
    const { state, self, nodeOwners } = this.#source
    const ledger = { number: ALLIANCE_GROUP, name: state.title, protection: state.protection }
    const groups = [ledger, ...state.groups.values()].flatMap(({ number, name, protection }) =>
      number === undefined ? [] : [{ number, name, protection }],
    )
    const closed = groups.filter(({ protection }) => protection === 'closed')
    await this.#readings.run(() =>
      Promise.all(closed.map(({ number }) => this.#readGroup(state, number))),
    )
    const accounts = await this.#accountsByMember(state)
    const all = everyMember(state)
    // An organisation that has joined again under its name is listed once.
    const latest = all.filter((one) => all.findLast(({ name }) => sameName(name, one.name)) === one)
    return {
      groups: groups.map(({ number, name }) => ({
        number,
        name,
        isInternal: number === ALLIANCE_GROUP,
      })),
      organisations: latest.map(({ id, name }) => {
        const ids = all.filter((one) => sameName(one.name, name)).map((one) => one.id)
        return {
          name,
          displayName: displayNameOf(state, id),
          isSelf: ids.includes(self),
          isFormer: !state.members.has(id),
          nodeIds: [...nodeOwners].flatMap(([nodeId, owner]) =>
            ids.includes(owner) ? [nodeId] : [],
          ),
          accounts: ids.flatMap((one) => accounts.get(one) ?? []),
        }
      }),
    }
  }

  async #accountsByMember(state: AllianceState): Promise<ReadonlyMap<string, readonly Account[]>> {
    const { claims } = notesOf(state)
    const owned = new Map<string, Account[]>(
      everyMember(state).map(({ id }) => [id, [{ address: `0x${id}` }]]),
    )
    const found: [account: string, group: number, members: readonly string[]][] = []
    const concerned = new Map<string, readonly string[]>()
    const add = (account: string, group: number, members: readonly string[]): void => {
      // The key of an organisation is its own, whoever has registered it.
      if (owned.has(account)) return
      // Its registration is a consent to new rules.
      if (account === GROUP_MEMBERS_ADDRESS) return
      found.push([account, group, members])
      concerned.set(account, [...(concerned.get(account) ?? []), ...members])
    }
    for (const [account, { member, groups }] of claims) {
      for (const group of groups)
        add(account, group, [member, ...(this.#groups.get(group)?.registrars.get(account) ?? [])])
    }
    for (const [group, { registrars }] of this.#groups) {
      for (const [account, members] of registrars) {
        if (!claims.get(account)?.groups.includes(group)) add(account, group, members)
      }
    }
    const all = everyMember(state)
    const rootKeys = new Map(
      all.map(({ id, name }) => [
        id,
        all.filter((one) => sameName(one.name, name)).map((one) => one.id),
      ]),
    )
    for (const [account, group, members] of found) {
      const [owner = ''] = members
      const keys = rootKeys.get(owner) ?? []
      const names = new Set(concerned.get(account)?.map((id) => nameOf(state, id)))
      names.delete(nameOf(state, owner))
      owned.get(owner)?.push({
        address: `0x${account}`,
        group,
        ...(await this.#naming(state, keys, { account, group, members })),
        ...(names.size > 0 && { sharedWith: [...names] }),
      })
    }
    return owned
  }

  /** `keys` are the root keys of its member, and `members` all that have registered it. */
  async #naming(
    state: AllianceState,
    keys: readonly string[],
    { account, group, members }: { account: string; group: number; members: readonly string[] },
  ): Promise<Partial<Account>> {
    const { nextRootKey, ...naming } = namingOf(state, keys, account)
    const { label, timeMs } = naming.removedLabel ?? { label: naming.label, timeMs: Infinity }
    // Only a registration by the root key that has set the label vouches for what the account does.
    const voucher = nextRootKey === undefined ? keys.at(-1) : undefined
    const hasOthers = members.some((id) => id !== voucher && !keys.slice(0, -1).includes(id))
    const isRevived =
      label !== undefined && hasOthers && (await this.#isGivenUp(group, account, voucher))
    if (!isRevived) return naming
    // The label has ended at the latest with its root key. Only the history of the group tells an earlier end.
    const endMs =
      nextRootKey === undefined
        ? Number.MAX_SAFE_INTEGER
        : await this.#admissionOf(nextRootKey, keys)
    return { removedLabel: { label, timeMs: Math.min(timeMs, endMs) } }
  }

  /** The time at which one of the root keys of a member was admitted. */
  async #admissionOf(id: string, keys: readonly string[]): Promise<number> {
    const known = this.#admittedMs.get(id)
    if (known !== undefined) return known
    const name = nameOf(this.#source.state, id)
    const admissions = (await this.#source.history()).filter(({ action, by, subject = '' }) =>
      action === 'founded' ? sameName(by, name) : action === 'admitted' && sameName(subject, name),
    )
    const timeMs = admissions[keys.indexOf(id)]?.timeMs ?? 0
    this.#admittedMs.set(id, timeMs)
    return timeMs
  }

  /** Whether an account has no right from this root key, and is not retired. Somebody else can then let it write again. */
  async #isGivenUp(group: number, account: string, voucher = ''): Promise<boolean> {
    try {
      const found = await this.#source.host.rules?.ownerOf?.(group, account)
      return found?.isRetired === false && !found.registrars.includes(voucher)
    } catch (error) {
      // The node does not run the group now, so nothing confirms the label.
      if (!isBcosError(error)) throw error
      return true
    }
  }

  async #readGroup(state: AllianceState, group: number): Promise<void> {
    const { rules } = this.#source.host
    const known = this.#groups.get(group) ?? { counts: new Map(), registrars: new Map() }
    const read: Registrations = { counts: new Map(known.counts), registrars: new Map() }
    try {
      for (const { id } of everyMember(state)) {
        const from = read.counts.get(id) ?? 0
        const accounts = (await rules?.registeredBy?.(group, id, from)) ?? []
        for (const account of accounts) {
          const isShared = known.registrars.has(account) || read.registrars.has(account)
          read.registrars.set(
            account,
            (isShared ? await rules?.registrarsOf?.(group, account) : undefined) ?? [id],
          )
        }
        read.counts.set(id, from + accounts.length)
      }
    } catch (error) {
      // The node does not run the group. A part of the lists could name the wrong owner, so it is dropped.
      if (!isBcosError(error)) throw error
      return
    }
    this.#groups.set(group, {
      counts: read.counts,
      registrars: new Map([...known.registrars, ...read.registrars]),
    })
  }
}
