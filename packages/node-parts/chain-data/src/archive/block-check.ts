import { createHash } from 'node:crypto'
import { isBcosError, LruMap } from '@bcos-ts/common/internal'
import { type CryptoSuite, decodeBlock, type VersionRules } from '@bcos-ts/protocol'
import { changedPartOf } from '@bcos-ts/protocol/internal/codecs'

/** Clients ask for one receipt of a block after the other, so the digests of checked blocks are remembered. */
const DIGESTS_KEPT = 256

/**
 * Returns a function that says how an archived block differs from its hash, if it does. The database knows the right hash, so
 * a change of a file or a bucket cannot reach clients and audits.
 */
export function blockCheckOf(
  suite: CryptoSuite,
  rules: VersionRules,
): (block: Uint8Array) => string | undefined {
  const checked = new LruMap<string, true>(DIGESTS_KEPT)
  return (block) => {
    const digest = createHash('sha256').update(block).digest('base64')
    if (checked.get(digest) === true) return undefined
    try {
      const part = changedPartOf(decodeBlock(block, suite).block, suite, rules)
      if (part !== undefined) return `the ${part} were changed`
    } catch (error) {
      if (!isBcosError(error)) throw error
      return error.message
    }
    checked.set(digest, true)
    return undefined
  }
}
