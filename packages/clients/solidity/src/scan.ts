/**
 * Scans the top level of a Solidity source, ignoring comments and quoted text.
 * @module
 */

import { concatBytes, fromHex, isHex, utf8 } from '@bcos-ts/common/internal'

/** Information that is needed before compiling. */
export interface SourceOutline {
  /** Content of each `pragma solidity`, without comments and quotes, with single blanks. */
  readonly pragmas: readonly string[]
  /** Paths as written. */
  readonly imports: readonly string[]
  /** Names of libraries. */
  readonly libraries: readonly string[]
}

const COMMENT = String.raw`\/\*[\s\S]*?(?:\*\/|$)|\/\/[^\r\n]*`
const TEXT = String.raw`"(?:[^"\\\r\n]|\\[\s\S])*"?|'(?:[^'\\\r\n]|\\[\s\S])*'?`
const TOKEN = new RegExp(String.raw`${COMMENT}|${TEXT}|[\w$]+|\S`, 'g')
const SPACED = /\s/

interface Token {
  readonly text: string
  /** Whether blanks or a comment precede it. */
  readonly isApart: boolean
}

/** Finds pragmas, imports and libraries of a source. Accepts any text. */
export function outlineOf(source: string): SourceOutline {
  const pragmas: string[] = []
  const imports: string[] = []
  const libraries: string[] = []
  for (const [first, second, ...rest] of statementsOf(source)) {
    if (first?.text === 'library' && second !== undefined) libraries.push(second.text)
    if (first?.text === 'pragma' && second?.text === 'solidity') pragmas.push(joined(rest))
    if (first?.text === 'import') {
      const path = [second, ...rest].find((token) => token !== undefined && isText(token))
      if (path !== undefined) imports.push(unquoted(path.text))
    }
  }
  return { pragmas, imports, libraries }
}

/** Whether a source declares a contract or a library of this name. */
export function declares(source: string, name: string): boolean {
  return [...statementsOf(source)].some(
    ([first, second]) =>
      (first?.text === 'contract' || first?.text === 'library') && second?.text === name,
  )
}

/** The words, signs and quoted texts of a source. */
export const wordsOf = (source: string): readonly string[] =>
  Array.from(tokensOf(source), ({ text }) => text)

/** Whether a comment of the form `// TEXT` is in a source. Blanks and a full stop do not matter. */
export const hasComment = (source: string, wanted: string): boolean =>
  source
    .matchAll(TOKEN)
    .some(([text]) => text.replaceAll(/\s|\.\s*$/g, '') === `//${wanted.replaceAll(' ', '')}`)

/** The bytes of all quoted texts in a source. */
export function textsIn(source: string): readonly Uint8Array[] {
  const texts: Uint8Array[] = []
  let before = ''
  for (const token of tokensOf(source)) {
    if (isText(token)) texts.push(bytesOf(unquoted(token.text), before === 'hex'))
    before = token.text
  }
  return texts
}

const ESCAPE = /\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|(\r\n|[\s\S]))/g
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  f: '\f',
  v: '\v',
  // A line continuation.
  '\n': '',
  '\r\n': '',
}

function bytesOf(text: string, isHexText: boolean): Uint8Array {
  const digits = text.replaceAll('_', '')
  if (isHexText && isHex(digits)) return fromHex(digits)
  const parts: Uint8Array[] = []
  let end = 0
  for (const { 0: whole, 1: byte, 2: unit, 3: char = '', index } of text.matchAll(ESCAPE)) {
    const isByte = byte !== undefined
    const shown =
      unit === undefined ? (ESCAPES[char] ?? char) : String.fromCharCode(parseInt(unit, 16))
    parts.push(utf8(text.slice(end, index)), isByte ? fromHex(byte) : utf8(shown))
    end = index + whole.length
  }
  return concatBytes(...parts, utf8(text.slice(end)))
}

/** Replaces each word, sign, comment and quoted text. */
export function replaceTokens(source: string, replace: (token: string) => string): string {
  return source.replaceAll(TOKEN, replace)
}

/**
 * Quoted text that a source in another encoding than UTF-8 would garble. Such a source has replacement characters. Its
 * other characters of two bytes can be chance: 茅台 in GBK has the bytes of two of them.
 */
export function unreadableTextIn(source: string): string | undefined {
  if (!source.includes('\uFFFD')) return undefined
  const texts = [...tokensOf(source)].filter(isText)
  return texts.find(({ text }) => /[\u0080-\u07FF\uFFFD]/.test(text))?.text
}

/** The words of each statement outside of braces, up to its `;` or its opening brace. */
function* statementsOf(source: string): Generator<readonly Token[]> {
  let depth = 0
  let statement: Token[] = []
  for (const token of tokensOf(source)) {
    const { text } = token
    const isEnd = text === ';' || (text === '{' && statement[0]?.text !== 'import')
    if (depth === 0 && isEnd) {
      yield statement
      statement = []
    } else if (depth === 0) {
      statement.push(token)
    }
    // The braces of `import {A} from "A.sol"` belong to the statement.
    if (statement[0]?.text === 'import') continue
    if (text === '{') depth += 1
    if (text === '}') depth = Math.max(0, depth - 1)
    if (text === '}' && depth === 0) statement = []
  }
}

function* tokensOf(source: string): Generator<Token> {
  let isApart = true
  let end = 0
  for (const { 0: text, index } of source.matchAll(TOKEN)) {
    isApart ||= index > end && SPACED.test(source.slice(end, index))
    end = index + text.length
    if (text.startsWith('//') || text.startsWith('/*')) {
      isApart = true
      continue
    }
    yield { text, isApart }
    isApart = false
  }
}

function joined(tokens: readonly Token[]): string {
  return tokens
    .map(
      (token) => `${token.isApart ? ' ' : ''}${isText(token) ? unquoted(token.text) : token.text}`,
    )
    .join('')
    .trim()
}

function isText({ text }: Token): boolean {
  return text.startsWith('"') || text.startsWith("'")
}

function unquoted(text: string): string {
  return text.replace(/^(["'])([\s\S]*?)\1?$/, '$2')
}
