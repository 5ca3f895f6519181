/**
 * Lets the other sealers notice that a node has lost votes. Each record of votes has a higher sequence number than the
 * one before it. Sealers tell each other the highest number that they know of each sealer, and store those numbers with
 * their own votes.
 * @module
 */
import { EMPTY_BYTES, fromHex, toHex } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'

const KEY_BYTES = 8
const SEQUENCE_BYTES = 6
export const SEQUENCE_ENTRY_BYTES: number = KEY_BYTES + SEQUENCE_BYTES
/** The highest sequence number that is accepted. A higher one would leave no room for later records. */
const SEQUENCE_MAX = 2 ** 47

/** The end of a node id, which identifies a sealer here: the ids of an orderer's members differ only at their end. */
const keyOf = (id: NodeId): string => id.slice(-2 * KEY_BYTES)

/** The highest known sequence number of each sealer. An encoded entry is the end of a node id, then the number. */
export class KnownSequences {
  /** Whether a message has brought a higher number since the owner last reset this. */
  hasNews = false
  readonly #sequences = new Map<string, number>()

  of(id: NodeId): number {
    return this.#sequences.get(keyOf(id)) ?? 0
  }

  raise(id: NodeId, sequence: number): void {
    this.#raise(keyOf(id), sequence)
  }

  /** Takes the higher numbers from what another node, or this node's record, has. `sealers` limits whose numbers count. */
  merge(bytes: Uint8Array = EMPTY_BYTES, sealers?: readonly NodeId[]): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
    for (let at = 0; at + SEQUENCE_ENTRY_BYTES <= bytes.length; at += SEQUENCE_ENTRY_BYTES) {
      const sequence = view.getUint16(at + KEY_BYTES) * 2 ** 32 + view.getUint32(at + KEY_BYTES + 2)
      const key = toHex(bytes.subarray(at, at + KEY_BYTES))
      if (sealers?.some((id) => id.endsWith(key)) === false) continue
      if (sequence <= SEQUENCE_MAX && this.#raise(key, sequence)) this.hasNews = true
    }
  }

  encode(sealers: readonly NodeId[]): Uint8Array {
    const known = sealers.filter((id) => this.of(id) > 0)
    const bytes = new Uint8Array(known.length * SEQUENCE_ENTRY_BYTES)
    const view = new DataView(bytes.buffer)
    for (const [index, id] of known.entries()) {
      const at = index * SEQUENCE_ENTRY_BYTES
      bytes.set(fromHex(keyOf(id)), at)
      view.setUint16(at + KEY_BYTES, Math.floor(this.of(id) / 2 ** 32))
      view.setUint32(at + KEY_BYTES + 2, this.of(id) % 2 ** 32)
    }
    return bytes
  }

  #raise(key: string, sequence: number): boolean {
    const isHigher = sequence > (this.#sequences.get(key) ?? 0)
    if (isHigher) this.#sequences.set(key, sequence)
    return isHigher
  }
}
