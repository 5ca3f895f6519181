/**
 * Many hidden payments of one account are on their way together. The service is killed meanwhile, and leaders reorder or omit them.
 * @module
 */
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/privacy'
import type { Transaction } from '@bcos-ts/protocol'
import { Violation } from '../../bank/findings.ts'
import type { Asset, Order } from '../model.ts'
import { approve, demand, request } from '../orders.ts'
import { leaders, type Proposer } from '../shortcuts/ledger.ts'
import { within } from '../system.ts'
import { move, type Moves, skip, WAIT_SECONDS, type World } from '../world.ts'
import { createRivalAsset, receive } from './business.ts'

const LINKS = 4
const isHidden = ({ to }: Transaction): boolean => to === HIDDEN_ASSET_ADDRESS

const CHEATS = {
  none: (honest) => honest,
  reorder: (honest) => honest.toReversed(),
  omit: (honest) =>
    honest.length > 1 ? honest.filter((one) => one !== honest.find(isHidden)) : honest,
} satisfies Record<string, Proposer>

/** An asset in which the account has collected its money. */
async function hiddenMoney(world: World): Promise<Asset> {
  const { model } = world
  if (model.money.length === 0) skip()
  const wanted = { group: 'business', name: 'chained', isHidden: true, isTrusted: true } as const
  const known = model.money.find(({ name }) => name === wanted.name)
  const asset = known ?? (await createRivalAsset(world, wanted)) ?? skip()
  if (known === undefined && !(await receive(world, asset))) skip()
  const payment = { asset, from: 'home', to: 'rival', amount: model.unique() }
  await demand(world, 'pay hidden money', { payment })
  return asset
}

async function submit(world: World, order: Order, isRetry: boolean): Promise<void> {
  order.shown = undefined
  await request(world, order, 'ann', { isRetry })
  if (order.shown !== undefined) await approve(world, order, 'bo')
}

/** Leaders hold the first payment back until the others wait behind it, and then hold the chain that these form. */
async function holdChain(world: World, orders: readonly Order[]): Promise<void> {
  let first: string | undefined
  let [held, isReleased] = [0, false]
  leaders.propose = (honest) => {
    const hidden = honest.filter(isHidden)
    first ??= hidden[0]?.hashText
    held = hidden.length
    return honest.filter((one) => !isHidden(one) || (isReleased && one.hashText === first))
  }
  world.waitSeconds = 0
  for (const order of orders) await submit(world, order, false)
  world.waitSeconds = WAIT_SECONDS
  isReleased = true
  // After the cheats of an earlier step, a chain can be as short as two links.
  if (!(await within(20, () => held > 1, 100)))
    throw new Violation('progress', 'hidden payments that wait together form no chain', `${held}`)
}

/** The disk changes a bit in the journal of the stopped service. The service must refuse it, and its owner follows the message. */
async function damageJournal(world: World): Promise<void> {
  const { office, home } = world
  const journal = join(home.folder, 'service/local/journal')
  for (const name of readdirSync(journal).filter((one) => /\.(?:log|ldb)$/.test(one))) {
    const bytes = readFileSync(join(journal, name))
    if (bytes.length > 0) bytes[bytes.length >> 1]! ^= 1
    writeFileSync(join(journal, name), bytes)
  }
  await office.open()
  const answer = JSON.stringify(await office.ask('ann', 'business/parties'))
  if (!answer.includes('SERVICE_DAMAGED'))
    world.report('progress', 'the service accepts a damaged journal', answer)
  await office.close()
  rmSync(`${journal}.damaged`, { recursive: true, force: true })
  renameSync(journal, `${journal}.damaged`)
}

export const CHAINS: Moves = {
  payChain: move({
    weights: { orders: 1, losses: 1 },
    draw: (random) => ({
      cheat: random.pick<keyof typeof CHEATS>(['none', 'reorder', 'omit']),
      loss: random.pick(['nothing', 'process', 'journal', 'bit']),
    }),
    async take(world, { cheat, loss }) {
      const { model, office, home } = world
      const asset = await hiddenMoney(world)
      const orders = Array.from({ length: 1 + LINKS }, () =>
        model.order('ann', {
          payment: { asset, from: 'home', to: 'rival', amount: model.unique() },
        }),
      )
      let hasCheated = false
      try {
        await holdChain(world, orders)
        if (loss !== 'nothing') await office.kill()
        if (loss === 'journal') rmSync(join(home.folder, 'service/local'), { recursive: true })
        if (loss === 'bit') await damageJournal(world)
        if (loss !== 'nothing') await office.open()
        leaders.propose = (honest) => {
          const proposed = CHEATS[cheat](honest)
          hasCheated ||= proposed.find(isHidden) !== honest.find(isHidden)
          return proposed
        }
        await receive(world, asset)
        // The browser logs in once, before it sends several requests at a time.
        await office.must('business/parties')
        // A new journal finds a failed link on the chain, and only a retry continues that payment.
        for (const isRetry of loss === 'journal' || loss === 'bit' ? [false, true] : [false])
          await Promise.all(orders.map((order) => submit(world, order, isRetry)))
      } finally {
        leaders.propose = undefined
      }
      if (cheat !== 'none' && !hasCheated)
        world.report('progress', 'no leader has got a chain to change', cheat)
      const unpaid = orders.filter(({ isReported }) => isReported !== true).map(({ key }) => key)
      if (unpaid.length > 0)
        world.report('progress', 'a link of a chain stays unpaid', unpaid.join())
    },
  }),
}
