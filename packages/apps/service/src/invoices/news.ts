/**
 * Creates the messages about invoices for a member's feed. A debtor is told when an invoice that it has confirmed is
 * sold. The creditor, debtor and owner are told when an invoice is repaid, rejected or cancelled.
 * @module
 */
import type { IndexedEvent } from '@bcos-ts/protocol/internal/ports'
import { everyItem } from '@bcos-ts/sdk'
import type { Message } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import { memberOf, partyText } from '../chain/parties.ts'
import { unlessOutage } from '../errors.ts'
import { claimOf, invoiceContracts } from './claims.ts'
import { shownClaim } from './lists.ts'
import { termsText } from './terms-text.ts'

const EVENTS = { sale: 'Transfer(address,address,uint256)', end: 'Ended(uint256,uint8)' }

type News = Omit<Message, 'id' | 'kind'> | undefined

/**
 * Builds the message that tells a debtor that its invoice has a new owner. It is based on the `Transfer` event of the
 * receivable's NFT, so it also covers a change of owner without a payment.
 */
async function saleIn(
  scope: Scope,
  { topics, time, hasUndoneWrites }: IndexedEvent,
): Promise<News> {
  const { group } = scope
  const [, from = '', to = ''] = topics.map((topic) => `0x${topic.slice(-40)}`)
  if (Number(from) === 0 || Number(to) === 0) return undefined
  if (to === (await invoiceContracts(group))[1]) return undefined
  const claim = await claimOf(group, Number(topics[3]))
  if (!(await group.parties.namedAddresses()).includes(claim.debtor)) return undefined
  if (hasUndoneWrites === true && claim.owner !== to) return undefined
  const seller = await group.parties.ofAddress(from, () => time)
  const buyer = await group.parties.ofAddress(to, () => time)
  if (memberOf(seller) === memberOf(buyer)) return undefined
  const receivable = await shownClaim(scope, claim)
  // Report only confirmed invoices. Any account can create a receivable with this member as debtor and pass it around, which
  // would flood the feed.
  if (!receivable.isConfirmed) return undefined
  const text = `${partyText(seller)} has sold receivable ${claim.number}${termsText(receivable)} to ${partyText(buyer)}. Only a repayment of the invoice ends this debt, and no other payment`
  return { text, receivable, buyer }
}

async function endIn(scope: Scope, { topics }: IndexedEvent): Promise<News> {
  const claim = await claimOf(scope.group, Number(topics[1]))
  const { number, creditor, debtor, owner, ending } = claim
  const own = await scope.group.parties.namedAddresses()
  if (ending === undefined || ![creditor, debtor, owner].some((one) => own.includes(one)))
    return undefined
  const receivable = await shownClaim(scope, claim)
  return { text: `Receivable ${number}${termsText(receivable)} is ${ending}`, receivable }
}

/**
 * Yields an entry for the message feed for each sale of an invoice in these blocks or, with the subject `end`, for each
 * repayment, rejection and cancellation.
 */
export async function* invoiceNews(
  scope: Scope,
  blocks: { readonly fromBlock: number; readonly toBlock: number },
  subject: keyof typeof EVENTS,
): AsyncGenerator<{ block: number; index: number; load: () => Promise<Message | undefined> }> {
  const { group } = scope
  const contract = await invoiceContracts(group, blocks.toBlock)
  if (contract.length === 0) return
  const filter = { ...blocks, contract, event: EVENTS[subject], order: 'oldest' } as const
  for await (const event of everyItem(group.client.index.events, filter)) {
    const { blockNumber: block, transactionIndex: index, logIndex } = event
    const id = `receivable-${group.number}-${block}-${index}-${logIndex}`
    const load = async (): Promise<Message | undefined> => {
      const news = await (subject === 'sale' ? saleIn : endIn)(scope, event).catch(unlessOutage)
      return news && { id, kind: 'receivable', ...news }
    }
    yield { block, index, load }
  }
}
