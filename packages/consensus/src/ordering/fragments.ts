/**
 * Cuts long messages into fragments, so that a receiver can tell a slow link from a silent member. A fragment is
 * `id of the message (4 bytes), index (2), number of fragments (2), type of the message (1), bytes`. A receiver requests
 * lost fragments with `[id, [index, …]]`.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { decodeList, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol/internal'
import { HEARTBEAT_MS, SILENT_BEATS_MAX } from './heartbeat.ts'
import type { Message } from './messages.ts'

export const FRAGMENT_BYTES: number = 1 << 15
const HEADER_BYTES = 9
/** The maximum number of fragments in a message, which allows 9 MiB. */
const COUNT_MAX = (9 << 20) / FRAGMENT_BYTES
/** The maximum number of fragments that a sender keeps in total, and that a receiver keeps per sender. */
const KEPT_MAX = 2 * COUNT_MAX
const KEPT_BEATS = 60_000 / HEARTBEAT_MS
/** The number of complete messages whose repeated fragments are recognised. */
const COMPLETE_MAX = 64

interface Kept {
  /** The fragments of the message. At a receiver, one that has not arrived is `undefined`. */
  readonly fragments: (Uint8Array | undefined)[]
  /** Heartbeats since the last fragment. */
  idleBeats: number
}

/** Messages by id. The oldest are evicted when the fragments exceed `KEPT_MAX`. */
class Shelf<T extends Kept> {
  readonly messages = new Map<number, T>()
  #fragments = 0

  add(id: number, message: T): T {
    this.messages.set(id, message)
    this.#fragments += message.fragments.length
    for (const oldest of this.messages.keys()) {
      if (this.#fragments <= KEPT_MAX) break
      this.remove(oldest)
    }
    return message
  }

  remove(id: number): void {
    this.#fragments -= this.messages.get(id)?.fragments.length ?? 0
    this.messages.delete(id)
  }

  onHeartbeat(): void {
    for (const [id, message] of this.messages) if (++message.idleBeats > KEPT_BEATS) this.remove(id)
  }
}

/** The long messages that this member has sent recently, kept to resend lost fragments. */
export class Splitter {
  readonly #sent = new Shelf<Kept & { readonly to: readonly NodeId[] }>()
  readonly #encode: (header: Uint8Array, bytes: Uint8Array) => Uint8Array
  #id: number

  /** `firstId` is random, so that the messages before and after a restart do not mix. */
  constructor(firstId: number, encode: (header: Uint8Array, bytes: Uint8Array) => Uint8Array) {
    this.#id = firstId
    this.#encode = encode
  }

  split({ type, payload }: Message, to: readonly NodeId[]): Uint8Array[] {
    const id = (this.#id = (this.#id + 1) >>> 0)
    const length = Math.ceil(payload.length / FRAGMENT_BYTES)
    const header = new Uint8Array(HEADER_BYTES)
    const view = new DataView(header.buffer)
    view.setUint32(0, id)
    view.setUint16(6, length)
    view.setUint8(8, type)
    const fragments = Array.from({ length }, (_, index) => {
      view.setUint16(4, index)
      const start = index * FRAGMENT_BYTES
      return this.#encode(header, payload.subarray(start, start + FRAGMENT_BYTES))
    })
    this.#sent.add(id, { fragments, to, idleBeats: 0 })
    return fragments
  }

  /** The requested fragments, if their message was sent to the requester. Throws a typed error for malformed bytes. */
  requested(request: Uint8Array, by: NodeId): Uint8Array[] {
    const items = decodeList(request, 2)
    const message = this.#sent.messages.get(items.number(0))
    if (message === undefined || !message.to.includes(by)) return []
    const indices = items.list(1, message.fragments.length)
    return indices.items.flatMap((_, i) => message.fragments[indices.number(i)] ?? [])
  }

  onHeartbeat(): void {
    this.#sent.onHeartbeat()
  }
}

/** The long messages of one member that have arrived in part. */
export class Assembler {
  readonly #partial = new Shelf<Kept & { missing: number }>()
  #complete: number[] = []

  /** Whether a fragment of an incomplete message has arrived in the last two seconds. */
  get isReceiving(): boolean {
    return [...this.#partial.messages.values()].some((one) => one.idleBeats < SILENT_BEATS_MAX)
  }

  /** Returns the message that this fragment completes. Ignores a malformed fragment. */
  add(fragment: Uint8Array): Message | undefined {
    const size = fragment.length - HEADER_BYTES
    if (size <= 0 || size > FRAGMENT_BYTES) return undefined
    const view = new DataView(fragment.buffer, fragment.byteOffset)
    const [id, index, count] = [view.getUint32(0), view.getUint16(4), view.getUint16(6)]
    const isWellCut = index === count - 1 || (index < count && size === FRAGMENT_BYTES)
    if (!isWellCut || count > COUNT_MAX || this.#complete.includes(id)) return undefined
    const message =
      this.#partial.messages.get(id) ??
      this.#partial.add(id, {
        fragments: Array.from({ length: count }),
        missing: count,
        idleBeats: 0,
      })
    const { fragments } = message
    if (fragments.length !== count || fragments[index] !== undefined) return undefined
    fragments[index] = fragment.subarray(HEADER_BYTES)
    message.idleBeats = 0
    if (--message.missing > 0) return undefined
    this.#partial.remove(id)
    this.#complete = [...this.#complete.slice(1 - COMPLETE_MAX), id]
    return {
      type: view.getUint8(8),
      payload: concatBytes(...fragments.filter((one) => one !== undefined)),
    }
  }

  /** Requests for the missing fragments of each message that got no fragment for a whole heartbeat interval. */
  requests(): Uint8Array[] {
    const stalled = [...this.#partial.messages].filter(([, { idleBeats }]) => idleBeats > 1)
    return stalled.map(([id, { fragments }]) => {
      const missing = fragments.flatMap((one, index) => (one ? [] : [encodeInteger(index)]))
      return encodeList([encodeInteger(id), encodeList(missing)])
    })
  }

  onHeartbeat(): void {
    this.#partial.onHeartbeat()
  }
}
