/**
 * Runs one plan of the member test.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import { Violation } from '../bank/findings.ts'
import { describe } from '../bank/plan.ts'
import type { Outcome } from '../bank/run-seeds.ts'
import { startAlliance } from './alliances.ts'
import { SITE, type Trace } from './machine.ts'
import { demand } from './orders.ts'
import { MOVES, type Plan, type Step } from './plan.ts'
import { stopServers } from './programs.ts'
import { Promises } from './promises.ts'
import { checkReserve } from './reserve.ts'
import { compareStatements } from './statements.ts'
import { endInvoices } from './steps/invoices.ts'
import { redeemAllMoney } from './steps/redemptions.ts'
import { decideHonestly, repeatFirstAndLast } from './steps/staff.ts'
import { checkTransfers } from './steps/transfers.ts'
import { Skipped, World } from './world.ts'

/** Resolves with whether the step has found something to act on. */
function take(world: World, step: Step): Promise<boolean> {
  return MOVES[step.kind]!.take(world, step).then(
    () => true,
    (error: unknown) => (error instanceof Skipped ? false : Promise.reject(error)),
  )
}

/** Dishonest actors strike, and the back end repeats its first and its last orders. Honest people decide all that waits, and pay with every asset from every account. */
async function closeBooks(world: World): Promise<void> {
  const { model } = world
  await take(world, { kind: 'strike' })
  await repeatFirstAndLast(world)
  for (const order of model.orders.filter(({ shown }) => shown)) await decideHonestly(world, order)
  await endInvoices(world)
  for (const asset of model.money) {
    for (const from of model.accounts.filter((one) => model.balance(one, asset) > 0)) {
      const payment = { asset, from, to: 'rival', amount: model.unique() }
      await demand(world, 'spend what the member owns', { payment })
    }
  }
}

export async function runPlan(plan: Plan, trace: Trace = () => {}): Promise<Outcome> {
  const world = new World(plan.features, (line) =>
    trace(line.replaceAll(`${SITE}/`, '').replaceAll(/\s*\n\s*/g, ' ')),
  )
  const promises = new Promises(world)
  let last = 'the start'
  try {
    await startAlliance(plan.features, world.trace)
    await world.office.addUsers()
    await world.office.open()
    await world.rivalOffice.addUser('ann')
    await world.rivalOffice.open()
    let taken = 0
    for (const step of plan.steps) {
      trace(describe(step))
      last = step.kind
      if (!(await take(world, step))) continue
      world.count(step.kind)
      await promises.check()
      await checkReserve(world)
      if (++taken === plan.takenMax) break
    }
    trace((last = 'the end'))
    await closeBooks(world)
    // A service that has just started must tell the same as one that has seen it all.
    await world.office.kill()
    await world.office.open()
    await new Promises(world).check()
    await checkTransfers(world)
    await redeemAllMoney(world)
    await compareStatements(world)
  } catch (error) {
    if (error instanceof Violation)
      world.report(error.rule, `${error.fault}, at ${last}`, error.details)
    else world.report('error', messageOf(error), error instanceof Error ? error.stack : '')
  }
  await stopServers(SITE)
  world.count(`alliance ${plan.features.shape} ${plan.features.suite}`)
  return world
}
