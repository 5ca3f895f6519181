/** What `bcos-ts verify` accepts and refuses, on the blocks of real C++ nodes. */
import { join } from 'node:path'
import { openRecordings, verifyRows } from '@bcos-ts/chain-data/internal'
import { fromHex, toHex } from '@bcos-ts/common'
import { suites } from '@bcos-ts/fixtures/node/cluster'
import { firstBlockRow } from '@bcos-ts/ledger/internal'
import { chainContracts, openChain } from '@bcos-ts/node'
import {
  type Block,
  type BlockSignature,
  decodeBlock,
  SystemTableName as Name,
} from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { expect, it } from 'vitest'

type Change = (rows: readonly RowsOfKey[]) => readonly RowsOfKey[]

const HEIGHT = 6

/** Executes the first blocks of a recording, and returns a function that verifies their changed rows. */
async function recorded(name: string, change = (block: Block): Block => block) {
  const [recording] = openRecordings(join(import.meta.dirname, '../../vectors/recordings', name))
  const { genesis, isGuomi } = recording!
  const suite = suites[isGuomi ? 'guomi' : 'standard']
  const storage = createMemoryStorage()
  await storage.start()
  const { store, executor } = await openChain({
    ...chainContracts(suites),
    genesis,
    suite,
    storage,
  })
  for await (const { number, blockRlp } of recording!.blocks()) {
    if (number > HEIGHT) break
    if (number === 0) continue
    const block = change(decodeBlock(fromHex(blockRlp), suite).block)
    const header = { ...block.header, parentHash: store.headHash() }
    await store.commit(executor.execute({ ...block, header }), block.signatures)
  }
  const rows: RowsOfKey[] = []
  for await (const one of storage.scan()) rows.push(one)
  const header = { height: store.height(), hash: toHex(store.headHash()) }
  return (changeRows: Change = (all) => all) => {
    const read = async function* () {
      yield* changeRows(rows)
    }
    return verifyRows({ genesis, suite, header, rows: read(), reopen: async () => read() })
  }
}

const signedBy = (change: (all: readonly BlockSignature[]) => readonly BlockSignature[]) =>
  recorded('chain4', (block) =>
    block.header.number === 3 ? { ...block, signatures: change(block.signatures) } : block,
  )

const flipped = ({ index, signature }: BlockSignature): BlockSignature => ({
  index,
  signature: signature.with(7, signature[7]! ^ 1),
})

const changed =
  (table: string, field: string, value: string | undefined): Change =>
  (rows) =>
    rows.flatMap((one) => {
      const [row] = one.rows
      if (one.table !== table || row?.blockNumber !== 3) return [one]
      if (value === undefined) return []
      return [{ ...one, rows: [{ ...row, fields: new Map(row.fields).set(field, value) }] }]
    })

it.each(['2.0.0', 'chain4', 'guomi', 'rpbft4'])(
  'accepts %s, in any order and repeated',
  async (name) => {
    const verify = await recorded(name)
    expect(await verify()).toMatchObject({ first: 0, areSignaturesChecked: true })
    await verify((rows) => rows.toReversed())
    await verify((rows) => [...rows, ...rows])
  },
)

it('refuses changed and missing rows of indexes', async () => {
  const verify = await recorded('chain4')
  for (const [table, field, values] of [
    [Name.blockToNonces, 'value', ['\xc0', undefined]],
    [Name.numberToHash, 'value', ['0'.repeat(64), undefined]],
    [Name.txHashToBlock, 'value', ['2', '0', '99', '2.5', 'x', undefined]],
    [Name.txHashToBlock, 'index', ['9999']],
  ] as const) {
    for (const value of values) {
      await expect(verify(changed(table, field, value))).rejects.toThrow(`in table ${table}`)
    }
  }
})

it('needs a quorum of valid signatures, and ignores others', async () => {
  await (
    await signedBy((all) => [flipped(all[0]!), { index: 99, signature: new Uint8Array(3) }, ...all])
  )()
  for (const verify of [
    await signedBy(([a, b, c]) => [a!, b!, flipped(c!)]),
    await signedBy(([a, b]) => [a!, b!, b!]),
    await signedBy(() => []),
  ]) {
    await expect(verify()).rejects.toThrow(/block 3 has valid signatures of [02] of its 4/)
  }
})

it('accepts a chain without signatures that has a transaction twice', async () => {
  let first: Block | undefined
  const verify = await recorded('chain4', (block) => {
    first ??= block
    const { transactions } = first
    const header = { ...block.header, transactionsRoot: first.header.transactionsRoot }
    return { ...block, header, transactions, signatures: [] }
  })
  expect(await verify()).toMatchObject({ areSignaturesChecked: false })
})

it.each([4, HEIGHT + 1])('accepts a node that has the blocks from %i on', async (first) => {
  const verify = await recorded('chain4')
  const isKept = ({ table, rows: [row] }: RowsOfKey) =>
    row!.blockNumber >= first ||
    (table === Name.hashToBlock ? row!.blockNumber === HEIGHT : table !== Name.txHashToBlock)
  const verified = await verify((rows) => [...rows.filter(isKept), firstBlockRow(first, HEIGHT)])
  expect(verified.first).toBe(Math.min(first, HEIGHT))
})
