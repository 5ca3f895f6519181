// @module-tag long
/** The index of real nodes: crashes, rebuilding, a follower, and the tables in database servers. */
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type NodeProcess, parseHostList, startNodes } from '@bcos-ts/chain-builder/internal'
import { textToUtf8 } from '@bcos-ts/common'
import { eventually } from '@bcos-ts/common/internal/testing'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { withAllPages } from '@bcos-ts/fixtures/indexer/all-pages'
import { startServer, useDatabase, whyNoServer } from '@bcos-ts/fixtures/node/use-database'
import { runSql } from '@bcos-ts/fixtures/storage-sql/databases'
import { logIn, send } from '@bcos-ts/fixtures/web/console'
import { FollowedNode, serveIndex } from '@bcos-ts/indexer/server'
import type { ChainIndex } from '@bcos-ts/protocol/ports'
import {
  addressOf,
  Client,
  Contract,
  everyItem,
  generateAccount,
  httpTransport,
  registerContract,
  Tables,
} from '@bcos-ts/sdk'
import { compileText } from '@bcos-ts/solidity'
import { createConnection } from '@bcos-ts/storage-mongodb/internal'
import { startDatabaseServer } from '@bcos-ts/testing/servers'
import { startWebConsole } from '@bcos-ts/web'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startTestChain } from '../support/chain-kit.ts'
import { setKeys } from '../support/node-files.ts'

const SOURCE = `pragma solidity ^0.8.0;
contract Coin {
    event Transfer(address indexed from, address indexed to, uint256 value);
    event Noted(string note);
    function pay(address to, uint256 value, string calldata note) external {
        emit Transfer(msg.sender, to, value);
        emit Noted(note);
    }
}`
const HOSTILE = "'); DROP TABLE index_events; -- \\ \0 贷款 😀"
const STORED = HOSTILE.replace('\0', '\uFFFD')

const { abi, code } = compileText(SOURCE, 'Coin')
const account = generateAccount(standardSuite)
const payee = addressOf(generateAccount(standardSuite))

async function startOne(prepare: (folder: string) => void = () => {}): Promise<NodeProcess> {
  const chain = await startTestChain({
    hosts: parseHostList('127.0.0.1:1'),
    prepare: ({ nodes }) => prepare(nodes[0]!.folder),
  })
  onTestFinished(() => chain.dispose())
  return chain.nodes[0]!
}

async function contentOf(index: ChainIndex) {
  const queries = [
    index.transactions,
    index.events,
    index.transfers,
    index.balances,
    index.contracts,
    index.rowChanges,
  ]
  const lists = []
  for (const query of queries) {
    const items: unknown[] = []
    for await (const item of everyItem<object, unknown>(query, {})) items.push(item)
    lists.push(items)
  }
  return lists
}

const caughtUp = (client: Client, index = client.index) =>
  eventually(async () => {
    const height = await client.getBlockNumber()
    expect(await index.status()).toMatchObject({ indexedBlock: height, problem: null })
  })

it('survives the end of its process, and equals a rebuilt index and that of a follower', async () => {
  const node = await startOne()
  const { client, folder } = node
  const coin = await Contract.deploy({ client, account, abi }, code, [], {
    publish: { name: 'Coin' },
  })
  const tables = new Tables(client, account)
  await tables.create('t_loans', 'name', ['amount'])
  for (const round of [1, 2]) {
    let [paid, isRunning] = [0, true]
    const pay = async (): Promise<void> => {
      // oxlint-disable-next-line no-unmodified-loop-condition -- the test ends it
      while (isRunning) await coin.send('pay', payee, BigInt((paid += 1)), 'rent').catch(() => {})
    }
    const load = Array.from({ length: 20 }, pay)
    await tables.insert('t_loans', 'bank', { amount: String(round) })
    await tables.update('t_loans', 'bank', { amount: `${round}0` })
    await eventually(() => expect(paid).toBeGreaterThan(round * 600))
    await node.kill()
    isRunning = false
    await startNodes([node])
    await Promise.all(load)
  }
  await tables.remove('t_loans', 'bank')
  await caughtUp(client)
  const content = await contentOf(client.index)
  expect(content[0]).toHaveLength((await client.getTotalTransactionCount()).txSum)
  const { items } = await withAllPages(client.index).rowChanges({
    table: 't_loans',
    key: 'bank',
    order: 'oldest',
  })
  expect(
    items.map(({ row, before, after }) => `${row}: ${before?.['amount']} ${after?.['amount']}`),
  ).toEqual([
    '0: undefined 1',
    '0: 1 10',
    '1: undefined 2',
    '0: 10 20',
    '1: 2 20',
    '0: 20 undefined',
    '1: 20 undefined',
  ])

  const restart = async (...removed: readonly string[]): Promise<void> => {
    await node.stop()
    for (const name of removed) rmSync(join(folder, 'data', 'group1', name), { recursive: true })
    await startNodes([node])
    await caughtUp(client)
  }
  await restart('index')
  expect(await contentOf(client.index)).toEqual(content)
  await restart('index', 'history')
  expect(await bcosTs(['index', 'rows', folder])).toMatchObject({
    out: 'Nothing was found.\n',
    err: expect.stringContaining('rows'),
  })
  expect(await bcosTs(['index', 'rebuild', folder])).toMatchObject({
    exitCode: 1,
    err: expect.stringContaining('stop the node'),
  })
  await node.stop()
  expect(await bcosTs(['index', 'rebuild', folder])).toMatchObject({ exitCode: 0 })
  await restart()
  expect(await contentOf(client.index)).toEqual(content)

  await node.stop()
  setKeys(join(folder, 'conf', 'group.1.ini'), { 'index.enable': 'false' })
  await startNodes([node])
  await expect(client.index.status()).rejects.toThrow('index.enable')
  const followed = new FollowedNode({
    client: new Client({ transport: httpTransport({ url: node.url }) }),
    folder: join(folder, 'followed'),
  })
  await followed.start()
  const server = await serveIndex(followed, { host: '127.0.0.1', port: 0 })
  const other = new Client({ transport: httpTransport({ url: `http://127.0.0.1:${server.port}` }) })
  await caughtUp(other)
  expect(await contentOf(other.index)).toEqual([...content.slice(0, -1), []])
  await expect(other.request('stopGroup')).rejects.toThrow('only reads')
  await server.stop()
  await followed.stop()

  const web = await startWebConsole({ nodeUrl: node.url, indexFolder: join(folder, 'followed') })
  onTestFinished(() => web.stop())
  const body = JSON.stringify([{ id: 1, method: 'findContracts', params: [1, {}] }])
  const answer = await send(web.port, '/api/rpc', { body, headers: { cookie: await logIn(web) } })
  expect(JSON.parse(answer.body)).toMatchObject([{ result: { items: [{ name: 'Coin' }] } }])
  expect(readdirSync(join(folder, 'followed'))).toEqual(['group1'])
})

/** Returns the time in UTC with which the tables must show the payment. */
async function payAndRegister(
  { client }: NodeProcess,
  whenWritten: () => Promise<void>,
): Promise<string> {
  const coin = await Contract.deploy({ client, account, abi }, code, [])
  const { receipt } = await coin.send('pay', payee, 10n ** 30n, HOSTILE)
  await coin.send('pay', payee, 2n ** 256n - 1n, '')
  await whenWritten()
  await registerContract(
    { client, account },
    { address: coin.address, name: HOSTILE.replace('\0', ''), abi },
  )
  return new Date(
    Number((await client.getBlockHeaderByNumber(receipt.blockNumber)).timestamp),
  ).toISOString()
}

describe('a node with a database server writes plain tables', () => {
  for (const system of ['mysql', 'postgres'] as const) {
    it.skipIf(whyNoServer(system) !== undefined)(`in ${system}, also after an outage`, async () => {
      const server = await startDatabaseServer(system)
      onTestFinished(() => server.dispose())
      const node = await startOne((folder) => useDatabase(folder, system, server))
      const select = (text: string) => runSql({ system, server }, 'node_group1', text)
      const reached = (block: number) =>
        eventually(async () =>
          expect(await select('SELECT block_number FROM index_state')).toEqual([[String(block)]]),
        )
      const time = await payAndRegister(node, async () => {
        await reached(3)
        await server.kill()
        await server.start()
      })
      await reached(4)
      const moment = system === 'mysql' ? time.slice(0, -1) : time
      expect(
        await select(
          `SELECT payee, amount FROM index_transfers WHERE time = '${moment}' AND amount > 1000`,
        ),
      ).toEqual([[payee, String(10n ** 30n)]])
      expect(
        await select('SELECT amount_text FROM index_transfers WHERE block_number = 3'),
      ).toEqual([[String(2n ** 256n - 1n)]])
      const [[noted] = []] = await select(
        "SELECT arguments FROM index_events WHERE event = 'Noted' AND block_number = 2",
      )
      expect(JSON.parse(textToUtf8(noted ?? ''))).toEqual({ note: STORED })
      expect(await select("SELECT COUNT(*) FROM index_transactions WHERE method = 'pay'")).toEqual([
        ['2'],
      ])
      // The guide's query.
      const guide = readFileSync(
        new URL('../../../../docs/operating/index.md', import.meta.url),
        'utf8',
      )
      expect(await select(/```sql\n([^`]*);\n```/.exec(guide)?.[1] ?? '')).toHaveLength(2)
    })
  }

  it.skipIf(whyNoServer('mysql') !== undefined)(
    'on a machine without its folder, finds the rows again, or names their blocks until it can',
    async () => {
      const server = await startDatabaseServer('mysql')
      onTestFinished(() => server.dispose())
      const node = await startOne((folder) => useDatabase(folder, 'mysql', server))
      const { client, folder } = node
      const select = (text: string) => runSql({ system: 'mysql', server }, 'node_group1', text)
      const holds = (text: string, rows: readonly (readonly string[])[]) =>
        eventually(async () => expect(await select(text)).toEqual(rows))
      const moveWith = async (replayLimit: string, ...statements: readonly string[]) => {
        await node.stop()
        for (const statement of statements) await select(statement)
        for (const name of ['index', 'history'])
          rmSync(join(folder, 'data', 'group1', name), { recursive: true, force: true })
        setKeys(join(folder, 'conf', 'group.1.ini'), { 'index.replay_limit': replayLimit })
        await startNodes([node])
        await caughtUp(client)
      }
      const tables = new Tables(client, account)
      await tables.create('t_loans', 'name', ['amount'])
      for (const key of ['early', 'last']) await tables.insert('t_loans', key, { amount: '1' })
      await holds('SELECT block_number FROM index_state', [['3']])

      // As if the process had ended before it wrote block 3 into the tables.
      await moveWith(
        '0',
        'DELETE FROM index_rows WHERE block_number = 3',
        'UPDATE index_state SET block_number = 2',
      )
      await holds('SELECT kind, from_block, to_block FROM index_gaps', [['rows', '3', '3']])
      expect(await withAllPages(client.index).rowChanges()).toMatchObject({
        items: [],
        gaps: [{ kind: 'rows', fromBlock: 1, toBlock: 3 }],
      })

      const keys = 'SELECT row_key FROM index_rows ORDER BY block_number'
      await moveWith('100')
      await holds(keys, [['early'], ['last']])
      expect(await select('SELECT kind FROM index_gaps')).toEqual([])
      const page = await withAllPages(client.index).rowChanges()
      expect([page.items.length, page.gaps]).toEqual([2, undefined])

      // Tables of an earlier release are written again.
      await moveWith(
        '100',
        'DROP TABLE index_coverage, index_gaps, index_values, index_hidden_payments',
        'DELETE FROM index_rows',
      )
      await holds(keys, [['early'], ['last']])
    },
  )

  it.skipIf(whyNoServer('mongodb') !== undefined)('in MongoDB', async () => {
    const server = await startServer('mongodb')
    onTestFinished(() => server.dispose())
    const node = await startOne((folder) => useDatabase(folder, 'mongodb', server))
    const { client, db } = await createConnection({
      ...server,
      host: '127.0.0.1',
      database: 'node_group1',
    })
    onTestFinished(() => client.close())
    const reached = (block: number) =>
      eventually(async () =>
        expect(await db.collection('index_state').findOne()).toMatchObject({
          block_number: block,
        }),
      )
    const time = new Date(await payAndRegister(node, () => reached(3)))
    await reached(4)
    expect(
      await db
        .collection('index_transfers')
        .find({ time, amount: { $gt: 1000 } })
        .toArray(),
    ).toMatchObject([{ payee }])
    expect(
      await db.collection('index_events').findOne({ event: 'Noted', block_number: 2 }),
    ).toMatchObject({ arguments: JSON.stringify({ note: STORED }) })
  })
})
