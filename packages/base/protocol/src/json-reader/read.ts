/**
 * A JSON reader as tolerant as jsoncpp 1.7.7: accepts the same texts and converts values to the same text. Any
 * difference would change rows and receipts (protocol/system-contracts §3).
 *
 * In addition to standard JSON it accepts comments, any text after the first value, leading zeros, a single `-` as 0,
 * `,}` after a member with an empty name, and any token instead of a comma after a comment.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { decodeNumber, decodeString } from './decode.ts'
import { JsonScanner, type Token } from './scan.ts'

/** A value, as text if possible. The content of arrays is never used. */
export type ParsedJson =
  | { readonly type: 'null' }
  | { readonly type: 'scalar'; readonly text: ByteText }
  | { readonly type: 'array' }
  | { readonly type: 'object'; readonly members: ReadonlyMap<ByteText, ParsedJson> }

const DEPTH_MAX = 1000

/**
 * The first value of a text, or `undefined` for invalid text. Text with more than 1000 levels is invalid too; jsoncpp
 * throws an exception for it, so callers may do the same in `onTooDeep`.
 */
export function readJson(text: ByteText, onTooDeep?: () => never): ParsedJson | undefined {
  return new JsonReader(text, onTooDeep).read()
}

/**
 * Members of the outermost object up to the first syntax error. These are in the object of jsoncpp after it refused a
 * text, and some callers ignore that it did.
 */
export function readJsonMembers(text: ByteText): ReadonlyMap<ByteText, ParsedJson> {
  const reader = new JsonReader(text)
  reader.read()
  return reader.members
}

type Open =
  | { readonly type: 'array' }
  | { readonly type: 'object'; readonly members: Map<ByteText, ParsedJson>; name: ByteText }

/** What must follow in an open array or object. */
type Step = 'value' | 'closed' | 'bad'

/** Uses its own stack, so that nested text cannot overflow the process stack. */
class JsonReader {
  readonly #scanner: JsonScanner
  readonly #open: Open[] = []
  readonly #onTooDeep: (() => never) | undefined
  /** Of the outermost value, if it is an object. */
  members: ReadonlyMap<ByteText, ParsedJson> = new Map()

  constructor(text: ByteText, onTooDeep?: () => never) {
    this.#scanner = new JsonScanner(text)
    this.#onTooDeep = onTooDeep
  }

  read(): ParsedJson | undefined {
    for (;;) {
      if (this.#open.length >= DEPTH_MAX) return this.#onTooDeep?.()
      const token = this.#scanner.nextBesideComments()
      let value: ParsedJson | undefined
      let step: Step = 'closed'
      if (token.type === '{' || token.type === '[') {
        const opened = open(token.type)
        if (this.#open.length === 0 && opened.type === 'object') this.members = opened.members
        this.#open.push(opened)
        step = this.#enter(opened)
      } else {
        value = scalarOf(token)
        if (value === undefined) return undefined
      }
      while (step === 'closed') {
        value ??= this.#open.pop()
        const around = this.#open.at(-1)
        if (value === undefined || around === undefined) return value
        step = this.#leave(around, value)
        value = undefined
      }
      if (step === 'bad') return undefined
    }
  }

  #enter(opened: Open): Step {
    if (opened.type === 'object') return this.#readName(opened)
    return this.#scanner.takes(']') ? 'closed' : 'value'
  }

  /** After a value: ends the enclosing array or object, or continues with the next value. */
  #leave(around: Open, value: ParsedJson): Step {
    if (around.type === 'array') {
      const { type } = this.#scanner.nextBesideComments()
      if (type === ',') return 'value'
      return type === ']' ? 'closed' : 'bad'
    }
    around.members.set(around.name, value)
    const first = this.#scanner.next()
    const separator = first.type === 'comment' ? this.#scanner.nextBesideComments() : first
    if (separator.type === '}') return 'closed'
    if (first.type !== ',' && first.type !== 'comment') return 'bad'
    return this.#readName(around)
  }

  #readName(object: Open & { type: 'object' }): Step {
    const token = this.#scanner.nextBesideComments()
    // Also accepted after a comma if the previous member has an empty name.
    if (token.type === '}' && object.name === '') return 'closed'
    const name = token.type === 'string' ? decodeString(token.text) : undefined
    if (name === undefined || this.#scanner.next().type !== ':') return 'bad'
    object.name = name
    return 'value'
  }
}

function open(type: '{' | '['): Open {
  return type === '[' ? { type: 'array' } : { type: 'object', members: new Map(), name: '' }
}

function scalarOf({ type, text }: Token): ParsedJson | undefined {
  switch (type) {
    case 'string':
      return scalar(decodeString(text))
    case 'number':
      return scalar(decodeNumber(text))
    case 'true':
    case 'false':
      return scalar(type)
    case 'null':
      return { type }
    default:
      return undefined
  }
}

function scalar(text: ByteText | undefined): ParsedJson | undefined {
  return text === undefined ? undefined : { type: 'scalar', text }
}
