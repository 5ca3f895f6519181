/**
 * Splits lines of the console: commands at `;`, words at blanks or commas, with quoted text and lists in brackets.
 * @module
 */
import { LineSyntaxError } from './errors.ts'

export interface Word {
  /** Without its quotes. */
  readonly text: string
  /** Whether the complete word was quoted. It is then always text. */
  readonly isQuoted: boolean
  /** Start position in characters, from 0. */
  readonly start: number
}

/** Typed values before the number of arguments is known. */
export interface TypedValues {
  /** Splits at blanks if that gives one of `counts`, otherwise at all commas if that does, otherwise at blanks. */
  fitting(counts: readonly number[]): readonly Word[]
}

const QUOTES: ReadonlySet<string> = new Set(['"', "'"])
const SEPARATORS: ReadonlySet<string> = new Set([';', '\n'])
const CLOSING: ReadonlyMap<string, string> = new Map([
  ['[', ']'],
  ['(', ')'],
  ['{', '}'],
])
const OPENING: ReadonlySet<string> = new Set(CLOSING.keys())
const CLOSERS: ReadonlySet<string> = new Set(CLOSING.values())
/** Includes braces of JSON, which the console prints for structs and lists. */
const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
  ['b', '\b'],
  ['f', '\f'],
])
const ESCAPED = /\\(?:u([0-9a-fA-F]{4})|([\s\S]))/g

/**
 * Splits text into commands at each `;` and line break outside of quotes and brackets. Removes empty commands and
 * comments, from a `#` at the start of a command to the end of its line. Throws `CONSOLE_LINE_SYNTAX`.
 */
export function splitCommands(line: string): readonly string[] {
  const commands: string[] = []
  let start = 0
  let at = 0
  let depth = 0
  const cut = (): void => {
    const command = line.slice(start, at).trim()
    if (command !== '') commands.push(command)
  }
  while (at < line.length) {
    const char = line.charAt(at)
    if (char === '#' && depth === 0 && line.slice(start, at).trim() === '') {
      at = endOfLine(line, at)
      start = at
    } else if (QUOTES.has(char)) {
      at = endOfQuotes(line, at)
    } else if (SEPARATORS.has(char) && depth === 0) {
      cut()
      at += 1
      start = at
    } else {
      depth = Math.max(0, depth + depthOf(char))
      at += 1
    }
  }
  cut()
  return commands
}

/** The first word of a command. */
export function nameOf(command: string): string {
  return /^\S*/.exec(command)?.[0] ?? ''
}

/**
 * Splits one command into words. A comma between two words belongs to neither. Throws `CONSOLE_LINE_SYNTAX` for
 * unclosed quotes or brackets.
 */
export function splitWords(command: string): readonly Word[] {
  return split(command, 0, false)
}

/** Splits the text from `start` on at every comma outside of quotes and brackets: `1,"a b",[2,3]`. */
export function splitAtCommas(command: string, start: number): readonly Word[] {
  return split(command, start, true)
}

function split(command: string, start: number, atCommas: boolean): readonly Word[] {
  const words: Word[] = []
  let at = skipBlanks(command, start)
  while (at < command.length) {
    const end = endOfWord(command, at, atCommas)
    const next = skipSeparators(command, end)
    const isLast = next === command.length
    const isComma = command.charAt(at) === ',' && end === at + 1
    // The last word keeps a comma at its end, because nothing follows.
    if (!isComma || isLast)
      words.push(wordOf(command, at, isLast ? end : withoutComma(command, end)))
    at = next
  }
  return words
}

function withoutComma(text: string, end: number): number {
  return text.charAt(end - 1) === ',' ? end - 1 : end
}

/** Position after the blanks and the optional comma that follow a word. */
function skipSeparators(text: string, end: number): number {
  const at = skipBlanks(text, end)
  if (text.charAt(at) !== ',' || text.charAt(end - 1) === ',') return at
  const next = skipBlanks(text, at + 1)
  // A single comma at the end is a word.
  return next === text.length && at > end ? at : next
}

function wordOf(command: string, start: number, end: number): Word {
  const raw = command.slice(start, end)
  const isQuoted = QUOTES.has(raw.charAt(0)) && endOfQuotes(command, start) === end
  return { text: isQuoted ? unquote(raw) : raw, isQuoted, start }
}

/** The content of quoted text, with escapes such as `\"`, `\\`, `\n` and `\u0041` replaced. */
export function unquote(raw: string): string {
  return raw
    .slice(1, -1)
    .replaceAll(ESCAPED, (_, code: string | undefined, char: string) =>
      code === undefined ? (ESCAPES.get(char) ?? char) : String.fromCharCode(parseInt(code, 16)),
    )
}

function endOfWord(text: string, start: number, atCommas: boolean): number {
  const open: { readonly closer: string; readonly at: number }[] = []
  let at = start
  while (at < text.length) {
    const char = text.charAt(at)
    const closer = CLOSING.get(char)
    if (open.length === 0 && isSeparator(text, { start, at, atCommas })) break
    if (QUOTES.has(char) && (open.length > 0 || at === start)) {
      at = endOfQuotes(text, at)
      continue
    }
    if (closer !== undefined) open.push({ closer, at })
    else if (open.length > 0 && char === open.at(-1)?.closer) open.pop()
    at += 1
  }
  const [unclosed] = open
  if (unclosed !== undefined) {
    throw new LineSyntaxError(unclosed.at + 1, `this bracket is never closed by ${unclosed.closer}`)
  }
  return at
}

/** Whether the word that starts at `start` ends before the character `at`, outside of brackets. */
function isSeparator(
  text: string,
  { start, at, atCommas }: { start: number; at: number; atCommas: boolean },
): boolean {
  const char = text.charAt(at)
  if (char !== ',' || at === start) return isBlank(char)
  return atCommas || isWhole(text, start, at)
}

/** Whether quoted text or a list ends here. A comma after it is a separator. */
function isWhole(text: string, start: number, end: number): boolean {
  const first = text.charAt(start)
  if (QUOTES.has(first)) return endOfQuotes(text, start) === end
  return OPENING.has(first) && CLOSERS.has(text.charAt(end - 1))
}

/** Position after the quotes that start at `start`. */
export function endOfQuotes(text: string, start: number): number {
  const quote = text.charAt(start)
  for (let at = start + 1; at < text.length; at++) {
    const char = text.charAt(at)
    if (char === '\\') at += 1
    else if (char === quote) return at + 1
  }
  throw new LineSyntaxError(start + 1, `this ${quote} is never closed`)
}

function endOfLine(text: string, start: number): number {
  const end = text.indexOf('\n', start)
  return end === -1 ? text.length : end
}

function depthOf(char: string): number {
  if (OPENING.has(char)) return 1
  return CLOSERS.has(char) ? -1 : 0
}

function skipBlanks(text: string, start: number): number {
  let at = start
  while (at < text.length && isBlank(text.charAt(at))) at += 1
  return at
}

function isBlank(char: string): boolean {
  return char.trim() === ''
}
