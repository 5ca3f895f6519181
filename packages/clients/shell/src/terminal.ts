import type { Readable, Writable } from 'node:stream'
import picocolors from 'picocolors'

type Colors = ReturnType<typeof picocolors.createColors>

/** Standard input. A terminal can hide typed text. */
export type InputStream = Readable & {
  readonly isTTY?: boolean
  setRawMode?(isRaw: boolean): unknown
}

/** Standard output or standard error. Progress is one changing line only where `isTTY` is true. */
export type OutputStream = Writable & { readonly isTTY?: boolean }

/** The three standard streams of a process, or those of a test. */
export interface TerminalInit {
  readonly input: InputStream
  readonly output: OutputStream
  readonly errors: OutputStream
  /**
   * Whether results may be coloured.
   * @default only on a terminal, unless the variable NO_COLOR or FORCE_COLOR decides
   */
  readonly hasColors?: boolean
}

/** Streams of a command. Results go to standard output, all other messages to standard error. */
export class Terminal {
  readonly input: InputStream
  readonly output: OutputStream
  readonly errors: OutputStream
  readonly colors: Colors
  readonly errorColors: Colors
  #hasStatus = false

  constructor({ input, output, errors, hasColors }: TerminalInit) {
    this.input = input
    this.output = output
    this.errors = errors
    this.colors = picocolors.createColors(hasColors ?? wantsColors(output))
    this.errorColors = picocolors.createColors(this.colors.isColorSupported && isTty(errors))
  }

  /** A line of the result. */
  print(line: string): void {
    this.output.write(`${line}\n`)
  }

  /** A message next to the result. */
  say(line: string): void {
    this.clearStatus()
    this.errors.write(`${line}\n`)
  }

  /** Shows progress: one changing line on a terminal, a new line elsewhere. */
  status(text: string): void {
    if (!isTty(this.errors)) return this.say(text)
    this.errors.write(`\r\u001b[K${text}`)
    this.#hasStatus = true
  }

  /** Removes the progress line. */
  clearStatus(): void {
    if (this.#hasStatus) this.errors.write('\r\u001b[K')
    this.#hasStatus = false
  }
}

/** Whether a stream is an interactive terminal, not a pipe or a file. */
export function isTty(stream: { readonly isTTY?: boolean }): boolean {
  return stream.isTTY === true
}

/** picocolors alone also colours pipes and files, on Windows and wherever the variable CI is set. Scripts read those. */
function wantsColors(output: OutputStream): boolean {
  const isForced = !['', '0', 'false'].includes(process.env['FORCE_COLOR'] ?? '')
  return picocolors.isColorSupported && (isForced || isTty(output))
}

/** The streams of this process. */
export function processTerminal(): Terminal {
  return new Terminal({ input: process.stdin, output: process.stdout, errors: process.stderr })
}
