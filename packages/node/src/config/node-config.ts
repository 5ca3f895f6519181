import { isIP } from 'node:net'
import { configuredPath } from '@bcos-ts/chain-data/internal'
import type { LogLevel } from '@bcos-ts/common'
import { type NodeId, versionRules, type VersionRules } from '@bcos-ts/protocol'
import { type IniEntry, type IniFile, parseIni } from '@bcos-ts/protocol/internal/ini'
import type { ForwardingRoutes } from '@bcos-ts/rpc/internal'
import type { KeptFiles } from '@bcos-ts/telemetry/internal'
import { LaterReleaseError } from '../errors.ts'
import { type AccessConfig, originWarnings, readAccessConfig } from './access-config.ts'
import { readForwarding } from './forwarding-config.ts'
import { refuseMisplacedKeys } from './misplaced-keys.ts'
import { refuseMisspeltProtections } from './misspelt-protections.ts'
import { configWarnings, type NoEffect } from './warnings.ts'

export interface Endpoint {
  readonly host: string
  readonly port: number
}

/** Content of `config.ini` of a node (protocol/files §2). Paths are relative to its folder. */
export interface NodeConfig {
  readonly file: string
  readonly rpc: AccessConfig & {
    readonly http: Endpoint
    readonly channel: Endpoint
    readonly disableDynamicGroup: boolean
    /**
     * Who may change groups and peers over HTTP: clients with the token in the node's folder, or every client. Older files without this
     * setting allow every client.
     */
    readonly management?: 'token' | 'open' | undefined
    /** Which of Ethereum's methods are served in addition to `eth_…`. @default none */
    readonly ethereum?: { readonly hasDebug: boolean; readonly hasTxpool: boolean } | undefined
  }
  readonly p2p: {
    readonly listen: Endpoint
    readonly peers: readonly Endpoint[]
    readonly enableCompress: boolean
    readonly enableTunnels?: boolean
    readonly peersParamLimit: number
    readonly maxNodesLimit: number
  }
  readonly denied: readonly NodeId[]
  readonly allowed: readonly NodeId[]
  /** The other nodes of the organisation that answer for a group, and the one for which this node answers. */
  readonly forwarding?: ForwardingRoutes
  readonly group: { readonly dataPath: string; readonly configPath: string }
  readonly certificates: CertificateConfig
  readonly encryption: EncryptionConfig | undefined
  readonly chain: {
    readonly id: number
    readonly isGuomi: boolean
    readonly isGuomiChannel: boolean
    readonly isRsaChannel: boolean
  }
  readonly rules: VersionRules
  readonly log: LogConfig
  readonly flow: FlowConfig
  /** Traces for OpenTelemetry: the collector, and the share of transactions. */
  readonly telemetry?: { readonly endpoint: string; readonly share: number } | undefined
  /** Path of the module with own parts. */
  readonly parts?: string | undefined
  /** Entries without effect, each with its position and reason. */
  readonly warnings: readonly string[]
}

export interface CertificateConfig {
  readonly path: string
  readonly key: string
  readonly certificate: string
  readonly authority: string
  /** The second key and certificate of a node with national cryptography. @default gmennode.key and gmennode.crt */
  readonly encryptionKey?: string
  readonly encryptionCertificate?: string
  /** Whether an SDK must belong to this node's agency. */
  readonly checkIssuer: boolean
}

export interface EncryptionConfig {
  readonly keyManager: Endpoint
  readonly cipherDataKey: string
  /** Set in the node of a member whose other files have the same data key. */
  readonly memberKeyId?: string
}

export interface LogConfig {
  readonly isOn: boolean
  readonly path: string
  readonly level: LogLevel
  readonly fileBytesMax: number
  readonly isFlushed: boolean
  readonly hasStatistics: boolean
  readonly statisticsIntervalMs: number
  /** Age at which log files are deleted. */
  readonly kept?: KeptFiles
}

export interface FlowConfig {
  /** Requests per second; `undefined` for no limit. */
  readonly requestsPerSecond: number | undefined
  /** Bytes per second; `undefined` for no limit. */
  readonly outgoingBytesPerSecond: number | undefined
}

const MANAGEMENT = ['token', 'open'] as const
const PORT = { min: 1025, max: 65_535 }
const POSITIVE = { min: 1, max: Number.MAX_SAFE_INTEGER }
/** The range of a setting that is a limit. 0 means no limit. */
const LIMIT = { min: 0, max: Number.MAX_SAFE_INTEGER }
const MEGABYTE = 1024 * 1024
const BYTES_OF_MEGABIT = MEGABYTE / 8

const THREADS = 'work is not spread over threads of this kind here'
const HARDWARE = 'hardware security modules are not supported'
const LATER = 'log files are named and kept as in 2.9'

const NO_EFFECT: readonly NoEffect[] = [
  { key: 'rpc.channel_thread_count', reason: THREADS },
  { key: 'rpc.jsonrpc_thread_count', reason: THREADS },
  { key: 'rpc.act_as_group_member', reason: 'only members answer for a group', usual: 'false' },
  { key: 'p2p.connection_warning', reason: 'failed connections are always logged' },
  { key: 'network_security.ca_path', reason: 'trust comes from ca_cert alone' },
  { key: 'network_security.crypto_provider', reason: HARDWARE },
  { key: 'network_security.key_id', reason: HARDWARE },
  { key: 'network_security.enckey_id', reason: HARDWARE },
  { key: 'log.enable_console_output', reason: LATER, usual: 'false' },
  ...[
    'format',
    'log_name_pattern',
    'compress_archive_file',
    'archive_path',
    'rotate_name_pattern',
    'enable_rotate_by_hour',
  ].map((key) => ({ key: `log.${key}`, reason: LATER })),
]

/**
 * Parses `config.ini`. `hasGuomiKey`: whether the file `conf/gmnode.key` exists, which selects the suite of chains before 2.5. Throws
 * `CONFIG_SYNTAX`, `CONFIG_INVALID_VALUE`, `CONFIG_MISSING_KEY` or `PROTOCOL_UNSUPPORTED_VERSION`.
 */
export function parseNodeConfig(text: string, file: string, hasGuomiKey?: boolean): NodeConfig {
  const ini = parseIni(text, file)
  refuseLaterRelease(ini)
  refuseMisplacedKeys(ini, 'node')
  const rules = versionRules(
    ini.required('compatibility.supported_version', 'a version such as 2.9.0').value,
  )
  const isNamedGuomi = ini.boolean('chain.sm_crypto', false)
  const isGuomi = rules.namesSuite ? isNamedGuomi : (hasGuomiKey ?? isNamedGuomi)
  const config: Omit<NodeConfig, 'warnings'> = {
    file,
    rpc: readRpc(ini),
    p2p: readP2p(ini),
    ...readNodeLists(ini),
    ...readForwarding(ini),
    group: {
      dataPath: readPath(ini, 'group.group_data_path', 'data/'),
      configPath: readPath(ini, 'group.group_config_path', 'conf/'),
    },
    certificates: readCertificates(ini, isGuomi),
    encryption: readEncryption(ini),
    chain: {
      id: ini.integer('chain.id', 1, { min: 0, max: Number.MAX_SAFE_INTEGER }),
      isGuomi,
      isGuomiChannel: ini.boolean('chain.sm_crypto_channel', false),
      isRsaChannel: ini.boolean('chain.rsa_crypto_channel', false) && rules.hasRsaChannel,
    },
    rules,
    log: readLog(ini),
    flow: readFlow(ini),
    telemetry: readTelemetry(ini),
    parts: readPath(ini, 'parts.module', '') || undefined,
  }
  return { ...config, warnings: [...configWarnings(ini, NO_EFFECT), ...originWarnings(ini)] }
}

/** Keys that exist only in `config.ini` of 3.x. */
const KEYS_OF_3 = ['rpc.thread_count', 'chain.group_id', 'storage.enable_cache']

function refuseLaterRelease(ini: IniFile): void {
  if (ini.entry('compatibility.supported_version') !== undefined) return
  const found = KEYS_OF_3.find((key) => ini.entry(key) !== undefined)
  if (found !== undefined) throw new LaterReleaseError(ini.file, found)
}

function readPath(ini: IniFile, name: string, fallback: string): string {
  return configuredPath(ini, ini.entry(name)) ?? ini.text(name, fallback)
}

function readAddress(ini: IniFile, names: readonly string[], fallback: string): string {
  const entry = ini.entry(...names)
  if (entry === undefined || entry.value === '') return fallback
  const address = entry.value.replace(/^\[(.*:.*)\]$/, '$1')
  if (isIP(address) === 0) throw ini.invalid(entry, 'an IP address')
  return address
}

function readRpc(ini: IniFile): NodeConfig['rpc'] {
  return {
    http: {
      host: readAddress(ini, ['rpc.jsonrpc_listen_ip', 'rpc.listen_ip'], '127.0.0.1'),
      port: ini.integer('rpc.jsonrpc_listen_port', 8545, PORT),
    },
    channel: {
      host: readAddress(ini, ['rpc.channel_listen_ip', 'rpc.listen_ip'], '0.0.0.0'),
      port: ini.integer('rpc.channel_listen_port', 20_200, PORT),
    },
    disableDynamicGroup: ini.boolean('rpc.disable_dynamic_group', false),
    management:
      ini.entry('rpc.management') === undefined
        ? undefined
        : ini.oneOf('rpc.management', 'open', MANAGEMENT),
    ...readAccessConfig(ini),
    ethereum: {
      hasDebug: ini.boolean('rpc.enable_debug', false),
      hasTxpool: ini.boolean('rpc.enable_txpool', false),
    },
  }
}

function readP2p(ini: IniFile): NodeConfig['p2p'] {
  return {
    listen: {
      host: readAddress(ini, ['p2p.listen_ip'], '0.0.0.0'),
      port: ini.integer('p2p.listen_port', 30_300, PORT),
    },
    peers: ini.list('p2p', 'node').map((entry) => readEndpoint(ini, entry)),
    enableCompress: ini.boolean('p2p.enable_compress', true),
    ...(ini.boolean('p2p.enable_tunnels', false) && { enableTunnels: true }),
    peersParamLimit: ini.integer('p2p.peers_param_limit', 10, POSITIVE),
    maxNodesLimit: ini.integer('p2p.max_nodes_limit', 100, POSITIVE),
  }
}

/** Reads an address of the form `host:port`, `ip:port` or `[v6]:port`. */
function readEndpoint(ini: IniFile, entry: IniEntry): Endpoint {
  const [, v6, name, digits] = /^(?:\[([^\]]+)\]|([^:[\]]+)):(\d+)$/.exec(entry.value) ?? []
  const host = v6 ?? name
  const port = Number(digits)
  if (host === undefined || port < 1 || port > PORT.max) {
    throw ini.invalid(entry, 'host:port, such as 127.0.0.1:30300 or [::1]:30300')
  }
  return { host, port }
}

/** Reads only the lists of allowed and denied nodes, after a change. Throws `CONFIG_SYNTAX` or `CONFIG_INVALID_VALUE`. */
export function parseNodeLists(text: string, file: string): Pick<NodeConfig, 'allowed' | 'denied'> {
  const ini = parseIni(text, file)
  refuseMisspeltProtections(ini, 'node')
  return readNodeLists(ini)
}

function readNodeLists(ini: IniFile): Pick<NodeConfig, 'allowed' | 'denied'> {
  return {
    denied: readNodeIds(ini, ['certificate_blacklist', 'crl'], 'crl'),
    allowed: readNodeIds(ini, ['certificate_whitelist', 'cal'], 'cal'),
  }
}

function readNodeIds(ini: IniFile, sections: readonly string[], prefix: string): readonly NodeId[] {
  const found = sections.map((section) => ini.list(section, prefix))
  const entries = found.find((list) => list.length > 0) ?? []
  return entries.map((entry) => {
    const id = entry.value.toLowerCase()
    if (!/^[0-9a-f]{128}$/.test(id)) throw ini.invalid(entry, 'a node id of 128 hexadecimal digits')
    return id
  })
}

function readCertificates(ini: IniFile, isGuomi: boolean): CertificateConfig {
  const text = (key: string, fallback: string): string =>
    configuredPath(ini, ini.entry(`network_security.${key}`, `secure.${key}`)) ?? fallback
  const prefix = isGuomi ? 'gm' : ''
  return {
    path: text('data_path', './conf/'),
    key: text('key', `${prefix}node.key`),
    certificate: text('cert', `${prefix}node.crt`),
    authority: text('ca_cert', `${prefix}ca.crt`),
    encryptionKey: text('en_key', 'gmennode.key'),
    encryptionCertificate: text('en_cert', 'gmennode.crt'),
    checkIssuer: ini.boolean('network_security.check_cert_issuer', true),
  }
}

function readEncryption(ini: IniFile): EncryptionConfig | undefined {
  const section =
    ini.entry('storage_security.enable') === undefined ? 'data_secure' : 'storage_security'
  const isOn = ini.boolean(`${section}.enable`, false)
  const host = ini.text(`${section}.key_manager_ip`, '')
  const port = ini.integer(`${section}.key_manager_port`, 20_000, PORT)
  const cipher = ini.entry(`${section}.cipher_data_key`)
  const memberKeyId = ini.text(`${section}.member_key_id`, '')
  if (!isOn) return undefined
  if (cipher === undefined || !/^(?:[0-9a-fA-F]{2})+$/.test(cipher.value)) {
    throw ini.invalid(
      cipher ?? { section, key: 'cipher_data_key', value: '', line: 0 },
      'the hexadecimal text that the key manager made',
    )
  }
  return {
    keyManager: { host, port },
    cipherDataKey: cipher.value,
    ...(memberKeyId !== '' && { memberKeyId }),
  }
}

function readTelemetry(ini: IniFile): NodeConfig['telemetry'] {
  const entry = ini.entry('telemetry.trace_endpoint')
  const percent = ini.decimal('telemetry.trace_percent', 1, { min: 0, max: 100 })
  if (entry === undefined || entry.value === '') return undefined
  if (!/^https?:\/\/[^/?#]/i.test(entry.value) || !URL.canParse(entry.value)) {
    throw ini.invalid(
      entry,
      'the address of an OpenTelemetry collector, such as http://127.0.0.1:4318',
    )
  }
  return { endpoint: entry.value, share: percent / 100 }
}

const LEVELS = ['trace', 'debug', 'info', 'warning', 'error', 'fatal'] as const

function readLog(ini: IniFile): LogConfig {
  const level = ini.oneOf('log.level', 'info', LEVELS)
  return {
    isOn: ini.boolean('log.enable', true),
    path: readPath(ini, 'log.log_path', 'log'),
    level: level === 'warning' ? 'warn' : level,
    fileBytesMax: MEGABYTE * ini.integer('log.max_log_file_size', 200, POSITIVE),
    isFlushed: ini.boolean('log.flush', true),
    hasStatistics: ini.boolean('log.enable_statistic', false),
    statisticsIntervalMs: 1000 * ini.integer('log.stat_flush_interval', 60, POSITIVE),
    kept: {
      bytesMax: MEGABYTE * ini.integer('log.max_archive_size', 10_240, LIMIT),
      filesMax: ini.integer('log.max_archive_files', 0, LIMIT),
      freeBytesMin: MEGABYTE * ini.integer('log.min_free_space', 0, LIMIT),
    },
  }
}

/** `[flow_control]` of a node or of a group. */
export function readFlow(ini: IniFile): FlowConfig {
  const requests = ini.entry('flow_control.limit_req')?.value ?? ''
  const bandwidth = ini.entry('flow_control.outgoing_bandwidth_limit')?.value ?? ''
  const most = { min: 0.000_001, max: Number.MAX_SAFE_INTEGER / BYTES_OF_MEGABIT }
  return {
    requestsPerSecond:
      requests === '' ? undefined : ini.integer('flow_control.limit_req', 0, POSITIVE),
    outgoingBytesPerSecond:
      bandwidth === ''
        ? undefined
        : BYTES_OF_MEGABIT * ini.decimal('flow_control.outgoing_bandwidth_limit', 0, most),
  }
}
