// @module-tag system
/** A running chain with the rules of 2.x gets an owner and the safe rules with one command. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseHostList } from '@bcos-ts/provision'
import { generateAccount, SystemConfig, Tables } from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'
import { COMMAND, startTestChain } from './chain-kit.ts'

function run(...args: string[]): Promise<{ isOk: boolean; text: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [COMMAND, ...args], (error, output, errors) =>
      resolve({ isOk: error === null, text: output + errors }),
    )
  })
}

it('adopts the protections, also with a node on another machine', async () => {
  const chain = await startTestChain({
    hosts: parseHostList('127.0.0.1:2'),
    hasRulesOf2x: true,
  })
  onTestFinished(() => chain.dispose())
  const [{ client, folder }, other] = [chain.nodes[0]!, chain.nodes[1]!]
  const [creator, stranger] = [generateAccount(chain.suite), generateAccount(chain.suite)]
  const before = (await run('doctor', folder)).text
  expect(before).toContain('lacks the extension safe_rules')
  expect(before).toContain('it has no committee')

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

  const done = await run('extension', 'adopt', chain.folder)
  expect(done).toEqual({ isOk: true, text: expect.stringContaining('has all protections') })
  expect(existsSync(proposal)).toBe(false)
  expect((await run('doctor', folder)).text).not.toMatch(/safe_rules|no committee/)
  const owner = chain.owner()!
  const set = (account: typeof owner) =>
    new SystemConfig({ client, account }).setValueByKey('tx_count_limit', '7')
  await expect(set(stranger)).rejects.toThrow(owner.address)
  expect((await set(owner)).code).toBe(1)
  await new Tables(client, creator).create('t_own', 'id', ['note'])
  const insert = new Tables(client, stranger).insert('t_own', '1', { note: 'x' })
  await expect(insert).rejects.toThrow(creator.address)
  expect((await run('extension', 'adopt', chain.folder)).isOk).toBe(true)

  renameSync(join(chain.folder, 'owner.pem'), join(elsewhere, 'owner.pem'))
  expect((await run('add-node', chain.folder)).text).toContain('name a key with --account')
  expect(existsSync(join(folder, '..', 'node2'))).toBe(false)
})
