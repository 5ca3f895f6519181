/**
 * Detects that one of two linked groups has lost part of a transfer between them. A recovery or a restore can remove
 * blocks from one group and leave the other as it is. The payout to the receiver (*delivery*) names the payer's payment
 * (*order*), and the issuer's report in the payer's group names the delivery. So the surviving half of a transfer
 * reveals the lost one.
 * @module
 */
import { everyItem } from '@bcos-ts/sdk'
import type { Group } from '../chain/group.ts'
import { isCorrection, type Link, reportOf, TRANSFER_ENDED } from '../chain/links.ts'
import { positionOf } from '../chain/position.ts'
import type { GroupContext } from '../group-context.ts'
import { LINK_ACCOUNT } from '../host.ts'
import type { OperationRecord } from '../operations/record.ts'
import { decisionKey, deliveryKey, returnKey } from '../transfers/payouts.ts'

/**
 * A transfer between groups that is only half on the chains. The other group lacks the transaction `hash`: the payer's
 * payment to the issuer (`order`), or the issuer's payment to the receiver (`delivery`).
 */
export interface LostHalf {
  readonly transfer: string
  readonly lost: 'order' | 'delivery'
  readonly hash: string
}

type Block = readonly [number: number, hash: string]

/**
 * The stored result of the last search for transfers of which one group has lost a transaction. It is valid only while
 * both groups still have the blocks `here` and `there`.
 */
interface Compared {
  readonly here: Block
  readonly there: Block
  readonly lost: readonly LostHalf[]
}

interface Blocks {
  readonly fromBlock: number
  readonly toBlock: number
}

const AT_ONCE = 16

async function blockAt({ client }: Group, number: number): Promise<Block> {
  return [number, await client.getBlockHashByNumber(number)]
}

async function hasBlock(group: Group, [number, hash]: Block): Promise<boolean> {
  if (number > (await group.client.getBlockNumber())) return false
  return (await group.client.getBlockHashByNumber(number)) === hash
}

export function succeeded(
  { store, operations }: GroupContext,
  key: string,
): OperationRecord | undefined {
  const record = store.get(operations.idOf(key))
  return record?.state === 'succeeded' ? record : undefined
}

/**
 * For each transfer that the issuer has paid out over this link in these blocks, yields the payer's transaction, which
 * the other group must have.
 */
async function* namedOrders(here: GroupContext, link: Link, blocks: Blocks) {
  const filter = { ...blocks, from: link.account, order: 'oldest', limit: 1000 } as const
  for await (const one of everyItem(here.group.client.index.transfers, filter)) {
    const { transfer } = here.store.committedAt(positionOf(one))?.terms ?? {}
    const { role, id = '', link: address } = transfer ?? {}
    if (role === 'delivery' && address === link.address)
      yield { transfer: id, lost: 'order', hash: id } as const
  }
}

/**
 * For each transfer that the issuer has reported as delivered in these blocks, yields the payout transaction, which the
 * other group must have. Transfers whose payout or refund the journal has as succeeded are skipped, because the scanner
 * already checks those against the chain, unless they replace a lost delivery.
 */
async function* namedDeliveries(
  here: GroupContext,
  there: GroupContext,
  link: Link,
  blocks: Blocks,
) {
  const filter = { ...blocks, contract: link.address, event: TRANSFER_ENDED, limit: 1000 }
  for await (const { topics } of everyItem(here.group.client.index.events, filter)) {
    const [, transfer = ''] = topics
    const hasEnded =
      succeeded(there, deliveryKey(here.group.number, transfer)) !== undefined ||
      succeeded(here, returnKey(transfer))?.kind === 'pay'
    if (isCorrection(transfer)) continue
    if (hasEnded && !succeeded(here, decisionKey(transfer, 1))) continue
    const { state, payment: hash } = await reportOf(here.group, link, transfer)
    if (state === 'delivered') yield { transfer, lost: 'delivery', hash } as const
  }
}

/** Replaces each lost delivery with that of its last report, which may be lost too. Leaves out the returned transfers. */
async function uncorrected(group: Group, link: Link, all: readonly LostHalf[]) {
  const left: LostHalf[] = []
  for (const one of all) {
    const report = one.lost === 'order' ? undefined : await reportOf(group, link, one.transfer)
    if (report?.state !== 'returned') left.push({ ...one, hash: report?.payment ?? one.hash })
  }
  return left
}

/**
 * Returns the transfers over a link between groups for which the other group has lost its transaction. Reads only the
 * blocks since the last call. The caller must make sure that the node is up to date in both groups.
 */
export async function lostHalvesOf(
  here: GroupContext,
  there: GroupContext,
  link: Link,
): Promise<readonly LostHalf[]> {
  const name = `compared/${link.address}`
  const stored: Compared | null = JSON.parse(here.store.note(name) ?? 'null')
  const isValid =
    stored !== null &&
    (await hasBlock(here.group, stored.here)) &&
    (await hasBlock(there.group, stored.there))
  const last = isValid ? stored : undefined
  const fromBlock = last === undefined ? link.creation.blockNumber : last.here[0] + 1
  const toBlock = await here.operations.scanner.scan()
  const earlier = last?.lost ?? []
  if (fromBlock > toBlock && earlier.length === 0) return []
  const named = await uncorrected(here.group, link, earlier)
  if (fromBlock <= toBlock) {
    for await (const one of namedOrders(here, link, { fromBlock, toBlock })) named.push(one)
    for await (const one of namedDeliveries(here, there, link, { fromBlock, toBlock }))
      named.push(one)
  }
  const { client } = there.group
  const lost: LostHalf[] = []
  for (let at = 0; at < named.length; at += AT_ONCE) {
    const some = named.slice(at, at + AT_ONCE)
    const receipts = await Promise.all(some.map(({ hash }) => client.getTransactionReceipt(hash)))
    lost.push(...some.filter((_, index) => receipts[index] === undefined))
  }
  const compared: Compared = {
    here: await blockAt(here.group, Math.max(toBlock, fromBlock - 1)),
    there: await blockAt(there.group, await client.getBlockNumber()),
    lost,
  }
  here.store.setNote(name, JSON.stringify(compared))
  return lost
}

/**
 * Explains to the user that a link between groups is stopped because one group has lost a transfer's transaction, and
 * how to correct that transfer. `group` is the name of the group that has the link contract.
 */
export function lostHalfText({ transfer, lost }: LostHalf, link: Link, group: string): string {
  const { asset, otherGroupName: other } = link
  const correction =
    lost === 'order'
      ? `Its receiver has the money in ${group}, so do not send it again: let its payer pay the account ${LINK_ACCOUNT} in ${other}, without --to-group`
      : `Its payer has paid in ${group}, so run "bcos-ts transfers end ${transfer} -g ${group}" with --deliver or --return`
  return `the link of ${asset.name} is stopped, because ${other} has lost the ${lost} of the transfer ${transfer}. "bcos-ts transfers --all -g ${group} --json" has its details. ${correction}. When all such transfers are corrected, run "bcos-ts asset link" again with --corrected (isCorrected in the API)`
}
