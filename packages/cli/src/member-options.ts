/**
 * Fills in the options of a command, such as the number of a named group, from the folder of an organisation: the one that the command line
 * names, or the one beside which the command runs.
 * @module
 */
import {
  filesOf,
  FOLDER_DEFAULT,
  isOrganisation,
  organisationAtUrl,
  resolveGroup,
} from '@bcos-ts/provision/internal/organisation'
import type { Command } from 'commander'
import { organisationOf } from './organisation-of.ts'

const URL_DEFAULT = 'http://127.0.0.1:8545'

interface Given {
  readonly folder?: string
  readonly url?: string
  readonly rpc?: string
  readonly websocket?: string
  readonly channel?: string | boolean
  readonly group?: unknown
}

/**
 * Replaces a name in `--group` by its number. Sets the option `memberFolder` to the folder of the organisation, and
 * `nodeFolder` to that of its node if the command talks to that node, and so may send its token. Throws `CLI_USAGE`.
 */
export async function completeMemberOptions(command: Command): Promise<void> {
  const { folder, isOwnNode } = placeOf(command)
  if (folder === undefined) return
  command.setOptionValue('memberFolder', folder)
  if (isOwnNode) command.setOptionValue('nodeFolder', filesOf(folder).node)
  const { group } = command.opts<Given>()
  if (typeof group !== 'string' || command.getOptionValueSource('group') === 'default') return
  command.setOptionValueWithSource('group', await resolveGroup(folder, group, '--group'), 'cli')
}

function placeOf(command: Command): { folder: string | undefined; isOwnNode: boolean } {
  const given = command.opts<Given>()
  if (given.folder !== undefined) return { folder: organisationOf(given.folder), isOwnNode: true }
  if (typeof given.channel === 'string' && given.rpc === undefined)
    return { folder: organisationAtUrl(`tls://${given.channel}`, 'channel'), isOwnNode: false }
  const address = given.url ?? given.websocket ?? given.rpc?.split(',')[0]
  if (address !== undefined) return { folder: organisationAtUrl(address), isOwnNode: true }
  return placeWithoutAddress(command)
}

function placeWithoutAddress(command: Command): ReturnType<typeof placeOf> {
  const at = command.registeredArguments.findIndex((one) => one.name() === 'folder')
  const named: unknown = command.processedArgs[at]
  if (typeof named === 'string') return { folder: organisationOf(named), isOwnNode: false }
  if (command.name() === 'console')
    return { folder: organisationAtUrl(URL_DEFAULT), isOwnNode: true }
  // A command with a folder argument uses the current folder by default. Any other command only needs the organisation's names, so it also
  // tries the default folder.
  const nearby = at < 0 ? ['.', FOLDER_DEFAULT] : ['.']
  return { folder: nearby.find((one) => isOrganisation(one)), isOwnNode: false }
}
