/**
 * The ciphers of an encrypted member, and the way to its data key (protocol/key-files §5). Only such a member loads this module.
 * @module
 */
import { readFileSync } from 'node:fs'
import { fromHex, isBcosError, toHex, utf8 } from '@bcos-ts/common'
import { textOfSettings } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import { createDiskCipher, decryptKeyFile, encryptKeyFile } from '@bcos-ts/crypto/disk-encryption'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import {
  createNodeSuites,
  nodeBlockEngines,
  nodeDiskCipherEngines,
} from '@bcos-ts/crypto/internal/node'
import { parseIni } from '@bcos-ts/protocol/internal/ini'
import { askKeyManager, type KeyManagerOptions } from '@bcos-ts/secure-link/internal'
import { MemberLockedError } from '../errors.ts'
import { memberPath } from '../member-folder.ts'

/** Values are padded to a multiple of this, so that a length does not reveal the digits of an amount. */
const PADDING_BYTES = 32
const PADDING_MARK = 0x80
const ID_BYTES = 8

/** What the data key of a member's node does for its other files. */
export interface MemberCipher {
  /** Names the data key in `config.ini` and in each file, and reveals nothing of it. */
  readonly id: string
  /** 32 hexadecimal digits that stand for a text. */
  hide(text: string): string
  seal(name: string, value: Uint8Array): Uint8Array
  /** `undefined` for changed bytes, and for those of another key. */
  open(sealed: Uint8Array): { readonly name: Uint8Array; readonly value: Uint8Array } | undefined
  /** The node reads its own keys in the form of 2.x. */
  sealNodeKey(pem: string): string
  openNodeKey(text: string): string | undefined
}

export async function createMemberCipher(
  suite: SuiteName,
  dataKey: Uint8Array,
): Promise<MemberCipher> {
  const entries = createEntryCipher((await createNodeSuites())[suite], dataKey, nodeBlockEngines())
  const files = createDiskCipher(suite, dataKey, nodeDiskCipherEngines())
  return {
    id: toHex(entries.hide(utf8('member key id')).subarray(0, ID_BYTES)),
    hide: (text) => toHex(entries.hide(utf8(`member ${text}`))),
    seal(name, value) {
      const padded = new Uint8Array(PADDING_BYTES * Math.ceil((value.length + 1) / PADDING_BYTES))
      padded.set(value)
      padded[value.length] = PADDING_MARK
      return entries.seal({ name: utf8(name), value: padded })
    },
    open: (sealed) =>
      unlessDamaged(() => {
        const { name, value } = entries.open(sealed)
        return { name, value: value.subarray(0, value.lastIndexOf(PADDING_MARK)) }
      }),
    sealNodeKey: (pem) => encryptKeyFile(files, pem),
    openNodeKey: (text) => unlessDamaged(() => decryptKeyFile(files, text)),
  }
}

function unlessDamaged<T>(open: () => T): T | undefined {
  try {
    return open()
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

/** Asks the key manager of the member's node for the data key with this id. Throws `CLI_MEMBER_LOCKED`. */
export async function requestMemberCipher(
  folder: string,
  id: string,
  options: KeyManagerOptions,
): Promise<MemberCipher> {
  const file = memberPath(folder, 'config')
  const ini = parseIni(textOfSettings(readFileSync(file)), file)
  const section =
    ini.entry('storage_security.enable') === undefined ? 'data_secure' : 'storage_security'
  const setting = (key: string, usual = ''): string => ini.text(`${section}.${key}`, usual)
  const errorOf = (address: string, reason: string, cause?: unknown): Error =>
    new MemberLockedError(
      folder,
      `the key manager at ${address} did not return their key: ${reason}; start it, or correct storage_security in config.ini`,
      cause,
    )
  const answer = await askKeyManager(
    { host: setting('key_manager_ip'), port: Number(setting('key_manager_port', '20000')) },
    { method: 'decDataKey', text: setting('cipher_data_key'), errorOf },
    options,
  )
  const suite = ini.boolean('chain.sm_crypto', false) ? 'guomi' : 'standard'
  const cipher = await createMemberCipher(suite, fromHex(answer))
  if (cipher.id === id) return cipher
  throw new MemberLockedError(
    folder,
    'the key manager has returned another data key; put back cipher_data_key and member_key_id in config.ini, and check the super key',
  )
}
