/**
 * Encrypts the data and the private keys of a stopped node. It can be repeated after an interruption.
 * @module
 */
import { existsSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import {
  assertStopped,
  assertStorage,
  createDataEncryption,
  databaseOf,
  type DataEncryption,
  encryptGroup,
  requestCipher,
  requestDataKey,
} from '@bcos-ts/chain-data/internal'
import { fromUtf8, type RandomSource, toHex } from '@bcos-ts/common/internal'
import { editFile, replaceFile } from '@bcos-ts/common/internal/files'
import { type CryptoSuite, guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { encryptKeyFile } from '@bcos-ts/crypto/disk-encryption'
import { openDocumentKey } from '@bcos-ts/documents'
import { parseEndpoint } from '@bcos-ts/network/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { assertKnownFiles } from '@bcos-ts/storage-crud/internal/level'
import { parseNodeConfig } from './config/node-config.ts'
import { documentPlaceOf } from './groups/document-place.ts'
import { groupRegistryOf } from './groups/file-registry.ts'
import { type NodeFiles, readNodeFiles, readPem, readText } from './node-files.ts'
import { assertNoPlainLog, assertOffered } from './parts/features.ts'
import { groupPartsOf } from './parts/group-parts.ts'
import { partsOfNode } from './parts/load-parts.ts'
import { ownTlsKey } from './port-access.ts'
import { isEncryptedKey, readableKey } from './unlock-files.ts'

/** A stopped node, and the key manager for its data key. */
export interface EncryptNodeInit {
  readonly configFile: string
  /** The key manager as `host:port`, used when `config.ini` names none. */
  readonly keyManager: string
  readonly suite: CryptoSuite
  readonly random: RandomSource
  /** Keys that a C++ node cannot decrypt stay unencrypted, and are decrypted if they are encrypted now. @default false */
  readonly isForCppNode?: boolean | undefined
  /** Called after all checks, before the first change. It can refuse the encryption by throwing. */
  readonly beforeChanges?: () => void | Promise<void>
  /** Called with the folder of a database and the number of entries that are encrypted. */
  readonly progress?: (folder: string, entries: number) => void
}

const DATA_KEY_BYTES = 32

/**
 * Encrypts the data and the private keys of a stopped node. Throws `STORAGE_OPEN_FAILED` when the node runs, `NODE_KEY_MANAGER`, and
 * `NODE_ENCRYPTION_NOT_OFFERED` for groups whose storage cannot encrypt. Before the first change, it checks that all databases can be
 * opened.
 */
export async function encryptNode(init: EncryptNodeInit): Promise<void> {
  await (
    await planNodeEncryption(init)
  )()
}

/** Makes the checks of {@link encryptNode}, and returns a function that does the encryption and resolves with the data key. */
export async function planNodeEncryption(
  init: EncryptNodeInit,
): Promise<() => Promise<Uint8Array>> {
  const files = readNodeFiles(init.configFile)
  const parts = await partsOfNode(files)
  const registry = groupRegistryOf(files)
  const groups = registry.ids().map((id) => {
    const settings = registry.read(id)
    const ofGroup = groupPartsOf(settings, { parts })
    assertOffered('encrypt', ofGroup, settings)
    assertNoPlainLog(settings)
    const { dataFolder, genesis } = settings
    return { dataFolder, consensusType: genesis.consensusType, storage: ofGroup.storage }
  })
  for (const group of groups) {
    assertStorage(group)
    if (parts?.storage === undefined) assertKnownFiles(databaseOf(group.dataFolder))
    await assertStopped(group.dataFolder)
  }
  await init.beforeChanges?.()
  return async () => {
    const encryption = await enableEncryption(init)
    encryptKeys(files, encryption, init.isForCppNode)
    for (const id of registry.ids())
      await openDocumentKey(documentPlaceOf(registry.read(id), { ...init, encryption }))
    for (const group of groups) {
      const progress = (keys: number): void => init.progress?.(databaseOf(group.dataFolder), keys)
      await encryptGroup({ ...group, encryption, progress })
    }
    return encryption.dataKey
  }
}

/**
 * Replaces `cipher_data_key` in `config.ini` by the same data key, encrypted with the present super key of the key
 * manager. The node can run meanwhile: it reads the value at its next start.
 */
export async function renewCipher(configFile: string): Promise<void> {
  const { encryption } = parseNodeConfig(readText(configFile), configFile)
  if (encryption === undefined) return
  const dataKey = fromUtf8(await requestDataKey(encryption, { waitMs: 0 }))
  const cipher = await requestCipher(encryption.keyManager, dataKey)
  writeSecurity(configFile, { cipher_data_key: cipher })
}

/** Gives a node a data key, unless it has one. It reads only `config.ini`. Throws `NODE_KEY_MANAGER`. */
export async function enableEncryption(init: EncryptNodeInit): Promise<DataEncryption> {
  const { configFile, suite, random, keyManager } = init
  const { encryption } = parseNodeConfig(readText(configFile), configFile)
  if (encryption !== undefined) {
    return createDataEncryption(suite, await requestDataKey(encryption, { waitMs: 0 }))
  }
  const dataKey = toHex(random.bytes(DATA_KEY_BYTES))
  const address = parseEndpoint(keyManager)
  const cipherDataKey = await requestCipher(address, dataKey)
  // Asks the key manager for the new key before storing anything, because a key that it cannot return must not be used.
  const returned = await requestDataKey({ keyManager: address, cipherDataKey }, { waitMs: 0 })
  writeSecurity(configFile, {
    enable: 'true',
    key_manager_ip: address.host,
    key_manager_port: String(address.port),
    cipher_data_key: cipherDataKey,
  })
  return createDataEncryption(suite, returned)
}

/** Encrypts the keys that an encrypted node has got since `bcos-ts encrypt`. Does nothing for another node. Throws `NODE_KEY_MANAGER`. */
export async function encryptNewKeys(configFile: string): Promise<void> {
  const files = readNodeFiles(configFile)
  const { encryption, chain } = files.config
  if (encryption === undefined) return
  encryptKeys(
    files,
    createDataEncryption(
      chain.isGuomi ? guomiSuite : standardSuite,
      await requestDataKey(encryption),
    ),
  )
}

/** Sets keys of the section on disk encryption in `config.ini`. */
export function writeSecurity(configFile: string, values: Readonly<Record<string, string>>): void {
  const file = resolve(configFile)
  const edit = (text: string): string =>
    withKeys(text, /^\s*\[data_secure\]/m.test(text) ? 'data_secure' : 'storage_security', values)
  editFile(file, edit)
}

/** Encrypts every private key of the node, in the format of protocol/key-files §2. */
function encryptKeys(node: NodeFiles, { files }: DataEncryption, isForCppNode = false): void {
  const { path, key, encryptionKey = 'gmennode.key' } = node.config.certificates
  const place = (name: string): string => join(resolve(node.folder, path), name)
  const plainInCpp = [encryptionKey, 'channel_cert/node.key'].map(place)
  for (const file of [place(key), place('origin_cert/node.key'), ...plainInCpp, ownTlsKey(node)]) {
    if (file === undefined || !existsSync(file)) continue
    const [text, staysPlain] = [readPem(file), isForCppNode && plainInCpp.includes(file)]
    if (isEncryptedKey(text) !== staysPlain) continue
    const next = staysPlain ? readableKey(text, file, files) : encryptKeyFile(files, text)
    replaceFile(file, next, statSync(file).mode)
  }
}
