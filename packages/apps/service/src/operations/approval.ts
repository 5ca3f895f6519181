/**
 * Applies a group's approval rule: decides which operations need a second person's approval, and who may give it.
 * @module
 */
import { parseAmount } from '@bcos-ts/sdk/internal'
import { GIVEN_SALT } from '@bcos-ts/shell/internal'
import type { ApprovalRule, Kind, Terms } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import { amountText, unitsOf } from '../chain/amounts.ts'
import type { KnownAsset } from '../chain/names.ts'
import { refuse, unlessOutage } from '../errors.ts'
import { type Actor, LOCAL_ACTOR, MAIN } from '../host.ts'
import type { StoredRule } from '../store/settings.ts'
import type { OperationStore } from './operation-store.ts'
import { ACTIONS, isKind, type OnChainRequest, type OperationRecord } from './record.ts'

const DAY_MS = 86_400_000

/**
 * Whether the approval rule lists this actor with the same password or token that it has now. The credential is
 * compared so that an administrator cannot act as an approver by recreating that user or resetting its password.
 */
export const isListed = ({ people }: StoredRule, { name, credential }: Actor): boolean =>
  people.some((one) => one.name === name && one.credential === credential)

export const hasTwoPeople = (rule: StoredRule, signers: readonly Actor[]): boolean =>
  new Set(signers.filter((one) => isListed(rule, one)).map(({ name }) => name)).size >= 2

/**
 * Returns the people whom both the present and the next approval rule list, but with different credentials. Approvers
 * are shown these names. Otherwise an administrator could reset a colleague's password, and gain the second approval
 * through a rule that looks unchanged.
 */
export const renewedPeople = (present: StoredRule | undefined, next: StoredRule): string[] =>
  next.people
    .filter(
      (one) => present?.people.some(({ name }) => name === one.name) && !isListed(present, one),
    )
    .map(({ name }) => name)

interface Asked {
  readonly kind: Kind
  readonly terms: Terms
  readonly asset: KnownAsset | undefined
  readonly timeMs: number
}

const dayOf = (timeMs: number): number => Math.floor(timeMs / DAY_MS)

/**
 * Whether an operation needs no second person, whatever its amount. An account that the approval rule exempts is exempt
 * only for spending its own balance. Confirming a debt, issuing money or calling a contract binds the whole member, and
 * still needs approval.
 */
function isExempt(rule: StoredRule, { kind, terms }: Pick<Asked, 'kind' | 'terms'>): boolean {
  const { approval, spendsOwnBalance = false } = ACTIONS[kind]
  if (approval === 'never') return true
  return spendsOwnBalance && rule.exemptAccounts.includes(terms.account ?? MAIN)
}

/**
 * Returns the name of the daily total that an operation adds to, and its amount. An issuer's payout of a transfer
 * between groups counts towards the daily limit for transfers from that group. Any other payment counts towards the
 * approval rule's daily limit for its asset.
 */
export function dayCountOf(
  { terms, timeMs }: Pick<Asked, 'terms' | 'timeMs'>,
  asset: KnownAsset,
): NonNullable<OperationRecord['counted']> {
  const units = parseAmount(terms.amount ?? '', asset.decimals) ?? 0n
  const { role, group } = terms.transfer ?? {}
  const kind = role === 'delivery' ? `delivered/${group}` : 'paid'
  return { counter: `${kind}/${dayOf(timeMs)}/${asset.id}`, units: String(units) }
}

/**
 * Checks whether the approval rule allows this operation without a second person. Returns `undefined` if not, and
 * otherwise what the operation adds to the daily total. Save the operation in the same turn of the event loop, so that
 * no other request is checked against the old total.
 */
export function allowanceFor(
  rule: StoredRule | undefined,
  store: Pick<OperationStore, 'counter'>,
  asked: Asked,
): Pick<OperationRecord, 'counted'> | undefined {
  if (rule === undefined || isExempt(rule, asked)) return {}
  const { kind, asset } = asked
  const limit = rule.limits.find(({ id }) => id === asset?.id)
  if (ACTIONS[kind].approval === 'always' || asset === undefined || limit === undefined)
    return undefined
  const exceeds = (units: bigint, amount: string | undefined): boolean =>
    amount !== undefined && units > (parseAmount(amount, asset.decimals) ?? 0n)
  const counted = dayCountOf(asked, asset)
  const units = BigInt(counted.units)
  return exceeds(units, limit.amount) ||
    exceeds(store.counter(counted.counter) + units, limit.perDay)
    ? undefined
    : { counted }
}

function isCounted(rule: StoredRule | undefined, request: OnChainRequest): boolean {
  const { kind, terms, approvedBy } = request
  const { role = 'order' } = terms.transfer ?? {}
  if (role !== 'order') return role === 'delivery'
  if (rule === undefined || !isKind(kind) || isExempt(rule, { kind, terms })) return false
  return approvedBy.length === 0 && ACTIONS[kind].approval === 'byAmount'
}

/**
 * For an operation that was found on the chain while rebuilding the journal, returns what it adds to today's totals.
 * Only payouts of transfers between groups, and operations that had no second person, count towards a daily limit.
 */
export async function countedAgain(
  rule: StoredRule | undefined,
  { group, names }: Scope,
  request: OnChainRequest,
): Promise<OperationRecord['counted']> {
  if (dayOf(request.timeMs) !== dayOf(group.nowMs()) || !isCounted(rule, request)) return undefined
  const asset = await names.asset(request.terms.asset ?? '').catch(unlessOutage)
  return asset && dayCountOf(request, asset)
}

/**
 * Resolves the people and assets of a requested approval rule into its stored form. Throws `SERVICE_NOT_FOUND` for an
 * unknown name, and `SERVICE_INVALID_REQUEST` for an invalid rule, such as one with fewer than two users.
 */
export async function storedRuleOf(
  rule: ApprovalRule,
  { group, names }: Scope,
  known: readonly Actor[],
): Promise<StoredRule> {
  const all = [...known, LOCAL_ACTOR].map(({ name, credential, isPerson }) => ({
    name,
    credential,
    isPerson,
  }))
  const people = [...new Set(rule.people)].map(
    (name) =>
      all.find((one) => one.name === name) ??
      refuse('noSuchUser', { name, names: all.map((one) => one.name).join(', ') }),
  )
  if (people.length > 0 && people.filter(({ isPerson }) => isPerson).length < 2)
    refuse('tooFewPeople')
  const shared = people.find((one) => one.isPerson && one.credential.startsWith(GIVEN_SALT))
  if (shared !== undefined) refuse('givenPassword', { name: shared.name })
  const exemptAccounts = (rule.exemptAccounts ?? []).map((name) => group.accountNamed(name))
  if (exemptAccounts.includes(MAIN)) refuse('exemptMain', { account: MAIN })
  const limits = await Promise.all(
    rule.limits.map(async ({ asset: text, amount, perDay = amount }) => {
      const asset = await names.pinnedAsset(text)
      const usual = (given: string): string => amountText(unitsOf(given, asset), asset)
      return {
        id: asset.id,
        asset: asset.name,
        amount: usual(amount),
        perDay: usual(perDay),
      }
    }),
  )
  if (new Set(limits.map(({ id }) => id)).size < limits.length) refuse('twoLimits')
  return { people, limits, exemptAccounts }
}

export function shownRule(rule: StoredRule | undefined): ApprovalRule {
  return {
    people: rule?.people.map(({ name }) => name) ?? [],
    limits: rule?.limits.map(({ asset, amount, perDay }) => ({ asset, amount, perDay })) ?? [],
    exemptAccounts: rule?.exemptAccounts ?? [],
  }
}
