/**
 * Prepares and installs the key that replaces an organisation's node key after the current one has been revoked.
 * @module
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { systemRandom, toHex } from '@bcos-ts/common'
import { makeFolder, moveFile, removeDrafts, replaceFile } from '@bcos-ts/common/internal/files'
import type { KeyPair } from '@bcos-ts/crypto'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { isPkcs11Uri, openPrivateKey } from '@bcos-ts/crypto/internal/pkcs11'
import { type EcKeyPair, generateNodeKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import { passFirstNodeId } from '@bcos-ts/node/internal'
import { memberPath, NodeNotAddedError, UsageError } from '@bcos-ts/shell/internal'
import { readSecretText, sealSecret } from '@bcos-ts/shell/internal/secrets'
import { type AllianceSettings, filesOf, readSettings } from '../settings.ts'
import { saveKeyCopy } from './key-copy.ts'
import { rootFileOf } from './root-key.ts'
import { keyTextOf, openTokenKeys } from './token-keys.ts'

type Suite = Pick<AllianceSettings, 'isGuomi'>
type PresentNode = Suite & { readonly nodeKeys?: KeyPair }

const SECRET_MODE = 0o600

/**
 * The base names of a node's key files. The first key gives the node its id, and national cryptography adds an
 * encryption key.
 */
function keyNames({ isGuomi }: Suite): readonly [string, ...string[]] {
  return isGuomi ? ['gmnode', 'gmennode'] : ['node']
}

function nextFolder(folder: string): string {
  return memberPath(folder, 'nextKeys')
}

const nextKeyFile = (folder: string, suite: Suite): string =>
  join(nextFolder(folder), `${keyNames(suite)[0]}.key`)

/**
 * Prepares the next node key, and returns its node id. `address` is a PKCS#11 address, or `file` to generate a key
 * file. Throws `CLI_USAGE` and the errors of the HSM.
 */
export function nameNextKey(folder: string, address: string): string {
  const settings = readSettings(folder)
  if (settings.furtherNodeOf !== undefined)
    throw new UsageError(
      folder,
      'a further node is replaced with "alliance remove-node" and "add-node"',
    )
  const { nodeKey = generateNodeKey(settings.isGuomi ? 'sm2' : 'secp256k1', systemRandom) } =
    address === 'file' ? {} : openTokenKeys({ nodeKey: address }, settings)
  const nodeId = toHex(nodeKey.publicKey)
  const file = nextKeyFile(folder, settings)
  if (existsSync(file)) {
    if (readSecretText(file) === keyTextOf(nodeKey)) return nodeId
    throw new UsageError(
      file,
      'another key is prepared; delete this file, unless "alliance members" already shows its node id',
    )
  }
  const [{ key: root }] = certificatesFromPem(
    readFileSync(rootFileOf(folder, settings, 'crt'), 'utf8'),
  )
  // Refuse the root key, and any key whose id is in config.ini, which lists all current and revoked nodes.
  if (
    (root.kind === 'ec' && root.nodeId === nodeId) ||
    readFileSync(filesOf(folder).config, 'utf8').includes(nodeId)
  ) {
    throw new UsageError(
      '--node-key',
      'a node or the organisation has used this key; name a new one',
    )
  }
  makeFolder(nextFolder(folder))
  writeKey(file, keyTextOf(nodeKey))
  return nodeId
}

/**
 * Throws `CLI_USAGE` if the node key is in an HSM and no next key has been named, because a key file must never replace
 * it silently. Pass `nodeKeys` if the key's file is encrypted, and so cannot be inspected.
 */
export function assertNextKey(folder: string, node: PresentNode): void {
  const file = join(filesOf(folder).conf, `${keyNames(node)[0]}.key`)
  const isInToken =
    node.nodeKeys?.token !== undefined ||
    (existsSync(file) && isPkcs11Uri(readFileSync(file, 'utf8').trim()))
  if (!isInToken || existsSync(nextKeyFile(folder, node))) return
  throw new UsageError(
    file,
    'the key is in a token; name its successor with "bcos-ts alliance next-key --node-key ADDRESS"',
  )
}

export function preparedNodeId(folder: string, suite: Suite): string | undefined {
  const file = nextKeyFile(folder, suite)
  return existsSync(file) ? nodeIdIn(file) : undefined
}

/**
 * Creates the next node keys unless they are prepared already, and returns the new node id. `given` is used instead of
 * a generated signing key. Throws like {@link assertNextKey}.
 */
export function prepareNodeKeys(folder: string, suite: PresentNode, given?: EcKeyPair): string {
  assertNextKey(folder, suite)
  const next = nextFolder(folder)
  makeFolder(next)
  const names = keyNames(suite)
  for (const name of names) {
    const file = join(next, `${name}.key`)
    if (existsSync(file)) continue
    const keys =
      (name === names[0] ? given : undefined) ??
      generateNodeKey(suite.isGuomi ? 'sm2' : 'secp256k1', systemRandom)
    writeKey(file, privateKeyToPem(keys))
  }
  return nodeIdIn(nextKeyFile(folder, suite))
}

/** Moves the prepared keys into the node's `conf` folder. Repeating it after an interruption is safe. */
export function usePreparedKeys(folder: string, suite: Suite): void {
  const { conf } = filesOf(folder)
  const next = nextFolder(folder)
  const names = keyNames(suite)
  if (existsSync(nextKeyFile(folder, suite))) {
    const keys = openPrivateKey(readSecretText(nextKeyFile(folder, suite)))
    const idFile = join(conf, `${names[0]}.nodeid`)
    const nodeId = toHex(keys.publicKey)
    const previous = existsSync(idFile) ? readFileSync(idFile, 'utf8').trim() : nodeId
    if (previous !== nodeId) passFirstNodeId(conf, previous, nodeId)
    replaceFile(idFile, `${nodeId}\n`)
    // Update the encrypted copy now, or a recovery would overwrite the new key with the old one.
    saveKeyCopy(folder, keys)
  }
  for (const name of names) {
    const file = join(next, `${name}.key`)
    if (existsSync(file)) moveFile(file, join(conf, `${name}.key`))
  }
  rmSync(next, { recursive: true, force: true })
}

function nodeIdIn(file: string): string {
  return toHex(openPrivateKey(readSecretText(file)).publicKey)
}

/**
 * Runs a shell script in its own session, so that a node which it starts outlives the agent. Throws if the script
 * fails.
 */
export async function runScript(file: string): Promise<void> {
  const child = spawn('sh', [file], { detached: true, stdio: ['ignore', 'pipe', 'ignore'] })
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')])
  if (child.exitCode !== 0) throw new NodeNotAddedError(`${file}: ${output.trim()}`)
}

/**
 * Stops a member's node and agent, and its managed web console and relay. A key manager in the folder keeps running,
 * because it is needed to decrypt the node's keys.
 */
export async function stopNodeAndAgent(folder: string): Promise<void> {
  for (const name of ['keptConsole', 'keptRelay'] as const) {
    const script = join(memberPath(folder, name), 'stop.sh')
    if (existsSync(script)) await runScript(script)
  }
  for (const name of ['agent', 'node'] as const)
    await runScript(join(memberPath(folder, name), 'stop.sh'))
}

/** Writes a recovered node key into the node's `conf` folder. A prepared next key is left untouched. */
export function restoreNodeKey(folder: string, keys: EcKeyPair): void {
  const { conf } = filesOf(folder)
  const [name, second] = keyNames({ isGuomi: keys.curve === 'sm2' })
  writeKey(join(conf, `${name}.key`), keyTextOf(keys))
  replaceFile(join(conf, `${name}.nodeid`), `${toHex(keys.publicKey)}\n`)
  if (second === undefined || existsSync(join(conf, `${second}.key`))) return
  writeKey(join(conf, `${second}.key`), privateKeyToPem(generateNodeKey('sm2', systemRandom)))
}

/**
 * Writes a key file, encrypted if the member is. First removes temporary files of a killed run, which could otherwise
 * keep a key in plain text after the member is encrypted.
 */
function writeKey(file: string, key: string): void {
  removeDrafts(file)
  replaceFile(file, sealSecret(file, key), SECRET_MODE)
}
