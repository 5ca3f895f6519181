import {
  type AllianceView,
  type ChainView,
  type GroupView,
  type MemberView,
  type ParticipantView,
  type RequestView,
  type RunningView,
  type MemberStanding,
  stopText,
} from '@bcos-ts/alliance/internal'
import { extensionsOf, optionalExtensions } from '@bcos-ts/protocol/internal/groups'
import { tableOf, type Terminal } from '@bcos-ts/shell/internal'
import { warnOfFewSealers } from './warnings.ts'

/** Prints the members and the pending decisions. */
export function printMembers(terminal: Terminal, view: AllianceView): void {
  terminal.print(`${view.title}, version ${view.version} of the list of members`)
  const rows = view.members.flatMap((member) => {
    const { name, displayName = name, isSelf, furtherNodes = [] } = member
    const title = `${name}${isSelf ? ' (you)' : ''}${displayName === name ? '' : `, ${displayName}`}`
    return [
      [
        title,
        member.isObserver === true ? kindText(member) : 'votes',
        ...nodeCells(member),
        openVotes(member),
      ],
      ...furtherNodes.map((node) =>
        [name, node.isStandby === true ? 'standby' : 'further node'].concat(nodeCells(node), ''),
      ),
    ]
  })
  terminal.print(tableOf(terminal, ['member', 'role', 'node', 'P2P', 'node id', ''], rows))
  printTrouble(terminal, view)
  printRequests(terminal, view)
  for (const { name, by, untilMs } of view.invitations) {
    const until = new Date(untilMs).toISOString().slice(0, 16).replace('T', ' ')
    terminal.print(`Invited by ${by} until ${until} UTC: ${name}`)
  }
  const { phase, problem } = view
  if (phase !== 'member') terminal.say(`This organisation is not a member at present: ${phase}`)
  if (problem !== undefined) terminal.say(`Problem: ${problem}`)
}

/** The kind of a member without a vote, in words. */
function kindText({ memberKind, isWitness = false }: MemberStanding): string {
  return `${memberKind ?? 'observer'}${isWitness && memberKind !== 'witness' ? ' and witness' : ''}`
}

function nodeCells(
  node: Pick<MemberView, 'isOnline' | 'isIndirect' | 'endpoint' | 'nodeId'>,
): readonly string[] {
  const { isOnline, isIndirect, endpoint, nodeId } = node
  const away = isIndirect === true ? 'online through others' : 'offline'
  return [
    isOnline === undefined ? 'unknown' : isOnline ? 'online' : away,
    endpoint,
    `${nodeId.slice(0, 8)}…`,
  ]
}

function openVotes(member: MemberView): string {
  const { removalVotes, revocationVotes, removalVotesNeeded, isRevoked } = member
  const { witnessVotes = [], isWitness = false } = member
  const votes = (names: readonly string[]): string =>
    `${names.join(', ')} (${names.length} of ${removalVotesNeeded} votes)`
  return [
    removalVotes.length === 0 ? '' : `to be removed: ${votes(removalVotes)}`,
    revocationVotes.length === 0 ? '' : `certificate to be revoked: ${votes(revocationVotes)}`,
    isRevoked ? 'certificate revoked' : '',
    witnessVotes.length === 0
      ? ''
      : `to ${isWitness ? 'stop sealing' : 'seal'} group 1: ${votes(witnessVotes)}`,
  ]
    .filter(Boolean)
    .join('; ')
}

export function printRequests(terminal: Terminal, { requests }: AllianceView): void {
  for (const request of requests) terminal.print(requestText(request))
}

export function requestText(request: RequestView): string {
  const { name, invitedBy, endpoint, votesFor, votesAgainst, votesNeeded } = request
  const role = request.isObserver === true ? ` as ${kindText(request)}` : ''
  const wish = request.isNewKey === true ? 'to replace its root key' : `to join${role}`
  const declined = votesAgainst.length === 0 ? '' : `; declined by ${votesAgainst.join(', ')}`
  const withdrawn = request.isWithdrawn === true ? ', who has withdrawn the invitation' : ''
  return `${name} asks ${wish} from ${endpoint}, invited by ${invitedBy}${withdrawn}. ${votesFor.length} of ${votesNeeded} approvals${declined}${consentText(request)}`
}

/** The end of a sentence about a request, which says that it still lacks a consent; empty otherwise. */
export function consentText(request: RequestView | undefined): string {
  return request?.lacksConsent === true
    ? '; it also needs the consent of its recovery file or its trustee'
    : ''
}

/** Prints all groups with the roles on their chains, and what is wrong with them. */
export function printGroups(terminal: Terminal, view: AllianceView): void {
  const { ledger = {}, groups } = view
  const rows = groups
    .filter(({ status }) => status !== 'ended')
    .map((group) => [
      titleOf(group),
      group.number === undefined ? '' : String(group.number),
      group.status === 'running' ? statusText(group, isOwn(group, view)) : group.status,
      protectionText(group),
      group.chain === undefined ? listText(group.members) : nodesText(group.chain),
      [...openChanges(group), closingText(group)].filter(Boolean).join('; '),
    ])
  const nodes = ledger.chain === undefined ? '' : nodesText(ledger.chain)
  const first = [
    '(the alliance)',
    '1',
    statusText(ledger, true),
    protectionText(ledger),
    nodes,
    closingText(ledger),
  ]
  const head = ['group', 'number', 'status', 'access', 'members', 'open']
  terminal.print(tableOf(terminal, head, [first, ...rows]))
  printTrouble(terminal, view)
  warnOfFewSealers(terminal, [
    { name: 'group 1', ...ledger },
    ...groups.filter((one) => isOwn(one, view)),
  ])
  if ([ledger, ...groups].some(({ protection }) => protection === 'open')) {
    terminal.say(
      'In an open group, every account can write and change roles. See: bcos-ts group close --help',
    )
  }
}

/** The optional extensions with which a group starts, in words. */
export function extensionTitles(group: GroupView): readonly string[] {
  const extensions = extensionsOf(group)
  return optionalExtensions()
    .filter((name) => extensions.has(name))
    .map((name) => name.replaceAll('_', ' '))
}

function titleOf(group: GroupView): string {
  const { name, ethereumChainId } = group
  const ethereum = ethereumChainId === undefined ? [] : [`ethereum ${ethereumChainId}`]
  const extensions = [...ethereum, ...extensionTitles(group)]
  return extensions.length === 0 ? name : `${name} (${extensions.join(', ')})`
}

function isOwn({ members }: GroupView, { self }: AllianceView): boolean {
  return members.some(({ name }) => name === self)
}

/** The state of a group, in words. A node knows it only for the groups that it runs. */
function statusText({ chain }: RunningView, takesPart: boolean): string {
  if (chain !== undefined) return chain.stop === undefined ? 'running' : 'stopped'
  return takesPart ? 'not on this node yet' : 'of other members'
}

function protectionText({ chain, protection }: RunningView): string {
  const real = chain?.protection ?? protection
  return real === protection ? (real ?? '') : `${real} (agreed: ${protection})`
}

function nodesText({ nodes }: ChainView): string {
  return nodes
    .map((node) => {
      const { name, role, agreedRole, isOnline, isUnreachable, isFurther, isStandby, isWitness } =
        node
      const notes = [
        isFurther === true ? (isStandby === true ? 'standby' : 'further node') : '',
        role === 'sealer' && agreedRole === role
          ? isWitness
            ? 'witness'
            : ''
          : roleText({ ...node, isWitness: false }),
        agreedRole === role
          ? ''
          : `agreed: ${roleText({ role: agreedRole, isWitness: isWitness ?? false })}`,
        isOnline ? '' : isUnreachable === true ? 'no connection' : 'offline',
      ].filter(Boolean)
      return notes.length === 0 ? name : `${name} (${notes.join('; ')})`
    })
    .join(', ')
}

export function roleText({ role, isWriter, isWitness }: Omit<ParticipantView, 'name'>): string {
  if (isWriter === true) return 'writer'
  if (isWitness === true) return 'witness'
  return role === 'none' ? 'no member' : role
}

function openChanges({ waiting, changes, expected = [] }: GroupView): readonly string[] {
  return [
    expected.length === 0 ? '' : `${expected.map(({ name }) => name).join(', ')} to join`,
    waiting.length === 0 ? '' : `${listText(waiting)} to accept`,
    ...changes.map(
      (one) => `${one.name} as ${roleText(one)}: ${one.votes.length} of ${one.votesNeeded} votes`,
    ),
  ]
}

function closingText({ closingVotes = [], chain, protection }: RunningView): string {
  const isDone = protection !== 'open' && (chain?.protection ?? protection) === protection
  return isDone || closingVotes.length === 0 ? '' : `to be closed: ${closingVotes.join(', ')}`
}

function listText(members: readonly ParticipantView[]): string {
  return members
    .map((one) => (one.role === 'observer' ? `${one.name} (${roleText(one)})` : one.name))
    .join(', ')
}

/** Prints the groups that have stopped, or that refuse an agreed change. */
export function printTrouble(terminal: Terminal, { ledger, groups }: AllianceView): void {
  for (const { name, chain } of [{ name: 'Group 1', ...ledger }, ...groups]) {
    const stop = chain && stopText(chain)
    if (stop !== undefined) terminal.print(`${name} has stopped: ${stop}.`)
    else if (chain?.refusal !== undefined) {
      terminal.print(`${name} differs from what was agreed: ${chain.refusal}`)
    }
  }
}

/** Returns a function that shows the verification phrase of this organisation's request once, and each change of the request's state. */
export function requestReporter(terminal: Terminal): (view: AllianceView) => void {
  let [shownPhrase, shownStatus] = ['', '']
  return ({ phase, phrase = shownPhrase, digits, problem }) => {
    if (phrase !== shownPhrase) {
      terminal.clearStatus()
      terminal.print(`Your words: ${phrase}`)
      terminal.print(`Or as digits: ${digits}`)
      terminal.say(
        'Read one of them to the members on the telephone. They type it to approve. You can stop this command; the agent continues.',
      )
      shownPhrase = phrase
    }
    const state = phase === 'asking' ? 'waiting for approval' : 'approved; fetching the ledger'
    const status = problem ?? state
    if (phase !== 'declined' && status !== shownStatus) terminal.status(status)
    shownStatus = status
  }
}
