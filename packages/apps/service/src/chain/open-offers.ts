/**
 * Finds the offers that have not ended, at a cost that does not grow with the ended ones.
 * @module
 */
import { findSettlementAccount, readOffer, type StoredOffer } from '@bcos-ts/privacy/internal'
import type { Group } from './group.ts'

const readAll = (group: Group, ids: Iterable<string> = []): Promise<StoredOffer[]> =>
  Array.fromAsync(ids, (id) => readOffer(group.hidden, id))

/** Returns the id of the offer at a position of an account's offer history. */
export function offerAt(group: Group, asset: string, owner: string, at: number): Promise<string> {
  const signature = 'offerAt(string,address,uint256)'
  return group.read(group.hidden.address, signature, 'bytes32', asset, owner, at)
}

/** Returns the offers that an account has made and that still lock its money. */
export async function madeOffers(
  group: Group,
  asset: string,
  address: string,
): Promise<readonly StoredOffer[]> {
  return readAll(group, (await findSettlementAccount(group.hidden, asset, address))?.openOffers)
}

/**
 * Yields the ids of offers, among them all open ones between the positions `start` and `end` of an account's offer
 * history. It either reads that range, or the open offers made by each holder of the asset, whichever takes fewer
 * reads. The chain has no list of open offers by receiver.
 */
async function* idsAmong(
  group: Group,
  [asset, address]: readonly [asset: string, address: string],
  start: number,
  end: number,
): AsyncGenerator<string> {
  if (start >= end) return
  const at = group.hidden.address
  const holders = Number(await group.read(at, 'holderCount(string)', 'uint256', asset))
  if (end - start <= holders) {
    for (let index = end - 1; index >= start; index--) yield offerAt(group, asset, address, index)
    return
  }
  for (let index = 0; index < holders; index++) {
    const holder = await group.read(at, 'holderAt(string,uint256)', 'address', asset, index)
    yield* (await findSettlementAccount(group.hidden, asset, holder))?.openOffers ?? []
  }
}

/** The open offers to an account, the newest first. */
export async function receivedOffers(
  group: Group,
  asset: string,
  address: string,
): Promise<readonly StoredOffer[]> {
  const last = group.seenOffers.get(`${address} ${asset}`)
  const count = (await findSettlementAccount(group.hidden, asset, address))?.offers ?? 0
  // Discard the cached offers if the node now reports fewer offers than were cached, as happens after it was restored from a
  // backup.
  const known = last !== undefined && last.count <= count ? last : { count: 0, ids: [] }
  const ids = new Set<string>(known.ids)
  for await (const id of idsAmong(group, [asset, address], known.count, count))
    if (!id.startsWith(`0x${address}`)) ids.add(id)
  // Cache void offers too. An offer is void while the group does not accept its auditor, and becomes open again when the
  // group does.
  const offers = (await readAll(group, ids)).filter(
    ({ offer }) => offer.to === `0x${address}` && ['open', 'void'].includes(offer.state),
  )
  group.seenOffers.set(`${address} ${asset}`, { count, ids: offers.map(({ offer }) => offer.id) })
  return offers
    .filter(({ offer }) => offer.state === 'open')
    .toSorted((a, b) => b.offer.blockNumber - a.offer.blockNumber)
}
