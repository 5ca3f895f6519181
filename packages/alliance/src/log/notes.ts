/**
 * Reads the notes of a state.
 * @module
 */
import { extensionNames, EXTENSIONS } from '@bcos-ts/protocol/internal/groups'
import { isConfusable } from '../display-names.ts'
import { sameName } from '../names.ts'
import type { AllianceState, FurtherNode, Member, Notes, OpenInvitation } from './state.ts'

/** The revision from which agents know a feature. The table of extensions has the revision of each extension. */
export const SINCE = {
  furtherNodes: 1,
  recovery: 3,
  privateExtensions: 4,
  memberKinds: 7,
  consent: 8,
  dismissal: 9,
} as const
/** That of this release. */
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

/** Former members, then present ones. */
export function everyMember({ members, former }: AllianceState): readonly Member[] {
  return [...former.values(), ...members.values()]
}

/** The name of a member, a former member or a candidate. */
export function nameOf(state: AllianceState, id: string): string {
  const candidate = [...state.requests.values()].find((one) => one.candidate.id === id)?.candidate
  return (state.members.get(id) ?? state.former.get(id) ?? candidate)?.name ?? id.slice(0, 8)
}

/** The other members, also former ones. An organisation that has joined again under its name is not another one. */
export function othersThan(state: AllianceState, id: string): readonly Member[] {
  const own = nameOf(state, id)
  return everyMember(state).filter(({ name }) => !sameName(name, own))
}

/** A display name gives way to the name of a member that joins later, because the members have voted on that. */
export function displayNameOf(state: AllianceState, id: string): string {
  const chosen = notesOf(state).displayNames.get(id) ?? ''
  const isUsable =
    chosen !== '' && !othersThan(state, id).some(({ name }) => isConfusable(name, chosen))
  return isUsable ? chosen : nameOf(state, id)
}

/** The further nodes that take part at present. */
export function furtherNodes(state: AllianceState): readonly FurtherNode[] {
  const first = new Set(Array.from(state.members.values(), ({ place }) => place.nodeId))
  return [...notesOf(state).nodes.values()].filter(
    ({ nodeId, member, isRemoved }) =>
      !isRemoved && state.members.has(member) && !first.has(nodeId) && !state.revoked.has(nodeId),
  )
}

export function standbyOf(state: AllianceState, id: string): FurtherNode | undefined {
  return furtherNodes(state).find(({ member, isStandby }) => member === id && isStandby)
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

/** Whether a candidate has used a withdrawn invitation, which the agent of an earlier release lets pass. */
export function isUninvited(state: AllianceState, { place }: Member): boolean {
  return [...notesOf(state).withdrawn].some(
    (id) => state.invitations.get(id)?.usedBy === place.nodeId,
  )
}
