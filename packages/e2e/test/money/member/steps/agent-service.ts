/**
 * What the service does because its agent runs it: it finishes, starts again and frees money without a command.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { generateAccount } from '@bcos-ts/sdk'
import type { Offer } from '@bcos-ts/service/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import { approve, listOf, perform, request } from '../orders.ts'
import { ServiceChild } from '../programs.ts'
import { leaders } from '../shortcuts/ledger.ts'
import { time, within } from '../system.ts'
import { GROUP_NUMBERS, move, type Moves, skip, WAIT_SECONDS, type World } from '../world.ts'
import { hiddenMoney, send } from './invoices.ts'
import { expectWork } from './unattended.ts'

/** The other member's node may lack the last block, or the document. */
const TRIES = 10

/** Orders a payment that no leader takes. Resolves with the hash of its transaction. */
async function holdPayment(world: World): Promise<string> {
  const { model, office } = world
  const asset = model.money.find(
    (one) => one.group === 'business' && model.balance('home', one) > 0,
  )
  const payment = { asset: asset ?? skip(), from: 'home', to: 'rival', amount: model.unique() }
  const order = model.order('ann', { payment })
  leaders.propose = (honest) =>
    honest.filter((one) => Number(one.groupId) !== GROUP_NUMBERS.business || !one.extraData.length)
  world.waitSeconds = 0
  await request(world, order, 'ann')
  if (order.shown !== undefined) await approve(world, order, 'bo')
  world.waitSeconds = WAIT_SECONDS
  let hash: string | undefined
  await within(20, async () => {
    const path = `business/operations?key=${order.key}`
    const { items } = await office.must<{ items: { transaction?: string }[] }>(path)
    hash = items[0]?.transaction
    return hash !== undefined
  })
  return hash ?? skip()
}

export const AGENT_SERVICE: Moves = {
  /** All machines lose power while a payment is in their pools. Nobody starts a console or a command afterwards. */
  interruptPayment: move({
    weights: { orders: 1, losses: 1 },
    shapes: ['supplier'],
    isHeavy: true,
    draw: () => ({}),
    async take(world) {
      const { home, office, rival, rivalOffice } = world
      let hash: string
      try {
        hash = await holdPayment(world)
        await office.kill()
        for (const machine of [home, rival]) await machine.stop()
      } finally {
        leaders.propose = undefined
      }
      for (const machine of [home, rival]) await machine.start()
      const isPaid = async () =>
        Boolean(await world.attempt(() => world.ledger().getTransactionReceipt(hash)))
      if (!(await within(60, isPaid)))
        world.report('progress', 'an interrupted payment waits for a command')
      for (const one of [office, rivalOffice]) await one.open()
      await expectWork(world)
    },
  }),

  /** The process of the service keeps failing. The agent must sign meanwhile, and start the service again. */
  killService: move({
    weights: { orders: 1, losses: 1, votes: 1 },
    draw: (random) => ({ kills: random.pick([1, 5]) }),
    async take(world, { kills }) {
      const { home } = world
      const runs = () => ServiceChild.of(home.folder) !== undefined
      for (let count = 0; count < kills && (await within(70, runs, 50)); count++)
        await ServiceChild.of(home.folder)?.crash()
      const { address } = generateAccount(world.suite)
      await home.must(`account register 0x${address} -g business`)
      const isBack = () =>
        runs() &&
        existsSync(memberPath(home.folder, 'serviceAddress')) &&
        !readFileSync(memberPath(home.folder, 'serviceStatus'), 'utf8').includes('problem')
      if (!(await within(90, isBack))) world.report('progress', 'a killed service stays down')
      await expectWork(world)
    },
  }),

  /** The member offers a price for a week, and then `rival` cancels the invoice. */
  outliveInvoice: move({
    weights: { orders: 1, losses: 1 },
    draw: () => ({}),
    async take(world) {
      const { model, rival } = world
      if (model.money[0] === undefined) skip()
      const asset = await hiddenMoney(world)
      const amount = model.unique()
      const money = { amount: String(amount), asset: asset.name }
      const terms = `--number C-${amount} --amount ${amount} --asset ${asset.name}`
      const receivable = await send(rival, `Bill ${amount}`, terms)
      const isKnown = async () =>
        (await world.office.ask('ann', `business/receivables/${receivable}`)).status === 200
      await within(20, isKnown)
      await perform(world, 'business/confirmations', { receivable, ...money })
      await perform(world, 'business/offers', { receivable, ...money, minutes: 7 * 24 * 60 })
      await rival.must(`invoice cancel ${receivable} -g business`, TRIES)
      model.endedInvoices.add(receivable)
      time.leap(60_000)
      const isFree = async () =>
        (await listOf<Offer>(world, 'business/offers')).every(
          (one) => one.receivable?.number !== receivable,
        )
      if (!(await within(70, isFree, 2000)))
        world.report('progress', 'an offer outlives its invoice')
    },
  }),
}
