import { type RandomSource, systemRandom, writeHex } from '@bcos-ts/common/internal'
import { BLOCK_LIMIT_WINDOW, type Transaction } from '@bcos-ts/protocol/internal'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { type Fingerprint, type NonceSegment, OpenSegment } from './nonce-segment.ts'

/** Odd multipliers that distribute the bits of a byte over a word. */
const SPREAD_HIGH = 0x85eb_ca6b
const SPREAD_LOW = 0xcc9e_2d51

/** Temporary buffer for a stored nonce. */
const stored = new Uint8Array(32)

/**
 * Nonces of the blocks `max(0, n - 1000)` to `n`, which must not be used again. Older ones are irrelevant, because the
 * block limit of a transaction covers no more blocks (protocol/transactions §3).
 *
 * The window may contain a million nonces. They are stored as 64-bit fingerprints with a secret key of this process, so
 * that nobody can choose a colliding nonce. Random collisions have a probability of one in ten trillion.
 */
export class NonceWindow {
  readonly #keyHigh: number
  readonly #keyLow: number
  /** The nonces of the older blocks in the window, in read-only segments of up to 256 blocks. */
  #closed: readonly NonceSegment[] = []
  #open: OpenSegment
  #oldest = 0

  /** Loads the nonces of the latest blocks of the chain. */
  constructor(chain: Pick<BlockStore, 'height' | 'nonces'>, random: RandomSource = systemRandom) {
    const key = new DataView(random.bytes(8).slice().buffer)
    this.#keyHigh = key.getInt32(0)
    this.#keyLow = key.getInt32(4)
    const height = chain.height()
    const first = Math.max(0, height - BLOCK_LIMIT_WINDOW)
    this.#open = new OpenSegment(first)
    for (let number = first; number <= height; number++) {
      this.beginBlock(number)
      for (const nonce of chain.nonces(number)) this.add(this.fingerprintOfText(nonce))
    }
  }

  has(print: Fingerprint): boolean {
    if (this.#open.blockOf(print) >= this.#oldest) return true
    for (const segment of this.#closed) if (segment.blockOf(print) >= this.#oldest) return true
    return false
  }

  /**
   * Moves the window of recent blocks on to block `number`. The nonces of the block that leaves the
   * window no longer count as used.
   */
  beginBlock(number: number): void {
    this.#oldest = Math.max(0, number - BLOCK_LIMIT_WINDOW)
    if (!this.#open.takes(number)) {
      const kept = this.#closed.filter(({ last }) => last >= this.#oldest)
      this.#closed = [...kept, this.#open.close()]
      this.#open = new OpenSegment(number)
    }
    this.#open.last = number
  }

  /** Adds a nonce to the last block. */
  add(print: Fingerprint): void {
    this.#open.add(print, this.#open.last)
  }

  fingerprintOf({ raw, nonceStart, nonceEnd }: Transaction): Fingerprint {
    return this.#fingerprint(raw, nonceStart, nonceEnd)
  }

  fingerprintOfText(nonce: string): Fingerprint {
    return this.#fingerprint(
      stored,
      0,
      writeHex(stored, 0, nonce.length % 2 === 0 ? nonce : `0${nonce}`),
    )
  }

  #fingerprint(bytes: Uint8Array, start: number, end: number): Fingerprint {
    let high = this.#keyHigh
    let low = this.#keyLow
    for (let i = start; i < end; i++) {
      const byte = bytes[i]!
      high = Math.imul(high ^ byte ^ (low >>> 15), SPREAD_HIGH)
      low = Math.imul(low ^ byte ^ (high >>> 13), SPREAD_LOW)
    }
    return { high: high ^ (low >>> 16), low: low ^ (high >>> 16) }
  }
}
