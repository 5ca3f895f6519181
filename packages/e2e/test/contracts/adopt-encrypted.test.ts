// @module-tag system
/** `doctor` and `extension adopt` find the open tables of an encrypted chain for C++ members. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startKeyManager, SuperKeys } from '@bcos-ts/chain-data/internal/key-manager'
import { systemClock } from '@bcos-ts/common'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { startNode } from '@bcos-ts/node/internal'
import { Client, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'
import { setBlockInterval, testPorts } from '../support/chain-kit.ts'

async function run(...words: string[]): Promise<{ isOk: boolean; text: string }> {
  const { exitCode, out, err } = await bcosTs(words)
  return { isOk: exitCode === 0, text: out + err }
}

it('succeeds only when every table has an owner', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-adopt-'))
  onTestFinished(() => rmSync(parent, { recursive: true }))
  const [chain, folder] = [join(parent, 'nodes'), join(parent, 'nodes', '127.0.0.1', 'node0')]
  const { p2p, channel, rpc } = await testPorts(1)
  const options = `-l 127.0.0.1:1 --listen-ip 127.0.0.1 -p ${p2p},${channel},${rpc} --cpp-members -v 2.9.1`
  expect(await run('build-chain', ...options.split(' '), '-o', chain)).toMatchObject({ isOk: true })
  setBlockInterval(join(folder, 'conf', 'group.1.ini'), 20)
  const keys = new SuperKeys('standard', 'key')
  const host = '127.0.0.1'
  const manager = await startKeyManager({ host, port: 0, keys, clock: systemClock, audit() {} })
  onTestFinished(() => manager.stop())
  await run('encrypt', folder, '--key-manager', `${host}:${manager.port}`)
  const node = await startNode(join(folder, 'config.ini'), { cores: 1 })
  onTestFinished(() => node.stop())
  const client = new Client({ transport: httpTransport({ url: `http://${host}:${rpc}` }) })
  onTestFinished(() => client.close())
  const suite = await client.suite()
  const [creator, helper] = [generateAccount(suite), generateAccount(suite)]
  await new Tables(client, creator).create('t_old', 'id', ['note'])
  expect(await client.request('getTables', '', 10)).toBeNull()

  const OPEN = '1 of its tables from before safe_rules: t_old'
  const before = (await run('doctor', folder)).text
  for (const gap of ['no committee', 'a name of CNS', 'any value', OPEN])
    expect(before).toContain(gap)
  expect(await run('extension', 'adopt', chain)).toEqual({
    isOk: false,
    text: expect.stringContaining('of group 1: t_old. For'),
  })
  expect((await run('doctor', folder)).text).toContain(OPEN)

  const places = ['--state', join(parent, 'state'), '--accounts', join(parent, 'account')]
  const type = (command: string) => run('console', folder, ...places, '-c', command)
  expect(await type(`assignTable t_old ${creator.address0x}`)).toMatchObject({ isOk: true })
  expect(await run('extension', 'adopt', chain)).toMatchObject({ isOk: true })
  expect((await run('doctor', folder)).text).not.toContain('safe_rules')
  await type(`grantUserTableManager t_old ${helper.address0x}`)
  for (const account of [creator, helper])
    expect((await new Tables(client, account).insert('t_old', '1', {})).code).toBe(1)
})
