/**
 * Finds the offers (locked hidden payments) that an address had made during a statement's period. The node's index does
 * not list them, so they are read from the contract.
 * @module
 */
import { findSettlementAccount, readOffer, type StoredOffer } from '@bcos-ts/privacy/internal'
import { offerAt } from '../chain/open-offers.ts'
import { unlessRefused } from '../errors.ts'
import { type Books, refuseUnreadable } from './holdings.ts'
import { PastContract, unlessForgotten } from './past-state.ts'

export type Lock = StoredOffer['offer'] & { readonly units: bigint }

/** The blocks of a period: those after `opening`, up to and including `closing`. */
export type Blocks = Readonly<Record<'opening' | 'closing', number>>

export async function locksOf(
  books: Books,
  owner: string,
  { opening, closing }: Blocks,
): Promise<readonly Lock[]> {
  const { group, asset, reader } = books
  if (!asset.isHidden) return []
  const stateAt = (block: number) =>
    findSettlementAccount(new PastContract(group, block), asset.id, owner)
      .catch(unlessRefused)
      .catch(unlessForgotten)
  // If the node lacks the state at the opening block, all offers of the account are read.
  const first = await stateAt(opening)
  const last =
    (await stateAt(closing)) ?? (await findSettlementAccount(group.hidden, asset.id, owner))
  const { offers: start = 0, openOffers = [] } = first ?? {}
  const ids = [...openOffers]
  for (let index = start; index < (last?.offers ?? 0); index++)
    ids.push(await offerAt(group, asset.id, owner, index))
  const locks: Lock[] = []
  for (const id of ids.filter((one) => one.startsWith(owner))) {
    const stored = await readOffer(group.hidden, id)
    const { blockNumber, endBlock } = stored.offer
    if (blockNumber > closing) break
    if (endBlock !== 0 && endBlock <= opening) continue
    const units = await reader.unitsOf({
      payment: { ...stored.offer, asset: asset.id },
      keys: stored.statement,
      amounts: stored.amounts,
    })
    locks.push({ ...stored.offer, units: units ?? refuseUnreadable(asset, blockNumber) })
  }
  return locks
}
