/**
 * Learns conflict keys for contract functions that have declared none. A conflict key is a value
 * that keeps all calls which share it on one thread of parallel execution. Two calls that
 * conflicted mostly have an argument in common that few other calls have, such as the key of a row.
 * The argument at that position then serves as a key for later calls. A wrong guess costs only
 * time.
 * @module
 */
import { LruMap, rangeToHex } from '@bcos-ts/common/internal'
import type { ExecutableTransaction } from '../executable.ts'

const KINDS_MAX = 4096
const SELECTOR_BYTES = 4
const WORD = 32
/**
 * Number of places in a call that may hold the value on which it conflicts with other calls: the
 * sender at position 0, and then the first eight arguments.
 */
const POSITIONS = 9
/**
 * Only this many leading bytes of a string or bytes argument are compared to predict whether two
 * calls conflict.
 */
const TEXT_BYTES_MAX = 64
/**
 * A value that more than this fraction of a block's calls have in common is not used to predict
 * conflicts, because it would put too many calls on one thread.
 */
const COMMON = 1 / 8
/**
 * What was learned about the arguments that cause conflicts is forgotten at this interval of
 * blocks, because two conflicting calls can share a value by chance.
 */
const BLOCKS_KEPT = 4096

interface Calls {
  readonly calls: readonly ExecutableTransaction[]
  readonly kinds: readonly (string | undefined)[]
}

export class ArgumentKeys {
  readonly #positions = new LruMap<string, readonly number[]>(KINDS_MAX)
  #blocks = 0

  noteBlock(): void {
    if (this.#positions.isEmpty || (this.#blocks += 1) % BLOCKS_KEPT !== 0) return
    this.#positions.clear()
  }

  /**
   * The values on which this call probably conflicts with others, taken from the argument positions
   * that were learned for its function. `undefined` when none were learned.
   */
  of(call: ExecutableTransaction, kind: string): readonly string[] | undefined {
    if (this.#positions.isEmpty) return undefined
    return this.#positions.get(kind)?.flatMap((position) => valueAt(call, position) ?? [])
  }

  /**
   * Learns which arguments cause conflicts. Each entry of `conflicts` holds the indexes of two
   * calls that conflicted. Returns whether a new argument position was found.
   */
  learn({ calls, kinds }: Calls, conflicts: readonly (readonly number[])[]): boolean {
    const values = calls.map((call) =>
      Array.from({ length: POSITIONS }, (_, position) => valueAt(call, position)),
    )
    const users = new Map<string | undefined, number>()
    for (const ofCall of values)
      for (const value of new Set(ofCall)) users.set(value, (users.get(value) ?? 0) + 1)
    const usersMax = Math.max(2, COMMON * calls.length)
    let isNew = false
    for (const [first = 0, second = first] of conflicts) {
      const [rarest] = values[first]!.filter(
        (value) => value !== undefined && values[second]!.includes(value),
      ).toSorted((a, b) => users.get(a)! - users.get(b)!)
      if (first === second || rarest === undefined || users.get(rarest)! > usersMax) continue
      for (const index of [first, second])
        isNew = this.#add(kinds[index]!, values[index]!.indexOf(rarest)) || isNew
    }
    return isNew
  }

  #add(kind: string, position: number): boolean {
    const known = this.#positions.get(kind) ?? []
    if (known.includes(position)) return false
    this.#positions.set(kind, [...known, position])
    return true
  }
}

/**
 * The sender (position 0) or an argument of a call, as hexadecimal text. If the argument looks like
 * an ABI offset to a string or bytes, returns the start of that content instead.
 */
function valueAt({ origin, data }: ExecutableTransaction, position: number): string | undefined {
  if (position === 0) return origin.padStart(2 * WORD, '0')
  const at = SELECTOR_BYTES + WORD * (position - 1)
  if (at + WORD > data.length) return undefined
  const offset = smallNumberAt(data, at)
  const start = SELECTOR_BYTES + offset + WORD
  const length =
    offset >= WORD * position && offset % WORD === 0 ? smallNumberAt(data, start - WORD) : Infinity
  return start + length <= data.length
    ? rangeToHex(data, start, start + Math.min(length, TEXT_BYTES_MAX))
    : rangeToHex(data, at, at + WORD)
}

/** Reads an ABI word as a number. `Infinity` if its value exceeds 16 bits, or the word lies outside of the data. */
function smallNumberAt(data: Uint8Array, at: number): number {
  if (at + WORD > data.length) return Infinity
  for (let i = at; i < at + WORD - 2; i++) if (data[i] !== 0) return Infinity
  return 256 * data[at + WORD - 2]! + data[at + WORD - 1]!
}
