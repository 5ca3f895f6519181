import { isBcosError, type Logger, readyOf, type Timers } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { type BlockRange, type BlockRanges, takeRange, withRange } from './block-ranges.ts'

/** Maximum size of one packet. A larger block is sent alone. */
const PACKET_BYTES = 1_048_576
const PACKET_BLOCKS = 256
/** Pause between two packets to any peers, which limits the time spent on serving. */
const PAUSE_MS = 15
/** Maximum number of blocks waiting for one peer. C++ nodes request at most 128 at a time. */
const WAITING_MAX = 1024
/** Pause when the outgoing bandwidth is used up. */
const NO_PERMIT_PAUSE_MS = 200
/** Assumed compression ratio for the bandwidth limit. C++ nodes also count a quarter of a block's size (protocol/p2p §14). */
const COMPRESSION = 4

export interface BlockServerComponents {
  readonly chain: Pick<BlockStore, 'height' | 'encodedBlock' | 'firstBlock'>
  readonly timers: Timers
  readonly logger: Logger
  readonly send: (to: NodeId, blocks: readonly Uint8Array[]) => void
  /** Rate limiter: reserves outgoing bandwidth for this many bytes. If it returns `false`, the answer is delayed. */
  readonly mayServe: (bytes: number) => boolean
}

/** Sends requested blocks to peers in turn, one packet at a time. */
export class BlockServer {
  readonly #components: BlockServerComponents
  /** The ranges that each peer still waits for. The first peer is served next. */
  readonly #waiting = new Map<NodeId, BlockRanges>()
  #cancel: (() => void) | undefined

  constructor(components: BlockServerComponents) {
    this.#components = components
  }

  /** Queues a peer's request, limited to existing blocks, to the block `most`, and to `WAITING_MAX` blocks per peer. */
  request(peer: NodeId, { from, count }: BlockRange, most: number): void {
    const { chain } = this.#components
    // A node that joined from a snapshot may lack these old blocks. The peer asks others when no answer comes.
    if (from < chain.firstBlock()) return
    const last = Math.min(from + count - 1, chain.height(), most)
    if (last < from) return
    const ranges = this.#waiting.get(peer) ?? []
    const room = ranges.reduce((left, range) => left - range.count, WAITING_MAX)
    const wanted = { from, count: Math.min(last - from + 1, room) }
    this.#waiting.set(peer, withRange(ranges, wanted))
    this.#schedule(0)
  }

  forget(peer: NodeId): void {
    this.#waiting.delete(peer)
  }

  stop(): void {
    this.#waiting.clear()
    this.#cancel?.()
    this.#cancel = undefined
  }

  #schedule(delayMs: number): void {
    this.#cancel ??= this.#components.timers.after(delayMs, () => {
      this.#cancel = undefined
      this.#serve()
    })
  }

  #serve(): void {
    const [peer] = this.#waiting.keys()
    if (peer === undefined) return
    const taken = takeRange(this.#waiting.get(peer) ?? [])
    this.#waiting.delete(peer)
    if (taken === undefined) return
    const { blocks, rest, isLoading = false } = this.#gather(taken.range)
    const left = rest === undefined ? taken.rest : withRange(taken.rest, rest)
    // Moves the peer to the end of the queue.
    if (left.length > 0) this.#waiting.set(peer, left)
    if (blocks.length > 0) this.#components.send(peer, blocks)
    if (this.#waiting.size > 0)
      this.#schedule(blocks.length > 0 || isLoading ? PAUSE_MS : NO_PERMIT_PAUSE_MS)
  }

  #gather({ from, count }: BlockRange): {
    readonly blocks: readonly Uint8Array[]
    readonly rest: BlockRange | undefined
    readonly isLoading?: boolean
  } {
    const { mayServe } = this.#components
    const blocks: Uint8Array[] = []
    let bytes = 0
    const end = from + count
    for (let number = from; number < end; number++) {
      const block = this.#read(number)
      if (block === 'later')
        return { blocks, isLoading: true, rest: { from: number, count: end - number } }
      if (block === undefined) return { blocks, rest: undefined }
      const isFull = blocks.length > 0 && bytes + block.length > PACKET_BYTES
      if (isFull || blocks.length >= PACKET_BLOCKS || !mayServe(block.length / COMPRESSION)) {
        return { blocks, rest: { from: number, count: end - number } }
      }
      blocks.push(block)
      bytes += block.length
    }
    return { blocks, rest: undefined }
  }

  /**
   * Reads a block to send. Returns `'later'` while the storage is still loading it, and `undefined` for a missing or
   * damaged block, which the peer then gets from others.
   */
  #read(number: number): Uint8Array | 'later' | undefined {
    const { chain, logger } = this.#components
    try {
      return chain.encodedBlock(number)
    } catch (error) {
      if (!isBcosError(error)) throw error
      if (readyOf(error) !== undefined) return 'later'
      logger.error('Requested block cannot be read', { number, reason: error.message })
      return undefined
    }
  }
}
