/**
 * Connects the relay commands to an organisation's folder: its node, its agent and its backups.
 * @module
 */
import { systemRandom, toHex } from '@bcos-ts/common'
import { keepRelay, managedRelayOf } from '@bcos-ts/provision/internal/autostart'
import { FOLDER_DEFAULT, readSettings } from '@bcos-ts/provision/internal/organisation'
import type { Member } from '@bcos-ts/relay/internal/partners'
import { TokenFolder } from '@bcos-ts/rpc/internal'
import type { Terminal } from '@bcos-ts/shell/internal'
import { keepRelease } from '../../own-program.ts'
import { memberServiceOf } from '../business/member-context.ts'
import { requireOrganisation } from '../organisation-folder.ts'

export const FOLDER_OPTION: readonly [flags: string, description: string, value: string] = [
  '-d, --folder <folder>',
  'folder of the organisation',
  FOLDER_DEFAULT,
]

/**
 * Opens the organisation in the folder `given`. Throws `CLI_USAGE` if the folder holds no organisation, or only an
 * additional node of one.
 */
export function memberIn(given: string): Member {
  const folder = requireOrganisation(given)
  const { nodeUrl, nodeFolder, host } = memberServiceOf(folder)
  const tokens = new TokenFolder(nodeFolder)
  return {
    folder,
    name: readSettings(folder).name,
    nodeUrl,
    register: (account, group) => host.register({ account, group, label: undefined }),
    backUp: () => host.backUp(),
    revoke: (token) => {
      const entry = tokens.find(token)
      if (entry !== undefined) tokens.revoke(entry.name)
    },
    accessToken: ({ purpose, methods, group, rate }, known) => {
      if (known !== undefined && tokens.find(known) !== undefined) return known
      const name = `${purpose}-${toHex(systemRandom.bytes(3))}`
      return tokens.create({ name, methods: methods.split(','), groups: [group], rate })
    },
  }
}

/**
 * Starts the managed relay, which runs whenever the organisation does. `options` override those of its last start. Then
 * backs up the member's folder, which now contains the relay's scripts.
 */
export async function runWithMember(
  terminal: Terminal,
  member: Member,
  options: { readonly metrics?: string } = {},
): Promise<void> {
  keepRelease(member.folder, (text) => terminal.print(text))
  await keepRelay(member.folder, { ...managedRelayOf(member.folder), ...options })
  await member.backUp()
}
