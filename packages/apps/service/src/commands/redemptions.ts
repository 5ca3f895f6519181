/**
 * The commands that give money back to its issuer, and show the issuer what it owes.
 * @module
 */
import { moneyText } from '../chain/amounts.ts'
import { partyText } from '../chain/party-text.ts'
import { type MemberContext, readPages, showList, signerOf, timeText } from './member-context.ts'
import { moneyIn, moneyOf, type TypedMoney } from './money.ts'
import { perform } from './perform.ts'

export async function redeem(
  context: MemberContext,
  given: TypedMoney & { readonly reference?: string | undefined },
): Promise<number> {
  const reference = given.reference?.trim() || undefined
  const request = { ...(await moneyOf(context, given)), reference, ...signerOf(context) }
  return perform(
    context,
    ['redeem', request],
    async (step) => `Redeemed ${moneyIn(await step('redeem', request))}.`,
  )
}

export async function printRedemptions(context: MemberContext, limit: number): Promise<void> {
  const { client, group } = context
  const page = await readPages(limit, (paging) =>
    client.call('listRedemptions', { group, ...paging }),
  )
  showList(context, page, {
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
