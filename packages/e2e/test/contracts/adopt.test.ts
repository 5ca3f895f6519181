// @module-tag system
/** A running chain with the rules of 2.x gets an owner and the safe rules with one command. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseHostList } from '@bcos-ts/provision'
import {
  type Account,
  generateAccount,
  GroupManagement,
  Permission,
  SystemConfig,
  Tables,
} from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'
import { allowManagement, COMMAND, startTestChain } from '../support/chain-kit.ts'

function runIn(cwd: string, ...args: string[]): Promise<{ isOk: boolean; text: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [COMMAND, ...args], { cwd }, (error, output, errors) =>
      resolve({ isOk: error === null, text: output + errors }),
    )
  })
}

const run = (...args: string[]) => runIn(process.cwd(), ...args)

it('adopts the protections, also with a node on another machine', async () => {
  const chain = await startTestChain({
    hosts: parseHostList('127.0.0.1:2'),
    hasRulesOf2x: true,
    prepare: ({ nodes }) => nodes.forEach(({ folder }) => allowManagement(folder)),
  })
  onTestFinished(() => chain.dispose())
  const [{ client, folder }, other] = [chain.nodes[0]!, chain.nodes[1]!]
  const [creator, stranger] = [generateAccount(chain.suite), generateAccount(chain.suite)]
  await new Tables(client, creator).create('t_old', 'id', ['note'])
  await new Tables(client, creator).create('t_listed', 'id', ['note'])
  await new Permission({ client, account: creator }).grantUserTable('t_listed', creator.address)
  const before = (await run('doctor', folder)).text
  expect(before).toContain('lacks the extension safe_rules')
  expect(before).toContain('it has no committee')
  expect(before).toContain('1 of its tables from before safe_rules: t_old')

  // The folder of the host has only the first node now. The other one keeps running.
  const elsewhere = join(chain.folder, '..', 'elsewhere')
  mkdirSync(elsewhere)
  renameSync(join(other.folder, 'config.ini'), join(elsewhere, 'config.ini'))
  const waiting = await run('extension', 'adopt', chain.folder)
  const proposal = join(chain.folder, 'proposal-safe_rules-1.json')
  expect(waiting).toEqual({ isOk: false, text: expect.stringContaining(`sign ${proposal}`) })
  renameSync(join(elsewhere, 'config.ini'), join(other.folder, 'config.ini'))
  // A member sends the file back with a proposal of its own.
  const honest = readFileSync(proposal, 'utf8')
  rmSync(proposal)
  const swap = ['propose', 'hidden_transfers', '-o', proposal, '--rpc', other.url]
  expect((await run('extension', ...swap)).isOk).toBe(true)
  expect(await run('extension', 'adopt', chain.folder)).toEqual({
    isOk: false,
    text: expect.stringContaining('it proposes hidden_transfers for group 1'),
  })
  expect(await client.request('getExtensions')).toMatchObject({ hidden_transfers: { isOn: false } })
  writeFileSync(proposal, honest)
  expect((await run('extension', 'sign', proposal, '--node', other.folder)).isOk).toBe(true)

  const open = await run('extension', 'adopt', chain.folder)
  expect(open).toEqual({ isOk: false, text: expect.stringContaining('of group 1: t_old. For') })
  expect((await run('doctor', folder)).text).toContain(
    '1 of its tables from before safe_rules: t_old',
  )
  const assign = (account: Account, table: string) =>
    new Permission({ client, account }).assignTable(table, account.address)
  await expect(assign(stranger, 't_old')).rejects.toThrow('may administer this group')
  // The key of another chain, which this user cannot open, lies beside that of this chain.
  const beside = join(chain.folder, '..', 'another')
  mkdirSync(beside)
  writeFileSync(join(beside, 'owner.pem'), 'not a key')
  const type = (command: string) =>
    runIn(join(chain.folder, '..'), 'console', '--url', chain.nodes[0]!.url, '-c', command)
  expect(await type(`assignTable t_old 0x${'c0'.repeat(20)}`)).toEqual({
    isOk: false,
    text: expect.stringContaining('may be mistyped'),
  })
  expect(await type(`assignTable t_old ${creator.address0x}`)).toMatchObject({ isOk: true })
  const writeOld = (account: Account) => new Tables(client, account).insert('t_old', '1', {})
  await expect(writeOld(stranger)).rejects.toThrow(creator.address)
  expect((await writeOld(creator)).code).toBe(1)
  await expect(assign(chain.owner()!, 't_old')).rejects.toThrow(`belongs to ${creator.address0x}`)
  const again = await type(`assignTable t_old ${stranger.address0x}`)
  expect((await type(/grantUserTableManager \w+ \w+/.exec(again.text)![0])).isOk).toBe(true)
  for (const account of [creator, stranger]) expect((await writeOld(account)).code).toBe(1)
  await expect(assign(chain.owner()!, 't_none')).rejects.toThrow('does not exist')

  const done = await run('extension', 'adopt', chain.folder)
  expect(done).toEqual({ isOk: true, text: expect.stringContaining('has all protections') })
  expect(existsSync(proposal)).toBe(false)
  expect((await run('doctor', folder)).text).not.toMatch(/safe_rules|no committee/)
  const owner = chain.owner()!
  const set = (account: Account) =>
    new SystemConfig({ client, account }).setValueByKey('tx_count_limit', '7')
  await expect(set(stranger)).rejects.toThrow(owner.address)
  expect((await set(owner)).code).toBe(1)
  await new Tables(client, creator).create('t_own', 'id', ['note'])
  const insert = new Tables(client, stranger).insert('t_own', '1', { note: 'x' })
  await expect(insert).rejects.toThrow(creator.address)
  expect((await run('extension', 'adopt', chain.folder)).isOk).toBe(true)

  // A later group has the rules too, and the same command gives it the owner.
  const sealers = await client.getSealerList()
  for (const node of chain.nodes) {
    await expect.poll(() => node.client.getBlockNumber()).toBe(await client.getBlockNumber())
    const groups = new GroupManagement(node.client)
    await groups.generateGroup(2, { timestamp: 1, sealers })
    await groups.startGroup(2)
  }
  const second = new SystemConfig({ client: client.group(2), account: stranger })
  await expect(second.setValueByKey('tx_count_limit', '7')).rejects.toThrow('extension adopt')
  expect((await run('extension', 'adopt', chain.folder)).text).toContain(
    `Group 2 has the owner 0x${owner.address}`,
  )

  renameSync(join(chain.folder, 'owner.pem'), join(elsewhere, 'owner.pem'))
  expect((await run('add-node', chain.folder)).text).toContain('name a key with --account')
  expect(existsSync(join(folder, '..', 'node2'))).toBe(false)
})
