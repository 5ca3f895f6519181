import { statSync } from 'node:fs'
import { join } from 'node:path'
import {
  type Clock,
  LOG_LEVELS,
  type LogLevel,
  type LogRecord,
  type LogSink,
} from '@bcos-ts/common/internal'
import { formatRecord, logFileName } from './format.ts'
import { LogFile } from './log-file.ts'
import { deleteOldFiles, type KeptFiles } from './old-files.ts'

const HOUR_MS = 3_600_000
const BUFFER_LENGTH = 4096

/** Where and what a {@link FileSink} writes. */
export interface FileSinkInit {
  /** Directory. Created if missing. */
  readonly path: string
  readonly level: LogLevel
  /** Size at which a new file is started. */
  readonly fileBytesMax: number
  /** Writes every record immediately; otherwise in parts of a few kilobytes. */
  readonly isFlushed: boolean
  readonly clock: Clock
  /**
   * @default 'log'
   */
  readonly prefix?: string
  /** Default: all files are kept. */
  readonly kept?: KeptFiles | undefined
  /** Receives a message when files cannot be written, and when they can again. */
  readonly report?: ((sentence: string) => void) | undefined
}

/**
 * Writes records to one file per hour, in order. When the disk is full or the folder is missing, records are lost but
 * the node continues.
 */
export class FileSink implements LogSink {
  readonly #init: FileSinkInit
  #threshold: number
  readonly #file: LogFile
  #hour: number
  #part = 0
  #bytes: number
  #isClosed = false

  constructor(init: FileSinkInit) {
    this.#init = init
    this.#threshold = LOG_LEVELS.indexOf(init.level)
    const nowMs = init.clock.nowMs()
    this.#hour = Math.floor(nowMs / HOUR_MS)
    const path = this.#name(nowMs)
    this.#bytes = sizeOf(path)
    this.#file = new LogFile(path, {
      pieceLength: init.isFlushed ? 0 : BUFFER_LENGTH,
      clock: init.clock,
      onTrouble: (error) => {
        init.report?.(
          `Log files cannot be written, the node continues without them: ${String(error)}`,
        )
        this.#deleteOld()
      },
      onRelief: (lost) => {
        init.report?.('Log files can be written again')
        const message = 'Log files could not be written for some time'
        this.write({ level: 'warn', badges: [], message, fields: { lostRecords: lost } })
      },
    })
    this.#deleteOld()
  }

  isOn(level: LogLevel): boolean {
    return LOG_LEVELS.indexOf(level) >= this.#threshold
  }

  /** Changes the lowest level that is written. */
  setLevel(level: LogLevel): void {
    this.#threshold = LOG_LEVELS.indexOf(level)
  }

  /** Ignores records after {@link close}, such as that of a connection that ends late. */
  write(record: LogRecord): void {
    if (this.#isClosed) return
    const nowMs = this.#init.clock.nowMs()
    this.#turnOver(nowMs)
    const line = formatRecord(record, nowMs)
    this.#bytes += line.length
    this.#file.append(line)
  }

  /** Passes all records to the system. */
  flush(): void {
    if (!this.#isClosed) this.#file.flush()
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#file.end()
  }

  #turnOver(nowMs: number): void {
    const hour = Math.floor(nowMs / HOUR_MS)
    if (hour !== this.#hour) {
      this.#hour = hour
      this.#part = 0
    } else if (this.#bytes > this.#init.fileBytesMax) {
      this.#part += 1
    } else {
      return
    }
    this.#bytes = 0
    this.#file.moveTo(this.#name(nowMs))
    this.#deleteOld()
  }

  #deleteOld(): void {
    const { path, kept, report, clock } = this.#init
    if (kept === undefined) return
    try {
      deleteOldFiles(path, this.#name(clock.nowMs()), kept)
    } catch (error) {
      report?.(`Old log files cannot be deleted: ${String(error)}`)
    }
  }

  #name(nowMs: number): string {
    return join(this.#init.path, logFileName(this.#init.prefix ?? 'log', nowMs, this.#part))
  }
}

function sizeOf(path: string): number {
  try {
    return statSync(path).size
  } catch {
    return 0
  }
}
