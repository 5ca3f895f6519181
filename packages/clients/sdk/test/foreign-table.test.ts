// @module-tag system
/** The errors that the README names for a write to the table of another account. */
import { startDevNode } from '@bcos-ts/node'
import { expect, it, onTestFinished } from 'vitest'
import { Client, generateAccount, httpTransport, Permission, Tables } from '../src/index.ts'

async function tableOfAnother(hasCppMembers: boolean) {
  const node = await startDevNode({ hasCppMembers, accountCount: 1 })
  const client = new Client({ transport: httpTransport({ url: node.url }), pollMs: 20 })
  onTestFinished(async () => {
    await client.close()
    await node.stop()
  })
  const suite = await client.suite()
  const creator = generateAccount(suite)
  const [own, foreign] = [new Tables(client, creator), new Tables(client, generateAccount(suite))]
  await own.create('t_fruit', 'name', ['price'])
  await own.insert('t_fruit', 'apple', { price: '5' })
  const writes = [
    () => foreign.insert('t_fruit', 'pear', { price: '1' }),
    () => foreign.update('t_fruit', 'apple', { price: '1' }),
    () => foreign.remove('t_fruit', 'apple'),
  ]
  return { client, creator, own, writes }
}

it('fails the transaction on a new chain', async () => {
  const { own, writes } = await tableOfAnother(false)
  for (const write of writes) {
    await expect(write()).rejects.toMatchObject({
      code: 'SDK_TRANSACTION_FAILED',
      details: { status: 21 },
    })
  }
  expect(await own.select('t_fruit', 'apple')).toMatchObject([{ price: '5' }])
})

it('is refused with a code on a chain with C++ nodes, once the table has a grant', async () => {
  const { client, creator, writes } = await tableOfAnother(true)
  await new Permission({ client, account: creator }).grantUserTable('t_fruit', creator.address)
  for (const write of writes) {
    await expect(write()).rejects.toMatchObject({
      code: 'SDK_TABLE_ERROR',
      details: { nativeCode: -50_000 },
    })
  }
})
