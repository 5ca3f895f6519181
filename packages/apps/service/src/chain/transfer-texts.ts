/**
 * The texts that describe a transfer between groups in messages, statements and commands, and in its payments'
 * encrypted notes.
 * @module
 */
import type { ReturnReason, Terms, Transfer, TransferPart } from '../api/types.ts'
import { moneyText } from './amounts.ts'

export const REASONS: Readonly<Record<ReturnReason, string>> = {
  closed: 'the link between the groups is closed',
  limit: 'the limit of the link for this day is reached',
  receiver: 'the receiver has no account in that asset there, or may no longer use it',
  unreadable: 'the issuer cannot read the order or its reference',
  unpaid: 'the issuer could not pay there, for example for lack of money',
  decided: 'people of the issuer have decided it',
}

/** Builds the text of the encrypted note that makes a payment part of a transfer between groups. `notes.ts` parses this text. */
export function noteText({ to, transfer }: Terms): string | undefined {
  if (transfer === undefined) return undefined
  const { role, id, reason = 'none', party = '' } = transfer
  return role === 'order' ? `order ${to}` : `${role} ${id} ${reason} ${party}`
}

/** Describes in one sentence an issuer's payout or refund of a transfer between groups. `undefined` for any other payment. */
export function payoutText({
  amount,
  asset,
  to = 'a receiver',
  transfer,
}: Terms): string | undefined {
  const money = moneyText(amount, asset)
  if (transfer?.role === 'return') return `Return ${money} of the transfer ${transfer.id}`
  return (
    transfer && `Deliver ${money} of ${transfer.party} to ${to}, for the transfer ${transfer.id}`
  )
}

/** Describes the role of a payment in a transfer between groups, for a line of an account statement. */
export function partText({ role, group, party, reason }: TransferPart): string {
  const place = `${party === undefined ? '' : `${party} in `}the group ${group}`
  if (role === 'return')
    return `returned transfer to ${place}${reason === undefined ? '' : `: ${REASONS[reason]}`}`
  return `transfer ${role === 'order' ? 'to' : 'from'} ${place}, through the issuer`
}

export function transferText(transfer: Transfer): string {
  const { state, amount, asset, from, to = 'a receiver', toGroup, issuer, reason } = transfer
  const money = moneyText(amount, asset)
  if (state === 'delivered')
    return `${issuer.name} has delivered ${money} of ${from} to ${to} in ${toGroup}`
  if (state === 'waiting')
    return `${issuer.name} has ${money} of ${from} for ${to} in ${toGroup}, and ${transfer.problem ?? 'has yet to deliver it'}`
  const cause = reason === undefined ? '' : `, because ${REASONS[reason]}`
  return `${issuer.name} has returned ${money} to ${from}${cause}. ${to} in ${toGroup} has got nothing`
}
