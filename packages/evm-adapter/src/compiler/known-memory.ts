import { isSame, type Value } from './value.ts'

const WORD = 32

/**
 * Known memory contents during a trace. Solidity keeps its free memory pointer at 64 and hashes recently written data
 * at 0, so many reads are known.
 */
export class KnownMemory {
  readonly #words = new Map<number, Value>()
  readonly #hashes: { readonly parts: readonly Value[]; readonly hash: Value }[] = []
  /** The words that were loaded since the last write, with the expressions of their addresses. */
  readonly #sources = new Map<Value, string>()

  /** Records that the value was loaded from an address. */
  keepSource(value: Value, at: string): void {
    this.#sources.set(value, at)
  }

  /** The expression of an address that still has the value. */
  sourceOf(value: Value): string | undefined {
    return this.#sources.get(value)
  }

  /** The word at an address, if known. */
  word(at: number): Value | undefined {
    return this.#words.get(at)
  }

  holds(at: number, value: Value): boolean {
    const word = this.#words.get(at)
    return word !== undefined && isSame(word, value)
  }

  store(at: number, value: Value): void {
    this.forget(at, WORD)
    this.#words.set(at, value)
  }

  /** Forgets a range of memory to which an unknown value was written. */
  forget(at: number, size: number): void {
    this.#sources.clear()
    for (const place of this.#words.keys()) {
      if (place + WORD > at && place < at + size) this.#words.delete(place)
    }
  }

  /** Forgets all memory, after a write to an unknown address. */
  forgetAll(): void {
    this.#sources.clear()
    this.#words.clear()
  }

  /** The words of a message, if all of them are known. */
  words(at: number, size: number): readonly Value[] | undefined {
    const parts: Value[] = []
    for (let place = at; place < at + size; place += WORD) {
      const value = this.#words.get(place)
      if (value === undefined) return undefined
      parts.push(value)
    }
    return size % WORD === 0 ? parts : undefined
  }

  /** The result of an earlier hash of the same words. */
  hashOf(parts: readonly Value[]): Value | undefined {
    return this.#hashes.find(
      (one) =>
        one.parts.length === parts.length && one.parts.every((part, i) => isSame(part, parts[i]!)),
    )?.hash
  }

  keepHash(parts: readonly Value[], hash: Value): void {
    this.#hashes.push({ parts, hash })
  }
}
