import { allocBytes, fromHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { LogEntry } from './receipt.ts'

const BLOOM_BYTES = 256
/** Shared by all receipts without logs. */
const EMPTY_BLOOM = new Uint8Array(BLOOM_BYTES)
const TOPIC_BYTES = 32
const SLOTS = 256

const hashesOfSuites = new WeakMap<CryptoSuite, RecentHashes>()

/** Bloom filter of a receipt: three bits for the address and each topic of each log (protocol/receipts §2). */
export function logBloom(logs: readonly LogEntry[], suite: CryptoSuite): Uint8Array {
  if (logs.length === 0) return EMPTY_BLOOM
  const bloom = allocBytes(BLOOM_BYTES)
  let known = hashesOfSuites.get(suite)
  if (known === undefined) hashesOfSuites.set(suite, (known = new RecentHashes(suite)))
  for (const log of logs) {
    setBits(bloom, known.ofAddress(log.address))
    for (const topic of log.topics) setBits(bloom, known.of(bytesArgument(topic, 'topic')))
  }
  return bloom
}

/** The bits of several blooms together. */
export function unitedBloom(blooms: Iterable<Uint8Array>): Uint8Array {
  const united = new Uint8Array(BLOOM_BYTES)
  for (const bloom of blooms) for (let at = 0; at < BLOOM_BYTES; at++) united[at]! |= bloom[at]!
  return united
}

function setBits(bloom: Uint8Array, hash: Uint8Array): void {
  for (let i = 0; i < 6; i += 2) {
    const bit = ((hash[i]! << 8) | hash[i + 1]!) & 2047
    bloom[BLOOM_BYTES - 1 - (bit >> 3)]! |= 1 << (bit & 7)
  }
}

/** Contracts, names of events and accounts repeat. A topic replaces the one in its slot, so a collision costs one hash. */
class RecentHashes {
  readonly #suite: CryptoSuite
  readonly #topics = new Uint8Array(SLOTS * TOPIC_BYTES)
  readonly #hashes = Array.from<Uint8Array | undefined>({ length: SLOTS })
  #last: { readonly address: string; readonly hash: Uint8Array } | undefined

  constructor(suite: CryptoSuite) {
    this.#suite = suite
  }

  ofAddress(address: string): Uint8Array {
    if (this.#last?.address !== address)
      this.#last = { address, hash: this.#suite.hash(fromHex(address)) }
    return this.#last.hash
  }

  of(topic: Uint8Array): Uint8Array {
    if (topic.length !== TOPIC_BYTES) return this.#suite.hash(topic)
    const slot = topic[TOPIC_BYTES - 1]!
    const start = slot * TOPIC_BYTES
    let left = TOPIC_BYTES
    while (left > 0 && this.#topics[start + left - 1] === topic[left - 1]) left -= 1
    const known = this.#hashes[slot]
    if (left === 0 && known !== undefined) return known
    const hash = this.#suite.hash(topic)
    this.#topics.set(topic, start)
    return (this.#hashes[slot] = hash)
  }
}
