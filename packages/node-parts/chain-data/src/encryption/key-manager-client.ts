/**
 * What a node asks its key manager (protocol/key-files §2).
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import {
  askKeyManager,
  type KeyManagerAddress,
  type KeyManagerOptions,
} from '@bcos-ts/secure-link/internal'
import { KeyManagerError } from '../errors.ts'

const errorOf = (address: string, reason: string, cause?: unknown): Error =>
  new KeyManagerError(address, reason, cause)

/** The data key of a node. Throws `NODE_KEY_MANAGER`. */
export async function requestDataKey(
  {
    keyManager,
    cipherDataKey,
  }: { readonly keyManager: KeyManagerAddress; readonly cipherDataKey: string },
  options: KeyManagerOptions = {},
): Promise<Uint8Array> {
  const question = { method: 'decDataKey', text: cipherDataKey, errorOf } as const
  return fromHex(await askKeyManager(keyManager, question, options))
}

/** The `cipher_data_key` for a new data key. Throws `NODE_KEY_MANAGER`. */
export async function requestCipher(
  keyManager: KeyManagerAddress,
  dataKey: string,
): Promise<string> {
  return askKeyManager(keyManager, { method: 'encDataKey', text: dataKey, errorOf }, { waitMs: 0 })
}
