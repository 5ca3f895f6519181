import { type Clock, type Logger, SteadyClock } from '@bcos-ts/common/internal'

export interface ClientMemoryInit {
  /** Limit for all clients together. */
  readonly bytesMax: number
  /** A client without progress for this time is disconnected, ms. @default never */
  readonly stallMs?: number
  /** Reason for the log when a client is disconnected. */
  readonly complaint: string
}

/** Memory used for one client. */
export interface ClientBytes {
  /** Adds to the total. May disconnect this client or others. */
  readonly hold: (bytes: number) => void
  /** Subtracts bytes from the total after they were sent or processed. */
  readonly release: (bytes: number) => void
  /** Releases all memory of the client after it has disconnected. */
  readonly end: () => void
}

/**
 * Limits the memory of all clients together. Above the limit, the client that uses the most memory for the longest time
 * is disconnected, so that others continue.
 */
export class ClientMemory {
  readonly #init: ClientMemoryInit
  readonly #clock: Clock
  readonly #log: Logger
  readonly #holders = new Set<Holder>()
  #bytes = 0

  constructor(
    init: ClientMemoryInit,
    { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
  ) {
    this.#init = init
    this.#clock = new SteadyClock(clock)
    this.#log = logger.child('RPC')
  }

  /** Starts to count the memory of a client. `drop` must disconnect the client immediately, even if it does not read. */
  open(remote: string, drop: (reason: string) => void): ClientBytes {
    const holder: Holder = { remote, drop, bytes: 0, sinceMs: 0 }
    return {
      hold: (bytes) => this.#hold(holder, bytes),
      release: (bytes) => this.#release(holder, bytes),
      end: () => this.#forget(holder),
    }
  }

  /** Disconnects the clients that have made no progress for `stallMs`. Call this about every second. */
  dropStalled(): void {
    const { stallMs = Number.POSITIVE_INFINITY } = this.#init
    const nowMs = this.#clock.nowMs()
    for (const holder of Array.from(this.#holders)) {
      if (nowMs - holder.sinceMs >= stallMs) this.#drop(holder, `nothing moved for ${stallMs} ms`)
    }
  }

  #hold(holder: Holder, bytes: number): void {
    if (holder.bytes === 0) {
      holder.sinceMs = this.#clock.nowMs()
      this.#holders.add(holder)
    }
    holder.bytes += bytes
    this.#bytes += bytes
    // The last client with memory is not disconnected here, because a separate limit applies to each single client.
    while (this.#bytes > this.#init.bytesMax && this.#holders.size > 1) {
      this.#drop(this.#heaviest(), 'clients together keep too much')
    }
  }

  #release(holder: Holder, bytes: number): void {
    if (!this.#holders.has(holder)) return
    const released = Math.min(bytes, holder.bytes)
    holder.bytes -= released
    this.#bytes -= released
    holder.sinceMs = this.#clock.nowMs()
    if (holder.bytes === 0) this.#holders.delete(holder)
  }

  #heaviest(): Holder {
    const nowMs = this.#clock.nowMs()
    const weight = ({ bytes, sinceMs }: Holder): number => bytes * (1 + nowMs - sinceMs)
    return Array.from(this.#holders).reduce((a, b) => (weight(b) > weight(a) ? b : a))
  }

  #drop(holder: Holder, reason: string): void {
    const { remote, bytes } = holder
    this.#log.warn(this.#init.complaint, { endpoint: remote, bytes, reason })
    this.#forget(holder)
    holder.drop(`${reason}: ${bytes} bytes`)
  }

  #forget(holder: Holder): void {
    if (this.#holders.delete(holder)) this.#bytes -= holder.bytes
    holder.bytes = 0
  }
}

interface Holder {
  readonly remote: string
  readonly drop: (reason: string) => void
  bytes: number
  /** When the memory of this client last decreased. */
  sinceMs: number
}

const SEND_BYTES_MAX = 268_435_456
const STALL_MS = 30_000

/** Creates the memory limit for answers that clients have not read yet. */
export function answerMemory(
  parts: { readonly clock: Clock; readonly logger: Logger },
  { bytesMax = SEND_BYTES_MAX, stallMs = STALL_MS }: Partial<ClientMemoryInit> = {},
): ClientMemory {
  const complaint = 'A client that does not read its answers was disconnected'
  return new ClientMemory({ bytesMax, stallMs, complaint }, parts)
}

/** Creates the memory limit for requests that have not arrived in full. */
export function requestMemory(
  parts: { readonly clock: Clock; readonly logger: Logger },
  bytesMax: number,
): ClientMemory {
  const complaint = 'A client that does not finish its request was disconnected'
  return new ClientMemory({ bytesMax, complaint }, parts)
}
