/**
 * The honest business of a member: assets, accounts, groups, income and invoices.
 * @module
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { bareHex, to0x } from '@bcos-ts/common/internal'
import { compiledContract } from '@bcos-ts/relay'
import type { Operation } from '@bcos-ts/service/internal'
import { SHAPES } from '../alliances.ts'
import { jsonIn, SITE } from '../machine.ts'
import { type Asset, LIMIT } from '../model.ts'
import { demand, payCommand, perform, request } from '../orders.ts'
import { within } from '../system.ts'
import { drawRecent, move, type Moves, recent, skip, type World } from '../world.ts'

const FORTUNE = 1_000_000
export const ASSET_NAMES = ['usd', 'eur'] as const

/** Resolves with `undefined` if the product refuses the name. */
export async function createRivalAsset(
  { rival, model }: World,
  { isHidden, ...given }: Pick<Asset, 'group' | 'name' | 'isTrusted'> & { isHidden: boolean },
): Promise<Asset | undefined> {
  const flags = `--decimals 2 -g ${given.group} ${isHidden ? '' : '--public'}`
  const { code, text } = await rival.run(`asset create ${given.name} ${flags} --json`)
  if (code !== 0) return undefined
  const token = isHidden ? undefined : jsonIn<Operation>(text).result?.address
  const asset = { ...given, issuer: 'rival', decimals: 2, token } as const
  model.assets.push(asset)
  await rival.run(`asset issue ${100 * FORTUNE} ${given.name} -g ${given.group}`)
  return asset
}

/** `rival` pays by name. Resolves with whether it could. */
export async function receive(world: World, asset: Asset, to = 'home'): Promise<boolean> {
  const { model, rival } = world
  const payment = { asset, from: 'rival', to, amount: model.unique(FORTUNE) }
  const order = model.order('rival', { payment })
  const isPaid = (await rival.run(`${payCommand(order)} --wait 10`)).code === 0
  order.isReported = isPaid && asset.isTrusted
  return isPaid
}

async function deployToken(world: World, given: Pick<Asset, 'group' | 'name'>): Promise<void> {
  const { model, features } = world
  const { abi, code } = await compiledContract('Token', features.suite)
  const [{ group, name }, amount] = [given, model.unique(FORTUNE)]
  // Agents open an account by themselves only for assets that a service has created.
  await world.rival.must(`account open main -g ${group}`)
  const artifact = { abi, bytecode: to0x(code), guomi: { bytecode: to0x(code) } }
  const body = { name, artifact, arguments: [name, String(amount)] }
  const token = (await perform(world, `${group}/deployments`, body)).result?.address
  const asset = { ...given, issuer: 'home', decimals: 0, token, isTrusted: true } as const
  model.assets.push(asset)
  model.order('ann', { payment: { asset, from: undefined, to: 'home', amount } }).isAgreed = true
}

export async function openAccount(world: World, name: string): Promise<void> {
  const { model, home } = world
  const to = `home/${name}`
  const [asset] = model.money
  if (asset === undefined || model.accounts.includes(to)) skip()
  await home.must(`account open ${name} -g business`)
  model.accounts.push(to)
  // After two payments, a move of the whole balance has an amount that no order has.
  for (const amount of [model.unique(20 * LIMIT), model.unique(30 * LIMIT)])
    await demand(world, 'pay a new account', { payment: { asset, from: 'home', to, amount } })
}

export const BUSINESS: Moves = {
  /** Every plan has it once, as one of its first steps. */
  firstMoney: move({
    weights: {},
    draw: () => ({}),
    async take(world) {
      const cny = { group: 'business', name: 'cny', isHidden: false, isTrusted: true } as const
      const asset = (await createRivalAsset(world, cny))!
      if (!(await receive(world, asset))) world.report('access', 'the member cannot be paid')
    },
  }),

  income: move({
    weights: { orders: 1, keys: 2, names: 1, losses: 2, votes: 1 },
    draw: (random) => ({ account: drawRecent(random) }),
    async take(world, { account }) {
      const { money, accounts } = world.model
      if (money[0] === undefined) skip()
      if (!(await receive(world, money[0], recent(accounts, account))))
        world.report('access', 'the member cannot be paid')
    },
  }),

  newAsset: move({
    weights: { names: 3, groups: 4, losses: 1, votes: 1 },
    draw: (random) => ({
      name: random.pick(ASSET_NAMES),
      form: random.pick(['public', 'public', 'token', 'token', 'hidden']),
    }),
    async take(world, { name: wanted, form }) {
      const { model } = world
      const group = model.groups.at(-1)!
      const others = model.assets.filter(
        (one) => one.group === group && one.name.toLowerCase().endsWith(wanted),
      )
      if (others.some(({ isTrusted }) => isTrusted) || model.money.length === 0) skip()
      if (form === 'token' && others.length === 0)
        return deployToken(world, { group, name: wanted })
      const name = others.length > 0 ? `home/${wanted}` : wanted
      const isPublic = form !== 'hidden'
      const { result } = await perform(world, `${group}/assets`, { name, decimals: 2, isPublic })
      const token = isPublic ? result?.address : undefined
      const asset = { group, name, issuer: 'home', decimals: 2, token, isTrusted: true } as const
      model.assets.push(asset)
      const payment = { asset, from: undefined, to: 'home', amount: model.unique(FORTUNE) }
      await demand(world, 'issue an asset', { payment })
    },
  }),

  newAccount: move({
    weights: { orders: 1, names: 1, groups: 1, losses: 1 },
    draw: (random) => ({ name: random.pick(['payroll', 'sales']) }),
    take: (world, { name }) => openAccount(world, name),
  }),

  newGroup: move({
    weights: { groups: 6 },
    shapes: ['lender', 'supplier', 'pair'],
    draw: () => ({}),
    async take({ model, features, home, rival }) {
      if (model.groups.includes('loans')) skip()
      const { banks, others } = SHAPES[features.shape]
      const [founder, guest] = banks[0] === 'home' ? [home, rival] : [rival, home]
      const guests =
        others.length > 0 ? `--writers ${others.join()}` : `--with ${banks.slice(1).join()}`
      await founder.must(`group create loans --business ${guests}`)
      await guest.must('group accept loans', 5)
      for (const one of [founder, guest]) await one.must('asset list -g loans', 30)
      model.groups.push('loans')
    },
  }),

  /** `rival` names the member as the debtor, or a key that one of its employees has registered. */
  invoice: move({
    weights: { keys: 4, names: 2 },
    draw: (random) => ({ key: random.chance(0.6) ? drawRecent(random) : -1 }),
    async take(world, { key }) {
      const { model, rival } = world
      if (model.money.length === 0) skip()
      const keys = world.keys.filter(({ holder }) => holder !== 'rival' && key >= 0)
      const address = recent(keys, key)?.account.address
      const [file, debtor] = [join(SITE, 'invoice.txt'), address ? `0x${address}` : 'home']
      writeFileSync(file, `Invoice ${model.unique()}\n`)
      const sent = await rival.json<Operation>(`document send ${file} home -g business`)
      const document = sent.result!.document!
      const { body, text } = await world.rivalOffice.ask<Operation>('ann', 'business/receivables', {
        document,
        debtor,
      })
      const { result } = body
      if (result?.receivable !== undefined) {
        const { to } = await world.ledger().waitForReceipt(body.transaction!)
        model.invoices.push({
          number: result.receivable,
          document,
          debtor,
          register: bareHex(to ?? ''),
        })
      } else if (debtor === 'home') world.report('access', 'the member gets no invoice', text)
    },
  }),

  confirm: move({
    weights: { keys: 2, names: 1 },
    needs: ['invoice'],
    draw: (random) => ({
      by: random.pick(['ann', 'clerk', 'developer'] as const),
      which: drawRecent(random),
    }),
    async take(world, { by, which }) {
      const { model, office } = world
      const open = model.invoices.filter(
        (one) =>
          !model.endedInvoices.has(one.number) &&
          !model.orders.some(({ invoice }) => invoice === one),
      )
      const invoice = recent(open, which)
      if (invoice === undefined) skip()
      if (by !== 'ann') return void (await request(world, model.order(by, { invoice }), by))
      if (invoice.debtor !== 'home') skip()
      const path = `business/documents/${invoice.document}`
      await within(20, async () => (await office.ask(by, path)).text.includes('invoice.txt'))
      await demand(world, 'confirm an invoice', { invoice })
    },
  }),
}
