/**
 * Learns the conflict keys of functions that have declared none. Two conflicting calls mostly have a value in common that
 * few other calls have, such as the key of a row. Its position among the arguments then gives a key of later calls.
 * A wrong guess costs only time.
 * @module
 */
import { LruMap, rangeToHex } from '@bcos-ts/common'
import type { ExecutableTransaction } from '../executable.ts'

const KINDS_MAX = 4096
const SELECTOR_BYTES = 4
const WORD = 32
/** Number of candidate positions for a key: the sender at position 0, and then the first eight arguments. */
const POSITIONS = 9
/** Only this many leading bytes of a string or bytes argument are used as a key. */
const TEXT_BYTES_MAX = 64
/** A value that occurs in more than this fraction of the calls is not used as a key, because it would group too many calls. */
const COMMON = 1 / 8
/** Learned keys are forgotten at this interval of blocks, because two conflicting calls can share a value by chance. */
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

  /** The learned conflict keys of a call. `undefined` when nothing was learned about its function. */
  of(call: ExecutableTransaction, kind: string): readonly string[] | undefined {
    if (this.#positions.isEmpty) return undefined
    return this.#positions.get(kind)?.flatMap((position) => valueAt(call, position) ?? [])
  }

  /** Learns key positions from pairs of indexes of conflicting calls. Returns whether it has found a new position. */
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

/** The sender (position 0) or an argument of a call, as hexadecimal text. An ABI offset to a string or bytes gives that content. */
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
