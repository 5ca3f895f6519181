import { BcosError, messageOf } from './errors.ts'

/** Bounds on the memory and stack that untrusted JSON can use. */
export interface JsonLimits {
  /** Maximum nesting of arrays and objects. @default 64 */
  readonly depthMax?: number
  /** Maximum number of values. Each costs the sender two bytes and the reader an object. @default 250_000 */
  readonly valuesMax?: number
  /**
   * Accepts comments, and ignores everything after the first value, as nodes of 2.x do.
   * @default false
   */
  readonly isLenient?: boolean
}

/** Tells malformed text from text that exceeds a limit. */
export type JsonCode = 'COMMON_INVALID_JSON' | 'COMMON_JSON_LIMIT'

/** Invalid JSON, or JSON that exceeds the limits of its reader. */
export class JsonTextError extends BcosError<JsonCode, { readonly reason: string }> {
  override readonly name = 'JsonTextError'
  constructor(code: JsonCode, reason: string) {
    super(code, `JSON cannot be read: ${reason}`, { details: { reason } })
  }
}

/** Default of {@link JsonLimits.depthMax}. */
const JSON_DEPTH_MAX = 64
/** Default of {@link JsonLimits.valuesMax}. */
const JSON_VALUES_MAX = 250_000

/**
 * Parses JSON from an untrusted source. Time grows linearly with the text, and the limits bound memory and recursion.
 * Throws {@link JsonTextError}.
 */
export function parseJsonText(text: string, limits: JsonLimits = {}): unknown {
  const json = new Scanner(text, limits).scan()
  try {
    return JSON.parse(json)
  } catch (error) {
    throw invalid(messageOf(error))
  }
}

const QUOTE = 0x22
const BACKSLASH = 0x5c
const SLASH = 0x2f
const STAR = 0x2a
const COMMA = 0x2c
const OPEN_ARRAY = 0x5b
const CLOSE_ARRAY = 0x5d
const OPEN_OBJECT = 0x7b
const CLOSE_OBJECT = 0x7d

/** Reads each character once and skips the content of strings. The platform's parser checks the rest of the syntax. */
class Scanner {
  readonly #text: string
  readonly #depthMax: number
  readonly #valuesMax: number
  readonly #isLenient: boolean
  readonly #pieces: string[] = []
  #pieceStart = 0
  #at = 0

  constructor(text: string, limits: JsonLimits) {
    this.#text = text
    this.#depthMax = limits.depthMax ?? JSON_DEPTH_MAX
    this.#valuesMax = limits.valuesMax ?? JSON_VALUES_MAX
    this.#isLenient = limits.isLenient ?? false
  }

  /** The text for the platform's parser. */
  scan(): string {
    const text = this.#text
    let depth = 0
    let values = 1
    while (this.#at < text.length) {
      const character = text.charCodeAt(this.#at)
      switch (character) {
        case QUOTE:
          this.#skipString()
          break
        case SLASH:
          this.#skipComment()
          continue
        case OPEN_ARRAY:
        case OPEN_OBJECT:
          depth += 1
          values += 1
          this.#at += 1
          if (depth > this.#depthMax) throw tooMuch(`it is nested deeper than ${this.#depthMax}`)
          break
        case COMMA:
          values += 1
          this.#at += 1
          break
        case CLOSE_ARRAY:
        case CLOSE_OBJECT:
          depth -= 1
          this.#at += 1
          break
        default:
          if (isBlank(character)) {
            this.#at += 1
            continue
          }
          this.#skipWord()
      }
      if (values > this.#valuesMax) throw tooMuch(`it has more than ${this.#valuesMax} values`)
      if (depth <= 0 && this.#isLenient) break
    }
    return this.#rest()
  }

  #rest(): string {
    const isWhole = this.#pieces.length === 0 && this.#at === this.#text.length
    if (isWhole) return this.#text
    this.#pieces.push(this.#text.slice(this.#pieceStart, this.#at))
    return this.#pieces.join(' ')
  }

  #skipString(): void {
    let end = this.#at
    do {
      end = this.#text.indexOf('"', end + 1)
      if (end < 0) throw invalid('a string does not end')
    } while (this.#isEscaped(end))
    this.#at = end + 1
  }

  /** Counts each backslash for one quote only: earlier ones belong to earlier quotes. */
  #isEscaped(quote: number): boolean {
    let start = quote
    while (this.#text.charCodeAt(start - 1) === BACKSLASH) start -= 1
    return (quote - start) % 2 === 1
  }

  #skipComment(): void {
    const kind = this.#text.charCodeAt(this.#at + 1)
    if (!this.#isLenient || (kind !== STAR && kind !== SLASH))
      throw invalid('a slash is not a value')
    const mark = kind === STAR ? '*/' : '\n'
    const end = this.#text.indexOf(mark, this.#at + 2)
    if (end < 0 && kind === STAR) throw invalid('a comment does not end')
    this.#pieces.push(this.#text.slice(this.#pieceStart, this.#at))
    this.#at = end < 0 ? this.#text.length : end + mark.length
    this.#pieceStart = this.#at
  }

  /** A number, `true`, a colon, or an invalid character. */
  #skipWord(): void {
    do this.#at += 1
    while (!isMark(this.#text.charCodeAt(this.#at)))
  }
}

/** `NaN` marks the end of the text. */
function isMark(character: number): boolean {
  switch (character) {
    case QUOTE:
    case SLASH:
    case OPEN_ARRAY:
    case OPEN_OBJECT:
    case COMMA:
    case CLOSE_ARRAY:
    case CLOSE_OBJECT:
      return true
    default:
      return Number.isNaN(character) || isBlank(character)
  }
}

function isBlank(character: number): boolean {
  return character === 0x20 || character === 0x0a || character === 0x0d || character === 0x09
}

function invalid(reason: string): JsonTextError {
  return new JsonTextError('COMMON_INVALID_JSON', reason)
}

function tooMuch(reason: string): JsonTextError {
  return new JsonTextError('COMMON_JSON_LIMIT', reason)
}
