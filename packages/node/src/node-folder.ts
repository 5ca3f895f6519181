/**
 * The folder of a node for commands that work on its data.
 * @module
 */
import type { DataEncryption } from '@bcos-ts/chain-data/internal'
import { isBcosError, silentLogger } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { StorageEngine } from '@bcos-ts/protocol/ports'
import { parseGroupConfig } from './config/group-config.ts'
import type { GroupSettings } from './config/group-settings.ts'
import { type FileGroupRegistry, groupRegistryOf } from './groups/file-registry.ts'
import { type NodeFiles, readNodeFiles } from './node-files.ts'
import { assertOffered, checkFeatures, type Feature } from './parts/features.ts'
import { groupPartsOf } from './parts/group-parts.ts'
import { type LoadedParts, partsOfNode } from './parts/load-parts.ts'
import { type UnlockedFiles, unlockFiles } from './unlock-files.ts'

/** A group with all that the functions of `@bcos-ts/chain-data` need. */
export interface StoredGroup extends GroupSettings {
  readonly suite: CryptoSuite
  readonly storage: StorageEngine
  readonly encryption: DataEncryption | undefined
}

/** The files of a node, its groups, and what is needed to read its data. */
export interface NodeFolder extends UnlockedFiles {
  readonly suite: CryptoSuite
  readonly registry: FileGroupRegistry
  readonly parts: LoadedParts | undefined
  /** A group of this node. Throws `NODE_FEATURE_NOT_OFFERED` when the parts of the group do not allow the feature. */
  group(groupId: number, feature?: Feature): StoredGroup
}

/**
 * Opens the folder of a node for work on its data. Throws the errors of the files, of the module of parts, and of the key manager. The key
 * manager gets one attempt, unless `keyManager` is given: a program that runs unattended then waits for it as a node does.
 */
export async function openNodeFolder(
  configFile: string,
  keyManager: Parameters<typeof unlockFiles>[2] = { waitMs: 0 },
): Promise<NodeFolder> {
  const stored = readNodeFiles(configFile)
  const parts = await partsOfNode(stored)
  const suites = await createNodeSuites()
  const suite = stored.config.chain.isGuomi ? suites.guomi : suites.standard
  const { files, encryption } = await unlockFiles(stored, suite, keyManager)
  const registry = groupRegistryOf(stored)
  const group = (groupId: number, feature?: Feature): StoredGroup => {
    const settings = registry.read(groupId)
    const ofGroup = groupPartsOf(settings, { parts, self: selfOf(files) })
    if (feature !== undefined && encryption !== undefined && ofGroup.storageKind === 'server') {
      assertOffered('encryption', ofGroup, settings)
    }
    if (feature !== undefined) assertOffered(feature, ofGroup, settings)
    if (feature === 'restore' || feature === 'move') registry.protectData([groupId])
    return { ...settings, suite, encryption, storage: ofGroup.storage }
  }
  return { files, encryption, suite, registry, parts, group }
}

/** Whether the node forwards a group that it does not run, so that its own data of that group are old or missing. */
export function isAssignedAway({ files, registry }: NodeFolder, groupId: number): boolean {
  if (files.config.forwarding?.groups.has(groupId) !== true) return false
  return !registry.has(groupId).genesis || registry.status(groupId) === 'DELETED'
}

/** The engine of a group with another text of `group.N.ini`. Throws the error with which its node would not start. */
export function storageAfterMove(node: NodeFolder, groupId: number, text: string): StorageEngine {
  const before = node.registry.read(groupId)
  const config = parseGroupConfig(text, before.settingsFile, before.genesis.rules)
  const settings = { ...before, config }
  const parts = groupPartsOf(settings, { parts: node.parts, self: selfOf(node.files) })
  checkFeatures(settings, parts, {
    isEncrypted: node.encryption !== undefined,
    logger: silentLogger,
  })
  if (config.execution.hasOwnThread === true) assertOffered('own thread', parts, settings)
  assertOffered('move', parts, settings)
  return parts.storage
}

/** The node id, by which a database server knows its node. The key may be in a hardware module, so the id comes from the certificate. */
function selfOf({ node }: NodeFiles): string {
  try {
    const [{ key }] = certificatesFromPem(node.certificate)
    return key.kind === 'ec' ? key.nodeId : ''
  } catch (error) {
    if (!isBcosError(error)) throw error
    return ''
  }
}
