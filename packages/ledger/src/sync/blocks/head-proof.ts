import { type Clock, toHex } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { BlockStore } from '@bcos-ts/protocol/ports'

const ASK_AGAIN_MS = 1000

interface HeadProofHost {
  readonly clock: Clock
  readonly chain: Pick<BlockStore, 'headHash'>
  readonly proofs?: { provesHead?(proof: Uint8Array): boolean }
}

/** Requests a proof from the peers that may have one, and returns them. */
type Request = (hash: HashText) => readonly NodeId[]

/**
 * A node that has accepted its last block on the word of enough sealers has no proof of the commit. A peer that hears
 * fewer sealers needs one, and would wait for ever on an idle chain. So this node fetches it when a peer asks.
 */
export class HeadProof {
  readonly #host: HeadProofHost
  readonly #request: Request
  #hash: HashText | undefined
  #proof: Uint8Array | undefined
  #askedAtMs = Number.NEGATIVE_INFINITY
  /** Each peer has one answer to a request. */
  #asked = new Set<NodeId>()

  constructor(host: HeadProofHost, request: Request) {
    this.#request = request
    this.#host = host
  }

  /** The fetched proof. Without one it asks for it, and the peer repeats its request. */
  find(hash: HashText): Uint8Array | undefined {
    const { clock, chain, proofs } = this.#host
    if (proofs?.provesHead === undefined || hash !== toHex(chain.headHash())) return undefined
    if (hash !== this.#hash) [this.#hash, this.#proof] = [hash, undefined]
    if (this.#proof === undefined && clock.nowMs() >= this.#askedAtMs + ASK_AGAIN_MS) {
      this.#askedAtMs = clock.nowMs()
      this.#asked = new Set(this.#request(hash))
    }
    return this.#proof
  }

  onProof(from: NodeId, hash: HashText, proof: Uint8Array): void {
    if (hash !== this.#hash || this.#proof !== undefined || !this.#asked.delete(from)) return
    if (this.#host.proofs?.provesHead?.(proof) === true) this.#proof = proof.slice()
  }
}
