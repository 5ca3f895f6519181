import { TextWriter } from '../views/text-writer.ts'

/** Once a write has this many bytes, no further frame is added to it. */
const JOINED_BYTES = 200_000

/** A listener that is told when its frame has been sent. */
export interface WriteListener {
  onWritten(nowMs: number): void
}

/** The bytes of one write: frames, or one text message of a WebSocket. */
export interface Write {
  readonly out: TextWriter
  readonly isText: boolean
  readonly listeners: WriteListener[]
  next: Write | undefined
}

/** What a session has not written yet. Frames are encoded straight into the memory of their write. */
export class SendQueue {
  #first: Write | undefined
  #last: Write | undefined

  /** The last write, with room for this many further bytes. Only a `joined` frame shares it with earlier ones. */
  withRoom(bytes: number, kind: 'text' | 'frame' | 'joined'): Write {
    const last = this.#last
    if (last === undefined || last.isText || kind !== 'joined') return this.#add(bytes, kind)
    const { out } = last
    if (out.at >= JOINED_BYTES) return this.#add(JOINED_BYTES + bytes, kind)
    if (out.at + bytes > out.memory.length) out.resize(Math.min(4 * out.at, JOINED_BYTES) + bytes)
    return last
  }

  take(): Write | undefined {
    const first = this.#first
    this.#first = first?.next
    if (this.#first === undefined) this.#last = undefined
    return first
  }

  clear(): void {
    this.#first = undefined
    this.#last = undefined
  }

  #add(capacity: number, kind: string): Write {
    const out = new TextWriter(capacity)
    const write: Write = { out, isText: kind === 'text', listeners: [], next: undefined }
    if (this.#last === undefined) this.#first = write
    else this.#last.next = write
    this.#last = write
    return write
  }
}
