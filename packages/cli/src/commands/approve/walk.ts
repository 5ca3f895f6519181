/**
 * Asks for a decision on each item of the inbox.
 * @module
 */
import type { InboxAnswer, InboxItem } from '@bcos-ts/alliance'
import { isBcosError } from '@bcos-ts/common'
import { visible } from '@bcos-ts/shell/internal'
import { NO, YES } from './answers.ts'
import { decide, type ApprovalSession, printGaps, printInbox } from './decide.ts'

/** The most answers that are read from a pipe for one item, because a pipe could be endless. A person can try for ever. */
const PIPED_ATTEMPTS_MAX = 3
const LATER = /^(?:|later|skip)$/i

type Result = 'done' | 'later' | 'failed' | 'ended'

/**
 * Asks for a decision on each item, and reads the inbox again after each answer, because one decision can bring the next. Resolves with
 * whether all went well.
 */
export async function walkThrough(session: ApprovalSession): Promise<boolean> {
  const { control, terminal, answers } = session
  let inbox = await control.inbox()
  if (inbox.items.length === 0 || !(await answers.exist())) {
    printInbox(session, inbox)
    return true
  }
  const asked = new Set<string>()
  let isFine = true
  for (; ; inbox = await control.inbox()) {
    const item = inbox.items.find(({ id }) => !asked.has(id))
    if (item === undefined) break
    asked.add(item.id)
    terminal.print(item.text)
    const [result, wasRefused] = await settle(session, item)
    if (result === 'failed' || (wasRefused && result !== 'done' && !answers.isTerminal))
      isFine = false
    if (result === 'ended') break
  }
  const { length } = inbox.items
  if (length > 0)
    terminal.print(`${length} still wait${length === 1 ? 's' : ''}; run bcos-ts approve again.`)
  else if (inbox.unread.length === 0) terminal.print('Nothing else waits.')
  printGaps(session, inbox)
  return isFine
}

/**
 * Asks about one item until it is decided or put off, or until there are no more answers. Resolves with which of these has happened, and
 * with whether an answer was refused.
 */
async function settle(
  session: ApprovalSession,
  item: InboxItem,
): Promise<readonly [Result, boolean]> {
  const { control, terminal, answers } = session
  for (let attempt = 0; answers.isTerminal || attempt < PIPED_ATTEMPTS_MAX; attempt++) {
    const line = await answers.ask(questionOf(item))
    if (line === undefined) return ['ended', attempt > 0]
    if (LATER.test(line)) return ['later', attempt > 0]
    const answer = answerOf(item, line)
    try {
      if (answer !== undefined)
        return [(await decide(session, item, answer)) ? 'done' : 'failed', false]
    } catch (error) {
      if (!isBcosError(error, 'ALLIANCE_REFUSED')) throw error
      terminal.say(visible(error.message))
      const isOpen = (await control.inbox()).items.some(({ id }) => id === item.id)
      if (!isOpen) return ['later', false]
      if (item.kind !== 'request' && !answers.isTerminal) break
    }
  }
  // The answers end here, because the remaining piped lines were written for other questions.
  return ['ended', true]
}

function questionOf({ kind, name, isWithdrawn }: InboxItem): string {
  if (isWithdrawn === true) return 'Type no to decline it (Enter: later): '
  if (kind === 'request')
    return `Call ${name}, and type the words or digits that it reads to you (no: decline, Enter: later): `
  if (kind === 'trustee')
    return `Do you want ${name} as your trustee? Type yes or no (Enter: later): `
  return `${kind === 'group' ? 'Accept' : 'Approve'}? Type yes or no (Enter: later): `
}

function answerOf({ kind }: InboxItem, line: string): Omit<InboxAnswer, 'id'> | undefined {
  if (NO.test(line)) return { isApproved: false }
  if (kind === 'request') return { isApproved: true, words: line }
  return YES.test(line) ? { isApproved: true } : undefined
}
