// @module-tag system
/** A name means one thing, whatever other members and unnamed keys do. */
import { rmSync, writeFileSync } from 'node:fs'
import { systemClock } from '@bcos-ts/common'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { expectBalance, quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { startDevNode } from '@bcos-ts/node'
import {
  createBackedAsset,
  createHiddenAsset,
  HIDDEN_ASSET_ADDRESS,
  issueHiddenAsset,
} from '@bcos-ts/privacy'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import {
  accountOf,
  Client,
  Cns,
  Contract,
  generateAccount,
  httpTransport,
  NativeContract,
  registerContract,
} from '@bcos-ts/sdk'
import { disputeOfName } from '@bcos-ts/sdk/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { assetIdOf, hiddenAssetsOf } from '../src/chain/asset-claims.ts'
import { Connection } from '../src/chain/connection.ts'
import { shownDocument } from '../src/chain/documents.ts'
import type { Group } from '../src/chain/group.ts'
import { prepareMember } from '../src/chain/new-assets.ts'
import { Parties } from '../src/chain/parties.ts'
import { abiOf, creationOf, ensureShared, findShared } from '../src/chain/shipped.ts'
import type { NamedMember } from '../src/index.ts'
import type { ServiceClient } from '../src/internal.ts'

let members: Members
let [bank, shop, rival] = [] as ServiceClient[] as [ServiceClient, ServiceClient, ServiceClient]
let aheadMs = 0
const time = { ...quickTime, nowMs: () => systemClock.nowMs() + aheadMs }
/** Ends all that the services remember for a while. */
const later = (): number => (aheadMs += 61_000)

beforeAll(async () => {
  // Every member adds versions to a name of the CNS here, as in the closed groups of an alliance.
  const rules = { hasCppMembers: true }
  members = await startMembers(['bank', 'shop', 'rival', 'mill', 'farm', 'dock'], rules)
  const open = (name: string) => members.open(name, { parts: { time } })
  ;[bank, shop, rival] = [open('bank'), open('shop'), open('rival')]
  await write(bank, 'createAsset', { name: 'cny', decimals: 2 })
  await write(bank, 'createAsset', { name: 'eur', decimals: 2, isPublic: true })
  await write(bank, 'issue', { asset: 'eur', amount: '1000' })
  await write(shop, 'openAccount', { name: 'main' })
  // The folder sees its own account before the tests list those of a former root key.
  later()
  await write(shop, 'openAccount', { name: 'main' })
})
afterAll(() => members.stop())

/** The group as a new process of the member sees it. */
function groupOf(member: string): Promise<Group> {
  const connection = new Connection({ ...members.initOf(member), parts: { time } }, 'http')
  onTestFinished(() => connection.close())
  return connection.group(1)
}

function list(member: string, address: string, naming: Partial<NamedMember['accounts'][number]>) {
  members.accounts.get(member)!.set(address, { address: `0x${address}`, group: 1, ...naming })
  later()
}

async function keyOf(member: string, naming: Parameters<typeof list>[2] = {}) {
  const account = generateAccount(await members.client.suite())
  list(member, account.address, naming)
  return { client: members.client, account }
}

async function lastMessage(service: ServiceClient) {
  later()
  const { items } = await service.call('listMessages', { group })
  return items.findLast(({ kind }) => kind === 'payment')
}

describe('the name of a member', () => {
  const pay = (to: string) => write(bank, 'pay', { to, amount: '1', asset: 'eur' })

  it('pays no unnamed key, and the agent opens an account beside one', async () => {
    const { account } = await keyOf('mill')
    await expect(pay('mill')).rejects.toThrow('mill has no account')
    await pay(account.address0x)
    const mill = members.open('mill')
    expect(await lastMessage(mill)).toMatchObject({
      text: `${account.address0x} (an unnamed key, registered by mill) has received 1.00 eur from bank (issued by bank)`,
      payment: { to: { isOwn: false, registeredBy: 'mill' } },
    })
    await prepareMember(await groupOf('mill'), new Set(), async () => true)
    await pay('mill')
    await expectBalance(mill, 'eur', '1.00')
  })

  it('gets its label later, if the log could not store it', async () => {
    const [init, done] = [members.initOf('dock'), new Set<string>()]
    const host = { ...init.host }
    host.register = async () => ({})
    const connection = new Connection({ ...init, host, parts: { time } }, 'http')
    onTestFinished(() => connection.close())
    const prepare = async () => prepareMember(await connection.group(1), done, async () => true)
    await expect(prepare()).rejects.toThrow('has not stored the label')
    Object.assign(host, init.host)
    later()
    await prepare()
    await pay('dock')
  })

  it('pays no account that only a former root key has labelled', async () => {
    await keyOf('shop', { label: 'main', isFormer: true })
    await keyOf('shop', { label: 'sales', isFormer: true })
    await pay('shop')
    await expectBalance(shop, 'eur', '1.00')
    await expect(pay('shop/sales')).rejects.toThrow('shop has no account "sales"')
  })

  it('does not hide the unnamed key that has sent a document', async () => {
    const signerOf = async (naming: Parameters<typeof keyOf>[1]) => {
      const { account } = await keyOf('bank', naming)
      const sent = {
        id: '',
        hash: '',
        space: 0,
        block: 0,
        sentMs: 0,
        keptUntilMs: 0,
        recipients: [],
      }
      const record = { ...sent, sender: `0x${'1'.repeat(40)}`, account: account.address0x }
      return (await shownDocument(await groupOf('shop'), record)).signer
    }
    expect(await signerOf({})).toMatchObject({ registeredBy: 'bank' })
    expect(await signerOf({ label: 'post' })).toBeUndefined()
  })

  it('stands for what a key has done before the member gave it up', async () => {
    const node = await startDevNode({ extensions: ['closed_group'] })
    const client = new Client({ transport: httpTransport({ url: node.url }) })
    onTestFinished(() => client.close().then(() => node.stop()))
    const account = accountOf(node.accounts[0]!.secretKey, await client.suite())
    const rules = new NativeContract({ client, account }, GROUP_MEMBERS_ADDRESS)
    const address = `0x${'7'.repeat(40)}`
    for (const right of ['write', 'none'])
      await rules.write({
        signature: 'setAccounts(string,string)',
        values: [address.slice(2), right],
      })
    const removedLabel = { label: 'main', timeMs: Number.MAX_SAFE_INTEGER }
    const accounts = [{ address: account.address0x }, { address, group: 1, removedLabel }]
    const member = { name: 'mill', displayName: '', isSelf: false, isFormer: false, accounts }
    const parties = new Parties({ clock: time, members: async () => [member], refresh() {} }, rules)
    const endMs = (await client.index.transactions({ limit: 1 })).items[0]!.time
    expect(await parties.ofAddress(address, () => endMs)).toHaveProperty('name', 'mill')
    expect(await parties.ofAddress(address, () => endMs + 1)).toHaveProperty('name', address)
  })

  it('gets another key where a stranger has registered its address first', async () => {
    const { keys, suite } = await groupOf('farm')
    await keys.createAccount('main', suite)
    list('rival', (await keys.account('main', suite)).address, { label: 'loot' })
    const farm = members.open('farm')
    await write(farm, 'openAccount', { name: 'main' })
    await pay('farm')
    expect((await farm.call('listBalances', { group, asset: 'eur' })).items).toMatchObject([
      { account: 'main', amount: '1.00' },
    ])
  })
})

describe('the register of invoices', () => {
  it('is not exchanged by a contract that was created first and entered later', async () => {
    const [own, user] = [await groupOf('bank'), await keyOf('rival')]
    const data = creationOf(own, 'SharedContractMaker', [creationOf(own, 'Receivables')])
    const { contractAddress: maker } = await members.client.send(user.account, { data })
    const register = await ensureShared(own, 'Receivables', await own.writer('main'))
    await new Cns(user).registerCns({
      name: 'Receivables',
      version: maker,
      address: maker,
      abi: '[]',
    })
    expect(await findShared(await groupOf('shop'), 'Receivables')).toBe(register)
  })

  it('shows a debt of a member only if its key had a label when it confirmed', async () => {
    const [own, { account }] = [await groupOf('bank'), await keyOf('shop')]
    const register = own.contract(account, await ensureShared(own, 'Receivables', account))
    await register.write({
      signature: 'issue(address,bytes32)',
      values: [account.address, new Uint8Array(32)],
    })
    await register.write({ signature: 'confirm(uint256)', values: [1] })
    for (const [naming, isConfirmed] of [
      [{}, false],
      [{ label: 'main', isFormer: true }, true],
      [{ removedLabel: { label: 'main', timeMs: 1 } }, false],
      [{ removedLabel: { label: 'main', timeMs: Number.MAX_SAFE_INTEGER } }, false],
      [{ removedLabel: { label: 'main', timeMs: time.nowMs() } }, true],
    ] as const) {
      list('shop', account.address, naming)
      expect(await bank.call('getReceivable', { group, receivable: 1 })).toMatchObject({
        isConfirmed,
        debtor: { name: isConfirmed ? 'shop' : account.address0x },
      })
    }
  })
})

describe('the name of an asset', () => {
  /** The rival creates a hidden asset outside the service, and gives some to the shop. */
  async function giveFake(id: string): Promise<void> {
    const hidden = new NativeContract(await keyOf('rival', { label: 'mint' }), HIDDEN_ASSET_ADDRESS)
    await createHiddenAsset(hidden, id)
    const { result } = await write(shop, 'openAccount', {
      name: 'main',
      asset: assetIdOf({ id, isHidden: true }),
    })
    await issueHiddenAsset(hidden, id, { to: result?.address ?? '', amount: 5n })
  }

  it.each([
    ['CNY', 'rival/CNY'],
    ['\uFEFFcny', 'hidden:%ef%bb%bfcny'],
    ['cny\u200B', 'hidden:cny%e2%80%8b'],
    ['\u0441ny', 'hidden:%d1%81ny'],
    ['bank/cny', 'hidden:bank%2fcny'],
    ['0x12', 'hidden:0x12'],
  ])('stays with the first one, and %j is shown as %s', async (id, asset) => {
    await giveFake(id)
    expect((await lastMessage(shop))?.payment).toMatchObject({
      asset,
      issuer: { name: 'rival/mint' },
    })
    await expectBalance(shop, asset, '5')
    expect(await shop.call('getAsset', { group, asset: 'cny' })).toMatchObject({
      name: 'cny',
      issuer: { name: 'bank' },
    })
  })

  it('keeps meaning a token for who was paid in it, and is ambiguous for others', async () => {
    const [user, abi] = [await keyOf('bank', { label: 'mint' }), abiOf('PublicAsset')]
    const code = creationOf(await groupOf('bank'), 'PublicAsset')
    const token = await Contract.deploy({ ...user, abi }, code, ['usd', 2, '0x', false])
    await registerContract(user, { name: 'usd', address: token.address0x, abi })
    await token.send('issue', (await (await groupOf('shop')).present('main')).address, 100)
    const real = { asset: 'usd', assetId: token.address0x }
    expect((await lastMessage(shop))?.payment).toMatchObject(real)
    await expect(write(rival, 'createAsset', { name: 'usd', decimals: 2 })).rejects.toThrow(
      'create your own as rival/usd',
    )
    await giveFake('usd')
    expect((await lastMessage(shop))?.payment).toMatchObject({ asset: 'rival/usd' })
    await expectBalance(shop, 'usd', '1.00')
    await expect(bank.call('getAsset', { group, asset: 'usd' })).rejects.toThrow(
      '2 assets are named "usd"',
    )
    expect(await bank.call('getAsset', { group, asset: 'bank/usd' })).toMatchObject({
      assetId: real.assetId,
    })
  })

  it.each([
    ['gold', false],
    ['tin', true],
  ])('is not blocked by a stranger who creates %s first', async (name, isPublic) => {
    const asset = `bank/${name}`
    await write(rival, 'createAsset', { name, decimals: 0 })
    await expect(write(rival, 'createAsset', { name: asset, decimals: 0 })).rejects.toThrow(
      'can create only rival/',
    )
    await write(bank, 'createAsset', { name: asset, decimals: 1, isPublic })
    await write(bank, 'issue', { asset, amount: '9' })
    await prepareMember(await groupOf('shop'), new Set(), async () => true)
    await write(bank, 'pay', { to: 'shop', asset, amount: '2' })
    expect((await lastMessage(shop))?.text).toBe(
      `shop has received 2.0 ${asset} from bank (issued by bank)`,
    )
    await expect(write(bank, 'pay', { to: 'shop', asset: name, amount: '2' })).rejects.toThrow(
      '2 assets are named',
    )
  })

  async function deployToken(name: string, naming: Parameters<typeof keyOf>[1]) {
    const [user, abi] = [await keyOf('bank', naming), abiOf('PublicAsset')]
    const code = creationOf(await groupOf('bank'), 'PublicAsset')
    const token = await Contract.deploy({ ...user, abi }, code, [name, 2, '0x', false])
    return { user, name, abi, address: token.address0x }
  }

  const assetOf = (asset: string) => (later(), shop.call('getAsset', { group, asset }))

  it('names a bank as the issuer of a backed asset only if that bank has named the token', async () => {
    for (const name of ['sek', 'nok']) {
      const token = await deployToken(name, { label: 'mint' })
      const user = name === 'sek' ? token.user : await keyOf('rival', { label: 'mint' })
      await registerContract(user, token)
      await createBackedAsset(new NativeContract(user, HIDDEN_ASSET_ADDRESS), name, {
        token: token.address,
      })
    }
    expect((await assetOf('nok')).issuer?.name).toMatch(/^0x/)
    expect(await assetOf('sek')).toMatchObject({ isHidden: true, issuer: { name: 'bank/mint' } })
    await expect(assetOf('bank/sek')).rejects.toThrow('2 assets are named')
  })

  it('shows the address of what an unnamed key has published', async () => {
    const token = await deployToken('dkk', {})
    await registerContract(token.user, token)
    await expect(assetOf('bank/dkk')).rejects.toThrow(`but it has ${token.address}`)
  })

  it('is neither lost nor blocked by an unknown issuing contract', async () => {
    const abi = abiOf('HiddenIssuer')
    const code = Uint8Array.from(creationOf(await groupOf('bank'), 'HiddenIssuer'))
    // Its memory starts one word later, so it is not the shipped contract.
    code[1]! += 32
    const deploy = async (member: string, name: string) =>
      Contract.deploy({ ...(await keyOf(member, { label: 'mint' })), abi }, code, [name, 2, '0x'])
    await deploy('bank', 'won')
    await giveFake('WON')
    expect((await lastMessage(shop))?.payment).toMatchObject({ asset: 'rival/WON' })
    await write(bank, 'createAsset', { name: 'aud', decimals: 2 })
    await deploy('rival', 'AUD')
    expect(await assetOf('aud')).toMatchObject({ assetId: 'hidden:aud' })
  })

  it('is opened later, if its opening was refused', async () => {
    const [own, done] = [await groupOf('farm'), new Set<string>()]
    const file = memberPath(members.initOf('farm').folder, 'viewingKey')
    writeFileSync(file, 'damaged')
    await expect(prepareMember(own, done, async () => true)).rejects.toThrow('is no viewing key')
    rmSync(file)
    later()
    await prepareMember(own, done, async () => true)
    expect(await hiddenAssetsOf(own, (await own.present('main')).address)).toContain('cny')
  })

  it('is opened after twenty public assets of its issuer', async () => {
    for (let at = 0; at < 20; at++)
      await write(bank, 'createAsset', { name: `bond-${at}`, decimals: 0, isPublic: true })
    await write(bank, 'createAsset', { name: 'chf', decimals: 2 })
    const own = await groupOf('shop')
    await prepareMember(own, new Set(), async () => true)
    expect(await hiddenAssetsOf(own, (await own.present('main')).address)).toContain('chf')
  })
})

it('gives a name of the CNS to no later version of another member', async () => {
  const add = async (member: string, version: string) => {
    const user = await keyOf(member)
    const cns = new Cns(user)
    await cns.registerCns({ name: 'Escrow', version, address: user.account.address0x, abi: '[]' })
    const all = await members.initOf(member).host.members()
    return disputeOfName(members.client, all, await cns.selectByName('Escrow'))
  }
  expect([await add('bank', '1'), await add('bank', '2')]).toEqual([undefined, undefined])
  expect(await add('rival', '3')).toContain('rival has published version "3"')
})
