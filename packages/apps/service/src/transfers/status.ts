/**
 * The state of a transfer between groups, as payer, receiver, issuer and regulator see it. The issuer's report that it
 * has delivered or refunded a transfer counts only if it fits the payments that this member can read.
 * @module
 */
import { sleep } from '@bcos-ts/common/internal'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { fullPage } from '@bcos-ts/sdk/internal'
import type { Page, Payment, Transfer, TransferPart } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import type { Freshness } from '../chain/freshness.ts'
import { type Link, linkAccountsOf, linkAt, type Report, reportOf } from '../chain/links.ts'
import { isAddress, memberOf } from '../chain/parties.ts'
import { successionOf } from '../chain/successors.ts'
import { fail, refuse } from '../errors.ts'
import { listPayments } from '../payments/list.ts'
import { PaymentReader, type ScopeWithOperations } from '../payments/payment-reader.ts'
import { partyName } from '../text.ts'

const POLL_MS = 250
const LAG_POLLS = 20
/** A transfer between groups that waits longer than this is overdue. A working issuer needs only a few blocks. */
export const OVERDUE_MS = 20_000

export interface TransferScope extends ScopeWithOperations {
  readonly freshness: Freshness
  /** Returns the scope of another group, or `undefined` if this member is not in that group. */
  otherScope(group: string): Promise<TransferScope | undefined>
  /**
   * For a transfer between groups that this member carries as the issuer: returns why the service can neither deliver
   * nor refund it.
   */
  problemOf(transfer: string): string | undefined
  /** Returns the reasons why this member, as an issuer, has stopped carrying transfers between this group and others. */
  linkStops(): Promise<readonly string[]>
}

/**
 * One payment of a transfer between groups: the payer's order, the issuer's delivery to the receiver, or its return to
 * the payer.
 */
export interface PartPayment {
  readonly link: Link
  readonly part: TransferPart
  readonly payment: Payment
}

/**
 * Returns the first payment of a transaction from the node's index, as an array that is empty if there is none.
 * `undefined` while the node or its index lacks the transaction.
 */
export async function indexedPaymentsOf(
  { group: { client } }: Scope,
  transaction: string,
): Promise<readonly IndexedTransfer[] | undefined> {
  const block = (await client.getTransactionReceipt(transaction))?.blockNumber
  if (block === undefined) return undefined
  const filter = { transaction, fromBlock: block, toBlock: block, limit: 1 }
  const page = await fullPage(client.index.transfers, filter)
  return page.indexedBlock < block ? undefined : page.items
}

async function withLink(scope: Scope, payment: Payment | undefined) {
  const part = payment?.transfer
  const link = part && (await linkAt(scope, part.link))
  return payment && part && link && { payment, link, part }
}

/**
 * Reads a payment that is part of a transfer between groups, with the issuer's link contract. `undefined` for any other
 * payment.
 */
export async function readPart(
  scope: Scope,
  reader: PaymentReader,
  indexed: IndexedTransfer | undefined,
): Promise<PartPayment | undefined> {
  return withLink(scope, indexed && (await reader.show(indexed)))
}

type Ending = Pick<Transfer, 'state' | 'payment' | 'isVerified' | 'reason' | 'problem' | 'cause'>

const isSameName = (first: string, second: string): boolean =>
  partyName(first) === partyName(second)

/**
 * Whether the payment that an issuer has reported as a transfer's payout or refund has the right asset, payer and
 * receiver. Every member of that payment's group can check these three, even if the amount is hidden.
 */
async function reachesParty(there: Scope, order: PartPayment, state: string, paid: Payment) {
  const { link, part, payment } = order
  const [assetId, wanted] =
    state === 'returned' ? [payment.assetId, payment.from?.address] : [link.otherAsset, part.party]
  const isOfIssuer = paid.from !== undefined && memberOf(paid.from) === memberOf(link.asset.issuer)
  if (paid.assetId !== assetId || !isOfIssuer || paid.to === undefined) return false
  if (wanted === undefined) return true
  if (!isAddress(wanted)) return isSameName(paid.to.name, wanted)
  // The receiver's key may have been replaced, so compare the final successors of both addresses. After a change of the root
  // key, all old accounts point directly to the newest successor.
  const [ofWanted, ofPaid] = await Promise.all(
    [wanted, paid.to.address].map((one) => successionOf(there.group, one)),
  )
  return ofWanted?.at(-1) === ofPaid?.at(-1)
}

/**
 * Whether the payment that an issuer has reported names this transfer in its encrypted note. Otherwise the issuer could
 * report one payment for many transfers. A member that cannot decrypt the note accepts the payment.
 */
function hasRightNote({ link, part }: PartPayment, paid: Payment): boolean {
  if (paid.transfer !== undefined) return paid.transfer.id === part.id
  const isReader = link.asset.isHidden ? paid.smallestUnits !== undefined : paid.to?.isOwn === true
  return !isReader
}

/** Reads the payments of a transaction. While the node or its index lacks the transaction, it polls up to `polls` more times. */
async function paymentsSoon(scope: Scope, hash: string, polls: number) {
  let payments = await indexedPaymentsOf(scope, hash)
  for (let left = polls; payments === undefined && left > 0; left--) {
    await sleep(scope.group.client.timers, POLL_MS)
    payments = await indexedPaymentsOf(scope, hash)
  }
  return payments
}

/**
 * Reads the payment that an issuer has reported as a transfer's payout or refund, or `undefined` if the chain has none.
 * If it is missing while the node is behind, this throws instead.
 */
async function reportedPayment(there: TransferScope, hash: string, polls: number) {
  const [indexed] = (await paymentsSoon(there, hash, polls)) ?? []
  if (indexed === undefined) await there.freshness.assertCurrent()
  return indexed && new PaymentReader(there).show(indexed)
}

/**
 * Checks an issuer's report that a transfer between groups was delivered or refunded against the chain, and returns the
 * transfer's state. The state stays `waiting` if this member can see that the report is wrong.
 */
export async function checkReport(
  scope: TransferScope,
  order: PartPayment,
  { state, payment: hash }: Report,
  polls: number,
): Promise<Ending> {
  const { link, payment } = order
  const there = state === 'returned' ? scope : await scope.otherScope(String(link.otherGroup))
  if (there === undefined) return { state, payment: hash, isVerified: false }
  const disputed = (text: string): Ending => ({
    state: 'waiting',
    problem: `reports it as ${state} by ${hash}, but ${text}`,
    cause: { reason: 'disputedTransfer' },
  })
  const paid = await reportedPayment(there, hash, polls).catch((error: unknown) => {
    // If the receiver's group is down or behind on our node, that is no evidence against the issuer. So accept its report as
    // unverified.
    if (there === scope) throw error
    return null
  })
  if (paid === null) return { state, payment: hash, isVerified: false }
  if (paid === undefined) return disputed('the node of this member has no such payment')
  const isAmountKnown = paid.smallestUnits !== undefined && payment.smallestUnits !== undefined
  const fits =
    (!isAmountKnown || paid.smallestUnits === payment.smallestUnits) &&
    hasRightNote(order, paid) &&
    (await reachesParty(there, order, state, paid))
  if (!fits) return disputed('that payment is another one')
  const isVerified = isAmountKnown && paid.transfer !== undefined
  return { state, payment: hash, isVerified, reason: paid.transfer?.reason }
}

function waitingText(scope: TransferScope, { part, payment }: PartPayment): string | undefined {
  const problem = scope.problemOf(part.id)
  if (problem !== undefined) return `cannot end it yet: ${problem}`
  return scope.group.nowMs() - Date.parse(payment.time) > OVERDUE_MS
    ? `has not answered since ${payment.time.slice(0, 19)}Z. It continues when its service works again`
    : undefined
}

/**
 * Describes a transfer between groups from the payer's payment alone. The state is always `waiting`, even if the
 * transfer has ended since.
 */
export async function orderOf({ group }: Scope, found: PartPayment): Promise<Transfer> {
  const { link, part, payment } = found
  const { amount, asset, reference, time } = payment
  return {
    id: part.id,
    state: 'waiting',
    from: payment.from?.name ?? '',
    fromGroup: await group.name(),
    to: part.party,
    toGroup: part.group,
    amount,
    asset,
    issuer: link.asset.issuer,
    reference,
    time,
  }
}

/**
 * Describes a transfer between groups with its present state, given the payer's payment or the payout to the receiver.
 * With `awaitsNode`, the node gets a moment to receive the block of a payout that the issuer has reported.
 */
export async function shownTransfer(
  scope: TransferScope,
  found: PartPayment,
  { awaitsNode = false }: { readonly awaitsNode?: boolean } = {},
): Promise<Transfer> {
  const { link, part, payment } = found
  const order = await orderOf(scope, found)
  if (part.role === 'delivery')
    return {
      ...order,
      state: 'delivered',
      from: part.party ?? '',
      fromGroup: part.group,
      to: payment.to?.name,
      toGroup: order.fromGroup,
      payment: payment.transaction,
      isVerified: true,
    }
  const report = await reportOf(scope.group, link, part.id)
  if (report.state === 'waiting') {
    const problem = waitingText(scope, found)
    return { ...order, problem, ...(problem && { cause: { reason: 'lateTransfer' } }) }
  }
  return { ...order, ...(await checkReport(scope, found, report, awaitsNode ? LAG_POLLS : 0)) }
}

/**
 * Finds the transfer between groups whose payer's payment or payout has this transaction hash. Throws
 * `SERVICE_NOT_FOUND` for any other transaction, and `SERVICE_UNAVAILABLE` while the node's index lacks it.
 */
export async function findPart(scope: Scope, hash: string): Promise<PartPayment> {
  const { client } = scope.group
  const isKnown = (await client.getTransactionReceipt(hash)) !== undefined
  const payments = isKnown ? await paymentsSoon(scope, hash, LAG_POLLS) : []
  if (payments === undefined) fail('SERVICE_UNAVAILABLE', `the index lacks ${hash}`)
  const found = await readPart(scope, new PaymentReader(scope), payments[0])
  return found !== undefined && found.part.role !== 'return'
    ? found
    : refuse('noSuchTransfer', { hash })
}

export async function getTransfer(
  scope: TransferScope,
  hash: string,
  waitSeconds: number,
): Promise<Transfer> {
  const { clock, client } = scope.group
  const endMs = clock.nowMs() + 1000 * waitSeconds
  const found = await findPart(scope, hash)
  for (;;) {
    const transfer = await shownTransfer(scope, found)
    if (transfer.state !== 'waiting' || clock.nowMs() >= endMs) return transfer
    await sleep(client.timers, POLL_MS)
  }
}

/** Lists the transfers between groups from and to this member, or with `all` those of all members. The newest come first. */
export async function listTransfers(
  scope: TransferScope,
  { all, ...paging }: { all?: boolean | undefined; cursor: string | undefined; limit: number },
): Promise<Page<Transfer>> {
  const { group } = scope
  const party = linkAccountsOf(group, await group.parties.members())
  const isWanted = async ({ transfer, from, to }: Payment): Promise<boolean> =>
    transfer !== undefined &&
    transfer.role !== 'return' &&
    (all === true || from?.isOwn === true || to?.isOwn === true)
  const page = await listPayments(scope, { ...paging, party, all: true }, isWanted)
  const items: Transfer[] = []
  for (const payment of page.items) {
    const found = await withLink(scope, payment)
    if (found !== undefined) items.push(await shownTransfer(scope, found))
  }
  const gaps = [...(page.gaps ?? []), ...(await scope.linkStops())]
  return { ...page, items, ...(gaps.length > 0 && { gaps }) }
}
