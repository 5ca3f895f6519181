/**
 * What a malicious sealer remembers of the packets that others have signed. It needs no key, and keeps the bytes as they
 * came.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { decodeEnvelope, PacketId } from '@bcos-ts/consensus/internal'
import { decodeList, decodeSequence } from '@bcos-ts/protocol'
import type { Prng } from '@bcos-ts/testing/simulator'
import { isLockProof } from '../model/trace.ts'
import { altered } from './alterations.ts'

const KEPT_HEIGHTS = 3
/** Larger packets would only fill the links. */
const PACKET_BYTES_MAX = 20_000

/** A packet, and the place for which it was signed. */
export interface Recording {
  readonly payload: Uint8Array
  readonly packetId: number
  /** The height in progress, also for a view change. */
  readonly height: number
  readonly view: number
  /** -1 for a lock proof. */
  readonly author: number
}

/** `undefined` for bytes that are no packet of PBFT. */
export function recordingOf(payload: Uint8Array): Recording | undefined {
  try {
    const { packetId, data } = decodeEnvelope(payload)
    const body = decodeSequence(decodeList(data).bytes(0))
    const height = body.number(0) + Number(packetId === PacketId.viewChange)
    const author = isLockProof({ packetId }) ? -1 : body.number(2)
    return { payload, packetId, height, view: body.number(1), author }
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

/** The packets of one kind, height and view, by their author. */
type Quorum = Map<number, Uint8Array>

export class Recordings {
  /** By height, then by kind and view. */
  readonly #heights = new Map<number, Map<string, Quorum>>()
  /** The last packets, of any height. */
  #latest: Quorum[] = []

  note({ payload, packetId, height, view, author }: Recording): void {
    if (payload.length > PACKET_BYTES_MAX) return
    const quorums = this.#heights.get(height) ?? new Map<string, Quorum>()
    const key = `${packetId} ${view}`
    const quorum = quorums.get(key) ?? new Map<number, Uint8Array>()
    if (quorum.size === 0) this.#latest = [...this.#latest.slice(-15), quorum]
    if (!quorum.has(author)) quorum.set(author, payload)
    this.#heights.set(height, quorums.set(key, quorum))
    for (const oldest of this.#heights.keys()) {
      if (this.#heights.size <= KEPT_HEIGHTS) break
      this.#heights.delete(oldest)
    }
  }

  at({ packetId, height, view }: Pick<Recording, 'packetId' | 'height' | 'view'>): Uint8Array[] {
    return [...(this.#heights.get(height)?.get(`${packetId} ${view}`)?.values() ?? [])]
  }

  /** The packets of one kind, height and view. Most often all get the same alteration. */
  draw(prng: Prng): Uint8Array[] {
    const quorums = prng.chance(0.7)
      ? this.#latest
      : [...this.#heights.values()].flatMap((ofHeight) => Array.from(ofHeight.values()))
    const payloads = [...(quorums[prng.below(quorums.length)]?.values() ?? [])]
    return prng.chance(0.2) ? payloads : this.alter(payloads, prng)
  }

  alter(payloads: readonly Uint8Array[], prng: Prng): Uint8Array[] {
    const seed = prng.word()
    const [other] = this.#latest[prng.below(this.#latest.length)]?.values() ?? []
    return payloads.map((payload) => altered(payload, seed, other ?? payload))
  }

  /**
   * A sealer asks for a view with another leader. Returns the first later view that `leads` accepts, and the old requests
   * for it.
   */
  requestsToSkip(
    request: Recording,
    leads: (view: number) => boolean,
  ): { readonly view: number; readonly requests: readonly Uint8Array[] } | undefined {
    if (request.packetId !== PacketId.viewChange || leads(request.view)) return undefined
    let { view } = request
    while (!leads(view)) view++
    return { view, requests: this.at({ ...request, view }) }
  }
}
