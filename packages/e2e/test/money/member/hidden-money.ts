/**
 * What the steps for lost viewing keys share.
 * @module
 */
import { join } from 'node:path'
import type * as Api from '@bcos-ts/service/internal'
import type { Machine } from './machine.ts'
import type { Asset } from './model.ts'
import { demand, perform } from './orders.ts'
import { createRivalAsset, receive } from './steps/business.ts'
import { within } from './system.ts'
import { skip, type World } from './world.ts'

const FORTUNE = 1_000_000

export const hiddenMoney = ({ model }: World): readonly Asset[] =>
  model.assets.filter((one) => one.isTrusted && !one.token && one.group === 'business')

/** Gives the honest member hidden money of `asset create`, and lets it pay with that. */
export async function holdHiddenMoney(world: World, issuer: Asset['issuer']): Promise<void> {
  const { model } = world
  if (model.money.length === 0) skip()
  const given = { group: 'business', name: `gold${model.unique()}`, isTrusted: true } as const
  const asset =
    issuer === 'rival'
      ? ((await createRivalAsset(world, { ...given, isHidden: true })) ?? skip())
      : await issueOwn(world, { ...given, issuer, decimals: 2, token: undefined })
  if (issuer === 'rival' && !(await receive(world, asset)))
    world.report('access', 'the member cannot be paid')
  const payment = { asset, from: 'home', to: 'rival', amount: model.unique() }
  await demand(world, 'pay hidden money', { payment })
}

async function issueOwn(world: World, asset: Asset): Promise<Asset> {
  const { model } = world
  await perform(world, 'business/assets', { name: asset.name, decimals: asset.decimals })
  model.assets.push(asset)
  const payment = { asset, from: undefined, to: 'home', amount: model.unique(FORTUNE) }
  await demand(world, 'issue an asset', { payment })
  return asset
}

/** Whether the list of all payments on this machine comes to show the amount. */
export function readsAmount(machine: Machine, amount: number): Promise<boolean> {
  const shows = async (): Promise<boolean> => {
    const { items } = await machine.json<Api.Page<Api.Payment>>('payments --all -g business')
    return items.some((one) => Number(one.amount) === amount)
  }
  return within(10, shows, 1000)
}

/** The regulator types what `account replace --all` has said, and the member continues with its answer. */
export async function recoverHiddenMoney(world: World, said: string): Promise<void> {
  const [{ home, model }, authority] = [world, world.machine('authority')]
  const [, command] = /"bcos-ts (account answer [^"]+)"/.exec(said) ?? []
  if (command !== undefined) {
    await authority.must(command, 5)
    await home.rescue(`account replace --all --answer ${join(authority.disk, 'home.answer')}`)
  }
  for (const order of model.orders) {
    if (order.payment === undefined || order.payment.asset.token !== undefined) continue
    order.isUnreadable = true
    model.lostReadings.home.add(order.payment.asset)
  }
}
