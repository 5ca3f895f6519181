/**
 * Reads the links of a group. A *link* is a contract by which an issuer promises to pay out its asset in another group. The
 * issuer's account `transfers` creates it.
 * @module
 */
import { fromHex, to0x } from '@bcos-ts/common'
import type { ChainPosition } from '@bcos-ts/protocol/internal/ports'
import { everyItem, type NativeCall, ownershipOf } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { AssetLink, Page, Party } from '../api/types.ts'
import { unlessOutage } from '../errors.ts'
import { LINK_ACCOUNT, type NamedMember } from '../host.ts'
import { explain, type Explanation } from '../refusals/reasons.ts'
import type { Scope } from './action.ts'
import { amountText } from './amounts.ts'
import type { LinkOrigin } from './group-memory.ts'
import type { Group } from './group.ts'
import type { KnownAsset } from './names.ts'
import { memberOf } from './parties.ts'
import { creationOf, inputOf } from './shipped.ts'

/** How many of another member's latest link contracts, which connect its assets to other groups, are read. */
const LINKS_MAX = 200
const TERMS = ['string', 'uint32', 'string', 'string', 'uint256', 'uint64']
export const TRANSFER_ENDED = 'TransferEnded(bytes32,address)'
const STATES = ['waiting', 'delivered', 'returned'] as const

export interface Link {
  readonly address: string
  readonly creation: ChainPosition
  /** The address of the issuer's account `transfers`, which a payer pays to order a transfer to the other group. */
  readonly account: string
  readonly asset: KnownAsset
  readonly otherGroup: number
  readonly otherGroupName: string
  /** The `assetId` of the asset in which the issuer pays out transfers in the other group. */
  readonly otherAsset: string
}

export interface LinkState {
  readonly limit: bigint
  readonly closedInBlock: number | undefined
  /**
   * Whether the link accepts transfers to the other group. False if the issuer has closed it, or has retired the
   * account that created it, because a thief may have used that key.
   */
  readonly isOpen: boolean
}

export type CurrentLink = Link & LinkState

/**
 * What the issuer has recorded in the link contract about a transfer between groups: its state, and the hash of the
 * payout or refund.
 */
export interface Report {
  readonly state: (typeof STATES)[number]
  readonly payment: string
}

export const isLinkAccount = (party: Party | undefined): party is Party =>
  party?.name.endsWith(`/${LINK_ACCOUNT}`) === true

/**
 * Returns the present and earlier addresses of the accounts named `transfers`, with which these members carry transfers
 * between groups.
 */
export function linkAccountsOf(group: Group, members: readonly NamedMember[]): readonly string[] {
  return members.flatMap(({ accounts }) =>
    accounts
      .filter((one) => one.group === group.number)
      .filter(hasLinkLabel)
      .map(({ address }) => address),
  )
}

export const OTHER_ACCOUNT: Explanation = explain('forOperator', {
  message: 'the link has another account',
})

export const groupsWithLinkAccount = ({ accounts }: NamedMember): readonly number[] =>
  accounts.filter(hasLinkLabel).flatMap(({ group }) => group ?? [])

const hasLinkLabel = ({ label, removedLabel }: NamedMember['accounts'][number]): boolean =>
  foldedName(label ?? removedLabel?.label ?? '') === LINK_ACCOUNT

const readTerms = (group: Group, address: string) =>
  group.hidden.at(address).read({ signature: 'terms()', values: [], outputs: TERMS })

async function originOf(group: Group, address: string): Promise<LinkOrigin | undefined> {
  const known = group.shipped.links.get(address)
  if (known !== undefined) return known.origin
  const { creation } = await group.client.index.address({ address })
  if (creation === null) return undefined
  const isLink = (await inputOf(group, creation)).indexOf(creationOf(group, 'AssetLink')) === 0
  const terms = isLink ? (await readTerms(group, address)).slice(0, 4).map(String) : undefined
  const origin = terms && { creation, terms }
  group.shipped.links.set(address, { origin })
  return origin
}

/**
 * Reads the contract at `address` as a link, which connects an asset to another group. `undefined` unless it has the
 * code of `AssetLink`, and the asset's issuer has created it.
 */
export async function linkAt({ group, names }: Scope, address: string): Promise<Link | undefined> {
  const origin = await originOf(group, address).catch(unlessOutage)
  if (origin === undefined) return undefined
  const { creation } = origin
  const [assetId = '', otherGroup, otherGroupName = '', otherAsset = ''] = origin.terms
  const creator = await group.parties.ofAddress(creation.sender, () => creation.time)
  const asset = await names.asset(assetId).catch(unlessOutage)
  if (asset === undefined || creator.name !== `${memberOf(asset.issuer)}/${LINK_ACCOUNT}`)
    return undefined
  const account = creation.sender
  const other = { otherGroup: Number(otherGroup), otherGroupName, otherAsset }
  return { address, creation, account, asset, ...other }
}

export async function stateOf(group: Group, { address, account }: Link): Promise<LinkState> {
  const [terms, ownership] = await Promise.all([
    readTerms(group, address),
    ownershipOf(group.client, account),
  ])
  const closedInBlock = Number(terms[5]) || undefined
  const isOpen = closedInBlock === undefined && ownership?.isRetired !== true
  return { limit: BigInt(String(terms[4])), closedInBlock, isOpen }
}

/** Returns the link contracts with which a member has connected its assets to other groups, the newest first. */
export async function linksOf(scope: Scope, member: NamedMember): Promise<readonly Link[]> {
  const sender = linkAccountsOf(scope.group, [member])
  const filter = { event: 'AssetLinked()', sender }
  const links: Link[] = []
  let count = 0
  for await (const one of sender.length === 0
    ? []
    : everyItem(scope.group.client.index.events, filter)) {
    if (!member.isSelf && ++count > LINKS_MAX) break
    const link = await linkAt(scope, one.contract)
    if (link?.creation.transactionHash === one.transactionHash) links.push(link)
  }
  return links
}

/** Returns the open link contracts, which allow transfers of this asset to other groups, the newest first. */
export async function openLinksOf(scope: Scope, asset: KnownAsset): Promise<CurrentLink[]> {
  const { group } = scope
  const issuer = await group.parties.member(memberOf(asset.issuer)).catch(unlessOutage)
  const open: CurrentLink[] = []
  for (const link of issuer === undefined ? [] : await linksOf(scope, issuer)) {
    const state = link.asset.id === asset.id ? await stateOf(group, link) : undefined
    if (state?.isOpen === true) open.push({ ...link, ...state })
  }
  return open
}

/**
 * The id of the report that follows `count` earlier ones on a transfer. The link contract keeps each report, so one after a lost
 * delivery needs another id. No transaction has a hash of that form.
 */
export const reportIdOf = (transfer: string, count = 0): string =>
  count === 0
    ? transfer
    : `0x${BigInt.asUintN(160, BigInt(transfer) + BigInt(count - 1))
        .toString(16)
        .padStart(64, '0')}`

export const isCorrection = (id: string): boolean => id === reportIdOf(id, 1)

/** Returns the issuer's last report on a transfer, and the number of its reports. */
export async function reportOf(
  group: Group,
  link: Link,
  transfer: string,
): Promise<Report & { readonly count: number }> {
  let last: Report | undefined
  for (let count = 0; ; count++) {
    const next = await readReport(group, link, reportIdOf(transfer, count))
    if (next.state === 'waiting') return { ...(last ?? next), count }
    if (next.state === 'returned') return { ...next, count: count + 1 }
    last = next
  }
}

export async function readReport(group: Group, link: Link, transfer: string): Promise<Report> {
  const [state, , payment] = await group.hidden.at(link.address).read({
    signature: 'reports(bytes32)',
    values: [fromHex(transfer)],
    outputs: ['uint8', 'uint64', 'bytes32'],
  })
  return {
    state: STATES[Number(state)] ?? 'waiting',
    payment: payment instanceof Uint8Array ? to0x(payment) : String(payment),
  }
}

/** Builds the call by which an issuer records in its link contract that transfers between groups were delivered or refunded. */
export function reportCall(
  ended: readonly (Report & Record<'id' | 'payer', string>)[],
): NativeCall {
  return {
    signature: 'report(bytes32[],address[],uint8[],bytes32[])',
    values: [
      ended.map(({ id }) => fromHex(id)),
      ended.map(({ payer }) => payer),
      ended.map(({ state }) => STATES.indexOf(state)),
      ended.map(({ payment }) => fromHex(payment)),
    ],
  }
}

/** Lists which assets can be transferred to which other groups, by the latest link contract for each such pair. */
export async function listLinks(scope: Scope): Promise<Page<AssetLink>> {
  const { group } = scope
  const members = await group.parties.presentMembers()
  const items = new Map<string, AssetLink>()
  for (const member of members)
    for (const link of await linksOf(scope, member)) {
      const { address, asset, otherGroup, otherGroupName: toGroup } = link
      const pair = `${asset.id} ${otherGroup}`
      const state = items.has(pair) ? undefined : await stateOf(group, link).catch(unlessOutage)
      if (state === undefined) continue
      items.set(pair, {
        address,
        asset: asset.name,
        issuer: asset.issuer,
        toGroup,
        limit: amountText(state.limit, asset),
        isOpen: state.isOpen,
        receivers: members.map(({ name }) => name),
      })
    }
  return { items: [...items.values()] }
}
