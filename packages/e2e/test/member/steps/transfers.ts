/**
 * The honest member issues `fx` in two groups, and `rival` moves its money between them. Whatever happens to the issuer, each
 * transfer must end, and `rival` must own in each group exactly what the ended transfers say.
 * @module
 */
import type { Api, Balance, Operation, Page, Transfer } from '@bcos-ts/service/internal'
import { jsonIn } from '../machine.ts'
import { LINKED_ASSET as asset } from '../model.ts'
import { listOf, perform } from '../orders.ts'
import { leaders } from '../shortcuts/ledger.ts'
import { within } from '../system.ts'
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
      (await rival.json<Api['listLinks'][1]>(`asset links -g ${group}`)).items[0]?.isOpen === true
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
async function holding(world: World, from: Side, role: string, meanwhile: () => Promise<unknown>) {
  const group = role === 'delivery' ? otherOf(from) : from
  const isSigned = async () =>
    (await listOf<Operation>(world, `${group}/operations?unfinished=true`)).some(
      ({ state, terms }) => state === 'sent' && terms.transfer?.role === role,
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
    await order(world, from, role === 'return' ? 4 * FUNDS : 0)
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
  const balances = await listOf<Balance>(world, `${group}/balances?asset=${asset}`)
  const { amount = '0' } = balances.find(({ account }) => account === 'transfers') ?? {}
  await perform(world, `${group}/accounts`, { name: 'main', asset })
  if (Number(amount) > 0)
    await perform(world, `${group}/payments`, { to: 'home', account: 'transfers', asset, amount })
}

export const TRANSFERS: Moves = {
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
