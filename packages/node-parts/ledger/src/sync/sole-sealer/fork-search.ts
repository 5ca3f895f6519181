/**
 * Finds the first block in which the chain of a peer differs, by bisection. Only that block proves a fork: a header names
 * no group, so a signed block with an unknown parent may come from another group of the same sealer.
 * @module
 */
import { type Clock, fromHex, isBcosError, toHex } from '@bcos-ts/common'
import type { CryptoSuite, NodeId } from '@bcos-ts/protocol'
import type { BlockStore, SuccessorClaim } from '@bcos-ts/protocol/internal/ports'
import type { BlockCandidate, BlockSyncState, ChainPoint } from '../blocks/state.ts'
import { successorOf } from '../blocks/synced-block.ts'
import type { SyncPacket } from '../packet.ts'

/** Time limit for each answer, and minimum pause between two searches at one peer. */
const PAUSE_MS = 30_000

export interface ForkSearchHost {
  readonly suite: Pick<CryptoSuite, 'hash' | 'verify'>
  readonly chain: Pick<BlockStore, 'numberOf' | 'header'>
  readonly clock: Clock
  readonly send: (to: readonly NodeId[], packet: SyncPacket) => void
}

/** The first block of a peer that this node does not have. */
export interface Fork extends ChainPoint {
  readonly peer: NodeId
  /**
   * Whether the block proves a fork. It does if the group's only sealer has signed or sent it, and
   * was the only sealer at that height too.
   */
  readonly isProven: boolean
}

/** The bounds of a bisection: the first differing block is above `same`, and at most `last`. */
interface Range {
  readonly same: number
  readonly last: number
}

const middleOf = ({ same, last }: Range): number => Math.ceil((same + last) / 2)

export class ForkSearch {
  readonly #host: ForkSearchHost
  readonly #ranges = new Map<NodeId, Range>()
  readonly #askedMs = new Map<NodeId, number>()
  readonly #matching = new WeakSet<ChainPoint>()

  constructor(host: ForkSearchHost) {
    this.#host = host
  }

  get isSearching(): boolean {
    return this.#ranges.size > 0
  }

  /** Begins a search if a peer's status or blocks contradict this node's chain. */
  check(peer: NodeId, { peers, head, distrust }: BlockSyncState): void {
    const { clock, chain } = this.#host
    if (clock.nowMs() < (this.#askedMs.get(peer) ?? -Infinity) + PAUSE_MS) return
    this.#ranges.delete(peer)
    const { latest = head } = peers.get(peer) ?? {}
    if (latest.hash === head.hash || this.#matching.has(latest)) return
    if (latest.number > head.number) {
      if ((distrust.get(peer)?.lies ?? 0) > 0) this.#ask(peer, { same: 0, last: head.number })
    } else if (chain.numberOf(latest.hash) === latest.number) this.#matching.add(latest)
    else this.#ask(peer, { same: 0, last: latest.number })
  }

  onBlock(
    { from: peer, number, hash, bytes }: BlockCandidate,
    sealers: readonly NodeId[],
  ): Fork | undefined {
    const { chain, suite } = this.#host
    const range = this.#ranges.get(peer)
    if (range === undefined || number !== middleOf(range)) return undefined
    this.#ranges.delete(peer)
    const block = successorOf(bytes, suite)
    if (block === undefined) return undefined
    if (chain.numberOf(hash) === number) this.#ask(peer, { ...range, same: number })
    else if (chain.numberOf(toHex(block.parentHash)) === number - 1)
      return { peer, number, hash, isProven: this.#isOfSealer(block, peer, sealers) }
    else this.#ask(peer, { ...range, last: number - 1 })
    return undefined
  }

  /**
   * Whether the current only sealer has signed or sent this block, and sealed alone at its height. Nothing less proves
   * a fork. A removed sealer, or the thief of its key, can sign any number of old blocks. And a sealer that was not
   * alone has signed blocks that were never committed.
   */
  #isOfSealer(
    { number, hash, signatures: [signed] }: SuccessorClaim,
    peer: NodeId,
    sealers: readonly NodeId[],
  ): boolean {
    const { chain, suite } = this.#host
    const [sealer, second] = chain.header(number)?.sealerList ?? []
    if (sealer === undefined || second !== undefined || sealers.join() !== sealer) return false
    if (sealer === peer) return true
    return signed !== undefined && suite.verify(signed.signature, hash, fromHex(sealer))
  }

  #ask(peer: NodeId, range: Range): void {
    if (range.same >= range.last) return
    this.#ranges.set(peer, range)
    this.#askedMs.set(peer, this.#host.clock.nowMs())
    this.#host.send([peer], { type: 'blocksRequest', from: middleOf(range), count: 1 })
  }
}

/**
 * Runs `read`, and returns `undefined` if the database or an archive of blocks is unavailable. The
 * search for a fork is then started again later.
 */
export function unlessUnreadable<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}
