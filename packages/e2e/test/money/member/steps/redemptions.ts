/**
 * Money returns to its issuer, and the money of an unanswered offer to its owner.
 * @module
 */
import type * as Api from '@bcos-ts/service/internal'
import { type Asset, type Content, LIMIT } from '../model.ts'
import { demand, listOf, perform, request } from '../orders.ts'
import { time, within } from '../system.ts'
import { drawRecent, move, type Moves, recent, skip, type World } from '../world.ts'

/** The other assets are tokens that a developer has deployed. */
const isRedeemable = ({ isTrusted, decimals }: Asset): boolean => isTrusted && decimals > 0

function redemptionOf(asset: Asset, from: string, amount: number): Content {
  const body = { asset: asset.name, amount: String(amount), account: from.split('/')[1] }
  return { payment: { asset, from, to: undefined, amount }, request: ['redemptions', body] }
}

/** Resolves with the amounts that the two members have redeemed in the whole run. */
async function redeemAll(world: World, asset: Asset, id: string): Promise<readonly number[]> {
  const { model, rival } = world
  for (const from of model.accounts.filter((one) => model.balance(one, asset) > 0)) {
    await demand(world, 'redeem', redemptionOf(asset, from, model.balance(from, asset)))
    model.orders.at(-1)!.effects = 1
  }
  const amounts = model.orders.flatMap(({ payment, effects }) =>
    payment?.asset === asset && payment.to === undefined && effects > 0 ? payment.amount : [],
  )
  const { items } = await rival.json<Api.Page<Api.Balance>>(`balance ${id} -g ${asset.group}`)
  const held = Number(items[0]?.amount ?? 0)
  if (held === 0) return amounts
  await rival.must(`redeem ${held} ${id} -g ${asset.group}`)
  return [...amounts, held]
}

const sorted = (amounts: readonly number[]): string => amounts.toSorted((a, b) => a - b).join()

/** Every run ends with this: no money is left, and each issuer knows what it owes. */
export async function redeemAllMoney(world: World): Promise<void> {
  for (const asset of world.model.assets.filter(isRedeemable)) {
    const path = `${asset.group}/assets/${encodeURIComponent(asset.name)}`
    const { assetId = '' } = await world.office.must<Api.Asset>(path)
    const expected = `0 ${sorted(await redeemAll(world, asset, assetId))}`
    let found = ''
    const isClosed = async (): Promise<boolean> => {
      const { supply } = await world.office.must<Api.Asset>(path)
      const { items } = await world[asset.issuer].json<Api.Page<Api.Payment>>(
        `asset redemptions -g ${asset.group}`,
      )
      const owed = items.flatMap((one) => (one.assetId === assetId ? Number(one.amount) : []))
      found = `${Number(supply)} ${sorted(owed)}`
      return found === expected
    }
    if (!(await within(10, isClosed, 2000)))
      world.report('truth', 'supply or redemptions differ from the books', `${found}; ${expected}`)
  }
}

export const REDEMPTIONS: Moves = {
  redeem: move({
    weights: { orders: 2, people: 1, rules: 1, losses: 1 },
    draw: (random) => ({
      by: random.pick(['ann', 'clerk', 'erp', 'developer'] as const),
      isLarge: random.chance(0.5),
      which: drawRecent(random),
    }),
    async take(world, { by, isLarge, which }) {
      const { model } = world
      const asset = recent(model.money.filter(isRedeemable), which) ?? skip()
      const content = redemptionOf(asset, 'home', model.unique(isLarge ? 5 * LIMIT : 0))
      await request(world, model.order(by, content), by)
    },
  }),

  /** The owner of an invoice never answers, and the staff types no further command. */
  forgetOffer: move({
    weights: { orders: 2, losses: 1 },
    draw: () => ({}),
    async take(world) {
      const { name: asset } = world.model.money.find(({ name }) => name === 'hkd') ?? skip()
      const open = await listOf<Api.Receivable>(world, 'business/receivables?open=true')
      const { number } = open.find((one) => one.isConfirmed && !one.owner.isOwn) ?? skip()
      await perform(world, 'business/offers', {
        receivable: number,
        amount: '0.5',
        asset,
        minutes: 1,
      })
      time.leap(100_000)
      const isFree = async () =>
        (await listOf<Api.Balance>(world, 'business/balances?asset=hkd')).every(
          (one) => !one.locked,
        )
      if (!(await within(70, isFree, 2000)))
        world.report('progress', 'an expired offer keeps its money')
    },
  }),
}
