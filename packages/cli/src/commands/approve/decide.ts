/**
 * Lists the inbox, decides one item, and says what has become of it.
 * @module
 */
import {
  type AllianceControl,
  type AllianceView,
  type Inbox,
  type InboxAnswer,
  type InboxItem,
  type InboxOutcome,
  RefusedError,
} from '@bcos-ts/alliance/internal'
import { isBcosError } from '@bcos-ts/common'
import { FOLDER_DEFAULT } from '@bcos-ts/provision/internal/organisation'
import { UsageError, visible } from '@bcos-ts/shell/internal'
import { consentText } from '../alliance/print-view.ts'
import type { CommandContext } from '../context.ts'
import type { Answers } from './answers.ts'
import { awaitGroup } from './await-group.ts'

/** What the command works with. */
export interface ApprovalSession extends Pick<CommandContext, 'terminal' | 'clock' | 'timers'> {
  readonly control: Pick<AllianceControl, 'inbox' | 'decide' | 'view'>
  readonly folder: string
  readonly isJson: boolean
  readonly answers: Answers
  /**
   * Signs with the recovery file that the member with the root key `key` is the trustee or, for an empty `key`, that there is none.
   * Resolves with whether nothing is left to do here.
   */
  readonly signTrustee: (key: string, tell: (line: string) => void) => Promise<boolean>
}

const NOTHING_WAITS = 'Nothing waits for a decision of this organisation.'

export function printInbox(session: ApprovalSession, inbox: Inbox): void {
  const { terminal, folder, isJson } = session
  if (isJson) return terminal.print(JSON.stringify(inbox))
  const place = folder === FOLDER_DEFAULT ? '' : ` --folder ${folder}`
  for (const { id, kind, name, text, isWithdrawn } of inbox.items) {
    terminal.print(text)
    const what = kind === 'request' ? `${name} WORDS…` : id
    if (isWithdrawn !== true) terminal.print(`  bcos-ts approve ${what}${place}`)
    terminal.print(`  bcos-ts approve ${id} --decline${place}`)
  }
  if (inbox.items.length === 0 && inbox.unread.length === 0) terminal.print(NOTHING_WAITS)
  printGaps(session, inbox)
}

export function printGaps({ terminal }: ApprovalSession, { moreFrom, unread }: Inbox): void {
  if (moreFrom.length > 0)
    terminal.say(`More proposals of ${moreFrom.join(', ')} appear when these are decided.`)
  for (const { group, reason } of unread)
    terminal.say(`Warning: votes in ${group} may be missing: ${visible(reason)}`)
}

/**
 * Decides the inbox item with this id or name. Only a request to join can be chosen by name, because its verification phrase says exactly
 * what is approved. Resolves with whether all went well.
 */
export async function decideNamed(
  session: ApprovalSession,
  name: string,
  given: readonly string[],
  isApproved: boolean,
): Promise<boolean> {
  const named = (await session.control.inbox()).items.filter(
    (one) =>
      one.id === name.toLowerCase() ||
      (one.kind === 'request' && one.name?.toLowerCase() === name.toLowerCase()),
  )
  const [first] = named
  if (first === undefined) {
    throw new RefusedError(
      `no item with this id, and no request of this name, waits for this organisation: ${visible(name)}. It may be decided, changed or expired; "bcos-ts approve" shows what waits now`,
    )
  }
  if (!isApproved && named.length > 1) {
    const ids = named.map(({ id }) => id).join(', ')
    throw new UsageError(name, `several requests have this name; name one of ${ids}`)
  }
  if (!session.isJson) for (const { text } of named) session.terminal.print(text)
  const isAsked = isApproved && first.kind === 'request' && given.length === 0
  const heard =
    isAsked && (await session.answers.exist()) && (await session.answers.ask(wordsQuestion(first)))
  const words = heard || given.join(' ')
  for (const item of named.slice(1)) {
    try {
      return await decide(session, item, { isApproved, words })
    } catch (error) {
      // Of several requests with one name, the verification phrase tells the right one.
      if (!isBcosError(error, 'ALLIANCE_REFUSED')) throw error
    }
  }
  return decide(session, first, { isApproved, words })
}

function wordsQuestion({ name }: InboxItem): string {
  return `Call ${name}, and type the words or digits that it reads to you: `
}

/**
 * Sends the answer to an inbox item, and prints the outcome. Resolves with `false` if a group has started and does not run in time, or if a
 * declined trustee stays.
 */
export async function decide(
  session: ApprovalSession,
  item: InboxItem,
  answer: Omit<InboxAnswer, 'id'>,
): Promise<boolean> {
  const { control, terminal, isJson } = session
  const before = await control.view()
  const outcome = await control.decide({ ...answer, id: item.id })
  if (item.kind === 'trustee') return reportTrustee(session, item, answer.isApproved, outcome)
  const after = await control.view()
  terminal.print(isJson ? JSON.stringify(outcome) : outcomeText(item, outcome, [before, after]))
  const started = after.groups.filter(
    ({ name, status, members }) =>
      status === 'running' &&
      members.some((one) => one.name === after.self) &&
      before.groups.some(
        (old) => old.name === name && (old.status === 'proposed' || old.isWaitingForSelf),
      ),
  )
  let isFine = true
  for (const { name } of started) isFine = (await awaitGroup(session, name)) && isFine
  return isFine
}

async function reportTrustee(
  session: ApprovalSession,
  { name, phrases }: InboxItem,
  isApproved: boolean,
  outcome: InboxOutcome,
): Promise<boolean> {
  const { control, terminal, isJson } = session
  const tell = (line: string): void => terminal[isJson ? 'say' : 'print'](line)
  const key = isApproved ? (phrases[0]?.values['key'] ?? name) : ''
  const isOpen = outcome.status === 'counted'
  const isFine = !isOpen || (await session.signTrustee(key ?? '', tell))
  if (!isOpen) tell(isApproved ? `${name} is your trustee.` : `${name} is not your trustee.`)
  const isRemoved = !isApproved && (await control.view()).consent.trustee === undefined
  if (isJson)
    terminal.print(JSON.stringify(isRemoved ? { ...outcome, status: 'declined' } : outcome))
  return isFine
}

function outcomeText(
  item: InboxItem,
  outcome: InboxOutcome,
  [before, after]: readonly [AllianceView, AllianceView],
): string {
  const { kind, name, group } = item
  const { status, votes, votesNeeded } = outcome
  if (status === 'declined') return 'Declined.'
  if (kind === 'group') {
    return status === 'decided'
      ? `You have accepted ${group}.`
      : `You have accepted ${group}. It starts when all have: ${votes} of ${votesNeeded}.`
  }
  if (kind !== 'request') return countText(outcome)
  if (status !== 'decided') {
    const consent = consentText(after.requests.find((one) => one.name === name))
    return consent === '' ? countText(outcome) : `${votes} of ${votesNeeded} votes${consent}.`
  }
  const member = after.members.find((one) => one.name === name)
  if (member === undefined || before.members.some(({ id }) => id === member.id))
    return `${name} is not admitted.`
  const wasMember = before.members.some((one) => one.name === name)
  return `${name} ${wasMember ? 'has its new root key' : 'is a member'}.`
}

/** How far a vote has come. */
export function countText({ status, votes, votesNeeded, awaited = [] }: InboxOutcome): string {
  const count = `${votes} of ${votesNeeded} votes`
  if (status === 'counted') return `${count}; the others find it with bcos-ts approve.`
  if (status === 'decided') return `${count}; it is decided.`
  const nodes = awaited.length === 0 ? '' : `: ${awaited.join(', ')}`
  return `${count}. It is switched on as soon as the agents of the other nodes have signed${nodes}.`
}
