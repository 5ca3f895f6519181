/**
 * Votes on extensions in the groups of an alliance, which have names and are closed.
 * @module
 */
import { UsageError } from '@bcos-ts/shell/internal'
import { rootFileOf } from './keys/root-key.ts'
import { resolveGroup } from './known-groups.ts'
import { organisationAt } from './own-accounts.ts'
import { readSettings } from './settings.ts'

interface Options {
  readonly rpc: string
  /** The organisation's folder. By default, the one in the current folder whose node listens at `rpc`. */
  readonly folder?: string
  readonly group?: string
  readonly account?: string | undefined
}

/** The folder of the organisation that the options name. */
export function folderOf({ rpc, folder }: Options): string | undefined {
  return folder ?? (URL.canParse(rpc) ? organisationAt(new URL(rpc).host) : undefined)
}

/** If the options refer to an organisation, points `rpc` at its node, and makes its root key the default `account`. */
export function withOrganisation<T extends Options>(options: T): T {
  const folder = folderOf(options)
  if (folder === undefined) return options
  const settings = readSettings(folder)
  const sender = settings.furtherNodeOf === undefined && {
    account: rootFileOf(folder, settings, 'key'),
  }
  return { ...sender, ...options, rpc: `http://127.0.0.1:${settings.ports.rpc}` }
}

/**
 * Resolves `--group` to a group number, and warns if that is group 1 of an alliance. Throws `CLI_USAGE` and
 * `ALLIANCE_…`.
 */
export async function groupToVoteIn(
  options: Options,
  warn: (text: string) => void,
): Promise<string> {
  const { group = '1' } = options
  const folder = folderOf(options)
  if (group === '1' && folder !== undefined)
    warn(
      'Warning: this is for group 1, which keeps the list of members, and a switch is final. --group names another one.',
    )
  if (!/^\p{L}/u.test(group)) return group
  if (folder === undefined)
    throw new UsageError(
      '--group',
      `"${group}" is not a number; a name needs the --folder of an organisation`,
    )
  return resolveGroup(folder, group, '--group')
}
