/**
 * Encrypts the data and the private keys of a stopped node. It can be repeated after an interruption.
 * @module
 */
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { bytesToText, fromUtf8, type RandomSource, textToBytes, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { encryptKeyFile } from '@bcos-ts/crypto/disk-encryption'
import { parseEndpoint } from '@bcos-ts/network'
import type { ByteStore, ByteWrite } from '@bcos-ts/protocol/ports'
import { createLevelByteStore, ENCRYPTION_MARK, withLayers } from '@bcos-ts/storage-crud/bytes'
import { assertStopped } from '../backup/assert-stopped.ts'
import { withKeys } from '../config/edit-ini.ts'
import { parseNodeConfig } from '../config/node-config.ts'
import { sealReport } from '../difference/difference-file.ts'
import { replaceFile, syncFolder } from '../durable-file.ts'
import { EncryptionNotOfferedError } from '../errors.ts'
import { groupRegistryOf } from '../groups/file-registry.ts'
import { databaseOf } from '../lanes/thread-data.ts'
import { type NodeFiles, readNodeFiles, readText } from '../node-files.ts'
import { SNAPSHOTS_FOLDER } from '../snapshot/piece-files.ts'
import { rewriteVotes, votesFolder } from '../vote-file.ts'
import {
  createDataEncryption,
  type DataEncryption,
  isEncryptedKey,
  openVotes,
  sealVotes,
} from './data-encryption.ts'
import { requestCipher, requestDataKey } from './key-manager.ts'

export interface EncryptNodeInit {
  readonly configFile: string
  /** `host:port`, used when `config.ini` names none. */
  readonly keyManager: string
  readonly suite: CryptoSuite
  readonly random: RandomSource
  /** Called with the folder of a database and the number of entries that are encrypted. */
  readonly progress?: (folder: string, entries: number) => void
}

const DATA_KEY_BYTES = 32
const BATCH_ENTRIES = 1000

/**
 * Throws `STORAGE_OPEN_FAILED` when the node runs, `NODE_KEY_MANAGER`, and `NODE_ENCRYPTION_NOT_OFFERED` for groups in a
 * database server. Before the first change, it checks that all
 * databases can be opened.
 */
export async function encryptNode(init: EncryptNodeInit): Promise<void> {
  const { configFile } = init
  const groups = dataFoldersOf(readNodeFiles(configFile))
  for (const { folder } of groups) await assertStopped(databaseOf(folder))
  const encryption = await enableEncryption(init)
  encryptKeys(readNodeFiles(configFile), encryption)
  for (const { folder, votes } of groups) {
    await encryptDatabase(databaseOf(folder), encryption, init.progress ?? (() => {}))
    rewriteVotes(votes, (record) =>
      sealVotes(openVotes(record, encryption.entries), encryption.entries),
    )
    encryptReports(folder, encryption)
    // The node writes new ones.
    rmSync(join(folder, SNAPSHOTS_FOLDER), { recursive: true, force: true })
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

function dataFoldersOf(files: NodeFiles) {
  const registry = groupRegistryOf(files)
  return registry.ids().map((id) => {
    const { dataFolder: folder, genesis, config, settingsFile } = registry.read(id)
    if (config.storage.database !== undefined) throw new EncryptionNotOfferedError(settingsFile)
    return { folder, votes: votesFolder(folder, genesis.consensusType) }
  })
}

async function enableEncryption(init: EncryptNodeInit): Promise<DataEncryption> {
  const { configFile, suite, random, keyManager } = init
  const { encryption } = parseNodeConfig(readText(configFile), configFile)
  if (encryption !== undefined) {
    return createDataEncryption(suite, await requestDataKey(encryption, { waitMs: 0 }))
  }
  const dataKey = toHex(random.bytes(DATA_KEY_BYTES))
  const address = parseEndpoint(keyManager)
  const cipherDataKey = await requestCipher(address, dataKey)
  // A key that the manager cannot return must not be used.
  const returned = await requestDataKey({ keyManager: address, cipherDataKey }, { waitMs: 0 })
  writeSecurity(configFile, {
    enable: 'true',
    key_manager_ip: address.host,
    key_manager_port: String(address.port),
    cipher_data_key: cipherDataKey,
  })
  return createDataEncryption(suite, returned)
}

function writeSecurity(configFile: string, values: Readonly<Record<string, string>>): void {
  const file = resolve(configFile)
  // One character per byte, so that comments in any encoding stay unchanged.
  const text = bytesToText(readFileSync(file))
  const section = /^\s*\[data_secure\]/m.test(text) ? 'data_secure' : 'storage_security'
  replaceFile(file, textToBytes(withKeys(text, section, values)), statSync(file).mode)
}

/** The files that C++ nodes encrypt too (protocol/key-files §2). */
function encryptKeys({ folder, config }: NodeFiles, { files }: DataEncryption): void {
  const certificates = resolve(folder, config.certificates.path)
  const names = [config.certificates.key, ...(config.chain.isGuomi ? ['origin_cert/node.key'] : [])]
  for (const file of names.map((name) => join(certificates, name))) {
    if (!existsSync(file)) continue
    const text = readText(file)
    if (!isEncryptedKey(text)) replaceFile(file, encryptKeyFile(files, text), statSync(file).mode)
  }
}

/** Copies the database into an encrypted one and replaces it. */
async function encryptDatabase(
  path: string,
  { entries }: DataEncryption,
  progress: (folder: string, entries: number) => void,
): Promise<void> {
  const [draft, former] = [`${path}.encrypting`, `${path}.plain`]
  // An earlier run ended between the two renames.
  if (!existsSync(path) && existsSync(former)) renameSync(draft, path)
  if (!existsSync(path)) return
  if (!(await isEncrypted(path))) {
    rmSync(draft, { recursive: true, force: true })
    const from = withLayers(createLevelByteStore({ path }), { path })
    const to = withLayers(createLevelByteStore({ path: draft }), { path: draft, cipher: entries })
    await from.start()
    await to.start()
    try {
      await copyEntries(from, to, (count) => progress(path, count))
    } finally {
      await from.stop()
      await to.stop()
    }
    renameSync(path, former)
    renameSync(draft, path)
    syncFolder(join(path, '..'))
  }
  rmSync(former, { recursive: true, force: true })
}

async function isEncrypted(path: string): Promise<boolean> {
  const store = createLevelByteStore({ path })
  await store.start()
  try {
    return store.get(ENCRYPTION_MARK) !== undefined
  } finally {
    await store.stop()
  }
}

async function copyEntries(
  from: ByteStore,
  to: ByteStore,
  progress: (entries: number) => void,
): Promise<void> {
  let batch: ByteWrite[] = []
  let count = 0
  const write = async (): Promise<void> => {
    await to.write(batch)
    count += batch.length
    batch = []
    progress(count)
  }
  for await (const [key, value] of from.range()) {
    batch.push({ key, value })
    if (batch.length === BATCH_ENTRIES) await write()
  }
  await write()
}

/** Reports on different results contain rows. */
function encryptReports(folder: string, { entries }: DataEncryption): void {
  if (!existsSync(folder)) return
  for (const name of readdirSync(folder)) {
    if (!/^difference-\d+\.json$/.test(name)) continue
    const file = join(folder, name)
    const text = readFileSync(file, 'utf8').trim()
    if (text.startsWith('{')) replaceFile(file, `${sealReport(text, entries)}\n`)
  }
}
