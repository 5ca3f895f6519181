/**
 * Mishaps of the only sealer, which no other sealer corrects.
 * @module
 */
import { cpSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { sleep } from '@bcos-ts/common/internal'
import { PASSPHRASE } from '../machine.ts'
import { demand } from '../orders.ts'
import { Program } from '../programs.ts'
import { time, within, wrongClock } from '../system.ts'
import { move, type Moves, skip, type World } from '../world.ts'
import { loseJournal } from './emergencies.ts'
import { expectWork, reboot, YEAR_MS } from './unattended.ts'

async function pay(world: World): Promise<void> {
  const { model } = world
  const asset = model.money.find((one) => model.balance('home', one) > 0) ?? skip()
  const payment = { asset, from: 'home', to: 'rival', amount: model.unique() }
  await demand(world, 'pay as the only sealer', { payment })
}

async function expectOneChain(world: World): Promise<void> {
  const clients = [world.home.client(2, world.suite), world.ledger()]
  const isSame = async (): Promise<boolean> => {
    const [own, other] = await Promise.all(clients.map((one) => one.getSyncStatus()))
    return own?.latestHash === other?.latestHash
  }
  if (!(await within(60, isSame))) world.report('progress', 'the observer has another chain')
}

/** The sealer then lacks a payment, and the observer is down. */
async function startFromSnapshot(world: World): Promise<void> {
  const { home, rival } = world
  const [data, copy] = [join(home.folder, 'node0/data'), join(home.disk, 'snapshot')]
  await home.stop()
  cpSync(data, copy, { recursive: true })
  await reboot(world)
  await pay(world)
  await expectOneChain(world)
  await Promise.all([home.stop(), rival.stop()])
  rmSync(data, { recursive: true })
  renameSync(copy, data)
  await reboot(world)
}

/** The journal has an operation that the chain lacks. The operator then does what the error says. */
async function expectStop(world: World, line: string): Promise<void> {
  const { text } = await world.home.finish(new Program(`${line} -d ${world.home.folder}`))
  if (!text.includes('move service/local/journal away'))
    world.report('progress', 'the service does not notice that its blocks are gone', text)
  await loseJournal(world)
}

const TERMS = {
  weights: { losses: 2 },
  shapes: ['lender'],
  isHeavy: true,
  draw: () => ({}),
} as const

export const SOLE_SEALER: Moves = {
  /** The data of the node return from a snapshot of their disk, and the staff pays before the observer connects. */
  oldSnapshot: move({
    ...TERMS,
    async take(world) {
      const { rival } = world
      await startFromSnapshot(world)
      const late = sleep(time, 3000).then(() => rival.start())
      await Promise.all([pay(world), late.then(() => world.rivalOffice.open())])
      await expectOneChain(world)
    },
  }),

  /** The observer stays away too long. The operator follows the manual, and keeps the branch of the observer. */
  forkAndReturn: move({
    ...TERMS,
    async take(world) {
      const { home, rival } = world
      const create = 'asset create forked --decimals 0 --public -g business'
      const line = `${create} --key fork-${world.model.unique()}`
      await startFromSnapshot(world)
      await expectStop(world, line)
      await home.must(line, 30)
      await rival.start()
      await world.rivalOffice.open()
      const isReported = async (): Promise<boolean> =>
        (await home.finish(new Program(`doctor ${home.folder}`))).text.includes('has forked')
      if (!(await within(60, isReported, 5000))) world.report('progress', 'a fork stays silent')
      await home.stop()
      rmSync(join(home.folder, 'node0/data/group2'), { recursive: true })
      await home.must(`recover ${home.recoveryFile} ${PASSPHRASE} --blocks-from-members`)
      await world.office.open()
      await expectStop(world, line)
      await pay(world)
      await expectOneChain(world)
      await home.must('alliance backup')
    },
  }),

  /** The only sealer makes blocks while its clock is a year ahead. */
  sealInWrongYear: move({
    ...TERMS,
    async take(world) {
      try {
        await reboot(world, YEAR_MS)
        await pay(world)
      } finally {
        wrongClock.aheadMs = 0
      }
      await expectWork(world)
      await expectOneChain(world)
      const ledger = world.ledger()
      const { timestamp } = await ledger.getBlockHeaderByNumber(await ledger.getBlockNumber())
      if (Number(timestamp) > time.nowMs() + 60_000)
        world.report('progress', 'the time of the chain stays in a wrong year')
    },
  }),
}
