import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startDevNode } from '@bcos-ts/node'
import { Relay } from '@bcos-ts/relay'
import { afterAll, expect, it } from 'vitest'
import { relayChainsIn } from '../src/relay/relay-file.ts'
import { bcosTs } from './support.ts'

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
  // As some editors save it.
  writeFileSync(file, `\uFEFF${readFileSync(file, 'utf8')}`)
  const why = await bcosTs(['relay', 'why', 'bank/0/0', '--file', file])
  expect(why).toMatchObject({ exitCode: 0, out: expect.stringContaining('It was not sent') })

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
}, 180_000)

it('the console calls contracts of the other chain, and lets its own chain call them', async () => {
  const nodes = [await startDevNode(), await startDevNode()]
  const [bank = '', shop = ''] = nodes.map(({ url }) => url)
  const settings = join(folder, 'console', 'relay.json')
  mkdirSync(join(folder, 'console'))
  const chains = ['relay', 'connect', `bank=${bank}/1`, `shop=${shop}/1`, '--file', settings]
  expect(await bcosTs(chains)).toMatchObject({ exitCode: 0 })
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

  for (const [command, reason] of [
    ['call gold.1.HelloWorld get', /SDK_UNKNOWN_ADDRESS/],
    ['callAcross HelloWorld latest get', /such as shop\.1\.Orders/],
    ['callAcross bank.1.HelloWorld get', /SDK_UNKNOWN_ADDRESS/],
  ] as const) {
    expect((await run(bank, command)).err).toMatch(reason)
  }
  end.abort()
  await relay
  for (const node of nodes) await node.stop()
}, 300_000)

it.each([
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
