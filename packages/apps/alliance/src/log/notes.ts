/**
 * Queries on the alliance state, mostly on its notes: revisions, display names, additional nodes and withdrawn
 * invitations.
 * @module
 */
import { extensionNames, EXTENSIONS } from '@bcos-ts/protocol/internal/groups'
import { isConfusable } from '../display-names.ts'
import { sameName } from '../names.ts'
import type { AllianceState, AdditionalNode, Member, Notes, OpenInvitation } from './state.ts'

/**
 * The first revision of the log's rules that has each feature. Extensions have their revisions in `EXTENSIONS` instead.
 */
export const SINCE = {
  furtherNodes: 1,
  recovery: 3,
  privateExtensions: 4,
  memberKinds: 7,
  consent: 8,
  dismissal: 9,
  timedProposals: 12,
} as const
/** The revision of the log's rules that this release implements. */
export const REVISION: number = /* @__PURE__ */ latestRevision()

function latestRevision(): number {
  const ofExtensions = extensionNames().map((name) => EXTENSIONS[name].allianceRevision)
  return Math.max(...Object.values(SINCE), ...ofExtensions)
}

const NO_NOTES: Notes = {
  lastAt: new Map(),
  revisions: new Map(),
  displayNames: new Map(),
  withdrawn: new Set(),
  claims: new Map(),
  labels: new Map(),
  nodes: new Map(),
}

export function notesOf({ notes = NO_NOTES }: AllianceState): Notes {
  return notes
}

/** All members that the alliance has ever had: past ones first, then current ones. */
export function everyMember({ members, former }: AllianceState): readonly Member[] {
  return [...former.values(), ...members.values()]
}

/** The name of a member, a former member or a candidate. */
export function nameOf(state: AllianceState, id: string): string {
  const candidate = [...state.requests.values()].find((one) => one.candidate.id === id)?.candidate
  return (state.members.get(id) ?? state.former.get(id) ?? candidate)?.name ?? id.slice(0, 8)
}

/**
 * All current and past members except `id`. Other root keys with the same name are the same organisation, and are left
 * out too.
 */
export function othersThan(state: AllianceState, id: string): readonly Member[] {
  const own = nameOf(state, id)
  return everyMember(state).filter(({ name }) => !sameName(name, own))
}

/**
 * The name to show for a member. Its display name is ignored if it resembles the name of a member that joined later,
 * because the members voted on that name.
 */
export function displayNameOf(state: AllianceState, id: string): string {
  const chosen = notesOf(state).displayNames.get(id) ?? ''
  const isUsable =
    chosen !== '' && !othersThan(state, id).some(({ name }) => isConfusable(name, chosen))
  return isUsable ? chosen : nameOf(state, id)
}

/** The additional nodes of current members, without removed and revoked ones. */
export function additionalNodes(state: AllianceState): readonly AdditionalNode[] {
  const first = new Set(Array.from(state.members.values(), ({ place }) => place.nodeId))
  return [...notesOf(state).nodes.values()].filter(
    ({ nodeId, member, isRemoved }) =>
      !isRemoved && state.members.has(member) && !first.has(nodeId) && !state.revoked.has(nodeId),
  )
}

export function standbyOf(state: AllianceState, id: string): AdditionalNode | undefined {
  return additionalNodes(state).find(({ member, isStandby }) => member === id && isStandby)
}

/** The latest public viewing key that a member has named. */
export function viewingKeyOf(state: AllianceState, id: string): string | undefined {
  return notesOf(state).viewingKeys?.get(id) ?? state.members.get(id)?.viewingKey
}

/** The invitations that a candidate can still use, with their ids. */
export function openInvitations(
  state: AllianceState,
  nowMs: number,
): readonly (readonly [string, OpenInvitation])[] {
  const { withdrawn } = notesOf(state)
  const members = [...state.members.values()]
  return [...state.invitations].filter(
    ([id, { usedBy, untilMs, by, name, replaces }]) =>
      usedBy === undefined &&
      untilMs > nowMs &&
      !withdrawn.has(id) &&
      state.members.has(by) &&
      !members.some((member) => member.id !== replaces && sameName(member.name, name)),
  )
}

/**
 * Whether a candidate joined with a withdrawn invitation. The log accepts that, because lower revisions ignore
 * withdrawals.
 */
export function isUninvited(state: AllianceState, { place }: Member): boolean {
  return [...notesOf(state).withdrawn].some(
    (id) => state.invitations.get(id)?.usedBy === place.nodeId,
  )
}
