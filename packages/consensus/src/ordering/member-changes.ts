import { equalBytes, isBcosError } from '@bcos-ts/common'
import { decodeList, type NodeId } from '@bcos-ts/protocol'
import { type OutcomeUnknownError, ValueRefusedError } from '../errors.ts'
import type { AwaitedValues, Settle } from './awaited-values.ts'
import type { BatchLog } from './batch-log.ts'
import type { Context } from './context.ts'
import type { MemberChangeOptions, MemberChangeResult } from './init.ts'
import type { MemberHistory } from './member-history.ts'
import {
  emptyVote,
  encodeStep,
  encodeVote,
  goalOf,
  type MemberVote,
  pendingSteps,
  tallyVotes,
} from './member-votes.ts'
import type { Propose } from './outbox.ts'
import type { Progress } from './progress.ts'
import type { QuorumGuard } from './quorum-guard.ts'

export interface MemberChangesInit {
  readonly context: Context
  readonly log: BatchLog
  readonly history: MemberHistory
  readonly progress: Progress
  readonly guard: QuorumGuard
  readonly awaited: AwaitedValues
  readonly propose: Propose
  /** The newest format of snapshots that the program can write. */
  readonly snapshotFormat: number
}

/** Casts the votes of this member: those that its program asks for, and those for the steps that follow from them. */
export class MemberChanges {
  readonly #init: MemberChangesInit
  /** The calls whose vote is ordered, and that wait for its effect. */
  readonly #watchers = new Set<() => void>()
  /** The votes of the program that are not ordered yet. */
  readonly #unordered = new Set<MemberVote>()
  /** The members that shall lose their vote whatever that costs, because the program has voted with `force`. */
  readonly #forced = new Set<NodeId>()
  /** After this member's removal: for each voter, the number of the change of the members that it has confirmed having. */
  readonly #farewells = new Map<NodeId, number>()
  #hasOwnVoteUnderWay = false

  constructor(init: MemberChangesInit) {
    this.#init = init
  }

  /** Resolves when the vote is in the log. If it decides the change, the call also waits for what that change does. */
  async vote(vote: MemberVote, options: MemberChangeOptions): Promise<MemberChangeResult> {
    const { context, log, guard } = this.#init
    const id = context.keyring.idOf(vote.key)
    const isForced = options.force === true
    const objection = (): string | undefined => (isForced ? undefined : guard.objectionTo(vote))
    // Awaits only if there is an objection, so that the vote otherwise keeps its order among the calls of this turn of the event loop.
    if (objection() !== undefined) await guard.awaitConsent(objection)
    this.#forced[isForced && vote.goal !== 'voter' ? 'add' : 'delete'](id)
    this.#unordered.add(vote)
    await this.#order(vote, options).finally(() => this.#unordered.delete(vote))
    if (this.#isDecided(id, vote)) return { isDone: true, missingVotes: 0 }
    const { members } = log.state
    const { voters = [] } =
      tallyVotes(members).find(
        ({ key, goal }) => goal === vote.goal && equalBytes(key, vote.key),
      ) ?? {}
    const missingVotes = context.protocol.votesForChange(members.size) - voters.length
    return { isDone: false, missingVotes: Math.max(1, missingVotes) }
  }

  /** Handles the message `[change]`, with which a voter tells a removed member that it has the batch of the removal. */
  onFarewell(payload: Uint8Array, from: NodeId): void {
    this.#farewells.set(from, decodeList(payload, 1).number(0))
    this.update()
  }

  /** Ends the waits that are over, and casts the next vote that is due. Call it when the log has advanced, and at each heartbeat of any member. */
  update(): void {
    for (const watcher of this.#watchers) watcher()
    // The option `force` must not apply to a later removal of the same key.
    const { members } = this.#init.log.state
    for (const id of this.#forced)
      if (!members.has(id) && this.#unordered.size === 0) this.#forced.delete(id)
    const bytes = this.#hasOwnVoteUnderWay ? undefined : this.#nextVote()
    if (bytes === undefined) return
    const settle = (): void => void (this.#hasOwnVoteUnderWay = false)
    const refusal = this.#init.propose({ bytes, isVote: true, settle })
    this.#hasOwnVoteUnderWay = refusal === undefined
  }

  /** Why a change that this member waits for does not end. */
  obstacle(): string | undefined {
    if (this.#watchers.size === 0) return undefined
    return 'The change is decided, and takes effect when a quorum of the remaining members runs and has caught up. Keep the member running until then'
  }

  /**
   * This member's next automatic vote: for a safe step, which gives a member its vote or takes it away. If no step is due, a vote whose
   * bundle announces a new format of snapshots.
   */
  #nextVote(): Uint8Array | undefined {
    const { context, log, guard, snapshotFormat } = this.#init
    const { state } = log
    const own = state.members.get(context.self)
    if (own === undefined) return undefined
    const [, step] =
      pendingSteps(state)
        // A newcomer gets its vote before another member loses one.
        .toSorted(([a], [b]) => Number(state.members.has(a)) - Number(state.members.has(b)))
        .find(
          ([id]) => !own.steps.includes(id) && (this.#forced.has(id) || guard.isSafeStep(id)),
        ) ?? []
    if (step !== undefined) return encodeStep(step.key, state.changes)
    return own.snapshotFormat === snapshotFormat ? undefined : emptyVote()
  }

  async #order(vote: MemberVote, options: MemberChangeOptions): Promise<void> {
    const { context, history, awaited, propose } = this.#init
    const id = context.keyring.idOf(vote.key)
    // A member may learn of its removal without the batch that has its vote.
    const hasLeft = (): boolean =>
      vote.goal === 'none' && id === context.self && history.isRemoved(id)
    let isOrdered = false
    const begin = (end: Settle): (() => void) => {
      let isOver = false
      const watcher = (): void => void (this.#isAtRest(id, vote) && end(0))
      const settle: Settle = (position) => {
        if (position instanceof Error && !hasLeft()) return end(position)
        isOrdered = true
        if (!isOver) this.#watchers.add(watcher)
        return watcher()
      }
      const refusal = propose({ bytes: encodeVote(vote), isVote: true, settle })
      if (refusal !== undefined) settle(new ValueRefusedError(refusal))
      return () => {
        isOver = true
        this.#watchers.delete(watcher)
      }
    }
    try {
      await awaited.wait(options, begin)
    } catch (error) {
      // A newcomer needs nothing more from the caller. It gets its vote when it has caught up.
      const isLate = isBcosError<OutcomeUnknownError>(error, 'CONSENSUS_OUTCOME_UNKNOWN')
      if (!(isLate && isOrdered && vote.goal === 'voter')) throw error
    }
  }

  #isDecided(id: NodeId, { goal }: MemberVote): boolean {
    const { context, log, history } = this.#init
    return goal === (id === context.self && history.isRemoved(id) ? 'none' : goalOf(log.state, id))
  }

  /** Whether an ordered vote has had all the effect that its caller can wait for. */
  #isAtRest(id: NodeId, vote: MemberVote): boolean {
    const { context, log, history, guard } = this.#init
    if (!this.#isDecided(id, vote)) return true
    const isVoter = log.state.members.has(id) && !(id === context.self && history.isRemoved(id))
    if (vote.goal === 'voter') return isVoter || !guard.isRunning(id)
    return !isVoter && (this.#forced.has(id) || this.#hasQuorumTheChange())
  }

  /** Whether a quorum of the voters has the batch of the last change. Until then, they may need a former voter to get it. */
  #hasQuorumTheChange(): boolean {
    const { context, log, history, progress } = this.#init
    const voters = history.latest()
    const informed = voters.filter(
      (id) =>
        this.#farewells.get(id) === history.changes ||
        (id === context.self ? log.head : progress.headOf(id)) >= history.latestBatch,
    )
    return informed.length >= context.protocol.quorum(voters.length)
  }
}
