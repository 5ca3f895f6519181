/**
 * The procedures of the guide "When something is lost" for viewing keys that no backup has.
 * @module
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type * as Api from '@bcos-ts/service/internal'
import { hiddenMoney, holdHiddenMoney, readsAmount } from '../hidden-money.ts'
import { type Machine, SITE } from '../machine.ts'
import type { Asset } from '../model.ts'
import { demand, payCommand, request } from '../orders.ts'
import { Promises } from '../promises.ts'
import { move, type Moves, type World } from '../world.ts'
import { STOLEN_KEYS } from './stolen-keys.ts'

/** The node of a member may not have the last vote yet. */
const TRIES = 5

const inConsole = (machine: Machine, command: string): Promise<string> =>
  machine.must(`console ${machine.folder} -g business -c "${command}"`, TRIES)

async function giveNewAuditor(world: World, asset: Asset, keyFile: string): Promise<void> {
  const { assetId = '' } = await world.office.must<Api.Asset>(
    `business/assets/${encodeURIComponent(asset.name)}`,
  )
  const entry = assetId.replace('hidden:', '')
  const change = join(SITE, `change-${world.model.unique()}.txt`)
  await inConsole(world.machine('authority'), `createAuditorChange ${entry} ${keyFile} ${change}`)
  const issuer = asset.issuer === 'home' ? world.home : world.rival
  await inConsole(issuer, `replaceHiddenAuditor ${entry} ${change}`)
}

/** Commands and programs pay when the member has accepted the key. The regulator reads both. */
async function payUnderNewAuditor(world: World, asset: Asset, key: string): Promise<void> {
  const { model, home, rival, report } = world
  const paymentOf = (from: string, to: string) => ({ asset, from, to, amount: model.unique() })
  // Amounts grow, and `rival` may own only what it gets here.
  const returned = paymentOf('rival', 'home')
  const [sent, typed] = [paymentOf('home', 'rival'), paymentOf('home', 'rival')]
  const own = model.order('owner', { payment: typed })
  if ((await home.run(payCommand(own))).code === 0)
    report('consent', 'a command shows an amount to an auditor that nobody has accepted')
  model.support(own, 'owner')
  await home.run(`${payCommand(own)} --accept-auditor ${key} --wait 1`)
  if ((await request(world, own, 'owner')).includes('--accept-auditor'))
    report('access', 'a command does not pay under an accepted auditor')
  await demand(world, 'pay under a new auditor', { payment: sent })
  const back = model.order('rival', { payment: returned })
  await rival.must(`${payCommand(back)} --accept-auditor ${key}`, TRIES)
  back.isReported = true
  for (const { amount } of [sent, back.payment!])
    if (!(await readsAmount(world.machine('authority'), amount)))
      report('truth', 'the regulator does not read a payment with its new key')
}

export const VIEWING_KEYS: Moves = {
  /** A member with hidden money loses its machine, its recovery file and its backups. */
  loseEverything: move({
    weights: { losses: 2, votes: 2 },
    shapes: ['guide'],
    isHeavy: true,
    draw: (random) => ({
      issuer: random.pick(['home', 'rival'] as const),
      isAbused: random.chance(0.3),
    }),
    async take(world, { issuer, isAbused }) {
      await holdHiddenMoney(world, issuer)
      // The model learns the effect of hidden payments from the member, while that can read them.
      await new Promises(world).check()
      world.hasTrustee = (await world.home.must('alliance trustee')).includes('authority')
      if (!world.hasTrustee) await STOLEN_KEYS['changeTrustee']!.take(world, {})
      await STOLEN_KEYS['loseRootKey']!.take(world, { hasFile: false, isAbused })
    },
  }),

  /** The service still remembers the former address of the name that it pays. */
  replaceReceiver: move({
    weights: { keys: 1, names: 1 },
    shapes: ['supplier', 'pair', 'guide'],
    draw: () => ({}),
    async take(world) {
      const { model, rival } = world
      await holdHiddenMoney(world, 'rival')
      const asset = hiddenMoney(world).at(-1)!
      const pay = () =>
        demand(world, 'pay a name that has a new key', {
          payment: { asset, from: 'home', to: 'rival', amount: model.unique() },
        })
      const replacing = rival.begin('account replace main --call-unknown-tokens')
      while (!replacing.hasEnded) await pay()
      await rival.rescue('account replace main', (await rival.finish(replacing)).text)
      await pay()
    },
  }),

  /** The regulator has a new key, and the banks accept no other one. */
  loseAuditorKey: move({
    weights: { losses: 2, votes: 2 },
    shapes: ['guide'],
    isHeavy: true,
    draw: (random) => ({
      issuer: random.pick(['home', 'rival'] as const),
      isIssuerReplaced: random.chance(0.5),
    }),
    async take(world, { issuer, isIssuerReplaced }) {
      const [{ home, model }, authority] = [world, world.machine('authority')]
      await holdHiddenMoney(world, issuer)
      if (isIssuerReplaced)
        await (issuer === 'home' ? home : world.rival).rescue('account replace main')
      const keyFile = join(authority.folder, 'keys/viewing.pem')
      rmSync(keyFile)
      const said = await inConsole(authority, `newViewingKey ${keyFile}`)
      const [key = ''] = /0x0[23][\da-f]{64}/.exec(said) ?? []
      for (const bank of world.otherBanks.slice(0, 2))
        await inConsole(bank, `requireHiddenAuditor ${key} only`)
      for (const asset of hiddenMoney(world)) {
        await giveNewAuditor(world, asset, keyFile)
        await payUnderNewAuditor(world, asset, key)
      }
      for (const asset of model.assets) model.lostReadings.authority.add(asset)
    },
  }),
}
