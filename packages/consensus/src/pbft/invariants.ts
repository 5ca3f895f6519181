/**
 * Invariants of every step, checked by the driver and by the simulator. A failure is a bug: the node stops before it
 * can contradict its votes.
 * @module
 */
import { assert } from '@bcos-ts/common'
import { HEIGHTS_AHEAD } from './checks.ts'
import { FUTURE_PREPARES_MAX } from './round.ts'
import type { PbftEffect, PbftState, Transition } from './state.ts'
import { votesForRound } from './votes.ts'

/** Throws when a step of PBFT breaks an invariant of its state, its promises or the order of its effects. */
export function assertStep(before: PbftState, transition: Transition): void {
  const { state, effects } = transition
  assertState(state)
  if (state !== before && state.head.number === before.head.number) {
    assertPromises(before, state)
    assertQuorums(before, state)
  }
  assertOrder(before, state, effects)
}

/** Invariants of every state. */
export function assertState(state: PbftState): void {
  const { view, toView, voted, lock, round, head } = state
  assert(view <= toView, 'a node asks for its own view or a later one')
  assert(voted === undefined || voted.view <= view, 'no vote for a later view')
  if (lock !== undefined) {
    assert(lock.proposal.header.number === head.number + 1, 'a lock is for the next height')
    const isTakenOver = lock.signs.length === 0 && !lock.isProvable
    assert(isTakenOver || lock.signs.length >= state.committee.quorum, 'a lock has a quorum')
  }
  if (round !== undefined) {
    assert(round.view === view, 'a round belongs to the current view')
    assertRound(state)
  }
  assertBounds(state)
}

function assertRound({ round, lock }: PbftState): void {
  if (round?.isCommitSent !== true) return
  assert(round.execution !== undefined, 'only executed proposals are committed')
  assert(lock?.proposal.hash === round.proposal.hash, 'a commit vote needs a lock')
}

/** Asserts that each decision has the votes of a quorum. Only the step that decides is checked, because a voter may enter a later view afterwards. */
function assertQuorums(before: PbftState, after: PbftState): void {
  const { round, committee } = after
  if (round?.isCommitSent !== true) return
  const was = before.round?.proposal.hash === round.proposal.hash ? before.round : undefined
  if (was?.isCommitSent !== true) {
    const signs = votesForRound(after, 'sign').length
    assert(signs >= committee.quorum, 'a commit follows a quorum of signs')
  }
  if (round.stage === 'committing' && was?.stage !== 'committing') {
    const commits = votesForRound(after, 'commit').length
    assert(commits >= committee.quorum, 'a decision has a quorum of commits')
  }
}

/** Asserts that the number of sealers limits the memory of the state, whatever peers send. */
function assertBounds(state: PbftState): void {
  const { committee, head, votes, viewChanges, future } = state
  assert(future.length <= FUTURE_PREPARES_MAX, 'the number of kept prepares is limited')
  assert(viewChanges.size <= committee.sealers.length, 'one view change of each sealer')
  assert(votes.size <= 1 + HEIGHTS_AHEAD, 'votes are kept for few heights')
  for (const [height, { sign, commit }] of votes) {
    assert(height > head.number, 'votes of committed heights are removed')
    const most = Math.max(sign.size, commit.size)
    assert(most <= committee.sealers.length, 'one vote of each sealer, kind and height')
  }
  for (const { height } of viewChanges.values()) {
    assert(height >= head.number, 'view changes of committed heights are removed')
    assert(height <= head.number + HEIGHTS_AHEAD, 'view changes are kept for few heights')
  }
}

/** Properties that no step may revert within one height. */
function assertPromises(before: PbftState, after: PbftState): void {
  assert(after.view >= before.view, 'views only grow')
  if (before.voted !== undefined) {
    const { voted } = after
    assert(voted !== undefined && voted.view >= before.voted.view, 'votes go with the view')
    const isSameView = voted.view === before.voted.view
    assert(!isSameView || voted.hash === before.voted.hash, 'one signed proposal in each view')
  }
  if (before.lock === undefined) return
  const { lock } = after
  assert(
    lock !== undefined && lock.view >= before.lock.view,
    'a lock is only replaced by a later one',
  )
  const isSameLock = lock.proposal.hash === before.lock.proposal.hash
  assert(isSameLock || lock.view > before.lock.view, 'another lock needs a later quorum')
}

/** Write-ahead: every vote that is sent was persisted earlier, or earlier in the same step. */
function assertOrder(before: PbftState, state: PbftState, effects: readonly PbftEffect[]): void {
  let durable: Extract<PbftEffect, { type: 'persist' }>['votes'] | undefined
  for (const effect of effects) {
    if (effect.type === 'persist') durable = effect.votes
    if (effect.type !== 'sendSign' && effect.type !== 'sendCommit') continue
    if (effect.isAgain) assertSaidBefore([before, state], effect)
    else if (effect.type === 'sendSign') {
      assert(durable?.view === effect.vote.view, 'a sign vote is persisted before it is sent')
      assert(
        durable.signed === state.voted?.hash,
        'the persisted sign vote is the one that is sent',
      )
    } else {
      assert(
        durable?.lock?.executedHash === effect.executedHash,
        'a lock is persisted before its commit vote',
      )
    }
  }
}

/** Asserts that a repeated vote was persisted before it was first sent. The step that repeats it may leave the view. */
function assertSaidBefore(
  states: readonly PbftState[],
  effect: Extract<PbftEffect, { type: 'sendSign' | 'sendCommit' }>,
): void {
  if (effect.type === 'sendSign') {
    const isLast = states.some(({ voted }) => voted?.view === effect.vote.view)
    assert(isLast, 'only the last sign vote is repeated')
    return
  }
  const { view, executedHash } = effect
  const isOfRound = states.some(({ round }) => round?.isCommitSent === true && round.view === view)
  assert(isOfRound, 'a commit vote is repeated in its own view')
  const isLocked = states.some(({ lock }) => lock?.executedHash === executedHash)
  assert(isLocked, 'a commit vote has a lock')
}
