/**
 * Finds the transfers between groups that an account statement shows as in flight, and builds the messages about
 * transfers that have ended.
 * @module
 */
import { everyItem } from '@bcos-ts/sdk'
import type { Message, Transfer } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import { assetIdOf } from '../chain/asset-claims.ts'
import {
  isCorrection,
  type Link,
  linkAccountsOf,
  linksOf,
  TRANSFER_ENDED,
  linkAt,
  readReport,
} from '../chain/links.ts'
import type { KnownAsset } from '../chain/names.ts'
import { memberOf } from '../chain/parties.ts'
import { transferText } from '../chain/transfer-texts.ts'
import { unlessOutage } from '../errors.ts'
import { assetIdIn, PaymentReader } from '../payments/payment-reader.ts'
import {
  findPart,
  indexedPaymentsOf,
  orderOf,
  readPart,
  shownTransfer,
  type TransferScope,
} from './status.ts'

interface Holder extends Scope {
  readonly asset: KnownAsset
  readonly addresses: readonly string[]
  readonly reader: PaymentReader
}

/**
 * Returns the payments to an issuer for transfers between groups that the issuer has not reported as delivered or
 * refunded by this block. It continues from the cached result of the last statement for the same addresses.
 */
async function unreportedAt(holder: Holder, links: readonly Link[], toBlock: number) {
  const { group, asset, addresses } = holder
  const { client, shipped } = group
  const accounts = links.map(({ account }) => account)
  const contract = links.map(({ address }) => address)
  const key = [...contract, ...addresses].join()
  const known = shipped.unreported.get(key)
  const isUsable =
    known !== undefined &&
    known.block <= toBlock &&
    known.hash === (await client.getBlockHashByNumber(known.block))
  const open = new Map(isUsable ? known.open : [])
  const fromBlock = isUsable ? known.block + 1 : 0
  if (fromBlock > toBlock) return open
  const hash = await client.getBlockHashByNumber(toBlock)
  const isIssuer = accounts.some((one) => addresses.includes(one))
  const paging = { fromBlock, toBlock, order: 'oldest', limit: 1000 } as const
  const filter = { ...paging, to: accounts, ...(!isIssuer && { from: addresses }) }
  for await (const one of everyItem(client.index.transfers, filter))
    if (assetIdIn(one) === assetIdOf(asset)) open.set(one.transactionHash, one)
  const [first] = open.values()
  if (first !== undefined) {
    const since = Math.max(fromBlock, first.blockNumber)
    const reports = { ...paging, fromBlock: since, contract, event: TRANSFER_ENDED }
    for await (const { topics } of everyItem(client.index.events, reports))
      open.delete(topics[1] ?? '')
  }
  shipped.unreported.set(key, { block: toBlock, hash, open })
  return open
}

/**
 * Returns the transfers between groups, from or to these addresses, that the issuer had not reported as delivered or
 * refunded by this block. The oldest comes first.
 */
export async function inFlightAt(holder: Holder, toBlock: number): Promise<readonly Transfer[]> {
  const { group, asset, reader } = holder
  const issuer = await group.parties.presentOrFormer(memberOf(asset.issuer)).catch(unlessOutage)
  const links = (issuer ? await linksOf(holder, issuer) : []).filter(
    (one) => one.asset.id === asset.id,
  )
  if (links.length === 0) return []
  const open = await unreportedAt(holder, links, toBlock)
  const found: Transfer[] = []
  for (const one of open.values()) {
    const order = await readPart(holder, reader, one)
    if (order?.part.role === 'order') found.push(await orderOf(holder, order))
  }
  return found
}

/**
 * Yields an entry for the message feed for each transfer between groups that this member has ordered, and that the
 * issuer has reported as delivered or refunded in these blocks.
 */
export async function* transferNews(
  scope: TransferScope,
  blocks: { readonly fromBlock: number; readonly toBlock: number },
): AsyncGenerator<{ block: number; index: number; load(): Promise<Message | undefined> }> {
  const { group } = scope
  const sender = linkAccountsOf(group, await group.parties.members())
  if (sender.length === 0) return
  const own = await group.parties.ownAddresses()
  const filter = { ...blocks, sender, event: TRANSFER_ENDED, order: 'oldest' } as const
  for await (const event of everyItem(group.client.index.events, filter)) {
    const [, id = '', payer = ''] = event.topics
    if (!own.includes(`0x${payer.slice(-40)}`)) continue
    const load = async (): Promise<Message | undefined> => {
      const order = await reportedOrder(scope, event.contract, id).catch(unlessOutage)
      if (order?.link.address !== event.contract || order.payment.from?.isOwn !== true)
        return undefined
      const transfer = await shownTransfer(scope, order, { awaitsNode: true })
      return {
        id: `transfer-${id.slice(2)}`,
        kind: 'transfer',
        text: transferText(transfer),
        transfer,
      }
    }
    yield { block: event.blockNumber, index: event.transactionIndex, load }
  }
}

/** Finds the order of a report. A later report has another id, so the order of a return is read from that payment. */
async function reportedOrder(scope: TransferScope, contract: string, id: string) {
  const link = isCorrection(id) ? await linkAt(scope, contract) : undefined
  if (link === undefined) return findPart(scope, id)
  const { payment } = await readReport(scope.group, link, id)
  const [indexed] = (await indexedPaymentsOf(scope, payment)) ?? []
  const refund = await readPart(scope, new PaymentReader(scope), indexed)
  return refund?.part.role === 'return' ? findPart(scope, refund.part.id) : undefined
}
