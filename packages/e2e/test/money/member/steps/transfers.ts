/**
 * The honest member issues `fx` in two groups, and `rival` moves its money between them. Whatever happens to the issuer, each
 * transfer must end, and `rival` must own in each group exactly what the ended transfers say.
 * @module
 */
import { rmSync } from 'node:fs'
import { sleep } from '@bcos-ts/common/internal'
import type {
  Api,
  Asset,
  Balance,
  Operation,
  Page,
  Party,
  Transfer,
} from '@bcos-ts/service/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import { jsonIn, PASSPHRASE } from '../machine.ts'
import { LINKED_ASSET as asset } from '../model.ts'
import { listOf, perform } from '../orders.ts'
import { Program } from '../programs.ts'
import { checkReserve, fundsIn } from '../reserve.ts'
import { leaders } from '../shortcuts/ledger.ts'
import { time, within } from '../system.ts'
import { move, type Moves, skip, type World } from '../world.ts'
import { recoverMachine } from './backups.ts'
import { awaitBackup, loseJournal } from './emergencies.ts'

const GROUPS = ['business', 'trade'] as const
type Side = (typeof GROUPS)[number]
/** It follows `loans`. */
const NUMBERS = { business: 2, trade: 4 }
const FORTUNE = 100_000
const FUNDS = 5000
const FATES = ['plain', 'kill', 'loseJournal', 'short', 'loseJournalInReturn'] as const

const otherOf = (side: Side): Side => (side === 'business' ? 'trade' : 'business')

async function createAssets(world: World, isPublic: boolean): Promise<void> {
  const { features, home, rival, model } = world
  const [founder, guest] = features.shape === 'lender' ? [home, rival] : [rival, home]
  await founder.must(`group create trade --business --writers ${guest.name}`)
  await guest.must('group accept trade', 5)
  for (const group of GROUPS) {
    for (const one of [founder, guest]) await one.must(`asset list -g ${group}`, 30)
    await perform(world, `${group}/assets`, { name: asset, decimals: 2, isPublic })
    await rival.must(`account open main ${asset} -g ${group}`, 10)
    await perform(world, `${group}/issues`, { asset, amount: `${FORTUNE}.50`, to: 'rival' })
  }
  model.hasLinkedAsset = true
}

/** An emergency can have closed the links. */
async function ensureLinks(world: World, isPublic: boolean): Promise<void> {
  const { model, rival } = world
  if (!model.groups.includes('loans') || model.money.length === 0) skip()
  if (!model.hasLinkedAsset) await createAssets(world, isPublic)
  for (const group of GROUPS) {
    const isOpen = async () =>
      (await rival.json<Api['listLinks'][1]>(`asset links -g ${group}`)).items.some(
        (one) => one.toGroup === otherOf(group) && one.isOpen,
      )
    if (await isOpen()) continue
    await perform(world, `${group}/links`, { asset, toGroup: otherOf(group), limit: `${FORTUNE}` })
    await perform(world, `${group}/issues`, { asset, amount: `${FUNDS}.50`, to: 'home/transfers' })
    if (!(await within(20, isOpen, 1000))) world.report('access', 'a new link is not shown')
  }
}

/** Resolves when the issuer has the money. The cents keep these amounts apart from those of the model. */
async function order({ model, rivalOffice }: World, from: Side, base = 0): Promise<void> {
  const amount = `${model.unique(base)}.25`
  const body = { to: 'rival', toGroup: otherOf(from), asset, amount, reference: `订单 ${amount}` }
  await rivalOffice.must(`${from}/transfers`, body)
}

/** No leader takes the payments of this role until `meanwhile` has ended. It runs when the issuer has signed one. */
async function holding(
  world: World,
  from: Side,
  role: 'delivery' | 'cancellation' | 'return',
  meanwhile: () => Promise<unknown>,
) {
  const [group, signed] = role === 'return' ? [from, role] : [otherOf(from), 'delivery']
  const isSigned = async () =>
    (await listOf<Operation>(world, `${group}/operations?unfinished=true`)).some(
      ({ state, terms }) => state === 'sent' && terms.transfer?.role === signed,
    )
  const { address } =
    (await listOf<{ name: string; address: string }>(world, `${group}/parties`)).find(
      ({ name }) => name === 'home/transfers',
    ) ?? skip()
  leaders.propose = (honest) =>
    honest.filter(
      (one) =>
        Number(one.groupId) !== NUMBERS[group] ||
        one.extraData.length === 0 ||
        `0x${one.sender(world.suite)}` !== address,
    )
  try {
    await order(world, from, role === 'delivery' ? 0 : 4 * FUNDS)
    if (!(await within(60, isSigned))) world.report('progress', `the issuer signs no ${role}`)
    await meanwhile()
  } finally {
    leaders.propose = undefined
  }
}

async function transfersOf({ rival }: World, group: Side): Promise<readonly Transfer[]> {
  return (await rival.json<Page<Transfer>>(`transfers -g ${group}`)).items
}

/** The staff decides what the service cannot, after it has asked the receiver. */
async function decideByHand(
  world: World,
  { id, fromGroup }: Transfer,
  arrived: readonly Transfer[],
) {
  const { body } = await world.office.ask<Transfer>('ann', `${fromGroup}/transfers/${id}`)
  if (body.problem?.includes('transfers end') !== true) return
  const deliveredBy = arrived.find((one) => one.id === id)?.payment
  await perform(world, `${fromGroup}/transfer-endings`, { transfer: id, deliveredBy })
  world.count('transfer ended by people')
}

const contentOf = (all: readonly Transfer[]): string =>
  all
    .map(({ id, from, amount, reference }) => [id, from, amount, reference].join())
    .toSorted()
    .join()

async function faultOf(world: World): Promise<string | undefined> {
  const lists = {
    business: await transfersOf(world, 'business'),
    trade: await transfersOf(world, 'trade'),
  }
  const sent = GROUPS.flatMap((group) => lists[group].filter((one) => one.fromGroup === group))
  const arrived = GROUPS.flatMap((group) => lists[group].filter((one) => one.toGroup === group))
  const waiting = sent.filter(({ state }) => state === 'waiting')
  for (const one of waiting) await decideByHand(world, one, arrived)
  if (waiting.length > 0) return `it does not end: ${JSON.stringify(waiting)}`
  const delivered = sent.filter(({ state }) => state === 'delivered')
  if (contentOf(delivered) !== contentOf(arrived))
    return `the groups differ: ${contentOf(delivered)}; ${contentOf(arrived)}`
  for (const group of GROUPS) {
    const signOf = ({ toGroup }: Transfer): number => (toGroup === group ? 1 : -1)
    const owned = delivered.reduce(
      (sum, one) => sum + signOf(one) * Number(one.amount),
      FORTUNE + 0.5,
    )
    const { text } = await world.rival.run(`balance ${asset} -g ${group} --json`)
    if (Number(jsonIn<Page<Balance>>(text).items[0]?.amount) !== owned)
      return `${group} should have ${owned}: ${text}`
  }
  return undefined
}

/** Every run ends with this too, because a later emergency must not repeat a transfer. */
export async function checkTransfers(world: World): Promise<void> {
  if (!world.model.hasLinkedAsset) return
  let fault: string | undefined
  await within(120, async () => (fault = await faultOf(world)) === undefined, 3000)
  if (fault !== undefined) world.report('once', 'a transfer makes, loses or keeps money', fault)
}

const fund = (world: World, group: Side) =>
  perform(world, `${group}/issues`, { asset, amount: `${5 * FUNDS}.50`, to: 'home/transfers' })

async function takeAllFunds(world: World, group: Side): Promise<void> {
  const amount = await fundsIn(world, group)
  await perform(world, `${group}/accounts`, { name: 'main', asset })
  if (Number(amount) > 0)
    await perform(world, `${group}/payments`, { to: 'home', account: 'transfers', asset, amount })
}

const WAYS = ['payments', 'payment-batches', 'redemptions', 'calls'] as const

/** Two people order that the account `transfers` spends all that it has. The service may refuse that. */
async function spendAll(world: World, group: Side, way: (typeof WAYS)[number]): Promise<void> {
  const amount = await fundsIn(world, group)
  const money = { account: 'transfers', asset, amount }
  const payment = { ...money, to: 'home' }
  const { assetId } = await world.office.must<Asset>(`${group}/assets/${asset}`)
  const parties = await listOf<Party>(world, `${group}/parties`)
  const values = [parties.find(({ name }) => name === 'home')?.address, amount.replace('.', '')]
  const bodies = {
    payments: payment,
    'payment-batches': { payments: [{ ...payment, key: `all-${world.model.unique()}` }] },
    redemptions: money,
    calls: { account: 'transfers', contract: assetId, function: 'transfer', arguments: values },
  }
  await perform(world, `${group}/accounts`, { name: 'main', asset })
  const { body } = await world.office.ask<Operation & { operations?: Operation[] }>(
    'ann',
    `${group}/${way}`,
    bodies[way],
  )
  const { state, id } = body.operations?.[0] ?? body
  if (state === 'awaitingApproval')
    await world.office.ask('bo', `${group}/operations/${id}/approval`, {})
}

/** Links the asset between `trade` and a new group that only the issuer runs. */
async function linkVault(world: World, isPublic: boolean): Promise<void> {
  await world.home.must('group create vault --business')
  await world.home.must('asset list -g vault', 30)
  await perform(world, 'vault/assets', { name: asset, decimals: 2, isPublic })
  for (const [group, toGroup] of [
    ['vault', 'trade'],
    ['trade', 'vault'],
  ]) {
    await perform(world, `${group}/links`, { asset, toGroup, limit: `${FUNDS}` })
    for (const to of ['home', 'home/transfers'])
      await perform(world, `${group}/issues`, {
        asset,
        amount: `${FUNDS}.50`,
        ...(to !== 'home' && { to }),
      })
  }
}

/** Resolves with the id of a transfer of the issuer to itself, once it has ended. `undefined` if the service refuses it. */
async function transferToSelf(world: World, from: string, toGroup: string) {
  const { office } = world
  const body = { to: 'home', toGroup, asset, amount: '700.25' }
  let answer = await office.ask<Operation>('ann', `${from}/transfers`, body, 'order-17')
  if (answer.body.state === 'awaitingApproval')
    answer = await office.ask('bo', `${from}/operations/${answer.body.id}/approval`, {})
  const id = answer.body.transaction
  if (id !== undefined) await office.ask('ann', `${from}/transfers/${id}?wait=30`)
  return id
}

export const TRANSFERS: Moves = {
  /** Each group has less than is ordered for it, and one of them has enough only with the money of its open order. */
  crossTransfers: move({
    weights: { groups: 3, orders: 1 },
    needs: ['newGroup'],
    shapes: ['lender', 'supplier'],
    draw: (random) => ({ isPublic: random.chance(0.6) }),
    async take(world, { isPublic }) {
      await ensureLinks(world, isPublic)
      for (const group of GROUPS) await takeAllFunds(world, group)
      await holding(world, 'business', 'cancellation', async () => {
        await order(world, 'trade')
        await sleep(time, 5000)
        await checkReserve(world)
      })
      await checkTransfers(world)
      for (const group of GROUPS) await fund(world, group)
    },
  }),

  /** While a leader holds a delivery, the staff of the issuer empties the account that has the money of its order. */
  spendReserve: move({
    weights: { groups: 3, people: 1 },
    needs: ['newGroup'],
    shapes: ['lender', 'supplier'],
    draw: (random) => ({
      from: random.pick(GROUPS),
      way: random.pick(WAYS),
      isPublic: random.chance(0.6),
    }),
    async take(world, { from, way, isPublic }) {
      await ensureLinks(world, isPublic)
      await holding(world, from, 'delivery', async () => {
        await spendAll(world, from, way)
        await checkReserve(world)
      })
      await checkTransfers(world)
      await fund(world, from)
    },
  }),

  /** The journal is moved away while the issuer is off, and nobody types a command or opens a console there afterwards. */
  loseJournalUnwatched: move({
    weights: { groups: 2, losses: 2 },
    needs: ['newGroup'],
    shapes: ['supplier'],
    isHeavy: true,
    draw: (random) => ({ from: random.pick(GROUPS), isPublic: random.chance(0.6) }),
    async take(world, { from, isPublic }) {
      const { home, office } = world
      await ensureLinks(world, isPublic)
      await home.stop()
      rmSync(memberPath(home.folder, 'journal'), { recursive: true })
      await home.start()
      await order(world, from)
      const hasEnded = async () =>
        (await transfersOf(world, from)).every(({ state }) => state !== 'waiting')
      if (!(await within(90, hasEnded, 3000)))
        world.report('progress', 'a transfer waits for a command of its issuer')
      await office.open()
      await checkTransfers(world)
    },
  }),

  /** A group that only the issuer runs returns to its backup, and loses an order or a delivery. The payer repeats its key. */
  loseHalfOfTransfer: move({
    weights: { groups: 2, losses: 2 },
    needs: ['newGroup'],
    shapes: ['lender'],
    isHeavy: true,
    draw: (random) => ({ losesOrder: random.chance(0.5), isPublic: random.chance(0.6) }),
    async take(world, { losesOrder, isPublic }) {
      const { home, office, report } = world
      const [from, to] = losesOrder ? ['vault', 'trade'] : ['trade', 'vault']
      await ensureLinks(world, isPublic)
      const { isHidden } = await office.must<Asset>(`trade/assets/${asset}`)
      await linkVault(world, !isHidden)
      await awaitBackup()
      await home.must('alliance backup')
      const id = (await transferToSelf(world, from, to)) ?? skip()
      await sleep(time, 3000)
      await home.destroy()
      const said = await home.must(`recover ${home.recoveryFile} ${PASSPHRASE}`)
      if (!said.includes('links between groups')) report('truth', 'recover does not warn of links')
      await office.open()
      for (const group of [from, to]) await home.must(`asset list -g ${group}`, 30)
      await transferToSelf(world, from, to)
      const arrived = (await listOf<Transfer>(world, `${to}/transfers`)).filter(
        ({ fromGroup, toGroup }) => fromGroup === from && toGroup === to,
      )
      if (arrived.length > 1) report('once', 'a recovered issuer delivers one key twice')
      const isNamed = async () =>
        (await home.finish(new Program(`doctor ${home.folder}`))).text.includes(id)
      if (!(await within(40, isNamed, 10_000)))
        report('truth', 'nothing names a transfer that has lost one half')
    },
  }),

  transfer: move({
    weights: { groups: 4, losses: 2, orders: 1 },
    needs: ['newGroup'],
    shapes: ['lender', 'supplier'],
    draw: (random) => ({
      from: random.pick(GROUPS),
      fate: random.pick(FATES),
      isPublic: random.chance(0.6),
    }),
    async take(world, { from, fate, isPublic }) {
      const { office } = world
      const to = otherOf(from)
      await ensureLinks(world, isPublic)
      if (fate === 'short' || fate === 'loseJournalInReturn') await takeAllFunds(world, to)
      if (fate === 'kill')
        await holding(world, from, 'delivery', () => office.kill().then(() => office.open()))
      else if (fate === 'loseJournal')
        await holding(world, from, 'delivery', () => loseJournal(world))
      else if (fate === 'loseJournalInReturn')
        await holding(world, from, 'return', () => fund(world, to).then(() => loseJournal(world)))
      else await Promise.all([order(world, from), order(world, from)])
      await checkTransfers(world)
      if (fate === 'short') await fund(world, to)
    },
  }),

  /** The backup knows neither the ended transfer nor the one whose delivery a leader holds. A third comes while the issuer is gone. */
  recoverIssuer: move({
    weights: { groups: 2, losses: 2 },
    needs: ['newGroup'],
    shapes: ['supplier'],
    isHeavy: true,
    draw: (random) => ({ isPublic: random.chance(0.6) }),
    async take(world, { isPublic }) {
      const { home, office } = world
      await ensureLinks(world, isPublic)
      await awaitBackup()
      await home.must('alliance backup')
      await order(world, 'business')
      await checkTransfers(world)
      await holding(world, 'business', 'delivery', async () => {
        await home.destroy()
        await order(world, 'trade')
        await recoverMachine(world)
        await office.open()
      })
      await checkTransfers(world)
    },
  }),

  /** One delivery is signed when the issuer loses its role, and another transfer is ordered while it is off. Later it gets the role back. */
  removeIssuer: move({
    weights: { groups: 2, votes: 1 },
    needs: ['newGroup'],
    shapes: ['supplier'],
    isHeavy: true,
    draw: (random) => ({ isPublic: random.chance(0.6) }),
    async take(world, { isPublic }) {
      const { home, office, rival } = world
      await ensureLinks(world, isPublic)
      await holding(world, 'business', 'delivery', async () => {
        await home.stop()
        await order(world, 'business')
        await rival.must('group remove home trade')
        await home.start()
        await office.open()
        const hasLeft = async () => !(await home.run('asset list -g trade')).isDone
        await within(60, hasLeft, 2000)
      })
      await checkTransfers(world)
      await rival.must('group invite home trade --writer', 10)
      await home.must('group accept trade', 10)
      await home.must('asset list -g trade', 60)
      await checkTransfers(world)
    },
  }),
}
