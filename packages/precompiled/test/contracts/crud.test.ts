import { World } from '@bcos-ts/fixtures/precompiled/world'
import { ResultCode, SystemTableName } from '@bcos-ts/protocol/internal'
import { beforeEach, describe, expect, it } from 'vitest'
import { crud } from '../../src/contracts/crud.ts'
import { tableFactory } from '../../src/contracts/table-factory.ts'
import { ALICE, BOB, Calls, textOf } from '../calls.ts'
import { ruleVectors } from '../vectors.ts'

const FAILED = { failed: 'PrecompiledError' }
const CREATE = 'createTable(string,string,string)'

let world: World
let calls: Calls

beforeEach(async () => {
  world = await new World().start()
  calls = new Calls(world.open(), world.suite)
  calls.contract(tableFactory, CREATE, ['t_test', 'name', 'item_id,item_name'])
})

const insert = (key: string, entry: string) =>
  calls.contract(crud, 'insert(string,string,string,string)', ['t_test', key, entry, ''])
const update = (key: string, entry: string, condition: string) =>
  calls.contract(crud, 'update(string,string,string,string,string)', [
    't_test',
    key,
    entry,
    condition,
    '',
  ])
const remove = (key: string, condition: string) =>
  calls.contract(crud, 'remove(string,string,string,string)', ['t_test', key, condition, ''])
const select = (key: string, condition: string, table = 't_test') =>
  calls.contract(crud, 'select(string,string,string,string)', [table, key, condition, ''])

/** Fields `item_id` of the rows found. */
function ids(key: string, condition: string): readonly string[] {
  const rows: readonly Record<string, string>[] = JSON.parse(textOf(select(key, condition)))
  return rows.map((row) => row['item_id'] ?? '')
}

describe('the scenario of the reference', () => {
  it('comes out as recorded', () => {
    const { keyArgument, steps } = ruleVectors.crud
    for (const { fn, table = '', entry = '', condition = '', ...expected } of steps) {
      const answer = step(fn, [table, keyArgument, entry, condition])
      if (expected.rows !== undefined) {
        expect(JSON.parse(textOf(answer))).toHaveLength(expected.rows)
        continue
      }
      const wanted = expected.return
      const isByVersion = typeof wanted === 'object' && '>=2.7.0' in wanted
      expect([fn, answer]).toEqual([fn, isByVersion ? wanted['>=2.7.0'] : wanted])
    }
  })

  function step(fn: string, [table = '', key = '', entry = '', condition = '']: readonly string[]) {
    switch (fn) {
      case 'desc':
        return calls.contract(crud, 'desc(string)', [table])
      case 'insert':
        return calls.contract(crud, 'insert(string,string,string,string)', [table, key, entry, ''])
      case 'update':
        return update(key, entry, condition)
      case 'remove':
        return remove(key, condition)
      case 'select':
        return select(key, condition, table)
      default:
        return calls.contract(crud, fn, ['', '', '', ''])
    }
  }
})

describe('CRUD', () => {
  it('turns values of any kind into text', () => {
    expect(insert('k', '{"item_id":1.5,"item_name":true}')).toBe(1)
    expect(insert('k', '{"item_id":null}')).toBe(1)
    expect(ids('k', '{}')).toEqual(['1.5', ''])
  })

  it.each([
    ['{"item_id":[]}', FAILED],
    ['{"item_id":{}}', FAILED],
    ['[]', FAILED],
    ['"text"', FAILED],
    ['5', FAILED],
    ['{"nonsense":1}', FAILED],
    ['{"":1}', FAILED],
    ['', ResultCode.invalidEntryJson],
    ['{"item_id":1', ResultCode.invalidEntryJson],
    ['{"item_id":1e400}', ResultCode.invalidEntryJson],
    ['null', 1],
    ['{}', 1],
    ['{"name":"other","item_id":1}', 1],
  ])('inserts %j: %j', (entry, answer) => {
    expect(insert('k', entry)).toEqual(answer)
  })

  it('overwrites the key field of an entry, and refuses it in an update', () => {
    insert('k', '{"name":"other","item_id":"1"}')
    expect(select('k', '{}')).toContain('"name" : "k"')
    expect(update('k', '{"name":"other"}', '{}')).toBe(ResultCode.keyInUpdate)
  })

  it('refuses long keys where rows are added, and nowhere else', () => {
    const long = 'k'.repeat(256)
    expect(insert(long, '{}')).toEqual({ failed: 'size of value/key greater than255' })
    expect(update(long, '{}', '{}')).toBe(0)
    expect(remove(long, '{}')).toBe(0)
    expect(select(long, '{}')).toBe('[]\n')
    // Before it is even known whether there is such a table.
    const values = ['none', long, '{', '']
    expect(calls.contract(crud, 'insert(string,string,string,string)', values)).toEqual({
      failed: 'size of value/key greater than255',
    })
  })

  it.each([
    ['{}', ['1', '2', '30']],
    ['null', ['1', '2', '30']],
    ['{"item_id":null}', ['1', '2', '30']],
    ['{"item_id":{"eq":2}}', ['2']],
    ['{"item_id":{"ne":"2"}}', ['1', '30']],
    ['{"item_id":{"gt":2}}', ['30']],
    ['{"item_id":{"ge":2}}', ['2', '30']],
    ['{"item_id":{"lt":2}}', ['1']],
    ['{"item_id":{"le":2}}', ['1', '2']],
    ['{"item_id":{"gt":1,"lt":30}}', ['2']],
    ['{"any":{"limit":"1,1"}}', ['2']],
    ['{"any":{"limit":"0,2,7"}}', ['1', '2']],
    ['{"any":{"limit":"-1,2"}}', ['1', '2', '30']],
    ['{"_id_":{"nonsense":1},"_x":5}', ['1', '2', '30']],
    ['{"":{"nonsense":1}}', ['1', '2', '30']],
    ['{"missing":{"eq":""}}', []],
  ])('selects by %s', (condition, found) => {
    for (const id of [1, 2, 30]) insert('k', `{"item_id":${id}}`)
    expect(ids('k', condition)).toEqual(found)
  })

  it.each([
    ['', ResultCode.invalidConditionJson],
    ['{', ResultCode.invalidConditionJson],
    ['{"item_id":{"like":1}}', ResultCode.undefinedConditionOperation],
    // In the order of their names: what is wrong first decides.
    ['{"b":{"like":1},"a":[]}', FAILED],
    ['{"a":{"like":1},"b":[]}', ResultCode.undefinedConditionOperation],
    ['{"item_id":{"eq":[]}}', FAILED],
    ['{"item_id":5}', FAILED],
    ['[]', FAILED],
    ['{"any":{"limit":"1"}}', FAILED],
    ['{"any":{"limit":"1, 2"}}', FAILED],
    ['{"any":{"limit":"1,4294967296"}}', FAILED],
    ['{"any":{"limit":5}}', FAILED],
  ])('answers the condition %s', (condition, answer) => {
    insert('k', '{"item_id":1}')
    expect(select('k', condition)).toEqual(answer)
    expect(remove('k', condition)).toEqual(answer)
    expect(update('k', '{"item_id":2}', condition)).toEqual(answer)
  })

  it('reads the entry of an update before its condition, and its values after it', () => {
    expect(update('k', '{', '{')).toBe(ResultCode.invalidEntryJson)
    expect(update('k', '{"name":1}', '{')).toBe(ResultCode.keyInUpdate)
    expect(update('k', '{"nonsense":1}', '{')).toBe(ResultCode.invalidConditionJson)
    expect(update('k', '{"nonsense":1}', '{}')).toEqual(FAILED)
  })

  it('updates and removes what matches, up to a limit', () => {
    for (const id of [1, 2, 3]) insert('k', `{"item_id":${id}}`)
    expect(update('k', '{"item_name":"x"}', '{"any":{"limit":"1,2"}}')).toBe(2)
    expect(ids('k', '{"item_name":{"eq":"x"}}')).toEqual(['2', '3'])
    expect(remove('k', '{"item_id":{"ge":2}}')).toBe(2)
    expect(remove('k', '{"item_id":{"ge":2}}')).toBe(0)
    expect(ids('k', '{}')).toEqual(['1'])
  })

  it('answers for a table that is not there', () => {
    const none = ResultCode.tableMissing
    expect(calls.contract(crud, 'insert(string,string,string,string)', ['x', '', '{', ''])).toBe(
      none,
    )
    expect(
      calls.contract(crud, 'update(string,string,string,string,string)', ['x', '', '{', '{', '']),
    ).toBe(none)
    expect(calls.contract(crud, 'remove(string,string,string,string)', ['x', '', '{', ''])).toBe(
      none,
    )
    expect(select('', '{', 'x')).toBe(none)
    expect(calls.contract(crud, 'desc(string)', ['x'])).toEqual(['', ''])
  })

  it('shows the catalogue under its own name, and no other system table', () => {
    expect(select('u_t_test', '{}', SystemTableName.tables)).toContain('"key_field" : "name"')
    expect(select('tx_gas_limit', '{}', SystemTableName.config)).toBe(ResultCode.tableMissing)
    expect(calls.contract(crud, 'desc(string)', ['t_test'])).toEqual(['name', 'item_id,item_name'])
  })

  it('writes only for those on the list of the table, whoever calls', async () => {
    const row = {
      table: SystemTableName.tableAccess,
      key: 'u_t_test',
      fields: { address: `0x${BOB}`, enable_num: '0' },
    }
    await world.block((block) => {
      new Calls(block, world.suite).contract(tableFactory, CREATE, ['t_test', 'name', 'item_id'])
      block.seed(row)
    })
    calls = new Calls(world.open(), world.suite)
    expect(insert('k', '{}')).toBe(ResultCode.noAuthorized)
    expect(update('k', '{}', '{}')).toBe(ResultCode.noAuthorized)
    expect(remove('k', '{}')).toBe(ResultCode.noAuthorized)
    expect(select('k', '{}')).toBe('[]\n')
    const values = ['t_test', 'k', '{}', '']
    expect(
      calls.contract(crud, 'insert(string,string,string,string)', values, {
        origin: BOB,
        sender: ALICE,
      }),
    ).toBe(1)
  })
})
