import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { rangeToHex } from '@bcos-ts/common/internal'
import { RlpWriter } from './codec/rlp-writer.ts'
import type { HashText } from './primitives.ts'

export const DIGEST_BYTES = 32

const writer = new RlpWriter()

/** The hashes of the bytes that `write` adds for each item, 32 bytes each. Some engines hash eight messages at once. */
export function hashEach<T>(
  items: readonly T[],
  write: (item: T, into: RlpWriter) => void,
  suite: CryptoSuite,
): Uint8Array {
  writer.clear()
  if (suite.hashMany === undefined) {
    const digests = new Uint8Array(DIGEST_BYTES * items.length)
    items.forEach((item, i) => {
      write(item, writer)
      digests.set(writer.lend(suite.hash), DIGEST_BYTES * i)
    })
    return digests
  }
  const lengths = new Uint32Array(items.length)
  items.forEach((item, i) => {
    const start = writer.length
    write(item, writer)
    lengths[i] = writer.length - start
  })
  return writer.lend((messages) => suite.hashMany!(messages, lengths))
}

/** The hash of each message, in hexadecimal digits. */
export function hashTextsOf(messages: readonly Uint8Array[], suite: CryptoSuite): HashText[] {
  const digests = hashEach(messages, (message, into) => into.raw(message), suite)
  return messages.map((_, i) => rangeToHex(digests, DIGEST_BYTES * i, DIGEST_BYTES * (i + 1)))
}

/** The hashes of messages that lie one after the other. */
export function hashAdjacent(
  messages: Uint8Array,
  lengths: Uint32Array,
  suite: CryptoSuite,
): Uint8Array {
  if (suite.hashMany !== undefined) return suite.hashMany(messages, lengths)
  const digests = new Uint8Array(DIGEST_BYTES * lengths.length)
  let at = 0
  lengths.forEach((length, i) => {
    digests.set(suite.hash(messages.subarray(at, (at += length))), DIGEST_BYTES * i)
  })
  return digests
}
