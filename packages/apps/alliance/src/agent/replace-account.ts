/**
 * Replaces and retires the accounts of an organisation (protocol/ownership §2).
 * @module
 */
import type { AccountRight } from '@bcos-ts/protocol/internal'
import { mayWrite } from '@bcos-ts/protocol/internal/groups'
import type { Replacement } from '../control/control.ts'
import { RefusedError } from '../errors.ts'
import { type AgreedGroup, agreedGroups } from '../log/agreed-group.ts'
import { nameOf, notesOf } from '../log/notes.ts'
import { accountOf, register, type Registrar, runningGroup } from './accounts.ts'
import { type GroupRules, rulesOf } from './ports.ts'

interface ClosedGroups {
  readonly running: readonly AgreedGroup[]
  /** The closed groups in which the organisation writes, but which its node does not run at the moment. */
  readonly missing: readonly AgreedGroup[]
}

async function closedGroups({ state, self, host }: Registrar): Promise<ClosedGroups> {
  const running: AgreedGroup[] = []
  const missing: AgreedGroup[] = []
  for (const group of agreedGroups(state)) {
    const roles = await host.rolesOf(group.number)
    const writes = group.members.some((one) => one.member === self && mayWrite(one))
    if (roles?.closed !== undefined) running.push(group)
    else if (roles === undefined && writes && group.protection === 'closed') missing.push(group)
  }
  return { running, missing }
}

/**
 * Throws if any group was skipped, because a stolen key would keep its rights there. Call it last, so that the groups
 * that do run are not held up.
 */
function assertComplete(
  missing: readonly AgreedGroup[],
  done: readonly { readonly group: string }[],
): void {
  if (missing.length === 0) return
  const others =
    done.length === 0 ? '' : ` It is done in ${done.map(({ group }) => group).join(', ')}.`
  throw new RefusedError(
    `this node does not run ${missing.map(({ name }) => name).join(', ')} now, so the account is unchanged there.${others} Repeat the command when "bcos-ts doctor" finds no fault`,
  )
}

/** Whether an account has no owner, and can accept the organisation as its owner. */
export async function lacksOwner(
  { state, self, host }: Registrar,
  { account: given, group }: { readonly account: string; readonly group: number },
): Promise<boolean> {
  const [account, rules] = [accountOf(given), host.rules]
  const found = await rules?.ownerOf?.(group, account)
  if (found === undefined || found.owner !== undefined || account === self) return false
  const { members, formerKeys = [] } = runningGroup(state, group)
  const present = new Map([
    ...formerKeys,
    ...members.map(({ member }) => [member, member] as const),
  ])
  const first = (await rules?.registrarsOf?.(group, account))?.find((one) => present.has(one))
  return found.registrars.includes(self) && present.get(first ?? '') === self
}

/**
 * Passes the rights and label of `account` to the account `by` in all closed groups, and retires or unregisters the old
 * one. Resolves with the result in each group. Safe to retry after a failure. Throws `ALLIANCE_REFUSED`.
 */
export async function replaceAccount(
  registrar: Registrar,
  given: { readonly account: string; readonly by: string },
): Promise<readonly Replacement[]> {
  const { state, self } = registrar
  const [account, by] = [accountOf(given.account), accountOf(given.by)]
  if (account === by) throw new RefusedError('the new account is the old one')
  const planned: (readonly [AgreedGroup, AccountRight])[] = []
  const { running, missing } = await closedGroups(registrar)
  for (const group of running) {
    const right = await rightToPass(registrar, group, [account, by])
    if (right !== undefined) planned.push([group, right])
  }
  const done: Replacement[] = []
  for (const [group, right] of planned) {
    await register(registrar, { accounts: [by], groups: [group.number], right })
    const old = await endAccount(registrar, group, [account, by])
    done.push({ group: group.name, account: by, right, ...(old && { old }) })
  }
  assertComplete(missing, done)
  if (done.length === 0)
    throw new RefusedError(
      `this organisation has not registered 0x${account} in a closed group; see "bcos-ts account registered"`,
    )
  const label = notesOf(state).labels.get(`${self} ${account}`)
  if (label) await registrar.declare?.({ kind: 'accounts', accounts: [by], groups: [], label })
  return done
}

/**
 * The right that the new account gets in a group, or `undefined` if there is nothing to replace there. An account that
 * the organisation owns can be replaced even without a right, as after `account unregister` or a new root key.
 */
async function rightToPass(
  { state, self, host }: Registrar,
  { number: group, name, members }: AgreedGroup,
  [account, by]: readonly [string, string],
): Promise<AccountRight | undefined> {
  const rules = rulesOf(host)
  const rights = await rules.accountsOf(group)
  const right = rights.get(account) ?? 'none'
  const { owner = '' } = (await rules.ownerOf?.(group, account)) ?? {}
  if (right === 'none' && owner !== self) return undefined
  if (owner !== self && members.some(({ member }) => member === owner))
    throw new RefusedError(
      `in ${name}, ${nameOf(state, owner)} owns 0x${account}, and only that member can replace it; "bcos-ts account unregister" ends your registration`,
    )
  return right === 'vote' || rights.get(by) === 'vote' ? 'vote' : 'write'
}

async function endAccount(
  registrar: Registrar,
  { number, members }: AgreedGroup,
  [account, by]: readonly [string, string],
): Promise<Replacement['old']> {
  const { self, host } = registrar
  const rules = rulesOf(host)
  const found = await rules.ownerOf?.(number, account)
  if (found?.owner === self) {
    await rules.retire?.(number, account, by)
    return 'succeeded'
  }
  const isSealer = members.some(({ member, role }) => member === self && role === 'sealer')
  if (found !== undefined && isSealer) await rules.retire?.(number, account)
  await register(registrar, { accounts: [account], groups: [number], right: 'none' })
  if (found === undefined) return undefined
  return (await rules.ownerOf?.(number, account))?.isRetired === true ? 'retired' : 'needsVotes'
}

/**
 * Retires or releases an account in `groups`, by default in every closed group in which a member has registered it.
 * `isDone` is false where more votes are needed. Throws `ALLIANCE_REFUSED`.
 */
export async function setRetired(
  registrar: Registrar,
  init: {
    readonly account: string
    readonly isRetired: boolean
    readonly groups?: readonly number[]
  },
): Promise<readonly { readonly group: string; readonly isDone: boolean }[]> {
  const { isRetired, groups } = init
  const [account, rules] = [accountOf(init.account), rulesOf(registrar.host)]
  const chosen = groups?.map((one) => runningGroup(registrar.state, one))
  const done: { readonly group: string; readonly isDone: boolean }[] = []
  const { running, missing } = chosen
    ? { running: chosen, missing: [] }
    : await closedGroups(registrar)
  for (const group of running) {
    const { number, name } = group
    if (!chosen && !(await rules.knows({ group: number, isClosed: true }, account))) continue
    done.push({ group: name, isDone: await (isRetired ? retire : release)(rules, group, account) })
  }
  assertComplete(missing, done)
  if (done.length > 0) return done
  throw new RefusedError(`no member has registered 0x${account} in a closed group`)
}

/** Retires an account or votes for that, and resolves with whether it is now retired. */
async function retire(rules: GroupRules, group: AgreedGroup, account: string): Promise<boolean> {
  if (!(await ownerIn(rules, group, account)).isRetired) await rules.retire?.(group.number, account)
  return (await ownerIn(rules, group, account)).isRetired
}

/** Votes to release an account, and resolves with whether it is now neither owned nor retired. */
async function release(rules: GroupRules, group: AgreedGroup, account: string): Promise<boolean> {
  await ownerIn(rules, group, account)
  await rules.release?.(group.number, account)
  const { owner, isRetired } = await ownerIn(rules, group, account)
  return owner === undefined && !isRetired
}

async function ownerIn(rules: GroupRules, group: AgreedGroup, account: string) {
  const found = await rules.ownerOf?.(group.number, account)
  if (found !== undefined) return found
  throw new RefusedError(`${group.name} is not closed, or lacks the extension ownership`)
}
