/**
 * Builds the two payments with which an issuer can end a transfer between groups, and their idempotency keys: the
 * *delivery* to the receiver, and the *return* to the payer.
 * @module
 */
import type { TermsOf } from '../api/terms.ts'
import type { ReturnReason } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import { assetIdOf } from '../chain/asset-claims.ts'
import { type CurrentLink, openLinksOf } from '../chain/links.ts'
import { auditorOf } from '../chain/money.ts'
import { referenceTerms } from '../chain/references.ts'
import { successionOf } from '../chain/successors.ts'
import { refuse, unlessOutage } from '../errors.ts'
import { LINK_ACCOUNT } from '../host.ts'
import type { PartPayment } from './status.ts'

type PayoutTerms = TermsOf<'endTransfer'>

/**
 * The idempotency key of the issuer's payout of a transfer between groups. Like the key of a refund, it contains
 * blanks. A caller's key cannot, so the two never collide.
 */
export const deliveryKey = (group: number, transfer: string): string =>
  `delivery ${group} ${transfer}`
export const returnKey = (transfer: string): string => `return ${transfer}`
/** The key of the decision to deliver again or to return, after the delivery of this many reports was lost. */
export const decisionKey = (transfer: string, losses: number): string =>
  losses === 1 ? `decision ${transfer}` : `decision ${transfer} ${losses}`

const amountOf = ({ payment }: PartPayment): string =>
  payment.amount ??
  refuse('noViewingKey', { message: 'no viewing key of this member reads its amount' })

export async function returnTermsOf(
  scope: Scope,
  order: PartPayment,
  reason: ReturnReason,
): Promise<PayoutTerms> {
  const { link, part, payment } = order
  const { from, asset, reference } = payment
  const { id, party } = part
  return {
    account: LINK_ACCOUNT,
    to: (await successionOf(scope.group, from?.address ?? '')).at(-1),
    amount: amountOf(order),
    asset,
    reference,
    ...referenceTerms(payment),
    ...(await auditorOf(scope, payment)),
    transfer: { role: 'return', id, link: link.address, group: link.otherGroup, party, reason },
  }
}

/**
 * Finds this issuer's open link contract in the receiver's group, which points back to the payer's group. The service
 * pays out only under such a link, because creating it is what the approval rule of the receiver's group has allowed.
 */
async function linkBack(here: Scope, there: Scope, { link }: PartPayment) {
  const asset = await there.names.asset(link.otherAsset).catch(unlessOutage)
  const links = asset?.issuer.isOwn === true ? await openLinksOf(there, asset) : []
  const own = await there.group.present(LINK_ACCOUNT).catch(unlessOutage)
  return links.find(
    (one) =>
      one.otherGroup === here.group.number &&
      one.otherAsset === assetIdOf(link.asset) &&
      one.account === `0x${own?.address}`,
  )
}

async function reasonAgainst(
  there: Scope,
  { part, payment }: PartPayment,
  here: Pick<CurrentLink, 'isOpen' | 'limit'>,
): Promise<ReturnReason | undefined> {
  if (!here.isOpen) return 'closed'
  if (part.party === undefined || payment.referenceProblem !== undefined) return 'unreadable'
  if (BigInt(payment.smallestUnits ?? 0) > here.limit) return 'limit'
  const to = await there.group.parties.checked(part.party).catch(unlessOutage)
  const own = await there.group.parties.namedAddresses(LINK_ACCOUNT)
  const { name } = await there.group.parties.self()
  const isLinkItself = to === `${name}/${LINK_ACCOUNT}` || own.includes(to ?? '')
  return to === undefined || isLinkItself ? 'receiver' : undefined
}

/**
 * After the payout of a transfer between groups has failed: whether its receiver cannot receive money at all, for
 * example because it was removed from that group.
 */
export async function isUnpayable(there: Scope, { link, part }: PartPayment): Promise<boolean> {
  const { parties } = there.group
  const asset = await there.names.asset(link.otherAsset)
  parties.forget()
  const address = await parties
    .checked(part.party ?? '')
    .then((to) => parties.address(to, asset.isHidden ? asset.id : undefined))
    .catch(unlessOutage)
  return address === undefined
}

/**
 * Builds the issuer's payment to the receiver of a transfer between groups. If the receiver must not be paid,
 * `terms.transfer.reason` says why. `back` is the link contract in the receiver's group, whose daily limit the payment
 * counts against.
 */
export async function deliveryOf(
  here: Scope,
  there: Scope,
  order: PartPayment,
  state: Pick<CurrentLink, 'isOpen' | 'limit'>,
): Promise<{ readonly terms: PayoutTerms; readonly back: CurrentLink | undefined }> {
  const { part, payment } = order
  const back = await linkBack(here, there, order)
  const reason = back === undefined ? 'closed' : await reasonAgainst(there, order, state)
  const money = { amount: amountOf(order), asset: back?.asset.name ?? payment.asset }
  const terms = {
    account: LINK_ACCOUNT,
    to: part.party,
    ...money,
    reference: payment.reference,
    ...referenceTerms(payment),
    ...(back && (await auditorOf(there, money))),
    transfer: {
      role: 'delivery',
      id: part.id,
      link: back?.address,
      group: here.group.number,
      party: payment.from?.name,
      reason,
    },
  } as const
  return { terms, back }
}
