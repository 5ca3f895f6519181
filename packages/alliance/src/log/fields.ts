import { InvalidStatementError } from '../errors.ts'

/** Reads the members of a JSON object from outside. Every method throws `ALLIANCE_STATEMENT`. */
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

  /** A boolean that is `false` when it is missing or `null`. */
  flag(name: string): boolean {
    return this.has(name) && this.#values[name] !== null && this.boolean(name)
  }

  inner(name: string): Fields {
    return new Fields(this.#values[name])
  }

  /** A list of different texts. */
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

  /** A list of different whole numbers. */
  numbers(name: string): readonly number[] {
    const value = this.#values[name]
    if (!Array.isArray(value) || value.length > TEXTS_MAX) this.#fail(name)
    return value.every(Number.isSafeInteger) ? [...new Set<number>(value)] : this.#fail(name)
  }

  oneOf<const T extends string>(name: string, choices: readonly T[]): T {
    return choices.find((choice) => choice === this.#values[name]) ?? this.#fail(name)
  }

  /** Whether the value is exactly this one. Never throws, because earlier releases ignore new members of a statement. */
  is(name: string, value: string | boolean): boolean {
    return this.#values[name] === value
  }

  /** `undefined` for anything but a whole number from 1 to `max`. Never throws, for the same reason. */
  countIfValid(name: string, max: number): number | undefined {
    const value = this.#values[name]
    return typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= max
      ? value
      : undefined
  }

  /** The valid texts among a value or a list of values. Never throws, for the same reason. */
  textsIfValid(name: string, isValid: (text: string) => boolean): readonly string[] {
    return [this.#values[name]]
      .flat()
      .filter((one) => typeof one === 'string')
      .filter(isValid)
  }

  /** The objects of a list. Never throws, for the same reason. */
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
