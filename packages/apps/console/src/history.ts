import { appendFile, mkdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { systemReasonOf, UnwritableFileError } from '@bcos-ts/shell/internal'
import { nameOf } from './line.ts'

const LINES_MAX = 1000
/** Commands with keys or passwords, which are not recorded. */
const SECRET: ReadonlySet<string> = new Set(['newaccount', 'loadaccount'])

/** Typed lines, preserved between runs. */
export class History {
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
  }

  /** Newest first, for readline; empty when nothing was recorded. */
  async read(): Promise<string[]> {
    const text = await readFile(this.#file, 'utf8').catch(() => '')
    return text
      .split('\n')
      .filter((line) => line !== '')
      .slice(-LINES_MAX)
      .toReversed()
  }

  /** Throws `CLI_FILE_UNWRITABLE`. */
  async add(line: string): Promise<void> {
    if (line.trim() === '' || isSecret(line)) return
    try {
      await mkdir(this.#folder, { recursive: true })
      await appendFile(this.#file, `${line}\n`, { mode: 0o600 })
    } catch (error) {
      throw new UnwritableFileError(this.#file, systemReasonOf(error), error)
    }
  }

  get #file(): string {
    return join(this.#folder, 'history')
  }
}

/** Whether a line contains a command with keys or passwords. */
function isSecret(line: string): boolean {
  return line.split(';').some((command) => SECRET.has(nameOf(command.trim()).toLowerCase()))
}
