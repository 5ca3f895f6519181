// @module-tag system
/** One node with several groups: their chain ids, a relay between them, and what the doctor says. */
import {
  appendFileSync,
  copyFileSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bigIntToBytes, concatBytes, EMPTY_BYTES, fromHex, to0x } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { always, callData } from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  authorization,
  BOB,
  CHAIN_ID,
  ethereumTransaction,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { fastTime } from '@bcos-ts/fixtures/node/fast-time'
import { deployer } from '@bcos-ts/fixtures/node/memory-chain'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import version2 from '@bcos-ts/fixtures/relay/vectors/version-2.json' with { type: 'json' }
import { startNode } from '@bcos-ts/node'
import { compiledContract, connectChains } from '@bcos-ts/relay'
import { accountOf, Client, Contract, httpTransport, NativeContract } from '@bcos-ts/sdk'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, beforeAll, expect, it } from 'vitest'

const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-groups-'))
const folder = join(parent, 'nodes', '127.0.0.1', 'node0')
const confOf = (name: string): string => join(folder, 'conf', name)
const relayer = accountOf(ALICE.keys.secretKey, standardSuite)
let node: Awaited<ReturnType<typeof startNode>>
let url: string

const clientOf = (groupId: number) => new Client({ transport: httpTransport({ url }), groupId })
const extension = (...words: string[]) => bcosTs(['extension', ...words, '--rpc', url])
const fileOf = (group: number, id: number): string => join(parent, `${group}-${id}.json`)
const propose = (group: number, id: number) =>
  extension('propose', 'ethereum', '-g', `${group}`, '--chain-id', `${id}`, '-o', fileOf(group, id))
const sign = (group: number, id: number) => extension('sign', fileOf(group, id), '--node', folder)

/** The doctor waits 15 s for a block or view of group 5, whose other sealers do not exist. */
const examine = async () => (await bcosTs(['doctor', folder], { timers: fastTime(15).timers })).out

function management(): Client['node'] {
  const token = readFileSync(join(folder, 'management.token'), 'utf8').trim()
  return new Client({ transport: httpTransport({ url, token }) }).node
}

function edit(name: string, change: (text: string) => string): void {
  writeFileSync(confOf(name), change(readFileSync(confOf(name), 'utf8')))
}

/** Groups 1 and 5 are those of an older release: one with the extension, and one of four sealers. */
beforeAll(async () => {
  const first = await reservePorts(3)
  url = `http://127.0.0.1:${first + 2}`
  writeFileSync(join(parent, 'hosts'), '127.0.0.1:1 agency 1,2,3,5\n')
  const ports = [first, first + 1, first + 2].join()
  const options = ['-f', join(parent, 'hosts'), '-R', '--listen-ip', '127.0.0.1', '-p', ports]
  await bcosTs(['build-chain', ...options, '-o', join(parent, 'nodes')])
  edit('group.1.genesis', (text) => text.replace('direct_calls=true', ''))
  appendFileSync(
    confOf('group.1.genesis'),
    `[extensions]\nethereum=true\nethereum_chain_id=${CHAIN_ID}\n`,
  )
  edit('group.5.genesis', (text) => text.replaceAll(/^ *(?:owner|safe_rules_2)=.*$/gm, ''))
  edit('group.5.ini', (text) => text.replace('cpp_members=false', ''))
  const others = ['1', '2', '3'].map((digit) => `node.${digit}=${digit.repeat(128)}\n`)
  edit('group.5.genesis', (text) => text.replace('[state]', `${others.join('')}[state]`))
  node = await startNode(join(folder, 'config.ini'))
})

afterAll(async () => {
  await node.stop()
  rmSync(parent, { recursive: true })
})

it('a relay whose account runs code cannot deliver a message again while it delivers it', async () => {
  const [here, there] = await connectChains(
    { name: 'plain', client: clientOf(2), account: relayer },
    { name: 'ethereum', client: clientOf(1), account: relayer },
  )
  const { abi } = await compiledContract('Messenger')
  const outbox = new Contract(here.messenger, { ...here, abi })
  const inbox = new Contract(there.messenger, { ...there, abi })
  await outbox.send('send', here.channel, relayer.address, EMPTY_BYTES, 0, 1_000_000)
  const [message] = await outbox.call('messagesOf', here.channel, 0, 1)
  const bytes = fromHex(message as string)
  const contents = concatBytes(bigIntToBytes(BigInt(bytes.length), 4), bytes)
  const again = always(there.messenger, callData('deliver(uint256,bytes)', there.channel, contents))
  const wallet = await Contract.deploy({ ...there, abi: [] }, deployer(again))
  const ethereum = httpTransport({ url: `${url}/eth/1` })
  const account = `0x${relayer.address}`
  const nonce = BigInt(
    String(await ethereum.request('eth_getTransactionCount', [account, 'latest'])),
  )
  const authorizations = [authorization(ALICE, wallet.address, nonce)]
  const { raw } = ethereumTransaction(BOB, { to: BOB.address, authorizations })
  await ethereum.request('eth_sendRawTransaction', [to0x(raw)])
  await expect.poll(() => ethereum.request('eth_getCode', [account, 'latest'])).not.toBe('0x')
  // Wallets pay a contract without a registration, but no such account.
  const ofRelayer = new NativeContract(there, relayer.address)
  expect([await ofRelayer.hasCode(), await ofRelayer.at(wallet.address).hasCode()]).toEqual([
    false,
    true,
  ])
  expect(await relayAll([here, there])).toEqual([])
  expect((await inbox.call('progressOf', there.channel))[1]).toBe(1n)
})

it('the doctor names a messenger of version 2 only where accounts can run code', async () => {
  const chains = []
  for (const group of [1, 2]) {
    const init = { client: clientOf(group), account: relayer, abi: [] }
    const { address: messenger } = await Contract.deploy(init, version2.Messenger)
    chains.push({ name: `g${group}`, url, group, account: 'missing.pem', messenger })
  }
  const ethereumChains = [{ ...chains[0], name: 'public', url: `${url}/eth/1`, group: undefined }]
  const file = join(parent, 'relay.json')
  writeFileSync(file, JSON.stringify({ chains, ethereumChains }))
  const { out } = await bcosTs(['doctor', '--relay', file])
  const named = Array.from(out.matchAll(/messenger of (\w+) has version 2/g), ([, name]) => name)
  expect(new Set(named)).toEqual(new Set(['g1', 'public']))
})

it('the doctor names the rules of older groups, and votes bring the extensions that they lack', async () => {
  const before = await examine()
  expect(before).toMatch(/group 1: rules.*without direct_calls/)
  expect(before).toMatch(/group 5: rules.*without proof/)
  expect(before).toMatch(/propose direct_calls -g 1[^]*undecided_wait=0/)
  expect(before).toMatch(/without work_receipts[^]*propose work_receipts -g 1/)
  for (const name of ['direct_calls', 'work_receipts']) {
    const file = join(parent, `${name}.json`)
    await extension('propose', name, '-o', file)
    await extension('sign', file, '--node', folder)
    expect((await extension('apply', file)).out).toContain(`has ${name} from`)
  }
  expect(await examine()).not.toMatch(/group [12]: rules/)
})

it('a signed chain id is free again with the first block after its proposal has lapsed', async () => {
  const lapsed = `ethereum=9003 in a block from 1 until ${new Date().toISOString()}\n`
  writeFileSync(confOf('group.3.signed'), lapsed)
  await propose(2, 9003)
  expect((await sign(2, 9003)).err).toContain('group 3 of this node has a signed proposal')
  await clientOf(3).transact(relayer, { to: relayer.address, data: EMPTY_BYTES })
  expect((await sign(2, 9003)).err).toContain('the owner signs too')
})

it('a chain id belongs to one group, also while it is only signed, or its group is stopped', async () => {
  expect((await propose(2, CHAIN_ID)).err).toContain('group 1 of this node has the chain id')
  for (const group of [2, 3]) await propose(group, 9002)
  expect((await sign(2, 9002)).err).toContain('the owner signs too')
  expect((await sign(3, 9002)).err).toContain('group 2 of this node has a signed proposal')
  await extension('apply', fileOf(2, 9002))
  expect(await clientOf(2).request('getExtensions')).toMatchObject({
    direct_calls: { isOn: true },
    work_receipts: { isOn: true },
  })
  rmSync(confOf('group.2.signed'))
  await management().stopGroup(2)
  expect((await sign(3, 9002)).err).toContain('group 2 of this node has the chain id 9002')
})

it('a new group with a taken id is refused by a running node, and the doctor names both', async () => {
  for (const kind of ['genesis', 'ini'])
    copyFileSync(confOf(`group.1.${kind}`), confOf(`group.4.${kind}`))
  edit('group.4.genesis', (text) => text.replace(' id=1', ' id=4'))
  expect(await management().startGroup(4)).toMatchObject({
    message: expect.stringContaining('Group 1 has the same'),
  })
  expect(await examine()).toContain(`the groups 1, 4 have the chain id ${CHAIN_ID}`)
})
