// @module-tag system
/** A new group with the extension `ethereum`: its first accounts, its coin in the console, and verified sources. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { COMMANDS } from '@bcos-ts/console'
import { Interpreter, openConnection, runScript, Session } from '@bcos-ts/console/internal'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { startNode } from '@bcos-ts/node'
import { ChainLog, createChainLog } from '@bcos-ts/provision/internal'
import { Client, Contract, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { readPublishedSource } from '@bcos-ts/solidity/internal'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, beforeAll, expect, it } from 'vitest'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-tools-'))
const [COUNTER, PERSON, OTHER] = [
  `0x${'Ab'.repeat(20)}`,
  `0x${'12'.repeat(20)}`,
  `0x${'34'.repeat(20)}`,
]
let node: Awaited<ReturnType<typeof startNode>>
let url: string

const ask = (method: string, ...params: unknown[]) => httpTransport({ url }).request(method, params)
const run = (line: string) =>
  bcosTs([
    'console',
    join(folder, 'nodes/127.0.0.1/node0'),
    '--state',
    folder,
    '--accounts',
    folder,
    '-c',
    line,
  ])

function build(alloc: object, ...flags: string[]) {
  const file = join(folder, 'genesis.json')
  writeFileSync(file, `\uFEFF${JSON.stringify({ config: {}, alloc })}\r\n`)
  return bcosTs([
    'build-chain',
    '-l',
    '127.0.0.1:1',
    '-R',
    '--ethereum',
    '7001',
    '--alloc',
    file,
    '-o',
    join(folder, 'nodes'),
    ...flags,
  ])
}

beforeAll(async () => {
  const port = await reservePorts(3)
  url = `http://127.0.0.1:${port + 2}`
  const alloc = {
    // Adds 1 to slot 0, and returns the sum.
    [COUNTER]: { code: '0x5f54600101805f555f5260205ff3', storage: { '0x00': '0x29' } },
    [PERSON.slice(2)]: { balance: '1500', nonce: '0x7' },
  }
  await build(
    alloc,
    '--balance',
    `${OTHER}:500wei`,
    '--listen-ip',
    '127.0.0.1',
    '-p',
    [port, port + 1, port + 2].join(),
  )
  node = await startNode(join(folder, 'nodes/127.0.0.1/node0/config.ini'))
})

afterAll(async () => {
  await node.stop()
  rmSync(folder, { recursive: true })
})

it('starts with the given accounts and the CREATE2 deployer', async () => {
  expect(Number(await ask('eth_call', { to: COUNTER }))).toBe(42)
  expect([
    await ask('eth_getTransactionCount', PERSON),
    await ask('eth_getBalance', PERSON),
  ]).toEqual(['0x7', '0x5dc'])
  const creation = {
    to: '0x4e59b44847b379578588920ca78fbf26c0b4956c',
    data: `0x${'00'.repeat(33)}`,
  }
  expect(await ask('eth_call', creation)).toHaveLength(42)
})

it('shows the clock to calls while it is idle', async () => {
  const start = Math.floor(systemClock.nowMs() / 1000)
  const timeAt = async (block: string) =>
    Number(await ask('eth_call', { data: '0x425f5260205ff3' }, block))
  await expect.poll(() => timeAt('latest')).toBeGreaterThan(start)
  expect(await timeAt('0x0')).toBeLessThanOrEqual(start)
})

it('gives the log of an alliance its times in milliseconds, so that invitations expire', async () => {
  const client = new Client({ transport: httpTransport({ url }) })
  const access = { client, account: generateAccount(await client.suite()) }
  const log = new ChainLog(await createChainLog(access), access)
  await log.post(Uint8Array.of(1))
  const [entry] = await log.read(0)
  expect(await log.blockAt(entry!.timeMs)).toBe(await client.getBlockNumber())
})

it.each([
  ['reserved', { ['1000'.padStart(40, '0')]: { code: '0x00' } }],
  ['in quotes', { [PERSON]: { balance: 1e21 } }],
  ['not hexadecimal', { [PERSON]: { code: '0x0' } }],
  ['two values', { [PERSON]: { storage: { '0x1': '0x1', '0x01': '0x2' } } }],
  ['not an account', { alice: {} }],
])('refuses accounts: %s', async (reason, alloc) => {
  expect((await build(alloc, '-o', join(folder, 'refused'))).err).toContain(reason)
})

it('calls with a plain ABI, and deploys an artifact of Remix', async () => {
  const abi = [
    { type: 'function', name: 'next', inputs: [], outputs: [{ name: '', type: 'uint256' }] },
  ]
  writeFileSync(join(folder, 'List.json'), JSON.stringify(abi))
  writeFileSync(
    join(folder, 'Remix.json'),
    JSON.stringify({ abi, data: { bytecode: { object: '60015ff3' } } }),
  )
  expect((await run(`call ${folder}/List.json ${COUNTER.toLowerCase()} next`)).exitCode).toBe(0)
  expect(Number(await ask('eth_getStorageAt', COUNTER, '0x0'))).toBe(42)
  expect((await run(`deploy ${folder}/Remix.json`)).out).toContain('contract address')
})

it('publishes a source that arrives in the form of Etherscan, if it matches', async () => {
  let server = ''
  const session = new Session({
    connection: await openConnection({ url }),
    groupId: 1,
    accountFolder: folder,
    contractFolder: folder,
    stateFolder: folder,
    clock: systemClock,
    askPassword: async () => '',
    confirm: async () => true,
    say: () => {},
    progress: () => {},
    announce: (_source, output) => void (server = /http\S+api/.exec(JSON.stringify(output))![0]),
  })
  const text =
    'pragma solidity ^0.8.0; contract Seven { function get() public pure returns (uint) { return 7; } }'
  writeFileSync(join(folder, 'Seven.sol'), text)
  const { code, source } = await session.findContract('Seven')
  const { unit, compiler, settings } = readPublishedSource(source)!
  const { address } = await Contract.deploy({ ...(await session.user()), abi: [] }, code)
  const reporter = { result: () => {}, failure: () => {} }
  const serving = runScript(
    { session, interpreter: new Interpreter(session, COMMANDS), reporter, isKeptGoing: false },
    [['serveVerifier']],
  )
  await expect.poll(() => server).not.toBe('')
  const post = async (fields: Record<string, string>, to = server): Promise<string> =>
    JSON.parse(
      await (await fetch(to, { method: 'POST', body: new URLSearchParams(fields) })).text(),
    ).result
  const submit = (content: string) =>
    post({
      action: 'verifysourcecode',
      codeformat: 'solidity-standard-json-input',
      contractaddress: address,
      contractname: `${unit}:Seven`,
      compilerversion: `v${compiler}+commit.0`,
      sourceCode: JSON.stringify({ sources: { [unit]: { content } }, settings }),
    })
  expect(await post({}, new URL('/api', server).href)).toContain('whole address')
  expect(await submit(text.replace('7', '8'))).toContain('is not that of this contract')
  expect(await post({ action: 'checkverifystatus', guid: await submit(text) })).toBe(
    'Pass - Verified',
  )
  await expect
    .poll(() => session.client.index.address({ address }))
    .toMatchObject({ registration: { name: 'Seven', hasSource: true } })
  session.interrupt()
  await serving
  await session.close()
})

it('mints, burns and sets the price in the console', async () => {
  const [self] = /0x\w{40}/.exec((await run('getCurrentAccount')).out)!
  expect((await run(`mint ${self} 1`)).err).toContain('is no minter')
  expect((await run(`mint ${self} 0.5wei`)).err).toContain('cannot be divided')
  for (const line of [`grantMinter ${self}`, `mint ${self} 3`, 'burn 0.5', 'setGasPrice 1.5gwei']) {
    expect(await run(line)).toMatchObject({ exitCode: 0 })
  }
  expect((await run('listMinters')).out).toContain(self)
  expect((await run('getGasPrice')).out).toBe('1500000000 wei\n')
  expect((await run('getTotalSupply')).out).toContain('(2500000000000002000 wei)')
  expect((await run('getBalance')).out).toBe('2.5 (2500000000000000000 wei)\n')
})
