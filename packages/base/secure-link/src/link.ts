import type { Duplex } from 'node:stream'
import { assert } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type {
  LinkParameters,
  SecureLink,
  SecureLinkHandler,
} from '@bcos-ts/protocol/internal/ports'
import type { Proof } from './engine.ts'

/** Time limit for a peer to read the remaining data. */
const CLOSE_MS = 5000

export interface StreamLinkInit {
  readonly address: string
  readonly remote: string
  /** Combines the writes of one synchronous run, because every TLS record costs time. */
  readonly isGathering: boolean
}

/** A link over a stream after its handshake. */
export class StreamLink implements SecureLink {
  readonly certificates: Proof['certificates']
  readonly parameters: LinkParameters
  readonly address: string
  readonly remote: string
  readonly #stream: Duplex
  readonly #isGathering: boolean
  #handler: SecureLinkHandler | undefined
  #closeReason: string | undefined
  #error: string | undefined
  #isCorked = false
  #isGone = false

  constructor(stream: Duplex, proof: Proof, { address, remote, isGathering }: StreamLinkInit) {
    this.certificates = proof.certificates
    this.parameters = proof.parameters
    this.address = address
    this.remote = remote
    this.#stream = stream
    this.#isGathering = isGathering
    // Without a handler nothing is read, so no data accumulate.
    stream.pause()
    stream.on('error', (error) => (this.#error = error.message))
    stream.on('close', () => this.#onGone())
  }

  get pendingBytes(): number {
    return this.#stream.writableLength
  }

  open(handler: SecureLinkHandler): void {
    assert(this.#handler === undefined, 'a link is opened once')
    this.#handler = handler
    if (this.#isGone) {
      setImmediate(() => this.#reportEnd())
      return
    }
    this.#stream.on('data', (piece: Uint8Array) => {
      if (this.#closeReason !== undefined) return
      // A plain view: slices of a Buffer share memory, those of Uint8Array are copies.
      handler.onData(new Uint8Array(piece.buffer, piece.byteOffset, piece.length))
    })
    this.#stream.resume()
  }

  write(bytes: Uint8Array, onWritten?: () => void): void {
    // The stream sends a string as UTF-8.
    if (typeof bytes !== 'string') bytes = bytesArgument(bytes, 'bytes')
    if (this.#closeReason !== undefined || this.#isGone) return
    if (this.#isGathering && !this.#isCorked) {
      this.#isCorked = true
      this.#stream.cork()
      // The next tick would come only after all continuations, which may execute a whole block.
      queueMicrotask(() => this.#uncork())
    }
    this.#stream.write(bytes, (error) => {
      if (error === undefined || error === null) onWritten?.()
    })
  }

  close(reason = 'closed'): void {
    if (this.#closeReason !== undefined) return
    this.#closeReason = reason
    if (this.#isGone) return
    this.#uncork()
    this.#stream.end()
    // Reads and drops remaining data of the peer. Otherwise the end of the stream would not be detected.
    this.#stream.resume()
    const force = setTimeout(() => this.#stream.destroy(), CLOSE_MS)
    this.#stream.once('close', () => clearTimeout(force))
  }

  /** Reads nothing until then, so that the peer has to wait. */
  pauseUntil(end: Promise<void>): void {
    if (this.#closeReason !== undefined) return
    this.#stream.pause()
    void end.then(() => this.#stream.resume())
  }

  abort(): void {
    this.#stream.destroy()
  }

  #uncork(): void {
    if (!this.#isCorked) return
    this.#isCorked = false
    this.#stream.uncork()
  }

  #onGone(): void {
    this.#isGone = true
    this.#reportEnd()
  }

  #reportEnd(): void {
    const handler = this.#handler
    this.#handler = undefined
    handler?.onClose(this.#closeReason ?? this.#error ?? 'closed by the peer')
  }
}
