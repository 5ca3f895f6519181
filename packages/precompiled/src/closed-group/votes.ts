/**
 * Votes of the sealers of a closed group (protocol/closed-groups §4). A member has one vote on each subject.
 * @module
 */
import { type ByteText, textToBytes, toHex } from '@bcos-ts/common'
import { type Address, type ClosedGroup, ResultCode, rightsKey } from '@bcos-ts/protocol/internal'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { hasOwnership } from '../ownership.ts'
import { hasSafeRules2 } from '../safe-rules.ts'
import { adoptionOf, endOfNewVote, isInTime, VOTE_LIFETIME_BLOCKS } from '../vote-time.ts'
import {
  joinList,
  readGroup,
  readValue,
  rightsIn,
  sealersOf,
  splitList,
  writeValue,
} from './stored.ts'

/** With `safe_rules_2`, a stored vote has this word and its last time in place of its block. */
const UNTIL = 'until'
/** The result of the vote that completes a decision. */
export const DECIDED = 1

type Frame = NativeFrame<unknown>

export interface Ballot {
  /** What is decided, such as one setting. A decision ends all votes on this subject. */
  readonly subject: ByteText
  readonly proposal: ByteText
  /** The members for which the transaction votes. */
  readonly voters: readonly Address[]
  /** The member whose role is decided. It has no veto. */
  readonly concerned?: Address
}

/**
 * Fails a call that the signer has not made directly. The permissions of 2.x go by the signer, so any contract that a member calls could
 * act in its name.
 */
export function requireDirectCall({ origin, sender, isDelegated }: Frame): void {
  if (sender === origin && isDelegated !== true) return
  refuse('In a closed group, contracts cannot call this function. Send the transaction directly.')
}

/** The group, if the transaction comes from the own account of one of its sealers. */
export function groupOfSealer(call: Frame): ClosedGroup {
  requireDirectCall(call)
  const group = readGroup(call.tables)
  if (sealersOf(group).includes(call.origin)) return group
  return refuse('Only the own account of a member that seals may call this function.')
}

/** Counts a vote in a closed group. Returns `undefined` when the proposal is accepted, otherwise the result code of the call. */
export function vote(call: Frame, group: ClosedGroup, ballot: Ballot): number | undefined {
  const key = keyOf(call, ballot.subject)
  const proposal = hashOf(call, ballot.proposal)
  const votes = openVotes(call, group, key)
  const isRepeated = ballot.voters.every((voter) => votes.get(voter)?.proposal === proposal)
  const term = hasSafeRules2(call.tables) ? UNTIL + endOfNewVote(call) : String(call.blockNumber)
  for (const voter of ballot.voters) {
    const account = voter !== call.origin && hasOwnership(call.tables) ? call.origin : undefined
    votes.set(voter, { proposal, term, account })
  }
  const count = [...votes.values()].filter((one) => one.proposal === proposal).length
  if (count >= votesNeeded(group, ballot.concerned)) {
    writeValue(call.tables, key, '')
    return undefined
  }
  if (isRepeated) return ResultCode.voteRepeated
  writeVotes(call, key, votes)
  return ResultCode.voteCounted
}

/** Withdraws the signer's vote on a subject, and returns whether there was one. */
export function withdrawVote(call: Frame, group: ClosedGroup, subject: ByteText): boolean {
  const key = keyOf(call, subject)
  const votes = openVotes(call, group, key)
  if (!votes.delete(call.origin)) return false
  writeVotes(call, key, votes)
  return true
}

/** The number of votes that a decision needs. `concerned` is the member whose role is decided. */
export function votesNeeded(group: ClosedGroup, concerned: Address | undefined): number {
  const { approvals } = group
  const sealers = sealersOf(group)
  const majority = Math.floor(sealers.length / 2) + 1
  if (approvals === 'majority') return majority
  const others = sealers.filter((member) => member !== concerned).length
  return Math.max(majority, approvals === 'all' ? others : Math.min(approvals, others))
}

interface Vote {
  readonly proposal: string
  /** What says how long the vote counts: its block, or `UNTIL` and a time. */
  readonly term: string
  /** With the extension `ownership`: the registered account that has voted for the member. */
  readonly account: Address | undefined
}

type Votes = Map<Address, Vote>

/**
 * The stored votes on a subject that still count: without expired votes, those of members that no longer seal, and those of accounts that
 * may no longer vote.
 */
function openVotes(call: Frame, group: ClosedGroup, key: string): Votes {
  const { tables } = call
  const sealers = sealersOf(group)
  const votes: Votes = new Map()
  for (const [member = '', proposal = '', term = '', account] of splitList(
    readValue(tables, key),
  )) {
    const isOpen = sealers.includes(member) && !hasExpired(call, term)
    const right = account && rightsIn(readValue(tables, rightsKey(account))).get(member)
    if (isOpen && (account === undefined || right === 'vote'))
      votes.set(member, { proposal, term, account })
  }
  return votes
}

function hasExpired(call: Frame, term: string): boolean {
  if (term.startsWith(UNTIL)) return !isInTime(call, Number(term.slice(UNTIL.length)))
  const { block = call.blockNumber, endMs = Infinity } = adoptionOf(call.tables) ?? {}
  return block - Number(term) >= VOTE_LIFETIME_BLOCKS || !isInTime(call, endMs)
}

function writeVotes({ tables }: Frame, key: string, votes: Votes): void {
  const items = Array.from(votes, ([member, { proposal, term, account }]) =>
    account === undefined ? [member, proposal, term] : [member, proposal, term, account],
  )
  writeValue(tables, key, joinList(items))
}

function keyOf(call: Frame, subject: ByteText): string {
  return `vote_${hashOf(call, subject)}`
}

function hashOf({ suite }: Frame, text: ByteText): string {
  return toHex(suite.hash(textToBytes(text)))
}
