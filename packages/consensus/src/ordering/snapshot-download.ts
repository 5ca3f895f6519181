import { decodeList, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol/internal'
import type { Context } from './context.ts'
import type { Links } from './links.ts'
import { OrdererMessage } from './messages.ts'
import { type Certificate, isPartOf, partOf } from './snapshot.ts'

/** The number of heartbeats after which an unanswered request for a part is also sent to an idle member. */
const HELP_AFTER_BEATS = 6
/** The number of heartbeats without a new part after which a download may be stalled. */
const STALL_BEATS = 12
/** The number of heartbeats within which an answer counts as quick. A quick member gets a second request, which hides the round trip. */
const QUICK_BEATS = 2

interface Asked {
  readonly id: NodeId
  readonly index: number
  readonly atBeat: number
  readonly isLost: () => boolean
}

/**
 * Fetches the parts of a verified snapshot from all connected members. Each member has one pending request, or two while it
 * answers quickly. So a slow, silent or dishonest member causes little delay, and no link is flooded.
 */
export class SnapshotDownload {
  readonly certificate: Certificate
  readonly data: Uint8Array
  readonly #context: Context
  readonly #links: Links
  readonly #missing: Set<number>
  #asked: Asked[] = []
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
    return this.#asked.every(({ id }) => this.#failed.has(id))
  }

  onHeartbeat(): void {
    const failed = this.#failed
    this.#beat++
    for (const lost of this.#asked.filter(({ isLost }) => isLost())) {
      const { id } = lost
      this.#asked = this.#asked.filter((one) => one !== lost)
      failed.delete(id)
      failed.add(id)
    }
    for (const id of [...this.#links.connected().filter((one) => !failed.has(one)), ...failed]) {
      if (this.#links.isConnected(id)) this.#ask(id, 1)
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
    const answered = this.#asked.find((one) => one.id === from && one.index === index)
    this.#asked = this.#asked.filter((one) => one !== answered)
    this.#ask(from, 1)
    if (answered !== undefined && this.#beat - answered.atBeat <= QUICK_BEATS) this.#ask(from, 2)
  }

  /** Requests a part, unless the member has `most` pending requests. Only an idle member helps another. */
  #ask(id: NodeId, most: number): void {
    const pending = this.#asked.filter((one) => one.id === id).length
    if (pending >= most) return
    const index = this.#unaskedPart() ?? (pending === 0 ? this.#overduePart() : undefined)
    if (index === undefined) return
    this.#asked.push({ id, index, atBeat: this.#beat, isLost: this.#links.watchAnswer(id) })
    const request = encodeList([this.certificate.header.number, index].map(encodeInteger))
    this.#links.post([id], OrdererMessage.partRequest, request)
  }

  #unaskedPart(): number | undefined {
    for (const index of this.#missing) if (this.#pendingFor(index) === 0) return index
    return undefined
  }

  /** A missing part whose only request has been pending for `HELP_AFTER_BEATS`. */
  #overduePart(): number | undefined {
    return this.#asked.find(
      ({ index, atBeat }) =>
        this.#missing.has(index) &&
        this.#pendingFor(index) === 1 &&
        this.#beat - atBeat >= HELP_AFTER_BEATS,
    )?.index
  }

  #pendingFor(index: number): number {
    return this.#asked.filter((one) => one.index === index).length
  }
}
