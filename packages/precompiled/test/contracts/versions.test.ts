/** What native contracts of older chains do otherwise; recorded chains of each version are replayed in `node`. */
import { EMPTY_BYTES, toHex } from '@bcos-ts/common/internal'
import { World } from '@bcos-ts/fixtures/precompiled/world'
import { accountTable, ResultCode, SystemTableName, versionRules } from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'
import { chainGovernance } from '../../src/contracts/chain-governance.ts'
import { conditionObject } from '../../src/contracts/condition.ts'
import { consensus } from '../../src/contracts/consensus.ts'
import { contractLifeCycle } from '../../src/contracts/contract-life-cycle.ts'
import { crud } from '../../src/contracts/crud.ts'
import { gasChargeManage } from '../../src/contracts/gas-charge-manage.ts'
import { permission } from '../../src/contracts/permission.ts'
import { systemConfig } from '../../src/contracts/system-config.ts'
import { tableFactory } from '../../src/contracts/table-factory.ts'
import { tableObject } from '../../src/contracts/table.ts'
import { nativeAddress } from '../../src/index.ts'
import { addressOf, ALICE, BOB, Calls } from '../calls.ts'

const CONTRACT = 'c0'.repeat(20)

/** A block of a chain of that version, with a contract that Alice manages. */
async function chainOf(supported: string): Promise<Calls> {
  const rules = versionRules(supported)
  const world = await new World({ rules }).start()
  const calls = new Calls(world.open(), world.suite)
  const table = accountTable(CONTRACT)
  calls.block.tables.create({ name: table, keyField: 'key', valueFields: 'value' }, undefined)
  const hash = world.suite.hash(Uint8Array.of(1))
  const value = rules.storesCodeAsHex ? toHex(hash) : String.fromCharCode(...hash)
  calls.block.seed({ table, key: 'codeHash', fields: { value } })
  calls.block.seed({ table, key: 'authority', fields: { value: ALICE } })
  return calls
}

describe('Permission', () => {
  const grantWrite = (calls: Calls, origin: string) =>
    calls.contract(permission, 'grantWrite(address,address)', [`0x${CONTRACT}`, `0x${BOB}`], {
      origin,
    })

  it.each([
    ['2.2.0', undefined, undefined],
    ['2.4.0', 1, 1],
    ['2.5.0', ResultCode.noAuthorized, 1],
    ['2.9.0', ResultCode.noAuthorized, 1],
  ])(
    'opens contracts of %s for a stranger: %s, for their manager: %s',
    async (version, stranger, manager) => {
      const calls = await chainOf(version)
      expect(grantWrite(calls, BOB)).toBe(stranger)
      const again = await chainOf(version)
      expect(grantWrite(again, ALICE)).toBe(manager)
    },
  )

  it.each([
    ['2.4.0', 1],
    ['2.5.0', ResultCode.operatorAsMember],
    ['2.6.0', ResultCode.memberAsOperator],
  ])('makes a member of the committee an operator in %s: %i', async (version, expected) => {
    const calls = await chainOf(version)
    const { tableAccess } = SystemTableName
    const fields = { address: `0x${BOB}`, enable_num: '0' }
    calls.block.seed({ table: tableAccess, key: tableAccess, fields })
    const values = [SystemTableName.tables, `0x${BOB}`]
    expect(calls.contract(permission, 'insert(string,string)', values)).toBe(expected)
  })
})

describe('from 2.10 on', () => {
  it.each([
    ['2.10.3', `${'f'.repeat(60)}30f4`],
    ['2.11.0', `${'0'.repeat(48)}ffffffffffff30f4`],
  ])('%s refuses a charger with %s', async (version, word) => {
    const calls = await chainOf(version)
    const input = calls.input('grantCharger(address)', [`0x${BOB}`])
    const outcome = calls.raw(nativeAddress(gasChargeManage.address), input, {})
    expect(outcome.type === 'done' && toHex(outcome.output)).toBe(word)
  })

  it.each([
    ['2.9.1', 1, ResultCode.noAuthorized],
    ['2.10.0', 1, 1],
    ['2.11.0', 2, ResultCode.noAuthorized],
  ])('a stranger grants in %s with %i members: %i', async (version, count, expected) => {
    const { tableAccess: table } = SystemTableName
    const members = [ALICE, CONTRACT].slice(0, count)
    const world = await new World({ rules: versionRules(version) }).start(
      members.map((one) => ({
        table,
        key: table,
        fields: { address: `0x${one}`, enable_num: '0' },
      })),
    )
    const calls = new Calls(world.open(), world.suite)
    const values = [SystemTableName.cns, `0x${BOB}`]
    expect(calls.contract(permission, 'insert(string,string)', values, { origin: BOB })).toBe(
      expected,
    )
  })

  it.each([
    ['2.9.1', 'g', 1],
    ['2.10.0', 'g', ResultCode.invalidNodeId],
    ['2.10.0', 'F', 1],
  ])('%s answers a node id of 128 times %s with %i', async (version, letter, expected) => {
    const calls = await chainOf(version)
    expect(calls.contract(consensus, 'addObserver(string)', [letter.repeat(128)])).toBe(expected)
  })
})

describe('ContractLifeCycle', () => {
  it('revokes managers from 2.7 on', async () => {
    const revoke = (calls: Calls) =>
      calls.contract(contractLifeCycle, 'revokeManager(address,address)', [
        `0x${CONTRACT}`,
        `0x${ALICE}`,
      ])
    expect(revoke(await chainOf('2.6.0'))).toBeUndefined()
    expect(revoke(await chainOf('2.7.0'))).toBe(ResultCode.lastManager)
  })

  it.each(['2.3.0', '2.4.0', '2.5.0'])('tells contracts of %s from accounts', async (version) => {
    const calls = await chainOf(version)
    const rules = versionRules(version)
    const table = accountTable(BOB)
    calls.block.tables.create({ name: table, keyField: 'key', valueFields: 'value' }, undefined)
    const hash = new World().suite.hash(EMPTY_BYTES)
    const value = rules.storesCodeAsHex ? toHex(hash) : String.fromCharCode(...hash)
    calls.block.seed({ table, key: 'codeHash', fields: { value } })
    const status = (address: string) =>
      calls.contract(contractLifeCycle, 'getStatus(address)', [`0x${address}`])
    expect(status(CONTRACT)).toEqual([0, 'The contract is available.'])
    expect(status(BOB)).toEqual([0, 'This is not a contract address.'])
  })
})

describe('ChainGovernance', () => {
  const weigh = (calls: Calls, weight: number) => {
    calls.contract(chainGovernance, 'grantCommitteeMember(address)', [`0x${ALICE}`])
    const signature = 'updateCommitteeMemberWeight(address,int256)'
    return calls.contract(chainGovernance, signature, [`0x${ALICE}`, weight])
  }

  it('takes a weight of 0 before 2.7', async () => {
    expect(weigh(await chainOf('2.6.0'), 0)).toBe(1)
    expect(weigh(await chainOf('2.7.0'), 0)).toMatchObject({ failed: expect.any(String) })
  })

  it.each([
    ['2.6.0', /"0\.600000":\[/],
    ['2.7.0', /^null/],
  ])('uses up votes for a threshold from 2.7 on: %s', async (version, votes) => {
    const calls = await chainOf(version)
    calls.contract(chainGovernance, 'grantCommitteeMember(address)', [`0x${ALICE}`])
    expect(calls.contract(chainGovernance, 'updateThreshold(int256)', [60])).toBe(1)
    expect(calls.contract(chainGovernance, 'queryVotesOfThreshold()')).toMatch(votes)
  })
})

describe('SystemConfig', () => {
  it.each([
    ['consensus_timeout', '5', '2.5.0', '2.6.0'],
    ['enable_charge_mgr', 'on', '2.8.0', '2.9.0'],
  ])('knows %s=%s not in %s, but in %s', async (key, value, before, since) => {
    const set = (calls: Calls) =>
      calls.contract(systemConfig, 'setValueByKey(string,string)', [key, value])
    expect(set(await chainOf(before))).toBe(ResultCode.invalidConfigValue)
    expect(set(await chainOf(since))).toBe(1)
  })

  it('takes epochs of one block where sealers work in turn', async () => {
    const set = (calls: Calls) =>
      calls.contract(systemConfig, 'setValueByKey(string,string)', ['rpbft_epoch_block_num', '1'])
    expect(set(await chainOf('2.5.0'))).toBe(1)
    expect(set(await chainOf('2.6.0'))).toBe(ResultCode.invalidConfigValue)
  })
})

describe('tables', () => {
  const create = (calls: Calls, name: string) =>
    calls.contract(tableFactory, 'createTable(string,string,string)', [name, 'k', 'v'])

  it.each([
    ['2.6.0', 'PrecompiledError'],
    ['2.8.0', 'tableName length overflow 64'],
    ['2.9.0', 'tableName length overflow 50'],
  ])('of %s refuse a long name with %s', async (version, failed) => {
    expect(create(await chainOf(version), 'n'.repeat(49))).toEqual({ failed })
  })

  it('of before 2.2 take any name', async () => {
    expect(create(await chainOf('2.1.0'), `${'n'.repeat(56)}-!`)).toBe(0)
  })

  it('take the key in an update before 2.7', async () => {
    const update = async (version: string) => {
      const calls = await chainOf(version)
      create(calls, 't')
      calls.contract(crud, 'insert(string,string,string,string)', ['t', 'a', '{"v":"1"}', ''])
      const values = ['t', 'a', '{"k":"b","v":"2"}', '{}', '']
      return calls.contract(crud, 'update(string,string,string,string,string)', values)
    }
    expect(await update('2.6.0')).toBe(1)
    expect(await update('2.7.0')).toBe(ResultCode.keyInUpdate)
  })

  it('find by an address from 2.7 on', async () => {
    const find = async (version: string) => {
      const calls = await chainOf(version)
      create(calls, 't')
      const values = ['t', 'a', `{"v":"${BOB}"}`, '']
      calls.contract(crud, 'insert(string,string,string,string)', values)
      const table = calls.open(tableFactory, 'openTable(string)', ['t'])
      const condition = addressOf(calls.object([tableObject, table], 'newCondition()'))
      calls.object([conditionObject, condition], 'EQ(string,address)', ['v', `0x${ALICE}`])
      return calls.object([tableObject, table], 'remove(string,address)', ['a', `0x${condition}`])
    }
    // Before, the function is unknown, and the condition stays as it was.
    expect(await find('2.6.0')).toBe(1)
    expect(await find('2.7.0')).toBe(0)
  })
})
