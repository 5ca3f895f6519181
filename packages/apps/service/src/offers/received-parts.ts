/**
 * Finds what the debtor of a confirmed invoice has paid its owner for it. A buyer cannot see such payments, so the owner's
 * service does not sell that invoice (ADR 0059).
 * @module
 */
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { everyItem } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Offer, Receivable } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import { matcherOf } from '../chain/number-index.ts'
import { memberOf } from '../chain/parties.ts'
import { unlessOutage } from '../errors.ts'
import { addressesOf } from '../invoices/former-owners.ts'
import { PaymentReader } from '../payments/payment-reader.ts'

const SPAN_PAYMENTS = 200

/** The plain payments of one member to this one in a range of blocks. */
interface Span {
  readonly referenced: (readonly [reference: string, amount: string, asset: string])[]
  /** The transactions of those whose reference this member cannot read now. */
  readonly unread: string[]
  /** The block at which the next span begins. Its hash ties this span to one chain. */
  next?: readonly [block: number, hash: string]
}

async function readSpan(scope: Scope, reader: PaymentReader, all: AsyncIterable<IndexedTransfer>) {
  const span: Span = { referenced: [], unread: [] }
  const transfers: IndexedTransfer[] = []
  for await (const one of all) {
    if (transfers.length >= SPAN_PAYMENTS && one.blockNumber !== transfers.at(-1)?.blockNumber) {
      span.next = [one.blockNumber, await scope.group.client.getBlockHashByNumber(one.blockNumber)]
      break
    }
    transfers.push(one)
  }
  for (const [at, one] of (await reader.showAll(transfers)).entries()) {
    const transfer = transfers[at]!
    if (one?.kind !== 'payment' || transfer.sender !== transfer.from) continue
    const { reference, amount, asset, assetId = '' } = one
    // A payment also shows no reference if the node lacks its transaction.
    const hasNone = async () =>
      (await reader.references.read(transfer, await scope.names.asset(assetId))).isProven
    if (reference && amount) span.referenced.push([reference, amount, asset])
    else if (reference || (await hasNone().catch(unlessOutage)) === undefined)
      span.unread.push(one.transaction)
  }
  return span
}

/** A part can be older than its invoice, so this yields all payments. The readings keep each full span that is wholly known. */
async function* receivedFrom(scope: Scope, debtor: string): AsyncGenerator<Span> {
  const { client, parties } = scope.group
  const [from, to] = [await addressesOf(scope.group, debtor), await parties.ownAddresses()]
  const [reader, height] = [new PaymentReader(scope), await client.getBlockNumber()]
  for (let fromBlock = from.length > 0 ? 0 : undefined; fromBlock !== undefined;) {
    const name = `received ${from.join()} ${to.join()} ${fromBlock}`
    let span: Span = JSON.parse(reader.readings.find(fromBlock, name) ?? '{}')
    const [block = Infinity, hash] = span.next ?? []
    if (block > height || hash !== (await client.getBlockHashByNumber(block))) {
      let hasGap = false
      const query: typeof client.index.transfers = async (filter) => {
        const page = await client.index.transfers(filter)
        hasGap ||= page.gaps?.some(({ kind }) => kind === 'calls') === true
        return page
      }
      const filter = { from, to, fromBlock, order: 'oldest', limit: SPAN_PAYMENTS + 1 } as const
      span = await readSpan(scope, reader, everyItem(query, filter))
      if (span.next && span.unread.length === 0 && !hasGap)
        reader.readings.keep(fromBlock, name, JSON.stringify(span))
    }
    yield span
    fromBlock = span.next?.[0]
  }
}

/**
 * Returns the amounts that the debtor has paid this member with a reference to this invoice, and the transactions that may
 * have one. The invoices of one request can share `known`.
 */
export async function partsReceivedFor(
  scope: Scope,
  { debtor, invoiceNumber, amount: owed = '' }: Receivable,
  known: Map<string, Promise<Span[]>> = new Map(),
): Promise<{
  readonly parts: NonNullable<Offer['receivedParts']>
  readonly unread: readonly string[]
}> {
  if (invoiceNumber === undefined || debtor.isOwn) return { parts: [], unread: [] }
  const matches = matcherOf(invoiceNumber, owed)
  const spans = await known.getOrInsertComputed(foldedName(memberOf(debtor)), (name) =>
    Array.fromAsync(receivedFrom(scope, name)),
  )
  const parts = spans
    .flatMap(({ referenced }) => referenced.filter(([text, amount]) => matches({ text }, amount)))
    .map(([, amount, asset]) => ({ amount, asset }))
  return { parts, unread: spans.flatMap(({ unread }) => unread) }
}

/** Adds to an open offer of a rest what its receiver has got before. The offers of one request share `known`. */
export async function withReceivedParts(
  scope: Scope,
  offer: Offer,
  known: Map<string, Promise<Span[]>>,
): Promise<Offer> {
  const { state, isRepayment, to, receivable } = offer
  if (state !== 'open' || !isRepayment || !to.isOwn || receivable?.invoiceNumber === undefined)
    return offer
  const found = await partsReceivedFor(scope, receivable, known).catch(unlessOutage)
  const hasUnreadParts = found === undefined || found.unread.length > 0
  return { ...offer, receivedParts: found?.parts ?? [], hasUnreadParts }
}

/** Returns the test of one listing. The debtor knows its own payments, and the owner those that it has received or cannot rule out. */
export function partlyPaidTest(scope: Scope): (invoice: Receivable) => Promise<boolean> {
  const known = new Map<string, Promise<Span[]>>()
  return async (invoice) =>
    /[1-9]/.test(`${invoice.paidAmount}${invoice.mentionedAmount}`) ||
    Object.values(await partsReceivedFor(scope, invoice, known)).flat().length > 0
}
