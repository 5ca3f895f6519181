/**
 * Recognises two kinds of words that Solidity stores for each call of another contract. Both are large, so each step of their
 * computation would allocate a bigint. A store writes their bytes directly instead.
 *
 * - The last word of a string, with its unused bytes cleared: `word & ~(256 ** count - 1)`.
 * - A selector that is moved to the start of a word: `number << 224`, or `number * 2 ** 224` in older compilers.
 * @module
 */
import type { Value } from './value.ts'

const SELECTOR_SHIFT = 224
const SELECTOR_FACTOR = 2n ** BigInt(SELECTOR_SHIFT)
const LIMB_MAX = 0xffff_ffff

/** What a value is made of. `count` is a number of bytes at the end of a word, and may exceed 32. */
export type Pattern =
  | { readonly type: 'power' | 'lowMask' | 'highMask'; readonly count: Value }
  | { readonly type: 'cleared'; readonly word: Value; readonly count: Value }
  | { readonly type: 'selector'; readonly number: Value }

export class KnownPatterns {
  readonly #patterns = new Map<Value, Pattern>()

  of(value: Value): Pattern | undefined {
    return this.#patterns.get(value)
  }

  /** Notes the result of an instruction, and returns it. */
  note(name: string, [a, b = a]: readonly Value[], result: Value): Value {
    const pattern = a && b && this.#find(name, a, b)
    if (pattern !== undefined) this.#patterns.set(result, pattern)
    return result
  }

  #find(name: string, a: Value, b: Value): Pattern | undefined {
    switch (name) {
      case 'exp':
        return a.constant === 256 ? { type: 'power', count: b } : undefined
      case 'sub':
        return b.constant === 1 ? this.#next(a, 'power', 'lowMask') : undefined
      case 'not':
        return this.#next(a, 'lowMask', 'highMask')
      case 'and':
        return this.#cleared(a, b) ?? this.#cleared(b, a)
      case 'shl':
        return a.constant === SELECTOR_SHIFT ? selectorOf(b) : undefined
      case 'mul':
        return a.constant === SELECTOR_FACTOR ? selectorOf(b) : undefined
      default:
        return undefined
    }
  }

  #next(value: Value, from: 'power' | 'lowMask', to: 'lowMask' | 'highMask'): Pattern | undefined {
    const known = this.of(value)
    return known?.type === from ? { type: to, count: known.count } : undefined
  }

  #cleared(mask: Value, word: Value): Pattern | undefined {
    const known = this.of(mask)
    return known?.type === 'highMask' ? { type: 'cleared', word, count: known.count } : undefined
  }
}

const selectorOf = (number: Value): Pattern | undefined =>
  number.shape === 'number' && number.max <= LIMB_MAX ? { type: 'selector', number } : undefined
