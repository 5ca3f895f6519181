import { LruMap, toHex } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'

/** The number of verified signatures to remember: enough for a few blocks of a large group. */
const REMEMBERED_MAX = 1024

/**
 * Remembers verified block signatures. They are needed twice: as proof for the previous block, and to check the block
 * itself.
 */
export class CheckedSignatures {
  readonly hash: CryptoSuite['hash']
  readonly #suite: CryptoSuite
  readonly #known = new LruMap<string, boolean>(REMEMBERED_MAX)

  constructor(suite: CryptoSuite) {
    this.#suite = suite
    this.hash = suite.hash
  }

  verify(signature: Uint8Array, digest: Uint8Array, publicKey: Uint8Array): boolean {
    const place = `${toHex(digest)} ${toHex(publicKey)} ${toHex(signature)}`
    const known = this.#known.get(place)
    if (known !== undefined) return known
    const isGood = this.#suite.verify(signature, digest, publicKey)
    this.#known.set(place, isGood)
    return isGood
  }

  recover(signature: Uint8Array, digest: Uint8Array): Uint8Array | undefined {
    return this.#suite.recover(signature, digest)
  }
}
