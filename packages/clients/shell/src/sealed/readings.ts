/**
 * Keeps what viewing keys have decrypted, so that a payment is decrypted once (protocol/service §6).
 *
 * Invariant: an entry opens only with the keys and the name under which it was kept. Any other content of a file counts as
 * missing. So the files need no lock, and no wait for the disk.
 * @module
 */
import { Buffer } from 'node:buffer'
import { appendFileSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { fromUtf8, LruMap, systemRandom, toHex, utf8 } from '@bcos-ts/common/internal'
import { makeFolder } from '@bcos-ts/common/internal/files'
import type { SuiteName } from '@bcos-ts/crypto'
import { systemReasonOf } from '../system-code.ts'
import { derive, seal, unseal } from './algorithms.ts'

/** A reader loads only the files of the blocks that it asks for. */
const BLOCKS_A_FILE = 64
const LOADED_FILES_MAX = 4
const LABEL_DIGITS = 16
const SALT_BYTES = 16
/** An entry is padded to a multiple of this, so that its length does not reveal the digits of an amount. */
const PADDING_BYTES = 64

/** A process warns once of each folder. */
const unwritableFolders = new Set<string>()

/** It does not see what others add to a file that it has loaded, so an instance serves one request or command. */
export class Readings {
  readonly #folder: string
  readonly #suite: SuiteName
  readonly #secret: Uint8Array
  readonly #loaded = new LruMap<number, Map<string, string>>(LOADED_FILES_MAX)
  readonly #hasKeys: boolean
  #hasFolder = false

  /** Each set of viewing keys has entries of its own. */
  constructor(folder: string, suite: SuiteName, group: number, keys: Iterable<Uint8Array>) {
    const joined = Buffer.concat([...keys].toSorted((a, b) => Buffer.compare(a, b)))
    this.#suite = suite
    this.#hasKeys = joined.length > 0
    this.#secret = derive(suite, joined, `bcos-ts readings v1 ${group}`)
    this.#folder = join(folder, this.#labelOf(''))
  }

  /** The text that was kept under this name, if it is intact. */
  find(block: number, name: string): string | undefined {
    const entry = this.#entriesAt(block).get(this.#labelOf(name))
    return entry === undefined ? undefined : this.textOf(name, entry)
  }

  /** Opens a result of {@link entryOf}. */
  textOf(name: string, entry: string): string | undefined {
    // Without a key, any program could have made the entry.
    if (!this.#hasKeys) return undefined
    const bytes = new Uint8Array(Buffer.from(entry, 'base64'))
    const key = this.#keyOf(name, bytes.subarray(0, SALT_BYTES))
    const padded = unseal(this.#suite, key, bytes.subarray(SALT_BYTES))
    return padded && JSON.parse(fromUtf8(padded))
  }

  /** Encrypts a text, also for a caller that stores it elsewhere. `undefined` without a key. */
  entryOf(name: string, text: string): string | undefined {
    if (!this.#hasKeys) return undefined
    const [plain, salt] = [utf8(JSON.stringify(text)), systemRandom.bytes(SALT_BYTES)]
    const padded = Buffer.alloc(PADDING_BYTES * Math.ceil(plain.length / PADDING_BYTES), ' ')
    padded.set(plain)
    const sealed = seal(this.#suite, this.#keyOf(name, salt), padded)
    return Buffer.concat([salt, sealed]).toString('base64')
  }

  /** The name must contain all on which the text depends, because a restored chain uses the number of a block again. */
  keep(block: number, name: string, text: string): void {
    const [label, entry] = [this.#labelOf(name), this.entryOf(name, text)]
    if (entry === undefined) return
    this.#loaded.get(firstOf(block))?.set(label, entry)
    try {
      if (!this.#hasFolder) makeFolder(this.#folder, 0o700)
      this.#hasFolder = true
      // The line break comes first, because a full disk may have cut the line before.
      appendFileSync(this.#fileOf(block), `\n${label}${entry}`, { mode: 0o600 })
    } catch (error) {
      this.#hasFolder = false
      warnOnce(this.#folder, error)
    }
  }

  /** A later line replaces a damaged one with the same label. */
  #entriesAt(block: number): Map<string, string> {
    const entries =
      this.#loaded.get(firstOf(block)) ??
      new Map(
        linesOf(this.#fileOf(block)).map((line) => [
          line.slice(0, LABEL_DIGITS),
          line.slice(LABEL_DIGITS),
        ]),
      )
    this.#loaded.set(firstOf(block), entries)
    return entries
  }

  #fileOf(block: number): string {
    return join(this.#folder, String(firstOf(block)))
  }

  #labelOf(name: string): string {
    return toHex(
      derive(this.#suite, this.#secret, 'label', utf8(name)).subarray(0, LABEL_DIGITS / 2),
    )
  }

  #keyOf(name: string, salt: Uint8Array): Uint8Array {
    return derive(this.#suite, this.#secret, `key ${toHex(salt)}`, utf8(name))
  }
}

/** For a command that gets its viewing key from any file, and may run outside the folder of a member. */
export function readingsOfUser(suite: SuiteName, group: number, viewingKey: Uint8Array): Readings {
  return new Readings(join(cacheFolder(), 'bcos-ts', 'readings'), suite, group, [viewingKey])
}

function cacheFolder(): string {
  try {
    return process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache')
  } catch {
    // The user of a container may have no home folder.
    return '.cache'
  }
}

const firstOf = (block: number): number => block - (block % BLOCKS_A_FILE)

function linesOf(file: string): readonly string[] {
  try {
    return readFileSync(file, 'latin1').split('\n')
  } catch {
    // The caller decrypts the payments of a missing or unreadable file again.
    return []
  }
}

function warnOnce(folder: string, error: unknown): void {
  if (unwritableFolders.has(folder)) return
  unwritableFolders.add(folder)
  process.emitWarning(
    `${folder} takes no writes (${systemReasonOf(error)}). Lists stay complete, but they decrypt hidden payments again until that folder is writable.`,
  )
}
