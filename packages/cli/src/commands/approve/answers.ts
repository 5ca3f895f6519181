import { createInterface, type Interface } from 'node:readline'
import { isTty } from '@bcos-ts/shell/internal'
import type { CommandContext } from '../context.ts'

export const YES: RegExp = /^(?:y|yes|是)$/i
export const NO: RegExp = /^(?:n|no|否)$/i

/** How long to wait for the first and for later lines of an input that is no terminal. It may be inherited from a program that never writes to it. */
const PATIENCE_MS = { first: 2000, later: 10_000 }

/** The answers of a person at a terminal, or the lines of a pipe or a file. */
export class Answers {
  readonly #parts: Pick<CommandContext, 'terminal' | 'timers'>
  readonly #lines: string[] = []
  #reader: Interface | undefined
  #isOver = false
  #wake: (() => void) | undefined

  constructor(parts: Pick<CommandContext, 'terminal' | 'timers'>) {
    this.#parts = parts
  }

  get isTerminal(): boolean {
    return isTty(this.#parts.terminal.input)
  }

  /** Whether somebody answers: a person, or a pipe whose first line arrives soon. */
  async exist(): Promise<boolean> {
    if (!this.isTerminal) await this.#awaitLine(PATIENCE_MS.first)
    return this.isTerminal || this.#lines.length > 0
  }

  /** Asks a question, and reads the answer; `undefined` when there are no more answers. */
  async ask(question: string): Promise<string | undefined> {
    if (this.isTerminal) return this.#askPerson(question)
    this.#parts.terminal.say(question.trimEnd())
    await this.#awaitLine(PATIENCE_MS.later)
    return this.#lines.shift()?.trim()
  }

  close(): void {
    this.#reader?.close()
  }

  /** Asks a question at the terminal. The terminal is read only during a question, so Ctrl-C ends the command at all other times. */
  #askPerson(question: string): Promise<string | undefined> {
    const { input, errors: output } = this.#parts.terminal
    const reader = createInterface({ input, output, terminal: true })
    return new Promise<string | undefined>((resolve) => {
      reader.once('close', () => resolve(undefined)).once('SIGINT', () => resolve(undefined))
      reader.question(question, (line) => resolve(line.trim()))
    }).finally(() => reader.close())
  }

  async #awaitLine(patienceMs: number): Promise<void> {
    if (this.#lines.length > 0 || this.#isOver) return
    this.#reader ??= this.#open()
    this.#reader.resume()
    await new Promise<void>((resolve) => {
      const cancel = this.#parts.timers.after(patienceMs, resolve)
      this.#wake = () => {
        cancel()
        resolve()
      }
    })
  }

  #open(): Interface {
    const reader = createInterface({ input: this.#parts.terminal.input, terminal: false })
    reader.on('line', (line) => {
      this.#lines.push(line)
      // Reading pauses after each line, so that an endless input does not fill the memory.
      if (!this.#isOver) reader.pause()
      this.#wake?.()
    })
    return reader.once('close', () => {
      this.#isOver = true
      this.#wake?.()
    })
  }
}
