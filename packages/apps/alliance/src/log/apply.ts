import { isBcosError, unreachable } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { applyClosing } from './apply-closing.ts'
import { applyAboutConsent } from './apply-consent.ts'
import { applyGroupProposed, applyGroupsAnswered, applyRoleVoted } from './apply-groups.ts'
import {
  applyAsked,
  applyFounded,
  applyInvited,
  applyLeft,
  applyMoved,
  applyRemoval,
  applyVoted,
  type Change,
  type Stated,
} from './apply-members.ts'
import { applyNote, isNote } from './apply-notes.ts'
import { applyRevocation } from './apply-revocation.ts'
import { applyWitnessVoted } from './apply-witness.ts'
import type { AboutConsent, Content, Note } from './content.ts'
import { isAboutConsent, obstacleToKind, readingOf } from './revision.ts'
import { type AllianceState, type Member, NO_ALLIANCE, withEntry } from './state.ts'
import { type LogEntry, readStatement, type Statement } from './statement.ts'

/** The result of applying one entry of the log. */
export interface Outcome {
  readonly state: AllianceState
  /** Why the entry was rejected. The state is then unchanged. */
  readonly refusal?: string
  /** The statement, if it was accepted. */
  readonly statement?: Statement
}

/**
 * Applies one entry of the log. This is a pure function, so every member computes the same result. An invalid statement
 * changes nothing.
 */
export function applyEntry(state: AllianceState, entry: LogEntry, suite: CryptoSuite): Outcome {
  let stated: Stated
  try {
    stated = { ...readStatement(entry.bytes, suite), timeMs: entry.timeMs }
  } catch (error) {
    if (!isBcosError(error)) throw error
    return { state, refusal: error.message }
  }
  const obstacle = obstacleToKind(state, stated.content)
  if (obstacle !== undefined) return { state, refusal: obstacle }
  const [before, content] = readingOf(state, stated.content, stated.by)
  stated = { ...stated, content }
  const next = isNote(content)
    ? applyNote(before, content, stated, suite)
    : (refusalOf(before, stated) ?? change(before, content, stated, suite))
  if (typeof next === 'string') return { state, refusal: next }
  if (isNote(content)) return { state: next, statement: stated }
  const lastAt = withEntry(next.lastAt, stated.by, stated.at)
  return { state: { ...next, lastAt, version: state.version + 1 }, statement: stated }
}

/** Applies entries in order, and returns the resulting state. Rejected entries change nothing. */
export function applyAll(
  entries: readonly LogEntry[],
  suite: CryptoSuite,
  start: AllianceState = NO_ALLIANCE,
): AllianceState {
  return entries.reduce((state, entry) => applyEntry(state, entry, suite).state, start)
}

/**
 * The checks that all statements except notes must pass: right alliance, no replay, and an author that may make it.
 * Returns the reason for a rejection.
 */
function refusalOf(
  state: AllianceState,
  { alliance, at, by, content }: Stated,
): string | undefined {
  if (content.kind !== 'found' && state.id === '') return 'the alliance does not exist yet'
  if (alliance !== (content.kind === 'found' ? '' : state.id)) return 'it is for another alliance'
  if (at <= (state.lastAt.get(by) ?? -1)) return 'it is a repetition of an old statement'
  const isOpenToAll = ['found', 'ask', 'consent'].includes(content.kind)
  if (isOpenToAll) return undefined
  const member = state.members.get(by)
  if (member === undefined) return 'only members can state this'
  const isRefused = member.isObserver === true && !concernsOnlySelf(member, content)
  return isRefused ? 'an observer of the alliance does not invite, propose or vote' : undefined
}

function concernsOnlySelf({ id, place }: Member, content: Content): boolean {
  if (content.kind === 'revoke') return content.nodeId === place.nodeId
  if (content.kind === 'role' || content.kind === 'witness') return content.member === id
  return ['move', 'leave', 'answer', 'mandate', 'nodes', 'dismiss'].includes(content.kind)
}

function change(
  state: AllianceState,
  content: Exclude<Content, Note>,
  stated: Stated,
  suite: CryptoSuite,
): Change {
  return isAboutConsent(content)
    ? applyAboutConsent(state, content, stated, suite)
    : changeSeats(state, content, stated, suite)
}

function changeSeats(
  state: AllianceState,
  content: Exclude<Content, Note | AboutConsent>,
  stated: Stated,
  suite: CryptoSuite,
): Change {
  switch (content.kind) {
    case 'found':
      return applyFounded(state, content, stated)
    case 'invite':
      return applyInvited(state, content, stated)
    case 'ask':
      return applyAsked(state, content, stated, suite)
    case 'vote':
      return applyVoted(state, content, stated)
    case 'move':
      return applyMoved(state, content, stated)
    case 'remove':
      return applyRemoval(state, content, stated)
    case 'revoke':
      return applyRevocation(state, content, stated)
    case 'leave':
      return applyLeft(state, stated.by)
    case 'group':
      return applyGroupProposed(state, content, stated)
    case 'answer':
      return applyGroupsAnswered(state, content, stated)
    case 'role':
      return applyRoleVoted(state, content, stated)
    case 'witness':
      return applyWitnessVoted(state, content, stated)
    case 'close':
      return applyClosing(state, content, stated)
    default:
      return unreachable(content)
  }
}
