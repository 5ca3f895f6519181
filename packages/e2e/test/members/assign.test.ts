import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
// @module-tag long
/** A member gives a group to its further node, and goes on using the folder of its first node. */
import { Client } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TestAlliance } from './fixture.ts'
import type { Machine } from './machines.ts'
import { startTwoNodes, type TwoNodes } from './two-nodes.ts'

const alliance = await TestAlliance.open()
let machine: Machine
let nodes: TwoNodes

const clientAt = (node: 0 | 1) =>
  new Client({
    transport: alliance.transportOf(
      node,
      join(machine.folder, node === 0 ? 'alliance' : 'alliance-2'),
    ),
    groupId: 2,
  })
const inConsole = (command: string) => machine.run('console', 'alliance', '-g', '2', '-c', command)
const statusAt = async (node: 0 | 1, group: number) =>
  (await clientAt(node).node.queryGroupStatus(group)).status

beforeAll(async () => {
  nodes = await startTwoNodes(alliance)
  machine = nodes.machine
})

afterAll(() => alliance.dispose())

describe('a group that is assigned to a further node', () => {
  it('runs only there, with its data', async () => {
    await until('the group runs', async () => (await inConsole('getBlockNumber')).exitCode === 0)
    await inConsole('create table t_loans(id varchar, amount varchar, primary key(id))')
    await inConsole('insert into t_loans (id, amount) values (a, 500)')
    const assign = ['group', 'assign', 'loans', nodes.further]
    expect((await machine.run(...assign)).err).toContain('fewer than four sealers')
    expect(await machine.do(...assign, '--small-group')).toContain('executes loans')
    await machine.do('group', 'assign', 'bonds', 'first')
    await until('each node has one group', async () => {
      const all = [
        await statusAt(0, 2),
        await statusAt(1, 2),
        await statusAt(0, 3),
        await statusAt(1, 3),
      ]
      return all.map((status) => status === 'RUNNING').join() === 'false,true,true,false'
    })
    expect((await inConsole('select * from t_loans where id = a')).out).toContain('500')
  })

  it('takes the commands of the first folder, also after a restart', async () => {
    for (const script of ['stop_all.sh', 'start_all.sh']) await machine.script(script)
    await until(
      'the first node answers',
      async () => (await inConsole('getBlockNumber')).exitCode === 0,
    )
    const account = '12'.repeat(20)
    expect(await machine.do('account', 'register', account, '--groups', 'loans')).toContain(account)
    expect(await inConsole('update t_loans set amount = 600 where id = a')).toMatchObject({
      exitCode: 0,
    })
    expect(await clientAt(0).node.getGroupList()).toEqual([1, 2, 3])
    expect(await clientAt(1).node.getGroupList()).toEqual([1, 2])
    expect(await statusAt(0, 2)).not.toBe('RUNNING')
  })

  it('says where its data are to a command that reads them from the disk', async () => {
    expect(await machine.run('verify', 'alliance', '-g', '2')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('is assigned to another node'),
    })
  })

  it('is no fault for the doctor, on either node', async () => {
    for (const folder of ['alliance', 'alliance-2'])
      expect(await machine.do('doctor', folder)).not.toMatch(/(?:WRONG|WARNING).*group [23]/)
  })

  it('names the cause while that node is down', async () => {
    await machine.script('../alliance-2/stop_all.sh')
    await expect(clientAt(0).getBlockNumber()).rejects.toThrow(/The node that executes group 2/)
    await machine.script('../alliance-2/start_all.sh')
    await until('the node is back', async () => (await inConsole('getBlockNumber')).exitCode === 0)
  })

  it('returns to all nodes', async () => {
    await machine.do('group', 'assign', 'loans', 'all')
    await machine.script('../alliance-2/stop_all.sh')
    expect(await inConsole('update t_loans set amount = 700 where id = a')).toMatchObject({
      exitCode: 0,
    })
  })
})
