/**
 * Creates a block when this node leads.
 * @module
 */
import type { Logger } from '@bcos-ts/common'
import { type HashText, SEALED_BYTES_MAX, type Transaction } from '@bcos-ts/protocol/internal'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { completeProposal, type CompleteProposal } from '../pbft/proposal.ts'
import { isFirstTurn, isTurnToSeal, isTurnToSealEarly } from '../pbft/round.ts'
import type { PbftState } from '../pbft/state.ts'
import {
  afterCommit,
  afterExecution,
  afterTimeout,
  type BlockSize,
  initialBlockSize,
  nextBlockSize,
  withLimit,
} from '../sealer/block-size.ts'
import { Pace, pacedCount } from '../sealer/pace.ts'
import { decideSealing, EMPTY_BLOCK_INTERVAL_MS } from '../sealer/policy.ts'
import { proposalBlock } from '../sealer/proposal-block.ts'
import { transactionsAfter } from './early-block.ts'
import type { Executions } from './executions.ts'
import type { PbftHost, PbftOptions } from './host.ts'
import { shortHash } from './report.ts'
import type { CommitteeRotation } from './variant.ts'

type SealingNeeds = Pick<PbftHost, 'chain' | 'pool' | 'blockClock' | 'clock' | 'rules'> & {
  readonly suite: CryptoSuite
  readonly logger: Logger
  readonly rotation: CommitteeRotation | undefined
  readonly executions: Pick<Executions, 'attempt' | 'take'>
}

/** A block, or the time of the next check; `Infinity` when this node does not lead. */
export type Sealing =
  | { readonly type: 'sealed'; readonly proposal: CompleteProposal }
  | { readonly type: 'wait'; readonly untilMs: number }

const NEVER: Sealing = { type: 'wait', untilMs: Infinity }

/**
 * A leader normally executes its block while the others do. For this time after a block with too much work, it executes
 * first, so that further such transactions cost no view change.
 */
const TRIAL_PERIOD_MS = 60_000

export class Sealer {
  readonly #needs: SealingNeeds
  readonly #options: PbftOptions
  readonly #pace: Pace | undefined
  #size: BlockSize
  /** Number of pending transactions that can end the current wait early. */
  #awaited = 0
  #isAfterFullBlock = false
  #triesUntilMs = -Infinity
  /** The last proposal after which this node has tried to seal early. */
  #earlyAfter: HashText | undefined

  constructor(needs: SealingNeeds, options: PbftOptions, txCountLimit: number) {
    this.#needs = needs
    this.#options = options
    this.#pace = options.isPaceAutomatic === true ? new Pace() : undefined
    this.#size = initialBlockSize(txCountLimit)
  }

  onTimeout(txCount: number): void {
    if (this.#options.isBlockSizeDynamic) this.#size = afterTimeout(this.#size, txCount)
  }

  onCommit(txCount: number): void {
    this.#isAfterFullBlock = txCount >= nextBlockSize(this.#size)
    if (this.#options.isBlockSizeDynamic) this.#size = afterCommit(this.#size, txCount)
  }

  onExecuted(txCount: number, tookMs: number): void {
    if (!this.#options.isBlockSizeDynamic) return
    this.#size = afterExecution(this.#size, { txCount, tookMs })
  }

  onTooMuchWork(): void {
    this.#triesUntilMs = this.#needs.clock.nowMs() + TRIAL_PERIOD_MS
  }

  onHeight(height: number, limit: number): void {
    this.#pace?.onHeight(height, this.#needs.clock.nowMs())
    this.#size = withLimit(this.#size, limit)
  }

  /** Whether a new transaction can change the last answer of {@link trySeal}, by being the first in the pool or by filling the block. */
  isWorthTrying(state: PbftState): boolean {
    return this.#needs.pool.size() >= this.#awaited && isTurnToSeal(state)
  }

  trySeal(state: PbftState): Sealing {
    if (isTurnToSealEarly(state)) return this.#trySealEarly(state)
    if (!isTurnToSeal(state)) return NEVER
    const decision = this.#decide(state, this.#needs.pool.size())
    if (decision.type === 'wait') return decision
    const { pool, rotation } = this.#needs
    const isRotating = rotation?.isDue() ?? false
    // The rotation is the first transaction of the block, sometimes the only one.
    const places = nextBlockSize(this.#size) - (isRotating ? 1 : 0)
    const waiting = places > 0 ? pool.fetch(places, new Set(), SEALED_BYTES_MAX) : []
    if (waiting.length === 0 && places > 0) {
      // The pool gave no transaction: all have expired, or their senders are paused. An empty block then waits for its usual time.
      const again = this.#decide(state, 0)
      if (again.type === 'wait') return again
    }
    const first = isRotating && rotation !== undefined ? [rotation.transaction()] : []
    const proposal = this.#withinWorkLimit(state, [...first, ...waiting])
    if (proposal === undefined) return { type: 'wait', untilMs: this.#needs.clock.nowMs() }
    return this.#sealed(state, proposal)
  }

  /**
   * Tries to seal the next block before its parent is committed. This is not done with rPBFT, whose rotation could change the leader. Nor
   * is it done if the operator has configured the wait between blocks, and so asks for the timing of 2.x.
   */
  #trySealEarly(state: PbftState): Sealing {
    const { executions, pool, rotation, clock } = this.#needs
    const { proposal } = state.round!
    const isAllowed =
      this.#pace !== undefined &&
      rotation === undefined &&
      this.#options.isPrepareByHashes &&
      clock.nowMs() >= this.#triesUntilMs
    if (!isAllowed || proposal.block === undefined || proposal.hash === this.#earlyAfter)
      return NEVER
    this.#earlyAfter = proposal.hash
    const parent = executions.take({ ...proposal, block: proposal.block })
    const transactions = parent && transactionsAfter(parent, pool, nextBlockSize(this.#size))
    if (parent === undefined || transactions === undefined) return NEVER
    return this.#sealed(
      state,
      this.#seal(state, transactions, { header: parent.block.header, hash: parent.hash }),
    )
  }

  #sealed(state: PbftState, proposal: CompleteProposal): Sealing {
    this.#needs.logger.info('++++++++++++++++ Generating seal on', {
      blkNum: proposal.header.number,
      tx: proposal.transactionHashes.length,
      nodeIdx: state.committee.self,
      hash: shortHash(proposal.hash),
    })
    return { type: 'sealed', proposal }
  }

  /** A proposal within the limit of work, or `undefined` when the first transaction needs too much work or time. The pool then offers others. */
  #withinWorkLimit(
    state: PbftState,
    transactions: readonly Transaction[],
  ): CompleteProposal | undefined {
    const { clock, executions, pool } = this.#needs
    const proposal = this.#seal(state, transactions)
    const isTried =
      clock.nowMs() < this.#triesUntilMs ||
      pool.hasCppMembers() ||
      pool.budget?.needsTrial(transactions.length) === true
    if (transactions.length === 0 || !isTried) return proposal
    const { fitting, hasDropped } = executions.attempt(proposal, { isTrial: true }) ?? {}
    if (fitting === undefined) return proposal
    if (hasDropped === true || pool.budget === undefined) this.onTooMuchWork()
    return fitting === 0 ? undefined : this.#seal(state, transactions.slice(0, fitting))
  }

  #decide(state: PbftState, pending: number): ReturnType<typeof decideSealing> {
    const isCommitteeNew = this.#needs.rotation?.isCommitteeNew() ?? false
    const { lastConsensusMs, head } = state
    const nowMs = this.#needs.clock.nowMs()
    const paced = this.#pace?.timesFor({
      nowMs,
      height: head.number,
      lastConsensusMs,
      pending: pacedCount(pending, this.#needs.pool.budget),
    })
    const limit = this.#needs.pool.budget?.hasFullBlock() === true ? 1 : nextBlockSize(this.#size)
    this.#awaited = pending === 0 ? 1 : limit
    return decideSealing({
      nowMs,
      lastConsensusMs,
      paced: isCommitteeNew ? undefined : paced,
      view: isFirstTurn(state) ? 0 : state.view,
      pending,
      isAfterFullBlock: this.#isAfterFullBlock && !isCommitteeNew,
      // New members that have not processed the last block yet would miss an immediate proposal.
      limit: isCommitteeNew ? Infinity : limit,
      minBlockGenerationMs: Math.min(this.#options.minBlockGenerationMs, EMPTY_BLOCK_INTERVAL_MS),
    })
  }

  #seal(
    state: PbftState,
    transactions: readonly Transaction[],
    parent = { header: this.#needs.chain.head(), hash: this.#needs.chain.headHash() },
  ): CompleteProposal {
    const { blockClock, suite, rules } = this.#needs
    const { committee } = state
    const block = proposalBlock(
      {
        parent: parent.header,
        parentHash: parent.hash,
        transactions,
        committee,
        nowMs: blockClock.nowMs(),
        rules,
      },
      suite,
    )
    return completeProposal(block, suite)
  }
}
