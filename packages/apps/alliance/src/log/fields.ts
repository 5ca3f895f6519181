import { InvalidStatementError } from '../errors.ts'

/**
 * Reads and validates the fields of an untrusted JSON object. A missing or invalid field throws `ALLIANCE_STATEMENT`,
 * except in the methods that say otherwise.
 */
export class Fields {
  readonly #values: Readonly<Record<string, unknown>>

  constructor(value: unknown) {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      throw new InvalidStatementError('an object is expected')
    }
    this.#values = { ...value }
  }

  text(name: string, isValid: RegExp | ((text: string) => boolean)): string {
    const value = this.#values[name]
    const isFine = typeof isValid === 'function' ? isValid : (text: string) => isValid.test(text)
    if (typeof value !== 'string' || !isFine(value)) this.#fail(name)
    return value
  }

  number(name: string, { min, max }: { readonly min: number; readonly max: number }): number {
    const value = this.#values[name]
    if (typeof value !== 'number' || !Number.isSafeInteger(value)) this.#fail(name)
    if (value < min || value > max) this.#fail(name)
    return value
  }

  boolean(name: string): boolean {
    const value = this.#values[name]
    return typeof value === 'boolean' ? value : this.#fail(name)
  }

  /** Reads an optional boolean, which is `false` if it is missing or `null`. */
  flag(name: string): boolean {
    return this.has(name) && this.#values[name] !== null && this.boolean(name)
  }

  inner(name: string): Fields {
    return new Fields(this.#values[name])
  }

  /** Reads a list of distinct, valid strings. */
  texts(name: string, isValid: (text: string) => boolean): readonly string[] {
    const value = this.#values[name]
    if (!Array.isArray(value) || value.length > TEXTS_MAX) this.#fail(name)
    const texts = value.filter((one: unknown) => typeof one === 'string' && isValid(one))
    if (texts.length !== value.length || new Set(texts).size !== texts.length) this.#fail(name)
    return texts
  }

  has(name: string): boolean {
    return this.#values[name] !== undefined
  }

  /** Reads a list of integers, and removes duplicates. */
  numbers(name: string): readonly number[] {
    const value = this.#values[name]
    if (!Array.isArray(value) || value.length > TEXTS_MAX) this.#fail(name)
    return value.every(Number.isSafeInteger) ? [...new Set<number>(value)] : this.#fail(name)
  }

  oneOf<const T extends string>(name: string, choices: readonly T[]): T {
    return choices.find((choice) => choice === this.#values[name]) ?? this.#fail(name)
  }

  /**
   * Whether a field has exactly this value. Never throws: lower revisions ignore newer fields, so an invalid one must
   * not invalidate a statement.
   */
  is(name: string, value: string | boolean): boolean {
    return this.#values[name] === value
  }

  /**
   * Reads an integer from 1 to `max`, and returns `undefined` for anything else. For newer fields, which must never
   * invalidate a statement.
   */
  countIfValid(name: string, max: number): number | undefined {
    const value = this.#values[name]
    return typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= max
      ? value
      : undefined
  }

  /**
   * Reads a string or a list of strings, and drops invalid ones. For newer fields, which must never invalidate a
   * statement.
   */
  textsIfValid(name: string, isValid: (text: string) => boolean): readonly string[] {
    return [this.#values[name]]
      .flat()
      .filter((one) => typeof one === 'string')
      .filter(isValid)
  }

  /**
   * Reads an object or a list of objects, and drops other values. For newer fields, which must never invalidate a
   * statement.
   */
  innersIfValid(name: string): readonly Fields[] {
    return [this.#values[name]]
      .flat()
      .filter((one) => typeof one === 'object' && one !== null && !Array.isArray(one))
      .map((one) => new Fields(one))
  }

  isText(name: string): boolean {
    return typeof this.#values[name] === 'string'
  }

  #fail(name: string): never {
    throw new InvalidStatementError(`the value of "${name}" is missing or invalid`)
  }
}

const TEXTS_MAX = 1000
