// @module-tag long
/** The sealers of a running chain replace a lost or stolen key, and no group goes back to it. */
import { execFile } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { allConnected } from '@bcos-ts/chain-builder/internal'
import { parseHostList } from '@bcos-ts/provision'
import {
  type Account,
  generateAccount,
  Governance,
  GroupManagement,
  Permission,
  SystemConfig,
} from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'
import { allowManagement, COMMAND, startTestChain } from '../support/chain-kit.ts'

function run(...args: string[]): Promise<{ isOk: boolean; text: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [COMMAND, 'extension', ...args], (error, output, errors) =>
      resolve({ isOk: error === null, text: output + errors }),
    )
  })
}

const said = (isOk: boolean, text: string) => ({ isOk, text: expect.stringContaining(text) })

it('a new owner takes over all groups, and a new group gets those who govern now', async () => {
  const chain = await startTestChain({
    hosts: parseHostList('127.0.0.1:2'),
    prepare: ({ nodes }) => nodes.forEach(({ folder }) => allowManagement(folder)),
  })
  onTestFinished(() => chain.dispose())
  const [{ client, folder }, other] = [chain.nodes[0]!, chain.nodes[1]!]
  const administers = (account: Account, groupId: number): Promise<boolean> =>
    new SystemConfig({ client: client.group(groupId), account })
      .setValueByKey('tx_count_limit', '7')
      .then(
        () => true,
        () => false,
      )
  const addGroup = async (groupId: number): Promise<void> => {
    const sealers = await client.getSealerList()
    for (const node of chain.nodes) {
      const groups = new GroupManagement(node.client)
      await groups.generateGroup(groupId, { timestamp: 1, sealers })
      await groups.startGroup(groupId)
    }
    expect(await run('adopt', chain.folder)).toMatchObject({ isOk: true })
  }
  const [stolen, accomplice] = [chain.owner()!, generateAccount(chain.suite)]
  await addGroup(2)
  expect(await administers(stolen, 2)).toBe(true)
  await new Permission({ client, account: stolen }).grantSystemConfigManager(accomplice.address)

  // The second node belongs to another company, which sees what it signs.
  const settings = join(other.folder, 'config.ini')
  renameSync(settings, `${settings}.away`)
  const files = [1, 2].map((groupId) => join(chain.folder, `proposal-owner-${groupId}.json`))
  expect(await run('replace-owner', chain.folder)).toEqual(said(false, `sign ${files[1]}`))
  expect(await run('apply', files[0]!, '--rpc', other.url)).toEqual(said(false, 'have signed too'))
  expect([chain.owner()?.address, await administers(stolen, 1)]).toEqual([stolen.address, true])
  renameSync(`${settings}.away`, settings)
  const sign = (file: string, ...flags: string[]) =>
    run('sign', file, '--node', other.folder, ...flags)
  expect(await sign(files[0]!)).toEqual(said(false, `${stolen.address0x} would lose all rights`))
  expect(await sign(files[0]!, '--yes')).toEqual(said(true, 'are complete'))
  await other.stop()
  const ofStopped = await sign(files[1]!, '--yes', '--rpc', chain.nodes[0]!.url)
  expect(ofStopped).toEqual(said(true, 'are complete'))
  other.start()
  await allConnected(chain.nodes)
  expect(await run('apply', files[0]!, '--rpc', other.url)).toEqual(
    said(true, accomplice.address0x),
  )
  renameSync(settings, `${settings}.away`)
  expect(await run('replace-owner', chain.folder)).toEqual(said(true, 'Group 2 has'))
  renameSync(`${settings}.away`, settings)
  const second = chain.owner()!
  for (const groupId of [1, 2]) {
    const rights = [stolen, accomplice, second].map((one) => administers(one, groupId))
    expect(await Promise.all(rights)).toEqual([false, false, true])
  }
  expect(readdirSync(chain.folder).filter((name) => /^(?:owner|proposal)/.test(name))).toEqual([
    'owner.pem',
    'owner.replaced-1.pem',
  ])
  const back = await run('replace-owner', chain.folder, '--owner', stolen.address0x)
  expect(back).toEqual(said(false, 'for good'))
  const log = join(folder, 'log')
  const logged = () => readdirSync(log).map((name) => readFileSync(join(log, name), 'utf8'))
  await expect.poll(() => logged().join(), { timeout: 60_000 }).toContain('To go on, ')

  // A committee governs the first group. The next group gets it, and not the key in the folder.
  const [one, two] = [generateAccount(chain.suite), generateAccount(chain.suite)]
  const committee = ['--owner', one.address0x, '--owner', two.address0x]
  expect(await run('replace-owner', chain.folder, ...committee)).toMatchObject({ isOk: true })
  const again = await run(
    'replace-owner',
    chain.folder,
    ...committee.slice(2),
    ...committee.slice(0, 2),
  )
  expect(again).toEqual(said(true, 'Group 2 keeps'))
  const governanceOf = (account: Account, groupId = 1) =>
    new Governance({ client: client.group(groupId), account })
  for (const member of [one, two]) await governanceOf(member).updateThreshold(57)
  for (const member of [one, two])
    await governanceOf(member).updateCommitteeMemberWeight(two.address, 4)
  await addGroup(3)
  expect([await administers(second, 3), await administers(one, 3)]).toEqual([false, true])
  const third = new Permission({ client: client.group(3), account: one })
  await expect(third.grantSystemConfigManager(stolen.address)).rejects.toThrow('was replaced')
  expect(await governanceOf(one, 3).queryCommitteeMemberWeight(two.address)).toBe(4)
  await expect(governanceOf(two, 3).updateThreshold(57)).rejects.toMatchObject({
    details: { nativeCode: -52_012 },
  })

  // All keys of the committee are lost, and so is the file.
  rmSync(join(chain.folder, 'owner.pem'))
  const pending = join(chain.folder, 'owner.new.pem')
  writeFileSync(pending, 'damaged')
  expect(await run('replace-owner', chain.folder)).toEqual(said(false, pending))
  rmSync(pending)
  expect(await run('replace-owner', chain.folder)).toEqual(said(false, '--yes'))
  expect(existsSync(join(chain.folder, 'owner.pem'))).toBe(false)
  expect(await run('replace-owner', chain.folder, '--yes')).toEqual(said(true, 'keep a backup'))
  for (const groupId of [1, 2, 3])
    expect([await administers(two, groupId), await administers(chain.owner()!, groupId)]).toEqual([
      false,
      true,
    ])
})
