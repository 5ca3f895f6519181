/**
 * The files and folders in the folder of a member.
 * @module
 */
import { join } from 'node:path'
import { replaceFile } from '@bcos-ts/common/internal/files'

/**
 * Backups keep every version of a `key`, and the last intact version of a `setting`. They leave out the `derived` files,
 * which running processes write anew. All that is in a folder has its kind, unless that is `mixed`.
 */
type FileKind = 'key' | 'setting' | 'derived' | 'mixed'

/** Folders have no `mode`, nor have the files whose mode a script, a lock or the node chooses. */
export const MEMBER_FOLDER = {
  node: { path: 'node0', kind: 'mixed' },
  config: { path: 'node0/config.ini', kind: 'setting' },
  conf: { path: 'node0/conf', kind: 'mixed' },
  nextKeys: { path: 'node0/conf/next', kind: 'mixed' },
  data: { path: 'node0/data', kind: 'derived' },
  log: { path: 'node0/log', kind: 'derived' },
  localToken: { path: 'node0/local.token', kind: 'derived' },
  backupMetric: { path: 'node0/backup.status', kind: 'derived', mode: 0o644 },
  linkAlarms: { path: 'node0/links.status', kind: 'derived', mode: 0o644 },
  productionMetric: { path: 'node0/production.status', kind: 'derived', mode: 0o644 },

  agent: { path: 'agent', kind: 'mixed' },
  settings: { path: 'agent/settings.json', kind: 'setting', mode: 0o644 },
  memory: { path: 'agent/memory.json', kind: 'setting', mode: 0o600 },
  inbox: { path: 'agent/inbox.json', kind: 'setting', mode: 0o600 },
  knownGroups: { path: 'agent/groups.json', kind: 'setting', mode: 0o644 },
  knownMembers: { path: 'agent/members.json', kind: 'setting', mode: 0o644 },
  nodeKeyCopy: { path: 'agent/node-key.copy', kind: 'key', mode: 0o600 },
  control: { path: 'agent/control.json', kind: 'derived', mode: 0o600 },
  agentPid: { path: 'agent/agent.pid', kind: 'derived' },
  serviceStatus: { path: 'agent/service.status', kind: 'derived', mode: 0o644 },
  unfinishedRecovery: { path: 'agent/recovering', kind: 'derived', mode: 0o644 },

  backupSettings: { path: 'agent/backup.json', kind: 'setting', mode: 0o600 },
  backupPaths: { path: 'agent/backup-paths.txt', kind: 'setting', mode: 0o644 },
  backupStatus: { path: 'agent/backup.status', kind: 'derived', mode: 0o644 },
  backupIndexLock: { path: 'agent/backup.lock', kind: 'derived' },
  backupDataLock: { path: 'agent/backup-data.lock', kind: 'derived' },

  rootKey: { path: 'cert/ca.key', kind: 'key', mode: 0o600 },
  guomiRootKey: { path: 'gmcert/gmca.key', kind: 'key', mode: 0o600 },
  twinSecret: { path: 'cert/twin.secret', kind: 'key', mode: 0o600 },
  accounts: { path: 'accounts', kind: 'mixed' },
  keys: { path: 'keys', kind: 'key' },
  viewingKey: { path: 'keys/viewing.pem', kind: 'key', mode: 0o600 },
  browserKeys: { path: 'keys/web', kind: 'key' },
  recoveredKeys: { path: 'keys/recovered', kind: 'key' },

  serviceAccounts: { path: 'keys/service', kind: 'key' },
  serviceSecret: { path: 'keys/service.secret', kind: 'key', mode: 0o600 },
  serviceSettings: { path: 'service/settings.json', kind: 'setting', mode: 0o600 },
  guardDoubts: { path: 'service/doubts.json', kind: 'mixed', mode: 0o600 },
  serviceLocal: { path: 'service/local', kind: 'derived' },
  serviceAddress: { path: 'service/local/address.json', kind: 'derived', mode: 0o600 },
  mainAccountLock: { path: 'service/local/main.lock', kind: 'derived' },
  journal: { path: 'service/local/journal', kind: 'derived' },
  readings: { path: 'service/local/readings', kind: 'derived' },
  uploads: { path: 'service/local/uploads', kind: 'derived' },
  pendingCommands: { path: 'service/local/commands', kind: 'derived' },
  acceptedAuditors: { path: 'service/local/auditors', kind: 'derived' },
  newLogins: { path: 'service/local/new-logins.txt', kind: 'derived', mode: 0o600 },
  hsmPublicKeys: { path: 'service/local/hsm', kind: 'derived' },

  webConsole: { path: 'web-console', kind: 'mixed' },
  keptConsole: { path: 'web', kind: 'mixed' },
  consoleSettings: { path: 'web/settings.json', kind: 'setting', mode: 0o600 },
  consoleLink: { path: 'web/link', kind: 'derived', mode: 0o600 },
  apiTokens: { path: 'web-console/tokens', kind: 'mixed' },
  loginPlaces: { path: 'agent/logins.json', kind: 'setting', mode: 0o600 },

  keptRelay: { path: 'relay', kind: 'mixed' },
  relaySettings: { path: 'relay/settings.json', kind: 'setting', mode: 0o600 },
  relayChains: { path: 'relay/relay.json', kind: 'setting', mode: 0o600 },
  relayKeys: { path: 'keys/relay', kind: 'key' },
  partners: { path: 'partners', kind: 'setting' },

  launcher: { path: 'bcos-ts', kind: 'setting', mode: 0o755 },
  startAll: { path: 'start_all.sh', kind: 'setting', mode: 0o755 },
  stopAll: { path: 'stop_all.sh', kind: 'setting', mode: 0o755 },
} as const

type Table = typeof MEMBER_FOLDER
type Name = keyof Table
type NameWithMode = { [TName in Name]: Table[TName] extends { mode: number } ? TName : never }[Name]

/** Where a file or folder of the member in `folder` is. */
export function memberPath(folder: string, name: Name): string {
  return join(folder, MEMBER_FOLDER[name].path)
}

/** Writes or replaces a file of a member durably, with its mode. */
export function writeMemberFile(
  folder: string,
  name: NameWithMode,
  content: string | Uint8Array,
): void {
  replaceFile(memberPath(folder, name), content, MEMBER_FOLDER[name].mode)
}

/** The kind of a path from the folder of a member, or `undefined` if the table does not tell it. */
export function kindOfMemberPath(path: string): FileKind | undefined {
  return Object.values(MEMBER_FOLDER).find(
    (one) => one.kind !== 'mixed' && `${path}/`.startsWith(`${one.path}/`),
  )?.kind
}
