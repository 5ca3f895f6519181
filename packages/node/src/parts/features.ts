/**
 * What each feature needs from the parts of a group. This is the only place that decides whether a feature is
 * available. `docs/reference/combinations.md` shows the result for the built-in parts.
 * @module
 */
import type { Logger } from '@bcos-ts/common'
import type { StorageAbility } from '@bcos-ts/protocol/ports'
import type { GroupSettings } from '../config/group-settings.ts'
import {
  EncryptionNotOfferedError,
  FeatureNotOfferedError,
  OwnThreadNotOfferedError,
} from '../errors.ts'
import type { GroupParts } from './group-parts.ts'

/** A condition of a feature. Returns the reason when the parts of a group do not meet it. */
type Need = (parts: GroupParts) => string | undefined

const ON_SERVER = 'the data of the group are in a database server'

const ofStorage =
  (ability: StorageAbility | 'openReader'): Need =>
  ({ storage, storageKind }) => {
    const has =
      ability === 'openReader' ? storage.openReader !== undefined : storage.can?.includes(ability)
    if (has === true) return undefined
    if (storageKind === 'server') return ON_SERVER
    if (storageKind === 'function')
      return 'this program replaces a part with a function, and not with a module: storage'
    return `the storage "${storage.name}" does not have "${ability}"`
  }

const inModules =
  (...names: readonly string[]): Need =>
  ({ functions }) => {
    const name = names.find((one) => functions.includes(one))
    if (name === 'contracts')
      return 'this program has native contracts without a module for threads'
    return name && `this program replaces a part with a function, and not with a module: ${name}`
  }

const signedBlocks: Need = ({ engine }) =>
  engine.signsBlocks === true
    ? undefined
    : `the blocks of the engine "${engine.name}" have no signatures`

/** A feature of a running group, or a command on its data. */
export type Feature =
  | 'lanes'
  | 'call threads'
  | 'own thread'
  | 'encryption'
  | 'offering snapshots'
  | 'joining by snapshot'
  | 'backup'
  | 'verify'
  | 'export'
  | 'restore'
  | 'archive'
  | 'archiving while running'
  | 'move'
  | 'encrypt'
  | 'comparing data'

const EXECUTING = [ofStorage('openReader'), inModules('virtualMachine', 'contracts')]

const NEEDS: Readonly<Record<Feature, readonly Need[]>> = {
  lanes: EXECUTING,
  'call threads': EXECUTING,
  'own thread': [
    ofStorage('openReader'),
    inModules('virtualMachine', 'contracts', 'engine', 'voteStore'),
  ],
  encryption: [ofStorage('encrypt')],
  'offering snapshots': [ofStorage('openReader'), signedBlocks],
  'joining by snapshot': [ofStorage('load'), ofStorage('rewrite'), signedBlocks],
  backup: [ofStorage('snapshot')],
  verify: [ofStorage('snapshot')],
  export: [ofStorage('snapshot')],
  restore: [ofStorage('load')],
  archive: [ofStorage('rewrite')],
  'archiving while running': [ofStorage('rewrite'), ofStorage('openReader')],
  move: [ofStorage('load')],
  encrypt: [ofStorage('encrypt'), ofStorage('load')],
  'comparing data': [ofStorage('load')],
}

/** Why the parts of a group do not allow a feature; `undefined` when they do. */
export function whyNot(feature: Feature, parts: GroupParts): string | undefined {
  return NEEDS[feature].map((need) => need(parts)).find((reason) => reason !== undefined)
}

/** Why a feature that is on by default is off for a group; `undefined` when it is on. */
export function whyOff(
  feature: Feature,
  parts: GroupParts,
  { config }: GroupSettings,
): string | undefined {
  const isCostly = feature === 'lanes' && parts.storage.remote !== undefined
  if (!isCostly || config.requested?.includes('tx_execute.lanes') === true)
    return whyNot(feature, parts)
  return `${ON_SERVER}, where each lane needs a connection; set the key to use lanes`
}

/** Throws `NODE_FEATURE_NOT_OFFERED`, or the older code of that feature, when the parts of a group do not allow it. */
export function assertOffered(
  feature: Feature,
  parts: GroupParts,
  { settingsFile }: GroupSettings,
): void {
  const reason = whyNot(feature, parts)
  if (reason === undefined) return
  if (feature === 'own thread') throw new OwnThreadNotOfferedError(settingsFile, reason)
  if (feature === 'encryption' || feature === 'encrypt')
    throw new EncryptionNotOfferedError(settingsFile, reason)
  const remedy = 'use a node with another storage'
  throw new FeatureNotOfferedError(settingsFile, { feature, reason, remedy })
}

/**
 * Throws `NODE_FEATURE_NOT_OFFERED` if an encrypted group would write the binary log without permission. That log has whole blocks, and
 * Data-Stash reads it only unencrypted.
 */
export function assertNoPlainLog({ config: { storage }, settingsFile }: GroupSettings): void {
  if (storage.hasBinaryLog !== true || storage.allowsPlainLog === true) return
  throw new FeatureNotOfferedError(settingsFile, {
    feature: 'encryption',
    reason: 'storage.binary_log writes every block unencrypted into BinaryLogs',
    remedy:
      'set storage.binary_log=false and remove that folder, or accept it with storage.plain_binary_log=true',
  })
}

/**
 * Checks the features of a group before it opens. A feature that its file switches on and its parts lack is an error. One that is only on
 * by default is named in the log.
 */
export function checkFeatures(
  settings: GroupSettings,
  parts: GroupParts,
  { isEncrypted, logger }: { readonly isEncrypted: boolean; readonly logger: Logger },
): void {
  const { execution, sync, storage, requested = [] } = settings.config
  if (isEncrypted) {
    assertOffered('encryption', parts, settings)
    assertNoPlainLog(settings)
  }
  const keys: readonly (readonly [key: string, feature: Feature, isOn: boolean])[] = [
    ['tx_execute.lanes', 'lanes', execution.lanes > 1],
    ['tx_execute.inline_calls', 'call threads', execution.hasInlineCalls === false],
    ['sync.snapshot_interval', 'offering snapshots', sync.snapshotInterval !== 0],
    ['sync.snapshot_from', 'joining by snapshot', sync.snapshotFrom !== 0],
    ['storage.archive', 'archive', requested.includes('storage.archive')],
    ['storage.keep_blocks', 'archiving while running', storage.keptBlocks !== undefined],
  ]
  for (const [key, feature, isOn] of keys) {
    const reason = isOn ? whyOff(feature, parts, settings) : undefined
    if (reason === undefined) continue
    const isRequested = requested.includes(key) || feature === 'call threads'
    // Parts that are given as functions have always meant one thread, so they cause no error.
    if (isRequested && parts.functions.length === 0) {
      throw new FeatureNotOfferedError(settings.settingsFile, {
        feature,
        reason,
        remedy: `remove ${key}`,
      })
    }
    logger.log(isRequested ? 'warn' : 'info', 'A feature is off', { feature, key, reason })
  }
}
