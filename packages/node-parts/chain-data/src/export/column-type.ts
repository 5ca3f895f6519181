import type { SchemaElement } from 'hyparquet-writer'

/** Whole digits, and digits after the point. */
const NUMBER = /^-?(0|[1-9]\d*)(?:\.(\d+))?$/
/** A 64-bit integer holds any number of this many digits. */
const DIGITS_MAX = 18

/**
 * The type of a column in reports. Tables contain only text, so it follows from the values: a column is a number when all
 * of its values are numbers without leading zeros, and no digit is lost.
 */
export class ColumnType {
  #isNumber = true
  #hasValue = false
  #whole = 0
  #scale = 0

  note(value: string): void {
    if (value === '' || !this.#isNumber) return
    this.#hasValue = true
    const [, whole = '', fraction = ''] = NUMBER.exec(value) ?? []
    this.#whole = Math.max(this.#whole, whole.length)
    this.#scale = Math.max(this.#scale, fraction.length)
    this.#isNumber = whole !== '' && this.#whole + this.#scale <= DIGITS_MAX
  }

  schema(name: string): SchemaElement {
    const column = { name, repetition_type: 'OPTIONAL' } as const
    if (!this.#isNumber || !this.#hasValue) {
      return { ...column, type: 'BYTE_ARRAY', converted_type: 'UTF8' }
    }
    if (this.#scale === 0) return { ...column, type: 'INT64' }
    const digits = { precision: DIGITS_MAX, scale: this.#scale }
    return { ...column, type: 'INT64', converted_type: 'DECIMAL', ...digits }
  }

  /** Empty text is no number. Decimal numbers are integers of their last digit. */
  valueOf(text: string): string | bigint | null {
    if (!this.#isNumber || !this.#hasValue) return text
    if (text === '') return null
    const [whole = '', fraction = ''] = text.split('.', 2)
    return BigInt(whole + fraction.padEnd(this.#scale, '0'))
  }
}
