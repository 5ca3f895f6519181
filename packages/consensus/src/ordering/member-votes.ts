/**
 * The rules by which votes change the members.
 *
 * In a log of format 1, enough votes add or remove a voter at once. From format 2 on they only set the *goal* of a key. A key
 * that shall become a voter is a learner first. The voters then vote for the *step* to a goal when it is safe, and a batch
 * takes at most one step.
 * @module
 */
import { concatBytes, equalBytes, toHex, utf8 } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import type { Context } from './context.ts'

/** The most open votes of one member. A further vote replaces its oldest one. */
const OPEN_VOTES_MAX = 32
/** What a vote can ask a key to be. The first byte of a vote is the position of its goal in this list, or {@link STEP}. */
export const GOALS: readonly Goal[] = ['none', 'voter', 'learner']
const STEP = 3
/**
 * The length of the head of a vote for a step (a member getting or losing its vote): the first byte, and the number of changes of the
 * members that the author has seen.
 */
export const STEP_HEAD_BYTES = 5

export type Goal = 'none' | 'voter' | 'learner'

/** The wish that a key be a voter, a learner, or no member. */
export interface MemberVote {
  readonly key: Uint8Array
  readonly goal: Goal
}

export interface Voter {
  readonly key: Uint8Array
  /**
   * The batch that made this member a voter. Its sequence numbers start above that batch, so its bundles from an earlier time as a voter
   * are invalid.
   */
  readonly joinedAt: number
  /** The sequence number, the id and the position of the first value of this voter's last bundle. */
  readonly sequence: number
  readonly lastBundle: string
  readonly lastPosition: number
  /** The open votes of this voter, oldest first. */
  readonly votes: readonly MemberVote[]
  /** The members whose pending step this voter has approved. A step makes a learner a voter, or takes the vote from a voter. */
  readonly steps: readonly NodeId[]
  /** The newest format of snapshots that the program of this voter can write. */
  readonly snapshotFormat: number
}

export interface Membership {
  /** The number of batches that have changed the voters or the learners. */
  readonly changes: number
  /** The voters. The engine numbers them in this order. */
  readonly members: ReadonlyMap<NodeId, Voter>
  /** All learners, and the voters that shall lose their vote. */
  readonly goals: ReadonlyMap<NodeId, MemberVote>
}

export type Rules = Pick<Context, 'keyring' | 'protocol'>

export const encodeVote = ({ key, goal }: MemberVote): Uint8Array =>
  Uint8Array.of(GOALS.indexOf(goal), ...key)

export function encodeStep(key: Uint8Array, changes: number): Uint8Array {
  const head = new Uint8Array(STEP_HEAD_BYTES).fill(STEP, 0, 1)
  new DataView(head.buffer).setUint32(1, changes)
  return concatBytes(head, key)
}

/** A vote that changes nothing. */
export const emptyVote = (): Uint8Array =>
  encodeVote({ key: utf8('bcos-ts/orderer/nobody'), goal: 'none' })

export function newVoter(key: Uint8Array, joinedAt: number): Voter {
  const last = { sequence: joinedAt, lastBundle: '', lastPosition: 0 }
  return { key, joinedAt, ...last, votes: [], steps: [], snapshotFormat: 1 }
}

export function goalOf({ members, goals }: Membership, id: NodeId): Goal {
  return goals.get(id)?.goal ?? (members.has(id) ? 'voter' : 'none')
}

export function learnersOf({ members, goals }: Membership): [NodeId, MemberVote][] {
  return [...goals].filter(([id]) => !members.has(id))
}

/** The members that wait to get or to lose their vote. */
export function pendingSteps({ members, goals }: Membership): [NodeId, MemberVote][] {
  return [...goals].filter(([id, { goal }]) => members.has(id) || goal === 'voter')
}

/** The voter after one of its votes. `hasMetadata` tells the form of its bundle: the first form knows no learners. */
export function afterVote(
  voter: Voter,
  { bytes, hasMetadata }: { readonly bytes: Uint8Array; readonly hasMetadata: boolean },
  before: Membership,
  { keyring }: Rules,
): Voter {
  if (hasMetadata && bytes[0] === STEP) {
    const key = bytes.subarray(STEP_HEAD_BYTES)
    const id = keyring.idOf(key)
    const isDue =
      equalBytes(bytes, encodeStep(key, before.changes)) &&
      pendingSteps(before).some(([one]) => one === id)
    return isDue && !voter.steps.includes(id) ? { ...voter, steps: [...voter.steps, id] } : voter
  }
  const key = new Uint8Array(bytes.subarray(1))
  const goal = (hasMetadata || bytes[0] === 1 ? GOALS[bytes[0]!] : undefined) ?? 'none'
  const others = without(voter.votes, key)
  // A vote for what is already decided withdraws the opposite vote.
  if (goal === goalOf(before, keyring.idOf(key))) return { ...voter, votes: others }
  return { ...voter, votes: [...others, { key, goal }].slice(-OPEN_VOTES_MAX) }
}

const without = (votes: readonly MemberVote[], key: Uint8Array): MemberVote[] =>
  votes.filter((one) => !equalBytes(one.key, key))

export interface Tally extends MemberVote {
  readonly voters: readonly Voter[]
}

/** The open votes, each with those who have cast it. */
export function tallyVotes(members: Membership['members']): Tally[] {
  const tallies = new Map<string, Tally>()
  for (const voter of members.values()) {
    for (const vote of voter.votes) {
      const name = toHex(encodeVote(vote))
      tallies.set(name, { ...vote, voters: [...(tallies.get(name)?.voters ?? []), voter] })
    }
  }
  return [...tallies.values()]
}

/** Carries out what has enough votes after the batch with this number. */
export function applyVotes(
  before: Membership,
  { batch, format }: { readonly batch: number; readonly format: number },
  { keyring, protocol }: Rules,
): Membership {
  const members = new Map(before.members)
  const goals = new Map(before.goals)
  const needed = protocol.votesForChange(members.size)
  let hasChanged = false
  const changeAll = (change: (voter: Voter) => Partial<Voter>): void => {
    for (const [id, voter] of members) members.set(id, { ...voter, ...change(voter) })
  }
  const step = (id: NodeId, { key, goal }: MemberVote): void => {
    if (members.has(id) && members.size === 1) return
    if (!members.delete(id)) members.set(id, newVoter(key, batch))
    if (goal !== 'learner') goals.delete(id)
    changeAll(() => ({ steps: [] }))
    hasChanged = true
  }
  const setGoal = (id: NodeId, { key, goal }: MemberVote): void => {
    const wasLearner = goals.has(id) && !members.has(id)
    if (goal === (members.has(id) ? 'voter' : 'none')) goals.delete(id)
    else goals.set(id, { key, goal })
    hasChanged ||= wasLearner !== (goals.has(id) && !members.has(id))
  }

  for (const decided of tallyVotes(members).filter(({ voters }) => voters.length >= needed)) {
    const id = keyring.idOf(decided.key)
    changeAll(({ votes, steps }) => ({
      votes: without(votes, decided.key),
      steps: steps.filter((one) => one !== id),
    }))
    if (format === 1) step(id, decided)
    else setGoal(id, decided)
  }
  const next = pendingSteps({ ...before, members, goals }).find(
    ([id]) => [...members.values()].filter(({ steps }) => steps.includes(id)).length >= needed,
  )
  if (next !== undefined) step(...next)
  return { changes: before.changes + Number(hasChanged), members, goals }
}
