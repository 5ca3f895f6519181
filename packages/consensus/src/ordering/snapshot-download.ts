import { decodeList, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol'
import type { Context } from './context.ts'
import { type Links, OrdererMessage } from './links.ts'
import { type Certificate, isPartOf, partOf } from './snapshot.ts'

/** The timeout of a request for a part, in heartbeats. */
const ANSWER_BEATS_MAX = 6
/** The number of heartbeats without a new part after which a download is stalled. */
const STALL_BEATS = 12

/**
 * Fetches the parts of a verified snapshot from all connected members. Each is asked for its next part when it has
 * delivered the last one, so a slow, silent or lying member delays nothing.
 */
export class SnapshotDownload {
  readonly certificate: Certificate
  readonly data: Uint8Array
  readonly #context: Context
  readonly #links: Links
  /** The missing parts. The first one is the one that was requested longest ago. */
  readonly #missing: Set<number>
  readonly #askedAtBeat = new Map<NodeId, number>()
  #beat = 0
  #progressAtBeat = 0

  constructor(certificate: Certificate, context: Context, links: Links) {
    this.certificate = certificate
    this.data = new Uint8Array(certificate.size)
    this.#context = context
    this.#links = links
    this.#missing = new Set(certificate.partHashes.keys())
  }

  get missingParts(): number {
    return this.#missing.size
  }

  get isStalled(): boolean {
    return this.#missing.size > 0 && this.#beat - this.#progressAtBeat >= STALL_BEATS
  }

  onHeartbeat(): void {
    this.#beat++
    for (const id of this.#links.connected()) {
      if (this.#beat - (this.#askedAtBeat.get(id) ?? -Infinity) >= ANSWER_BEATS_MAX) this.#ask(id)
    }
  }

  /** The payload is `[batch, index, part]`. Throws a typed error for malformed bytes. */
  onPart(payload: Uint8Array, from: NodeId): void {
    const items = decodeList(payload, 3)
    const index = items.number(1)
    const part = items.bytes(2)
    if (items.number(0) !== this.certificate.header.number || !this.#missing.has(index)) return
    if (!isPartOf(this.certificate, { index, part }, this.#context)) return
    partOf(this.data, index).set(part)
    this.#missing.delete(index)
    this.#progressAtBeat = this.#beat
    this.#ask(from)
  }

  #ask(id: NodeId): void {
    const [index] = this.#missing
    if (index === undefined) return
    this.#missing.delete(index)
    this.#missing.add(index)
    this.#askedAtBeat.set(id, this.#beat)
    const request = encodeList([this.certificate.header.number, index].map(encodeInteger))
    this.#links.post([id], OrdererMessage.partRequest, request)
  }
}
