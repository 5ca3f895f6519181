/**
 * What users did: one line of JSON for each action, only ever appended. An encrypted member encrypts each line.
 * @module
 */
import { Buffer } from 'node:buffer'
import { appendFileSync, closeSync, fdatasync, fstatSync, openSync, readSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import {
  type Clock,
  fromUtf8,
  isBcosError,
  recordOf,
  SerialQueue,
  utf8,
} from '@bcos-ts/common/internal'
import { syncFolderAsync } from '@bcos-ts/common/internal/files'
import { systemCodeOf, systemReasonOf, UnwritableFileError } from '@bcos-ts/shell/internal'
import { openSecret, sealLine, unlockFor } from '@bcos-ts/shell/internal/secrets'
import { membersOf } from './input.ts'

export const LOG_NAME = 'actions.log'

const OWNER_ONLY = 0o600
const LINE_FEED = 10
/** Bytes that one page reads. Far more than a line can have. */
const PAGE_BYTES = 65_536
const MEMORY_BYTES_MAX = 4_194_304
const DETAILS_MAX = 12
const TEXT_MAX = 300

export interface Action {
  /** The name of the user. Empty after a login with the link that the command prints; `null` when nobody has logged in. */
  readonly user: string | null
  readonly role: string | null
  /** IP address of the browser, or of the web server in front of the console. */
  readonly address: string
  readonly action: string
  readonly details: Readonly<Record<string, unknown>>
}

/** An action as it is read. A damaged line has only `action`. */
interface LoggedAction extends Partial<Omit<Action, 'details'>> {
  readonly time?: string
  readonly action: string
  readonly details?: Readonly<Record<string, string>>
}

export interface ActionPage {
  /** The actions of the page, newest first. A line that cannot be read has the action `damaged`. */
  readonly actions: readonly LoggedAction[]
  /** The position at which the older actions end; `null` when there are none. */
  readonly next: number | null
  /** Whether the log survives a restart. */
  readonly isStored: boolean
}

interface Batch {
  readonly lines: string[]
  readonly written: Promise<void>
}

export class ActionLog {
  readonly #file: string | undefined
  readonly #clock: Clock
  #memory = Buffer.alloc(0)
  readonly #writes = new SerialQueue()
  #batch: Batch | undefined

  /** Without a file, the log keeps the newest actions in memory. */
  constructor(file: string | undefined, clock: Clock) {
    this.#file = file
    this.#clock = clock
  }

  /** Appends actions to the log, and resolves when they are on the disk. Throws `CLI_FILE_UNWRITABLE`. */
  add(actions: readonly Action[]): Promise<void> {
    const time = new Date(this.#clock.nowMs()).toISOString()
    const lines = actions.map(
      (one) => `${JSON.stringify({ time, ...one, details: shortened(one.details) })}\n`,
    )
    // Actions that arrive during a write share the next one.
    const batch = (this.#batch ??= this.#nextBatch())
    batch.lines.push(...lines)
    return batch.written
  }

  #nextBatch(): Batch {
    const lines: string[] = []
    const written = this.#writes.run(() => {
      this.#batch = undefined
      return this.#append(lines.join(''))
    })
    return { lines, written }
  }

  /** The actions that end before a position; by default the newest. */
  async read(before: number = Infinity): Promise<ActionPage> {
    await this.#writes.settled()
    const { start, bytes } = await this.#bytesBefore(before)
    // The first line may have begun earlier. If it fills the page, it is damaged.
    const first = start === 0 ? 0 : bytes.subarray(0, -1).indexOf(LINE_FEED) + 1
    const lines = bytes.subarray(first).toString().split('\n')
    if (this.#file !== undefined) await unlockFor(this.#file)
    const actions = lines
      .filter((line) => line.trim() !== '')
      .map((line) => openedLine(this.#file ?? '', line))
      .map(membersOf)
      .map((one) => (isAction(one) ? one : { action: 'damaged' }))
    const next = start === 0 ? null : start + first
    return { actions: actions.toReversed(), next, isStored: this.#file !== undefined }
  }

  async #append(plain: string): Promise<void> {
    if (this.#file === undefined) {
      const all = Buffer.concat([this.#memory, Buffer.from(plain)])
      const isFull = all.length > MEMORY_BYTES_MAX
      this.#memory = all.subarray(isFull ? all.indexOf(LINE_FEED, all.length >> 1) + 1 : 0)
      return
    }
    const cipher = await unlockFor(this.#file)
    const text = cipher ? plain.replaceAll(/[^\n]+/g, (line) => sealLine(cipher, line)) : plain
    try {
      // The log file is opened for each write, so that an operator can move it away.
      const descriptor = openSync(this.#file, 'a+', OWNER_ONLY)
      try {
        // Only the wait for the disk is asynchronous, because on a busy server each such step takes a long turn of the event loop.
        const { size } = fstatSync(descriptor)
        const last = Buffer.of(LINE_FEED)
        if (size > 0) readSync(descriptor, last, 0, 1, size - 1)
        // A crash can leave half a line, which a line break then separates from the new ones.
        appendFileSync(descriptor, last[0] === LINE_FEED ? text : `\n${text}`)
        await promisify(fdatasync)(descriptor)
        if (size === 0) await syncFolderAsync(dirname(this.#file))
      } finally {
        closeSync(descriptor)
      }
    } catch (error) {
      const reason = `${systemReasonOf(error)}; the console refuses what it cannot log`
      throw new UnwritableFileError(this.#file, reason, error)
    }
  }

  async #bytesBefore(before: number): Promise<{ start: number; bytes: Buffer }> {
    if (this.#file === undefined) {
      const [start, end] = rangeOf(before, this.#memory.length)
      return { start, bytes: this.#memory.subarray(start, end) }
    }
    const handle = await open(this.#file).catch((error: unknown) => {
      if (systemCodeOf(error) !== 'ENOENT') throw error
    })
    if (handle === undefined) return { start: 0, bytes: Buffer.alloc(0) }
    try {
      const [start, end] = rangeOf(before, (await handle.stat()).size)
      const { buffer } = await handle.read(Buffer.alloc(end - start), 0, end - start, start)
      return { start, bytes: buffer }
    } finally {
      await handle.close()
    }
  }
}

const isAction = (line: unknown): line is LoggedAction =>
  typeof recordOf(line)['action'] === 'string'

/** A line of the log, decrypted if necessary; empty for a damaged line. */
function openedLine(file: string, line: string): string {
  try {
    return fromUtf8(openSecret(file, utf8(line)))
  } catch (error) {
    if (!isBcosError(error, 'CLI_FILE_UNREADABLE')) throw error
    return ''
  }
}

function rangeOf(before: number, size: number): [start: number, end: number] {
  const end = Math.min(before, size)
  return [Math.max(0, end - PAGE_BYTES), end]
}

/** The details of an action, limited in number and length, because users choose some of them. */
function shortened(details: Action['details']): Readonly<Record<string, string>> {
  const given = Object.entries(details).filter(([, value]) => value !== undefined)
  return Object.fromEntries(
    given.slice(0, DETAILS_MAX).map(([name, value]) => {
      const text = typeof value === 'string' ? value : JSON.stringify(value)
      return [name.slice(0, 40), text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text]
    }),
  )
}
