import { join } from 'node:path'
import { plainDataOf } from '@bcos-ts/chain-data'
import { systemRandom } from '@bcos-ts/common'
import {
  defaultComponents,
  encryptNode,
  groupRegistryOf,
  readNodeFiles,
  renewCipher,
} from '@bcos-ts/node'
import { isOrganisation, nodeFolderOf } from '@bcos-ts/provision/organisation'
import type { CommandContext } from './context.ts'

interface EncryptOptions {
  readonly keyManager: string
  readonly renew?: boolean
}

export function addEncrypt({ program, terminal }: CommandContext): void {
  program
    .command('encrypt')
    .argument('<folder>', 'folder with config.ini')
    .option('--key-manager <host:port>', 'key manager, if config.ini names none', '127.0.0.1:20000')
    .option(
      '--renew',
      'only encrypt the data key again, with the present super key; the node can run',
    )
    .action(async (folder: string, { keyManager, renew = false }: EncryptOptions) => {
      const configFile = join(nodeFolderOf(folder), 'config.ini')
      if (renew) {
        await renewCipher(configFile)
        terminal.print(`${configFile} has a new cipher_data_key. The data key is the same.`)
        return
      }
      const files = readNodeFiles(configFile)
      const { config } = files
      const { suites } = await defaultComponents()
      await encryptNode({
        configFile,
        keyManager,
        suite: config.chain.isGuomi ? suites.guomi : suites.standard,
        random: systemRandom,
        progress: (path, entries) => terminal.status(`${path}: ${entries} entries`),
      })
      terminal.clearStatus()
      terminal.print(
        `The data and the private keys in ${nodeFolderOf(folder)} are encrypted. The node needs its key manager at every start.`,
      )
      if (isOrganisation(join(nodeFolderOf(folder), '..')))
        terminal.say(
          'The agent needs it too. The keys of the organisation, of its accounts and of its SDK stay unencrypted, as does the journal of payments. Keep the folder of the organisation on an encrypted volume.',
        )
      const registry = groupRegistryOf(files)
      for (const groupId of registry.ids()) {
        const { dataFolder, config: ofGroup } = registry.read(groupId)
        const { names, stopsFormerNode } = plainDataOf(dataFolder)
        if (names.length > 0) {
          terminal.say(
            `group ${groupId}: this command does not encrypt ${names.join(', ')} in ${dataFolder}; plain data there stay readable until you delete them`,
          )
        }
        if (stopsFormerNode)
          terminal.say(`group ${groupId}: the C++ node can no longer start on its plain data`)
        const { archive } = ofGroup.storage
        if (archive === undefined) continue
        terminal.say(
          `group ${groupId}: any blocks that were archived without encryption stay readable in ${archive}`,
        )
      }
    })
}
