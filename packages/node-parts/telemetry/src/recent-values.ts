class Page<T> {
  readonly keys: string[] = []
  readonly values: T[] = []
  readonly #index = new Map<string | undefined, T | undefined>()
  #indexed = 0

  get(key: string): T | undefined {
    for (; this.#indexed < this.keys.length; this.#indexed++) {
      this.#index.set(this.keys[this.#indexed], this.values[this.#indexed])
    }
    return this.#index.get(key)
  }
}

/** The latest `count` to `2 * count` values by key. Most are never read, so only a read builds the index. */
export class RecentValues<T> {
  readonly #count: number
  #young = new Page<T>()
  #old = new Page<T>()

  constructor(count: number) {
    this.#count = count
  }

  add(key: string, value: T): void {
    if (this.#young.keys.length === this.#count) {
      this.#old = this.#young
      this.#young = new Page()
    }
    this.#young.keys.push(key)
    this.#young.values.push(value)
  }

  get(key: string): T | undefined {
    return this.#young.get(key) ?? this.#old.get(key)
  }
}
