import { AbiArgumentError } from './errors.ts'
import { endOfQuotes, unquote } from './line.ts'

/** A typed value, a list of values, or an object with names. */
export type Literal =
  | { readonly text: string; readonly isQuoted: boolean }
  | { readonly items: readonly Literal[] }
  | { readonly fields: ReadonlyMap<string, Literal> }

/** Maximum nesting, more than any contract type has. */
const DEPTH_MAX = 16
const CLOSERS: Readonly<Record<string, string>> = { '[': ']', '(': ')' }
const BARE = /[^\s,[\]()"']+/y
/** `}` ends a value only within an object. */
const BARE_IN_OBJECT = /[^\s,[\](){}"']+/y
const NAME = /[\w$]+/y
const BLANKS = /\s*/y

/**
 * Parses `[1,["a b",true]]` and `{"name":"Ann","points":5}`. Also accepts lists in parentheses, and names without
 * quotes. Throws `CONSOLE_ABI_VALUE`.
 */
export function parseLiteral(text: string, name: string, type: string): Literal {
  return new LiteralParser(text, name, type).parse()
}

class LiteralParser {
  readonly #text: string
  readonly #name: string
  readonly #type: string
  #at = 0

  constructor(text: string, name: string, type: string) {
    this.#text = text
    this.#name = name
    this.#type = type
  }

  parse(): Literal {
    const literal = this.#value(0, BARE)
    this.#skipBlanks()
    if (this.#at < this.#text.length) throw this.#wrong('nothing is expected after the value')
    return literal
  }

  #value(depth: number, bare: RegExp): Literal {
    this.#skipBlanks()
    if (depth > DEPTH_MAX) throw this.#wrong(`values are nested at most ${DEPTH_MAX} deep`)
    const char = this.#text.charAt(this.#at)
    const closer = CLOSERS[char]
    if (closer !== undefined) return this.#list(closer, depth + 1)
    if (char === '{') return this.#object(depth + 1)
    if (char === '"' || char === "'") return { text: this.#quoted(), isQuoted: true }
    const text = this.#match(bare)
    if (text === undefined) throw this.#wrong('a value is expected here')
    return { text, isQuoted: false }
  }

  #list(closer: string, depth: number): Literal {
    const items: Literal[] = []
    this.#each(closer, () => items.push(this.#value(depth, BARE)))
    return { items }
  }

  #object(depth: number): Literal {
    const fields = new Map<string, Literal>()
    this.#each('}', () => {
      const name = this.#fieldName()
      if (fields.has(name)) throw this.#wrong(`${name} is given twice`)
      this.#skipBlanks()
      if (this.#text.charAt(this.#at) !== ':') throw this.#wrong(`: is expected after ${name}`)
      this.#at += 1
      fields.set(name, this.#value(depth, BARE_IN_OBJECT))
    })
    return { fields }
  }

  #fieldName(): string {
    const char = this.#text.charAt(this.#at)
    const name = char === '"' || char === "'" ? this.#quoted() : this.#match(NAME)
    if (name === undefined) throw this.#wrong('the name of a field is expected here')
    return name
  }

  /** Reads elements separated by commas, up to `closer`. */
  #each(closer: string, readElement: () => void): void {
    this.#at += 1
    for (let isFirst = true; ; isFirst = false) {
      this.#skipBlanks()
      if (isFirst && this.#text.charAt(this.#at) === closer) break
      readElement()
      this.#skipBlanks()
      if (this.#text.charAt(this.#at) === closer) break
      if (this.#text.charAt(this.#at) !== ',') throw this.#wrong(`, or ${closer} is expected here`)
      this.#at += 1
    }
    this.#at += 1
  }

  #quoted(): string {
    const start = this.#at
    this.#at = endOfQuotes(this.#text, start)
    return unquote(this.#text.slice(start, this.#at))
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const [found] = pattern.exec(this.#text) ?? []
    this.#at += found?.length ?? 0
    return found
  }

  #skipBlanks(): void {
    this.#match(BLANKS)
  }

  #wrong(reason: string): AbiArgumentError {
    return new AbiArgumentError(this.#name, this.#type, `at character ${this.#at + 1}: ${reason}`)
  }
}
