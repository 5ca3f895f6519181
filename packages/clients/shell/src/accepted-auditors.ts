/**
 * The changes of auditors that a payer has accepted. An auditor reads every hidden amount, so nothing is paid after a
 * change without the old key until the payer has checked the new one.
 * @module
 */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createFile, makeFolder } from '@bcos-ts/common/internal/files'
import { UnwritableFileError } from './errors.ts'
import { systemReasonOf } from './system-code.ts'

/** Has a file for each accepted change. Its content is the notice of that change, with its block and the new key. */
export class AcceptedAuditors {
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
  }

  has(notice: string): boolean {
    if (!existsSync(this.#folder)) return false
    return readdirSync(this.#folder)
      .filter((name) => !name.endsWith('.new'))
      .some((name) => readFileSync(join(this.#folder, name), 'utf8') === `${notice}\n`)
  }

  /** Throws `CLI_FILE_UNWRITABLE`. */
  add(notice: string): void {
    const file = join(this.#folder, createHash('sha256').update(notice).digest('hex'))
    try {
      makeFolder(this.#folder, 0o700)
      createFile(file, `${notice}\n`, 0o600)
    } catch (error) {
      throw new UnwritableFileError(file, systemReasonOf(error), error)
    }
  }
}
