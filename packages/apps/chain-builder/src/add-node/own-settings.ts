/**
 * Derives a new node's settings from those of an existing node, the "model". Everything that two nodes must not share
 * is changed: ports, folders, databases, archives and data keys.
 * @module
 */
import { existsSync } from 'node:fs'
import { isIP, isIPv6 } from 'node:net'
import { isAbsolute, join, relative, resolve, sep } from 'node:path'
import { configuredPath } from '@bcos-ts/chain-data/internal'
import { parseIni, withKeys } from '@bcos-ts/protocol/internal/ini'
import { readBytes, readText } from '@bcos-ts/shell'
import type { Ports } from '../build-chain/host-list.ts'
import { databaseName } from '../build-chain/node-files.ts'
import { endpointText } from '../build-chain/node-ini.ts'
import { dataFile, type PlannedFile, secretFile } from '../build-chain/planned-file.ts'
import { isLoopback, namesIn, type Neighbour } from './neighbours.ts'

/** A new node that is being planned, with the messages collected for its operator. */
export interface Draft {
  readonly model: Neighbour
  readonly host: string
  readonly name: string
  readonly folder: string
  readonly nodeId: string
  readonly ports: Ports
  /** Sentences for the operator on how the new node differs from the model. */
  readonly notes: string[]
  /** What the operator must do before the node's first start. */
  readonly steps: string[]
}

type Values = Readonly<Record<string, string>>

/**
 * Sets keys in one section of an INI text. Existing keys are changed in place, so they stay below their comments.
 * Missing keys are added.
 */
export function setKeys(text: string, section: string, values: Values): string {
  const missing = new Map(Object.entries(values))
  let current = ''
  const lines = text.split('\n').map((line) => {
    current = /^\s*\[(.*)\]/.exec(line)?.[1]?.trim() ?? current
    const [, start = '', key = ''] = /^(\s*([\w.]+)\s*=)/.exec(line) ?? []
    const value = current === section ? missing.get(key) : undefined
    if (value === undefined) return line
    missing.delete(key)
    return `${start}${value}${line.endsWith('\r') ? '\r' : ''}`
  })
  const changed = lines.join('\n')
  return missing.size === 0 ? changed : withKeys(changed, section, Object.fromEntries(missing))
}

/** Returns the new node's `config.ini`: the model's, with its own ports and folders, and with `all` nodes as peers. */
export function ownConfig(draft: Draft, all: readonly Neighbour[]): string {
  const { model, host, ports, steps } = draft
  const { config, text } = model
  const prefix = config.chain.isGuomi ? 'gm' : ''
  const listen = (address: string): string => listenAddress(address, draft)
  const { http, channel } = config.rpc
  if (config.allowed.length > 0) {
    steps.push(
      'add its node id to [certificate_whitelist] of the other nodes, and run scripts/reload_whitelist.sh there',
    )
  }
  const { tls, access } = config.rpc
  const missing = [tls?.certificate, tls?.key, access?.jwt?.keys].filter(
    (path) =>
      path !== undefined && !path.includes('://') && !(isAbsolute(path) && host === model.host),
  )
  if (missing.length > 0) steps.push(`give it the files that [rpc] names: ${missing.join(', ')}`)
  const sections: Readonly<Record<string, Values>> = {
    rpc: {
      channel_listen_ip: isLoopback(channel.host) ? channel.host : listen(channel.host),
      channel_listen_port: String(ports.channel),
      jsonrpc_listen_ip: isLoopback(http.host) ? http.host : listen(http.host),
      jsonrpc_listen_port: String(ports.rpc),
    },
    p2p: { listen_ip: listen(config.p2p.listen.host), listen_port: String(ports.p2p) },
    group: {
      group_data_path: ownFolder(draft, config.group.dataPath, 'data/'),
      group_config_path: 'conf/',
    },
    log: { log_path: ownFolder(draft, config.log.path, './log') },
    network_security: {
      data_path: 'conf/',
      key: `${prefix}node.key`,
      cert: `${prefix}node.crt`,
      ca_cert: `${prefix}ca.crt`,
      ...(/^\s*en_(?:key|cert)\s*=/m.test(text) && {
        en_key: 'gmennode.key',
        en_cert: 'gmennode.crt',
      }),
    },
    ...(config.parts !== undefined && { parts: { module: ownModule(draft, config.parts) } }),
  }
  const peers = [...all, { host, ports }].map((one) => endpointText(one.host, one.ports.p2p))
  return Object.entries(sections).reduce(
    (changed, [section, values]) => setKeys(changed, section, values),
    withPeers(model, peers),
  )
}

/** Adapts the model's listen address to the new node's host, which may not have that address. */
function listenAddress(address: string, { model, host }: Draft): string {
  if (host === model.host) return address
  if (address === '0.0.0.0' || address === '::') return isIPv6(host) ? '::' : address
  return isIP(host) === 0 ? '0.0.0.0' : host
}

function withPeers({ text, config }: Neighbour, peers: readonly string[]): string {
  const known = new Set(config.p2p.peers.map(({ host, port }) => endpointText(host, port)))
  const numbers = Array.from(text.matchAll(/^\s*node\.(\d+)/gm), ([, digits]) => Number(digits))
  const first = 1 + Math.max(-1, ...numbers)
  const added = peers
    .filter((peer) => !known.has(peer))
    .map((peer, index) => [`node.${first + index}`, peer] as const)
  const lines = text.split('\n')
  const last = lines.findLastIndex((line) => /^\s*node\.\d+\s*=/.test(line))
  if (last < 0) return withKeys(text, 'p2p', Object.fromEntries(added))
  const end = text.includes('\r\n') ? '\r' : ''
  const inserted = added.map(([key, peer]) => `    ${key}=${peer}${end}`)
  return lines.toSpliced(last + 1, 0, ...inserted).join('\n')
}

/**
 * Whether `path` is relative and stays inside the node's folder. Such a path can be copied to another node unchanged.
 */
function isWithin({ folder }: Neighbour, path: string, base = folder): boolean {
  const [first] = relative(folder, resolve(base, path)).split(sep)
  return !isAbsolute(path) && first !== '..'
}

/**
 * Adapts one of the model's folders for the new node. A path inside the model's folder stays, and `/disk/node0/data`
 * becomes `/disk/node1/data`. Any other path is replaced by `fallback`.
 */
function ownFolder(draft: Draft, path: string, fallback: string): string {
  const { model, name, folder, notes } = draft
  if (isWithin(model, path)) return path
  const parts = path.split('/')
  const at = parts.lastIndexOf(model.name)
  const beside = at < 0 ? undefined : parts.with(at, name).join('/')
  const isUsable =
    beside !== undefined && draft.host === model.host && !existsSync(resolve(folder, beside))
  const own = isUsable ? beside : fallback
  notes.push(`It uses the folder ${own} where ${model.name} uses ${path}.`)
  return own
}

/**
 * Returns the path by which the new node finds the model's module of parts. The module is not copied, because it may
 * import files beside it.
 */
function ownModule({ model, host, notes, steps }: Draft, path: string): string {
  if (host !== model.host) steps.push(`put the module of parts at ${path}`)
  if (host !== model.host || !isWithin(model, path)) return path
  notes.push(`It uses the module of parts in the folder of ${model.name}.`)
  return join('..', model.name, path)
}

/**
 * Plans the new node's genesis and settings files for every group of the model. Paths are relative to the new node's
 * folder.
 */
export async function ownGroups(draft: Draft): Promise<readonly PlannedFile[]> {
  const conf = resolve(draft.model.folder, draft.model.config.group.configPath)
  const files = new Map<string, PlannedFile>()
  for (const name of await namesIn(conf)) {
    const [, id, kind] = /^group\.(\d+)\.(genesis|ini)$/.exec(name) ?? []
    if (id === undefined) continue
    const own =
      kind === 'ini'
        ? await ownGroupSettings(draft, conf, Number(id))
        : [dataFile(`conf/${name}`, await readBytes(join(conf, name)))]
    for (const file of own) files.set(file.path, file)
  }
  return [...files.values()]
}

const SERVERS: ReadonlySet<string> = new Set(['mysql', 'postgres', 'mongodb'])
const FILE_KEYS = ['db_passwd_file', 'db_ca', 'db_cert', 'db_key']

async function ownGroupSettings(
  draft: Draft,
  conf: string,
  groupId: number,
): Promise<readonly PlannedFile[]> {
  const name = `group.${groupId}.ini`
  const text = await readText(join(conf, name))
  const ini = parseIni(text, join(conf, name))
  const value = (key: string): string => ini.text(`storage.${key}`, '')
  const type = value('type').toLowerCase()
  const values: Record<string, string> = {}
  const files: PlannedFile[] = []
  // Turn archiving off for the new node. It must not share the model's archive, so it keeps all blocks itself.
  if (value('archive') !== '') {
    Object.assign(values, { archive: '', keep_blocks: 'all' })
    draft.notes.push(
      `Group ${groupId} has no archive, and keeps all blocks in its database. To change that, set storage.archive and storage.keep_blocks in conf/${name}.`,
    )
  }
  if (SERVERS.has(type) || value('db_name') !== '') {
    values['db_name'] = databaseName(draft.nodeId, groupId)
  }
  if (SERVERS.has(type)) {
    draft.notes.push(
      `Group ${groupId} gets its own database ${values['db_name']} at ${value('db_ip') || '127.0.0.1'}. Its user must be allowed to create it, or to use it.`,
    )
    if (type !== 'mongodb' && value('db_username') === '') {
      draft.steps.push(`set db_username and db_passwd in conf/${name}`)
    }
  }
  for (const key of SERVERS.has(type) ? FILE_KEYS : []) {
    const path = configuredPath(ini, ini.entry(`storage.${key}`))
    if (path === undefined) continue
    const source = resolve(conf, path)
    if (isWithin(draft.model, path, conf) && existsSync(source)) {
      values[key] = `group${groupId}.${key}`
      files.push(secretFile(`conf/${values[key]}`, await readBytes(source)))
    } else {
      values[key] = source
      if (draft.host !== draft.model.host) draft.notes.push(`Its host needs the file ${source}.`)
    }
  }
  const file = value('db_passwd') === '' ? dataFile : secretFile
  return [file(`conf/${name}`, setKeys(text, 'storage', values)), ...files]
}
