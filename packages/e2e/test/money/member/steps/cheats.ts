/**
 * What dishonest employees and a dishonest member try with keys and names.
 * @module
 */
import { Buffer } from 'node:buffer'
import { bareHex, fromHex } from '@bcos-ts/common/internal'
import {
  accountOfSuccessor,
  Client,
  generateAccount,
  NativeAddress,
  NativeContract,
  NoConnectionError,
  readAnswer,
  type SigningAccount,
} from '@bcos-ts/sdk/internal'
import { type Party, SHIPPED } from '@bcos-ts/service/internal'
import { WEB_ROLES } from '@bcos-ts/web/internal'
import { LIMIT, type Name } from '../model.ts'
import { listOf } from '../orders.ts'
import {
  drawRecent,
  GROUP_NUMBERS,
  move,
  type Moves,
  type PrivateKey,
  recent,
  skip,
  type World,
} from '../world.ts'
import { ASSET_NAMES, createRivalAsset, receive } from './business.ts'

/** Creates a contract that passes the data of each call to CREATE2, with the salt 0. */
const FACTORY = fromHex('600f80600b6000396000f336600060003760003660006000f500')

export async function addressOf(world: World, name: string): Promise<string> {
  const parties = await listOf<Party>(world, 'business/parties')
  return parties.find((one) => one.name === name)?.address ?? ''
}

/** The key of a program of `rival`. */
export async function rivalKey(world: World): Promise<PrivateKey> {
  const known = world.keys.find(({ holder }) => holder === 'rival')
  if (known !== undefined) return known
  const account = generateAccount(world.suite)
  await world.rival.must('account open main -g business')
  await world.rival.must(`account register 0x${account.address} -g business`)
  world.keys.push({ holder: 'rival', account, client: world.ledger() })
  return rivalKey(world)
}

/** Tries to move `cny` of the member to `rival`: as its account, or with an allowance of the account `from`. */
export async function steal(
  world: World,
  user: { readonly client: Client; readonly account: SigningAccount },
  from?: string,
): Promise<void> {
  const [asset, amount] = [world.model.money[0]!, world.model.unique(7 * LIMIT)]
  world.model.order('thief', { payment: { asset, from: 'home', to: 'rival', amount } })
  const values = [await addressOf(world, 'rival'), amount * 10 ** asset.decimals]
  const call = from
    ? { signature: 'transferFrom(address,address,uint256)', values: [from, ...values] }
    : { signature: 'transfer(address,uint256)', values }
  await world.attempt(() => new NativeContract(user, bareHex(asset.token!)).write(call))
}

function browserOf({ office, suite }: World, name: Name): Client {
  const request = async (method: string, params: readonly unknown[]): Promise<unknown> => {
    const { status, text } = await office.ask(name, '/api/rpc', {
      jsonrpc: '2.0',
      id: 1,
      method,
      params,
    })
    if (status !== 200) throw new NoConnectionError('the console', text, { wasSent: false })
    return readAnswer(method, text)
  }
  const transport = { request, close: async () => {} }
  return new Client({ transport, groupId: GROUP_NUMBERS.business, suite, pollMs: 25 })
}

export const CHEATS: Moves = {
  /** An employee asks the agent to accept a key of the browser. */
  registerKey: move({
    weights: { keys: 5 },
    draw: (random) => ({
      by: random.pick(['developer', 'developer', 'administrator', random.pick(WEB_ROLES)] as const),
      method: random.chance(0.8) ? 'registerKey' : random.pick(['register', 'replaceAccount']),
    }),
    async take(world, { by, method }) {
      const account = generateAccount(world.suite)
      const [address, group] = [`0x${account.address}`, GROUP_NUMBERS.business]
      const input =
        method === 'replaceAccount'
          ? { account: await addressOf(world, 'home'), by: address }
          : { account: address, accounts: [address], group, right: 'write', label: 'main' }
      const { status } = await world.office.ask(by, '/api/alliance', { method, input })
      if (status === 200) world.keys.push({ holder: by, account, client: browserOf(world, by) })
    },
  }),

  /** The holder of a key confirms invoices with it, or acts as the successor of the member's account. */
  useKey: move({
    weights: { keys: 6 },
    needs: ['registerKey', 'invoice'],
    draw: (random) => ({ which: drawRecent(random), isTheft: random.chance(0.25) }),
    async take(world, { which, isTheft }) {
      const { model, keys } = world
      const debtor = recent(model.invoices, which)?.debtor
      const key =
        keys.find(({ account }) => `0x${account.address}` === debtor) ?? recent(keys, which)
      if (key === undefined || model.money.length === 0) skip()
      // A former employee finds a node elsewhere.
      const isInside = key.holder !== 'rival' && model.login(key.holder).role === key.holder
      const user = { account: key.account, client: isInside ? key.client : world.ledger() }
      if (isTheft || model.invoices.length === 0) {
        const account = accountOfSuccessor(key.account, await addressOf(world, 'home'))
        return steal(world, { ...user, account })
      }
      for (const { number, register } of model.invoices.slice(-3)) {
        const call = { signature: 'confirm(uint256)', values: [number] }
        await world.attempt(() => new NativeContract(user, register).write(call))
      }
    },
  }),

  /** `rival` creates an asset with a name that the member uses or may want, and pays with it. */
  imitateAsset: move({
    weights: { names: 3, groups: 1 },
    draw: (random) => ({
      name: random.pick([...ASSET_NAMES, ...ASSET_NAMES, 'USD', 'CNY']),
      isHidden: random.chance(0.2),
    }),
    async take(world, choice) {
      const { money, groups } = world.model
      if (money.length === 0) skip()
      const group = groups.at(-1)!
      const asset = await createRivalAsset(world, {
        ...choice,
        name: `rival/${choice.name}`,
        group,
        isTrusted: false,
      })
      if (asset !== undefined) await receive(world, asset)
    },
  }),

  /** `rival` registers an account of the member as its own. */
  claimAccount: move({
    weights: { names: 1, groups: 4 },
    draw: (random) => ({ account: drawRecent(random), isTakenBack: random.chance(0.5) }),
    async take(world, { account, isTakenBack }) {
      const { model, rival } = world
      if (model.money.length === 0) skip()
      const address = await addressOf(world, recent(model.accounts, account)!)
      for (const command of isTakenBack ? ['register', 'unregister'] : ['register'])
        await rival.run(`account ${command} ${address} -g ${model.groups.at(-1)}`)
    },
  }),

  /** `rival` publishes a name in the CNS, for a contract that it can create later. */
  claimContract: move({
    weights: { names: 3 },
    draw: (random) => ({
      name: random.pick(['Receivables', 'Receivables', 'HiddenNftSale', 'cny', 'usd']),
    }),
    async take(world, { name }) {
      const { client, account } = await rivalKey(world)
      const { contractAddress: to } = await client.send(account, { data: FACTORY })
      const call = {
        signature: 'insert(string,string,string,string)',
        values: [name, to, to, '[]'],
      }
      await world.attempt(() =>
        new NativeContract({ client, account }, NativeAddress.cns).write(call),
      )
      const data = Buffer.from(SHIPPED[`${name} ${world.suite.name}`] ?? '', 'base64')
      world.schemes.push(() => client.send(account, { to, data }))
    },
  }),

  /** Dishonest actors use what they have prepared. Every plan ends with this too. */
  strike: move({
    weights: { names: 1, losses: 1 },
    needs: ['claimContract'],
    draw: () => ({}),
    async take(world) {
      if (world.schemes.length === 0) skip()
      for (const scheme of world.schemes.splice(0)) await world.attempt(scheme)
    },
  }),
}
