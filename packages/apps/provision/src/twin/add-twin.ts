/**
 * Creates a twin, a copy of a member's node for a second site, by copying the organisation's folder.
 * @module
 */
import { cpSync, existsSync, readFileSync, rmSync, statSync } from 'node:fs'
import { isAbsolute, relative, resolve, sep } from 'node:path'
import { startScript } from '@bcos-ts/chain-builder/internal'
import { editTextFile, systemRandom, toHex } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { readNodeFolder } from '@bcos-ts/node/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { MEMBER_FOLDER, memberPath, UsageError, writeNew } from '@bcos-ts/shell/internal'
import {
  hasTwin,
  saveTwinAddress,
  type TwinFile,
  twinFileOf,
  twinSecretOf,
} from '../alliance/agent/twin-files.ts'
import type { OrganisationParts } from '../alliance/create/create-organisation.ts'
import {
  type AddedNode,
  type FurtherNodeRequest,
  planSite,
} from '../alliance/create/further-node.ts'
import { runScript } from '../alliance/keys/next-node.ts'
import { type AllianceSettings, filesOf, readSettings } from '../alliance/settings.ts'

/**
 * Matches the files that are not copied to the twin: logs, tokens, process state, and the web console, because a second
 * one would send every webhook twice.
 */
const LOCAL =
  /^web$|^node0\/(?:log|config\.ini\..*|[^/]*\.token)$|^(?:node0|agent)\/(?:nohup\.out|control\.json|\w+\.(?:pid|status|waiting))$/

/**
 * Creates the twin's folder, and starts it if it is on this machine. The first node is restarted when it first gets a
 * twin. `outside` in the result lists the files that the settings name outside `conf`, which the twin needs too. Throws
 * `CLI_…` and `ALLIANCE_…`.
 */
export async function addTwin(
  request: FurtherNodeRequest,
  { onProgress }: Pick<OrganisationParts, 'onProgress'>,
): Promise<AddedNode & { readonly outside: readonly string[] }> {
  if (request.isStandby === true || request.nodeKey !== undefined)
    throw new UsageError(
      '--twin',
      'it has the key of the first node, so it takes neither --standby nor --node-key',
    )
  const { folder } = request
  const { output, own, firstHost, isHere, place } = await planSite(request)
  if (isInside(folder, output))
    throw new UsageError('--output', `choose a folder outside ${folder}`)
  const first = filesOf(folder)
  const { groups, outside } = databasesOf(folder)
  const data = resolve(first.node, readNodeFolder(first.config).config.group.dataPath)
  if (isHere && !isInside(folder, data))
    throw new UsageError('--host', `both twins would use ${data}; name another machine`)
  const needsRestart = !hasTwin(first.node)
  if (!existsSync(twinSecretOf(folder)))
    await writeNew(
      twinSecretOf(folder),
      `${toHex(systemRandom.bytes(32))}\n`,
      MEMBER_FOLDER.twinSecret.mode,
    )
  replaceFile(twinFileOf(first.node), `${JSON.stringify({ groups } satisfies TwinFile)}\n`)
  if (needsRestart) {
    saveTwinAddress(folder, { host: firstHost })
    onProgress('restarting the first node and its agent')
    await runScript(first.stopAll)
    startScript(first.startAll)
  }
  try {
    cpSync(folder, output, {
      recursive: true,
      verbatimSymlinks: true,
      filter: (path) =>
        resolve(path) !== data && !LOCAL.test(relative(folder, path).replaceAll(sep, '/')),
    })
    saveTwinAddress(output, place)
    listenAt(filesOf(output).config, place, firstHost)
  } catch (error) {
    rmSync(output, { recursive: true, force: true })
    throw error
  }
  const isStarted = isHere && request.start
  if (isStarted) {
    onProgress('starting the twin and its agent')
    startScript(filesOf(output).startAll)
  }
  return { folder: output, nodeId: own.nodeId, settings: readSettings(output), isStarted, outside }
}

function isInside(folder: string, path: string): boolean {
  const rest = relative(folder, path)
  return !rest.startsWith('..') && !isAbsolute(rest)
}

function databasesOf(folder: string): TwinFile & { readonly outside: readonly string[] } {
  const { registry } = readNodeFolder(filesOf(folder).config)
  const groups = registry.ids()
  const files = groups.flatMap((id) => {
    const { database, archive } = registry.read(id).config.storage
    if (database === undefined) {
      throw new UsageError(
        '--twin',
        `twins share their databases, and group ${id} is inside the node; stop it, and run "bcos-ts move ${folder} --group ${id} --to …"`,
      )
    }
    const { caFile, certFile, keyFile } = database.tls || {}
    return [database.passwordFile, caFile, certFile, keyFile, archive].flatMap((file) => file ?? [])
  })
  return {
    groups,
    outside: [...new Set(files)].filter((file) => !isInside(memberPath(folder, 'conf'), file)),
  }
}

function listenAt(
  file: string,
  { host, ports }: Pick<AllianceSettings, 'host' | 'ports'>,
  firstHost: string,
): void {
  const { p2p, rpc } = readNodeFolder(file).config
  const any = host.includes(':') ? '::' : '0.0.0.0'
  const moved = (ip: string): string => (ip === firstHost && ip !== host ? any : ip)
  const edit = (text: string): string =>
    withKeys(
      withKeys(text, 'p2p', {
        listen_ip: host.startsWith('127.') ? host : moved(p2p.listen.host),
        listen_port: String(ports.p2p),
      }),
      'rpc',
      {
        channel_listen_ip: host.startsWith('127.') ? host : moved(rpc.channel.host),
        channel_listen_port: String(ports.channel),
        jsonrpc_listen_port: String(ports.rpc),
      },
    )
  const [content, { mode }] = [editTextFile(readFileSync(file), edit), statSync(file)]
  // The copy can be a symbolic link to the file of the first node.
  rmSync(file)
  replaceFile(file, content, mode)
}
