import { Buffer } from 'node:buffer'
import { textToUtf8, utf8ToText } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { type LogEntry, ZERO_HASH } from '@bcos-ts/protocol/internal'
import type { Entry } from '@bcos-ts/protocol/ports'
import { createBlockTables } from '@bcos-ts/storage-crud'
import { expect, it, onTestFinished, vi } from 'vitest'
import { newRow } from '../contracts/rows.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import {
  CodeWord,
  createNativeContracts,
  native,
  nativeAddress,
  ownTable,
  refuse,
} from '../index.ts'

type Run = (frame: NativeFrame, word: Uint8Array) => unknown

const address = nativeAddress(0x5100)
const ABOUT = {
  name: 'Notes',
  summary: 'Keeps notes.',
  memory: 'calldata',
  unknown: 'empty',
} as const
const NOTES = { name: 'u_notes', keyField: 'id', valueFields: 'note' }
const LOG = { address, topics: [], data: new Uint8Array() }
const wrong = (value: unknown): never => value as never
const put = ({ tables }: NativeFrame, key: unknown, note: unknown) =>
  ownTable(tables, NOTES).insert(wrong(key), newRow(tables, { note: wrong(note) }), undefined)
const select = (_: string, key: string) => (key === 'on a bad disk' ? JSON.parse('') : [])
const slip = (): never => wrong(Object().missing.member)

function open(run: Run, returns = '', details: object = {}) {
  const signature = `act(bytes32 word)${returns && ` returns (${returns})`}`
  const functions = [native(signature, wrong({ run, ...details }))]
  const contracts = createNativeContracts({
    builtIn: [],
    extensions: [{ ...ABOUT, address: 0x5100, functions }],
  })
  const tables = createBlockTables({ storage: { select }, parentNumber: 0, hash: suite.hash })
  const context = { tables, suite, parentHash: ZERO_HASH, isFreeStorage: false }
  const session = contracts.open(context)
  const input = Uint8Array.of(...selectorOf('act(bytes32)', suite), ...ZERO_HASH)
  const logs: LogEntry[] = []
  const call = {
    address,
    input,
    origin: address,
    sender: address,
    emitLog: (log: LogEntry) => void logs.push(log),
  }
  const failure = (to = address) => {
    const outcome = session.call({ ...call, address: to })
    return outcome.type === 'failed' ? textToUtf8(outcome.text) : undefined
  }
  return { tables, session, call, logs, failure, unchecked: contracts.unchecked!.open(context) }
}

it.each<[string, unknown[], unknown[]]>([
  [
    'uint256',
    [0, 2n ** 256n - 1n, '12', -50_000, new CodeWord(-1)],
    [-2n, -1, -50_000n, 2n ** 256n, 1.5, 2 ** 53, '', true, [1n], null, undefined],
  ],
  ['int256', [-1, -(2n ** 255n)], [2n ** 255n, NaN, {}]],
  ['bool', [true, 0], [2, 'yes', undefined]],
  ['string', ['', utf8ToText('你好'), Uint8Array.of(1)], ['你好', 5, 5n, null]],
  ['address', [address, `0x${address}`], ['0x12', 5]],
  ['bytes32', [ZERO_HASH], [new Uint8Array(31), 5n]],
  ['bytes', [Buffer.from('a'), '0x01'], ['text', new Uint16Array(1)]],
  ['uint256[]', [[], [1n]], [1n, [-1n], [[1n]], Array.from({ length: 1 })]],
])('encodes a valid %s as without checks, and fails for any other', (type, valid, invalid) => {
  for (const value of valid) {
    const { session, unchecked, call } = open(() => value, type)
    expect(session.call(call)).toEqual({ ...unchecked.call(call), type: 'done' })
  }
  for (const value of invalid) {
    expect(open(() => value, type).failure()).toContain(
      `native contract Notes.act returned an invalid ${type} as result 1`,
    )
  }
})

// These texts are in receipts, so they must never change.
it.each<[string, Run[], string?]>([
  [
    'failed with STATE_NOT_BYTE_TEXT',
    [
      (frame) => put(frame, 'a', 5n),
      (frame) => put(frame, 5n, 'a'),
      (frame) => put(frame, 'a', '你好'),
    ],
  ],
  [
    'must return a list of 2 values',
    [() => [true], () => [true, true, true], () => 1n],
    'bool, bool',
  ],
  ['returned a code that is not an integer', [() => ({ code: 'x' })]],
  ['threw a TypeError', [slip, ({ gas }) => gas.add(wrong(5n))]],
  ['returned a promise, but must be synchronous', [async () => {}, async () => refuse('no')]],
  ['refused with a reason that is not a string', [() => refuse(wrong(5))]],
  [
    'charged gas that is not a whole number from 0',
    [-1e6, 0.5, NaN, '5'].map(
      (amount) =>
        ({ gas }) =>
          gas.add(wrong(amount)),
    ),
  ],
  ['announced work that is not a number from 0', [({ noteWork }) => noteWork?.(NaN)]],
  ['called finish, which only the node may call', [({ tables }) => tables.finish(1)]],
  ['rolled back to a savepoint from before its call', [({ tables }) => tables.rollback(0)]],
  [
    'used an address that is not 40 hexadecimal digits',
    [({ emitLog }) => emitLog?.({ ...LOG, address: wrong(0x5100) })],
  ],
  [
    'emitted an invalid log; it needs at most 4 topics of 32 bytes, and bytes as data',
    [{ data: 'a' }, { topics: [5n] }, { topics: [new Uint8Array(20)] }].map(
      (change) =>
        ({ emitLog }) =>
          emitLog?.(wrong({ ...LOG, ...change })),
    ),
  ],
])('names the function that %s', (text, runs, returns?: string) => {
  for (const run of runs)
    expect(open(run, returns).failure()).toBe(`native contract Notes.act ${text}`)
})

it('makes a refusal readable, also with an argument in it', () => {
  expect(open(() => refuse(`余额不足 ¥5 😀 ${utf8ToText('张三')}`)).failure()).toBe(
    '余额不足 ¥5 😀 张三',
  )
})

it('checks the objects of a contract too', () => {
  const box = { ...ABOUT, name: 'Box', unknown: slip, functions: [] }
  const { failure } = open(({ objects }) => objects.add(box, undefined), 'address')
  expect(failure()).toBeUndefined()
  expect(failure(nativeAddress(0x1_0001))).toBe('native contract Box.unknown threw a TypeError')
})

it('throws no mistake of criticalFields or existsIn into the executor', () => {
  const { session, call, failure } = open(() => {}, '', { criticalFields: slip, existsIn: slip })
  expect(session.criticalFields(address, call.input)).toEqual([address])
  expect(session.administers?.(address, call.input, () => false)).toBe(false)
  expect(failure()).toBe('native contract Notes.act threw a TypeError')
})

it('lets a contract change neither its transaction, nor anything after its call', () => {
  const frames: NativeFrame[] = []
  const { tables, call, logs, failure } = open((frame, word) => {
    frames.push(frame)
    put(frame, 'a', 'in time')
    frame.emitLog?.({ ...LOG, data: word })
    word.fill(1)
  })
  expect(failure()).toBeUndefined()
  const root = tables.stateRoot()
  put(frames[0]!, 'a', 'late')
  frames[0]!.emitLog?.(LOG)
  expect([tables.stateRoot(), call.input.at(-1), logs]).toEqual([
    root,
    0,
    [{ ...LOG, data: ZERO_HASH }],
  ])
})

it('makes no receipt of a failing storage, even if the contract catches its error', () => {
  const { failure } = open(({ tables }) => {
    try {
      ownTable(tables, NOTES).select('on a bad disk')
    } catch {
      refuse('not found')
    }
  })
  expect(failure).toThrow(expect.objectContaining({ code: 'STORAGE_READ_FAILED' }))
})

it('ignores a change of an inserted or selected row after the call', () => {
  const rows: Entry[] = []
  const { tables, failure } = open((frame) => {
    const table = ownTable(frame.tables, NOTES)
    const row = newRow(frame.tables, { note: 'first' })
    table.insert('a', row, undefined)
    row.set('note', 'in time')
    rows.push(row, ...table.select('b'))
  })
  ownTable(tables, NOTES).insert('b', newRow(tables, { note: 'earlier' }), undefined)
  expect(failure()).toBeUndefined()
  for (const row of rows) row.set('note', 'late')
  const written = tables.finish(1).writes.filter(({ table }) => table === NOTES.name)
  expect(new Set(written.map((one) => one.rows[0]?.fields.get('note')))).toEqual(
    new Set(['in time', 'earlier']),
  )
})

it('fails a call whose async helper has failed, and warns when one fails later', async () => {
  const helper = async (frame: NativeFrame) => put(frame, 'a', 5)
  expect(open((frame) => void helper(frame)).failure()).toBe(
    'native contract Notes.act failed in an async function, but must be synchronous',
  )
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => warn.mockRestore())
  expect(open(() => void Promise.resolve().then(slip)).failure()).toBeUndefined()
  await expect
    .poll(() => String(warn.mock.calls[0]?.[0]))
    .toContain('Notes.act failed after its call')
})
