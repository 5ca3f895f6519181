/** Rules of the reference that decide rows, gas and state roots, with the bytes that a real node gave. */
import { fromHex, toHex } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import { suite } from '@bcos-ts/fixtures/node/memory-chain'
import type { Receipt } from '@bcos-ts/protocol'
import { decodeAbi, decodeErrorText } from '@bcos-ts/protocol/internal/abi'
import { beforeEach, describe, expect, it } from 'vitest'
import {
  callOf,
  type Line,
  type ScriptCall,
  type ScriptedBlock,
  TableScript,
} from './table-script.ts'

const TABLES = '0x1001'
const KV_TABLES = '0x1010'

const OPEN: Line = [TABLES, 'openTable(string)', 't']
const CONDITION: Line = ['#1', 'newCondition()']
const ENTRY: Line = ['#1', 'newEntry()']

const set = (entry: string, field: string, value: string): Line => [
  entry,
  'set(string,string)',
  field,
  value,
]
const insert = (key: string, entry: string, table = '#1'): Line => [
  table,
  'insert(string,address)',
  key,
  entry,
]
const select = (key: string, condition = '#2'): Line => [
  '#1',
  'select(string,address)',
  key,
  condition,
]
const update = (key: string, entry: string, condition: string): Line => [
  '#1',
  'update(string,address,address)',
  key,
  entry,
  condition,
]
const remove = (key: string, condition = '#2'): Line => [
  '#1',
  'remove(string,address)',
  key,
  condition,
]

const statuses = ({ receipts }: ScriptedBlock): number[] => receipts.map(({ status }) => status)
const gas = ({ gasUsed }: Receipt): number => Number(gasUsed)
const number = ({ output }: Receipt): number => Number(`0x${toHex(output)}`)
const text = ({ output }: Receipt): unknown => decodeAbi(['string'], output)[0]
const last = ({ receipts }: ScriptedBlock): Receipt => receipts.at(-1)!

let script: TableScript

beforeEach(async () => {
  script = await TableScript.start()
  await script.block([TABLES, 'createTable(string,string,string)', 't', 'k', 'a,b'])
})

/** What field `a` of the live rows of a key is, asked in a block of its own that changes nothing. */
async function values(key: string): Promise<unknown[]> {
  const found = await script.block(OPEN, CONDITION, select(key), ['#3', 'size()'])
  const rows = Array.from({ length: number(last(found)) }, (_, index) => index)
  const read = await script.block(
    OPEN,
    CONDITION,
    select(key),
    ...rows.map((row): Line => ['#3', 'get(int256)', row]),
    ...rows.map((row): Line => [`#${4 + row}`, 'getString(string)', 'a']),
  )
  return read.receipts.slice(3 + rows.length).map(text)
}

/** One Entry that stands twice under `k1`. */
async function insertTwice(): Promise<ScriptedBlock> {
  return script.block(OPEN, ENTRY, set('#2', 'a', 'w1'), insert('k1', '#2'), insert('k1', '#2'))
}

describe('a limit', () => {
  const limit = (...counts: readonly number[]): Line => [
    '#2',
    `limit(${counts.map(() => 'int256').join(',')})`,
    ...counts,
  ]

  it('is refused when a number is negative, and leaves the condition as it was', async () => {
    const { data } = callOf(limit(0))
    const odd = { to: callOf(limit(0)).to, data: data.slice() }
    odd.data[4] = 0xc0
    const calls = [OPEN, CONDITION, limit(-1), limit(-3, 1), limit(0, -1), odd, limit(1)]
    const { receipts } = await script.block(...calls)
    expect(receipts.map((receipt) => [receipt.status, gas(receipt)])).toEqual([
      [0, 22_060],
      [0, 21_275],
      [21, 23_448],
      [21, 23_640],
      [21, 23_576],
      [21, 21_464],
      [0, 21_473],
    ])
    for (const { output } of receipts.slice(2, 6)) {
      expect(decodeErrorText(output, suite)).toBe('PrecompiledError')
    }
  })

  it('that is refused reverts a contract that does not expect it', async () => {
    const { to = '', data } = callOf(limit(-1))
    const { receipts } = await script.block(
      OPEN,
      CONDITION,
      script.run([{ to, data, mustSucceed: true }, OPEN]),
    )
    expect(receipts.at(-1)).toMatchObject({ status: 22, logs: [] })
    expect(decodeErrorText(receipts.at(-1)!.output, suite)).toBe('PrecompiledError')
  })
})

describe('an entry that was inserted twice', () => {
  it('gives two rows that are updated together, and afterwards only the first', async () => {
    const inserted = await insertTwice()
    expect(inserted.rows).toEqual({ u_t: 'aw1kk1 00 aw1kk1 00' })
    const updated = await script.block(
      OPEN,
      CONDITION,
      ENTRY,
      set('#3', 'a', 'w2'),
      update('k1', '#3', '#2'),
    )
    expect([number(last(updated)), gas(last(updated))]).toEqual([2, 42_427])
    expect(updated.rows).toEqual({ u_t: 'aw2kk1 00' })
    expect(updated.stateRoot).toBe(
      '9c2968e3e222d861ab7c099e4d69c1256ec08d949db12b960d17af53133a4a2f',
    )
    expect(await values('k1')).toEqual(['w2', 'w1'])
    await script.block(OPEN, ENTRY, set('#2', 'a', 'x'), insert('k1', '#2'))
    expect(await values('k1')).toEqual(['w1', 'w2', 'x'])
  })

  it('loses one row at a time when it is removed, and never the last', async () => {
    await insertTwice()
    const removed = await script.block(OPEN, CONDITION, remove('k1'))
    expect([number(last(removed)), gas(last(removed))]).toEqual([2, 27_183])
    expect(removed.rows).toEqual({ u_t: 'aw1kk1 01' })
    expect(await values('k1')).toEqual(['w1'])
    expect(number(last(await script.block(OPEN, CONDITION, remove('k1'))))).toBe(1)
    expect(await values('k1')).toEqual(['w1'])
  })

  it('under two keys stands under the last of them, twice', async () => {
    const { rows } = await script.block(
      OPEN,
      ENTRY,
      set('#2', 'a', 'one'),
      insert('k1', '#2'),
      set('#2', 'a', 'two'),
      insert('k2', '#2'),
    )
    expect(rows).toEqual({ u_t: 'atwokk2 00 atwokk2 00' })
    expect([await values('k1'), await values('k2')]).toEqual([[], ['two', 'two']])
  })

  it('into two tables has one id in both, the last', async () => {
    const create = (name: string): Line => [
      TABLES,
      'createTable(string,string,string)',
      name,
      'k',
      'a,b',
    ]
    const open = (name: string): Line => [TABLES, 'openTable(string)', name]
    await script.block(create('ta'), create('tb'))
    await script.block(
      open('ta'),
      open('tb'),
      ENTRY,
      set('#3', 'a', 'shared'),
      insert('x', '#3', '#1'),
      insert('x', '#3', '#2'),
      ENTRY,
      set('#4', 'a', 'alone'),
      insert('y', '#4'),
    )
    const changed = await script.block(
      open('ta'),
      CONDITION,
      ENTRY,
      set('#3', 'b', '1'),
      update('x', '#3', '#2'),
      update('y', '#3', '#2'),
    )
    expect(changed.rows).toEqual({ u_ta: 'aaloneb1ky 00 asharedb1kx 00' })
    expect(changed.stateRoot).toBe(
      '45b51369fcabc1e9750a47ecd1de5ea32d3e3d54f8d13d6ba3fe1c01c76984ad',
    )
  })
})

describe('an update that is undone', () => {
  /** A contract whose inner call updates `k1` and reverts. */
  const undone = (entry: string, condition: string): ScriptCall =>
    script.run([script.undone(update('k1', entry, condition))])

  it('puts old values back in the order in which it replaced them', async () => {
    await insertTwice()
    await script.block(OPEN, CONDITION, ENTRY, set('#3', 'a', 'w2'), update('k1', '#3', '#2'))
    const block = await script.block(
      OPEN,
      CONDITION,
      ENTRY,
      set('#3', 'a', 'w3'),
      undone('#3', '#2'),
    )
    expect(statuses(block)).toEqual([0, 0, 0, 0, 0])
    expect(block.rows).toEqual({ u_t: 'aw1kk1 00' })
    expect(block.stateRoot).toBe('eb9d669244731e4ef745e50820ab5bb81eaa5f96f8df84ae80263a3d6ca47c31')
    expect(await values('k1')).toEqual(['w1', 'w1'])
  })

  it('stays where one new entry stands twice', async () => {
    const { rows } = await script.block(
      OPEN,
      CONDITION,
      ENTRY,
      set('#3', 'a', 'w1'),
      insert('k1', '#3'),
      insert('k1', '#3'),
      ENTRY,
      set('#4', 'a', 'w3'),
      undone('#4', '#2'),
    )
    expect(rows).toEqual({ u_t: 'aw3kk1 00 aw3kk1 00' })
  })
})

describe('rows of a table', () => {
  it.each(['_id_', '_num_', '_status_'])('keep text that was written into %s', async (column) => {
    const written = await script.block(
      OPEN,
      ENTRY,
      set('#2', column, 'hello'),
      set('#2', 'a', 'v'),
      insert('k1', '#2'),
    )
    expect(written.rows).toEqual({ u_t: 'avkk1 00' })
    const read = await script.block(
      OPEN,
      CONDITION,
      select('k1'),
      ['#3', 'get(int256)', 0],
      ['#4', 'getString(string)', column],
    )
    expect(text(last(read))).toBe('hello')
    if (column === '_id_') expect(gas(last(read))).toBe(22_055)
  })

  it('stay when an entry of a KVTable is inserted beside them', async () => {
    await script.block(OPEN, ENTRY, set('#2', 'a', 'old'), insert('k1', '#2'))
    const block = await script.block(
      OPEN,
      [KV_TABLES, 'openTable(string)', 't'],
      ['#2', 'newEntry()'],
      set('#3', 'a', 'new'),
      insert('k1', '#3'),
    )
    expect(block.receipts.map(gas)).toEqual([22_060, 22_060, 21_275, 22_576, 32_183])
    expect(block.rows).toEqual({ u_t: 'anewkk1 00' })
    expect(block.stateRoot).toBe('eac9f16548e5b2acf3bf8b1188620660ac676aac2cd65b8026451b181d7f8072')
    const read = await script.block(OPEN, CONDITION, select('k1'), ['#3', 'size()'])
    expect([gas(read.receipts[2]!), number(last(read))]).toEqual([22_583, 2])
    expect(await values('k1')).toEqual(['old', 'new'])
  })

  it('that were selected and inserted again stand behind fresh ones', async () => {
    await script.block(OPEN, ENTRY, set('#2', 'a', 'copied'), insert('m', '#2'))
    const block = await script.block(
      OPEN,
      CONDITION,
      select('m'),
      ['#3', 'get(int256)', 0],
      insert('b', '#4'),
      ENTRY,
      set('#5', 'a', 'fresh'),
      insert('z', '#5'),
    )
    expect(statuses(block)).toEqual(Array.from({ length: 8 }, () => 0))
    expect(block.rows).toEqual({ u_t: 'afreshkz 00 acopiedkb 00' })
    expect(block.stateRoot).toBe('e213b4cd703c726f415c96773dea950b5959f785d4f38fd9d2e163e9ea5aab1c')
    expect(await values('m')).toEqual(['copied'])
    const [z] = script.chain.storage.select('u_t', 'z')
    const [b] = script.chain.storage.select('u_t', 'b')
    expect(b!.id - z!.id).toBe(1)
  })

  it('that differ in their status alone come out as the reference sorts them', async () => {
    const fresh = Array.from({ length: 12 }, (_, index) => index)
    const entries = (first: number): Line[] =>
      fresh.flatMap((index) => [ENTRY, insert('m', `#${first + index}`)])
    const block = await script.block(OPEN, CONDITION, ...entries(3), remove('m'), ...entries(15))
    expect(block.rows).toEqual({ u_t: `${'km 00 '.repeat(12)}${'km 01 '.repeat(12)}`.trim() })
    expect(block.stateRoot).toBe('7ec6f34ae7acd88d9b1ea4b8774f9592fc2289f0d7e8dd82c63dc084f83f5fb5')
  })
})

describe('what ends a node of the reference', () => {
  const selected = (key: string): Line[] => [select(key), ['#3', 'get(int256)', 0]]

  it.each([
    [
      'an updated row inserted again',
      [ENTRY, update('m', '#3', '#2'), select('m'), ['#4', 'get(int256)', 0], insert('m', '#5')],
    ],
    [
      'a selected row changed under another key',
      [...selected('m'), insert('b', '#4'), ENTRY, update('b', '#5', '#2')],
    ],
    [
      'a selected row removed under another key',
      [...selected('m'), insert('b', '#4'), remove('b')],
    ],
  ] as const)('does not end this one: %s', async (_, calls) => {
    await script.block(OPEN, ENTRY, set('#2', 'a', 'old'), insert('m', '#2'))
    const block = await script.block(OPEN, CONDITION, ...calls)
    expect(statuses(block)).toEqual(block.receipts.map(() => 0))
    expect(await values('m')).toContain('old')
  })

  it('is refused here: an insertion of what is no entry', async () => {
    const block = await script.block(OPEN, CONDITION, insert('m', '#2'), insert('m', '#9'))
    expect(statuses(block)).toEqual([0, 0, 21, 21])
  })
})

describe('BLAKE2 F', () => {
  const address = '9'.padStart(40, '0')
  const send = async (data: string): Promise<Receipt> =>
    last(await script.block({ to: address, data: fromHex(data) }))

  it('costs nothing with less than four bytes, and then fails with all gas', async () => {
    expect(await send('4a92df')).toMatchObject({ status: 22, gasUsed: 300_000_000n })
    expect(await send('4a92df00')).toMatchObject({ status: 8, gasUsed: 21_208n })
  })

  it('takes from a contract the gas that was given to it', async () => {
    const call = (data: string) =>
      script.run([{ kind: 'static', to: address, data: fromHex(data), gas: 200_000 }])
    const { receipts } = await script.block(call('4a92df'), call('4a92df00'))
    expect(receipts.map(({ logs }) => toHex(logs[0]!.topics[0]!))).toEqual([
      '00'.repeat(32),
      '00'.repeat(32),
    ])
    expect(gas(receipts[0]!) - gas(receipts[1]!)).toBe(200_000 - 4)
  })
})

describe('account gas', () => {
  const GOVERNANCE = '0x1008'
  const CHARGING = '0x1009'
  const account: KeyPair = suite.keyPair(new Uint8Array(32).fill(1))
  const charger: KeyPair = suite.keyPair(new Uint8Array(32).fill(2))
  const addressOf = ({ publicKey }: KeyPair): string => `0x${toHex(suite.address(publicKey))}`
  const A = addressOf(account)
  const table = `c_${A.slice(2)}`

  /** A transaction of the account to the identity function. */
  const pay = (bytes: string): ScriptCall => ({
    to: '4'.padStart(40, '0'),
    data: fromHex(bytes),
    signer: account,
  })
  const zeros = pay('00'.repeat(8))
  const byCharger = (call: Line): ScriptCall => callOf(call, charger)
  const change = (name: 'charge' | 'deduct', amount: number): Line => [
    CHARGING,
    `${name}(address,uint256)`,
    A,
    amount,
  ]
  const undone = (name: 'charge' | 'deduct', amount: number): ScriptCall => ({
    ...script.run([change(name, amount)], 'revert'),
    signer: charger,
  })
  const query = byCharger([CHARGING, 'queryRemainGas(address)', A])
  const queried = ({ output }: Receipt): unknown => decodeAbi(['int256', 'uint256'], output)[1]
  const paid = ({ status, gasUsed, remainGas }: Receipt): unknown => [status, gasUsed, remainGas]

  async function start(remaining: number, txGasLimit?: number): Promise<void> {
    if (txGasLimit !== undefined) script = await TableScript.start({ txGasLimit })
    await script.block([GOVERNANCE, 'grantCommitteeMember(address)', addressOf(charger)])
    await script.block(byCharger([CHARGING, 'grantCharger(address)', addressOf(charger)]))
    if (remaining > 0) await script.block(byCharger(change('charge', remaining)))
    await script.block(
      byCharger(['0x1000', 'setValueByKey(string,string)', 'enable_charge_mgr', 'on']),
    )
  }

  it('is written again by a transaction that it does not suffice for', async () => {
    await start(485)
    const block = await script.block(pay('01'.repeat(10)))
    expect(paid(last(block))).toEqual([32, 0n, 485n])
    expect(block.rows).toEqual({ [table]: 'keyremain_gasvalue485 00' })
    expect(block.stateRoot).toBe('ff2bc5e4de6f90b8e32db3dc754bf1f71b5b0302de01fc01259e2dccddbb595a')
  })

  it('is not charged for a transaction whose base is above the limit, and written again', async () => {
    await start(500_485, 100_000)
    const deployment = { to: undefined, data: new Uint8Array(1000).fill(1) }
    const block = await script.block({ ...deployment, signer: account })
    expect(paid(last(block))).toEqual([4, 0n, 500_485n])
    expect(block.rows).toEqual({ [table]: 'keyremain_gasvalue500485 00' })
    expect(block.stateRoot).toBe('8821b863f98fe36a94b16b9a044311bafa8adbe57722f8c2de190ff7fea9a2e6')
    // Those who do not pay: without gas the whole limit, exempt nothing.
    const others = await script.block(deployment, { ...deployment, signer: charger })
    expect(others.receipts.map(paid)).toEqual([
      [4, 100_000n, 0n],
      [4, 0n, 0n],
    ])
    expect(others.rows).toEqual({})
  })

  it('that a reverted charge gave is there for the rest of the block', async () => {
    await start(30_000)
    const block = await script.block(undone('charge', 50_000), pay(''), query)
    expect(block.receipts[0]!.status).toBe(22)
    expect(paid(block.receipts[1]!)).toEqual([0, 21_015n, 58_985n])
    expect(queried(last(block))).toBe(58_985n)
    expect(block.rows).toEqual({ [table]: 'keyremain_gasvalue58985 00' })
    expect(block.stateRoot).toBe('2d2f9f8512a58aa8c36abaafe27ea3b3d478c8eb083da78c02bd1dc99a131d6b')
  })

  it('that a reverted deduction took is gone when something is paid from it', async () => {
    await start(30_000)
    const block = await script.block(undone('deduct', 20_000), query, zeros)
    expect(queried(block.receipts[1]!)).toBe(10_000n)
    expect(paid(last(block))).toEqual([32, 0n, 10_000n])
    expect(block.rows).toEqual({ [table]: 'keyremain_gasvalue10000 00' })
    expect(block.stateRoot).toBe('84a930c04997e40722642b0e9600c695aa1547cd9b75dab3f292cf2fa3ed87d0')
  })

  it('can be paid from by an account that a revert has taken away, in this block alone', async () => {
    await start(0)
    const block = await script.block(undone('charge', 50_000), zeros)
    expect(paid(last(block))).toEqual([0, 21_050n, 28_950n])
    expect(block.rows).toEqual({ _sys_tables_: '', [table]: 'keyremain_gasvalue28950 00' })
    expect(block.stateRoot).toBe('7810a02291f0d4c476588c65ac3c7ce50392025be828f5adbef263e813f5f3b1')
    expect(paid(last(await script.block(zeros)))).toEqual([32, 0n, 0n])
  })

  it('of an undone account lets a creation bring what nobody has', async () => {
    await start(0)
    const creation: ScriptCall = {
      to: undefined,
      data: new Uint8Array(1),
      signer: account,
      value: 1n,
    }
    const block = await script.block(undone('charge', 60_000), creation)
    const { status, contractAddress } = last(block)
    expect([status, block.rows[`c_${contractAddress}`]]).toEqual([
      0,
      expect.stringContaining('keybalancevalue1 00'),
    ])
    // An account that never was, and one that has nothing, refuse it; the receipt says otherwise.
    const others = await script.block(
      { ...creation, signer: charger },
      { ...creation, signer: charger },
    )
    for (const receipt of others.receipts) {
      expect(receipt.status).toBe(0)
      expect(others.rows[`c_${receipt.contractAddress}`]).toBeUndefined()
    }
  })

  it('makes an account of an address, whose empty code a creation that fails there writes again', async () => {
    await start(0)
    const creation: ScriptCall = { to: undefined, data: fromHex('50'), signer: charger }
    const { chain } = script
    // Where the next contract will be, or would be.
    const trial = chain.proposal(chain.transaction(undefined, new Uint8Array(0), charger))
    const { contractAddress } = chain.executor.execute(trial).block.receipts[0]!
    const charge: Line = [CHARGING, 'charge(address,uint256)', `0x${contractAddress}`, 1]
    await script.block(byCharger(charge))
    const block = await script.block(creation)
    expect(last(block).status).toBe(14)
    expect(block.rows[`c_${contractAddress}`]).toContain('keycodevalue 00 keycodeHashvalue')
  })

  it('that was only asked for is as it was in the next block', async () => {
    await start(30_000)
    const block = await script.block(undone('charge', 50_000), query)
    expect(queried(last(block))).toBe(80_000n)
    expect(block.stateRoot).toBe('3c569a8423ce3f00dd3fcbd3db1413cdeb12da8e08b45c52eea080b10a217f2d')
    expect(queried(last(await script.block(query)))).toBe(30_000n)
  })

  it('that an inner call gave and lost counts in the next charge, and stays', async () => {
    await start(30_000)
    const block = await script.block(
      { ...script.run([script.undone(change('charge', 50_000))]), signer: charger },
      byCharger(change('charge', 1)),
    )
    expect(queried(last(block))).toBe(80_001n)
    expect(block.rows).toEqual({ [table]: 'keyremain_gasvalue80001 00' })
    expect(block.stateRoot).toBe('c28c6157a618e269a92df5482605a17dec59d636ec45dd12b8076d89042e2efc')
    expect(queried(last(await script.block(query)))).toBe(80_001n)
  })
})
