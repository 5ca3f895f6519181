/**
 * Keeps the only sealer of a group from replacing blocks that it has forgotten, and reports it when that has happened.
 * In a group with more sealers, the votes of the others prevent this.
 * @module
 */
import type { Logger } from '@bcos-ts/common'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { BlockCandidate, BlockSyncState } from '../blocks/state.ts'
import { type Fork, ForkSearch, type ForkSearchHost, unlessUnreadable } from './fork-search.ts'
import { hasAnswer, RollCall } from './roll-call.ts'

/**
 * After a start, the only sealer waits for the other members before it seals. An unfinished search
 * for a fork can extend that wait to this long.
 */
const SEARCH_MS = 12_000

/** Information for the only sealer of a group, left by a recovery from a backup or by the operator. */
export interface SoleSealerNotes {
  /** After a recovery, the highest block that a member has reported, or 0. Otherwise `undefined`. */
  reportedHeight(): number | undefined
  /** Ends the recovery. Called when the node has fetched the blocks of the other members. */
  endRecovery(): void
  /**
   * Whether this process has just taken the database over from another one, so that the data are current. Returns
   * `true` only once.
   */
  claimTakeOver?(): boolean
  /**
   * Whether the operator has chosen to ignore the other branch of a fork, which begins with this
   * block.
   */
  isAbandoned(hash: HashText): boolean
  /**
   * The path of the file that the operator creates to ignore the other branch of a fork, which
   * begins with this block.
   */
  abandoningFile(hash: HashText): string
}

type Host = ForkSearchHost & { readonly logger: Logger }

const sealsAlone = ({ view: { consensusNodes, self } }: BlockSyncState): boolean =>
  consensusNodes.length === 1 && consensusNodes[0] === self

export class SoleSealerGuard {
  readonly #host: Host
  readonly #notes: SoleSealerNotes
  readonly #search: ForkSearch
  #rollCall: RollCall | undefined
  #progress = { height: -1, isAnswered: false, atMs: 0 }
  #fork: Fork | undefined

  constructor(notes: SoleSealerNotes, host: Host) {
    this.#host = host
    this.#notes = notes
    this.#search = new ForkSearch(host)
    const isCurrent = notes.claimTakeOver?.() === true && notes.reportedHeight() === undefined
    this.#rollCall = isCurrent ? undefined : new RollCall()
  }

  /**
   * Whether the only sealer ignores heights that peers announce without sending the blocks. It does
   * so once its wait for the other members after a start is over. Otherwise a peer could keep it
   * from sealing for ever, by announcing blocks and withdrawing them before its request times out.
   * A node without blocks never ignores them, because it does not know its members yet.
   */
  ignoresClaims({ head }: BlockSyncState): boolean {
    return this.#rollCall === undefined && head.number > 0
  }

  holdsSealing(state: BlockSyncState): boolean {
    return (this.#rollCall ?? this.#fork ?? state.obstacle) !== undefined && sealsAlone(state)
  }

  /**
   * Why the group's only sealer makes no blocks: the chain has forked, or the sealer waits for the
   * other members after a recovery from a backup. The short wait after an ordinary start is not
   * reported.
   */
  stopReason(state: BlockSyncState): string | undefined {
    if (this.#fork !== undefined) return describe(this.#fork)
    return this.holdsSealing(state) && this.#notes.reportedHeight() !== undefined
      ? 'the only sealer was recovered, and waits for the blocks of the other members'
      : undefined
  }

  check(state: BlockSyncState): void {
    if (state.view.members.length === 0) return
    if (this.#fork !== undefined && this.#isOver(this.#fork, state)) this.#fork = undefined
    for (const peer of witnessesIn(state)) unlessUnreadable(() => this.#search.check(peer, state))
    if (this.#rollCall !== undefined) this.#callRoll(this.#rollCall, state)
  }

  onBlock(block: BlockCandidate, { view }: BlockSyncState): void {
    const { logger } = this.#host
    const fork = unlessUnreadable(() => this.#search.onBlock(block, view.consensusNodes))
    if (fork === undefined) return
    if (!fork.isProven || this.#notes.isAbandoned(fork.hash)) {
      logger.warn('A peer is on another chain', { peer: fork.peer, fromBlock: fork.number })
      return
    }
    this.#fork = fork
    logger.error(describe(fork), {
      remedy: 'see "The only sealer" in docs/operating/data.md',
      abandoningFile: this.#notes.abandoningFile(fork.hash),
    })
  }

  /** Whether a fork has ended: the operator has abandoned it or, on an observer, the sealer has returned to this node's chain. */
  #isOver({ hash, peer }: Fork, state: BlockSyncState): boolean {
    const hasReturned = !sealsAlone(state) && state.peers.get(peer)?.latest.hash === state.head.hash
    return hasReturned || this.#notes.isAbandoned(hash)
  }

  #callRoll(rollCall: RollCall, state: BlockSyncState): void {
    const { clock, logger } = this.#host
    const [height, before] = [state.head.number, this.#progress]
    const isAnswered = before.isAnswered || hasAnswer(state)
    if (height !== before.height || isAnswered !== before.isAnswered)
      this.#progress = { height, isAnswered, atMs: clock.nowMs() }
    const quietMs = clock.nowMs() - this.#progress.atMs
    const reported = this.#notes.reportedHeight()
    // If the group has other sealers, the recovery from a backup ends as soon as this node has the
    // reported blocks. It does not wait for a time without new blocks, which a busy group never
    // has.
    if (reported !== undefined && height >= reported && isAnswered && !sealsAlone(state))
      this.#notes.endRecovery()
    if (!rollCall.isComplete(state, { quietMs, reported })) return
    if (this.#search.isSearching && quietMs < SEARCH_MS) return
    this.#rollCall = undefined
    if (reported !== undefined) this.#notes.endRecovery()
    const missing = state.view.members.filter((id) => {
      const { arrivedWith = Infinity } = state.peers.get(id) ?? {}
      return id !== state.view.self && arrivedWith > height
    })
    if (missing.length > 0 && sealsAlone(state))
      logger.warn('The only sealer continues, although some members may have later blocks', {
        height,
        members: missing.map((id) => id.slice(0, 8)).join(),
      })
  }
}

/** The peers to compare chains with: all peers for the only sealer, and that sealer for an observer. */
function witnessesIn(state: BlockSyncState): Iterable<NodeId> {
  const { consensusNodes } = state.view
  if (sealsAlone(state)) return state.peers.keys()
  return consensusNodes.length === 1 ? consensusNodes : []
}

const describe = ({ number, peer }: Fork): string =>
  `the chain has forked: the only sealer has made two blocks ${number}, and node ${peer.slice(0, 8)} has the other one`
