import { Buffer } from 'node:buffer'

const MARK = Buffer.from('\u00ffcounted value ', 'latin1')
const ID_BYTES = 4

/** Counts how often a value is sent to each machine, in whatever message. It finds a value by its first bytes. */
export class CopyCounter {
  /** By value and receiver. */
  readonly #copies = new Map<string, number>()
  #values = 0

  /** A new value of at least 32 bytes. */
  value(bytes: number): Uint8Array {
    const value = Buffer.alloc(bytes)
    MARK.copy(value)
    value.writeUInt32BE(++this.#values, MARK.length)
    return new Uint8Array(value.buffer, value.byteOffset, bytes)
  }

  note(to: number, message: Uint8Array): void {
    if (this.#values === 0) return
    const bytes = Buffer.from(message.buffer, message.byteOffset, message.length)
    for (let at = bytes.indexOf(MARK); at >= 0; at = bytes.indexOf(MARK, at + 1)) {
      if (at + MARK.length + ID_BYTES > bytes.length) return
      const place = `value ${bytes.readUInt32BE(at + MARK.length)} to n${to}`
      this.#copies.set(place, (this.#copies.get(place) ?? 0) + 1)
    }
  }

  /** Describes the value that one machine has got most often, if that is above the limit. Then counting starts anew. */
  takeExcess(copiesMax: number): string | undefined {
    const [place, copies = 0] = [...this.#copies].toSorted(([, a], [, b]) => b - a)[0] ?? []
    this.#copies.clear()
    return copies > copiesMax ? `${place} was sent ${copies} times` : undefined
  }
}
