/**
 * A node key that only the root key can open (protocol/closed-groups §8). A group with fewer than four sealers needs the
 * old key for the block that replaces it.
 * @module
 */
import { createCipheriv, createHash, hkdfSync } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { concatBytes, fromHex, isBcosError, isHex, systemRandom, toHex } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { type EcKeyPair, generateNodeKey } from '@bcos-ts/crypto/key-file'
import { sharedSecretOf } from '@bcos-ts/crypto/pkcs11'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal'
import { rootFileOf } from './root-key.ts'

const POINT_BYTES = 64
const SECRET_BYTES = 32

/** Hexadecimal digits: a new public key, the node id, and the masked secret. */
export function encryptNodeKey(node: EcKeyPair, rootPublicKey: Uint8Array): string {
  const once = generateNodeKey(node.curve, systemRandom)
  const head = concatBytes(once.publicKey, node.publicKey)
  return toHex(
    concatBytes(head, masked(node.secretKey, maskOf(sharedSecretOf(once, rootPublicKey), head))),
  )
}

/** `undefined` for a damaged copy, and for another root key. */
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

/** The mask of a present copy, and that of a copy of an earlier release, unless the token keeps the shared secret inside. */
function masksOf(root: EcKeyPair, head: Uint8Array): readonly Uint8Array[] {
  const once = head.subarray(0, POINT_BYTES)
  try {
    const shared = sharedSecretOf(root, once)
    const former = hkdfSync('sha256', shared, head, 'copy of a node key', SECRET_BYTES)
    return [maskOf(shared, head), new Uint8Array(former)]
  } catch (error) {
    const { token } = root
    if (!isBcosError(error, 'CRYPTO_KEY_MODULE') || token?.deriveAndEncrypt === undefined)
      throw error
    return [token.deriveAndEncrypt(once, blocksOf(head))]
  }
}

/** A token can compute it without revealing the shared secret. */
function maskOf(shared: Uint8Array, head: Uint8Array): Uint8Array {
  return new Uint8Array(createCipheriv('aes-256-ecb', shared, null).update(blocksOf(head)))
}

function blocksOf(head: Uint8Array): Uint8Array {
  return new Uint8Array(createHash('sha256').update(head).digest())
}

function masked(secret: Uint8Array, mask: Uint8Array): Uint8Array {
  return mask.map((byte, index) => byte ^ secret[index]!)
}

/** Where an agent keeps the copy of the key of its node. */
export function keyCopyFile(folder: string): string {
  return memberPath(folder, 'nodeKeyCopy')
}

/** Returns the copy. A key in a token has none. */
export function saveKeyCopy(folder: string, node: EcKeyPair): string | undefined {
  const [{ key }] = certificatesFromPem(
    readFileSync(rootFileOf(folder, { isGuomi: node.curve === 'sm2' }, 'crt'), 'utf8'),
  )
  const copy =
    node.token === undefined && key.kind === 'ec' ? encryptNodeKey(node, key.publicKey) : undefined
  writeMemberFile(folder, 'nodeKeyCopy', `${copy ?? ''}\n`)
  return copy
}
