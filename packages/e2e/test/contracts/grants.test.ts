// @module-tag system
/** The owner of a new chain grants rights in the console, and locks nobody out by accident. */
import { join } from 'node:path'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { compile } from '@bcos-ts/fixtures/evm-adapter/standalone/compile'
import { startDevNode } from '@bcos-ts/node'
import { parseAbi } from '@bcos-ts/protocol/abi'
import { parseHostList } from '@bcos-ts/provision'
import {
  accountOf,
  Client,
  Contract,
  generateAccount,
  Governance,
  httpTransport,
  Permission,
  Tables,
} from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'

const TYPO = `0x${'c0'.repeat(20)}`
let chain: TestChain

beforeAll(async () => {
  chain = await startTestChain({ hosts: parseHostList('127.0.0.1:1') })
})
afterAll(() => chain.dispose())

/** Each name stands for a user with a folder of accounts. */
async function attempt(name: string, command: string, ...options: string[]) {
  const home = join(chain.folder, '..', name)
  const places = ['--state', join(home, 'state'), '--accounts', join(home, 'account')]
  const words = ['console', chain.nodes[0]!.folder, ...places, ...options, '-c', command]
  const { exitCode, out, err } = await bcosTs(words)
  return { isOk: exitCode === 0, text: out + err }
}

async function run(name: string, command: string, ...options: string[]): Promise<string> {
  const { isOk, text } = await attempt(name, command, ...options)
  expect(isOk, text).toBe(true)
  return text
}

async function refusal(name: string, command: string): Promise<string> {
  const { isOk, text } = await attempt(name, command)
  expect(isOk, text).toBe(false)
  return text
}

const deploy = async (name: string, contract: string): Promise<string> =>
  /contract address: (\w+)/.exec(await run(name, `deploy ${contract}`))![1]!
const addressOf = async (name: string): Promise<string> =>
  /0x[\da-f]{40}/.exec(await run(name, 'getCurrentAccount'))![0]
const owner = () => ({ client: chain.nodes[0]!.client, account: chain.owner()! })

const LOG = `pragma solidity ^0.8.0;
interface Factory { function createTable(string memory, string memory, string memory) external returns (int); }
interface Crud { function insert(string memory, string memory, string memory, string memory) external returns (int); }
contract Log {
  constructor() { Factory(address(0x1001)).createTable("t_log", "k", "v"); }
  function add() public returns (int) { return Crud(address(0x1002)).insert("t_log", "k", '{"v":"1"}', ""); }
}`

/** A contract with one row in its table `t_log`, deployed by an account without rights. */
async function applicationOn(node: Awaited<ReturnType<typeof startDevNode>>) {
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  const suite = await client.suite()
  const { abi, evm } = Object(compile(LOG, 'istanbul')('Log'))
  const init = { client, account: generateAccount(suite), abi: parseAbi(JSON.stringify(abi)) }
  const contract = await Contract.deploy(init, String(evm.bytecode.object))
  await contract.send('add')
  const admin = { client, account: accountOf(node.accounts[0]!.secretKey, suite) }
  return { client, admin, contract, stranger: generateAccount(suite) }
}

it('keeps the contract that has created a table as its writer', async () => {
  const [first, second] = [await deploy('ann', 'TableTest'), await deploy('ann', 'TableTest')]
  await run('ann', `call TableTest ${first} create`)
  const insert = (at: string) => `call TableTest ${at} insert fruit 1 2`
  const [advice] = /grantUserTableManager \w+ \w+/.exec(await refusal('ann', insert(second)))!
  expect(await run('ann', advice)).toContain(`${first} owns`)
  for (const at of [first, second])
    expect(await run('bob', insert(at))).toMatch(/Return values: \[\s*"?1"?\s*\]/)
  expect(await refusal('ann', `grantUserTableManager t_later ${TYPO}`)).toContain('no table')
})

it('lets no stranger write or take the table of a contract, and takes a grant to that contract', async () => {
  const node = await startDevNode()
  onTestFinished(() => node.stop())
  const { client, admin, contract, stranger } = await applicationOn(node)
  await expect(new Tables(client, stranger).update('t_log', 'k', { v: '9' })).rejects.toThrow(
    'belongs to',
  )
  await expect(
    new Permission({ client, account: stranger }).grantUserTable('t_log', stranger.address),
  ).rejects.toMatchObject({ code: 'SDK_TRANSACTION_FAILED' })
  await new Permission(admin).grantUserTable('t_log', contract.address)
  await new Permission(admin).grantUserTable('t_later', contract.address)
  expect((await contract.send('add')).values).toEqual([1n])
})

it('refuses to grant a table without an owner to a contract, which would lock it out', async () => {
  const node = await startDevNode({ hasCppMembers: true })
  onTestFinished(() => node.stop())
  const { admin, contract } = await applicationOn(node)
  for (const table of ['t_log', 't_later']) {
    await expect(new Permission(admin).grantUserTable(table, contract.address)).rejects.toThrow(
      'admits only signers',
    )
  }
  expect((await contract.send('add')).values).toEqual([1n])
})

it('keeps the account that has created a table, until the owner revokes it', async () => {
  const [creator, helper] = [generateAccount(chain.suite), generateAccount(chain.suite)]
  const [own, other] = [new Tables(owner().client, creator), new Tables(owner().client, helper)]
  const permission = new Permission(owner())
  await own.create('t_own', 'id', ['note'])
  await permission.grantUserTable('t_own', helper.address)
  for (const tables of [own, other]) expect((await tables.insert('t_own', '1', {})).code).toBe(1)
  await permission.revokeUserTable('t_own', creator.address)
  await permission.grantUserTable('t_own', TYPO)
  await expect(own.insert('t_own', '1', {})).rejects.toThrow('"listUserTableManager t_own"')
  await own.create('t_alone', 'id', ['note'])
  await permission.grantUserTable('t_alone', creator.address)
  expect(await permission.listUserTable('t_alone')).toHaveLength(1)
})

it('keeps the creator of a table in a closed group, where the sealers vote', async () => {
  const node = await startDevNode({ extensions: ['closed_group'] })
  onTestFinished(() => node.stop())
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  const account = accountOf(node.accounts[0]!.secretKey, await client.suite())
  const tables = new Tables(client, account)
  await tables.create('t_own', 'id', ['note'])
  const permission = new Permission({ client, account })
  await permission.grantUserTable('t_own', TYPO)
  const listed = await permission.listUserTable('t_own')
  expect(listed.map(({ address }) => address)).toEqual([account.address0x, TYPO])
  expect((await tables.insert('t_own', '1', {})).code).toBe(1)
})

it('signs with the key of the owner only for the contract of another account', async () => {
  const contract = await deploy('ann', 'HelloWorld')
  const own = await run('ann', `freezeContract ${contract}; unfreezeContract ${contract}`)
  expect(own).not.toContain('the owner signs')
  for (const command of [
    `freezeContract ${contract}`,
    `unfreezeContract ${contract}`,
    `grantContractStatusManager ${contract} ${TYPO}`,
    `revokeContractStatusManager ${contract} ${TYPO}`,
    `grantContractWritePermission ${contract} ${TYPO}`,
  ]) {
    const chosen = `loadAccount ${await addressOf('bob')}; ${command}`
    expect(await refusal('bob', chosen)).toContain(`the owner 0x${owner().account.address}`)
    expect(await run('bob', command)).toContain('the owner signs')
  }
  expect(await refusal('bob', `call HelloWorld ${contract} set x`)).toContain(
    `listContractWritePermission ${contract}`,
  )
})

it('names the commands that freeze an account which has deployed nothing', async () => {
  const account = await addressOf('eve')
  const text = await refusal('ann', `freezeAccount ${account}`)
  await run('ann', /grantCharger .*freezeAccount \w+/.exec(text)![0])
  expect(await refusal('eve', 'deploy HelloWorld')).toContain('status 31')
})

it('says who may deploy and register names after a first grant', async () => {
  const [bob, contract] = [await addressOf('bob'), await deploy('bob', 'HelloWorld')]
  expect(await run('ann', `grantOperator ${TYPO}`)).toContain('the others cannot deploy')
  const register = `registerCNS HelloWorld ${contract} 1`
  const commands = ['deploy HelloWorld', 'create table t_b (a varchar, b varchar, primary key (a))']
  for (const command of commands)
    expect(await refusal('bob', command)).toContain(`"grantDeployAndCreateManager ${bob}"`)
  expect(await refusal('bob', register)).toContain(`"grantCNSManager ${bob}"`)
  await run('ann', `revokeOperator ${TYPO}`)
  await run('bob', [...commands, register].join('; '))
})

it('keeps the rights of the owner after the other first grants', async () => {
  for (const right of ['Node', 'SysConfig', 'CNS', 'DeployAndCreate']) {
    await run('ann', `grant${right}Manager ${TYPO}; setSystemConfigByKey tx_count_limit 900`)
    await run('ann', `revoke${right}Manager ${TYPO}`)
  }
  expect(await refusal('ann', `grantPermissionManager ${TYPO}`)).toContain('-51004')
})

it('hands the group to another account only if the user insists', async () => {
  const governance = new Governance(owner())
  const self = `0x${owner().account.address}`
  expect(await refusal('ann', `grantCommitteeMember ${TYPO}`)).toContain('lose all its rights')
  await expect(governance.grantCommitteeMember(TYPO)).rejects.toThrow('lose all its rights')
  expect(await governance.listCommitteeMembers()).toEqual([])
  const ann = await addressOf('ann')
  await run('ann', `grantCommitteeMember ${ann}`, '--yes')
  expect(await refusal('ann', `revokeCommitteeMember ${ann}`)).toContain('The last member')
  expect((await attempt('ann', `grantCommitteeMember ${self}`, '--yes')).text).toContain(
    'was replaced',
  )

  expect(await refusal('ann', `grantCommitteeMember ${TYPO}`)).toContain('may be mistyped')
  await run('ann', `grantCommitteeMember ${await addressOf('bob')}`)
  expect(await governance.listCommitteeMembers()).toHaveLength(2)
})
