/** The calls of protocol/tables §9 get into no block while a group has C++ members. */
import { describe, expect, it } from 'vitest'
import { callOf, type Line, type ScriptCall, TableScript } from './table-script.ts'

const crud = (name: string, text: string): Line => [
  '0x1002',
  `${name}(string,string,string,string)`,
  't',
  'a',
  text,
  '',
]
/** The table is #1, an empty condition #2, and an entry with a new value #3. */
const OPEN: readonly Line[] = [
  ['0x1001', 'openTable(string)', 't'],
  ['#1', 'newCondition()'],
  ['#1', 'newEntry()'],
  ['#3', 'set(string,string)', 'v', '2'],
]
/** The committed row becomes #5. */
const SELECT: readonly Line[] = [
  ['#1', 'select(string,address)', 'a', '#2'],
  ['#4', 'get(int256)', 0n],
]
const MOVE: Line = ['#1', 'insert(string,address)', 'b', '#5']
const update = (key: string): Line => ['#1', 'update(string,address,address)', key, '#3', '#2']

async function open() {
  const script = await TableScript.start()
  await script.block(['0x1001', 'createTable(string,string,string)', 't', 'k', 'v'])
  await script.block(crud('insert', '{"k":"a","v":"1"}'))
  const { chain } = script
  const propose = (hasCppMembers: boolean, ...calls: readonly ScriptCall[]) =>
    chain.executor.execute(
      chain.proposal(...calls.map(({ to, data }) => chain.transaction(to, data))),
      { isWorkLimited: true, hasCppMembers },
    )
  return { script, propose }
}

describe('a proposal for C++ members', () => {
  it.each<[string, Parameters<TableScript['run']>[0]]>([
    ['an updated row that is inserted under another key', [...OPEN, update('a'), ...SELECT, MOVE]],
    ['an inserted row of another key that is updated', [...OPEN, ...SELECT, MOVE, update('b')]],
    [
      'an inserted row of another key that is removed',
      [...OPEN, ...SELECT, MOVE, ['#1', 'remove(string,address)', 'b', '#2']],
    ],
    ['a condition as an entry', [...OPEN, ['#1', 'insert(string,address)', 'b', '#2']]],
    ['an entry as a condition', [...OPEN, ['#1', 'select(string,address)', 'a', '#3']]],
    ['an empty field name', [crud('insert', '{"":"1"}')]],
    ['a limit with one number', [crud('select', '{"limit":{"limit":"5"}}')]],
    ['short data', [{ to: callOf(crud('insert', '')).to!, data: Uint8Array.of(1) }]],
  ])('has no inner call with %s', async (_, lines) => {
    const { script, propose } = await open()
    const call = script.run(lines)
    const details = { index: 0, hazard: 'endsCppNodes' }
    expect(() => propose(true, call)).toThrow(expect.objectContaining({ details }))
    expect(propose(false, call).block.receipts).toHaveLength(1)
  })

  it('keeps the calls that only resemble them', async () => {
    const { script, propose } = await open()
    const copying = script.run([
      ...OPEN,
      ...SELECT,
      MOVE,
      crud('select', '{"limit":{"limit":"0,5"}}'),
    ])
    expect(propose(true, copying).block.receipts).toMatchObject([{ status: 0 }])
  })

  it('postpones a transaction that is fatal only after an earlier one of its block', async () => {
    const { script, propose } = await open()
    const removal = callOf(['0x1002', 'remove(string,string,string,string)', 't', 'b', '{}', ''])
    expect(() => propose(true, script.run([...OPEN, ...SELECT, MOVE]), removal)).toThrow(
      expect.objectContaining({ details: expect.objectContaining({ scope: 'block', index: 1 }) }),
    )
  })
})
