/**
 * Applies notes: statements that change only `AllianceState.notes`. Agents of a lower revision ignore them. Notes therefore have
 * their own replay counter, so that all revisions accept and reject exactly the same other statements.
 * @module
 */
import { fromHex, toHex, unreachable } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { isConfusable } from '../display-names.ts'
import { agreedGroups } from './agreed-group.ts'
import { applyExtensionsProposed, applyExtensionsSigned } from './apply-extensions.ts'
import type { Change, Stated } from './apply-members.ts'
import type {
  AccountsNoted,
  Content,
  GroupAssigned,
  GuardsVersion,
  HandedOver,
  NodeAdded,
  NodeRemoved,
  Note,
  Upgraded,
  Withdrawn,
} from './content.ts'
import {
  everyMember,
  additionalNodes,
  nameOf,
  notesOf,
  othersThan,
  SINCE,
  standbyOf,
} from './notes.ts'
import { ALLIANCE_GROUP, type AllianceState, type Notes, withEntry } from './state.ts'
import { nodeDigest } from './statement.ts'

const ADDITIONAL_NODES_MAX = 3

const KINDS: Readonly<Record<Note['kind'], true>> = {
  revision: true,
  name: true,
  withdraw: true,
  accounts: true,
  addNode: true,
  removeNode: true,
  handOver: true,
  keyCopy: true,
  viewingKey: true,
  assign: true,
  extensions: true,
  extensionsSigned: true,
}

export function isNote(content: Content): content is Note {
  return Object.hasOwn(KINDS, content.kind)
}

export function applyNote(
  state: AllianceState,
  note: Note,
  stated: Stated,
  suite: CryptoSuite,
): Change {
  const { alliance, at, by } = stated
  const notes = notesOf(state)
  if (alliance !== state.id) return 'it is for another alliance'
  if (note.kind === 'extensions') return applyExtensionsProposed(state, note, stated, suite)
  if (note.kind === 'extensionsSigned') return applyExtensionsSigned(state, note, stated, suite)
  if (!state.members.has(by)) return 'only members can state this'
  if (at <= (notes.lastAt.get(by) ?? -1)) return 'it is a repetition of an old statement'
  const changed = change(state, note, stated, suite)
  if (typeof changed === 'string') return changed
  return { ...state, notes: { ...notes, ...changed, lastAt: withEntry(notes.lastAt, by, at) } }
}

type Changed = Partial<Notes> | string

type CountedNote = Exclude<Note, { kind: 'extensions' | 'extensionsSigned' }>

function change(
  state: AllianceState,
  note: CountedNote,
  stated: Stated,
  suite: CryptoSuite,
): Changed {
  const { by } = stated
  const { displayNames, keyCopies = new Map() } = notesOf(state)
  switch (note.kind) {
    case 'revision':
      return report(state, note, by)
    case 'name':
      return (
        posing(state, by, note.displayName) ?? {
          displayNames: withEntry(displayNames, by, note.displayName),
        }
      )
    case 'withdraw':
      return withdraw(state, note, by)
    case 'accounts':
      return noteAccounts(state, note, stated)
    case 'addNode':
      return addNode(state, note, by, suite)
    case 'removeNode':
      return removeNode(state, note, by)
    case 'handOver':
      return handOver(state, note, by)
    case 'keyCopy':
      return { keyCopies: withEntry(keyCopies, by, { nodeId: note.nodeId, copy: note.copy }) }
    case 'viewingKey':
      return { viewingKeys: new Map(notesOf(state).viewingKeys).set(by, note.viewingKey) }
    case 'assign':
      return assign(state, note, by)
    default:
      return unreachable(note)
  }
}

function report(state: AllianceState, note: Upgraded, by: string): Changed {
  const { revision, guards, trustee = '' } = note
  const {
    revisions,
    trustees,
    guards: versions = new Map<string, GuardsVersion>(),
  } = notesOf(state)
  // Reject a downgrade below this revision, with which a member could veto another member's new root key.
  if (revision < SINCE.recovery && (revisions.get(by) ?? 0) >= SINCE.recovery)
    return 'this organisation has reported a newer release'
  // Ignore an outdated policy version or an unknown trustee key instead of rejecting the note, because stored logs can have
  // it as accepted.
  const isNewer = guards !== undefined && guards.number > (versions.get(by)?.number ?? 0)
  const isKnown = state.members.has(trustee) || state.former.has(trustee)
  return {
    revisions: withEntry(revisions, by, revision),
    ...(isNewer && { guards: withEntry(versions, by, guards) }),
    ...(isKnown && {
      trustees: new Map(trustees).set(by, new Set(trustees?.get(by)).add(trustee)),
    }),
  }
}

function withdraw(state: AllianceState, note: Withdrawn, by: string): Changed {
  const { withdrawn } = notesOf(state)
  const invitation = state.invitations.get(note.invitation)
  if (invitation?.by !== by) return 'only the member that has sent an invitation withdraws it'
  if (invitation.usedBy !== undefined) return 'the invitation was already used; decline the request'
  if (withdrawn.has(note.invitation)) return 'the invitation is withdrawn already'
  return { withdrawn: new Set(withdrawn).add(note.invitation) }
}

function removeNode(state: AllianceState, note: NodeRemoved, by: string): Changed {
  const { nodes } = notesOf(state)
  const node = nodes.get(note.nodeId)
  if (node?.member !== by || node.isRemoved) return 'this organisation has no such further node'
  return { nodes: withEntry(nodes, note.nodeId, { ...node, isRemoved: true }) }
}

function handOver(state: AllianceState, { isToStandby }: HandedOver, by: string): Changed {
  const standby = standbyOf(state, by)
  if (standby === undefined)
    return 'this organisation has no standby; "bcos-ts add-node --standby" adds one'
  return {
    nodes: withEntry(notesOf(state).nodes, standby.nodeId, {
      ...standby,
      isPreferred: isToStandby,
    }),
  }
}

function assign(state: AllianceState, { group, node, isOnly }: GroupAssigned, by: string): Changed {
  if (group === ALLIANCE_GROUP) return 'every node needs group 1, which has the list of members'
  const agreed = agreedGroups(state).find(({ number }) => number === group)
  if (!agreed?.members.some(({ member }) => member === by))
    return `this organisation takes no part in group ${group}`
  if (agreed.protection !== 'closed')
    return `${agreed.name} is not closed; its sealers run "bcos-ts group close ${agreed.name}" first`
  const isOwn = additionalNodes(state).some(
    ({ member, nodeId }) => member === by && nodeId === node,
  )
  if (!isOwn && node !== 'first') return 'this organisation has no such further node'
  return {
    assignments: new Map(notesOf(state).assignments).set(`${by} ${group}`, { node, isOnly }),
  }
}

/** Returns a rejection if a display name or label could be mistaken for another member's name. */
function posing(state: AllianceState, by: string, text: string): string | undefined {
  if (text === '') return undefined
  const { displayNames } = notesOf(state)
  const other = othersThan(state, by).find(({ id, name }) =>
    [name, displayNames.get(id) || name].some((one) => isConfusable(one, text)),
  )
  return other && `"${text}" can be mistaken for the name of ${other.name}`
}

/**
 * Applies a member's claim or label for accounts. A claim is permanent. It is accepted only while the group is not
 * closed, so it always precedes the registrations on that chain.
 */
function noteAccounts(
  state: AllianceState,
  { accounts, groups, label }: AccountsNoted,
  { by, timeMs }: Stated,
): Changed {
  const problem = groupProblem(state, groups, by) ?? posing(state, by, label ?? '')
  if (problem !== undefined) return problem
  const claims = new Map(notesOf(state).claims)
  for (const account of groups.length === 0 ? [] : accounts) {
    const claim = claims.get(account)
    const owner =
      state.members.has(account) || state.former.has(account) ? account : (claim?.member ?? by)
    if (othersThan(state, by).some(({ id }) => id === owner)) {
      return `the account 0x${account} belongs to ${nameOf(state, owner)}; use another one`
    }
    claims.set(account, {
      member: owner,
      groups: [...new Set([...(claim?.groups ?? []), ...groups])],
    })
  }
  const keys = accounts.map((account) => `${by} ${account}`)
  return { claims, ...(label !== undefined && withLabel(notesOf(state), keys, label, timeMs)) }
}

function withLabel(
  notes: Notes,
  keys: readonly string[],
  label: string,
  timeMs: number,
): Partial<Notes> {
  const [labels, removedLabels] = [new Map(notes.labels), new Map(notes.removedLabels)]
  for (const key of keys) {
    const before = labels.get(key)
    // Record the removal even if this root key set no label itself, because it then removes the label of a previous
    // root key.
    if (label === '' && before !== '') removedLabels.set(key, { label: before ?? '', timeMs })
    labels.set(key, label)
  }
  return { labels, ...(removedLabels.size > 0 && { removedLabels }) }
}

function groupProblem(
  state: AllianceState,
  groups: readonly number[],
  by: string,
): string | undefined {
  const running = agreedGroups(state)
  for (const number of groups) {
    const group = running.find((one) => one.number === number)
    if (!group?.members.some(({ member }) => member === by))
      return `this organisation takes no part in group ${number}`
    if (group.protection === 'closed')
      return `${group.name} is closed, so its chain says who has an account`
  }
  return undefined
}

function addNode(
  state: AllianceState,
  { nodeId, host, port, proof, isStandby }: NodeAdded,
  by: string,
  suite: CryptoSuite,
): Changed {
  const { nodes, revisions } = notesOf(state)
  // Agents of a lower revision would reject the node and vote to remove it, so all members must have upgraded. For a standby,
  // `readingOf` has checked that already.
  const behind = [...state.members.values()].filter(
    ({ id }) => (revisions.get(id) ?? 0) < SINCE.furtherNodes,
  )
  if (behind.length > 0 && isStandby !== true) {
    return `the agents of these members must run a newer release first: ${behind.map(({ name }) => name).join(', ')}`
  }
  const key = suite.recover(fromHex(proof), nodeDigest(by, suite))
  if (key === undefined || toHex(key) !== nodeId) return 'the node has not signed this'
  const isKnown =
    nodes.has(nodeId) ||
    state.revoked.has(nodeId) ||
    everyMember(state).some(({ place }) => place.nodeId === nodeId)
  if (isKnown) return 'the alliance has or had this node already'
  if (additionalNodes(state).filter(({ member }) => member === by).length >= ADDITIONAL_NODES_MAX) {
    return `a member has at most ${ADDITIONAL_NODES_MAX} further nodes`
  }
  if (isStandby === true && standbyOf(state, by) !== undefined)
    return 'a member has one standby; remove the present one first'
  const node = { nodeId, host, port, member: by, isRemoved: false, ...(isStandby && { isStandby }) }
  return { nodes: withEntry(nodes, nodeId, node) }
}
