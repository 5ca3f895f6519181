/**
 * What people should know before or after a change.
 * @module
 */
import {
  type AllianceControl,
  type GroupView,
  type Holding,
  RefusedError,
  type RunningView,
} from '@bcos-ts/alliance'
import { isBcosError } from '@bcos-ts/common'
import {
  extensionsOf,
  extensionsOfNewGroup,
  isListedExtension,
} from '@bcos-ts/protocol/internal/groups'
import { tableOf, type Terminal } from '@bcos-ts/shell'

export function warnOfFewSealers(
  terminal: Terminal,
  groups: readonly (RunningView & { readonly name: string })[],
): void {
  const names = groups.flatMap(({ name, needsAllSealers }) =>
    needsAllSealers === true ? [name] : [],
  )
  if (names.length === 0) return
  terminal.say(
    `Warning: ${names.join(', ')} cannot lose a sealer. With fewer than four, a group pauses whenever one of them is down or restarts.`,
  )
}

/** Lists the assets that would stay behind. Resolves with whether there are any. */
export async function warnOfAssets(
  terminal: Terminal,
  control: Required<AllianceControl>,
  isConcerned: (holding: Pick<Holding, 'group'> & Partial<Holding>) => boolean = () => true,
): Promise<boolean> {
  const found = await control.holdings().catch((error: unknown) => {
    // The agent is of an earlier release.
    if (!isBcosError(error, 'ALLIANCE_REFUSED')) throw error
  })
  const unknown = found?.unknown.filter((group) => isConcerned({ group })) ?? ['all groups']
  const items = found?.items.filter(isConcerned) ?? []
  if (items.length > 0) {
    terminal.say('Warning: these assets cannot move while their account may not write:')
    const rows = items.map(({ group, account, token, amount }) => [group, account, token, amount])
    terminal.say(tableOf(terminal, ['group', 'account', 'token', 'smallest units'], rows))
  }
  const others =
    unknown.length === 0 ? '' : `, and ${unknown.join(', ')}, where no index has answered`
  terminal.say(`Not checked: hidden assets, claims in contracts${others}.`)
  return items.length > 0
}

/** A proposed group leaves out an extension that the agent of one of its members does not know. */
export function warnOfOmittedExtensions(terminal: Terminal, group: GroupView): void {
  const extensions = extensionsOf(group)
  for (const name of extensionsOfNewGroup(extensions)) {
    if (extensions.has(name) || !isListedExtension(name) || group.status === 'ended') continue
    terminal.say(
      `Warning: the genesis of ${group.name} lacks the extension ${name}, because a member ran an earlier release when it was proposed. Unless the group has voted for it since, update all members and run: bcos-ts extension propose ${name} --folder FOLDER --group ${group.name}`,
    )
  }
}

/** An agent of an earlier release would ignore options for writers, standbys and extensions. Throws `ALLIANCE_REFUSED`. */
export async function assertNewAgent(
  control: AllianceControl,
  { hasPrivateExtensions = false }: { readonly hasPrivateExtensions?: boolean } = {},
): Promise<void> {
  const { revision, ledger } = await control.view()
  if ((hasPrivateExtensions ? revision : ledger?.needsAllSealers) !== undefined) return
  throw new RefusedError('the running agent is of an earlier release; restart node and agent')
}
