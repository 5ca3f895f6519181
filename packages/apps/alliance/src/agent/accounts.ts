/**
 * Registers and lists the accounts that may write on behalf of an organisation. Each group's chain stores these rights.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { mayWrite } from '@bcos-ts/protocol/internal/groups'
import type { AccountView, Registration } from '../control/control.ts'
import { RefusedError } from '../errors.ts'
import { type AgreedGroup, agreedGroups } from '../log/agreed-group.ts'
import type { Content } from '../log/content.ts'
import { notesOf } from '../log/notes.ts'
import { type ActualRoles, hasQuorum } from '../log/plan.ts'
import { ALLIANCE_GROUP, type AllianceState } from '../log/state.ts'
import { type AccountPlace, type NodeHost, rulesOf } from './ports.ts'

export interface Registrar {
  readonly state: AllianceState
  readonly self: string
  readonly host: NodeHost
  /** Writes a statement to the alliance log. If omitted, accounts are not claimed or labelled in the log. */
  declare?(content: Content): Promise<void>
}

/**
 * Gives accounts a right in the chosen groups, and resolves with the rights that it has set. An open group has no
 * rights, so there the accounts are only claimed in the alliance log. Throws `ALLIANCE_REFUSED`.
 */
export async function register(
  registrar: Registrar,
  { accounts: given, groups, right, isNewOnly = false, label }: Registration,
): Promise<readonly AccountView[]> {
  const { state, host, self } = registrar
  const all = given.map(accountOf)
  const chosen =
    groups === undefined ? ownGroups(registrar) : groups.map((one) => runningGroup(state, one))
  if (chosen.length === 0) throw new RefusedError('this organisation seals no group yet')
  const checked: [AgreedGroup, ActualRoles][] = []
  for (const group of chosen) {
    const actual = await host.rolesOf(group.number)
    if (actual === undefined)
      throw new RefusedError(
        `this node does not run ${group.name}; wait for it, or choose other groups with --groups`,
      )
    if (actual.closed === undefined && group.protection !== 'committee') continue
    requireWriter(group, actual, { self, right })
    checked.push([group, actual])
  }
  await note(registrar, { accounts: all, right, isNewOnly, label }, chosen)
  const done: AccountView[] = []
  for (const [{ number, name }, { closed }] of checked) {
    const rules = rulesOf(host)
    const place = { group: number, isClosed: closed !== undefined }
    const accounts = isNewOnly ? await newAccounts(registrar, place, all) : all
    if (accounts.length > 0) await rules.setAccounts(place, accounts, right)
    done.push(...accounts.map((account) => ({ group: name, account, right })))
  }
  return done
}

/**
 * Filters `all` for a registration with `isNewOnly`. It drops root keys, and accounts whose right some member has
 * already set. An account that the organisation inherited from its previous root key still counts as new.
 */
async function newAccounts(
  registrar: Registrar,
  place: AccountPlace,
  all: readonly string[],
): Promise<readonly string[]> {
  const { state, host } = registrar
  const accounts: string[] = []
  for (const account of all) {
    if (state.members.has(account) || state.former.has(account)) continue
    const isKnown = await rulesOf(host).knows(place, account)
    if (!isKnown || (await isInherited(registrar, place.group, account))) accounts.push(account)
  }
  return accounts
}

/**
 * Claims and labels accounts in the alliance log. With `isNewOnly`, this is skipped while group 1 has no quorum, so
 * that a console which registers its account does not hang.
 */
async function note(
  registrar: Registrar,
  noted: Pick<Registration, 'accounts' | 'right'> & {
    isNewOnly: boolean
    label: string | undefined
  },
  chosen: readonly AgreedGroup[],
): Promise<void> {
  const { state, host, self } = registrar
  const { right, isNewOnly, label } = noted
  const groups = chosen.flatMap(({ number, protection }) =>
    right === 'none' || protection === 'closed' ? [] : [number],
  )
  const accounts = [...new Set(noted.accounts)].filter((account) => {
    const { member = self, groups: claimed = [] } = notesOf(state).claims.get(account) ?? {}
    // Skip an account of another member: the log would reject the claim. The account can still get its right.
    const isTaken = member !== self || state.members.has(account) || state.former.has(account)
    if (isTaken && groups.length > 0) return false
    return label !== undefined || groups.some((group) => !claimed.includes(group))
  })
  if (accounts.length === 0 || (groups.length === 0 && label === undefined)) return
  const ledger = isNewOnly ? await host.rolesOf(ALLIANCE_GROUP) : undefined
  if (
    ledger &&
    !hasQuorum({
      ...ledger,
      connected: new Set([...ledger.connected, ...(ledger.forwarded ?? [])]),
    })
  )
    return
  await registrar.declare?.({
    kind: 'accounts',
    accounts,
    groups,
    ...(label !== undefined && { label }),
  })
}

/**
 * Lists the accounts that this organisation has registered in its closed groups. Accounts that it owns, but that only a
 * previous root key registered, are listed with the right `none`.
 */
export async function registeredAccounts({
  state,
  self,
  host,
}: Registrar): Promise<readonly AccountView[]> {
  const all: AccountView[] = []
  for (const { number, name, formerKeys = [] } of agreedGroups(state)) {
    if ((await host.rolesOf(number))?.closed === undefined) continue
    const rules = rulesOf(host)
    const rights = await rules.accountsOf(number)
    for (const [account, right] of rights) {
      if (right === 'none' || account === GROUP_MEMBERS_ADDRESS) continue
      const found = await rules.ownerOf?.(number, account)
      const owner = found?.owner === undefined ? 'none' : found.owner === self ? 'self' : 'other'
      all.push({ group: name, account, right, ...(found && { owner }) })
    }
    const former = formerKeys.flatMap(([key, member]) => (member === self ? key : []))
    for (const account of await inheritedAccounts({ self, host }, number, former))
      all.push({ group: name, account, right: 'none', owner: 'self' })
  }
  return all
}

async function inheritedAccounts(
  registrar: Pick<Registrar, 'self' | 'host'>,
  group: number,
  formerKeys: readonly string[],
): Promise<ReadonlySet<string>> {
  const inherited = new Set<string>()
  for (const key of formerKeys) {
    for (const account of (await rulesOf(registrar.host).registeredBy?.(group, key, 0)) ?? [])
      if (await isInherited(registrar, group, account)) inherited.add(account)
  }
  return inherited
}

/** Whether the organisation owns an account that its previous root key registered, but its current one has not. */
async function isInherited(
  { self, host }: Pick<Registrar, 'self' | 'host'>,
  group: number,
  account: string,
): Promise<boolean> {
  const found = await rulesOf(host).ownerOf?.(group, account)
  return found?.owner === self && !found.isRetired && !found.registrars.includes(self)
}

/** Finds a running group by its number. Throws `ALLIANCE_REFUSED` if there is none. */
export function runningGroup(state: AllianceState, number: number): AgreedGroup {
  const group = agreedGroups(state).find((one) => one.number === number)
  if (group === undefined) throw new RefusedError(`group ${number} does not run`)
  return group
}

function ownGroups({ state, self }: Registrar): readonly AgreedGroup[] {
  return agreedGroups(state).filter(
    ({ number, members }) =>
      number !== ALLIANCE_GROUP && members.some((one) => one.member === self && mayWrite(one)),
  )
}

/** Normalises an account address to 40 lower-case digits without `0x`. Throws `ALLIANCE_REFUSED` if it is malformed. */
export function accountOf(text: string): string {
  const account = bareHex(text)
  if (/^[0-9a-f]{40}$/.test(account)) return account
  throw new RefusedError(`"${text}" is not an account, which has 40 hexadecimal digits`)
}

function requireWriter(
  { name, members }: AgreedGroup,
  { closed, committee }: ActualRoles,
  { self, right }: Pick<Registrar, 'self'> & Pick<Registration, 'right'>,
): void {
  const isWriterIn = (list: AgreedGroup['members']): boolean =>
    list.some((one) => one.member === self && mayWrite(one))
  if (!isWriterIn(members)) {
    throw new RefusedError(
      `this organisation may not write in ${name}, so its accounts can only read`,
    )
  }
  if (closed === undefined ? committee?.includes(self) !== true : !isWriterIn(closed.members)) {
    throw new RefusedError(`the other sealers of ${name} have not added this organisation yet`)
  }
  if (right === 'vote' && members.some(({ member, isWriter }) => member === self && isWriter)) {
    throw new RefusedError(`this organisation does not seal ${name}, so its accounts cannot vote`)
  }
  if (closed === undefined && right === 'vote') {
    throw new RefusedError(
      `${name} has a committee of 2.x, in which only the keys of the organisations vote`,
    )
  }
}
