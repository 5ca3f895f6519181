/**
 * The commands that give money back to its issuer, and show the issuer what it owes.
 * @module
 */
import { moneyText } from '../business/amounts.ts'
import { partyText } from '../business/party-text.ts'
import { type Desk, readPages, showList, signerOf, timeText } from './desk.ts'
import { moneyIn, moneyOf, type TypedMoney } from './money.ts'
import { perform } from './perform.ts'

export async function redeem(
  desk: Desk,
  given: TypedMoney & { readonly reference?: string | undefined },
): Promise<number> {
  const reference = given.reference?.trim() || undefined
  const request = { ...(await moneyOf(desk, given)), reference, ...signerOf(desk) }
  return perform(
    desk,
    ['redeem', request],
    async (step) => `Redeemed ${moneyIn(await step('redeem', request))}.`,
  )
}

export async function printRedemptions(desk: Desk, limit: number): Promise<void> {
  const { client, group } = desk
  const page = await readPages(limit, (paging) =>
    client.call('listRedemptions', { group, ...paging }),
  )
  showList(desk, page, {
    head: ['time', 'holder', 'amount', 'block', 'reference'],
    empty: 'No holder has redeemed an asset of this member.',
    cellsOf: ({ time, from, amount, asset, block, reference = '' }) => [
      timeText(time),
      from === undefined ? '' : partyText(from),
      moneyText(amount, asset),
      String(block),
      reference,
    ],
  })
}
