/**
 * Shows and lists receivables. A listing of the open ones reads only those that this member owes or owns.
 * @module
 */
import { everyItem } from '@bcos-ts/sdk'
import type { Page, Receivable, ReceivableFilter } from '../api/types.ts'
import type { ActionScope, ScopeWithNotes, Scope } from '../chain/action.ts'
import { amountText } from '../chain/amounts.ts'
import { findDocument, shownDocument } from '../chain/documents.ts'
import type { Group } from '../chain/group.ts'
import { unlessOutage } from '../errors.ts'
import { explain } from '../refusals/reasons.ts'
import { type Claim, claimCount, claimOf, CONFIRMED, findClaim, isOpenFor } from './claims.ts'
import { debtIn, noteDebt } from './debts.ts'
import { ownOpenClaims } from './open-claims.ts'
import { recordOf, sumsOf } from './record.ts'
import { knownTerms } from './sealed-terms.ts'

/** A page ends after this many receivables have been read, even if it is not full. */
const READS_MAX = 500

/** Describes the receivable with this number. Throws `SERVICE_NOT_FOUND` if the group has none. */
export async function getReceivable(scope: Scope, number: number): Promise<Receivable> {
  return shownClaim(scope, await claimOf(scope.group, number))
}

/** Describes a receivable. If this member is its debtor, the result also has the sums that it has paid. */
export async function shownWithSums(scope: ActionScope, claim: Claim): Promise<Receivable> {
  return withSums(scope, claim, await shownClaim(scope, claim))
}

async function withSums(scope: ActionScope, claim: Claim, one: Receivable): Promise<Receivable> {
  const debt = await debtIn(scope, claim)
  return debt === undefined ? one : { ...one, ...sumsOf(debt, await recordOf(scope, debt)) }
}

export async function shownClaim(scope: Scope, claim: Claim): Promise<Receivable> {
  const { group } = scope
  const { number, document } = claim
  const record = await findDocument(group, document).catch(unlessOutage)
  const debtor = await group.parties.ofAddress(claim.debtor, () => confirmedAt(group, claim))
  // Show the invoice as unconfirmed if its debtor is an account without a name. Such an account cannot make a debt binding
  // for the member that has registered it.
  const isConfirmed = claim.isConfirmed && debtor.registeredBy === undefined
  const terms = await shownTerms(scope, claim).catch(unlessOutage)
  if (debtor.isOwn && terms !== undefined) noteDebt(group, claim)
  return {
    number,
    creditor: await group.parties.ofAddress(claim.creditor),
    debtor,
    owner: await group.parties.ofAddress(claim.owner),
    document,
    documentName: record && (await shownDocument(group, record)).name,
    isConfirmed,
    state: claim.ending ?? (isConfirmed ? 'confirmed' : 'unconfirmed'),
    hasTerms: claim.debt !== undefined,
    ...terms,
  }
}

async function shownTerms({ group, names }: Scope, claim: Claim) {
  const terms = await knownTerms(group, claim)
  if (terms === undefined) return undefined
  const { invoiceNumber, dueDate, assetId, units } = terms
  const asset = await names.asset(assetId)
  const money = { amount: amountText(units, asset), asset: asset.name, issuer: asset.issuer }
  return { invoiceNumber, dueDate, assetId, ...money }
}

/** Returns the time of a receivable's first confirmation, or `Infinity` if there is none. */
async function confirmedAt(
  { client }: Group,
  { contract, number, debtor }: Claim,
): Promise<number> {
  const filter = { contract, event: CONFIRMED, party: debtor, order: 'oldest' } as const
  for await (const { topics, time } of everyItem(client.index.events, filter))
    if (Number(topics[1]) === number) return time
  return Infinity
}

const isFiltered = ({ open, awaiting, dueBy, partlyPaid }: ReceivableFilter): boolean =>
  open === true || awaiting === true || dueBy !== undefined || partlyPaid === true

/**
 * Searches the receivables from the newest down. Each step yields the number below which the search continues, and the receivable
 * that it has found, if any.
 */
async function* search(
  scope: ScopeWithNotes,
  before: number,
  filter: ReceivableFilter,
): AsyncGenerator<readonly [before: number, claim: Claim | undefined]> {
  const { group } = scope
  if (!isFiltered(filter)) {
    for (let last = Math.min(before - 1, await claimCount(group)); last > 0; last--)
      yield [last, await findClaim(group, last)]
    return
  }
  const own = await group.parties.namedAddresses()
  for (const [number, { isConfirmed }] of [...(await ownOpenClaims(scope))].toSorted(
    ([a], [b]) => b - a,
  )) {
    const isExcluded = isConfirmed
      ? filter.awaiting === true
      : filter.dueBy !== undefined || filter.partlyPaid === true
    if (number >= before || isExcluded) continue
    const claim = await claimOf(group, number)
    yield [number, isOpenFor(claim, own) ? claim : undefined]
  }
}

function isWanted(one: Receivable, { awaiting, dueBy }: ReceivableFilter): boolean {
  if (awaiting === true && (one.isConfirmed || !one.debtor.isOwn)) return false
  return dueBy === undefined || (one.isConfirmed && (one.dueDate ?? '') <= dueBy)
}

export async function listReceivables(
  scope: ActionScope,
  filter: ReceivableFilter & { readonly before: number; readonly limit: number },
  isListed: (invoice: Receivable) => Promise<boolean> | boolean,
): Promise<Page<Receivable>> {
  const items: Receivable[] = []
  const undated: number[] = []
  let reads = 0
  let next = 0
  for await (const [before, claim] of search(scope, filter.before, filter)) {
    const one = claim && (await shownClaim(scope, claim))
    const wanted = claim && one && isWanted(one, filter) && (await withSums(scope, claim, one))
    if (wanted && filter.dueBy !== undefined && wanted.dueDate === undefined)
      undated.push(wanted.number)
    else if (wanted && (await isListed(wanted))) items.push(wanted)
    if (items.length < filter.limit && ++reads < READS_MAX) continue
    next = before
    break
  }
  const { message, ...cause } = explain('undatedInvoices', { receivables: undated.join(', ') })
  return {
    items,
    ...(next > 1 && { next: String(next) }),
    ...(undated.length > 0 && { gaps: [message], gapCauses: { [message]: cause } }),
  }
}
