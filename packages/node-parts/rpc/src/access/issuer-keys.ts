import {
  type Clock,
  type Logger,
  messageOf,
  type Metrics,
  type Recorder,
  recorderOf,
  type Timers,
} from '@bcos-ts/common/internal'
import type { JWK } from 'jose'
import { isUrl, type KeySource, readIssuerKeys } from './key-source.ts'

export interface IssuerParts {
  readonly clock: Clock
  readonly timers: Timers
  readonly log: Logger
  readonly metrics: Metrics
}

const REFRESH_MS = 300_000
/** How long the keys last loaded from a URL stay valid while the issuer cannot be reached. */
const KEPT_MS = 86_400_000
/** The pause before the keys are loaded again, after a failed attempt and after an attempt that a client has caused. */
const PAUSE_MS = 5000

/** The public keys of a JWT issuer. Keys from a URL are refreshed in the background, and outlast an outage. */
export class IssuerKeys {
  readonly #source: KeySource
  readonly #parts: IssuerParts
  readonly #isFile: boolean
  readonly #recordUp: Recorder
  readonly #stop = new AbortController()
  #keys: readonly JWK[] = []
  #loadedAtMs = -Infinity
  #pausedAtMs = -Infinity
  #loading: Promise<void> | undefined
  #failure: unknown

  constructor(source: KeySource, parts: IssuerParts) {
    this.#source = source
    this.#parts = parts
    this.#isFile = !isUrl(source.keys)
    this.#recordUp = recorderOf(parts.metrics, {
      name: 'bcos_jwt_issuer_up',
      type: 'gauge',
    })
  }

  /** Whether the issuer may have keys that are not known here. */
  get isFailing(): boolean {
    return this.#failure !== undefined
  }

  /** Loads the keys from a file, or throws `RPC_ACCESS_FILE`. An issuer at a URL that cannot be reached does not stop the start. */
  async start(): Promise<void> {
    if (!this.#isFile) return
    await this.#load()
    if (this.isFailing) throw this.#failure
  }

  stop(): void {
    this.#stop.abort()
  }

  /** Begins to load the keys again if that is due. */
  refresh(): void {
    const isDue = this.isFailing || this.#ageOf(this.#loadedAtMs) >= REFRESH_MS
    if (isDue && this.#ageOf(this.#pausedAtMs) >= PAUSE_MS) void this.#load()
  }

  /** The keys that are valid at present. Never waits for the issuer. A file is read each time, so that removing it revokes its keys. */
  async current(): Promise<readonly JWK[]> {
    if (this.#isFile) await this.#load()
    else this.refresh()
    const isValid = this.#isFile ? !this.isFailing : this.#ageOf(this.#loadedAtMs) < KEPT_MS
    return isValid ? this.#keys : []
  }

  /**
   * Loads the keys again, for a token that none of the known keys has signed. `undefined` when the keys come from a file, when the pause
   * between two loads has not passed, or when loading fails.
   */
  async renewed(): Promise<readonly JWK[] | undefined> {
    const isPaused = this.#loading === undefined && this.#ageOf(this.#pausedAtMs) < PAUSE_MS
    if (this.#isFile || isPaused) return undefined
    if (this.#loading === undefined) this.#pausedAtMs = this.#parts.clock.nowMs()
    await this.#load()
    return this.isFailing ? undefined : this.#keys
  }

  /** The time since `atMs`, as an absolute value because the clock of the system can be set back. */
  #ageOf(atMs: number): number {
    return Math.abs(this.#parts.clock.nowMs() - atMs)
  }

  #load(): Promise<void> {
    this.#loading ??= this.#attempt().finally(() => (this.#loading = undefined))
    return this.#loading
  }

  async #attempt(): Promise<void> {
    const { clock, timers, log } = this.#parts
    const { signal } = this.#stop
    try {
      this.#keys = await readIssuerKeys(this.#source, timers, signal)
      this.#loadedAtMs = clock.nowMs()
      if (this.isFailing) log.info('The keys of the issuer of JWT can be read again')
      this.#failure = undefined
    } catch (error) {
      const reason = messageOf(error)
      if (!signal.aborted && reason !== messageOf(this.#failure)) {
        log.warn('The keys of the issuer of JWT cannot be read', { reason })
      }
      this.#failure = error
      this.#pausedAtMs = clock.nowMs()
    }
    this.#recordUp(this.isFailing ? 0 : 1)
  }
}
