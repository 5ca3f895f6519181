/**
 * The procedures of the guide "When something is lost" for machines and files.
 * @module
 */
import { existsSync, rmSync, statSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { sleep } from '@bcos-ts/common/internal'
import { PASSPHRASE } from '../machine.ts'
import { LIMIT } from '../model.ts'
import { approve, decline, request } from '../orders.ts'
import { time, within } from '../system.ts'
import { move, type Moves, skip, WAIT_SECONDS, type World } from '../world.ts'
import { recoverMachine } from './backups.ts'

const FILES = [
  'keys/service.secret',
  'service/settings.json',
  'keys/service/main.pem',
  'keys/viewing.pem',
  '../web-users',
] as const

/** The manual promises a backup within seconds of a change. */
export const awaitBackup = (): Promise<void> => sleep(time, 6000)

export async function loseJournal({ home, office }: World): Promise<void> {
  await office.close()
  rmSync(join(home.folder, 'service/local'), { recursive: true, force: true })
  await office.open()
}

export const EMERGENCIES: Moves = {
  loseMachine: move({
    weights: { losses: 3, votes: 1 },
    shapes: ['lender', 'supplier', 'guide'],
    isHeavy: true,
    draw: () => ({}),
    async take(world) {
      const { home } = world
      await awaitBackup()
      await home.destroy()
      await recoverMachine(world)
      await world.office.open()
    },
  }),

  loseFile: move({
    weights: { losses: 3 },
    draw: (random) => ({ file: random.pick(FILES), isCut: random.chance(0.5) }),
    async take(world, { file, isCut }) {
      const { home, office } = world
      const path = join(home.folder, file)
      if (!existsSync(path)) skip()
      await awaitBackup()
      await office.close()
      if (isCut) truncateSync(path, Math.floor(statSync(path).size / 2))
      else rmSync(path)
      await home.must(`recover ${home.recoveryFile} ${PASSPHRASE}`)
      await world.office.open()
    },
  }),

  loseJournal: move({ weights: { orders: 1, losses: 1 }, draw: () => ({}), take: loseJournal }),

  /** The only sealer is down while a payment is on its way. The staff sends it again, and decides on it again. */
  outage: move({
    weights: { orders: 1, losses: 1 },
    shapes: ['supplier'],
    isHeavy: true,
    draw: (random) => ({ isJournalLost: random.chance(0.7), isYes: random.chance(0.3) }),
    async take(world, { isJournalLost, isYes }) {
      const { model, rival } = world
      const [[asset], amount] = [model.money, model.unique(5 * LIMIT)]
      if (asset === undefined || model.rule === undefined) skip()
      const order = model.order('ann', { payment: { asset, from: 'home', to: 'rival', amount } })
      await rival.stop()
      world.waitSeconds = 1
      await request(world, order, 'ann')
      await approve(world, order, 'bo')
      if (isJournalLost) await loseJournal(world)
      await request(world, order, 'ann')
      await (isYes ? approve : decline)(world, order, 'bo')
      world.waitSeconds = WAIT_SECONDS
      await rival.start()
      await world.rivalOffice.open()
      await request(world, order, 'ann')
    },
  }),

  /** A declined payment is requested and approved after all. While it is on its way, the journal that knows of this is lost. */
  loseRetry: move({
    weights: { orders: 1, losses: 1 },
    shapes: ['supplier'],
    isHeavy: true,
    draw: () => ({}),
    async take(world) {
      const { model, rival } = world
      const [[asset], amount] = [model.money, model.unique(5 * LIMIT)]
      if (asset === undefined || model.rule === undefined) skip()
      const order = model.order('ann', { payment: { asset, from: 'home', to: 'rival', amount } })
      await loseJournal(world)
      await request(world, order, 'ann')
      await decline(world, order, 'bo')
      await rival.stop()
      world.waitSeconds = 1
      await request(world, order, 'ann', { isRetry: true })
      await approve(world, order, 'bo')
      await loseJournal(world)
      await request(world, order, 'ann')
      world.waitSeconds = WAIT_SECONDS
      await rival.start()
      await world.rivalOffice.open()
      await request(world, order, 'ann')
    },
  }),

  /** The first site fails until its standby seals, and then gets its seat back. */
  secondSite: move({
    weights: { losses: 1, votes: 1 },
    shapes: ['guide'],
    isHeavy: true,
    draw: () => ({}),
    async take(world) {
      const [{ home, rival, office }, spare] = [world, world.machine('spare')]
      const shows = async (role: string): Promise<void> => {
        const holds = async () => (await rival.must('group list')).includes(`home (standby${role})`)
        if (!(await within(90, holds, 2000))) world.report('progress', 'a standby lacks its role')
      }
      await home.must(`add-node ${home.folder} --standby ${spare.place} -o ${spare.folder}`)
      await spare.start()
      await shows('; observer')
      await home.stop()
      await shows('')
      await home.start()
      await shows('; observer')
      await office.open()
    },
  }),

  leave: move({
    weights: { losses: 1, votes: 1 },
    shapes: ['guide'],
    isHeavy: true,
    draw: () => ({}),
    async take(world) {
      await world.machine('ally').must('alliance leave --yes')
    },
  }),
}
