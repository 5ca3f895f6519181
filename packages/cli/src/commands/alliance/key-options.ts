import { unlockMember } from '@bcos-ts/shell/internal/secrets'
import { type AllianceParts, FOLDER_OPTION, type FolderFlag } from './member-commands.ts'

export const ORGANISATION_KEY_OPTION = [
  '--organisation-key <pkcs11:…>',
  'root key in a PKCS#11 token (default: a new file)',
] as const
export const KEY_MANAGER_OPTION = [
  '--key-manager <host:port>',
  'encrypt the new folder with this key manager, before any key is written',
] as const
export const PLAIN_KEYS_OPTION = [
  '--plain-keys',
  'accept unencrypted keys, although the member has been encrypted',
] as const
export const NODE_KEY_OPTION = [
  '--node-key <pkcs11:…>',
  'key of the node in a PKCS#11 token (default: a new file)',
] as const

export function addNextKey({ alliance, terminal }: AllianceParts): void {
  alliance
    .command('next-key')
    .description(
      'name the key in a PKCS#11 token that the node takes when its present one is revoked',
    )
    .requiredOption(NODE_KEY_OPTION[0], 'its address, or "file" for a new key in a file')
    .option(...FOLDER_OPTION)
    .action(async ({ folder, nodeKey }: FolderFlag & { readonly nodeKey: string }) => {
      const { nameNextKey } = await import('@bcos-ts/provision/internal')
      await unlockMember(folder)
      terminal.print(
        `After "alliance revoke", the node id will be ${nameNextKey(folder, nodeKey)}.`,
      )
    })
}
