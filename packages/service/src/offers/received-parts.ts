/**
 * Finds what the debtor of a confirmed invoice has paid its owner for it. A buyer cannot see such payments, so the owner's
 * service does not sell that invoice (ADR 0059).
 * @module
 */
import { everyItem } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Receivable } from '../api/types.ts'
import type { ScopeWithNotes } from '../chain/action.ts'
import { moneyText } from '../chain/amounts.ts'
import { matcherOf } from '../chain/number-index.ts'
import { memberOf } from '../chain/parties.ts'
import { addressesOf } from '../invoices/former-owners.ts'
import { PaymentReader } from '../payments/payment-reader.ts'

/** The plain payments with a reference that one member has made to this one, up to a block. */
interface Received {
  readonly block: number
  readonly payments: readonly (readonly [reference: string, amount: string, asset: string])[]
}

/** The journal keeps the result, so that each payment is read once. */
async function receivedFrom(scope: ScopeWithNotes, debtor: string): Promise<Received['payments']> {
  const { group, store } = scope
  const name = `received/${debtor}`
  const known: Received = JSON.parse(store.note(name) ?? '{"block":0,"payments":[]}')
  const [from, to] = [await addressesOf(group, debtor), await group.parties.ownAddresses()]
  const { indexedBlock: block } = await group.client.index.status()
  if (from.length === 0 || block <= known.block) return known.payments
  const filter = { from, to, fromBlock: known.block + 1, toBlock: block }
  const transfers = await Array.fromAsync(everyItem(group.client.index.transfers, filter))
  const added = (await new PaymentReader(scope).showAll(transfers)).flatMap((one) =>
    one?.kind === 'payment' && one.reference
      ? [[one.reference, one.amount ?? '', one.asset] as const]
      : [],
  )
  const payments = [...known.payments, ...added]
  store.setNote(name, JSON.stringify({ block, payments }))
  return payments
}

/** Returns the amounts that this member has received from the debtor with a reference that names this invoice. */
export async function partsReceivedFor(
  scope: ScopeWithNotes,
  { debtor, invoiceNumber, amount: owed = '' }: Receivable,
): Promise<readonly string[]> {
  if (invoiceNumber === undefined || debtor.isOwn) return []
  const matches = matcherOf(invoiceNumber, owed)
  return (await receivedFrom(scope, foldedName(memberOf(debtor))))
    .filter(([text, amount]) => matches({ text }, amount))
    .map(([, amount, asset]) => moneyText(amount, asset))
}
