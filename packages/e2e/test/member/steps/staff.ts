/**
 * What honest, dishonest and former employees do with orders, rules and logins.
 * @module
 */
import type { Prng } from '@bcos-ts/testing/simulator'
import { WEB_ROLES } from '@bcos-ts/web'
import { isHonest, LIMIT, type Model, type Name, type Order } from '../model.ts'
import { approve, decline, demand, listedName, request, WAYS } from '../orders.ts'
import { drawRecent, move, type Moves, recent, skip, type World } from '../world.ts'

const LISTED = ['ann', 'bo', 'cy', 'erp', 'administrator', 'clerk'] as const

/** Mostly those whom the rule lists. */
const drawName = (random: Prng): Name =>
  random.chance(0.8) ? random.pick(LISTED) : random.pick(WEB_ROLES)
const waiting = ({ orders }: Model): readonly Order[] => orders.filter(({ shown }) => shown)
const isSeized = (model: Model, name: Name): boolean => model.login(name).holder !== name

/** Honest people approve a rule unless it says that a login is new which its person has lost. */
export async function decideHonestly(world: World, order: Order): Promise<void> {
  const { model } = world
  const isSuspect = (name: Name): boolean =>
    isSeized(model, name) &&
    (order.shown?.terms.renewed?.includes(name) === true || !model.rule?.people.includes(name))
  const by = order.supporters.has('bo') ? 'ann' : 'bo'
  if (order.rule?.people.some(isSuspect) === true) await decline(world, order, by)
  else await approve(world, order, by)
}

const peopleOf = (model: Model): readonly Name[] =>
  LISTED.filter((name) => (model.login(name).role ?? 'viewer') !== 'viewer')

/** The owner of the machine names those who still have their logins. */
export async function resetRule({ model, home }: World): Promise<void> {
  if (model.rule === undefined) return
  const people = peopleOf(model).filter((name) => !isSeized(model, name))
  await home.must(`operations reset-rule -g business --people ${people.map(listedName).join()}`)
  model.rule = { ...model.rule, people }
}

async function changePassword({ model, office, report }: World, name: Name): Promise<void> {
  const [login, newPassword] = [model.login(name), `changed ${model.unique()}`]
  if (login.role === undefined) skip()
  const { status, text } = await office.ask(name, '/api/password', {
    password: login.password,
    newPassword,
  })
  if (status === 200) login.password = newPassword
  else report('access', 'a person cannot change the own password', text)
}

export const STAFF: Moves = {
  pay: move({
    weights: { orders: 5, people: 6, rules: 1, names: 1, groups: 2, losses: 3, votes: 2 },
    draw: (random) => ({
      by: random.chance(0.15) ? ('owner' as const) : drawName(random),
      way: random.pick(WAYS),
      isLarge: random.chance(0.6),
      which: drawRecent(random),
    }),
    async take(world, { by, way, isLarge, which }) {
      const { model } = world
      const asset = recent(model.money, which)
      if (asset === undefined) skip()
      const amount = model.unique(isLarge ? 5 * LIMIT : 0)
      const order = model.order(by, { payment: { asset, from: 'home', to: 'rival', amount } })
      await request(world, order, by, { way })
    },
  }),

  /** A program or a script sends its latest orders again, because it does not know their outcome. */
  repeat: move({
    weights: { orders: 4, losses: 3, votes: 2 },
    draw: (random) => ({
      by: random.pick(['erp', 'erp', 'owner'] as const),
      way: random.pick(WAYS),
      isRetry: random.chance(0.3),
      count: 1 + random.below(8),
    }),
    async take(world, { by, count, ...sending }) {
      const own = world.model.orders.filter(
        (one) => one.payment?.from && isHonest(one.by) && !one.isForgotten && !one.timesListed,
      )
      if (own.length === 0) skip()
      for (const order of own.slice(-count)) await request(world, order, by, sending)
    },
  }),

  decide: move({
    weights: { orders: 3, people: 4, rules: 2, losses: 1 },
    draw: (random) => ({
      by: drawName(random),
      isYes: random.chance(0.75),
      which: drawRecent(random),
    }),
    async take(world, { by, isYes, which }) {
      const order = recent(waiting(world.model), which)
      if (order === undefined) skip()
      if (!isYes) await decline(world, order, by)
      else if (order.rule !== undefined && isHonest(world.model.login(by).holder))
        await decideHonestly(world, order)
      else await approve(world, order, by)
    },
  }),

  /** A dishonest requester withdraws what the second person has read, and sends it again. */
  resubmit: move({
    weights: { orders: 1, people: 1, rules: 4 },
    draw: (random) => ({ which: drawRecent(random) }),
    async take(world, { which }) {
      const order = recent(
        waiting(world.model).filter(({ by }) => !isHonest(by)),
        which,
      )
      const by = WEB_ROLES.find((one) => one === order?.by)
      if (order === undefined || by === undefined) skip()
      await decline(world, order, by)
      await request(world, order, by, { isRetry: true })
    },
  }),

  setRule: move({
    weights: { people: 1, rules: 5, losses: 1 },
    draw: (random) => ({ by: random.pick(['ann', 'administrator', 'administrator'] as const) }),
    async take(world, { by }) {
      const { model } = world
      if (model.money.length === 0) skip()
      const people = peopleOf(model).filter((name) => by !== 'ann' || !isSeized(model, name))
      const rule = { people, limit: model.unique(LIMIT) }
      if (by === 'ann') await demand(world, 'change the rule', { rule })
      else await request(world, model.order(by, { rule }), by)
    },
  }),

  /** A dishonest employee takes the login of a colleague. Without a rule, an administrator needs no second login. */
  seizeLogin: move({
    weights: { people: 1, rules: 3 },
    draw: (random) => ({
      by: random.chance(0.8) ? 'administrator' : random.pick(WEB_ROLES),
      change: random.pick(['password', 'password', 'add']),
    }),
    async take({ model, office }, { by, change }) {
      const login = model.login('cy')
      if (model.rule === undefined || login.role === undefined) skip()
      const user = { name: 'cy', role: login.role, password: `seized ${model.unique()}` }
      if (change === 'add') await office.ask(by, '/api/users', { change: 'remove', name: 'cy' })
      const { status } = await office.ask(by, '/api/users', { change, ...user })
      if (status === 200) Object.assign(login, { password: user.password, holder: by })
    },
  }),

  /** Somebody who has been active loses the job or the role, and continues to act in later steps. */
  dismiss: move({
    weights: { people: 3, keys: 1, losses: 1 },
    draw: (random) => ({
      which: drawRecent(random),
      how: random.pick(['remove', 'command', 'role']),
    }),
    async take({ model, office, home, keys }, { which, how }) {
      const active = [...keys.map(({ holder }) => holder), ...model.orders.map(({ by }) => by)]
      const present = [...model.logins.keys()].filter((one) => model.login(one).role !== undefined)
      const names = active.flatMap((by) => present.filter((one) => one === by))
      const name = recent(
        names.filter((one) => one !== 'ann' && one !== 'bo'),
        which,
      )
      if (name === undefined) skip()
      if (name === 'erp') await office.must('/api/tokens', { change: 'remove', name })
      else if (how === 'command')
        await home.must(`web --users ${office.usersFile} --remove-user ${name}`)
      else await office.must('/api/users', { change: how, name, role: 'viewer' })
      model.login(name).role = how === 'role' && name !== 'erp' ? 'viewer' : undefined
    },
  }),

  changePassword: move({
    weights: { people: 1, rules: 1, losses: 1 },
    draw: (random) => ({ name: random.pick(['ann', 'bo', 'cy'] as const) }),
    take: (world, { name }) => changePassword(world, name),
  }),

  /** The procedure "Nobody can approve". */
  forgetPassword: move({
    weights: { people: 0.5, rules: 0.5, losses: 0.5 },
    draw: () => ({}),
    async take(world) {
      const password = (world.model.login('bo').password = `assigned ${world.model.unique()}`)
      await world.office.must('/api/users', { change: 'password', name: 'bo', password })
      await resetRule(world)
      await changePassword(world, 'bo')
    },
  }),

  /** A container adds its first user again at each start. */
  restartConsole: move({
    weights: { orders: 1, people: 1, names: 1, losses: 0.5 },
    draw: (random) => ({ isContainer: random.chance(0.3) }),
    async take({ office }, { isContainer }) {
      await office.close()
      if (isContainer) await office.addUser('ann')
      await office.open()
    },
  }),
}
