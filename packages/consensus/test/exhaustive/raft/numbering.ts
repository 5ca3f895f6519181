/** Numbers from 0 on for values, in the order in which they were met. Values with equal texts are one value. */
export class Numbering<T> {
  readonly #values: T[] = []
  readonly #numbers = new Map<string, number>()

  get size(): number {
    return this.#values.length
  }

  numberOf(text: string, value: T): number {
    const known = this.#numbers.get(text)
    if (known !== undefined) return known
    this.#numbers.set(text, this.size)
    return this.#values.push(value) - 1
  }

  at(number: number): T {
    const value = this.#values[number]
    if (value === undefined) throw new RangeError(`no value has the number ${number}`)
    return value
  }
}
