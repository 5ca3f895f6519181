/** A node warns of an own native contract that keeps state in a table of users. */
import { counter } from '@bcos-ts/fixtures/precompiled/counter'
import { chainContracts, startDevNode } from '@bcos-ts/node'
import {
  abiOf,
  native,
  nativeAddress,
  type NativeContract,
  newRow,
  ownTable,
  putRow,
} from '@bcos-ts/precompiled/internal'
import { Client, Contract, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'

const definitionOf = (name: string) => ({ name, keyField: 'id', valueFields: 'note' })
const notes: NativeContract = {
  name: 'Notes',
  address: 0x5200,
  summary: '',
  memory: 'calldata',
  unknown: 'empty',
  functions: [
    native('own(string table)', {
      run: ({ tables }, name) => void ownTable(tables, definitionOf(name)),
    }),
    native('save(string table)', {
      run: ({ tables }, name) =>
        void putRow(tables.open(name)!, 'a', newRow(tables, { note: 'b' }), undefined),
    }),
    native('peek(string table)', {
      run: ({ tables }, name) => void tables.open(name)?.select('a'),
    }),
  ],
}

it('warns once of each table of users that a contract owns or writes', async () => {
  const warnings: string[] = []
  const onWarning = ({ message }: Error): void => void warnings.push(message)
  process.on('warning', onWarning)
  onTestFinished(() => void process.off('warning', onWarning))
  const node = await startDevNode({ contracts: (all) => chainContracts(all, [notes, counter]) })
  onTestFinished(() => node.stop())
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  const account = generateAccount(await client.suite())
  const at = (one: NativeContract) =>
    new Contract(nativeAddress(one.address), { client, account, abi: abiOf(one) })
  for (const name of ['read', 'written', 'owned'])
    await new Tables(client, account).create(name, 'id', ['note'])
  await at(counter).send('add', 'stock', 1n)
  await at(notes).send('peek', 'u_read')
  await at(notes).send('save', 'u_written')
  for (const table of ['u_owned', 'u_owned', 'private']) await at(notes).send('own', table)
  expect(warnings.filter((text) => text.includes('others can write'))).toEqual([
    expect.stringMatching(/Notes\.save.*u_written.*defineContract/),
    expect.stringMatching(/Notes\.own.*u_owned/),
  ])
})
