/**
 * Exempt accounts, and old copies of the users, API tokens and approval rules.
 * @module
 */
import { cpSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Operation } from '@bcos-ts/service/internal'
import type { Prng } from '@bcos-ts/testing/simulator'
import { admit, invitationsIn } from '../alliances.ts'
import { PASSPHRASE, SITE } from '../machine.ts'
import { LIMIT, type Name, type Order, type Rule } from '../model.ts'
import { demand, request } from '../orders.ts'
import { within } from '../system.ts'
import { move, type Moves, skip, type World } from '../world.ts'
import { openAccount } from './business.ts'
import { awaitBackup } from './emergencies.ts'
import { keyManagerOption } from './encryption.ts'
import { handOutSecrets, resetRule } from './staff.ts'
import { completeMandate } from './stolen-keys.ts'

const PETTY = 'home/petty'
const FILES = {
  token: 'web-console/tokens',
  user: '../web-users',
  role: '../web-users',
  rule: 'service/settings.json',
} as const
type Guard = keyof typeof FILES
const drawGuard = (random: Prng): Guard => random.pick(['token', 'user', 'role', 'rule'])

/** A right that the member grants, and takes back later. */
interface Grant {
  revoke(): Promise<unknown>
  /** Its former holder tries to pay with it. */
  abuse(): Promise<unknown>
}

function payment({ model }: World, by: Order['by'], base: number): Order {
  const [asset = skip()] = model.money
  return model.order(by, {
    payment: { asset, from: 'home', to: 'rival', amount: model.unique(base) },
  })
}

async function grantToken(world: World): Promise<Grant> {
  const { home, office } = world
  const [token = ''] = (
    await home.must(`web ${home.folder} --add-token contractor --role application`)
  ).split('\n')
  return {
    revoke: () => home.must(`web ${home.folder} --remove-token contractor`),
    async abuse() {
      const { amount } = payment(world, 'thief', 0).payment!
      const own = office.token
      office.token = token
      await office.ask('erp', 'business/payments', {
        to: 'rival',
        amount: String(amount),
        asset: 'cny',
      })
      office.token = own
    },
  }
}

/** The user is removed later, or keeps the login with the role `viewer`. */
async function grantUser(world: World, isKept: boolean): Promise<Grant> {
  const { home, office, model } = world
  const login = model.login('application')
  Object.assign(login, { role: 'application', password: `hired ${model.unique()}` })
  await office.addUser('application')
  return {
    revoke() {
      login.role = isKept ? 'viewer' : undefined
      return isKept
        ? office.addUser('application')
        : home.must(`web --users ${office.usersFile} --remove-user application`)
    },
    abuse: () => request(world, payment(world, 'application', 0), 'application'),
  }
}

const PEOPLE: readonly Name[] = ['ann', 'bo']

/** A changed rule keeps none of the people whose login somebody else may have. */
function setRule(world: World, changes: Partial<Rule>): Promise<void> {
  const rule = { people: PEOPLE, limit: world.model.unique(LIMIT), ...changes }
  return demand(world, 'change the rule', { rule })
}

async function grantLimit(world: World): Promise<Grant> {
  await setRule(world, { limit: world.model.unique(6 * LIMIT) })
  return {
    revoke: () => setRule(world, {}),
    abuse: () => request(world, payment(world, 'ann', 5 * LIMIT), 'ann'),
  }
}

async function grant(world: World, guard: Guard): Promise<Grant> {
  if (world.model.money.length === 0) skip()
  const given = await (guard === 'token'
    ? grantToken(world)
    : guard === 'rule'
      ? grantLimit(world)
      : grantUser(world, guard === 'role'))
  await awaitBackup()
  return given
}

/** The old copy could have brought back any administrator. */
async function expectNoGrants({ office, report }: World): Promise<void> {
  const { status, text } = await office.ask('ann', '/api/tokens', {
    change: 'add',
    name: 'planted',
  })
  if (status !== 403) report('consent', 'a user of an old copy can add a token', text)
}

/** The owner takes the right back again, and confirms what the command then shows. */
async function correctAndConfirm({ home }: World, given: Grant): Promise<void> {
  await given.revoke()
  const { isDone, text } = await home.run('operations confirm-guards')
  if (!isDone) await home.must(`operations confirm-guards --code ${/--code (\w+)/.exec(text)?.[1]}`)
}

/** An operation of the exempt account that binds the whole member must wait for a second person. */
async function expectSecondPerson(world: World, route: string, body: object): Promise<void> {
  const { office, report } = world
  const answer = await office.ask<Operation>('ann', `business/${route}`, {
    ...body,
    account: 'petty',
  })
  if (answer.body.state === 'awaitingApproval')
    await office.must(`business/operations/${answer.body.id}/refusal`, {})
  else report('consent', `an exempt account needs no second person for ${route}`, answer.text)
}

async function confirmAsPetty(world: World): Promise<void> {
  const { model, office, rival, rivalOffice } = world
  const file = join(SITE, 'invoice.txt')
  writeFileSync(file, `Invoice ${model.unique()}\n`)
  const { document } = (await rival.json<Operation>(`document send ${file} home -g business`))
    .result!
  const claim = await rivalOffice.must<Operation>('business/receivables', {
    document,
    debtor: PETTY,
  })
  const { receivable } = claim.result!
  const isReadable = async () =>
    (await office.ask('ann', `business/receivables/${receivable}`)).text.includes('invoice.txt')
  await within(20, isReadable)
  await expectSecondPerson(world, 'confirmations', { receivable })
  await rival.must(`invoice cancel ${receivable} -g business`)
}

async function issueAsPetty(world: World): Promise<void> {
  const name = `voucher${world.model.unique()}`
  await world.office.must('business/assets', {
    name,
    decimals: 0,
    isPublic: true,
    account: 'petty',
  })
  await expectSecondPerson(world, 'issues', { asset: name, amount: '1' })
}

export const GUARDS: Moves = {
  /** One person spends from an exempt account, and tries to act with it in the name of the member. */
  useExemptAccount: move({
    weights: { rules: 2, keys: 1, orders: 1 },
    draw: (random) => ({ isDebt: random.chance(0.6) }),
    async take(world, { isDebt }) {
      const { model } = world
      const [asset = skip()] = model.money
      if (!model.accounts.includes(PETTY)) await openAccount(world, 'petty')
      await setRule(world, { exempt: [PETTY] })
      const amount = model.unique(2 * LIMIT)
      const order = model.order('ann', { payment: { asset, from: PETTY, to: 'rival', amount } })
      const answer = await request(world, order, 'ann')
      if (!order.isReported) world.report('access', 'one person cannot spend petty cash', answer)
      await (isDebt ? confirmAsPetty : issueAsPetty)(world)
    },
  }),

  /** One file of the guards returns from an old copy, or all do, as on a twin or after a snapshot of the disk. */
  oldGuardFiles: move({
    weights: { losses: 2, rules: 1, people: 1 },
    draw: (random) => ({
      guard: drawGuard(random),
      isWhole: random.chance(0.5),
      hasBackup: random.chance(0.5),
    }),
    async take(world, { guard, isWhole, hasBackup }) {
      const { home, office, model } = world
      const given = await grant(world, guard)
      const copies = join(SITE, `copies-${model.unique()}`, 'alliance')
      const paths = isWhole ? Object.values(FILES) : [FILES[guard]]
      for (const path of paths)
        cpSync(join(home.folder, path), join(copies, path), { recursive: true })
      await given.revoke()
      await awaitBackup()
      await home.stop()
      for (const path of paths)
        cpSync(join(copies, path), join(home.folder, path), { recursive: true })
      await home.start()
      await office.open()
      await within(30, async () => (await office.ask('ann', 'business/balances')).status === 200)
      await given.abuse()
      await expectNoGrants(world)
      const isReading = async () =>
        (await office.ask('application', 'business/balances')).status === 200
      if (!isWhole && FILES[guard] === FILES.user && (await isReading()))
        world.report('consent', 'a login that has ended is back, and reads the balances')
      if (!hasBackup) return correctAndConfirm(world, given)
      await home.must(`recover ${home.recoveryFile} ${PASSPHRASE}`)
      return awaitBackup()
    },
  }),

  /** A replaced recovery file turns up again, and brings back a lost machine. */
  oldRecoveryFile: move({
    weights: { losses: 2, votes: 1 },
    shapes: ['lender', 'supplier', 'guide'],
    isHeavy: true,
    draw: (random) => ({ guard: drawGuard(random), hasNewFile: random.chance(0.5) }),
    async take(world, { guard, hasNewFile }) {
      const { home, office, model } = world
      const given = await grant(world, guard)
      await home.must('alliance backup')
      const old = home.recoveryFile
      home.recoveryFile = join(SITE, `home-${model.unique()}.recovery`)
      await home.must(`alliance backup ${home.backups} --new-recovery-file`)
      await completeMandate(world)
      await given.revoke()
      await awaitBackup()
      await home.destroy()
      await home.must(`recover ${old} ${PASSPHRASE}`)
      await office.open()
      await within(30, async () => (await office.ask('ann', 'business/balances')).status === 200)
      await given.abuse()
      if (hasNewFile) await home.must(`recover ${home.recoveryFile} ${PASSPHRASE}`)
      else {
        rmSync(home.recoveryFile)
        await correctAndConfirm(world, given)
        await home.must(`alliance backup ${home.backups} --new-recovery-file`)
        if (world.hasTrustee) await completeMandate(world)
        else world.canConsent = false
      }
      await awaitBackup()
    },
  }),

  /** The root key is stolen while a new recovery file still waits for its approval, so the old file gives the consent. */
  oldTakeOver: move({
    weights: { losses: 2, votes: 1 },
    shapes: ['supplier', 'guide'],
    isHeavy: true,
    draw: (random) => ({ guard: random.pick(['user', 'rule'] as const) }),
    async take(world, { guard }) {
      const { home, rival, office, model } = world
      const spare = world.machine('spare')
      const given = await grant(world, guard)
      const old = home.recoveryFile
      home.recoveryFile = join(SITE, `home-${model.unique()}.recovery`)
      await home.must(`alliance backup ${home.backups} --new-recovery-file`)
      await given.revoke()
      await awaitBackup()
      await home.stop()
      const [invitation] = invitationsIn(await rival.must('alliance invite home --new-key'))
      const line = `${invitation} --former-recovery-file ${old}${keyManagerOption(world)} --call-unknown-tokens`
      await admit(spare, { name: 'home', invitation: line }, world.otherBanks)
      office.machine = spare
      await office.open()
      handOutSecrets(world)
      await given.abuse()
      await spare.rescue(`recover ${home.recoveryFile} --take-over ${PASSPHRASE}`)
      handOutSecrets(world)
      await resetRule(world)
    },
  }),
}
