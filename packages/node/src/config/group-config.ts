import { plannedCores } from '@bcos-ts/common/internal/threads'
import { DEFAULT_RULES, type NodeId, type VersionRules } from '@bcos-ts/protocol/internal'
import { type IniFile, parseIni } from '@bcos-ts/protocol/internal/ini'
import type { Hazard } from '@bcos-ts/protocol/internal/ports'
import { sdkKeyOfModulus } from '@bcos-ts/rpc/internal/channel'
import { refuseMisplacedKeys } from './misplaced-keys.ts'
import { type FlowConfig, readFlow } from './node-config.ts'
import { readShares, type SharesConfig } from './shares-config.ts'
import { readStorage, type StorageConfig } from './storage-config.ts'
import { configWarnings, type NoEffect } from './warnings.ts'

/** Content of `group.N.ini`: settings of one node for one group. All have defaults (protocol/files §2). */
export interface GroupConfig {
  readonly consensus: {
    readonly ttl: number
    readonly minBlockGenerationMs: number
    /** Whether the load decides the time between blocks, because `min_block_generation_time` has no value. */
    readonly isPaceAutomatic?: boolean
    /** Longest time without a block in a group with the extension `ethereum`. 0: no limit. */
    readonly heartbeatMs?: number
    readonly hasDynamicBlockSize: boolean
    readonly blockSizeIncreaseRatio: number
    readonly hasTtlOptimization: boolean
    readonly sendsPrepareWithHashes: boolean
    readonly sendsPrepareByTree: boolean
    readonly prepareMentionPercent: number
    readonly prepareWaitMs: number
  }
  readonly storage: StorageConfig
  /** Whether the node keeps an index of the group, and its tables in a database server. @default both */
  readonly index?: {
    readonly isOn: boolean
    readonly hasTables: boolean
    readonly replayMax?: number
  }
  readonly execution: {
    /** Number of threads for block execution, including the node's own; 1 means serial execution. */
    readonly lanes: number
    /** Time limit of a client's read-only call. @default 8000 */
    readonly callTimeLimitMs?: number
    /** Memory that one call, estimate or trace may hold. @default 128 */
    readonly callMemoryMiB?: number
    /** Whether calls of a few milliseconds run on the thread of the group. @default true */
    readonly hasInlineCalls?: boolean
    /** Whether `tx_execute.enable_parallel` is off, which changes results on old chains. */
    readonly isWithoutPlan?: boolean
    /** Whether the group runs on its own thread. @default false */
    readonly hasOwnThread?: boolean
    /** The engine of a group with the extension `ethereum`. @default 'built-in' */
    readonly evm?: 'built-in' | 'ethereumjs'
    /** Hazards for which this sealer refuses no transaction. @default none */
    readonly tolerated?: readonly Extract<Hazard, 'undoneWrites' | 'indirectAdministration'>[]
  }
  readonly pool: {
    readonly limit: number
    readonly memoryBytes: number
    readonly expirationMs: number
    /** @default 512 */
    readonly noncesAhead?: number
  }
  /** @default on, with the defaults of the pool */
  readonly shares?: SharesConfig
  readonly sync: {
    readonly idleWaitMs: number
    readonly sendsTxsByTree: boolean
    readonly sendsStatusByTree: boolean
    readonly gossipIntervalMs: number
    readonly gossipPeers: number
    readonly memoryBytes: number
    readonly txsGossipPeersMax: number
    /** How long a block without proof of its commit waits before it is accepted. With `Infinity` it never is. */
    readonly undecidedWaitMs: number
    /** Whether `sync.undecided_wait` is set. It then also applies to a group with an extension. @default false */
    readonly isWaitExplicit?: boolean
    /** `sync.cpp_members`, if it is set. */
    readonly hasCppMembers?: boolean
    /** Blocks between two snapshots for new members; 0 for none. */
    readonly snapshotInterval?: number
    /** A new node starts from a snapshot when its group has this number of blocks; 0 for never. */
    readonly snapshotFrom?: number
  }
  readonly flow: FlowConfig
  /** Keys of the SDKs that may use the group, in the form of the Channel server. Empty: every SDK. */
  readonly sdkAllowList: readonly NodeId[]
  /** Keys of optional features that the file itself switches on. A group whose parts lack one does not start. */
  readonly requested?: readonly string[]
  readonly warnings: readonly string[]
}

const MEGABYTE = 1024 * 1024
const COUNT = { min: 0, max: Number.MAX_SAFE_INTEGER }
const MEGABYTES = { min: 0, max: Number.MAX_SAFE_INTEGER / MEGABYTE }

const EMBEDDED = 'storage.type selects the database inside the node'
const CPP_STORAGE = 'it belongs to the storage of C++ nodes'

const none = (
  section: string,
  reason: string,
  keys: Readonly<Record<string, string>>,
): NoEffect[] =>
  Object.entries(keys).map(([key, usual]) => ({ key: `${section}.${key}`, reason, usual }))

const NO_EFFECT: readonly NoEffect[] = [
  {
    key: 'consensus.max_request_missedTxs_waitTime',
    reason: 'missing transactions are asked for at once, of the leader first',
    usual: '100',
  },
  {
    key: 'consensus.block_size_increase_ratio',
    reason: 'blocks grow back by a fixed step after a timeout',
    usual: '0.5',
  },
  {
    key: 'sync.idle_wait_ms',
    reason: 'synchronisation runs when there is something to do',
    usual: '200',
  },
  ...none('storage', CPP_STORAGE, {
    topic: 'DB',
    cached_storage: 'true',
    scroll_threshold_multiple: '2',
    max_forward_block: '10',
    db_type: 'mysql',
  }),
  ...none('storage', 'text is always stored as utf8mb4', { db_charset: 'utf8mb4' }),
  ...none('storage', 'a group uses three connections', {
    init_connections: '15',
    max_connections: '50',
  }),
  {
    key: 'storage.enable_reconfirm_committee',
    reason: 'it belongs to chains after 2.9',
    usual: 'false',
  },
  {
    key: 'tx_pool.notify_worker_num',
    reason: 'receipts are not delivered by threads here',
    usual: '2',
  },
  { key: 'sync.allow_free_node', reason: 'only members get blocks', usual: 'false' },
  { key: 'sync.print_info_interval', reason: 'getSyncStatus has this information', usual: '10' },
]

/** Keys that only matter with a database server. */
const OF_SERVERS: readonly NoEffect[] = none('storage', EMBEDDED, {
  max_retry: '60',
  db_ip: '127.0.0.1',
  db_port: '3306',
  db_username: '',
  db_passwd: '',
  db_passwd_file: '',
  db_passwd_env: '',
  db_tls: 'false',
  db_ca: '',
  db_cert: '',
  db_key: '',
  db_name: '',
})

/**
 * Parses `group.N.ini`. `rules` are those of the chain's format version and determine some defaults. Throws `CONFIG_SYNTAX` or
 * `CONFIG_INVALID_VALUE`.
 */
export function parseGroupConfig(
  text: string,
  file: string,
  rules: VersionRules = DEFAULT_RULES,
  cores?: number,
): GroupConfig {
  const ini = parseIni(text, file)
  refuseMisplacedKeys(ini, 'group')
  if (rules.needsTwoMembers === true) refuseReconfirming(ini)
  const storage = readStorage(ini)
  const config: Omit<GroupConfig, 'warnings'> = {
    consensus: readConsensus(ini, rules),
    storage,
    index: {
      isOn: ini.boolean('index.enable', true),
      hasTables: ini.boolean('index.tables', true),
      replayMax: ini.integer('index.replay_limit', 1_000_000, COUNT),
    },
    execution: readExecution(ini, cores),
    pool: {
      limit: ini.integer('tx_pool.limit', 102_400, COUNT),
      memoryBytes: MEGABYTE * ini.integer('tx_pool.memory_limit', 512, MEGABYTES),
      expirationMs: 1000 * ini.integer('tx_pool.txs_expiration_time', 600, { ...COUNT, min: 4 }),
      noncesAhead: ini.integer('tx_pool.nonces_ahead', 512, { min: 1, max: 8192 }),
    },
    shares: readShares(ini, storage),
    sync: readSync(ini, rules),
    flow: readFlow(ini),
    sdkAllowList: readSdkAllowList(ini),
  }
  const noEffect = config.storage.database === undefined ? [...NO_EFFECT, ...OF_SERVERS] : NO_EFFECT
  return { ...config, requested: requestedIn(ini, config), warnings: configWarnings(ini, noEffect) }
}

/** Refuses `storage.enable_reconfirm_committee=true`. It changes the results of transactions, so this node would differ from its group. */
function refuseReconfirming(ini: IniFile): void {
  const key = 'storage.enable_reconfirm_committee'
  const entry = ini.entry(key)
  if (entry === undefined || !ini.boolean(key, false)) return
  throw ini.invalid(entry, 'false; give the committee two members, then switch it off on all nodes')
}

function requestedIn(
  ini: IniFile,
  { execution, sync }: Pick<GroupConfig, 'execution' | 'sync'>,
): string[] {
  const isOn = {
    'tx_execute.lanes': execution.lanes > 1 && Number(ini.entry('tx_execute.lanes')?.value) > 0,
    'sync.snapshot_interval': sync.snapshotInterval !== 0,
    'sync.snapshot_from': sync.snapshotFrom !== 0,
    'storage.archive': true,
    'storage.keep_blocks': true,
    // Here `false` is a request too: it keeps the group on the thread of the node.
    'tx_execute.own_thread': true,
  }
  return Object.entries(isOn).flatMap(([key, on]) =>
    on && (ini.entry(key)?.value ?? '') !== '' ? [key] : [],
  )
}

/** Reads only the list of SDKs, after a change. Throws `CONFIG_SYNTAX` or `CONFIG_INVALID_VALUE`. */
export function parseSdkAllowList(text: string, file: string): readonly NodeId[] {
  return readSdkAllowList(parseIni(text, file))
}

/** Matches the key of an SDK. An EC key has 128 digits and the digest of an RSA key 64. Longer text is an RSA key. */
const SDK_KEY = /^(?:[0-9a-f]{64}|[0-9a-f]{128}|(?:[0-9a-f]{2}){128,2050})$/

function readSdkAllowList(ini: IniFile): readonly NodeId[] {
  return ini.list('sdk_allowlist', 'public_key').map((entry) => {
    const key = entry.value.toLowerCase().replace(/^modulus=/, '')
    if (SDK_KEY.test(key)) return key.length > 128 ? sdkKeyOfModulus(key) : key
    throw ini.invalid(
      entry,
      'a public key in hexadecimal digits, or the "SDK key" that "bcos-ts cert show" prints',
    )
  })
}

function readConsensus(ini: IniFile, { savesTraffic }: VersionRules): GroupConfig['consensus'] {
  return {
    ttl: ini.integer('consensus.ttl', 2, { min: 0, max: 5 }),
    heartbeatMs: 1000 * ini.integer('consensus.heartbeat_interval', 0, { min: 0, max: 86_400 }),
    // C++ nodes change values of a second and more to 999 ms (protocol/pbft §4).
    minBlockGenerationMs: Math.min(
      999,
      ini.integer('consensus.min_block_generation_time', 500, COUNT),
    ),
    isPaceAutomatic: !ini.entry('consensus.min_block_generation_time')?.value,
    hasDynamicBlockSize: ini.boolean('consensus.enable_dynamic_block_size', true),
    blockSizeIncreaseRatio: ini.decimal('consensus.block_size_increase_ratio', 0.5, {
      min: 0,
      max: 2,
    }),
    hasTtlOptimization: ini.boolean('consensus.enable_ttl_optimization', savesTraffic),
    sendsPrepareWithHashes: ini.boolean('consensus.enable_prepare_with_txsHash', savesTraffic),
    sendsPrepareByTree: ini.boolean('consensus.broadcast_prepare_by_tree', true),
    prepareMentionPercent: ini.integer('consensus.prepare_status_broadcast_percent', 33, {
      min: 25,
      max: 100,
    }),
    prepareWaitMs: ini.integer('consensus.max_request_prepare_waitTime', 100, {
      min: 10,
      max: 1000,
    }),
  }
}

/** The most lanes of a group. More would only wait for the one that merges the results. */
const LANES_MAX = 16

const REFUSALS = [
  ['tx_execute.refuse_undone_writes', 'undoneWrites'],
  ['tx_execute.refuse_indirect_administration', 'indirectAdministration'],
] as const

/** Reads `[tx_execute]`. Of its keys, only `enable_parallel` exists in 2.x. 0 lanes means one per processor. */
function readExecution(ini: IniFile, cores: number | undefined): GroupConfig['execution'] {
  const isParallel = ini.boolean('tx_execute.enable_parallel', true)
  const configured = ini.integer('tx_execute.lanes', 0, { min: 0, max: LANES_MAX })
  const lanes = configured === 0 ? Math.min(cores ?? plannedCores(), LANES_MAX) : configured
  const callSeconds = ini.integer('tx_execute.call_time_limit', 8, { min: 1, max: 3600 })
  const tolerated = REFUSALS.flatMap(([key, hazard]) => (ini.boolean(key, true) ? [] : hazard))
  return {
    ...(tolerated.length > 0 && { tolerated }),
    lanes: isParallel ? lanes : 1,
    callTimeLimitMs: 1000 * callSeconds,
    callMemoryMiB: ini.integer('tx_execute.call_memory_limit', 128, { min: 16, max: 4096 }),
    hasInlineCalls: ini.boolean('tx_execute.inline_calls', true),
    isWithoutPlan: !isParallel,
    hasOwnThread: ini.boolean('tx_execute.own_thread', false),
    evm: ini.oneOf('tx_execute.evm', 'built-in', ['built-in', 'ethereumjs']),
  }
}

/** Reads `[sync]`. `cpp_members`, `undecided_wait`, in seconds, and the keys of snapshots exist only in this implementation. 0 disables them. */
function readSync(ini: IniFile, { savesTraffic }: VersionRules): GroupConfig['sync'] {
  const hasCppMembers = ini.boolean('sync.cpp_members', true)
  return {
    ...(ini.entry('sync.cpp_members')?.value && { hasCppMembers }),
    ...(ini.entry('sync.undecided_wait')?.value && { isWaitExplicit: true }),
    idleWaitMs: ini.integer('sync.idle_wait_ms', 200, COUNT),
    sendsTxsByTree: ini.boolean('sync.send_txs_by_tree', savesTraffic),
    sendsStatusByTree: ini.boolean('sync.sync_block_by_tree', savesTraffic),
    gossipIntervalMs: ini.integer('sync.gossip_interval_ms', 1000, { min: 1000, max: 3000 }),
    gossipPeers: ini.integer('sync.gossip_peers_number', 3, { ...COUNT, min: 1 }),
    memoryBytes:
      MEGABYTE * ini.integer('sync.max_block_sync_memory_size', 512, { ...MEGABYTES, min: 32 }),
    txsGossipPeersMax: ini.integer('sync.txs_max_gossip_peers_num', 5, COUNT),
    undecidedWaitMs:
      1000 * ini.integer('sync.undecided_wait', hasCppMembers ? 20 : 0, COUNT) || Infinity,
    snapshotInterval: ini.integer('sync.snapshot_interval', 10_000, COUNT),
    snapshotFrom: ini.integer('sync.snapshot_from', 10_000, COUNT),
  }
}
