/** Code that an account calls, pays or delegates to cannot use its permissions to administer the group. */
import { EMPTY_BYTES, toHex } from '@bcos-ts/common/internal'
import { always, at, callData, forwarder } from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  authorization,
  BOB,
  CHAIN_ID,
  ETHER,
  Group,
  MEMBER,
  SEALER,
  textOf,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { assembled } from '@bcos-ts/fixtures/node/memory-chain'
import {
  type Address,
  GROUP_MEMBERS_ADDRESS,
  TransactionStatus as Status,
} from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { describe, expect, it } from 'vitest'

const hex = (address: Address): string => `0x${address}`
const NOT_DIRECT = 'A contract cannot administer the group. Send the transaction directly'
const UNSAFE = {
  code: 'EXECUTOR_UNSAFE_TRANSACTION',
  details: { hazard: 'indirectAdministration' },
}
const [PERMISSION, GOVERNANCE, CHARGING] = [at(0x1005), at(0x1008), at(0x1009)]

const open = (hasDirectCalls: boolean, isOpen = true): Promise<Group> => {
  const balances = [ALICE, MEMBER].map(({ address }) => [address, ETHER] as const)
  return Group.open({ isOpen, ethereum: { chainId: CHAIN_ID, balances, hasDirectCalls } })
}

const STRANGER = hex(BOB.address)
const ACTS: readonly (readonly [string, Address, (contract: string) => Uint8Array])[] = [
  ['a setting', at(0x1000), () => callData('setValueByKey(string,string)', 'tx_count_limit', '5')],
  ['a node', at(0x1003), () => callData('addObserver(string)', BOB.nodeId)],
  ['a permission', PERMISSION, () => callData('insert(string,string)', '_sys_cns_', STRANGER)],
  ['a contract', at(0x1007), (contract) => callData('freeze(address)', contract)],
  ['the committee', GOVERNANCE, () => callData('grantCommitteeMember(address)', STRANGER)],
  ['an operator', GOVERNANCE, () => callData('grantOperator(address)', STRANGER)],
  ['a charger', CHARGING, () => callData('grantCharger(address)', STRANGER)],
  ['a minter', BALANCES_ADDRESS, () => callData('grantMinter(address)', STRANGER)],
]

describe.each([true, false])('a member with delegated code, direct_calls=%s,', (hasRule) => {
  it.each(ACTS)(
    'changes %s only by a transaction to the native contract',
    async (_, to, dataOf) => {
      const group = await open(hasRule)
      const wallet = await group.deploy(forwarder('call', to))
      const data = dataOf(hex(wallet))
      const other = dataOf(hex(await group.deploy('00')))
      const authorizations = [authorization(MEMBER, wallet, 0n)]
      await group.one(group.eth(ALICE, { to: ALICE.address, authorizations }))
      await group.found()
      const indirect = group.one(group.older(MEMBER, { to: MEMBER.address, data }))
      const outcome = await indirect.then(textOf, (error: unknown) => error)
      expect({ outcome }).toMatchObject({ outcome: hasRule ? NOT_DIRECT : UNSAFE })
      expect(await group.send(MEMBER, to, other)).toBe(to === CHARGING ? 0 : 1)
    },
  )
})

describe('with direct_calls', () => {
  it('a payment arrives, and its receiver cannot vote for the payer', async () => {
    const group = await open(true)
    const to = await group.deploy(always(GOVERNANCE, callData('grantOperator(address)', STRANGER)))
    await group.found()
    await group.one(group.older(MEMBER, { to, value: 5n }))
    expect(group.balanceOf(to)).toBe(5n)
    expect(await group.send(MEMBER, GOVERNANCE, callData('grantOperator(address)', STRANGER))).toBe(
      1,
    )
  })

  it('a payment lends no permission to write or to deploy', async () => {
    const group = await open(true)
    const table = callData('createTable(string,string,string)', 'stock', 'item', 'count')
    const insert = callData(
      'insert(string,string,string,string)',
      'stock',
      'a',
      '{"count":"1"}',
      '',
    )
    const writing = await group.deploy(always(at(0x1002), insert))
    const counter = await group.deploy('6000 54 6001 01 6000 55')
    const counting = await group.deploy(always(counter, EMPTY_BYTES))
    const creating = await group.deploy('6000 6000 6000 f0')
    const own = hex(ALICE.address)
    await group.send(ALICE, at(0x1001), table)
    await group.send(ALICE, PERMISSION, callData('grantWrite(address,address)', hex(counter), own))
    for (const name of ['stock', '_sys_tables_']) {
      await group.send(ALICE, PERMISSION, callData('insert(string,string)', name, own))
    }
    const { storage } = group.base
    const effects = () => [
      storage.select('u_stock', 'a').length,
      group.nonceOf(creating) - 1n,
      storage.select(`c_${counter}`, '0').length,
    ]
    for (const to of [writing, creating, counting]) await group.one(group.older(ALICE, { to }))
    expect(effects()).toEqual([0, 0n, 0])
    for (const to of [writing, creating]) await group.send(ALICE, to, Uint8Array.of(1))
    await group.one(group.older(ALICE, { to: counter }))
    expect(effects()).toEqual([1, 1n, 1])
  })

  it('a constructor manages its own contract', async () => {
    const group = await open(true)
    const selector = toHex(
      callData('grantWrite(address,address)', STRANGER, STRANGER).subarray(0, 4),
    )
    const grant = `63${selector} 5f 52 30 6020 52 32 6040 52 5f 5f 6044 601c 5f 611005 5a f1 50`
    const data = assembled(`${grant} 64 60015f5500 5f 52 6005 601b f3`)
    const { contractAddress: to } = await group.one(group.eth(ALICE, { data }))
    const receipts = await group.mine(group.eth(BOB, { to }), group.eth(ALICE, { to }))
    expect(receipts.map(({ status }) => status)).toEqual([Status.permissionDenied, 0])
  })

  it('contracts still query, and register names while every account may', async () => {
    const group = await open(true)
    const governance = await group.deploy(forwarder('call', GOVERNANCE))
    const names = await group.deploy(forwarder('call', at(0x1004)))
    const query = group.older(ALICE, { to: governance, data: callData('listOperators()') })
    expect((await group.one(query)).status).toBe(Status.none)
    const register = (version: string) =>
      callData('insert(string,string,string,string)', 'Shop', version, hex(names), '[]')
    expect(await group.send(ALICE, names, register('1'))).toBe(1)
    const grant = callData('insert(string,string)', '_sys_cns_', hex(ALICE.address))
    await group.send(ALICE, PERMISSION, grant)
    expect(await group.send(ALICE, names, register('2'))).toBe(NOT_DIRECT)
  })

  it('the delegated account of a member cannot register accounts in a closed group', async () => {
    const group = await open(true, false)
    const wallet = await group.deploy(forwarder('call', GROUP_MEMBERS_ADDRESS), SEALER)
    const authorizations = [authorization(SEALER, wallet, group.nonceOf(SEALER.address) + 1n)]
    await group.one(group.eth(SEALER, { to: ALICE.address, authorizations }))
    const data = callData('setAccounts(string,string)', BOB.address, 'vote')
    expect(await group.send(SEALER, SEALER.address, data)).toBe(NOT_DIRECT)
    expect(await group.send(SEALER, GROUP_MEMBERS_ADDRESS, data)).toBe(1)
  })
})

it('sealers refuse a vote on documents by the code of a delegated account', async () => {
  const ethereum = { chainId: CHAIN_ID, balances: [], hasDirectCalls: true }
  const group = await Group.open({ isOpen: false, hasDocuments: true, ethereum })
  const wallet = await group.deploy(forwarder('call', at(0x4011)), SEALER)
  const authorizations = [authorization(SEALER, wallet, group.nonceOf(SEALER.address) + 1n)]
  await group.one(group.eth(SEALER, { to: ALICE.address, authorizations }))
  const data = callData('setRegulators(string)', 'none')
  await expect(group.send(SEALER, SEALER.address, data)).rejects.toMatchObject(UNSAFE)
  expect(await group.send(SEALER, at(0x4011), data)).toBe(1)
})

it('with ownership, the execution fails such a vote on documents', async () => {
  const ethereum = { chainId: CHAIN_ID, balances: [], hasDirectCalls: true }
  const group = await Group.open({
    isOpen: false,
    hasDocuments: true,
    ethereum,
    extensions: ['ownership'],
  })
  const wallet = await group.deploy(forwarder('call', at(0x4011)), SEALER)
  const authorizations = [authorization(SEALER, wallet, group.nonceOf(SEALER.address) + 1n)]
  await group.one(group.eth(SEALER, { to: ALICE.address, authorizations }))
  for (const data of [
    callData('setRegulators(string)', 'none'),
    callData('setLimits(uint256,uint256)', 1, 1),
    callData('setRetention(uint256,uint256)', 1, 1),
  ]) {
    expect(await group.send(SEALER, SEALER.address, data)).toBe(NOT_DIRECT)
    expect(await group.send(SEALER, at(0x4011), data)).toBe(1)
  }
})

it('a committed block of a group without direct_calls keeps its indirect administration', async () => {
  const group = await open(false)
  const grant = callData('grantOperator(address)', STRANGER)
  const to = await group.deploy(always(GOVERNANCE, grant))
  await group.found()
  await group.base.mine([group.older(MEMBER, { to, value: 5n })])
  expect(await group.send(MEMBER, GOVERNANCE, callData('revokeOperator(address)', STRANGER))).toBe(
    1,
  )
})
