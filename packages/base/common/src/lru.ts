/**
 * A cache that drops entries that have not been used recently. The most recently used entries with a total weight of
 * half of `limit` are always present. The total weight never exceeds `limit`, except for single entries heavier than
 * half of it.
 *
 * It has two generations. New and requested entries go to the young one. When that reaches half of the limit, it
 * becomes the old one, and the previous old one is dropped. This is cheaper than to find the oldest entry of one map,
 * whose iterator passes all deleted entries every time.
 */
export class LruMap<TKey, TValue> {
  #young = new Map<TKey, TValue>()
  #old = new Map<TKey, TValue>()
  readonly #generationMax: number
  readonly #weigh: (value: TValue) => number
  #weight = 0

  /** Without `weigh`, every entry has weight 1. The newest entry always stays. */
  constructor(limit: number, weigh: (value: TValue) => number = () => 1) {
    this.#generationMax = limit / 2
    this.#weigh = weigh
  }

  get isEmpty(): boolean {
    return this.#young.size === 0 && this.#old.size === 0
  }

  get(key: TKey): TValue | undefined {
    const young = this.#young.get(key)
    if (young !== undefined) return young
    const old = this.#old.get(key)
    if (old !== undefined) this.set(key, old)
    return old
  }

  has(key: TKey): boolean {
    return this.#young.has(key) || this.#old.has(key)
  }

  set(key: TKey, value: TValue): void {
    const replaced = this.#young.get(key)
    if (replaced !== undefined) this.#weight -= this.#weigh(replaced)
    const weight = this.#weigh(value)
    if (this.#weight + weight > this.#generationMax && this.#young.size > 0) this.#age()
    this.#weight += weight
    this.#young.set(key, value)
  }

  delete(key: TKey): void {
    const young = this.#young.get(key)
    if (young !== undefined) this.#weight -= this.#weigh(young)
    this.#young.delete(key)
    this.#old.delete(key)
  }

  clear(): void {
    this.#young = new Map()
    this.#old = new Map()
    this.#weight = 0
  }

  #age(): void {
    this.#old = this.#young
    this.#young = new Map()
    this.#weight = 0
  }
}
