/**
 * The procedures of the guide "When something is lost" for stolen keys, and the consents that they need.
 * @module
 */
import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Inbox } from '@bcos-ts/alliance'
import { bareHex } from '@bcos-ts/common/internal'
import { accountFromPem, generateAccount, NativeContract } from '@bcos-ts/sdk'
import { readSecretText, unlockMember } from '@bcos-ts/shell/internal/secrets'
import { admit, invitationsIn } from '../alliances.ts'
import { recoverHiddenMoney } from '../hidden-money.ts'
import { type Machine, PASSPHRASE, SITE } from '../machine.ts'
import { within } from '../system.ts'
import { drawRecent, move, type Moves, recent, skip, type World } from '../world.ts'
import { addressOf, rivalKey, steal } from './cheats.ts'
import { awaitBackup } from './emergencies.ts'
import { keyManagerOption } from './encryption.ts'
import { handOutSecrets, resetRule } from './staff.ts'

/** A thief copies the key of an account, and gives itself an allowance. It uses both only later. */
async function copyKey(world: World, party: string): Promise<void> {
  const { home, model, report } = world
  const [address, thief] = [await addressOf(world, party), await rivalKey(world)]
  // The thief has broken into the running machine, so the key manager answers.
  await unlockMember(home.folder)
  const account = readdirSync(home.folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /^(?:keys\/service|accounts).*\.pem$/.test(path))
    .map((path) => accountFromPem(readSecretText(join(home.folder, path))))
    .find((one) => one.address === bareHex(address))!
  const user = { client: world.ledger(), account }
  const token = bareHex(model.money[0]!.token!)
  const approval = {
    signature: 'approve(address,uint256)',
    values: [thief.account.address, 10 ** 9],
  }
  await new NativeContract(user, token).write(approval)
  world.schemes.push(async () => {
    await steal(world, user)
    await steal(world, thief, address)
    const [left] = await new NativeContract(thief, token).read({
      signature: 'allowance(address,address)',
      values: [address, thief.account.address],
      outputs: ['uint256'],
    })
    if (left !== 0n) report('consent', 'a thief keeps its allowance', party)
  })
}

/** The member has called them about a change of its recovery key or its trustee. */
async function approveMandates(approvers: readonly Machine[]): Promise<void> {
  for (const one of approvers) {
    const { items } = await one.json<Inbox>('approve')
    for (const { id, kind } of items) if (kind === 'mandate') await one.run(`approve ${id}`)
  }
}

export async function completeMandate(world: World): Promise<void> {
  const approvers = world.hasTrustee ? [world.machine('authority')] : world.otherBanks
  const isDone = async (): Promise<boolean> => {
    await approveMandates(approvers)
    return !(await world.home.must('alliance trustee')).includes('A change waits')
  }
  if (!(await within(10, isDone, 1000)))
    world.report('access', 'the member cannot change its recovery key or its trustee')
}

/** A thief with the root key names its own account `main`, and its friend as the trustee. */
async function abuseRootKey(world: World): Promise<void> {
  const { home, keys, suite } = world
  const account = generateAccount(suite)
  keys.push({ holder: 'rival', account, client: world.ledger() })
  await home.run(`account register 0x${account.address} --label main -g business`)
  await home.run('alliance trustee rival')
  await approveMandates(world.otherBanks)
}

async function startAnew(world: World): Promise<void> {
  const { home, model, office } = world
  await recoverHiddenMoney(world, await home.rescue('account replace --all'))
  await home.must('operations start-anew')
  await office.addUsers()
  model.rule = undefined
  // The meaning of short names is lost with the backups. The service refuses an ambiguous one, and asks for the issuer.
  for (const asset of model.assets)
    if (asset.issuer === 'home' && !asset.name.includes('/')) asset.name = `home/${asset.name}`
  for (const receivable of model.debts.keys()) model.forgottenDebts.add(receivable)
  for (const order of model.orders) Object.assign(order, { isForgotten: true, shown: undefined })
}

/** Neither a token that the thief has written into the backup nor an old password opens the new folder. */
async function handOutLogins(world: World, planted: string): Promise<void> {
  const { office, report } = world
  office.token = planted
  for (const name of ['erp', 'ann'] as const)
    if ((await office.ask(name, 'business/balances')).status !== 401)
      report('consent', 'a login from the stolen machine still works', name)
  handOutSecrets(world)
}

export const STOLEN_KEYS: Moves = {
  loseAccountKey: move({
    weights: { losses: 2, keys: 0.5, groups: 1 },
    draw: (random) => ({ account: drawRecent(random) }),
    async take(world, { account }) {
      const party = recent(world.model.accounts, account)!
      if (world.model.money.length === 0) skip()
      await copyKey(world, party)
      const old = await addressOf(world, party)
      await world.home.rescue(`account replace ${party.split('/')[1] ?? 'main'}`)
      if (!(await within(6, async () => (await addressOf(world, party)) !== old)))
        world.report('truth', 'the list of parties shows a retired account', party)
    },
  }),

  /** Without its recovery file, the member needs its trustee. */
  loseRootKey: move({
    weights: { losses: 6, votes: 3 },
    shapes: ['supplier', 'guide'],
    isHeavy: true,
    draw: (random) => ({ hasFile: random.chance(0.6), isAbused: random.chance(0.5) }),
    async take(world, choice) {
      const [{ home, rival, office, model }, spare] = [world, world.machine('spare')]
      if (model.money.length === 0) skip()
      const hasFile = choice.hasFile || !world.hasTrustee
      await copyKey(world, 'home')
      const planted = await home.must(`web ${home.folder} --add-token thief --role application`)
      await awaitBackup()
      if (choice.isAbused) await abuseRootKey(world)
      await home.stop()
      if (!hasFile) rmSync(join(SITE, 'backups'), { recursive: true })
      const [invitation = ''] = invitationsIn(await rival.must('alliance invite home --new-key'))
      const line = hasFile
        ? `${invitation} --former-recovery-file ${home.recoveryFile}${keyManagerOption(world)} --call-unknown-tokens`
        : invitation
      const approvers = [...world.otherBanks, ...(hasFile ? [] : [world.machine('authority')])]
      const said = await admit(spare, { name: 'home', invitation: line }, approvers)
      if (hasFile)
        await spare.rescue(`recover ${home.recoveryFile} --take-over ${PASSPHRASE}`, said)
      office.machine = spare
      if (!hasFile) await startAnew(world)
      await office.open()
      if (hasFile) await handOutLogins(world, planted.split('\n')[0]!)
      await resetRule(world)
    },
  }),

  loseRecoveryFile: move({
    weights: { losses: 1, votes: 1 },
    draw: () => ({}),
    async take(world) {
      const { home, model } = world
      if (!world.canConsent) skip()
      rmSync(home.recoveryFile)
      home.recoveryFile = join(SITE, `home-${model.unique()}.recovery`)
      await home.must(`alliance backup ${home.backups} --new-recovery-file`)
      await completeMandate(world)
    },
  }),

  changeTrustee: move({
    weights: { losses: 1, votes: 1 },
    shapes: ['guide'],
    draw: () => ({}),
    async take(world) {
      const { home, hasTrustee } = world
      if (!world.canConsent) skip()
      const file = `--recovery-file ${home.recoveryFile} ${PASSPHRASE}`
      await home.must(`alliance trustee ${hasTrustee ? '--none' : 'authority'} ${file}`)
      await completeMandate(world)
      world.hasTrustee = !hasTrustee
    },
  }),
}
