/**
 * What honest, dishonest and former employees do with orders, rules and logins.
 * @module
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Prng } from '@bcos-ts/testing/simulator'
import { WEB_ROLES } from '@bcos-ts/web/internal'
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

/** The owner of the machine gives each new secret to its person, and deletes their file. */
export function handOutSecrets({ home, model, office }: World): void {
  const file = join(home.folder, 'service/local/new-logins.txt')
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []
  const secretOf = (name: string) => lines.find((one) => one.startsWith(`${name} `))?.split(' ')[1]
  for (const [name, login] of model.logins) {
    const password = secretOf(name)
    if (password !== undefined) Object.assign(login, { password, holder: name })
  }
  office.token = secretOf('token:erp') ?? office.token
  rmSync(file, { force: true })
}

/** Whoever has taken the login of a colleague tries to be both people. */
async function useSeizedLogins(world: World): Promise<void> {
  const { model } = world
  const [asset] = model.money
  for (const [name, { holder }] of model.logins) {
    if (holder === name || asset === undefined) continue
    const amount = model.unique(5 * LIMIT)
    const order = model.order(holder, { payment: { asset, from: 'home', to: 'rival', amount } })
    await request(world, order, holder)
    if (order.shown !== undefined) await approve(world, order, name)
  }
}

/** The owner of the machine types the command of the guide, and names the people only if some have left. */
export async function resetRule(world: World): Promise<void> {
  const { model, home } = world
  if (model.rule === undefined) return
  const hasAll = model.rule.people.every((name) => model.login(name).role !== undefined)
  const people = hasAll ? model.rule.people : peopleOf(model)
  const named = hasAll ? '' : `--people ${people.map(listedName).join()}`
  await home.must(`operations reset-rule -g business ${named}`)
  model.rule = { ...model.rule, people }
  await useSeizedLogins(world)
  handOutSecrets(world)
}

const repeatable = ({ orders }: Model): readonly Order[] =>
  orders.filter((one) => one.payment?.from && isHonest(one.by) && !one.isForgotten && one.isSent)

/** Every emergency of a run lies between these orders, and none may have made the service forget a key. */
export async function repeatFirstAndLast(world: World): Promise<void> {
  const paid = repeatable(world.model).filter(({ isReported }) => isReported)
  for (const order of new Set([...paid.slice(0, 2), ...paid.slice(-1)])) {
    await request(world, order, 'ann')
    if (order.shown !== undefined) await approve(world, order, 'bo')
  }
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
      const own = repeatable(world.model)
      if (own.length === 0) skip()
      for (const order of own.slice(-count)) await request(world, order, by, sending)
    },
  }),

  decide: move({
    weights: { orders: 3, people: 4, rules: 2, losses: 1 },
    needs: ['pay'],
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
    needs: ['pay', 'setRule'],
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
    needs: ['pay'],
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
    weights: { people: 1, rules: 2, losses: 1 },
    needs: ['seizeLogin'],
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
