/**
 * What happens to a machine while no person watches. After each step, the member must work again without a command.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { sleep } from '@bcos-ts/common/internal'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import { demand } from '../orders.ts'
import { time, within, wrongClock } from '../system.ts'
import { move, type Moves, type World } from '../world.ts'

export const YEAR_MS: number = 365 * 86_400_000

/** Starts the three processes that the unit starts. */
export async function reboot({ home, office }: World, aheadMs = 0): Promise<void> {
  await home.stop()
  Object.assign(wrongClock, { folder: home.folder, aheadMs })
  await home.start()
  await office.open()
}

export async function expectWork(world: World): Promise<void> {
  const { model, home, features } = world
  const read = (path: string): string => readFileSync(join(home.folder, 'node0', path), 'utf8')
  const isValid = (): boolean => {
    const name = features.suite === 'guomi' ? 'gmnode' : 'node'
    const [{ notBeforeMs, notAfterMs }] = certificatesFromPem(read(`conf/${name}.crt`))
    return notBeforeMs <= time.nowMs() && time.nowMs() < notAfterMs
  }
  if (!(await within(60, isValid))) world.report('progress', 'a certificate stays invalid')
  const isBackedUp = (): boolean =>
    existsSync(join(home.folder, 'node0/backup.status')) &&
    Math.abs(1000 * Number(read('backup.status').split(' ')[1]) - time.nowMs()) < YEAR_MS / 2
  if (!(await within(120, isBackedUp))) world.report('progress', 'the backups do not continue')
  const asset = model.money.find((one) => model.balance('home', one) > 0)
  if (asset === undefined) return
  const payment = { asset, from: 'home', to: 'rival', amount: model.unique() }
  await demand(world, 'pay after a reboot', { payment })
}

export const UNATTENDED: Moves = {
  reboot: move({
    weights: { orders: 1, losses: 1 },
    isHeavy: true,
    draw: () => ({}),
    async take(world) {
      await reboot(world)
      await expectWork(world)
    },
  }),

  /** The machine starts in a wrong year. A time server corrects that while it runs, or the next reboot does. */
  wrongClock: move({
    weights: { losses: 2 },
    shapes: ['supplier', 'guide'],
    isHeavy: true,
    draw: (random) => ({ years: random.pick([-20, 1, 11]), isRebooted: random.chance(0.5) }),
    async take(world, { years, isRebooted }) {
      try {
        await reboot(world, years * YEAR_MS)
        await sleep(time, 10_000)
        if (isRebooted) await reboot(world)
      } finally {
        wrongClock.aheadMs = 0
      }
      await expectWork(world)
    },
  }),
}
