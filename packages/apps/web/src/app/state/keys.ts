/**
 * Keys of users. They are stored in this browser, encrypted with a passphrase, and never sent.
 * @module
 */
import { fromHex, recordOf, toHex } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import { changeStoredList, readStoredList, useStored } from './storage.ts'

const STORED = 'keys'
const ROUNDS = 600_000
const SALT_BYTES = 16
const NONCE_BYTES = 12

export interface StoredKey {
  readonly name: string
  /** The address of the key's account: 40 digits. */
  readonly address: string
  readonly suite: SuiteName
  readonly rounds: number
  readonly salt: string
  readonly nonce: string
  readonly sealed: string
}

/** Whether this browser can store keys. Browsers have encryption only for pages of this machine and over HTTPS. */
export const canKeepKeys: boolean = globalThis.isSecureContext

export function storedKeys(suite: SuiteName): readonly StoredKey[] {
  return allKeys().filter((key) => key.suite === suite)
}

/** The keys that this browser stores for a suite. The result follows the changes of all tabs. */
export function useStoredKeys(suite: SuiteName): readonly StoredKey[] {
  return useStored(STORED, allKeys).filter((key) => key.suite === suite)
}

export function storeKey(key: StoredKey): boolean {
  return changeStoredList(STORED, isKey, (keys) => [...keysBeside(key, keys), key])
}

export function removeKey(key: StoredKey): void {
  changeStoredList(STORED, isKey, (keys) => keysBeside(key, keys))
}

const keysBeside = ({ address, suite }: StoredKey, keys: readonly StoredKey[]) =>
  keys.filter((one) => one.address !== address || one.suite !== suite)

export async function sealKey(
  secretKey: Uint8Array,
  passphrase: string,
  owner: Pick<StoredKey, 'name' | 'address' | 'suite'>,
): Promise<StoredKey> {
  const salt = crypto.getRandomValues(new Uint8Array(SALT_BYTES))
  const nonce = crypto.getRandomValues(new Uint8Array(NONCE_BYTES))
  const key = await keyOf(passphrase, salt, ROUNDS)
  const cipher = { name: 'AES-GCM', iv: nonce }
  const sealed = await crypto.subtle.encrypt(cipher, key, new Uint8Array(secretKey))
  return {
    ...owner,
    rounds: ROUNDS,
    salt: toHex(salt),
    nonce: toHex(nonce),
    sealed: toHex(new Uint8Array(sealed)),
  }
}

/** Decrypts a stored key; `undefined` for a wrong passphrase. */
export async function openKey(
  stored: StoredKey,
  passphrase: string,
): Promise<Uint8Array | undefined> {
  const { salt, nonce, sealed, rounds } = stored
  const key = await keyOf(passphrase, fromHex(salt).slice(), rounds)
  const cipher = { name: 'AES-GCM', iv: fromHex(nonce).slice() }
  try {
    return new Uint8Array(await crypto.subtle.decrypt(cipher, key, fromHex(sealed).slice()))
  } catch {
    return undefined
  }
}

async function keyOf(
  passphrase: string,
  salt: Uint8Array<ArrayBuffer>,
  iterations: number,
): Promise<CryptoKey> {
  const text = new TextEncoder().encode(passphrase.normalize('NFKC'))
  const base = await crypto.subtle.importKey('raw', text, 'PBKDF2', false, ['deriveKey'])
  return crypto.subtle.deriveKey(
    { name: 'PBKDF2', hash: 'SHA-256', salt, iterations },
    base,
    { name: 'AES-GCM', length: 256 },
    false,
    ['encrypt', 'decrypt'],
  )
}

function allKeys(): readonly StoredKey[] {
  return readStoredList(STORED, isKey)
}

function isKey(value: unknown): value is StoredKey {
  const key: Partial<Record<keyof StoredKey, unknown>> = recordOf(value)
  const texts = [key.name, key.address, key.suite, key.salt, key.nonce, key.sealed]
  return typeof key.rounds === 'number' && texts.every((one) => typeof one === 'string')
}
