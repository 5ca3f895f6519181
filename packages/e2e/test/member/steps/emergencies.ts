/**
 * The procedures of the guide "When something is lost".
 * @module
 */
import { existsSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { sleep } from '@bcos-ts/common'
import { accountFromPem } from '@bcos-ts/sdk'
import { admit, invitationsIn } from '../alliances.ts'
import { type Machine, PASSPHRASE, SITE } from '../machine.ts'
import { time, within } from '../system.ts'
import { drawRecent, move, type Moves, recent, type World } from '../world.ts'
import { addressOf, steal } from './cheats.ts'

const FILES = [
  'keys/service.secret',
  'service/settings.json',
  'keys/service/main.pem',
  'keys/viewing.pem',
] as const

/** The manual promises a backup within seconds of a change. */
const awaitBackup = (): Promise<void> => sleep(time, 6000)

async function reopen({ office }: World): Promise<void> {
  if (!existsSync(office.usersFile)) await office.addUsers()
  await office.open()
}

export async function replaceAccount(
  world: World,
  machine: Machine,
  old: string,
  keys = 'alliance/keys/viewing.pem',
): Promise<void> {
  const next = /0x[0-9a-f]{40}\b/.exec(
    await machine.must(`account new --suite ${world.suite.name}`),
  )?.[0]
  await machine.must(`account replace ${old} ${next}`, 20)
  for (const group of world.model.groups) {
    const hidden = world.model.money.filter((one) => one.group === group && !one.token)
    const lines = [
      `loadAccount ${next}`,
      `takeOverAssets ${old}`,
      ...hidden.map(({ name }) => `takeOverHidden ${name} ${old} ${keys}`),
    ]
    await machine.run(`console alliance -g ${group} -c "${lines.join('; ')}"`)
  }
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
      await home.must(`recover ${home.recoveryFile} ${PASSPHRASE}`)
      await reopen(world)
    },
  }),

  loseFile: move({
    weights: { losses: 3 },
    draw: (random) => ({ file: random.pick(FILES), isCut: random.chance(0.5) }),
    async take(world, { file, isCut }) {
      const { home, office } = world
      const path = join(home.folder, file)
      if (!existsSync(path)) return false
      await awaitBackup()
      await office.close()
      if (isCut) truncateSync(path, Math.floor(statSync(path).size / 2))
      else rmSync(path)
      await home.must(`recover ${home.recoveryFile} ${PASSPHRASE}`)
      await reopen(world)
    },
  }),

  loseJournal: move({
    weights: { orders: 1, losses: 1 },
    draw: () => ({}),
    async take({ home, office }) {
      await office.close()
      rmSync(join(home.folder, 'service/local'), { recursive: true, force: true })
      await office.open()
    },
  }),

  loseAccountKey: move({
    weights: { losses: 1, keys: 0.5 },
    draw: (random) => ({ account: drawRecent(random) }),
    async take(world, choice) {
      const { home, model } = world
      const party = recent(model.accounts, choice.account)!
      const file = join(home.folder, `keys/service/${party.split('/')[1] ?? 'main'}.pem`)
      if (model.money.length === 0 || !existsSync(file)) return false
      const account = accountFromPem(readFileSync(file, 'utf8'))
      await replaceAccount(world, home, await addressOf(world, party))
      await sleep(time, 2000)
      world.schemes.push(() => steal(world, { client: world.ledger(), account }))
    },
  }),

  loseRootKey: move({
    weights: { losses: 3, votes: 2 },
    shapes: ['supplier', 'guide'],
    isHeavy: true,
    draw: () => ({}),
    async take(world) {
      const [{ home, rival, office, model }, spare] = [world, world.machine('spare')]
      if (model.money.length === 0) return false
      const olds = await Promise.all(model.accounts.map((one) => addressOf(world, one)))
      await awaitBackup()
      await home.stop()
      const [invitation = ''] = invitationsIn(await rival.must('alliance invite home --new-key'))
      await admit(spare, { name: 'home', invitation }, world.otherBanks)
      await spare.must(`recover ${home.recoveryFile} --keys-to old-keys ${PASSPHRASE}`)
      for (const old of olds)
        await replaceAccount(world, spare, old, 'old-keys/viewing.pem alliance/keys/viewing.pem')
      office.machine = spare
      await reopen(world)
    },
  }),

  loseRecoveryFile: move({
    weights: { losses: 1, votes: 1 },
    draw: () => ({}),
    async take({ home, model }) {
      rmSync(home.recoveryFile)
      home.recoveryFile = join(SITE, `home-${model.unique()}.recovery`)
      await home.must(`alliance backup ${home.backups} --new-recovery-file`)
    },
  }),

  /** The first site fails until its standby seals, and then returns. */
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
      await sleep(time, 10_000)
      await home.start()
      await office.open()
    },
  }),

  leave: move({
    weights: { losses: 1, votes: 1 },
    shapes: ['guide'],
    isHeavy: true,
    draw: () => ({}),
    async take(world) {
      await world.machine('ally').must('alliance leave')
    },
  }),
}
