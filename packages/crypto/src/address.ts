import { toHex } from '@bcos-ts/common'
import type { HashFunction } from './hash.ts'

/** The same in both suites: the end of the hash of a public key. */
export const ADDRESS_BYTES = 20

/** Last 20 bytes of the suite hash of X || Y (protocol/cryptography §5). */
export function addressOf(hash: HashFunction, publicKey: Uint8Array): Uint8Array {
  return hash(publicKey).slice(32 - ADDRESS_BYTES)
}

/** 128 lower-case hexadecimal digits of X || Y, which identify sealers, observers and peers (protocol/cryptography §5). */
export function nodeIdOf(publicKey: Uint8Array): string {
  return toHex(publicKey)
}
