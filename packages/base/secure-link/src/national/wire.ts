/**
 * Encodes numbers and vectors of TLS (RFC 5246 §4).
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { Alert, refusal } from './alert.ts'

export function uint(value: number, bytes: 1 | 2 | 3): Uint8Array {
  return Uint8Array.of(value >> 16, value >> 8, value).subarray(3 - bytes)
}

/** Bytes with a length prefix. */
export function vector(lengthBytes: 1 | 2 | 3, ...parts: readonly Uint8Array[]): Uint8Array {
  const content = concatBytes(...parts)
  return concatBytes(uint(content.length, lengthBytes), content)
}

/** Decodes a message of a peer. Throws `LINK_FAILED` for invalid data. */
export class TlsReader {
  readonly #bytes: Uint8Array
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length
  }

  take(length: number): Uint8Array {
    const end = this.#at + length
    if (end > this.#bytes.length) throw refusal('a message is truncated', Alert.decodeError)
    const taken = this.#bytes.subarray(this.#at, end)
    this.#at = end
    return taken
  }

  uint(bytes: 1 | 2 | 3): number {
    let value = 0
    for (const byte of this.take(bytes)) value = value * 256 + byte
    return value
  }

  vector(lengthBytes: 1 | 2 | 3): Uint8Array {
    return this.take(this.uint(lengthBytes))
  }

  inner(lengthBytes: 1 | 2 | 3): TlsReader {
    return new TlsReader(this.vector(lengthBytes))
  }

  end(): void {
    if (!this.isAtEnd) throw refusal('a message is too long', Alert.decodeError)
  }
}
