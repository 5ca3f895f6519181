/**
 * The operations for transfers between groups: the issuer links an asset to another group, a payer orders a transfer,
 * and the issuer's people end a stuck transfer by hand.
 * @module
 */
import { publishedData } from '@bcos-ts/sdk/internal'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import { NEW_NAME } from '../api/fields.ts'
import type { TermsOf } from '../api/terms.ts'
import type { Requests, Terms } from '../api/types.ts'
import type { Actions, ActionScope, Plan, Step } from '../chain/action.ts'
import { amountText, moneyText, unitsOf } from '../chain/amounts.ts'
import { assetIdOf } from '../chain/asset-claims.ts'
import {
  type CurrentLink,
  linkAt,
  openLinksOf,
  OTHER_ACCOUNT,
  reportCall,
  reportOf,
} from '../chain/links.ts'
import { actingFor, auditorOf, checkMoney, moneyOf } from '../chain/money.ts'
import { type KnownAsset, shortNameIn } from '../chain/names.ts'
import { isAddress, memberOf, partyText } from '../chain/parties.ts'
import { referenceTerms } from '../chain/references.ts'
import { shippedAssetAt } from '../chain/shipped-assets.ts'
import { abiOf, creationOf } from '../chain/shipped.ts'
import { problemOf, refuse, ServiceError, unlessOutage } from '../errors.ts'
import { LINK_ACCOUNT } from '../host.ts'
import { checkPayment } from '../invoices/check.ts'
import { planPayment } from '../payments/pay.ts'
import { explain } from '../refusals/reasons.ts'
import { partyName } from '../text.ts'
import { returnTermsOf } from './payouts.ts'
import { findPart } from './status.ts'

/** Throws `SERVICE_REFUSED` unless this member has created the asset with `asset create`. */
async function assertOwn({ group }: ActionScope, asset: KnownAsset): Promise<void> {
  const where = `${asset.name} in ${await group.name()}`
  if (!asset.issuer.isOwn)
    refuse('forOperator', {
      message: `only ${partyText(asset.issuer)} can link ${where}, as its issuer`,
    })
  if (!asset.isHidden && (await shippedAssetAt(group, asset.id)) === undefined)
    refuse('forOperator', {
      message: `"asset create" has not made ${where}, so it cannot be linked`,
    })
}

/**
 * Finds the asset to link `asset` with: this member's asset of the same name in the other group. Throws
 * `SERVICE_REFUSED` unless it exists, has the same decimals, and both are hidden or both public.
 */
async function counterpartOf(asset: KnownAsset, there: ActionScope): Promise<KnownAsset> {
  const name = shortNameIn(asset.name)
  const where = await there.group.name()
  const plain = await there.names.asset(name).catch(unlessOutage)
  const other =
    plain?.issuer.isOwn === true
      ? plain
      : await there.names.asset(`${memberOf(asset.issuer)}/${name}`).catch(unlessOutage)
  if (other === undefined)
    return refuse('forOperator', {
      message: `this member issues no ${name} in ${where}; create it there with "bcos-ts asset create"`,
    })
  await assertOwn(there, other)
  if (other.decimals !== asset.decimals)
    refuse('forOperator', {
      message: `${name} has ${asset.decimals} decimals here, and ${other.decimals} in ${where}`,
    })
  if (other.isHidden !== asset.isHidden)
    refuse('forOperator', { message: `${name} is hidden in one group and public in the other` })
  return other
}

/**
 * Finds the issuer's open link that allows transfers of this asset to another group. If there is none, it drops the
 * cached names and tries again, because the issuer may have created its account and the link a moment ago.
 */
function requiredLink(scope: ActionScope, asset: KnownAsset, text: string, name = text) {
  return knownLink(scope, asset, text, name).catch(async (error: unknown) => {
    unlessOutage(error)
    scope.group.parties.refresh()
    scope.names.refresh()
    return knownLink(scope, await scope.names.asset(assetIdOf(asset)), text, name)
  })
}

/**
 * Finds the issuer's open link that allows transfers of this asset to another group, which is given by name or number.
 * If this member is not in that group, the name is compared with the one that the issuer has written into the link
 * contract.
 */
async function knownLink(scope: ActionScope, asset: KnownAsset, text: string, name: string) {
  const known = (await scope.otherScope(text))?.group.number
  const links = await openLinksOf(scope, asset)
  const meant = links.filter(({ otherGroup, otherGroupName }) =>
    known === undefined
      ? [String(otherGroup), foldedName(otherGroupName)].includes(foldedName(text))
      : otherGroup === known,
  )
  if (new Set(meant.map(({ otherGroup }) => otherGroup)).size > 1)
    refuse('unusableLink', { message: `${asset.name} has links to several groups named "${text}"` })
  const others = links.map(({ otherGroupName }) => otherGroupName).join(', ')
  return (
    meant[0] ??
    refuse('noLink', {
      asset: asset.name,
      group: name,
      hint: others && `, but to ${others}`,
      issuer: partyText(asset.issuer),
    })
  )
}

async function checkLink(request: Requests['linkAsset'], scope: ActionScope) {
  const asset = await scope.names.pinnedAsset(request.asset)
  await assertOwn(scope, asset)
  const limit = amountText(unitsOf(request.limit, asset), asset)
  const terms = {
    account: LINK_ACCOUNT,
    asset: asset.name,
    limit,
    isCorrected: request.isCorrected,
  }
  if (!/[1-9]/.test(limit)) {
    const link = await requiredLink(scope, asset, request.toGroup)
    const { otherGroup: group, otherGroupName: toGroup, otherAsset, address, account } = link
    if (account !== `0x${(await scope.group.present(LINK_ACCOUNT)).address}`)
      refuse('forOperator', {
        message: `the key ${account} has made this link, and is not that of the service; retire it with "bcos-ts account replace"`,
      })
    return { ...terms, toGroup, transfer: { group, otherAsset, link: address } }
  }
  const there = await scope.otherScope(request.toGroup)
  if (there === undefined || there.group === scope.group)
    return refuse('notFoundForOperator', {
      message: `this member has no other group "${request.toGroup}"`,
    })
  if (!(await there.group.mayWrite()))
    refuse('forOperator', { message: `this member does not write in ${await there.group.name()}` })
  const otherAsset = assetIdOf(await counterpartOf(asset, there))
  const transfer = { group: there.group.number, otherAsset }
  return { ...terms, toGroup: await there.group.name(), transfer }
}

async function planLink(step: Step<'linkAsset'>): Promise<Plan | undefined> {
  const { group, names, terms, account } = step
  const { group: number, otherAsset = '', link: address } = terms.transfer
  const asset = await names.pinnedAsset(terms.asset)
  const limit = unitsOf(terms.limit, asset)
  const link = (await openLinksOf(step, asset)).find(
    (one) =>
      one.otherGroup === number &&
      one.account === `0x${account.address}` &&
      (address ?? one.address) === one.address,
  )
  if (link !== undefined && limit > 0n && link.otherAsset !== otherAsset)
    refuse('forOperator', {
      message: `${asset.name} is linked to another asset there; close that link first`,
    })
  if (link !== undefined)
    return group.unsigned(link.address, { signature: 'setLimit(uint256)', values: [limit] })
  if (limit === 0n) return undefined
  if (asset.isHidden) await group.open(asset.id, account)
  const values = [assetIdOf(asset), number, terms.toGroup, otherAsset, limit]
  return {
    data: creationOf(group, 'AssetLink', values),
    description: publishedData({ name: 'AssetLink' }, abiOf('AssetLink')),
  }
}

/**
 * Validates the receiver of a transfer between groups, and returns its name or address. If this member is in the target
 * group too, the account is looked up there. Otherwise only the name of the receiver's member can be checked.
 */
async function checkReceiver(scope: ActionScope, link: CurrentLink, text: string): Promise<string> {
  const there = await scope.otherScope(String(link.otherGroup))
  if (there !== undefined) return partyName(await there.group.parties.checked(text))
  if (isAddress(text)) return text.toLowerCase()
  const [name = '', ...rest] = partyName(text).split('/')
  const member = await scope.group.parties.member(name)
  if (rest.length > 0 && !new RegExp(`^${NEW_NAME}$`).test(rest.join('/')))
    refuse('noAccountName', { name: rest.join('/') })
  return [member.name, ...rest].join('/')
}

/**
 * Throws unless the issuer can take this transfer between groups: the amount must be within its daily limit, and its
 * account `transfers` must be able to receive the asset.
 */
async function assertTakes(scope: ActionScope, link: CurrentLink, units: bigint): Promise<void> {
  const { asset, limit, account } = link
  if (units > limit)
    refuse('aboveLinkLimit', {
      name: partyText(asset.issuer),
      money: moneyText(amountText(limit, asset), asset.name),
      group: link.otherGroupName,
    })
  await scope.group.parties.address(account, asset.isHidden ? asset.id : undefined)
}

async function checkOrder(
  request: Requests['transfer'],
  scope: ActionScope,
): Promise<TermsOf<'transfer'>> {
  const { asset, units } = await moneyOf(scope, request)
  if ((await scope.otherScope(request.toGroup))?.group === scope.group) refuse('sameGroup')
  const link = await requiredLink(scope, asset, request.toGroup)
  await assertTakes(scope, link, units)
  const to = await checkReceiver(scope, link, request.to)
  const { issuer } = link.asset
  const isOwnLink = issuer.isOwn && foldedName(request.account ?? '') === LINK_ACCOUNT
  if (isOwnLink || to === `${foldedName(memberOf(issuer))}/${LINK_ACCOUNT}`)
    refuse('linkAccount', { account: LINK_ACCOUNT })
  const money = await checkMoney(scope, request)
  const payment = { ...request, ...money, to }
  await checkInvoicesThere(scope, link, payment)
  return {
    to,
    toGroup: link.otherGroupName,
    ...money,
    ...(await auditorOf(scope, request)),
    ...referenceTerms(request),
    ...(await checkPayment(scope, payment)),
    transfer: { role: 'order', group: link.otherGroup },
  }
}

/**
 * Checks a transfer between groups against the invoices that this member owes the receiver in the target group. A
 * refusal omits the receivable's number, because in the payer's group that number means another receivable.
 */
async function checkInvoicesThere(scope: ActionScope, link: CurrentLink, order: Terms) {
  const there = await scope.otherScope(String(link.otherGroup))
  if (there === undefined) return
  const { operation } = scope
  await checkPayment({ ...there, ...(operation && { operation }) }, order).catch(
    (error: unknown) => {
      unlessOutage(error)
      const { message, invoice } = problemOf(error)
      const cause = explain('stoppedThere', { group: link.otherGroupName, message })
      throw new ServiceError('SERVICE_REFUSED', cause, {
        invoice: invoice && { ...invoice, receivable: undefined },
      })
    },
  )
}

/**
 * Builds the payer's payment to the issuer, which starts a transfer between groups. The issuer's link to the target
 * group is checked again, because it can have been closed or changed while the operation awaited approval.
 */
async function planOrder(step: Step<'transfer'>): Promise<Plan> {
  const { terms } = step
  const { group } = terms.transfer
  const { asset, units } = await moneyOf(step, terms)
  const link = await requiredLink(step, asset, String(group), terms.toGroup)
  await assertTakes(step, link, units)
  await checkInvoicesThere(step, link, terms)
  const transfer = { role: 'order', group, link: link.address } as const
  return planPayment({ ...step, terms: { ...terms, transfer } }, link.account)
}

async function checkEnding(request: Requests['endTransfer'], scope: ActionScope) {
  const order = await findPart(scope, request.transfer.toLowerCase())
  const terms = await returnTermsOf(scope, order, 'decided')
  const payment = request.deliveredBy?.toLowerCase()
  const isLost = (await reportOf(scope.group, order.link, order.part.id)).state !== 'waiting'
  const { deliversAgain = false } = request
  if (isLost ? payment !== undefined : deliversAgain)
    refuse('forOperator', {
      message:
        'a lost delivery takes --deliver or --return, and any other transfer --return or --delivered-by',
    })
  if (!isLost) return { ...terms, transfer: { ...terms.transfer, payment } }
  // The decision on a lost delivery has no role, because it pays nothing itself.
  const { account, amount, asset, transfer } = terms
  const reason = deliversAgain ? undefined : transfer.reason
  return { account, amount, asset, transfer: { ...transfer, role: undefined, reason } }
}

async function planEnding(step: Step<'endTransfer'>): Promise<Plan> {
  const { group, terms, account } = step
  const { id = '', link: address = '', payment, role } = terms.transfer
  const { to = '' } = terms
  if (role === 'return' && payment === undefined)
    return planPayment({ ...step, terms: { ...terms, to } })
  const link =
    (await linkAt(step, address)) ?? refuse('unusableLink', { message: 'the link is unknown' })
  const call = reportCall(
    payment === undefined ? [] : [{ id, payer: to, state: 'delivered', payment }],
  )
  const signer = await actingFor(group, account, link.account, OTHER_ACCOUNT)
  const viewingKey = link.asset.isHidden ? await group.open(link.asset.id, account) : undefined
  return { ...group.unsigned(address, call), signer, viewingKey }
}

export const TRANSFERS: Actions<'linkAsset' | 'transfer' | 'endTransfer'> = {
  linkAsset: {
    approval: 'always',
    check: checkLink,
    plan: planLink,
    text: ({ asset, toGroup, limit = '', isCorrected }) =>
      /[1-9]/.test(limit)
        ? `Link ${asset} with the group ${toGroup}, and deliver up to ${moneyText(limit, asset)} a day from the account ${LINK_ACCOUNT}${isCorrected === true ? '. The transfers that a group has lost count as corrected' : ''}`
        : `Close the link of ${asset} with the group ${toGroup}`,
  },
  transfer: {
    approval: 'byAmount',
    spendsOwnBalance: true,
    check: checkOrder,
    plan: planOrder,
    resultOf: ({ transactionHash }) => ({ transfer: transactionHash }),
    text: ({ amount, asset, to, toGroup }) =>
      `Give ${moneyText(amount, asset)} to its issuer, for ${to} in the group ${toGroup}`,
  },
  endTransfer: {
    approval: 'always',
    check: checkEnding,
    plan: planEnding,
    text: ({ amount, asset, transfer }) =>
      transfer?.payment === undefined
        ? `${transfer?.reason === undefined ? 'Deliver' : 'Return'} ${moneyText(amount, asset)} of the transfer ${transfer?.id}, which ${transfer?.party} has not got`
        : `Report that ${transfer.party} has got ${moneyText(amount, asset)} of the transfer ${transfer.id} by ${transfer.payment}`,
  },
}
