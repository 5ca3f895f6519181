import { memoryChain, suite, suites } from '@bcos-ts/fixtures/node/memory-chain'
import { chainContracts } from '@bcos-ts/node'
import {
  native,
  nativeAddress,
  type NativeContract,
  type NativeFrame,
  newRow,
  ownTable,
  refuse,
} from '@bcos-ts/precompiled/internal'
import { decodeErrorText, selectorOf } from '@bcos-ts/protocol/internal/abi'
import { expect, it } from 'vitest'

const NOTES = nativeAddress(0x5100)
const TABLE = { name: 'u_notes', keyField: 'id', valueFields: 'note' }
const write = ({ tables }: NativeFrame, note: string): number =>
  ownTable(tables, TABLE).insert('all', newRow(tables, { note }), undefined)

const notes: NativeContract = {
  name: 'Notes',
  address: 0x5100,
  summary: 'Keeps notes, with some mistakes.',
  memory: 'calldata',
  unknown: 'empty',
  functions: [
    native('save() returns (uint256)', { run: (frame) => write(frame, 'saved') }),
    native('count() returns (uint256)', {
      run: (frame) => write(frame, 'a') + write(frame, 5n as never),
    }),
    native('rest() returns (uint256)', { run: (frame) => write(frame, 'b') - 3 }),
    native('slip() returns (uint256)', {
      run: (frame) => write(frame, 'c') + Object().missing.member,
    }),
    native('clear() returns (uint256)', {
      run: ({ tables }) => {
        const condition = tables.newCondition()
        condition.eq('note', '无')
        return ownTable(tables, TABLE).remove('all', condition as never)
      },
    }),
    native('deny()', { run: () => refuse('余额不足') }),
  ],
}
const contracts = chainContracts(suites, [notes])
const call = (name: string): Uint8Array => selectorOf(`${name}()`, suite)

it.each([
  ['2.x', undefined],
  ['Ethereum', { chainId: 20_200, balances: [] }],
])('rolls a mistake back and continues, by the rules of %s', async (_, ethereum) => {
  const chain = await memoryChain({ contracts, ethereum })
  const names = ['save', 'count', 'rest', 'slip', 'deny', 'save']
  const { block } = await chain.mine(...names.map((name) => chain.transaction(NOTES, call(name))))
  expect(block.receipts.map(({ status }) => status)).toEqual([0, 21, 21, 21, 21, 0])
  expect(block.receipts.slice(1, -1).map(({ output }) => decodeErrorText(output, suite))).toEqual([
    'native contract Notes.count failed with STATE_NOT_BYTE_TEXT',
    'native contract Notes.rest returned an invalid uint256 as result 1',
    'native contract Notes.slip threw a TypeError',
    '余额不足',
  ])
  expect(chain.storage.select('u_notes', 'all').map(({ fields }) => fields.get('note'))).toEqual([
    'saved',
    'saved',
  ])
})

it('follows blocks that were committed without the checks, and checks the next one', async () => {
  const older = await memoryChain({
    contracts: {
      ...contracts,
      native: {
        open: (context) => {
          context.tables.skipArgumentChecks()
          return contracts.native.unchecked!.open(context)
        },
      },
    },
  })
  const chain = await memoryChain({ contracts })
  for (const name of ['rest', 'slip', 'deny', 'deny', 'save', 'clear']) {
    const { block, hash } = await older.mine(older.transaction(NOTES, call(name)))
    const executed = chain.executor.execute(block)
    expect(executed.hash).toEqual(hash)
    await chain.store.commit(executed, [])
  }
  expect(chain.storage.select('u_notes', 'all').filter((row) => !row.isRemoved)).toEqual([])
  for (const name of ['rest', 'clear'])
    expect(await chain.send(NOTES, call(name))).toMatchObject({ status: 21 })
})

it('reads an address of a call in any spelling, and refuses other text', async () => {
  const { executor } = await memoryChain({ contracts })
  const request = { from: NOTES, to: `0x${NOTES}`, value: 0n, data: call('save') }
  expect(executor.call(request).output.at(-1)).toBe(1)
  expect(() => executor.call({ ...request, to: '0x5100' })).toThrow(
    'to must be 40 hexadecimal digits',
  )
})
