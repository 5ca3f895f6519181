import { getHashes, hash } from 'node:crypto'
import { bytesArgument } from '@bcos-ts/common/internal'
import { type WithBytes, withBytes } from '../bytes.ts'
import type { HashEngine } from '../hash.ts'

function sm3(message: Uint8Array): Uint8Array {
  const digest = hash('sm3', bytesArgument(message, 'message'), 'buffer')
  return new Uint8Array(digest.buffer, digest.byteOffset, digest.length)
}

/** SM3 of Node's OpenSSL; `undefined` if it was built without. */
export function opensslSm3(): WithBytes<HashEngine> | undefined {
  return getHashes().includes('sm3') ? withBytes({ engine: 'node:crypto', hash: sm3 }) : undefined
}
