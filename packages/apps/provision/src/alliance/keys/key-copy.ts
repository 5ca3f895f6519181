/**
 * Encrypts a copy of the node key so that only the root key can open it (protocol/closed-groups §8). The copy is needed
 * after a loss: a group with fewer than four sealers needs the old key to sign the block that replaces it.
 * @module
 */
import { createCipheriv, createHash, hkdfSync } from 'node:crypto'
import { readFileSync } from 'node:fs'
import {
  concatBytes,
  fromHex,
  isBcosError,
  isHex,
  systemRandom,
  toHex,
} from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { type EcKeyPair, generateNodeKey } from '@bcos-ts/crypto/key-file'
import { sharedSecretOf } from '@bcos-ts/crypto/pkcs11'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal'
import { rootFileOf } from './root-key.ts'

const POINT_BYTES = 64
const SECRET_BYTES = 32

/**
 * Encrypts a node key for the holder of the root key. Returns, in hexadecimal, an ephemeral public key, the node id,
 * and the masked secret key.
 */
export function encryptNodeKey(node: EcKeyPair, rootPublicKey: Uint8Array): string {
  const once = generateNodeKey(node.curve, systemRandom)
  const head = concatBytes(once.publicKey, node.publicKey)
  return toHex(
    concatBytes(head, masked(node.secretKey, maskOf(sharedSecretOf(once, rootPublicKey), head))),
  )
}

/** Decrypts a copy of a node key. Returns `undefined` if the copy is damaged, or was made for another root key. */
export function decryptNodeKey(copy: string, root: EcKeyPair): EcKeyPair | undefined {
  if (!isHex(copy, 2 * POINT_BYTES + SECRET_BYTES)) return undefined
  const bytes = fromHex(copy)
  const head = bytes.subarray(0, 2 * POINT_BYTES)
  const suite = root.curve === 'sm2' ? guomiSuite : standardSuite
  const keys = masksOf(root, head)
    .map((mask) => suite.keyPair(masked(bytes.subarray(head.length), mask)))
    .find(({ publicKey }) => toHex(publicKey) === toHex(head.subarray(POINT_BYTES)))
  return keys && { ...keys, curve: root.curve }
}

/**
 * Returns the masks to try on a key copy: that of the current format, and that of the legacy format (HKDF). An HSM that
 * does not reveal the shared secret can compute only the current one.
 */
function masksOf(root: EcKeyPair, head: Uint8Array): readonly Uint8Array[] {
  const once = head.subarray(0, POINT_BYTES)
  try {
    const shared = sharedSecretOf(root, once)
    const legacy = hkdfSync('sha256', shared, head, 'copy of a node key', SECRET_BYTES)
    return [maskOf(shared, head), new Uint8Array(legacy)]
  } catch (error) {
    const { token } = root
    if (!isBcosError(error, 'CRYPTO_KEY_MODULE') || token?.deriveAndEncrypt === undefined)
      throw error
    return [token.deriveAndEncrypt(once, blocksOf(head))]
  }
}

/** Derives the mask from the ECDH secret with AES-ECB, because an HSM can compute that without revealing the secret. */
function maskOf(shared: Uint8Array, head: Uint8Array): Uint8Array {
  return new Uint8Array(createCipheriv('aes-256-ecb', shared, null).update(blocksOf(head)))
}

function blocksOf(head: Uint8Array): Uint8Array {
  return new Uint8Array(createHash('sha256').update(head).digest())
}

function masked(secret: Uint8Array, mask: Uint8Array): Uint8Array {
  return mask.map((byte, index) => byte ^ secret[index]!)
}

/** The path of the file in which the agent stores the encrypted copy of its node's key. */
export function keyCopyFile(folder: string): string {
  return memberPath(folder, 'nodeKeyCopy')
}

/** Encrypts the node key for the root key, saves that copy, and returns it. Returns `undefined` for a key in an HSM. */
export function saveKeyCopy(folder: string, node: EcKeyPair): string | undefined {
  const [{ key }] = certificatesFromPem(
    readFileSync(rootFileOf(folder, { isGuomi: node.curve === 'sm2' }, 'crt'), 'utf8'),
  )
  const copy =
    node.token === undefined && key.kind === 'ec' ? encryptNodeKey(node, key.publicKey) : undefined
  writeMemberFile(folder, 'nodeKeyCopy', `${copy ?? ''}\n`)
  return copy
}
