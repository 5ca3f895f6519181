import type { Memory } from './memory.ts'
import { type Word, wordOfBytes } from './words.ts'

type Hash = (message: Uint8Array) => Uint8Array

const ENTRIES = 4096
/**
 * The longest message whose hash is cached. Keys of mappings have at most two words, or a short string and a word. Contracts hash no other
 * messages repeatedly.
 */
const MESSAGE_BYTES_MAX = 64
const LIMBS = MESSAGE_BYTES_MAX / 4
const FACTOR = 0x9e3779b1
/** A template for the array of cached hashes. Copying it is much faster than `Array.from`. */
const NO_ANSWERS: readonly Word[] = Array.from({ length: ENTRIES }, (): Word => 0)

/** The hash function of contracts, with a direct-mapped cache for short messages. */
export class HashMemo {
  readonly #hash: Hash
  readonly #lengths = new Uint8Array(ENTRIES)
  readonly #messages = new Int32Array(ENTRIES * LIMBS)
  readonly #answers: Word[] = NO_ANSWERS.slice()

  constructor(hash: Hash) {
    this.#hash = hash
  }

  /** Hashes a range of the memory. */
  ofMemory(memory: Memory, at: number, length: number): Word {
    if (length > MESSAGE_BYTES_MAX || length < 4) {
      return this.#compute(memory.read(at, length))
    }
    const entry = this.#entryOf(memory, at, length)
    if (this.#lengths[entry] === length && this.#holds(entry, memory, { at, length })) {
      return this.#answers[entry]!
    }
    const answer = this.#compute(memory.read(at, length))
    this.#lengths[entry] = length
    for (let i = 0; i < length; i += 4) {
      this.#messages[entry * LIMBS + i / 4] = limbOf(memory, at, i, length)
    }
    this.#answers[entry] = answer
    return answer
  }

  #entryOf(memory: Memory, at: number, length: number): number {
    let mixed = length
    for (let i = 0; i < length; i += 4) {
      mixed = Math.imul(mixed ^ limbOf(memory, at, i, length), FACTOR)
      mixed ^= mixed >>> 15
    }
    return mixed & (ENTRIES - 1)
  }

  #holds(
    entry: number,
    memory: Memory,
    { at, length }: { readonly at: number; readonly length: number },
  ): boolean {
    for (let i = 0; i < length; i += 4) {
      if (this.#messages[entry * LIMBS + i / 4] !== limbOf(memory, at, i, length)) return false
    }
    return true
  }

  #compute(message: Uint8Array): Word {
    return wordOfBytes(this.#hash(message), 0)
  }
}

/** Four bytes (a limb) of a message in memory. The last limb may overlap the one before it, so that it ends with the message. */
function limbOf(memory: Memory, at: number, offset: number, length: number): number {
  return memory.limb(at + Math.min(offset, length - 4))
}
