/**
 * The context that every command of a member works with, and the helpers that print its results.
 * @module
 */
import type { Clock, Timers } from '@bcos-ts/common'
import { foldedName } from '@bcos-ts/sdk/internal/text'
import { tableOf, type Terminal, UsageError, utcTime } from '@bcos-ts/shell/internal/client'
import type { Page, Party } from '../api/types.ts'
import { findGroup } from '../chain/group-names.ts'
import { partyText } from '../chain/party-text.ts'
import type { ServiceClient } from '../client.ts'
import { fail } from '../errors.ts'
import { MAIN } from '../host.ts'
import { safe } from '../text.ts'

const PAGE_MAX = 200

/** The service of a member, a terminal, and the options that all commands have. */
export interface MemberContextInit {
  readonly client: ServiceClient
  readonly folder: string
  readonly terminal: Terminal
  readonly clock: Clock
  readonly timers: Timers
  readonly group: string | undefined
  readonly account: string | undefined
  /** The idempotency key that the user has chosen. */
  readonly key: string | undefined
  /** The public keys of the auditors that the user has accepted with `--accept-auditor`. */
  readonly acceptedAuditors?: readonly string[] | undefined
  readonly waitSeconds: number
  readonly isJson: boolean
}

/**
 * The context of a command, with its group chosen. `group` is the group's number as text. `account` is `undefined` unless the user
 * has named one.
 */
export interface MemberContext extends MemberContextInit {
  readonly group: string
}

/** Chooses the group of a command. Throws `CLI_USAGE` if the member has several and none is named. */
export async function openMemberContext(init: MemberContextInit): Promise<MemberContext> {
  const { groups } = await init.client.call('getMember', {})
  const names = safe(groups.map(({ name }) => name).join(', '))
  const only = groups.length === 1 ? groups[0] : undefined
  const group = init.group === undefined ? only : findGroup(groups, init.group)
  if (groups.length === 0)
    fail(
      'SERVICE_UNAVAILABLE',
      `this member runs no group now; "bcos-ts doctor ${init.folder}" says why`,
    )
  if (group === undefined)
    throw new UsageError('--group', `name one of the groups of this member: ${names}`)
  return { ...init, group: String(group.number), account: init.account && foldedName(init.account) }
}

/**
 * Returns the field `account` for a request. It is left out for the default account `main`, so that a command gives the
 * same request, and finds the same idempotency key, with and without `--account main`.
 */
export const signerOf = ({ account }: MemberContext): { readonly account: string | undefined } => ({
  account: account === MAIN ? undefined : account,
})

export const timeText = (iso: string): string => utcTime(Date.parse(iso))

/** Prints the result as a sentence, or for a script as JSON. */
export function show({ terminal, isJson }: MemberContext, sentence: string, value: unknown): void {
  terminal.clearStatus()
  terminal.print(safe(isJson ? JSON.stringify(value) : sentence))
}

interface Listing<T> {
  readonly head: readonly string[]
  readonly empty: string
  readonly cellsOf: (item: T) => readonly string[]
}

/** Prints a page as a table, with warnings about what it may lack. With `--json`, it prints the page itself. */
export function showList<T>(
  context: MemberContext,
  page: Page<T>,
  { head, empty, cellsOf }: Listing<T>,
): void {
  const { terminal, isJson } = context
  const rows = page.items.map((item) => cellsOf(item).map(safe))
  if (isJson || rows.length === 0) show(context, empty, page)
  else terminal.print(tableOf(terminal, head, rows))
  if (isJson) return
  for (const gap of page.gaps ?? []) terminal.say(`warning: ${safe(gap)}`)
  if (page.next !== undefined) terminal.say('There may be more. A higher --limit shows them.')
}

/**
 * Prints who issues each asset of a result, and any warnings about its auditor. It prints nothing with `--json`, whose items have
 * that information.
 */
export function sayIssuers(
  { terminal, isJson }: MemberContext,
  items: readonly {
    readonly asset?: string | undefined
    readonly issuer?: Party | string | undefined
    readonly notice?: string | undefined
  }[],
): void {
  const lines = items.flatMap(({ asset, issuer }) =>
    issuer === undefined
      ? []
      : [`${asset} is issued by ${typeof issuer === 'string' ? issuer : partyText(issuer)}.`],
  )
  for (const { asset, notice } of items)
    if (notice !== undefined) lines.push(`Warning about ${asset}: ${notice}.`)
  for (const line of isJson ? [] : new Set(lines)) terminal.say(safe(line))
}

/** Reads pages until it has `limit` items, or all of them. */
export async function readPages<T>(
  limit: number,
  read: (paging: { cursor: string | undefined; limit: number }) => Promise<Page<T>>,
): Promise<Page<T>> {
  const items: T[] = []
  const gaps = new Set<string>()
  let next: string | undefined
  do {
    const page = await read({ cursor: next, limit: Math.min(PAGE_MAX, limit - items.length) })
    items.push(...page.items)
    for (const gap of page.gaps ?? []) gaps.add(gap)
    next = page.next
  } while (next !== undefined && items.length < limit)
  return { items, next, gaps: gaps.size > 0 ? [...gaps] : undefined }
}
