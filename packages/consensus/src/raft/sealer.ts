import { type Clock, isBcosError, type Logger } from '@bcos-ts/common'
import { type Block, SEALED_BYTES_MAX, type Transaction } from '@bcos-ts/protocol/internal'
import { encodedBytesOf } from '@bcos-ts/protocol/internal/codecs'
import type { ExecutedBlock } from '@bcos-ts/protocol/ports'
import { viewChain } from '../driver/chain-view.ts'
import { shortHash } from '../driver/report.ts'
import type { SyncView } from '../driver/sync-view.ts'
import { completeProposal, type CompleteProposal } from '../pbft/proposal.ts'
import { Pace, pacedCount } from '../sealer/pace.ts'
import { decideSealing, EMPTY_BLOCK_INTERVAL_MS } from '../sealer/policy.ts'
import { proposalBlock } from '../sealer/proposal-block.ts'
import { executeWithinLimit, executeWithinTime } from '../sealer/work-limit.ts'
import type { RaftHost, RaftOptions } from './host.ts'
import { isTurnToSealRaft } from './leading.ts'
import type { RaftState } from './state.ts'
import type { WorkTimes } from './work-times.ts'

/** Interval at which a synchronising leader checks whether it may seal. */
const SYNC_POLL_MS = 200
/** The share of a leader's execution that is compared with the followers. Only the leader also counts the work against its limits. */
const COMPARED_SHARE = 0.75

/** A new block, or the time of the next attempt. */
export interface Sealing {
  readonly proposal?: CompleteProposal
  /** A block that may take long, and that the next attempt executes. Followers that execute it meanwhile do not miss their leader. */
  readonly planned?: CompleteProposal
  readonly untilMs: number
}

export interface RaftSealerInit {
  readonly host: RaftHost
  readonly options: RaftOptions
  readonly sync: SyncView
  readonly clock: Clock
  readonly logger: Logger
  readonly times: WorkTimes
}

/** Creates the blocks of a Raft leader, and executes each block once. */
export class RaftSealer {
  readonly #host: RaftSealerInit['host']
  readonly #options: RaftOptions
  readonly #sync: SyncView
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #times: WorkTimes
  readonly #pace = new Pace()
  /** The block that the next attempt executes without a trial: what remains of one that was too long, or one with a slow transaction. */
  #planned: Block | undefined
  /** Execution result of one proposal at this height. The leader executes its block before it proposes it. */
  #executed: { readonly hash: string; readonly block: ExecutedBlock } | undefined

  constructor(init: RaftSealerInit) {
    this.#host = init.host
    this.#options = init.options
    this.#sync = init.sync
    this.#clock = init.clock
    this.#logger = init.logger
    this.#times = init.times
  }

  onNewHeight(): void {
    this.#executed = undefined
  }

  trySeal(state: RaftState): Sealing {
    const { pool } = this.#host
    if (!isTurnToSealRaft(state)) return { untilMs: Infinity }
    const nowMs = this.#clock.nowMs()
    if (this.#sync.isSyncing()) return { untilMs: nowMs + SYNC_POLL_MS }
    const planned = this.#planned
    this.#planned = undefined
    if (planned?.header.number === this.#host.chain.head().number + 1)
      return this.#seal(planned, state.committee, false)
    // An idle leader seals nothing. Raft never commits empty blocks, and heartbeats show that the leader is alive.
    if (pool.size() === 0) return { untilMs: Infinity }
    const { txCountLimit } = viewChain(this.#host)
    const { minBlockGenerationMs, isPaceAutomatic } = this.#options
    const { lastConsensusMs, committee } = state
    const load = {
      nowMs,
      height: this.#host.chain.head().number,
      lastConsensusMs,
      pending: pool.size(),
    }
    const decision = decideSealing({
      ...load,
      paced:
        isPaceAutomatic === true
          ? this.#pace.timesFor({ ...load, pending: pacedCount(load.pending, pool.budget) })
          : undefined,
      view: 0,
      limit: pool.budget?.hasFullBlock() === true ? 1 : txCountLimit,
      minBlockGenerationMs: Math.min(minBlockGenerationMs, EMPTY_BLOCK_INTERVAL_MS),
    })
    if (decision.type === 'wait') return { untilMs: decision.untilMs }
    const transactions = pool.fetch(txCountLimit, new Set(), SEALED_BYTES_MAX)
    // A pool with transactions may still give none, because their senders may be paused.
    if (transactions.length === 0) return { untilMs: nowMs + SYNC_POLL_MS }
    const block = this.#blockOf(transactions, committee)
    return pool.suspects?.hasSlow(transactions) === true
      ? this.#plan(block)
      : this.#seal(block, committee, true)
  }

  #blockOf(transactions: readonly Transaction[], committee: RaftState['committee']): Block {
    const { chain, blockClock, suite, rules } = this.#host
    const parts = { parent: chain.head(), parentHash: chain.headHash(), transactions, committee }
    return proposalBlock({ ...parts, rules, nowMs: blockClock.nowMs() }, suite)
  }

  /** Leaves the execution to a later attempt, so that messages can be sent before it. */
  #plan(block: Block): Sealing {
    this.#planned = block
    return { planned: completeProposal(block, this.#host.suite), untilMs: this.#clock.nowMs() + 1 }
  }

  /** Executes a block and then proposes it. A majority must not accept a block that cannot be executed: it would block the group permanently. */
  #seal(block: Block, committee: RaftState['committee'], isTrial: boolean): Sealing {
    const { suite } = this.#host
    const { transactions } = block
    const startMs = this.#clock.nowMs()
    const result = executeWithinLimit(block, this.#host, { isTrial })
    if ('reason' in result) {
      const { reason, fitting } = result
      if (fitting === undefined) {
        this.#logger.warn('The block cannot be executed', { num: block.header.number, reason })
        return { untilMs: this.#clock.nowMs() + EMPTY_BLOCK_INTERVAL_MS }
      }
      if (fitting === 0) return { untilMs: this.#clock.nowMs() }
      return this.#plan(this.#blockOf(transactions.slice(0, fitting), committee))
    }
    this.#times.note(block.header.number, {
      execution: COMPARED_SHARE * (this.#clock.nowMs() - startMs),
      sentBytes: encodedBytesOf(transactions) * (committee.sealers.length - 1),
    })
    // Followers count no work, so the proposal tells them about a transaction that has failed for its work.
    const header = { ...block.header, extraData: result.block.header.extraData }
    const proposal = completeProposal({ ...block, header }, suite)
    this.#executed = { hash: proposal.hash, block: result }
    this.#logger.info('++++++++++++++++ Generating seal on', {
      blkNum: block.header.number,
      tx: transactions.length,
      nodeIdx: committee.self,
      hash: shortHash(proposal.hash),
    })
    return { proposal, untilMs: Infinity }
  }

  /** The result of executing a proposal, or `undefined` if it cannot be executed. */
  execute(proposal: CompleteProposal): ExecutedBlock | undefined {
    return this.#executeOnce(proposal, () => this.#host.executor.execute(proposal.block))
  }

  /** The same for a preview, which no majority has accepted. A transaction that throws or does not end becomes a suspect. */
  executePreview(proposal: CompleteProposal): ExecutedBlock | undefined {
    return this.#executeOnce(proposal, () => executeWithinTime(proposal.block, this.#host))
  }

  #executeOnce(proposal: CompleteProposal, run: () => ExecutedBlock): ExecutedBlock | undefined {
    if (this.#executed?.hash === proposal.hash) return this.#executed.block
    try {
      const end = this.#times.begin(proposal.header.number, 'execution')
      const block = run()
      end()
      this.#executed = { hash: proposal.hash, block }
      return block
    } catch (error) {
      if (!isBcosError(error)) throw error
      this.#logger.warn('The block cannot be executed', {
        num: proposal.header.number,
        reason: error.message,
      })
      return undefined
    }
  }
}
