import { type Value, wordValue } from './value.ts'

/** Generates JavaScript statements. Every used value gets a variable. */
export class Writer {
  readonly #lines: string[] = []
  #named: Value[] = []
  #count = 0
  /** Number of generated characters. */
  length = 0

  write(line: string): void {
    this.#lines.push(line)
    this.length += line.length
  }

  /** The expression of the value in its own representation. */
  use(value: Value): string {
    if (value.constant !== undefined) return value.express()
    if (value.name !== undefined) return value.name
    const expression = value.express()
    this.#count += 1
    value.name = `t${this.#count}`
    this.#named.push(value)
    this.write(`const ${value.name} = ${expression}`)
    return value.name
  }

  /** The expression of the value as a word. */
  word(value: Value): string {
    const text = this.use(value)
    return value.shape === 'test' ? `(${text} ? 1 : 0)` : text
  }

  /** The condition that the value is not 0. */
  condition(value: Value): string {
    const text = this.use(value)
    return value.shape === 'test' ? text : `${text} !== 0`
  }

  /** Computes the value immediately, because the next instruction may change its input. */
  now(value: Value): Value {
    this.use(value)
    return value
  }

  /** A word that is computed at this place, but only if later code uses it. */
  hereIfUsed(expression: string): Value {
    const line = this.#lines.push('') - 1
    const name = `t${(this.#count += 1)}`
    const statement = `const ${name} = ${expression}`
    this.length += statement.length
    return wordValue(() => {
      this.#lines[line] = statement
      return name
    })
  }

  /** A block with its own variables. */
  block(head: string, body: () => void): void {
    const outer = this.#named
    this.#named = []
    this.write(`${head} {`)
    body()
    this.write('}')
    for (const value of this.#named) value.name = undefined
    this.#named = outer
  }

  toString(): string {
    return this.#lines.join('\n')
  }
}
