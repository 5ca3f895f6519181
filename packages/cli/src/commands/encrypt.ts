import { dirname, join, resolve } from 'node:path'
import { plainDataOf } from '@bcos-ts/chain-data/internal'
import { systemRandom } from '@bcos-ts/common'
import {
  defaultComponents,
  encryptNode,
  groupRegistryOf,
  type NodeFiles,
  readNodeFiles,
  renewCipher,
} from '@bcos-ts/node/internal'
import {
  consoleFoldersOutside,
  encryptMember,
  findPlainFiles,
  writePlainCopy,
} from '@bcos-ts/provision/internal/encrypt'
import { ownKeysOf } from '@bcos-ts/provision/internal/keys'
import {
  filesOf,
  isOrganisation,
  nodeFolderOf,
  readSettings,
} from '@bcos-ts/provision/internal/organisation'
import { type Terminal, UsageError } from '@bcos-ts/shell/internal'
import type { CommandContext } from './context.ts'

interface EncryptOptions {
  readonly keyManager: string
  readonly renew?: boolean
  readonly plainCopy?: string
}

export function addEncrypt({ program, terminal }: CommandContext): void {
  program
    .command('encrypt')
    .argument('<folder>', 'folder of a member, or folder with config.ini')
    .option('--key-manager <host:port>', 'key manager, if config.ini names none', '127.0.0.1:20000')
    .option(
      '--renew',
      'only encrypt the data key again, with the present super key; the node can run',
    )
    .option(
      '--plain-copy <path>',
      'only write a readable copy of the named file or folder of an encrypted member',
    )
    .action(async (folder: string, { keyManager, renew = false, plainCopy }: EncryptOptions) => {
      if (plainCopy !== undefined) {
        if (renew) throw new UsageError('--plain-copy', 'it cannot be combined with --renew')
        for (const file of await writePlainCopy(folder, plainCopy))
          terminal.say(`The copy lacks ${file}, a damaged file that a repair has set aside.`)
        return terminal.print(`${plainCopy} is readable. Protect it, and delete it after use.`)
      }
      if (!renew) return encrypt(terminal, nodeFolderOf(folder), keyManager)
      const configFile = join(nodeFolderOf(folder), 'config.ini')
      await renewCipher(configFile)
      return terminal.print(`${configFile} has a new cipher_data_key. The data key is the same.`)
    })
}

async function encrypt(terminal: Terminal, node: string, keyManager: string): Promise<void> {
  const configFile = join(node, 'config.ini')
  const files = readNodeFiles(configFile)
  const { suites } = await defaultComponents()
  const init = {
    keyManager,
    suite: files.config.chain.isGuomi ? suites.guomi : suites.standard,
    random: systemRandom,
    progress: (path: string, entries: number) => terminal.status(`${path}: ${entries} entries`),
  }
  const folder = dirname(resolve(node))
  const isMember = isOrganisation(folder) && filesOf(folder).node === resolve(node)
  if (isMember) {
    const { encryptJournal } = await import('@bcos-ts/service/internal')
    await encryptMember({
      ...init,
      folder,
      encryptJournal,
      onWarning: (text) => terminal.say(text),
    })
  } else await encryptNode({ ...init, configFile })
  terminal.clearStatus()
  if (isMember) reportMember(terminal, folder)
  else
    terminal.print(
      `The data and the private keys in ${node} are encrypted. The node needs its key manager at every start.`,
    )
  reportPlainData(terminal, files)
}

function reportMember(terminal: Terminal, folder: string): void {
  terminal.print(
    `The data, the private keys and the journal in ${folder} are encrypted. Node, agent and web console need the key manager at every start.`,
  )
  terminal.say(
    `Other programs can no longer read its key files. Give them a copy, such as: bcos-ts encrypt ${join(folder, 'sdk')} --plain-copy NEW`,
  )
  if (readSettings(folder).furtherNodeOf === undefined && ownKeysOf(folder)?.hasBackups() !== true)
    terminal.say(
      'This folder has no backups, so its keys are lost with the super key, or with node0/config.ini. Start them with: bcos-ts alliance backup --backup-to DIR',
    )
  for (const path of [...findPlainFiles(folder).others, ...consoleFoldersOutside(folder)])
    terminal.say(`This command does not encrypt ${path}, which stays readable.`)
}

function reportPlainData(terminal: Terminal, files: NodeFiles): void {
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
}
