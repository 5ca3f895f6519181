const SLICE = 16

/**
 * Lets a burst of work through in small slices, one slice in each turn of the event loop. The first operations of a
 * burst can then be stored, sent and answered while the later ones are still being signed, and so do not miss the next
 * block.
 */
export class Slices {
  readonly #waiting = new Set<() => void>()
  #taken = 0

  /** Takes a place in the current slice. Returns a promise to wait for if the slice is full, and otherwise `undefined`. */
  enter(): Promise<void> | undefined {
    if (this.#taken === SLICE) return new Promise((resolve) => void this.#waiting.add(resolve))
    if (this.#taken++ === 0) setImmediate(() => this.#next())
    return undefined
  }

  #next(): void {
    this.#taken = 0
    for (const resolve of this.#waiting) {
      if (this.#taken === SLICE) break
      this.#waiting.delete(resolve)
      void this.enter()
      resolve()
    }
  }
}

const ITEMS_AT_ONCE = 200

/** Maps a long list, and lets other requests run in between. */
export async function mapInSlices<TItem, TResult>(
  items: readonly TItem[],
  map: (item: TItem) => TResult,
): Promise<TResult[]> {
  const results: TResult[] = []
  for (const item of items)
    if (results.push(map(item)) % ITEMS_AT_ONCE === 0) await new Promise(setImmediate)
  return results
}
