/**
 * Which operations need a second person, and who counts as one.
 * @module
 */
import { parseAmount } from '@bcos-ts/sdk'
import type { ApprovalRule, Kind, Terms } from '../api/types.ts'
import type { Scope } from '../business/action.ts'
import { amountText, unitsOf } from '../business/amounts.ts'
import type { KnownAsset } from '../business/names.ts'
import { fail, unlessOutage } from '../errors.ts'
import { type Actor, LOCAL_ACTOR } from '../host.ts'
import { MAIN } from '../store/keys.ts'
import type { StoredRule } from '../store/settings.ts'
import type { Book } from './book.ts'
import { ACTIONS, type Facts } from './record.ts'

const DAY_MS = 86_400_000

/** A rule names each person with the credential of that time. So an administrator gains nothing with a new user or password. */
export const isListed = ({ people }: StoredRule, { name, credential }: Actor): boolean =>
  people.some((one) => one.name === name && one.credential === credential)

export const hasTwoPeople = (rule: StoredRule, signers: readonly Actor[]): boolean =>
  new Set(signers.filter((one) => isListed(rule, one)).map(({ name }) => name)).size >= 2

/** An administrator who has reset a password could otherwise get a second voice with a rule that looks unchanged. */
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
const sumOfDay = (timeMs: number, { id }: KnownAsset): string => `paid/${dayOf(timeMs)}/${id}`

const isExempt = (rule: StoredRule, { kind, terms }: Pick<Asked, 'kind' | 'terms'>): boolean =>
  ACTIONS[kind].approval === 'never' || rule.exemptAccounts.includes(terms.account ?? MAIN)

/** Whether one caller may do this alone. If so, its amount counts towards the limit of the day. */
export function takeAllowance(
  rule: StoredRule,
  book: Book,
  { kind, terms, asset, timeMs }: Asked,
): boolean {
  if (isExempt(rule, { kind, terms })) return true
  const limit = rule.limits.find(({ id }) => id === asset?.id)
  if (ACTIONS[kind].approval === 'always' || asset === undefined || limit === undefined)
    return false
  const unitsIn = (amount: string): bigint => parseAmount(amount, asset.decimals) ?? 0n
  const units = unitsIn(terms.amount ?? '')
  if (units > unitsIn(limit.amount)) return false
  if (limit.perDay === undefined) return true
  const counter = sumOfDay(timeMs, asset)
  const sum = book.counter(counter) + units
  if (sum > unitsIn(limit.perDay)) return false
  book.setCounter(counter, sum)
  return true
}

/** Adds an operation that the journal had lost to the sum of the day, if one caller has done it alone today. */
export async function countAgain(
  rule: StoredRule | undefined,
  { book, scope }: { readonly book: Book; readonly scope: Scope },
  { kind, terms, approvedBy, timeMs }: Facts,
): Promise<void> {
  if (rule === undefined || kind === 'unreadable' || isExempt(rule, { kind, terms })) return
  if (approvedBy.length > 0 || dayOf(timeMs) !== dayOf(scope.group.nowMs())) return
  if (ACTIONS[kind].approval !== 'byAmount') return
  const asset = await scope.names.asset(terms.asset ?? '').catch(unlessOutage)
  if (asset === undefined) return
  const counter = sumOfDay(timeMs, asset)
  const units = parseAmount(terms.amount ?? '', asset.decimals) ?? 0n
  book.setCounter(counter, book.counter(counter) + units)
}

/** Throws `SERVICE_NOT_FOUND` and `SERVICE_INVALID_REQUEST`. */
export async function storedRuleOf(
  rule: ApprovalRule,
  { group, names }: Scope,
  known: readonly Actor[],
): Promise<StoredRule> {
  const all = [...known, LOCAL_ACTOR]
  const people = [...new Set(rule.people)].map(
    (name) =>
      all.find((one) => one.name === name) ??
      fail(
        'SERVICE_NOT_FOUND',
        `there is no user or API token "${name}"; there are ${all.map((one) => one.name).join(', ')}`,
      ),
  )
  if (people.length > 0 && people.filter(({ isPerson }) => isPerson).length < 2)
    fail(
      'SERVICE_INVALID_REQUEST',
      'people: a rule needs two users, because only they can change it again',
    )
  const exemptAccounts = (rule.exemptAccounts ?? []).map((name) => group.accountNamed(name))
  if (exemptAccounts.includes(MAIN))
    fail(
      'SERVICE_INVALID_REQUEST',
      `exemptAccounts: ${MAIN} receives the money of the member, so it cannot be exempt`,
    )
  const limits = await Promise.all(
    rule.limits.map(async ({ asset: text, amount, perDay }) => {
      const asset = await names.pinnedAsset(text)
      const usual = (given: string): string => amountText(unitsOf(given, asset), asset)
      return {
        id: asset.id,
        asset: asset.name,
        amount: usual(amount),
        perDay: perDay && usual(perDay),
      }
    }),
  )
  if (new Set(limits.map(({ id }) => id)).size < limits.length)
    fail('SERVICE_INVALID_REQUEST', 'limits: an asset has two')
  return { people, limits, exemptAccounts }
}

export function shownRule(rule: StoredRule | undefined): ApprovalRule {
  return {
    people: rule?.people.map(({ name }) => name) ?? [],
    limits: rule?.limits.map(({ asset, amount, perDay }) => ({ asset, amount, perDay })) ?? [],
    exemptAccounts: rule?.exemptAccounts ?? [],
  }
}
