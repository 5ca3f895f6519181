/**
 * The mount with the backups hangs or is missing. Only a new key waits for it, and its return needs no command.
 * @module
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { sleep } from '@bcos-ts/common/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import { SITE } from '../machine.ts'
import { hangMounts } from '../mounts.ts'
import { demand } from '../orders.ts'
import { time, within } from '../system.ts'
import { move, type Moves, skip, type World } from '../world.ts'

const BACKUPS = join(SITE, 'backups')
/** Longer than the deadline of a folder. */
const LONG_MS = 125_000

/** `begin` returns the function that ends the outage. */
async function liveThrough(world: World, begin: () => () => void, lastsMs = 0): Promise<void> {
  const { model, office, report } = world
  const asset = model.money[0] ?? skip()
  const name = `reserve${model.unique()}`
  const pay = (what: string) =>
    demand(world, what, { payment: { asset, from: 'home', to: 'rival', amount: model.unique() } })
  const opens = async (): Promise<boolean> =>
    (await office.ask('ann', 'business/accounts?wait=2&retry=true', { name }, name)).status === 200
  await pay('pay')
  const end = begin()
  try {
    if (await opens()) report('truth', 'a new key is used without a backup')
    await sleep(time, lastsMs)
    await pay('pay while the backups are away')
    await office.must('business/balances')
  } finally {
    end()
  }
  if (await within(30, opens)) model.accounts.push(`home/${name}`)
  else report('progress', 'no account opens after the backups are back')
  const metric = memberPath(world.home.folder, 'backupMetric')
  const works = (): boolean => readFileSync(metric, 'utf8').startsWith('ok')
  if (!(await within(90, works))) report('progress', 'the backups do not continue')
}

export const PLACES: Moves = {
  hangBackups: move({
    weights: { losses: 1 },
    draw: (random) => ({ isLong: random.chance(0.2) }),
    take: (world, { isLong }) => liveThrough(world, hangMounts, isLong ? LONG_MS : 0),
  }),

  unmountBackups: move({
    weights: { losses: 1 },
    draw: (random) => ({ hasMountPoint: random.chance(0.5) }),
    take: (world, { hasMountPoint }) =>
      liveThrough(world, () => {
        renameSync(BACKUPS, `${BACKUPS}.away`)
        if (hasMountPoint) mkdirSync(BACKUPS)
        return () => {
          if (hasMountPoint ? readdirSync(BACKUPS).length > 0 : existsSync(BACKUPS))
            world.report('truth', 'backups were written below their mount')
          rmSync(BACKUPS, { recursive: true, force: true })
          renameSync(`${BACKUPS}.away`, BACKUPS)
        }
      }),
  }),
}
