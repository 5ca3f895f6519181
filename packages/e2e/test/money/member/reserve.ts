/**
 * The rule that the issuer can return every open order: its account `transfers` has at least their sum.
 * @module
 */
import type { Balance, Transfer } from '@bcos-ts/service/internal'
import { LINKED_ASSET as asset } from './model.ts'
import { listOf } from './orders.ts'
import { within } from './system.ts'
import type { World } from './world.ts'

/** An order that is paid out waits for its report for some blocks. */
const LAG_SECONDS = 10

/** The balance of the account `transfers`. */
export async function fundsIn(world: World, group: string): Promise<string> {
  const balances = await listOf<Balance>(world, `${group}/balances?asset=${asset}`)
  return balances.find(({ account }) => account === 'transfers')?.amount ?? '0'
}

async function shortfallIn(world: World, group: string): Promise<string | undefined> {
  const funds = Number(await fundsIn(world, group))
  // A transfer with a doubted report is shown as waiting, but its order is not open.
  const owed = (await listOf<Transfer>(world, `${group}/transfers?all=true`))
    .filter(({ state, fromGroup }) => state === 'waiting' && fromGroup === group)
    .filter(({ problem }) => problem?.startsWith('reports it as') !== true)
    .reduce((sum, { amount }) => sum + Number(amount ?? 0), 0)
  return funds < owed ? `${group} has ${funds} for orders of ${owed}` : undefined
}

export async function checkReserve(world: World): Promise<void> {
  for (const group of world.model.hasLinkedAsset ? ['business', 'trade'] : []) {
    let shortfall: string | undefined
    const isCovered = async () => (shortfall = await shortfallIn(world, group)) === undefined
    if (!(await within(LAG_SECONDS, isCovered, 2000)))
      world.report('balances', 'the issuer cannot return every open order', shortfall)
  }
}
