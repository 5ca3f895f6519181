/**
 * Reads `sendRawTransaction` from the bytes of a request, without a text or a JSON value in between. It knows the forms
 * that programs write: the four members in any order, and an integer as the id. The JSON parser reads everything else.
 * @module
 */
import { Buffer } from 'node:buffer'
import { allocBytes, EMPTY_BYTES, utf8 } from '@bcos-ts/common/internal'

export interface RawRequest {
  readonly id: number
  readonly groupId: number
  /** The encoded transaction. */
  readonly raw: Uint8Array
}

const Token = {
  jsonrpc: utf8('"jsonrpc"'),
  version: utf8('"2.0"'),
  method: utf8('"method"'),
  name: utf8('"sendRawTransaction"'),
  params: utf8('"params"'),
  id: utf8('"id"'),
  digits: utf8('"0x'),
}
const Mark = {
  quote: 0x22,
  comma: 0x2c,
  colon: 0x3a,
  openList: 0x5b,
  closeList: 0x5d,
  openObject: 0x7b,
  closeObject: 0x7d,
} as const
const Member = { none: 0, jsonrpc: 1, method: 2, params: 4, id: 8, all: 15 } as const

const MEMBERS = 4
const ZERO = 0x30
const FOUR_ZEROS = 0x3030_3030
const ID_DIGITS_MAX = 15
const GROUP_DIGITS_MAX = 5
const HEX_DIGITS = '0123456789abcdefABCDEF'
/** The byte of two characters, by their codes; -1 for what is no pair of digits. */
const PAIRS = new Int16Array(0x1_0000).fill(-1)
for (const high of HEX_DIGITS) {
  for (const low of HEX_DIGITS)
    PAIRS[(high.charCodeAt(0) << 8) | low.charCodeAt(0)] = Number.parseInt(high + low, 16)
}

/** Reads a single `sendRawTransaction` request; `undefined` for anything else. */
export function readRawRequest(bytes: Uint8Array): RawRequest | undefined {
  return new Reader(bytes).request()
}

/** Reads a batch that contains only `sendRawTransaction` requests; `undefined` for anything else. */
export function readRawBatch(bytes: Uint8Array, countMax: number): RawRequest[] | undefined {
  const reader = new Reader(bytes)
  if (!reader.skipMark(Mark.openList)) return undefined
  const requests: RawRequest[] = []
  do {
    const request = reader.request()
    if (request === undefined || requests.push(request) > countMax) return undefined
  } while (reader.skipMark(Mark.comma))
  return reader.skipMark(Mark.closeList) ? requests : undefined
}

/** Decodes hexadecimal digits into `into`, which must contain zeros. Returns whether all characters were digits. */
function decodeHex(text: DataView, start: number, into: Uint8Array): boolean {
  const { length } = into
  let signs = 0
  for (let i = 0; i + 1 < length; i += 2) {
    const word = text.getInt32(start + 2 * i)
    if (word === FOUR_ZEROS) continue
    signs |= into[i] = PAIRS[word >>> 16]!
    signs |= into[i + 1] = PAIRS[word & 0xffff]!
  }
  if (length % 2 === 1) signs |= into[length - 1] = PAIRS[text.getUint16(start + 2 * length - 2)]!
  return signs >= 0
}

/** Reads `sendRawTransaction` requests from bytes. Like the JSON parser, it ignores what follows the value. */
class Reader {
  readonly #bytes: Uint8Array
  #view: DataView | undefined
  #at = 0
  #id = 0
  #groupId = 0
  #raw = EMPTY_BYTES

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  request(): RawRequest | undefined {
    let found = 0
    for (let i = 0; i < MEMBERS; i++) {
      if (!this.skipMark(i === 0 ? Mark.openObject : Mark.comma)) return undefined
      found |= this.#member()
    }
    if (found !== Member.all || !this.skipMark(Mark.closeObject)) return undefined
    return { id: this.#id, groupId: this.#groupId, raw: this.#raw }
  }

  skipMark(mark: number): boolean {
    if (this.#peek() !== mark) return false
    this.#at += 1
    return true
  }

  #member(): number {
    const start = this.#at
    if (this.#isNamed(Token.jsonrpc, start) && this.#skip(Token.version)) return Member.jsonrpc
    if (this.#isNamed(Token.method, start) && this.#skip(Token.name)) return Member.method
    if (this.#isNamed(Token.params, start) && this.#params()) return Member.params
    if (!this.#isNamed(Token.id, start)) return Member.none
    this.#id = this.#integer(ID_DIGITS_MAX)
    return this.#id < 0 ? Member.none : Member.id
  }

  #isNamed(name: Uint8Array, start: number): boolean {
    this.#at = start
    return this.#skip(name) && this.skipMark(Mark.colon)
  }

  #params(): boolean {
    if (!this.skipMark(Mark.openList)) return false
    this.#groupId = this.#integer(GROUP_DIGITS_MAX)
    if (this.#groupId < 0 || !this.skipMark(Mark.comma)) return false
    const isText = this.#skip(Token.digits) || this.skipMark(Mark.quote)
    return isText && this.#hex() && this.skipMark(Mark.closeList)
  }

  /** Reads the transaction from the hexadecimal digits up to the end of the JSON string. Returns whether they are valid. */
  #hex(): boolean {
    const bytes = this.#bytes
    // The search of a Buffer is ten times as fast.
    const digits = Buffer.prototype.indexOf.call(bytes, Mark.quote, this.#at) - this.#at
    if (digits < 0 || digits % 2 !== 0) return false
    const raw = allocBytes(digits / 2)
    this.#view ??= new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
    const isHex = decodeHex(this.#view, this.#at, raw)
    this.#raw = raw
    this.#at += digits + 1
    return isHex
  }

  /** Reads a decimal integer; -1 without a digit. Whatever is left of a longer number makes the check of the next mark fail. */
  #integer(digitsMax: number): number {
    if (this.skipMark(ZERO)) return 0
    let value = 0
    for (let i = 0; i < digitsMax; i++, this.#at++) {
      const digit = (this.#bytes[this.#at] ?? 0) - ZERO
      if (digit < 0 || digit > 9) break
      value = 10 * value + digit
    }
    return value === 0 ? -1 : value
  }

  #skip(token: Uint8Array): boolean {
    this.#peek()
    for (let i = 0; i < token.length; i++) if (this.#bytes[this.#at + i] !== token[i]) return false
    this.#at += token.length
    return true
  }

  /** Moves to the next character that is no white space. */
  #peek(): number | undefined {
    for (; ; this.#at++) {
      const code = this.#bytes[this.#at]
      if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) return code
    }
  }
}
