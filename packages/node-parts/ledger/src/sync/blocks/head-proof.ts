import { type Clock, toHex } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { BlockStore } from '@bcos-ts/protocol/ports'

const ASK_AGAIN_MS = 1000

interface HeadProofHost {
  readonly clock: Clock
  readonly chain: Pick<BlockStore, 'headHash'>
  readonly proofs?: { provesHead?(proof: Uint8Array): boolean }
}

/** Requests the commit proof of a block from the peers that may have one, and returns those peers. */
type Request = (hash: HashText) => readonly NodeId[]

/**
 * Fetches a proof that this node's latest block was committed, when a peer or a client asks for one. This node
 * has no proof of its own if it accepted the block because enough sealers announced its hash. A
 * peer that is connected to fewer sealers cannot do the same, and without the proof would wait for
 * ever on an idle chain.
 */
export class HeadProof {
  readonly #host: HeadProofHost
  readonly #request: Request
  #hash: HashText | undefined
  #proof: Uint8Array | undefined
  #askedAtMs = Number.NEGATIVE_INFINITY
  /**
   * The peers that were asked for the proof and have not answered. Only the first answer of each is
   * verified.
   */
  #asked = new Set<NodeId>()

  constructor(host: HeadProofHost, request: Request) {
    this.#request = request
    this.#host = host
  }

  /** Returns the proof if it has been fetched. Otherwise starts fetching it, so that it is there when the peer asks again. */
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
