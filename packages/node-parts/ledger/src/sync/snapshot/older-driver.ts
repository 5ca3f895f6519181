import {
  type Clock,
  equalBytes,
  every,
  inBackground,
  isBcosError,
  type Logger,
  messageOf,
  type Timers,
} from '@bcos-ts/common/internal'
import type { CryptoSuite, NodeId, VersionRules } from '@bcos-ts/protocol'
import type { BlockStore, OlderBlock } from '@bcos-ts/protocol/internal/ports'
import { CorruptChainError } from '../../chain/errors.ts'
import { readOlderBlock } from '../../chain/older-blocks.ts'
import { assertSealed } from '../../chain/sealer-check.ts'
import type { BlockCommitter } from '../../committer.ts'
import { pointOfBlock } from '../blocks/synced-block.ts'
import type { EventWithout } from '../event.ts'
import type { SyncPacket } from '../packet.ts'
import { type OlderPeer, type OlderState, startOlder, stepOlder } from './older-step.ts'

const TICK_MS = 500
const PROGRESS_MS = 30_000
/**
 * How long this thread checks downloaded older blocks at a stretch, before it writes them and lets
 * consensus run.
 */
const PORTION_MS = 8
/**
 * After checking and writing some older blocks, the download pauses for this multiple of the time
 * that they took.
 */
const REST_FACTOR = 2

export interface OlderBlocksComponents {
  readonly chain: Pick<BlockStore, 'addOlder' | 'firstBlock' | 'header' | 'headHash' | 'height'>
  readonly committer: Pick<BlockCommitter, 'exclusively'>
  readonly suite: CryptoSuite
  readonly rules: VersionRules
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
  /** The peers that can be asked now. Empty while the node is still downloading newer blocks. */
  readonly peers: () => readonly OlderPeer[]
  readonly send: (to: NodeId, packet: SyncPacket) => void
}

type DriverEvent = EventWithout<Parameters<typeof stepOlder>[1], 'nowMs'>

/**
 * Adds the blocks before a snapshot to the chain, in the background. Every block is checked by the hash in the block after
 * it and by its signatures, so it can come from any node, also from C++ nodes.
 */
export class OlderBlocks {
  readonly #parts: OlderBlocksComponents
  #state: OlderState
  /** The blocks received so far for the open request. */
  #received: Uint8Array[] = []
  /** Hash of the highest missing block. */
  #expected: Uint8Array | undefined
  #isWriting = false
  #work: Promise<void> = Promise.resolve()
  #endRest = (): void => {}
  #isRunning = false
  #stopTicks = (): void => {}
  #progressMs = 0

  constructor(parts: OlderBlocksComponents) {
    this.#parts = parts
    this.#state = startOlder(this.#first() - 1)
  }

  #first(): number {
    const { chain } = this.#parts
    return chain.firstBlock()
  }

  start(): void {
    if (this.#state.next === 0) return
    const { timers, logger } = this.#parts
    this.#isRunning = true
    logger.info('Older blocks are downloaded in the background', { missing: this.#state.next })
    this.#stopTicks = every(timers, TICK_MS, () => this.#tick())
  }

  /** Resolves when the current portion is written. */
  async stop(): Promise<void> {
    this.#isRunning = false
    this.#stopTicks()
    this.#endRest()
    await this.#work
  }

  /** Takes a peer's blocks if they belong to the open request. Returns `false` if they do not. */
  onBlocks(from: NodeId, blocks: readonly Uint8Array[]): boolean {
    const { task } = this.#state
    const [first] = blocks
    if (!this.#isRunning || task?.peer !== from || first === undefined) return false
    const { number } = pointOfBlock(first, this.#parts.suite)
    if (number < task.from || number >= task.from + task.count) return false
    if (number !== task.from + this.#received.length) return true
    this.#received.push(...blocks.slice(0, task.count - this.#received.length))
    this.#submit({ type: 'progress' })
    if (this.#received.length === task.count) {
      const received = this.#received
      this.#received = []
      this.#work = inBackground(this.#parts.timers, this.#write(received, from))
    }
    return true
  }

  #tick(): void {
    // Skips the timeout check while this node writes the received blocks, because that time is not
    // the peer's fault.
    if (this.#isWriting) return
    this.#submit({ type: 'tick', peers: this.#parts.peers() })
  }

  #submit(event: DriverEvent): void {
    if (!this.#isRunning) return
    const { clock, send, logger } = this.#parts
    const { state, effects } = stepOlder(this.#state, { ...event, nowMs: clock.nowMs() })
    this.#state = state
    for (const effect of effects) {
      this.#received = []
      if (effect.type === 'silent') {
        logger.debug('Older blocks: no answer in time', { peer: effect.peer })
        continue
      }
      const { to, from, count } = effect
      send(to, { type: 'blocksRequest', from, count })
    }
  }

  async #write(blocks: readonly Uint8Array[], from: NodeId): Promise<void> {
    const { logger } = this.#parts
    this.#isWriting = true
    try {
      const left = [...blocks]
      while (left.length > 0 && this.#isRunning) await this.#writePortion(left)
      this.#isWriting = false
      if (!this.#isRunning) return
      this.#submit({ type: 'written', bytes: blocks.reduce((sum, { length }) => sum + length, 0) })
      this.#logProgress()
      this.#tick()
    } catch (error) {
      this.#isWriting = false
      if (!isBcosError(error)) throw error
      if (isBcosError<CorruptChainError>(error, 'LEDGER_CORRUPT')) {
        logger.warn('False older block: the peer is not asked for an hour', {
          peer: from,
          reason: error.details.what,
        })
        return this.#restart()
      }
      // Stops downloading. The next commit will fail for the same reason, and close the group until its disk works again.
      logger.error('Older blocks cannot be written', { reason: messageOf(error) })
      this.#isRunning = false
      this.#stopTicks()
    }
  }

  /** Continues with another peer after an invalid block. The blocks that were written before it are kept. */
  #restart(): void {
    this.#submit({ type: 'false' })
    this.#expected = undefined
    this.#state = { ...this.#state, next: this.#first() - 1 }
  }

  /** Checks blocks from the end of `left` for one time slice, removes them from it, and writes them. Throws `LEDGER_CORRUPT`. */
  async #writePortion(left: Uint8Array[]): Promise<void> {
    const { chain, clock, timers } = this.#parts
    const startMs = clock.nowMs()
    const portion: OlderBlock[] = []
    let expected = this.#expected ?? this.#hashOfNext()
    do {
      const bytes = left.pop()
      if (bytes === undefined) break
      const block = this.#read(bytes, expected)
      expected = block.parentHash
      portion.push(block)
    } while (clock.nowMs() - startMs < PORTION_MS)
    await this.#parts.committer.exclusively(async () => chain.addOlder(portion))
    this.#expected = expected
    const restMs = REST_FACTOR * (clock.nowMs() - startMs)
    await new Promise<void>((resolve) => {
      const cancel = timers.after(restMs, resolve)
      this.#endRest = () => {
        cancel()
        resolve()
      }
      if (!this.#isRunning) this.#endRest()
    })
  }

  #read(bytes: Uint8Array, expected: Uint8Array): OlderBlock {
    return readOlderBlock(bytes, this.#parts, ({ block, hash }) => {
      if (!equalBytes(hash, expected))
        throw new CorruptChainError(
          `block ${block.header.number} is not the parent of the next one`,
        )
      // Checks the signatures too, because the block hash does not cover them. They are needed
      // later to prove a transaction of this block to somebody without a node.
      assertSealed(block, hash, this.#parts.suite)
    })
  }

  /** Hash of the highest missing block. */
  #hashOfNext(): Uint8Array {
    const { chain } = this.#parts
    const first = this.#first()
    return first > chain.height()
      ? chain.headHash()
      : (chain.header(first)?.parentHash ?? new Uint8Array())
  }

  #logProgress(): void {
    const { clock, logger } = this.#parts
    const missing = this.#state.next
    if (missing === 0) {
      this.#isRunning = false
      this.#stopTicks()
      return logger.info('Older blocks complete')
    }
    const nowMs = clock.nowMs()
    if (nowMs - this.#progressMs < PROGRESS_MS) return undefined
    this.#progressMs = nowMs
    return logger.info('Older blocks', { missing })
  }
}
