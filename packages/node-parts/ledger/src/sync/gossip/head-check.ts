/**
 * Finds out when this node has every block that existed at a given moment (protocol/shares §8). A
 * caller marks that moment by taking a number, the *ticket*. The status messages received so far
 * cannot answer the question, because newer ones may be on their way. So the node sends each sealer
 * a probe request. A connection keeps its order, so the answer arrives after the sealer's status
 * for every earlier block.
 *
 * The height to reach is fixed when the answers are in, so even a node that is always a block
 * behind passes each check.
 * @module
 */
import type { Clock, Logger } from '@bcos-ts/common'
import type { CryptoSuite, NodeId } from '@bcos-ts/protocol'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import type { BlockStore } from '@bcos-ts/protocol/ports'
import { pointOfBlock } from '../blocks/synced-block.ts'
import type { GroupView } from '../group-view.ts'

/** A member in step can be this many blocks behind when its status arrives. */
const LAG_BLOCKS = 2
/**
 * The probe that this node sends to be sure that it has a peer's latest status: the answer arrives
 * after all earlier statuses. It asks for block 0, because C++ nodes answer no request for a
 * status, every node has that block, and no download asks for it.
 */
export const GENESIS_REQUEST = { type: 'blocksRequest', from: 0, count: 1 } as const

/** How long to wait for the remaining sealers' heights after a majority has responded. */
const ANSWER_MS = 1000
/** How long to wait for absent members after the first one has responded. Peers reconnect every ten seconds. */
const ABSENT_MS = 12_000
const ASK_AGAIN_MS = 3000
/**
 * How long to wait for blocks that only a few peers say they have. So few peers could all be lying.
 */
const CLAIM_MS = 3000
/**
 * A node that does not vote waits this long before it asks the sealers for their heights. The
 * status of a C++ sealer reaches it only through other nodes, and so can be late.
 */
const TREE_MS = 250
const WARN_MS = 30_000

export interface HeadCheckHost {
  readonly suite: Pick<CryptoSuite, 'hash'>
  readonly chain: Pick<BlockStore, 'height'>
  readonly clock: Clock
  readonly logger: Logger
  readonly view: () => GroupView
  /** Sends {@link GENESIS_REQUEST}. */
  readonly ask: (to: NodeId) => void
}

/**
 * One round of asking all sealers for their heights. The round answers every caller that took its
 * ticket (see `HeadCheck.ticket`) before the round began.
 */
interface Round {
  readonly ticket: number
  readonly askAtMs: number
  readonly answered: Set<NodeId>
  /**
   * The peers that have answered the request for their height, or sent a status. Either shows
   * the height of the peer.
   */
  readonly heard: Set<NodeId>
  /**
   * The deadline for the sealers' answers. Once those are in, the deadline for receiving blocks
   * that only a few peers say they have.
   */
  deadlineMs: number
  /** The height that this node must reach. Set when the answers are in. */
  target: number | undefined
  hasWarned: boolean
}

export class HeadCheck {
  /** The members whose last status was several blocks behind this node. */
  readonly lagging: Set<NodeId> = new Set()
  readonly #host: HeadCheckHost
  /** The latest height that each connected member has claimed. */
  readonly #heights = new Map<NodeId, number>()
  /**
   * The unanswered height request (probe) of each peer. A peer has only one at a time, because
   * answers cannot be told apart.
   */
  readonly #open = new Map<NodeId, { readonly round: Round; readonly atMs: number }>()
  /**
   * Sealers that have not answered a probe in time. Later checks do not wait for them until they
   * answer in time again.
   */
  readonly #silent = new Set<NodeId>()
  /**
   * Peers that have announced blocks which never came. The height that such a peer announces is
   * ignored until enough sealers confirm it.
   */
  readonly #distrusted = new Set<NodeId>()
  readonly #everHeard = new Set<NodeId>()
  #meetsUntilMs = Infinity
  #round: Round | undefined
  #issued = 0
  #passed = 0

  constructor(host: HeadCheckHost) {
    this.#host = host
  }

  /**
   * Returns a number (a *ticket*) that marks the current moment. Pass it to {@link hasPassed} to
   * learn whether this node has all blocks that existed at that moment. Later tickets are higher.
   */
  ticket(): number {
    return (this.#issued += 1)
  }

  /** Whether this node has all blocks that existed when {@link ticket} returned this number. */
  hasPassed(ticket: number): boolean {
    return ticket <= this.#passed
  }

  /** Whether an honest sealer has claimed a block that this node lacks. */
  isBehind(): boolean {
    return (this.#certainHeight() ?? 0) > this.#host.chain.height()
  }

  /** Whether this node has just started, and may still get the first status of a member. */
  isMeetingMembers(): boolean {
    if (this.#host.clock.nowMs() >= this.#meetsUntilMs) return false
    const { members, self } = this.#host.view()
    return members.some((id) => id !== self && !this.#everHeard.has(id))
  }

  onView({ members, connected }: GroupView): void {
    const present = new Set(members.filter((id) => connected.has(id)))
    for (const id of this.#heights.keys()) {
      if (present.has(id)) continue
      this.#heights.delete(id)
      this.lagging.delete(id)
      this.#open.delete(id)
    }
    if (present.size > 0)
      this.#meetsUntilMs = Math.min(this.#meetsUntilMs, this.#host.clock.nowMs() + ABSENT_MS)
  }

  /** Records the height in a status message. Call this only for members of the group. */
  onStatus(from: NodeId, height: number): void {
    this.#heights.set(from, height)
    if (height + LAG_BLOCKS < this.#host.chain.height()) this.lagging.add(from)
    else this.lagging.delete(from)
    this.#everHeard.add(from)
    this.#round?.heard.add(from)
  }

  /**
   * Takes the answer to this node's request for block 0, which only probes the peer's height, out
   * of a packet of blocks. Returns the other blocks. Throws a typed error for a malformed block.
   */
  onBlocks(from: NodeId, blocks: readonly Uint8Array[]): readonly Uint8Array[] {
    const { suite, clock } = this.#host
    const probe = this.#open.get(from)
    const [first] = blocks
    if (probe === undefined || (first && pointOfBlock(first, suite).number > 0)) return blocks
    this.#open.delete(from)
    probe.round.answered.add(from)
    probe.round.heard.add(from)
    if (clock.nowMs() - probe.atMs < ANSWER_MS) this.#silent.delete(from)
    return blocks.slice(1)
  }

  /**
   * Asks the sealers for their heights, and checks the deadlines. Call this repeatedly while {@link
   * hasPassed} returns `false`.
   */
  advance(): void {
    if (this.hasPassed(this.#issued)) return
    const nowMs = this.#host.clock.nowMs()
    const round = (this.#round ??= this.#newRound(nowMs))
    if (nowMs < round.askAtMs) return
    if (round.target === undefined && this.#hasAnswers(round, nowMs)) {
      round.target = this.#claimedHeight()
      round.deadlineMs = nowMs + CLAIM_MS
    }
    if (!this.#hasBlocks(round, nowMs)) return this.#warnOnce(round, nowMs)
    this.#passed = round.ticket
    this.#round = undefined
  }

  #newRound(nowMs: number): Round {
    const { consensusNodes, self } = this.#host.view()
    return {
      ticket: this.#issued,
      askAtMs: consensusNodes.includes(self) ? nowMs : nowMs + TREE_MS,
      answered: new Set(),
      heard: new Set(),
      deadlineMs: Infinity,
      target: undefined,
      hasWarned: false,
    }
  }

  /**
   * Probes the sealers that have not answered, and returns whether the wait for answers is over. The time limit starts
   * only when one of them has responded.
   */
  #hasAnswers(round: Round, nowMs: number): boolean {
    const { consensusNodes, connected, self } = this.#host.view()
    const others = consensusNodes.filter((id) => id !== self)
    const missing = others.filter((id) => !round.answered.has(id))
    for (const id of missing) this.#ask(id, round, nowMs)
    const unheard = others.filter((id) => !round.heard.has(id)).length
    if (unheard === others.length) return others.length === 0
    const isMajority = 2 * unheard < consensusNodes.length
    round.deadlineMs = Math.min(round.deadlineMs, nowMs + (isMajority ? ANSWER_MS : ABSENT_MS))
    const awaited = missing.filter(
      (id) => !this.#silent.has(id) && (connected.has(id) || !isMajority),
    )
    if (nowMs < round.deadlineMs) return awaited.length === 0 && missing.length < others.length
    for (const id of awaited) this.#silent.add(id)
    return true
  }

  /**
   * Sends or repeats the request that probes a peer's height. Waits for the peer's first status,
   * because a C++ node ignores requests until it has sent that.
   */
  #ask(id: NodeId, round: Round, nowMs: number): void {
    const askedAtMs = this.#open.get(id)?.atMs ?? -Infinity
    if (!this.#heights.has(id) || nowMs < askedAtMs + ASK_AGAIN_MS) return
    // Answers cannot be told apart, so the next one may belong to the earlier request. A repeated
    // request therefore counts for the round in which the peer was first asked.
    this.#open.set(id, { round: this.#open.get(id)?.round ?? round, atMs: nowMs })
    this.#host.ask(id)
  }

  /**
   * The highest block number that any trusted peer has announced. One peer is enough, because the
   * node that gave a client its receipt may be the only one with that block.
   */
  #claimedHeight(): number {
    const certain = this.#certainHeight() ?? 0
    let claimed = certain
    for (const [id, height] of this.#heights) {
      if (height <= certain) this.#distrusted.delete(id)
      else if (!this.#distrusted.has(id)) claimed = Math.max(claimed, height)
    }
    return claimed
  }

  /**
   * Whether this node has reached the highest block number that peers have announced in this round.
   * After the deadline, the height that enough sealers confirm is sufficient.
   */
  #hasBlocks(round: Round, nowMs: number): boolean {
    if (round.target === undefined) return false
    const height = this.#host.chain.height()
    if (height < round.target && nowMs >= round.deadlineMs) {
      const certain = this.#certainHeight() ?? Infinity
      for (const [id, claimed] of this.#heights) if (claimed > certain) this.#distrusted.add(id)
      round.target = Math.min(round.target, certain)
    }
    return height >= round.target
  }

  /**
   * The chain height that certainly exists. With at most f faulty sealers, that is the lowest of
   * the f + 1 highest heights that sealers have announced. Unlike `credibleBlock`, this never
   * believes a single peer that has sent blocks before, and does not ignore a sealer that is slow
   * to send them.
   */
  #certainHeight(): number | undefined {
    const { sealers, self } = this.#host.view()
    const ranked = sealers.flatMap((id) => this.#heights.get(id) ?? []).toSorted((a, b) => b - a)
    if (sealers.length === 1 && sealers[0] === self) return this.#host.chain.height()
    return ranked[Math.min(maxFaulty(sealers.length), ranked.length - 1)]
  }

  #warnOnce(round: Round, nowMs: number): void {
    if (round.hasWarned || nowMs < round.askAtMs + WARN_MS) return
    round.hasWarned = true
    const { chain, logger } = this.#host
    logger.warn('Transactions wait until this node reaches the sealers and has their blocks', {
      number: chain.height(),
      known: round.target ?? 'unknown',
    })
  }
}
