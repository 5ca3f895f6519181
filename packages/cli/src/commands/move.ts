import { existsSync, readFileSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import {
  changeEngine,
  databaseOf,
  isEmbedded,
  moveGroup,
  withStorage,
} from '@bcos-ts/chain-data/internal'
import { editTextFile, textToUtf8, utf8ToText } from '@bcos-ts/common'
import { textOfSettings } from '@bcos-ts/common/internal'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { nodeIdOfPem } from '@bcos-ts/doctor/internal'
import { archivePlaceOf, storageAfterMove } from '@bcos-ts/node/internal'
import { hasTwin } from '@bcos-ts/provision/internal/twin'
import { UsageError, wholeNumber } from '@bcos-ts/shell/internal'
import { Option } from 'commander'
import { assertNotServed, openNode } from '../node-data/node-folder.ts'
import type { CommandContext } from './context.ts'

interface MoveOptions extends Readonly<Record<string, string | undefined>> {
  readonly to: string
  readonly group: string
}

/** The options for the new storage. Each sets the key of `[storage]` that has its name. */
const KEY_OPTIONS: Readonly<Record<string, string>> = {
  '--engine <name>': 'embedded: leveldb, or rocksdb for large states',
  '--db-ip <address>': 'address of the server',
  '--db-port <port>': 'its port',
  '--db-name <name>': 'a new database for this group of this node',
  '--db-username <name>': 'user of the server',
  '--db-passwd-file <file>': 'file with the password',
  '--db-passwd-env <name>': 'environment variable with the password',
  '--db-auth-source <name>': 'MongoDB: the database that has the user',
  '--db-tls <boolean>':
    'for another host; true: encrypt and verify the connection, false: send all unencrypted',
  '--db-ca <file>': 'authority of the certificate of the server',
  '--db-cert <file>': 'client certificate',
  '--db-key <file>': 'its private key',
}

export function addMove({ program, terminal }: CommandContext): void {
  const keyOptions = Object.entries(KEY_OPTIONS).map(([flags, text]) => new Option(flags, text))
  const command = program
    .command('move')
    .argument('<folder>', 'folder of the node')
    .requiredOption('-t, --to <type>', 'embedded, mysql, postgres or mongodb')
    .option('-g, --group <id>', 'number, or name in an alliance', '1')
  for (const option of keyOptions) command.addOption(option)
  command.action(async (folder: string, options: MoveOptions) => {
    const choice = { type: options.to.toLowerCase(), keys: keysOf(keyOptions, options) }
    const node = await openNode(folder)
    const groupId = wholeNumber('--group', options.group)
    const group = node.group(groupId, 'move')
    const { settingsFile: file, storage, config, dataFolder } = group
    const read = (): Uint8Array => (existsSync(file) ? readFileSync(file) : new Uint8Array())
    const edit = (text: string): string =>
      textToUtf8(withStorage(utf8ToText(text), config.storage.database?.system, choice))
    const changed = (): Uint8Array => editTextFile(read(), edit)
    const to = storageAfterMove(node, groupId, textOfSettings(changed()))
    const progress = (step: string, count: number): void =>
      terminal.status(`group ${groupId}: ${count} keys ${step}`)
    const onCopied = (): void => {
      const mode = statSync(file, { throwIfNoEntry: false })?.mode
      replaceFile(`${file}.former`, read(), mode)
      replaceFile(file, changed(), mode)
    }
    const [source, target] = [storage, to].map(({ remote }) => remote ?? databaseOf(dataFolder))
    if (source === target && options['engine'] !== undefined) {
      if (!isEmbedded(to.name)) throw new UsageError('--engine', 'this node has an own storage')
      const keys = await changeEngine({ dataFolder, to, progress })
      if (config.storage.engine !== to.name) onCopied()
      terminal.clearStatus()
      const copy = `: ${keys} keys are equal; delete ${source}.former when the node runs well`
      return terminal.print(`group ${groupId}: uses ${to.name}${keys === 0 ? '' : copy}`)
    }
    if (source === target) return terminal.print(`group ${groupId}: already in ${target}`)
    if (to.remote === undefined && hasTwin(node.files.folder))
      throw new UsageError(
        '--to',
        'twins share a database server; first delete the other site, and then conf/twin.json',
      )
    await assertNotServed(node, group)
    const isReplacing = to.remote === undefined && existsSync(databaseOf(dataFolder))
    const { height, keys } = await moveGroup({
      ...group,
      to,
      self: nodeIdOfPem(node.files.node.certificate) ?? '',
      archive: archivePlaceOf(group),
      progress,
      onCopied,
    })
    terminal.clearStatus()
    const removal =
      storage.remote === undefined ? 'delete that folder' : 'drop that database on its server'
    const lines = [
      `moved to ${target}: blocks up to ${height} are valid, and ${keys} keys are equal`,
      `${file} names the new storage; the former settings are in ${file}.former`,
      ...(isReplacing ? [`an older embedded database is now ${target}.former`] : []),
      `the former data are still in ${source}; ${removal} when the node runs well`,
    ]
    for (const line of lines) terminal.print(`group ${groupId}: ${line}`)
  })
}

/** The keys of `[storage]` that the options set. Throws `CLI_USAGE`. */
function keysOf(keyOptions: readonly Option[], given: MoveOptions): Record<string, string> {
  if (!/^\w+$/.test(given.to))
    throw new UsageError('--to', 'name a type of storage, not an address')
  const keys: Record<string, string> = {}
  for (const option of keyOptions) {
    const value = given[option.attributeName()]
    if (value === undefined) continue
    const flag = `--${option.name()}`
    if (given.to.toLowerCase() === 'embedded' && flag !== '--engine')
      throw new UsageError(flag, 'the embedded database has no server')
    if (/\p{Cc}/u.test(value)) throw new UsageError(flag, 'it contains a control character')
    keys[option.name().replaceAll('-', '_')] = option.flags.endsWith('<file>')
      ? resolve(value)
      : value
  }
  return keys
}
