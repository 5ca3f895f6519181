/**
 * Works out which member each node and account belongs to. An account belongs to the first member that registered or
 * claimed it in a group. Both the log and the chains keep that order forever, so nothing later can change the
 * attribution.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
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

/** The account registrations that have been read so far from one closed group. */
interface Registrations {
  /** How many of each member's registrations have been read, by member id. */
  readonly counts: Map<string, number>
  /** For each account, the members that registered it, earliest first. */
  readonly registrars: Map<string, readonly string[]>
}

type Account = NamedOrganisation['accounts'][number]

/**
 * Finds an account's label. `rootKeys` are all root keys that its member has had, the current one last. A label set by
 * a previous key is marked `isFormer`, because a thief of that key may have set it.
 */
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

/** Builds the {@link AllianceDirectory}. It caches the registrations on the chains, so each is read only once. */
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
    // An organisation that has rejoined under the same name is listed once.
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
      // A root key always belongs to its own organisation, whoever has registered it.
      if (owned.has(account)) return
      // This is not a real account: members register this address to agree to version 2 of the rules of closed groups.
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

  /**
   * Finds an account's label, and treats it as removed if its owner has given the account up and someone else has
   * registered it. `keys` are the owner's root keys, and `members` are all that have registered the account.
   */
  async #naming(
    state: AllianceState,
    keys: readonly string[],
    { account, group, members }: { account: string; group: number; members: readonly string[] },
  ): Promise<Partial<Account>> {
    const { nextRootKey, ...naming } = namingOf(state, keys, account)
    const { label, timeMs } = naming.removedLabel ?? { label: naming.label, timeMs: Infinity }
    // A label is trustworthy only while the root key that set it also keeps the account registered.
    const voucher = nextRootKey === undefined ? keys.at(-1) : undefined
    const hasOthers = members.some((id) => id !== voucher && !keys.slice(0, -1).includes(id))
    const isRevived =
      label !== undefined && hasOthers && (await this.#isGivenUp(group, account, voucher))
    if (!isRevived) return naming
    // The label ended at the latest when its root key was replaced. Only the group's history could show an earlier end.
    const endMs =
      nextRootKey === undefined
        ? Number.MAX_SAFE_INTEGER
        : await this.#admissionOf(nextRootKey, keys)
    return { removedLabel: { label, timeMs: Math.min(timeMs, endMs) } }
  }

  /** The time at which the root key `id` was admitted. `keys` are all root keys of its member, oldest first. */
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

  /**
   * Whether the root key `voucher` no longer registers an account that is not retired. Another member could then let
   * that account write again.
   */
  async #isGivenUp(group: number, account: string, voucher = ''): Promise<boolean> {
    try {
      const found = await this.#source.host.rules?.ownerOf?.(group, account)
      return found?.isRetired === false && !found.registrars.includes(voucher)
    } catch (error) {
      // The node does not run the group at the moment. Assume the worst, because nothing confirms the label.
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
      // The node does not run the group. Drop this partial result, because incomplete lists could name the wrong owner.
      if (!isBcosError(error)) throw error
      return
    }
    this.#groups.set(group, {
      counts: read.counts,
      registrars: new Map([...known.registrars, ...read.registrars]),
    })
  }
}
