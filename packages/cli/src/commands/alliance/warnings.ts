/**
 * What people should know before or after a change.
 * @module
 */
import {
  type AllianceControl,
  type Holding,
  RefusedError,
  type RunningView,
} from '@bcos-ts/alliance'
import { isBcosError } from '@bcos-ts/common'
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

/** An agent of an earlier release would ignore options for writers, standbys and extensions. Throws `ALLIANCE_REFUSED`. */
export async function assertNewAgent(
  control: AllianceControl,
  { hasPrivateExtensions = false }: { readonly hasPrivateExtensions?: boolean } = {},
): Promise<void> {
  const { revision, ledger } = await control.view()
  if ((hasPrivateExtensions ? revision : ledger?.needsAllSealers) !== undefined) return
  throw new RefusedError('the running agent is of an earlier release; restart node and agent')
}
