/**
 * The commands with which the owner of a folder resets an approval rule, or confirms an access policy (users, API tokens and
 * approval rules) that may be out of date.
 * @module
 */
import { randomUUID } from 'node:crypto'
import { messageOf } from '@bcos-ts/common/internal'
import { askYesNo, EXIT_OK, isTty, tableOf, UsageError } from '@bcos-ts/shell/internal/client'
import { unlockMember } from '@bcos-ts/shell/internal/secrets'
import type { GuardsReview } from '../call.ts'
import { refuse } from '../errors.ts'
import type { ServiceGateway } from '../gateway.ts'
import { type Actor, LOCAL_ACTOR } from '../host.ts'
import { safe } from '../text.ts'
import { type MemberContext, show } from './member-context.ts'

/** Writes an entry to the member's audit log of user actions. */
type Log = (action: string, details: Readonly<Record<string, unknown>>) => Promise<void>

interface RuleReset {
  /**
   * The people who may approve under the new approval rule. `undefined` keeps the present ones, and an empty list
   * removes the rule.
   */
  readonly people: readonly string[] | undefined
  readonly knownActors: readonly Actor[] | undefined
  /**
   * Gives a new password or API token to each of `people` whose present one another user may know. Resolves with all
   * users after that change.
   */
  readonly renew: (people: readonly string[], listed: readonly Actor[]) => Promise<readonly Actor[]>
  readonly log: Log
}

/**
 * Validates the people of a new approval rule before any password is renewed, so that nobody gets a new password for a
 * rule that is then refused.
 */
function assertPeople(people: readonly string[], known: readonly Actor[]): void {
  const all = [...known, LOCAL_ACTOR]
  const found = [...new Set(people)].map(
    (name) =>
      all.find((one) => one.name === name) ??
      refuse('notFoundForOperator', {
        message: safe(
          `there is no user or API token "${name}"; there are ${all.map((one) => one.name).join(', ')}. Name the people with --people`,
        ),
      }),
  )
  if (found.filter(({ isPerson }) => isPerson).length < 2) refuse('tooFewPeople')
}

/**
 * Lets the owner of the member's folder set the approval rule without a second person, for example when an approver has
 * left. Passwords and API tokens that one user has set for another are renewed, because that user could otherwise act
 * as both people.
 */
export async function resetRule(
  context: MemberContext,
  { people, knownActors = [], renew, log }: RuleReset,
): Promise<void> {
  const { client, group } = context
  const before = await client.call('getApprovalRule', { group })
  if (before.people.length === 0 && people === undefined)
    refuse('notFoundForOperator', {
      message: 'the group has no approval rule; name the people of a new one with --people',
    })
  const rule =
    people?.length === 0 ? { people, limits: [] } : { ...before, people: people ?? before.people }
  if (rule.people.length > 0) assertPeople(rule.people, knownActors)
  await log('resetApprovalRule', { group, before: before.people, people: rule.people })
  try {
    const key = `reset-${randomUUID()}`
    const { Settings } = await import('../store/settings.ts')
    await unlockMember(context.folder)
    const listed = new Settings(context.folder, true).ruleOf(Number(group))?.people ?? []
    const options = { key, knownActors: await renew(rule.people, listed), isReset: true } as const
    const operation = await client.call('setApprovalRule', { group, ...rule }, options)
    show(context, `${operation.text}: done.`, operation)
  } catch (error) {
    await log('failed', { action: 'resetApprovalRule', reason: messageOf(error) })
    throw error
  }
}

interface Confirmation extends Pick<MemberContext, 'terminal'> {
  readonly gateway: ServiceGateway
  /**
   * The value of `--code`: a digest of the access policy that an earlier run has shown. It confirms exactly that policy
   * without a prompt.
   */
  readonly code: string | undefined
  readonly log: Log
}

function printReview(
  terminal: MemberContext['terminal'],
  { doubts, rules, logins }: GuardsReview,
): void {
  terminal.print(safe(`These guards may not be the newest: ${doubts.join('; ')}.`))
  const ofRules = rules.map(({ group, text }) => [group, text].map(safe))
  const ofLogins = logins.map(({ name, role }) => [name, role].map(safe))
  if (ofRules.length > 0) terminal.print(tableOf(terminal, ['group', 'approval rule'], ofRules))
  terminal.print(
    ofLogins.length === 0
      ? 'There is no user with a password, and no API token.'
      : tableOf(terminal, ['user or API token', 'role'], ofLogins),
  )
  terminal.print(
    'Before you confirm, remove each login that has ended, renew each password or token that was replaced, and set each missing rule.',
  )
}

/**
 * The command `confirm-guards`. If the service suspects that its access policy (users, API tokens and approval rules)
 * is an old copy, this shows the policy and lets the folder's owner confirm it. Throws `CLI_USAGE` if the owner does
 * not confirm.
 */
export async function confirmGuards({
  gateway,
  terminal,
  code,
  log,
}: Confirmation): Promise<number> {
  const review = async (given?: string): Promise<GuardsReview> =>
    Object(await gateway.send({ name: 'reviewGuards', code: given }))
  const shown = await review()
  if (shown.doubts.length === 0) {
    terminal.print('The guards of this folder are the newest, so there is nothing to confirm.')
    return EXIT_OK
  }
  printReview(terminal, shown)
  const isConfirmed =
    code === undefined
      ? isTty(terminal.input) && (await askYesNo(terminal, 'Pay with these guards?'))
      : code.trim().toLowerCase() === shown.code
  if (!isConfirmed)
    throw new UsageError(
      '--code',
      `the service still pays nothing. To confirm exactly these guards, repeat the command with --code ${shown.code}`,
    )
  await log('confirmGuards', { doubts: shown.doubts, rules: shown.rules, logins: shown.logins })
  if ((await review(shown.code)).doubts.length > 0)
    refuse('forOperator', {
      message: 'the guards have just changed, so nothing is confirmed; repeat the command',
    })
  terminal.print('These guards are the newest now, and the service pays again.')
  return EXIT_OK
}
