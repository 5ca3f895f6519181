/**
 * What people should know before or after a change.
 * @module
 */
import {
  type AccountView,
  type AllianceControl,
  type GroupView,
  type Holding,
  type Replacement,
  type RunningView,
} from '@bcos-ts/alliance/internal'
import type { AccountRight } from '@bcos-ts/protocol/internal'
import {
  extensionsOf,
  extensionsOfNewGroup,
  isListedExtension,
} from '@bcos-ts/protocol/internal/groups'
import { isTty, tableOf, type Terminal, UsageError, visible } from '@bcos-ts/shell/internal'

export const RIGHTS: Readonly<Record<AccountRight, string>> = {
  write: 'may write',
  vote: 'may write and vote',
  none: 'is not registered any more',
}

export function warnOfFewSealers(
  terminal: Terminal,
  groups: readonly (RunningView & { readonly name: string })[],
): void {
  const names = groups.flatMap(({ name, needsAllSealers }) =>
    needsAllSealers === true ? [name] : [],
  )
  if (names.length === 0) return
  terminal.say(
    `Warning: ${names.join(', ')} cannot lose a sealer. With fewer than four, a group pauses whenever one of them is down or restarts. A regulator or a neutral member can be the fourth: bcos-ts group promote NAME GROUP --witness`,
  )
}

/** Warns of each group whose only sealer gets another key or node. */
export function warnOfOnlySealer(
  terminal: Terminal,
  groups: readonly GroupView[],
  isReplaced: (sealer: NonNullable<GroupView['chain']>['nodes'][number]) => boolean,
): void {
  for (const { name, chain } of groups) {
    const [only, other] = chain?.nodes.filter(({ role }) => role === 'sealer') ?? []
    if (only === undefined || other !== undefined || !isReplaced(only)) continue
    terminal.say(
      `Warning: this replaces the only sealer of ${name}. If that group has channels to other chains, they stop; see: bcos-ts explain RELAY_CLIENT_STOPPED`,
    )
  }
}

/** Warns of accounts that this organisation does not own. The assets of an account that has no owner are lost with its key. */
export function warnOfUnowned(terminal: Terminal, accounts: readonly AccountView[]): void {
  for (const { group, account } of accounts.filter(({ owner }) => owner === 'other'))
    terminal.say(
      `${group}: another member owns 0x${account}, and can retire it and take its assets.`,
    )
  const unowned = accounts.filter(({ owner }) => owner === 'none')
  if (unowned.length === 0) return
  const count = new Set(unowned.map(({ account }) => account)).size
  terminal.say(
    `This organisation does not own ${count === 1 ? `0x${unowned[0]?.account}` : `${count} of these accounts`} yet, so it could not recover the assets after a loss of the key. An account accepts it as owner with its first transaction in "bcos-ts console", or with acceptOwner of the SDK.`,
  )
}

/** Says what has become of a replaced account, and what is left to do. */
export function sayOfOldAccount(terminal: Terminal, replacement: Replacement, old: string): void {
  const { group } = replacement
  const texts = {
    succeeded: `${old} is retired.`,
    retired: `${old} is retired. It never accepted an owner, so the new account cannot move its assets.`,
    needsVotes: `Warning: ${old} never accepted an owner, so any member can register it again until more than half of the sealers have run: bcos-ts account retire ${old}`,
  }
  if (replacement.old !== undefined) terminal.say(`${group}: ${texts[replacement.old]}`)
}

interface AssetsInit {
  readonly isConcerned?: (holding: Pick<Holding, 'group'> & Partial<Holding>) => boolean
}

/** Lists the assets that would stay behind. Resolves with whether there are any. */
export async function warnOfAssets(
  terminal: Terminal,
  control: AllianceControl,
  { isConcerned = () => true }: AssetsInit = {},
): Promise<boolean> {
  const found = await control.holdings()
  const unknown = found.unknown.filter((group) => isConcerned({ group }))
  const items = found.items.filter(isConcerned)
  if (items.length > 0) {
    terminal.say('Warning: these assets cannot move while their account may not write:')
    const rows = items.map(({ group, account, token, amount }) => [group, account, token, amount])
    terminal.say(tableOf(terminal, ['group', 'account', 'token', 'smallest units'], rows))
  }
  const hasHidden = warnOfHiddenAssets(terminal, found.hidden.filter(isConcerned))
  terminal.say(uncheckedText(unknown))
  return items.length > 0 || hasHidden
}

/** Throws `CLI_USAGE` without a terminal, so that a script does not leave assets behind unasked. */
export function assertCanAsk(terminal: Terminal): void {
  if (isTty(terminal.input)) return
  throw new UsageError('leave', 'these assets would stay behind; move them first, or add --yes')
}

function uncheckedText(groups: readonly string[]): string {
  const others =
    groups.length === 0 ? '' : `, and ${groups.join(', ')}, where no index has answered`
  return `Not checked: claims in contracts${others}.`
}

function warnOfHiddenAssets(
  terminal: Terminal,
  hidden: readonly Omit<Holding, 'amount'>[],
): boolean {
  if (hidden.length === 0) return false
  terminal.say(
    'Warning: hidden money in these assets cannot move while its account may not write. Check it with getHiddenBalance:',
  )
  const rows = hidden.map(({ group, account, token }) => [group, account, visible(token)])
  terminal.say(tableOf(terminal, ['group', 'account', 'hidden asset'], rows))
  return true
}

/** Warns if a proposed group leaves out an extension, because the agent of one of its members does not know it. */
export function warnOfOmittedExtensions(terminal: Terminal, group: GroupView): void {
  const closed = group.protection === 'closed' ? {} : undefined
  const extensions = extensionsOf({ ...group, closed })
  for (const name of extensionsOfNewGroup(extensions)) {
    if (extensions.has(name) || !isListedExtension(name) || group.status === 'ended') continue
    terminal.say(
      `Warning: the genesis of ${group.name} lacks the extension ${name}, because a member ran an earlier release when it was proposed. Unless the group has voted for it since, update all members and run: bcos-ts extension propose ${name} --folder FOLDER --group ${group.name}`,
    )
  }
}

/** Says what a new group lacks for business. */
export function warnOfMissingTerms(terminal: Terminal, group: GroupView): void {
  const { name, status, documentDays, regulators = [], isAudited = false } = group
  if (group.protection !== 'closed' || status === 'ended') return
  if (documentDays === undefined) {
    const extensions = extensionsOf(group)
    const lacks = [
      extensions.has('table_owners') || extensions.has('safe_rules')
        ? []
        : 'every member can write every table',
      extensions.has('documents') ? 'a sender can erase its documents' : 'it has no documents',
      extensions.has('hidden_transfers')
        ? 'a hidden asset needs no auditor'
        : 'it has no hidden payments',
    ]
    terminal.say(
      `In ${name}, ${lacks.flat().join(', ')}. "group create --business" makes a group without these gaps.`,
    )
  } else if (regulators.length === 0) {
    terminal.say(
      `Warning: ${name} has no regulator, so nobody audits its hidden assets. Name one with --regulator.`,
    )
  } else if (status === 'running' && !isAudited) {
    terminal.say(
      `Warning: ${regulators.join(', ')} has named no viewing key, so the assets of ${name} need no auditor yet. Propose its key in the console with: requireHiddenAuditor KEY`,
    )
  }
}
