import { toHex } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { HashFunction } from './hash.ts'
import { publicKeyArgument } from './key-arguments.ts'

/** Length of an address, which in both suites is the end of the hash of a public key. */
export const ADDRESS_BYTES = 20

/** Last 20 bytes of the suite hash of X || Y (protocol/cryptography §5). */
export function addressOf(hash: HashFunction, publicKey: Uint8Array): Uint8Array {
  publicKey = bytesArgument(publicKey, 'publicKey')
  // A key of 63 bytes is accepted too. A chain takes any 128 characters as a node id, and one that begins with `0x` has only 63 bytes. The
  // blocks of such a chain must still execute.
  const key = publicKey.length === 63 ? publicKey : publicKeyArgument(publicKey)
  return hash(key).slice(32 - ADDRESS_BYTES)
}

/** 128 lower-case hexadecimal digits of X || Y, which identify sealers, observers and peers (protocol/cryptography §5). */
export function nodeIdOf(publicKey: Uint8Array): string {
  return toHex(publicKeyArgument(publicKey))
}
