// @module-tag long
/** Channels whose chain is restored from a backup, with the commands of the guide. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { connectOldChains, startChain } from '@bcos-ts/fixtures/relay/old-chains'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import { DAY_MS, numberOf, operator } from '@bcos-ts/fixtures/relay/restricted-chains'
import { startRelay } from '@bcos-ts/fixtures/relay/running-relay'
import version2 from '@bcos-ts/fixtures/relay/vectors/version-2.json' with { type: 'json' }
import version3 from '@bcos-ts/fixtures/relay/vectors/version-3.json' with { type: 'json' }
import { plainHttp } from '@bcos-ts/fixtures/sdk/plain-http'
import { startNode } from '@bcos-ts/node'
import {
  ChainPort,
  ChannelControl,
  compiledContract,
  connectChains,
  type ConnectedChain,
  encodeContents,
  findChannelProblems,
  findRoutes,
  followUpTo,
  messengerOf,
  relay as relayRound,
} from '@bcos-ts/relay/internal'
import { guardianIn, relayChainsIn } from '@bcos-ts/relay/internal/settings'
import { Client, Contract, NoConnectionError, type Transport } from '@bcos-ts/sdk/internal'
import { reservePorts } from '@bcos-ts/testing/servers'
import { expect, it, onTestFinished, vi } from 'vitest'

type Ends = readonly [ConnectedChain, ConnectedChain]

/** A chain of one node with its data on the disk. */
async function startBank() {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-relay-restore-'))
  const first = await reservePorts(3)
  const ports = [first, first + 1, first + 2].join()
  await bcosTs([
    'build-chain',
    '-l',
    '127.0.0.1:1',
    '--listen-ip',
    '127.0.0.1',
    '-p',
    ports,
    '-o',
    join(folder, 'nodes'),
  ])
  const path = join(folder, 'nodes', '127.0.0.1', 'node0')
  let node = await startNode(join(path, 'config.ini'))
  onTestFinished(async () => {
    await node.stop()
    rmSync(folder, { recursive: true })
  })
  const whileStopped = async (command: string, ...options: readonly string[]) => {
    await node.stop()
    const result = await bcosTs([command, path, ...options, join(folder, 'backups')])
    expect(result).toMatchObject({ exitCode: 0 })
    node = await startNode(join(path, 'config.ini'))
    return result
  }
  const url = `http://127.0.0.1:${first + 2}`
  return {
    chain: {
      name: 'bank',
      url,
      client: new Client({ transport: plainHttp(url) }),
      account: operator,
    },
    file: join(folder, 'relay.json'),
    backUp: () => whileStopped('backup', '--to'),
    restore: () => whileStopped('restore', '--abandon-later-blocks', '--from'),
  }
}

/** Returns a function that lets a day pass on all chains. */
function controlDays(): () => void {
  const realNowMs = systemClock.nowMs.bind(systemClock)
  let aheadMs = 0
  const clock = vi.spyOn(systemClock, 'nowMs').mockImplementation(() => realNowMs() + aheadMs)
  onTestFinished(() => clock.mockRestore())
  return () => void (aheadMs += DAY_MS + 60_000)
}

const send = (end: ConnectedChain, payload: string) =>
  messengerOf(end).send('send', 0, operator.address, payload, 0, 0)

const countsOf = (ends: Ends) =>
  Promise.all(
    ends.map(async (end) => (await messengerOf(end).call('progressOf', 0)).slice(0, 3).map(Number)),
  )

it('the guardians end a channel of a restored chain with the right supply', async () => {
  const waitADay = controlDays()
  const [bank, shop] = [await startBank(), await startChain('shop')]
  const run = (...words: readonly string[]) => bcosTs(['relay', ...words, '--file', bank.file])
  const must = async (line: string) =>
    expect(await run(...line.split(' ')), line).toMatchObject({ exitCode: 0 })
  await must(`connect bank=${bank.chain.url}/1 shop=${shop.url}/1`)
  const chains = await relayChainsIn(bank.file)
  const { abi, code } = await compiledContract('BridgedToken')
  const deploy = async (name: string, supply: number) => {
    const { client, messenger } = await guardianIn(bank.file, name)
    return Contract.deploy({ client, account: operator, abi }, code, ['Coin', supply, messenger, 0])
  }
  const [here, there] = [await deploy('bank', 1000), await deploy('shop', 0)]
  await here.send('setPeer', there.address)
  await there.send('setPeer', here.address)
  const cross = (token: Contract, amount: number) =>
    token.send('transferAcross', operator.address, amount, 0)
  const supplies = () => Promise.all([here, there].map((one) => numberOf(one, 'totalSupply')))
  await cross(here, 300)
  await bank.backUp()
  await relayAll(chains)
  await cross(here, 100)
  await cross(there, 40)
  await relayAll(chains)

  expect((await bank.restore()).err).toMatch(/group 1 has channels to other chains.*relay pause/)
  await cross(here, 70)
  await cross(there, 5)
  expect((await run('status')).out).toMatch(/bank\/0: stopped[^]*shop\/0: stopped/)
  expect((await run('why', 'bank/0/1')).out).toMatch(/^the chains of bank\/0 contradict/)
  expect(await bcosTs(['doctor', '--relay', bank.file])).toMatchObject({
    exitCode: 1,
    out: expect.stringContaining('RELAY_CONTRADICTION'),
  })
  for (const line of ['pause bank/0', 'pause shop/0']) await must(line)
  expect((await run('replace-client', 'shop/0', 'bank')).err).toMatch(/RELAY_CONTRADICTION/)
  expect((await run('reconcile', 'bank/0')).err).toMatch(/close bank\/0 first/)
  await must('connect bank shop')
  for (const end of ['bank/0', 'shop/0']) await must(`close ${end} --successor 1`)

  for (const expected of [
    [
      'answer bank/0/0 handled',
      'answer bank/0/1 failed',
      'revoke shop/0/0',
      'answer shop/0/1 failed',
    ],
    ['settle shop/0/0'],
  ]) {
    waitADay()
    const { out, exitCode } = await run('reconcile', 'bank/0')
    expect(out).toMatch(/shop has handled a message 1 that bank has lost: 100 of the token/)
    const commands = Array.from(out.matchAll(/^ {2}bcos-ts relay (.*)$/gm), ([, line = '']) => line)
    expect([exitCode, commands]).toEqual([1, expect.arrayContaining(expected)])
    for (const line of commands) await must(line)
    if (expected.length > 1)
      expect((await run('settle', 'shop/0/0')).err).toMatch(/MESSENGER_WAITS/)
  }
  expect((await run('revoke', 'shop/0/0')).err).toMatch(/MESSENGER_NOT_HANDLED/)
  expect((await run('reconcile', 'shop/0')).out).toMatch(
    /1100 exist, and 1000 were issued. Burn 100/,
  )
  await here.send('burn', 100)
  await must('reconcile bank/0')
  expect(await supplies()).toEqual([600, 400])

  for (const token of [here, there]) await token.send('useSuccessor')
  await cross(here, 1)
  startRelay(await relayChainsIn(bank.file))
  await expect.poll(supplies).toEqual([599, 401])
  expect(await findChannelProblems(chains)).toEqual([])
})

async function connectVersion(
  version: number,
  ...chains: Parameters<typeof connectOldChains>
): Promise<Ends> {
  if (version === 1) return connectOldChains(...chains)
  const code = { 2: version2.Messenger, 3: version3.Messenger }[version]
  const withMessenger = async (chain: (typeof chains)[0]) => ({
    ...chain,
    messenger: code && (await Contract.deploy({ ...chain, abi: [] }, code)).address,
  })
  return connectChains(await withMessenger(chains[0]), await withMessenger(chains[1]))
}

it.each([1, 2, 3, 4])(
  'a relay carries nothing for contracts of version %i after their chain has overtaken its abandoned blocks',
  async (version) => {
    const bank = await startBank()
    const ends = await connectVersion(version, bank.chain, await startChain('shop'))
    await bank.backUp()
    const relay = startRelay(ends)
    await send(ends[0], '0x01')
    await expect
      .poll(() => countsOf(ends))
      .toEqual([
        [1, 0, 1],
        [0, 1, 0],
      ])
    const height = await bank.chain.client.getBlockNumber()
    await bank.restore()
    await send(ends[0], '0x02')
    await send(ends[1], '0x03')
    while ((await bank.chain.client.getBlockNumber()) <= height)
      await new ChainPort(ends[0]).makeBlock()

    for (const { codes, metrics } of [relay, startRelay(ends)]) {
      await expect
        .poll(() => metrics.snapshot())
        .toMatchObject({
          'relay_channel_stopped{channel="bank/0"}': 1,
          'relay_channel_stopped{channel="shop/0"}': 1,
        })
      expect(codes.filter((code) => code === 'RELAY_CONTRADICTION')).toHaveLength(2)
    }
    expect(await countsOf(ends)).toEqual([
      [1, 0, 0],
      [1, 1, 0],
    ])
  },
)

it('a relay that still waits for the receipt of an answer does not send it to the restored chain', async () => {
  const bank = await startBank()
  const ends = await connectOldChains(bank.chain, await startChain('shop'))
  await bank.backUp()
  await send(ends[0], '0x01')
  const http = plainHttp(bank.chain.url)
  const outage = { isArmed: false, isOn: false }
  const transport: Transport = {
    ...http,
    async request(method, params) {
      if (outage.isOn) throw new NoConnectionError('bank', 'it is stopped', { wasSent: true })
      if (outage.isArmed && method === 'sendRawTransaction')
        Object.assign(outage, { isArmed: false, isOn: true })
      return http.request(method, params)
    },
  }
  const client = new Client({ transport, receiptTimeoutMs: 600_000 })
  const routes = await findRoutes([new ChainPort({ ...ends[0], client }), new ChainPort(ends[1])])
  const roundTo = (name: string) =>
    relayRound(routes.find(({ target }) => target.port.name === name)!)
  await roundTo('shop')
  outage.isArmed = true
  const answering = roundTo('bank').catch((error: unknown) => error)
  await expect.poll(async () => (await countsOf(ends))[0]).toEqual([1, 0, 1])
  await bank.restore()
  await send(ends[0], '0x02')
  outage.isOn = false
  expect(await answering).toMatchObject({ code: 'RELAY_CONTRADICTION' })
  expect((await countsOf(ends))[0]).toEqual([1, 0, 0])
})

it('a messenger refuses the answer to an abandoned message, and a relay does not trust a new light client alone', async () => {
  const waitADay = controlDays()
  const bank = await startBank()
  const ends = await connectChains(bank.chain, await startChain('shop'))
  await bank.backUp()
  await send(ends[0], '0x01')
  await relayAll(ends)
  await bank.restore()
  await send(ends[0], '0x02')

  const [here, there] = [new ChainPort(ends[0]), new ChainPort(ends[1])]
  const [route] = await findRoutes([here, there])
  const { receipt } = await there.messenger.send('publish', 0)
  const update = await followUpTo(route!, receipt.blockNumber)
  const proof = here.messengerCall(
    'prove',
    0,
    ...(await there.provenReceipt(receipt.transactionHash)),
  )
  expect(await here.run([...('calls' in update ? update.calls : []), proof])).toEqual([])
  const answers = encodeContents([(await there.answerTo(0, 0))[1]])
  expect(await here.run([here.messengerCall('acknowledge', 0, answers)])).toEqual([
    'MESSENGER_CONTRADICTION',
  ])

  const control = new ChannelControl(ends[1], 0)
  await here.messenger.send('publish', 0)
  await there.run([
    {
      ...there.messengerCall('replaceClient', 0, await control.deployClient(ends[0])),
      isDirect: true,
    },
  ])
  waitADay()
  await control.resume()
  const { metrics } = startRelay(ends)
  await expect
    .poll(() => metrics.snapshot())
    .toMatchObject({ 'relay_channel_stopped{channel="bank/0"}': 1 })
  expect(await findChannelProblems(ends)).toMatchObject(
    ends.map(() => ({ message: expect.stringContaining('shop/0 has taken other messages') })),
  )
})

it('a channel goes on after a restore that has abandoned nothing but a delivery', async () => {
  const bank = await startBank()
  const ends = await connectChains(bank.chain, await startChain('shop'))
  await bank.backUp()
  await send(ends[1], '0x01')
  const routes = await findRoutes(ends.map((end) => new ChainPort(end)))
  await relayRound(routes.find(({ target }) => target.port.name === 'bank')!)
  expect(await countsOf(ends)).toEqual([
    [0, 1, 0],
    [1, 0, 0],
  ])
  await bank.restore()
  const { codes } = startRelay(ends)
  await expect
    .poll(() => countsOf(ends))
    .toEqual([
      [0, 1, 0],
      [1, 0, 1],
    ])
  expect(codes).toEqual([])
})

it('a chain that is restored to a block before its messenger stops the other end', async () => {
  const bank = await startBank()
  await bank.chain.client.send(operator, { data: Uint8Array.of(0) })
  await bank.backUp()
  const ends = await connectChains(bank.chain, await startChain('shop'))
  expect((await bank.restore()).err).not.toContain('Warning')
  const { codes } = startRelay(ends)
  await expect
    .poll(() => codes.map(String).toSorted())
    .toEqual(['RELAY_CONTRADICTION', 'RELAY_NO_MESSENGER'])
})
