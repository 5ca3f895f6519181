import { existsSync, realpathSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { plainDataOf } from '@bcos-ts/chain-data/internal'
import { systemRandom } from '@bcos-ts/common'
import {
  defaultComponents,
  encryptNode,
  groupRegistryOf,
  type NodeFiles,
  ownTlsKey,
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
import { memberKeyId } from '@bcos-ts/shell/internal/secrets'
import type { CommandContext } from './context.ts'

interface EncryptOptions {
  readonly keyManager: string
  readonly renew?: boolean
  readonly plainCopy?: string
  readonly leavePlainCopies?: boolean
  readonly withoutBackups?: boolean
  readonly forCppNode?: boolean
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
    .option(
      '--leave-plain-copies',
      'encrypt although data or keys stay readable, such as former databases or an archive',
    )
    .option('--without-backups', 'encrypt a member that loses all its keys with the super key')
    .option('--for-cpp-node', 'leave plain the two TLS keys that a C++ node cannot decrypt')
    .action(async (folder: string, options: EncryptOptions) => {
      const { renew = false, plainCopy } = options
      if (plainCopy !== undefined) {
        if (renew) throw new UsageError('--plain-copy', 'it cannot be combined with --renew')
        for (const file of await writePlainCopy(folder, plainCopy))
          terminal.say(`The copy lacks ${file}, a damaged file that a repair has set aside.`)
        return terminal.print(`${plainCopy} is readable. Protect it, and delete it after use.`)
      }
      if (!renew) return encrypt(terminal, nodeFolderOf(folder), options)
      const configFile = join(nodeFolderOf(folder), 'config.ini')
      await renewCipher(configFile)
      return terminal.print(`${configFile} has a new cipher_data_key. The data key is the same.`)
    })
}

async function encrypt(terminal: Terminal, node: string, options: EncryptOptions): Promise<void> {
  const configFile = join(node, 'config.ini')
  const files = readNodeFiles(configFile)
  const folder = dirname(resolve(node))
  const member =
    isOrganisation(folder) && filesOf(folder).node === resolve(node) ? folder : undefined
  const { suites } = await defaultComponents()
  const init = {
    keyManager: options.keyManager,
    suite: files.config.chain.isGuomi ? suites.guomi : suites.standard,
    random: systemRandom,
    isForCppNode: options.forCppNode,
    beforeChanges: () => assertChosen(files, member, options),
    progress: (path: string, entries: number) => terminal.status(`${path}: ${entries} entries`),
  }
  if (member === undefined) await encryptNode({ ...init, configFile })
  else {
    const { encryptJournal } = await import('@bcos-ts/service/internal')
    await encryptMember({
      ...init,
      folder,
      encryptJournal,
      onWarning: (text) => terminal.say(text),
    })
  }
  terminal.clearStatus()
  if (member === undefined)
    terminal.print(
      `The data and the private keys in ${node} are encrypted. The node needs its key manager at every start.`,
    )
  else {
    terminal.print(
      `The data, the private keys and the journal in ${folder} are encrypted. Node, agent and web console need the key manager at every start.`,
    )
    terminal.say(
      `Other programs can no longer read its key files. Give them a copy, such as: bcos-ts encrypt ${join(folder, 'sdk')} --plain-copy NEW`,
    )
  }
  for (const path of [...plainCopiesOf(files), ...plainOutside(files, member)])
    terminal.say(`This command does not encrypt ${path}.`)
}

/**
 * Refuses an encryption that risks a loss or a leak, unless an option accepts that risk. Missing backups and plain copies are checked only
 * for the first encryption, because later copies of an encrypted database are encrypted too.
 */
function assertChosen(files: NodeFiles, member: string | undefined, options: EncryptOptions): void {
  if (member !== undefined && options.forCppNode === true)
    throw new UsageError(
      '--for-cpp-node',
      'the agent of an encrypted member encrypts every new key; use an encrypted volume instead',
    )
  const first = member !== undefined && memberKeyId(member) === undefined ? member : undefined
  if (first !== undefined && options.withoutBackups !== true && lacksBackups(first))
    throw new UsageError(
      first,
      'it has no backups, so all its keys would be lost with the super key, or with node0/config.ini. Start them with "bcos-ts alliance backup --backup-to DIR", or add --without-backups',
    )
  const left = [
    ...(files.config.encryption === undefined ? plainCopiesOf(files) : []),
    ...plainOutside(files, first),
  ]
  if (left.length > 0 && options.leavePlainCopies !== true)
    throw new UsageError(
      files.folder,
      `these would stay readable: ${left.join(', ')}. Move them off this disk, move accounts into the member's folder "accounts", and delete what you no longer need. To keep them as they are, add --leave-plain-copies`,
    )
}

/** Whether a member's keys have no backups. An additional node needs none: it has no keys that its member could not replace. */
const lacksBackups = (member: string): boolean =>
  readSettings(member).furtherNodeOf === undefined && ownKeysOf(member)?.hasBackups() !== true

/** The files and folders with secrets of a member that stay unencrypted, because other programs may read them. */
function plainOutside(files: NodeFiles, member: string | undefined): readonly string[] {
  if (member === undefined) return []
  const others = findPlainFiles(member).others.filter(
    (file) => realpathSync(file) !== ownTlsKey(files),
  )
  return [...others, ...consoleFoldersOutside(member)]
}

/** The unencrypted data that the groups still keep beside their databases, from before the encryption. */
function plainCopiesOf(files: NodeFiles): readonly string[] {
  const registry = groupRegistryOf(files)
  return registry.ids().flatMap((groupId) => {
    const { dataFolder, config } = registry.read(groupId)
    if (!existsSync(dataFolder)) return []
    const { archive, allowsPlainLog = false } = config.storage
    const { names, stopsFormerNode } = plainDataOf(dataFolder)
    const remark = (name: string): string =>
      stopsFormerNode && name.startsWith('block/')
        ? ' (on which an encrypted C++ node cannot start)'
        : ''
    return names
      .filter((name) => !allowsPlainLog || name !== 'BinaryLogs')
      .map((name) => join(dataFolder, name) + remark(name))
      .concat(
        archive === undefined ? [] : `the blocks that were archived unencrypted in ${archive}`,
      )
  })
}
