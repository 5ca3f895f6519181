/**
 * Gives the data key in a backup to a key manager, so that a recovered node stays encrypted.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { endpointOf } from '@bcos-ts/alliance/internal'
import { isLoopback } from '@bcos-ts/chain-builder/internal/neighbours'
import {
  quote,
  startProcessScript,
  stopProcessScript,
} from '@bcos-ts/chain-builder/internal/scripts'
import { requestCipher, requestDataKey } from '@bcos-ts/chain-data/internal'
import { equalBytes, fromUtf8, isBcosError, systemRandom, toHex } from '@bcos-ts/common/internal'
import { makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { parseNodeConfig, writeSecurity } from '@bcos-ts/node/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { dataKeyIn, newestTextIn, type OpenBackup } from '@bcos-ts/recovery/internal'
import { MEMBER_FOLDER, parseEndpointText, UsageError } from '@bcos-ts/shell/internal'
import { isSealed } from '@bcos-ts/shell/internal/secrets'
import { runScript } from '../keys/next-node.ts'
import { rootFileOf } from '../keys/root-key.ts'
import { filesOf } from '../settings.ts'
import type { Losses } from './losses.ts'

const MANAGER = { name: 'key-manager', pidFile: 'key-manager.pid', file: 'key-manager.log' }

/** The value of `--key-manager` for a key manager whose super key lies beside the member's folder. */
const SAME_DISK = 'same-disk'

type Address = { readonly host: string; readonly port: number }

interface Request {
  readonly folder: string
  /** The text of `config.ini`. */
  readonly config: string
  readonly dataKey: Uint8Array | undefined
  /** `HOST:PORT` of a key manager that the user has named, or {@link SAME_DISK}. */
  readonly keyManager: string | undefined
}

const encryptionOf = (config: string) => parseNodeConfig(config, 'config.ini').encryption

/**
 * The text of `config.ini` after the recovery. A lost one whose backup is older than the encryption gets the data key of
 * the newest backup, so that no key is restored plain. Throws `CLI_USAGE` if that key is lost.
 */
export async function configToRestore(run: {
  readonly folder: string
  readonly backup: OpenBackup
  readonly losses: Losses
  readonly request: { readonly plainKeys?: boolean | undefined }
}): Promise<string> {
  const { folder, backup, losses } = run
  const { path } = MEMBER_FOLDER.config
  const isLost = losses.files.some(({ entry }) => entry.path === path)
  const chosen = encryptionOf(losses.config)
  if (!isLost || chosen?.memberKeyId !== undefined) return losses.config
  const newest = encryptionOf((await newestTextIn(backup, path)) ?? losses.config)
  if (newest !== undefined && (await dataKeyIn(backup)) !== undefined) {
    const section = /^\s*\[data_secure\]/m.test(losses.config) ? 'data_secure' : 'storage_security'
    return withKeys(losses.config, section, {
      enable: 'true',
      key_manager_ip: newest.keyManager.host,
      key_manager_port: String(newest.keyManager.port),
      cipher_data_key: newest.cipherDataKey,
      ...(newest.memberKeyId !== undefined && { member_key_id: newest.memberKeyId }),
    })
  }
  const root = rootFileOf(folder, losses.settings, 'key')
  const wasEncrypted =
    backup.latest.dataKey !== undefined || (existsSync(root) && isSealed(readFileSync(root)))
  if (!wasEncrypted || run.request.plainKeys === true) return losses.config
  throw new UsageError(
    `backup ${backup.index.number}`,
    'it is older than the encryption of the member, and no later one here has the data key intact. Name another copy with --backups, or add --plain-keys and then run "bcos-ts encrypt"',
  )
}

/**
 * Plans how the recovered node gets its data key, without changing the folder. Call the returned function after the
 * files are restored. It resolves with a note for the user, if any. Throws `CLI_USAGE` and `NODE_KEY_MANAGER`.
 */
export async function planEncryption(request: Request): Promise<() => Promise<string | undefined>> {
  const { folder, dataKey } = request
  const given = request.keyManager === SAME_DISK ? undefined : request.keyManager
  const { encryption, chain } = parseNodeConfig(request.config, 'config.ini')
  if (encryption === undefined || dataKey === undefined) return () => Promise.resolve(undefined)
  const address =
    given === undefined ? encryption.keyManager : parseEndpointText(given, '--key-manager')
  const knowsKey = async (cipherDataKey: string): Promise<boolean> => {
    const found = await requestDataKey({ keyManager: address, cipherDataKey }, { waitMs: 0 }).catch(
      ifRefused,
    )
    return found !== undefined && equalBytes(found, dataKey)
  }
  const use = async (cipher: string): Promise<string> => {
    if (!(await knowsKey(cipher)))
      throw new UsageError('--key-manager', `${endpointOf(address)} does not return the data key`)
    const values = {
      key_manager_ip: address.host,
      key_manager_port: String(address.port),
      cipher_data_key: cipher,
    }
    writeSecurity(filesOf(folder).config, values)
    return `The node stays encrypted, with the key manager at ${endpointOf(address)}.`
  }
  if (await knowsKey(encryption.cipherDataKey))
    return () => (given === undefined ? Promise.resolve(undefined) : use(encryption.cipherDataKey))
  const wrap = (): Promise<string> => requestCipher(address, fromUtf8(dataKey))
  // Send the data key to another machine only if the user names it, because the old address may have a new owner.
  const isHere = isLoopback(address.host)
  const cipher =
    given === undefined ? (isHere ? await wrap().catch(ifRefused) : undefined) : await wrap()
  if (cipher !== undefined) return () => use(cipher)
  if (!isHere || !(request.keyManager === SAME_DISK || existsSync(join(folder, MANAGER.name)))) {
    const start = `bcos-ts key-manager --super-key FILE --new${chain.isGuomi ? ' --guomi' : ''}`
    throw new UsageError(
      '--key-manager',
      `the node is encrypted, and the key manager at ${endpointOf(address)} does not return its key. Start it. If it is lost, start a new one with "${start}", and name its address with this option${isHere ? `. With the value ${SAME_DISK}, this command starts one, whose super key lies beside the folder and does not protect a stolen disk` : ''}`,
    )
  }
  return async () => {
    const superKey = await startOwnManager(folder, address, chain.isGuomi)
    return `${await use(await wrap())} That one was lost too, so start_all.sh now starts one with the super key in ${superKey}. Here that key does not protect a stolen disk. Move it to another disk, and write its new path into key-manager/start.sh.`
  }
}

function ifRefused(error: unknown): undefined {
  if (!isBcosError(error, 'NODE_KEY_MANAGER')) throw error
  return undefined
}

/**
 * Sets up and starts a key manager in the member's folder. Resolves with the path of its super key. That file lies
 * outside the folder, so that no copy of the folder contains it.
 */
async function startOwnManager(
  folder: string,
  { host, port }: Address,
  isGuomi: boolean,
): Promise<string> {
  const superKey = `${resolve(folder)}.super-key`
  if (!existsSync(superKey)) replaceFile(superKey, `${toHex(systemRandom.bytes(32))}\n`, 0o600)
  const own = join(folder, MANAGER.name)
  makeFolder(own)
  const options = `--super-key ${quote(`../../${basename(superKey)}`)} --host ${quote(host)} --port ${port}${isGuomi ? ' --guomi' : ''}`
  const start = startProcessScript(MANAGER, {
    remark:
      'Starts the key manager of this organisation in the background; does nothing when it runs already.',
    prepare: '',
    command: `../bcos-ts key-manager ${options} --audit "$folder/${MANAGER.file}"`,
    isReady: "output | grep -q 'Key manager:'",
    seconds: 60,
  })
  replaceFile(join(own, 'start.sh'), start, 0o755)
  replaceFile(
    join(own, 'stop.sh'),
    stopProcessScript(MANAGER, { remark: 'Stops the key manager of this organisation.' }),
    0o755,
  )
  await runScript(join(own, 'start.sh'))
  return superKey
}
