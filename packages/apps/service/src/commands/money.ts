/**
 * The commands for accounts and assets, and the list of payments.
 * @module
 */
import { foldedName } from '@bcos-ts/sdk/internal/text'
import type { Operation, Party } from '../api/types.ts'
import { amountText, moneyText } from '../chain/amounts.ts'
import { partyText } from '../chain/party-text.ts'
import { type DecimalMark, requestMoney, typedUnits } from '../chain/typed-amount.ts'
import { refuse } from '../errors.ts'
import { MAIN } from '../host.ts'
import { labelsOf, noteOf } from '../statements/notes.ts'
import { partyName } from '../text.ts'
import {
  type MemberContext,
  readPages,
  sayIssuers,
  showList,
  signerOf,
  timeText,
} from './member-context.ts'
import { perform } from './perform.ts'

export interface Money {
  readonly amount: string
  readonly asset: string
}

/** An amount and an asset as the user has typed them. */
export interface TypedMoney extends Money {
  readonly decimalMark?: DecimalMark | undefined
}

/**
 * Resolves a typed amount and asset, so that every spelling of the same money gives the same request. Throws
 * `CLI_USAGE` for an invalid amount, and `SERVICE_NOT_FOUND` for an unknown asset.
 */
export async function moneyOf({ client, group }: MemberContext, typed: TypedMoney): Promise<Money> {
  const asset = await client.call('getAsset', { group, asset: typed.asset.normalize('NFKC') })
  return requestMoney(typedUnits(typed.amount, asset, 'amount', typed.decimalMark), asset)
}

const cellOf = (party: Party | undefined): string => (party === undefined ? '' : partyText(party))

export const moneyIn = ({ terms }: Operation): string => moneyText(terms.amount, terms.asset)

export function createAsset(
  context: MemberContext,
  given: {
    readonly name: string
    readonly decimals: number
    readonly isPublic: boolean
    readonly issue: string | undefined
    readonly decimalMark: DecimalMark | undefined
  },
): Promise<number> {
  const { decimals, isPublic, issue, decimalMark } = given
  const name = foldedName(given.name)
  const unit = { name, decimals, isHidden: !isPublic }
  const amount =
    issue === undefined
      ? undefined
      : amountText(typedUnits(issue, unit, '--issue', decimalMark), unit)
  const request = { name, decimals, isPublic, ...signerOf(context) }
  return perform(context, ['createAsset', request, amount], async (step) => {
    await step('createAsset', request)
    const created = `Created the ${isPublic ? 'public' : 'hidden'} asset ${name}`
    if (amount === undefined) return `${created}.`
    const issued = await step('issue', { asset: name, amount, ...signerOf(context) })
    return `${created}, and issued ${moneyIn(issued)}.`
  })
}

export async function issueAsset(
  context: MemberContext,
  given: TypedMoney & { readonly to?: string | undefined },
): Promise<number> {
  const to = given.to === undefined ? undefined : partyName(given.to)
  const request = { ...(await moneyOf(context, given)), to, ...signerOf(context) }
  return perform(context, ['issue', request], async (step) => {
    const done = await step('issue', request)
    return `Issued ${moneyIn(done)}${to === undefined ? '' : ` to ${done.terms.to}`}.`
  })
}

/** Creates a named account, and opens it in the given hidden assets, or in all. */
export async function openAccount(
  context: MemberContext,
  typedName: string,
  given: readonly string[],
): Promise<number> {
  const { client, group } = context
  const name = foldedName(typedName)
  const known = given.length > 0 ? [] : (await client.call('listAssets', { group })).items
  const assets = [...given, ...known.filter(({ isHidden }) => isHidden).map((one) => one.name)]
  const { name: member } = await client.call('getMember', {})
  return perform(context, ['openAccount', name, assets], async (step) => {
    for (const asset of assets.length === 0 ? [undefined] : assets)
      await step('openAccount', { name, asset })
    const where = assets.length === 0 ? '' : ` in ${assets.join(', ')}`
    return `The account ${name} is open${where}. Others pay it as ${partyName(`${member}/${name}`)}.`
  })
}

export async function printAssets(context: MemberContext): Promise<void> {
  showList(context, await context.client.call('listAssets', { group: context.group }), {
    head: ['asset', 'decimals', 'amounts', 'issuer', 'supply'],
    empty: 'The group has no asset yet. Create one with: bcos-ts asset create',
    cellsOf: ({ name, decimals, isHidden, issuer, supply }) => [
      name,
      String(decimals),
      isHidden ? 'hidden' : 'public',
      cellOf(issuer),
      supply === undefined ? '' : moneyText(supply, name),
    ],
  })
}

export async function printBalances(
  context: MemberContext,
  only: string | undefined,
): Promise<void> {
  const { client, group, account: wanted } = context
  const page = await client.call('listBalances', { group, asset: only })
  const items = page.items.filter(({ account }) => (wanted ?? account) === account)
  if (wanted !== undefined && wanted !== MAIN && items.length === 0)
    refuse('notFoundForOperator', {
      message: `the service has no account "${wanted}" with a balance`,
    })
  showList(
    context,
    { ...page, items },
    {
      head: ['account', 'balance', 'locked in offers'],
      empty: 'This member has no money yet.',
      cellsOf: ({ account, asset, amount, locked = '0', problem }) => [
        account,
        problem === undefined ? moneyText(amount, asset.name) : `${asset.name}: ${problem}`,
        /[1-9]/.test(locked) ? moneyText(locked, asset.name) : '',
      ],
    },
  )
  sayIssuers(
    context,
    items.map(({ asset }) => Object.assign({ asset: asset.name }, asset)),
  )
}

export async function printPayments(
  context: MemberContext,
  all: boolean,
  limit: number,
): Promise<void> {
  const { client, group } = context
  const page = await readPages(limit, (paging) =>
    client.call('listPayments', { group, all, ...paging }),
  )
  showList(context, page, {
    head: ['time', 'from', 'to', 'amount', 'kind', 'reference'],
    empty: all
      ? 'The group has no payment yet.'
      : 'This member has no payment yet. --all lists those of all members.',
    cellsOf: (one) => [
      timeText(one.time),
      cellOf(one.from),
      cellOf(one.to),
      moneyText(one.amount, one.asset),
      [one.kind, noteOf(one)].filter(Boolean).join('; '),
      labelsOf(one).join('; '),
    ],
  })
  sayIssuers(context, page.items)
}
