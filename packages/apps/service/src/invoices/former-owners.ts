import { everyItem } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Group } from '../chain/group.ts'
import { isAddress } from '../chain/parties.ts'
import { findShared } from '../chain/shipped.ts'

const TRANSFER = 'Transfer(address,address,uint256)'

/**
 * Returns the receivables that a member once owned and has passed on. The debtor's staff may still try to pay that
 * member for them. `member` is a normalised name, or an address that belongs to no member. Later calls read only the
 * new events.
 */
export function receivablesSoldBy(group: Group, member: string): Promise<ReadonlySet<number>> {
  const { sales, salesUpdates } = group.invoices
  return salesUpdates.get(member, async () => {
    const known = sales.get(member) ?? { block: 0, receivables: new Set<number>() }
    const [contract, party] = [
      await findShared(group, 'InvoiceBook'),
      await addressesOf(group, member),
    ]
    const { indexedBlock: toBlock } = await group.client.index.status()
    if (contract === undefined || party.length === 0 || toBlock <= known.block)
      return known.receivables
    const filter = { contract, event: TRANSFER, party, fromBlock: known.block + 1, toBlock }
    for await (const { topics } of everyItem(group.client.index.events, filter))
      if (party.includes(`0x${topics[1]?.slice(-40)}`)) known.receivables.add(Number(topics[3]))
    sales.set(member, { ...known, block: toBlock })
    return known.receivables
  })
}

/** The accounts of a member in this group. `member` is a normalised name, or an address that belongs to no member. */
export async function addressesOf(group: Group, member: string): Promise<readonly string[]> {
  if (isAddress(member)) return [member]
  const found = (await group.parties.members()).find(({ name }) => foldedName(name) === member)
  const accounts = found?.accounts.filter((one) => (one.group ?? group.number) === group.number)
  return accounts?.map(({ address }) => address) ?? []
}
