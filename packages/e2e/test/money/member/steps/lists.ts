/**
 * The owner pays lists month after month, and follows what the command prints. Each debt must be paid exactly once.
 * @module
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Violation } from '../../bank/findings.ts'
import { SITE } from '../machine.ts'
import { LIMIT, type Order } from '../model.ts'
import { move, type Moves, skip, type World } from '../world.ts'

interface List {
  readonly name: string
  /** The reference of each debt. The first debt is the rent. */
  readonly rows: Map<Order, string>
}

const latest = new WeakMap<World, List>()

function newRow({ model }: World, reference = `invoice ${model.unique()}`): [Order, string] {
  const [asset] = model.money
  if (asset === undefined || (model.rule?.limit ?? LIMIT) < LIMIT) skip()
  const payment = { asset, from: 'home', to: 'rival', amount: model.unique(), reference }
  const order = Object.assign(model.order('owner', { payment }), { timesListed: 1 })
  model.support(order, 'owner')
  return [order, reference]
}

function commandOf({ name, rows }: List): string {
  const file = join(SITE, `${name}.csv`)
  const lines = Array.from(rows, ([{ payment }, reference]) =>
    [payment?.to, payment?.amount, payment?.asset.name, reference].join(),
  )
  writeFileSync(file, ['Payee,Amount,Currency,Memo', ...lines].join('\n'))
  return `pay --list ${file} --yes -g business`
}

async function pay(world: World, list: List, choice = ''): Promise<List> {
  await world.home.must(`${commandOf(list)} ${choice}`)
  for (const order of list.rows.keys()) order.isReported = true
  latest.set(world, list)
  return list
}

/** The command must stop and name both choices. The owner takes one, and then types that command once more. */
async function choose(world: World, list: List, option: 'batch' | 'continue'): Promise<void> {
  const { code, text } = await world.home.run(commandOf(list))
  const choices = { batch: /--batch \S+/.exec(text), continue: /--continue \S+/.exec(text) }
  if (code !== 2 || Object.values(choices).includes(null))
    throw new Violation('once', 'an ambiguous list does not stop with both choices', text)
  await pay(world, list, choices[option]?.[0])
  await pay(world, list, choices[option]?.[0])
}

async function firstList(world: World, isInterrupted = false): Promise<List> {
  const rows = new Map([newRow(world, '2027-03'), newRow(world)])
  const list = { name: `list-${world.model.unique()}`, rows }
  if (isInterrupted) await world.home.run(`${commandOf(list)} --wait 0`)
  return pay(world, list)
}

async function lastList(world: World): Promise<List> {
  const list = latest.get(world)
  const isKnown = list !== undefined && ![...list.rows.keys()].some((one) => one.isForgotten)
  return isKnown ? list : firstList(world)
}

export const LISTS: Moves = {
  payList: move({
    weights: { orders: 1, losses: 1 },
    draw: (random) => ({ isInterrupted: random.chance(0.5) }),
    take: async (world, { isInterrupted }) => void (await firstList(world, isInterrupted)),
  }),

  /** The same rent beside another invoice. */
  nextMonth: move({
    needs: ['payList'],
    weights: { orders: 1, losses: 1 },
    draw: () => ({}),
    async take(world) {
      const [rent = skip()] = (await lastList(world)).rows
      const list = { name: `list-${world.model.unique()}`, rows: new Map([rent, newRow(world)]) }
      const renamed = await world.home.run(`${commandOf(list)} --batch ${list.name}`)
      if (renamed.code !== 2)
        throw new Violation('once', 'a new name alone pays a row again', renamed.text)
      await choose(world, list, 'batch')
      rent[0].timesListed = (rent[0].timesListed ?? 0) + 1
    },
  }),

  /** The owner adds a row, and the spreadsheet may save the month of the rent in another form. */
  correctList: move({
    needs: ['payList'],
    weights: { orders: 1, losses: 1 },
    draw: (random) => ({ isRewritten: random.chance(0.5) }),
    async take(world, { isRewritten }) {
      const list = await lastList(world)
      const [[rent] = skip()] = list.rows
      list.rows.set(...newRow(world))
      if (!isRewritten) return void (await pay(world, list))
      await choose(world, { ...list, rows: new Map(list.rows).set(rent, 'Mar-27') }, 'continue')
      latest.set(world, list)
    },
  }),
}
