// @module-tag system
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { startChain, withOldContracts } from '@bcos-ts/fixtures/relay/old-chains'
import { startDevNode, startNode } from '@bcos-ts/node'
import { Relay, type RelayChain } from '@bcos-ts/relay/internal'
import { relayChainsIn } from '@bcos-ts/relay/settings'
import { createAccountFile } from '@bcos-ts/shell/internal'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, expect, it, onTestFinished } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-relay-'))
const file = join(folder, 'relay.json')
afterAll(() => rmSync(folder, { recursive: true }))

it('connects two chains, writes the settings, and explains messages', async () => {
  const nodes = [await startDevNode(), await startDevNode()]
  const chains = nodes.map(({ url }, index) => `${['bank', 'shop'][index]}=${url}/1`)
  const connected = await bcosTs(['relay', 'connect', ...chains, '--file', file])
  expect(connected).toMatchObject({ exitCode: 0, out: expect.stringContaining('channel 0') })
  const settings: { readonly chains: readonly object[] } = JSON.parse(readFileSync(file, 'utf8'))
  expect(settings.chains).toMatchObject([{ name: 'bank' }, { name: 'shop' }])
  expect(connected.out).toMatch(/bank: light client 0x\w{40} trusts block \d+ of shop, 0x\w{64}/)
  // As some editors save it.
  writeFileSync(file, `\uFEFF${readFileSync(file, 'utf8')}`)
  const unlimited = await bcosTs(['relay', 'token', 'shop', 'points', '--accept', '9'])
  expect(unlimited).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining('--daily-limit none'),
  })
  const why = await bcosTs(['relay', 'why', 'bank/0/0', '--file', file])
  expect(why).toMatchObject({ exitCode: 0, out: expect.stringContaining('It was not sent') })

  const run = (...words: readonly string[]) => bcosTs(['relay', ...words, '--file', file])
  expect(await run('limit', 'shop/0', '5', '60')).toMatchObject({ exitCode: 0, out: 'Decided.\n' })
  expect(await run('pause', 'shop/0')).toMatchObject({ exitCode: 0 })
  // The key that relays is named, and is no guardian.
  const [, { account }] = (await relayChainsIn(file)) as [RelayChain, RelayChain]
  const status = await run('status')
  expect(status.err).toBe('')
  expect(status.out).toMatch(/shop\/0: paused[^]*follows bank[^]*limit: 5 messages in 60 s/)
  expect(status.out).toContain(`named relays: 0x${account.address}`)
  expect(status.out).not.toContain(`guardians: 0x${account.address}`)
  const key = join(folder, 'relay-account', 'ecdsa', `0x${account.address}.pem`)
  expect((await run('resume', 'shop/0', '--key', key)).err).toMatch(/MESSENGER_NOT_GUARDIAN/)
  for (const words of [
    ['resume', 'shop/0'],
    ['relays', 'shop/0', 'none'],
    ['replace-client', 'shop/0', 'bank', '--trust-level', 'quorum'],
    ['close', 'shop/0'],
    ['guardians', 'shop/0', account.address],
  ]) {
    expect((await run(...words)).out, words.join(' ')).toContain('Decided.')
  }
  expect((await run('answer', 'shop/0/0', 'failed', '--key', key)).err).toMatch(/MESSENGER_WAITS/)
  expect((await run('settle', 'shop/0/0')).err).toMatch(/RELAY_NOT_REPAIRABLE/)
  expect(await bcosTs(['doctor', folder])).toMatchObject({
    exitCode: 0,
    out: expect.stringContaining('the other end of bank/0 is closed'),
  })

  const other = createServer().listen(0, '127.0.0.1')
  await once(other, 'listening')
  const address = other.address()
  const port = typeof address === 'object' ? String(address?.port) : ''
  expect(await bcosTs(['relay', 'start', '--metrics', port, '--file', file])).toMatchObject({
    exitCode: 1,
    err: expect.stringContaining(`cannot listen on 127.0.0.1:${port}: `),
  })
  other.close()
  for (const node of nodes) await node.stop()
})

it('keeps its keys when a connection fails, and adds none to those of the console', async () => {
  const node = await startDevNode()
  onTestFinished(() => node.stop())
  const place = join(folder, 'again')
  mkdirSync(join(place, 'account'), { recursive: true })
  const chains = [`bank=${node.url}/1`, `shop=${node.url}/1`]
  const missingKey = ['--deployer', `bank=${join(place, 'missing.pem')}`]
  const keysAfterFailure = async (): Promise<readonly string[]> => {
    const words = [
      'relay',
      'connect',
      ...chains,
      ...missingKey,
      '--file',
      join(place, 'relay.json'),
    ]
    expect((await bcosTs(words)).err).toContain('missing.pem')
    return readdirSync(place, { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.pem'),
    )
  }
  const keys = await keysAfterFailure()
  expect(keys).toHaveLength(4)
  expect(await keysAfterFailure()).toEqual(keys)
  expect(readdirSync(join(place, 'account'))).toEqual([])
})

it('the console calls contracts of the other chain, and lets its own chain call them', async () => {
  const nodes = [await startDevNode(), await startDevNode()]
  const [bank = '', shop = ''] = nodes.map(({ url }) => url)
  const settings = join(folder, 'console', 'relay.json')
  mkdirSync(join(folder, 'console'))
  const chains = ['relay', 'connect', `bank=${bank}/1`, `shop=${shop}/1`, '--file', settings]
  const deployer = await createAccountFile({
    folder: join(folder, 'deployer'),
    suite: 'standard',
    format: 'pem',
    askPassword: () => Promise.resolve(''),
  })
  chains.push('--deployer', `bank=${deployer.file}`)
  expect(await bcosTs(chains)).toMatchObject({ exitCode: 0 })
  const { out } = await bcosTs(['relay', 'status', '--file', settings])
  expect(out).toContain(`guardians: ${deployer.address}`)
  const end = new AbortController()
  const relay = new Relay({ chains: await relayChainsIn(settings), pollMs: 20 }).run(end.signal)
  const run = (url: string, ...commands: readonly string[]) => {
    const folders = ['accounts', 'state', 'contracts'].flatMap((name) => [
      `--${name}`,
      join(folder, 'console', name),
    ])
    const words = commands.flatMap((command) => ['-c', command])
    return bcosTs(['console', '--url', url, '--chains', settings, ...folders, ...words])
  }

  expect(await run(shop, 'deployByCNS HelloWorld 1.0')).toMatchObject({ exitCode: 0 })
  const there = await run(
    bank,
    'call shop.1.HelloWorld set "from an account"',
    'call shop.1.HelloWorld get',
    'callAcross shop.1.HelloWorld set "from a chain"',
    'call HelloWorld shop.1.HelloWorld get',
  )
  expect(there).toMatchObject({ exitCode: 0, err: '' })
  expect(there.out).toMatch(/\["from an account"\][^]*\["from a chain"\]/)

  const included = await run(bank, 'sha256 0x616263', 'listAbi Token')
  expect(included.out).toMatch(/0xba7816bf8f01cfea[^]*transferFrom/)

  for (const [command, reason] of [
    ['sha256 0x123', /two hexadecimal digits/],
    ['call gold.1.HelloWorld get', /SDK_UNKNOWN_ADDRESS/],
    ['callAcross HelloWorld latest get', /such as shop\.1\.Orders/],
    ['callAcross bank.1.HelloWorld get', /SDK_UNKNOWN_ADDRESS/],
  ] as const) {
    expect((await run(bank, command)).err).toMatch(reason)
  }
  end.abort()
  await relay
  for (const node of nodes) await node.stop()
})

it('the doctor warns of contracts of version 1', async () => {
  const chain = await startChain('bank')
  const { messenger } = await withOldContracts(chain)
  const old = join(folder, 'old.json')
  const setting = { name: 'bank', url: chain.url, group: 1, account: 'missing.pem', messenger }
  writeFileSync(old, JSON.stringify({ chains: [setting] }))
  expect((await bcosTs(['doctor', '--relay', old])).out).toMatch(
    /^WARNING relay contracts on bank: .*RELAY_OLD_CONTRACTS/,
  )
})

it('refuses a chain with Raft before anything is deployed', async () => {
  const nodes = join(folder, 'raft')
  const first = await reservePorts(3)
  const options = ['-l', '127.0.0.1:1', '-c', 'raft', '-R', '--listen-ip', '127.0.0.1']
  await bcosTs(['build-chain', ...options, '-p', [first, first + 1, first + 2].join(), '-o', nodes])
  const raft = await startNode(join(nodes, '127.0.0.1', 'node0', 'config.ini'))
  onTestFinished(() => raft.stop())
  const bank = await startChain('bank')
  const chains = [`bank=${bank.url}`, `raft=http://127.0.0.1:${first + 2}`]
  const { err } = await bcosTs(['relay', 'connect', ...chains, '--file', join(nodes, 'relay.json')])
  expect(err).toMatch(/Raft does not sign blocks.*LIGHT_INVALID_TRUST/)
  expect(await bank.client.getBlockNumber()).toBe(0)
})

it.each([
  ['a channel without a number', ['pause', 'bank'], /bank\/0/],
  ['a short address', ['guardians', 'bank/0', '0x12'], /40 hexadecimal/],
  ['an unknown outcome', ['answer', 'bank/0/1', 'lost'], /handled or failed/],
  [
    'too few days of trust',
    ['connect', 'a=http://127.0.0.1:1', 'b=http://127.0.0.1:1', '--trust-days', '1'],
    /from 3/,
  ],
  [
    'a deployer of another chain',
    ['connect', 'a=http://127.0.0.1:1', 'b=http://127.0.0.1:1', '--deployer', 'c=key'],
    /a=operator/,
  ],
  ['a chain without an address', ['connect', 'bank', 'shop'], /bank=http/],
  ['a message without a number', ['why', 'bank/0'], /bank\/0\/17/],
  [
    'an Ethereum chain without an address',
    ['connect-ethereum', 'bank=http://127.0.0.1:1', 'hardhat', '--key', 'key'],
    /hardhat=http/,
  ],
  ['missing settings', ['start'], /relay connect/],
])('refuses %s', async (_, words, reason) => {
  const missing = join(folder, 'missing', 'relay.json')
  const { exitCode, err } = await bcosTs(['relay', ...words, '--file', missing])
  expect(exitCode).toBe(2)
  expect(err).toMatch(reason)
})

it.each(['{"chains": 1}', '{', '{"chains": [], "ethereumChains": [{"name": "a"}]}'])(
  'refuses the settings %s',
  async (text) => {
    const other = join(folder, 'other.json')
    writeFileSync(other, text)
    const { exitCode, err } = await bcosTs(['relay', 'start', '--file', other])
    expect(exitCode).toBe(1)
    expect(err).toMatch(/RELAY_INVALID_SETTINGS/)
  },
)
