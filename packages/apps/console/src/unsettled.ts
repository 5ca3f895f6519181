/**
 * Keeps the signed bytes of transactions without a receipt, so that the user can name them by their hash.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { bareHex, to0x } from '@bcos-ts/common/internal'
import { makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { ConsoleStateError } from './errors.ts'

export class UnsettledTransactions {
  readonly #folder: string

  constructor(stateFolder: string) {
    this.#folder = join(stateFolder, 'unsettled')
  }

  /** Returns the text that names the transaction: its hash, or its bytes when they cannot be stored. */
  keep(hash: string, raw: Uint8Array): string {
    try {
      makeFolder(this.#folder)
      replaceFile(join(this.#folder, bareHex(hash)), to0x(raw), 0o600)
      return hash
    } catch {
      // The screen is then the only place for them.
      return to0x(raw)
    }
  }

  /** The signed bytes for a hash. Other text is returned as it is. Throws `CONSOLE_STATE`. */
  bytesOf(text: string): string {
    if (!/^(?:0x)?[0-9a-f]{64}$/i.test(text)) return text
    const file = join(this.#folder, bareHex(text))
    if (existsSync(file)) return readFileSync(file, 'utf8')
    throw new ConsoleStateError(
      text,
      `${this.#folder} does not have its bytes; use the folder and --state of the console that has sent it`,
    )
  }
}
