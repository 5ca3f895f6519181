import { decodeList, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol'
import type { Context } from './context.ts'
import type { Links } from './links.ts'
import { OrdererMessage } from './messages.ts'
import { type Certificate, isPartOf, partOf } from './snapshot.ts'

/** The number of heartbeats after which an unanswered request for a part is also sent to an idle member. */
const HELP_AFTER_BEATS = 6
/** The number of heartbeats without a new part after which a download may be stalled. */
const STALL_BEATS = 12

interface Asked {
  readonly index: number
  readonly atBeat: number
  readonly isLost: () => boolean
}

/**
 * Fetches the parts of a verified snapshot from all connected members. Each member has at most one pending request, so a
 * slow, silent or dishonest member causes little delay, and no link is flooded.
 */
export class SnapshotDownload {
  readonly certificate: Certificate
  readonly data: Uint8Array
  readonly #context: Context
  readonly #links: Links
  readonly #missing: Set<number>
  readonly #asked = new Map<NodeId, Asked>()
  /** The members whose last request for a part failed, in the order of their failures. */
  readonly #failed = new Set<NodeId>()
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
    if (this.#missing.size === 0 || this.#beat - this.#progressAtBeat < STALL_BEATS) return false
    return [...this.#asked.keys()].every((id) => this.#failed.has(id))
  }

  onHeartbeat(): void {
    const failed = this.#failed
    this.#beat++
    for (const [id, { isLost }] of this.#asked) {
      if (!isLost()) continue
      this.#asked.delete(id)
      failed.delete(id)
      failed.add(id)
    }
    for (const id of [...this.#links.connected().filter((one) => !failed.has(one)), ...failed]) {
      if (this.#links.isConnected(id)) this.#ask(id)
    }
  }

  /** Stores a received part, whose payload is `[batch, index, part]`. Throws a typed error for malformed bytes. */
  onPart(payload: Uint8Array, from: NodeId): void {
    const items = decodeList(payload, 3)
    const index = items.number(1)
    const part = items.bytes(2)
    if (items.number(0) !== this.certificate.header.number || !this.#missing.has(index)) return
    if (!isPartOf(this.certificate, { index, part }, this.#context)) return
    partOf(this.data, index).set(part)
    this.#missing.delete(index)
    this.#progressAtBeat = this.#beat
    this.#failed.delete(from)
    if (this.#asked.get(from)?.index === index) this.#asked.delete(from)
    this.#ask(from)
  }

  #ask(id: NodeId): void {
    const index = this.#asked.has(id) ? undefined : this.#nextPart()
    if (index === undefined) return
    this.#asked.set(id, { index, atBeat: this.#beat, isLost: this.#links.watchAnswer(id) })
    const request = encodeList([this.certificate.header.number, index].map(encodeInteger))
    this.#links.post([id], OrdererMessage.partRequest, request)
  }

  /** A missing part with no pending request, or else one whose only request has been pending for `HELP_AFTER_BEATS`. */
  #nextPart(): number | undefined {
    const asked = [...this.#asked.values()]
    const pendingFor = (index: number): number => asked.filter((one) => one.index === index).length
    for (const index of this.#missing) if (pendingFor(index) === 0) return index
    return asked.find(
      ({ index, atBeat }) =>
        this.#missing.has(index) &&
        pendingFor(index) === 1 &&
        this.#beat - atBeat >= HELP_AFTER_BEATS,
    )?.index
  }
}
