/**
 * Builds the message feed of a member, in the order of the chain. The feed's cursor names a block, so it stays valid if
 * the journal or the node's index is rebuilt.
 * @module
 */
import { bareHex, to0x } from '@bcos-ts/common/internal'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/privacy'
import { readOffer } from '@bcos-ts/privacy/internal'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { everyItem } from '@bcos-ts/sdk'
import { type Bookmark, bookmarkAfter, continueFrom } from '@bcos-ts/sdk/internal'
import type { Message, Page, Party, Payment } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import { moneyText } from '../chain/amounts.ts'
import { documentsFrom, isOwnDocument, shownDocument } from '../chain/documents.ts'
import { partyText } from '../chain/parties.ts'
import { partText } from '../chain/transfer-texts.ts'
import { fail, unlessOutage } from '../errors.ts'
import { invoiceNews } from '../invoices/news.ts'
import { termsText } from '../invoices/terms-text.ts'
import { isSettledByPayer, shownOffer } from '../offers/offers.ts'
import { PaymentReader } from '../payments/payment-reader.ts'
import { redemptionAddresses, shownRedemption } from '../payments/redemptions.ts'
import { padded } from '../store/journal.ts'
import { transferNews } from '../transfers/in-flight.ts'
import type { TransferScope } from '../transfers/status.ts'
import type { OperationStore } from './operation-store.ts'
import { isFinished, type OperationRecord, shownOperation } from './record.ts'

/** A page of the message feed ends with the block in which one kind of message reaches this many entries. */
const PAGE = 200
/** In the encoded terms of an offer, the offer's id follows this many bytes and the signature of its function. */
const TERMS_HEAD_BYTES = 31

const SIGNATURES = {
  offer: 'offer(string,address,address,bytes32,bytes,bytes,bytes,bytes)',
  release: HiddenSignature.release,
}

interface Entry {
  readonly block: number
  readonly index: number
  readonly load: () => Promise<Message | undefined> | Message | undefined
}

interface Blocks {
  readonly fromBlock: number
  readonly toBlock: number
}

const issuedBy = (issuer: Party | string | undefined): string =>
  issuer === undefined
    ? ''
    : ` (issued by ${typeof issuer === 'string' ? issuer : partyText(issuer)})`

function receiptOf(record: OperationRecord, place: string): Message {
  const operation = shownOperation(record)
  const { issuer, notice } = record.terms
  return {
    id: `receipt-${record.id}-${place}`,
    kind: 'receipt',
    text: `${operation.text}: ${record.state}${issuedBy(issuer)}${notice === undefined ? '' : `. Warning: ${notice}`}`,
    operation,
  }
}

async function* receipts(
  store: OperationStore,
  { fromBlock, toBlock }: Blocks,
): AsyncGenerator<Entry> {
  for await (const [place, record] of store.list('committed', {
    gt: padded(fromBlock),
    lt: padded(toBlock + 1),
  })) {
    const [block, index] = [Number(place.slice(0, 16)), Number(place.slice(16))]
    // Leave out the message about a failed transaction if its operation has been retried since, and so has a later result.
    yield {
      block,
      index,
      load: () => (record.block === block ? receiptOf(record, String(block)) : undefined),
    }
  }
}

type Content = Omit<Message, 'id' | 'kind'> | undefined

/** Yields a message entry for each payment to one of the addresses. */
async function* transfers(
  scope: Scope,
  filter: Blocks & { readonly to: readonly string[] },
  kind: 'payment' | 'redemption',
  contentOf: (payment: Payment) => Promise<Content> | Content,
): AsyncGenerator<Entry> {
  if (filter.to.length === 0) return
  const { client, number } = scope.group
  const reader = new PaymentReader(scope)
  let [hash, count] = ['', 0]
  for await (const transfer of everyItem(client.index.transfers, { ...filter, order: 'oldest' })) {
    const { blockNumber: block, transactionIndex: index, transactionHash } = transfer
    ;[hash, count] = [transactionHash, transactionHash === hash ? count + 1 : 0]
    const id = `${kind}-${number}-${block}-${index}-${count}`
    const load = async (): Promise<Message | undefined> => {
      const payment = await reader.show(transfer)
      const content = payment && (await contentOf(payment))
      return content && { id, kind, ...content }
    }
    yield { block, index, load }
  }
}

async function* payments(scope: Scope, blocks: Blocks): AsyncGenerator<Entry> {
  const to = await scope.group.parties.ownAddresses()
  yield* transfers(scope, { ...blocks, to }, 'payment', (payment) => {
    if (payment.kind === 'succession') return undefined
    const reference =
      payment.reference === undefined
        ? ''
        : `, with the reference ${JSON.stringify(payment.reference)}`
    const { from, transfer } = payment
    const sender = from === undefined ? 'the issuer' : partyText(from)
    const payer = transfer?.role === 'delivery' ? (transfer.party ?? sender) : sender
    const part = transfer === undefined ? '' : `, as a ${partText(transfer)}`
    const text = `${payment.to && partyText(payment.to)} has received ${moneyText(payment.amount, payment.asset)} from ${payer}${issuedBy(payment.issuer)}${part}${reference}`
    return { text, payment }
  })
}

async function* redemptions(scope: Scope, blocks: Blocks): AsyncGenerator<Entry> {
  const to = await redemptionAddresses(scope)
  yield* transfers(scope, { ...blocks, to }, 'redemption', async (found) => {
    const payment = await shownRedemption(scope, found)
    if (payment?.from === undefined) return undefined
    const text = `${partyText(payment.from)} has redeemed ${moneyText(payment.amount, payment.asset)}${issuedBy(payment.issuer)}`
    return { text, payment }
  })
}

/**
 * Yields feed entries for new offers to this member or, with the method `release`, for its own offers whose money was
 * freed. An accepted offer is reported as a payment instead.
 */
async function* offers(
  scope: Scope,
  blocks: Blocks,
  method: 'offer' | 'release',
): AsyncGenerator<Entry> {
  const { client, hidden } = scope.group
  for await (const found of everyItem(client.index.transactions, {
    ...blocks,
    contract: `0x${HIDDEN_ASSET_ADDRESS}`,
    method: SIGNATURES[method],
    outcome: 'success',
    order: 'oldest',
  })) {
    const load = async (): Promise<Message | undefined> => {
      const input =
        (await client.getTransactionByHash(found.transactionHash))?.input.subarray(4) ??
        new Uint8Array()
      const stored = await readOffer(
        hidden,
        method === 'offer' ? offerIdIn(input) : to0x(input.subarray(0, 32)),
      )
      const concerned = method === 'offer' ? stored.offer.to : stored.offer.from
      if (!(await scope.group.parties.ownAddresses()).includes(concerned)) return undefined
      const offer = await shownOffer(scope, stored)
      if (method === 'offer' && isSettledByPayer(offer)) return undefined
      const price = `${moneyText(offer.amount, offer.asset)} for ${offer.receivable === undefined ? offer.delivery : `${offer.isRepayment ? 'the repayment of ' : ''}receivable ${offer.receivable.number}${offer.isRepayment ? termsText(offer.receivable) : ''}`}`
      return {
        id: `${method}-${bareHex(offer.id)}`,
        kind: 'offer',
        text:
          method === 'offer'
            ? `${partyText(offer.from)} offers ${price}${issuedBy(offer.issuer)}`
            : `The offer of ${price} has ended${issuedBy(offer.issuer)}`,
        offer,
      }
    }
    yield {
      block: found.blockNumber,
      index: found.transactionIndex,
      load: () => load().catch(unlessOutage),
    }
  }
}

function offerIdIn(input: Uint8Array): string {
  const terms = bareHex(
    String(
      decodeAbi(
        ['bytes', 'uint256', 'uint256', 'bytes32', 'bytes', 'bytes', 'bytes', 'bytes'],
        input,
      )[7],
    ),
  )
  const start = 2 * (TERMS_HEAD_BYTES + Number.parseInt(terms.slice(56, 58), 16))
  return terms.slice(start, start + 64)
}

async function* documents({ group }: Scope, { fromBlock, toBlock }: Blocks): AsyncGenerator<Entry> {
  for await (const record of documentsFrom(group, fromBlock)) {
    if (record.block > toBlock) return
    const load = async (): Promise<Message | undefined> => {
      const document = (await isOwnDocument(group, record))
        ? await shownDocument(group, record)
        : undefined
      if (document === undefined || document.sender.isOwn) return undefined
      return {
        id: `document-${bareHex(record.id)}`,
        kind: 'document',
        text: `${partyText(document.signer ?? document.sender)} has sent the document ${document.name === undefined ? record.position : JSON.stringify(document.name)}`,
        document,
      }
    }
    yield { block: record.block, index: Infinity, load }
  }
}

/** Collects one page of entries in chain order. A page consists of whole blocks, and `toBlock` is the last of them. */
async function nextEntries(
  scope: TransferScope,
  store: OperationStore,
  range: Blocks,
): Promise<{ readonly entries: readonly Entry[]; readonly toBlock: number }> {
  const blocks = { ...range }
  const entries: Entry[] = []
  const sources = [
    () => receipts(store, blocks),
    () => payments(scope, blocks),
    () => redemptions(scope, blocks),
    () => offers(scope, blocks, 'offer'),
    () => offers(scope, blocks, 'release'),
    () => documents(scope, blocks),
    () => invoiceNews(scope, blocks, 'sale'),
    () => invoiceNews(scope, blocks, 'end'),
    () => transferNews(scope, blocks),
  ]
  for (const source of range.fromBlock > range.toBlock ? [] : sources) {
    let count = 0
    for await (const entry of source()) {
      if (entry.block > blocks.toBlock) break
      entries.push(entry)
      if (++count === PAGE) blocks.toBlock = entry.block
    }
  }
  return {
    entries: entries
      .filter(({ block }) => block <= blocks.toBlock)
      .toSorted((a, b) => a.block - b.block || Math.sign(a.index - b.index) || 0),
    toBlock: blocks.toBlock,
  }
}

const CURSOR = /^(\d{1,15})\.(\d{1,15})(?:_([\da-f]+-\d+-\d{1,15}))?$/

const cursorOf = ({ nextBlock, stamp }: Bookmark, lastEnded: number): string =>
  `${nextBlock}.${lastEnded}${stamp === undefined ? '' : `_${stamp}`}`

/** Returns the page of messages after `cursor`. `height` is the block up to which the journal has all outcomes. */
export async function listMessages(
  scope: TransferScope,
  store: OperationStore,
  height: number,
  cursor = '0.0',
): Promise<Page<Message> & { readonly next: string }> {
  const { client } = scope.group
  if (cursor === 'now')
    return { items: [], next: cursorOf(await bookmarkAfter(client, height), store.lastEnded) }
  const [, first, ended, stamp] =
    CURSOR.exec(cursor) ?? fail('SERVICE_INVALID_REQUEST', 'cursor: it is not from this list')
  const bookmark = { nextBlock: Number(first), stamp }
  const { fromBlock, gap, idOf, after } = await continueFrom(client, bookmark)
  const { entries, toBlock } = await nextEntries(scope, store, { fromBlock, toBlock: height })
  const items: Message[] = []
  for (const { block, load } of entries) {
    const message = await load()
    if (message !== undefined) items.push({ ...message, id: await idOf(message.id, block) })
  }
  let lastEnded = Number(ended)
  for await (const [place, record] of store.list('ended', { gt: padded(lastEnded), limit: PAGE })) {
    lastEnded = Number(place)
    if (isFinished(record) && record.block === undefined)
      items.push(receiptOf(record, String(lastEnded)))
  }
  const next = cursorOf(await after(toBlock), lastEnded)
  return { items, next, ...(gap !== undefined && { gaps: [gap] }) }
}
