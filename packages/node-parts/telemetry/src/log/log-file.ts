import { closeSync, mkdirSync, openSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'
import { type Clock, utf8 } from '@bcos-ts/common'

/** Maximum size of records that wait for a full disk. Later ones are lost. */
const WAITING_LENGTH_MAX = 1024 * 1024
/** Pause before the next attempt after a failure. */
const RETRY_MS = 1000

export interface LogFileInit {
  /** Minimum size of a write. */
  readonly pieceLength: number
  readonly clock: Clock
  /** Writing failed. */
  readonly onTrouble: (error: unknown) => void
  /** Writing works again; this number of parts was lost. */
  readonly onRelief: (lost: number) => void
}

/** A growing file. Never throws, because logging must not affect the node. */
export class LogFile {
  readonly #init: LogFileInit
  #path: string
  #descriptor: number | undefined
  #waiting = ''
  /** The unwritten rest after a partial write. */
  #begun: Uint8Array = new Uint8Array()
  #lost = 0
  #retryMs: number | undefined

  constructor(path: string, init: LogFileInit) {
    this.#init = init
    this.#path = path
    this.#attempt(() => this.#open())
  }

  append(text: string): void {
    if (this.#isTooMuch(text) && this.#mayTry()) this.flush()
    if (this.#isTooMuch(text)) this.#lost += 1
    else this.#waiting += text
    if (this.#waiting.length >= this.#init.pieceLength && this.#mayTry()) this.flush()
  }

  #isTooMuch(text: string): boolean {
    return this.#waiting.length + text.length > WAITING_LENGTH_MAX
  }

  #mayTry(): boolean {
    return this.#retryMs === undefined || this.#init.clock.nowMs() >= this.#retryMs
  }

  flush(): void {
    if (!this.#attempt(() => this.#write()) || this.#retryMs === undefined) return
    const lost = this.#lost
    this.#lost = 0
    this.#retryMs = undefined
    this.#init.onRelief(lost)
  }

  /** Existing content stays in its file. */
  moveTo(path: string): void {
    this.flush()
    this.#close()
    this.#path = path
    // The new file may be on another disk.
    if (this.#attempt(() => this.#open()) && this.#retryMs !== undefined) this.#retryMs = 0
  }

  end(): void {
    this.flush()
    this.#close()
  }

  /** Returns false when the system refused the write. */
  #attempt(act: () => void): boolean {
    try {
      act()
      return true
    } catch (error) {
      const wasInTrouble = this.#retryMs !== undefined
      this.#retryMs = this.#init.clock.nowMs() + RETRY_MS
      if (!wasInTrouble) this.#init.onTrouble(error)
      return false
    }
  }

  #open(): number {
    mkdirSync(dirname(this.#path), { recursive: true })
    this.#descriptor = openSync(this.#path, 'a')
    return this.#descriptor
  }

  #write(): void {
    const descriptor = this.#descriptor ?? this.#open()
    while (this.#begun.length > 0 || this.#waiting !== '') {
      if (this.#begun.length === 0) {
        this.#begun = utf8(this.#waiting)
        this.#waiting = ''
      }
      this.#begun = this.#begun.subarray(writeSync(descriptor, this.#begun))
    }
  }

  #close(): void {
    const descriptor = this.#descriptor
    this.#descriptor = undefined
    if (descriptor !== undefined) this.#attempt(() => closeSync(descriptor))
  }
}
