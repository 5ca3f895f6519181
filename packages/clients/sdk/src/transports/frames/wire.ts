/** The most data in one frame over WebSocket. Nodes accept messages of at most 16 MiB, and the header of a frame has 42 bytes. */
export const WEB_SOCKET_DATA_MAX: number = 16_777_216 - 42

/** A duplex byte stream to a node. Methods never throw. */
export interface Wire {
  /** Sends one complete frame. */
  write(frame: Uint8Array): void
  close(): void
  /** Maximum length of the data of a frame. @default no limit */
  readonly dataBytesMax?: number
}

export interface WireHandler {
  onData(piece: Uint8Array): void
  /** Called once when an open connection ends. No other call follows. */
  onClose(reason: string, advice?: string): void
}

/** Why a connection failed, with advice. */
export class DialError extends Error {
  override readonly name = 'DialError'
  /** Advice for the user: a question, or a sentence without a full stop. */
  readonly advice: string

  constructor(reason: string, advice: string, cause: unknown) {
    super(reason, { cause })
    this.advice = advice
  }
}

/**
 * Opens a connection. Rejects after a failure, with a {@link DialError} if there is advice. `onClose` is then not
 * called.
 */
export type Dial = (handler: WireHandler) => Promise<Wire>

/** The codes of WebSocket for a violated policy and for too much data. */
const REFUSAL_CODES: ReadonlySet<number> = new Set([1008, 1009])

/** The advice for a connection that the node has closed on purpose. */
export function closeAdvice(code: number): string | undefined {
  return REFUSAL_CODES.has(code) ? 'the node runs, and has refused this client' : undefined
}
