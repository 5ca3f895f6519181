// @module-tag long
/** The commands on data, snapshots and listings on each engine with a server, beside a node with LevelDB. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type NodeProcess, parseHostList, until } from '@bcos-ts/chain-builder/internal'
import { databaseOf, groupVotes, readData, withData } from '@bcos-ts/chain-data/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { type AnyServer, startServer, whyNoServer } from '@bcos-ts/fixtures/node/use-database'
import { openNodeFolder, startNode, startQueryServer } from '@bcos-ts/node/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { Client, httpTransport, Tables } from '@bcos-ts/sdk'
import { canonicalRows } from '@bcos-ts/storage-crud/internal/snapshot'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { COMMAND, startTestChain, type TestChain } from '../support/chain-kit.ts'
import { account, allReach } from '../support/load.ts'
import { logOf, setKeys } from '../support/node-files.ts'

const ENGINES = ['mysql', 'postgres', 'mongodb'] as const
type Engine = (typeof ENGINES)[number]

const INTERVAL = 4
const reason = ENGINES.map(whyNoServer).find((one) => one !== undefined)
const note = reason === undefined ? '' : ` (skipped: ${reason})`

const servers = new Map<Engine, AnyServer>()
let chain: TestChain
let fruits = 0

const settingsOf = ({ folder }: NodeProcess): string => join(folder, 'conf', 'group.1.ini')
const beside = ({ folder }: NodeProcess, name: string): string => `${folder}-${name}`
const groupOf = async ({ folder }: NodeProcess) =>
  (await openNodeFolder(join(folder, 'config.ini'))).group(1)

async function run(command: string, node: NodeProcess, ...args: string[]): Promise<string> {
  const outcome = await bcosTs([command, node.folder, ...args])
  expect(outcome, outcome.err).toMatchObject({ exitCode: 0 })
  return outcome.out
}

async function refusal(command: string, node: NodeProcess, ...args: string[]): Promise<string> {
  const before = readFileSync(settingsOf(node), 'utf8')
  const outcome = await bcosTs([command, node.folder, ...args])
  expect(outcome, outcome.out).toMatchObject({ exitCode: 1 })
  expect(readFileSync(settingsOf(node), 'utf8')).toBe(before)
  return outcome.err
}

function toServer(engine: Engine, name: string): string[] {
  const { port, user, password } = servers.get(engine)!
  const file = join(chain.folder, `${engine}.password`)
  writeFileSync(file, password)
  const login = user === '' ? [] : ['--db-username', user, '--db-passwd-file', file]
  return ['--to', engine, '--db-port', String(port), ...login, '--db-name', name]
}

async function start(node: NodeProcess): Promise<void> {
  node.start()
  await until('the node answers', HANG_MS, async () => (await node.height()) !== undefined)
}

/** One block, which all running nodes have afterwards. */
async function addFruit(nodes: readonly NodeProcess[]): Promise<number> {
  const name = ['apple', 'Apple', 'apple ', '苹果'][(fruits += 1) % 4]!
  await new Tables(nodes[0]!.client, account).insert('t_fruit', name, { price: String(fruits) })
  const height = (await nodes[0]!.height())!
  await allReach({ nodes }, height)
  return height
}

async function rowsOf(node: NodeProcess, form = (one: RowsOfKey): RowsOfKey | undefined => one) {
  const { storage, stop } = await readData(await groupOf(node))
  const rows = new Map<string, RowsOfKey | undefined>()
  for await (const one of storage.scan()) rows.set(`${one.table} ${one.key}`, form(one))
  await stop()
  return new Map([...rows].filter(([, one]) => one !== undefined))
}

async function votesOf(node: NodeProcess): Promise<readonly Uint8Array[]> {
  const group = await groupOf(node)
  const self = readFileSync(join(node.folder, 'conf', 'node.nodeid'), 'utf8').trim()
  return withData(group, (storage) => groupVotes({ ...group, self }, storage).restore())
}

async function startChain(size: number): Promise<void> {
  chain = await startTestChain({
    hosts: parseHostList(`127.0.0.1:${size}`),
    prepare: ({ nodes }) => {
      const keys = { 'sync.snapshot_interval': size > 1 ? INTERVAL : 0, 'sync.snapshot_from': 0 }
      for (const node of nodes) setKeys(settingsOf(node), keys)
    },
  })
  await new Tables(chain.nodes[0]!.client, account).create('t_fruit', 'name', ['price'])
  for (let i = 0; i < 5; i++) await addFruit(chain.nodes)
}

describe.skipIf(reason !== undefined)(`engines with a server${note}`, () => {
  beforeAll(async () => {
    for (const engine of ENGINES) servers.set(engine, await startServer(engine))
  })
  afterAll(() => Promise.all(Array.from(servers.values(), (server) => server.dispose())))

  describe('in a group of one node', () => {
    let node: NodeProcess
    beforeAll(async () => {
      await startChain(1)
      node = chain.nodes[0]!
    })
    afterAll(() => chain.dispose())

    describe.each(ENGINES)('%s', (engine) => {
      const backups = () => beside(node, `backups-${engine}`)

      it('gets the rows and the votes by a move, also after a kill', async () => {
        const target = toServer(engine, 'first')
        expect(await refusal('move', node, ...target)).toMatch(/stop the node first/)
        await node.stop()
        const [rows, votes] = [await rowsOf(node), await votesOf(node)]
        setKeys(settingsOf(node), { 'tx_execute.lanes': 2 })
        const killed = spawn(process.execPath, [COMMAND, 'move', node.folder, ...target])
        const ended = once(killed, 'exit')
        const opened = join((await groupOf(node)).dataFolder, 'moving', 'sql.head')
        await until(
          'the target is open',
          HANG_MS,
          () => existsSync(opened) || killed.exitCode !== null,
        )
        killed.kill('SIGKILL')
        await ended
        expect(await run('move', node, ...target)).toMatch(/keys are equal|already in/)
        expect(await rowsOf(node)).toEqual(rows)
        const carried = await votesOf(node)
        expect(carried).toHaveLength(1)
        expect(votes).toContainEqual(carried[0])
        expect(readFileSync(settingsOf(node), 'utf8')).not.toContain(servers.get('mysql')!.password)
        await start(node)
        await addFruit([node])
      })

      it('is backed up, restored into a new database only, and goes on', async () => {
        await run('backup', node, '--to', backups())
        const height = await addFruit([node])
        await node.stop()
        expect(await run('backup', node, '--to', backups())).toContain(`up to block ${height}`)
        expect(readdirSync(backups())).toHaveLength(2)
        // A restore brings archived blocks back.
        const rows = await rowsOf(node, canonicalRows)
        expect(await refusal('restore', node, '--from', backups())).toMatch(/name a new database/)
        await start(node)
        await addFruit([node])
        setKeys(settingsOf(node), { 'storage.db_name': 'restored' })
        expect(await refusal('restore', node, '--from', backups())).toMatch(/stop the node first/)
        await node.stop()
        expect(await run('restore', node, '--from', backups(), '--abandon-later-blocks')).toMatch(
          /are abandoned/,
        )
        expect(await rowsOf(node, canonicalRows)).toEqual(rows)
        // That database has the abandoned block.
        expect(await refusal('move', node, ...toServer(engine, 'first'))).toMatch(
          /already has blocks/,
        )
        await start(node)
        expect(await addFruit([node])).toBe(height + 1)
      })

      it('archives blocks, which the node and a query server still read', async () => {
        const before = (await node.height())!
        const block = await node.client.getFullBlock(before - 1)
        await node.stop()
        await run('archive', node, '--before', String(before), '--to', beside(node, 'archive'))
        const stored = (await rowsOf(node)).get(
          `_sys_hash_2_block_ ${block.hash.replace('0x', '')}`,
        )
        expect(stored?.rows[0]?.fields.get('value')).toBe('')
        await start(node)
        const configFile = join(node.folder, 'config.ini')
        const server = await startQueryServer({ configFile, host: '127.0.0.1', port: 0 })
        const transport = httpTransport({ url: `http://127.0.0.1:${server.port}` })
        try {
          for (const client of [node.client, new Client({ transport })]) {
            expect(await client.getFullBlock(before - 1)).toEqual(block)
          }
        } finally {
          await server.stop()
        }
        expect(await run('verify', node)).toContain(`blocks 0 to ${before} `)
        await addFruit([node])
      })
    })

    it('moves back, past the old embedded database, and never starts on a former one', async () => {
      await node.stop()
      const rows = await rowsOf(node)
      expect(await run('move', node, '--to', 'embedded')).toMatch(/older embedded database is now/)
      expect(existsSync(`${databaseOf((await groupOf(node)).dataFolder)}.former`)).toBe(true)
      expect(await rowsOf(node)).toEqual(rows)
      await start(node)
      await addFruit([node])
      await node.stop()
      writeFileSync(settingsOf(node), readFileSync(`${settingsOf(node)}.former`))
      node.start()
      await until('the node ends', HANG_MS, () => !node.isRunning)
      expect(readFileSync(join(node.folder, 'nohup.out'), 'utf8')).toContain('NODE_DATA_MOVED')
      const standby = `${node.folder}-standby`
      for (const name of ['conf', 'config.ini']) {
        cpSync(join(node.folder, name), join(standby, name), { recursive: true })
      }
      await expect(startNode(join(standby, 'config.ini'))).rejects.toMatchObject({
        code: 'NODE_DATA_MOVED',
      })
    })
  })

  describe('beside LevelDB', { tags: 'platform' }, () => {
    const nodeOf = (engine: Engine): NodeProcess => chain.nodes[1 + ENGINES.indexOf(engine)]!
    const digestOf = (node: NodeProcess, height: number): string | undefined =>
      new RegExp(`Snapshot for new members complete.*number=${height}\\b.*digest=(\\w+)`).exec(
        logOf(node),
      )?.[1]

    beforeAll(async () => {
      await startChain(4)
      for (const engine of ENGINES) {
        await nodeOf(engine).stop()
        await run('move', nodeOf(engine), ...toServer(engine, 'member'))
        await start(nodeOf(engine))
      }
    })
    afterAll(() => chain.dispose())

    it('offer snapshots with the same digest', async () => {
      for (;;) {
        const height = await addFruit(chain.nodes)
        if (height % INTERVAL !== 0) continue
        const said = new RegExp(`(?:members complete|No snapshot).*number=${height}\\b`)
        await until('all have tried', HANG_MS, () =>
          chain.nodes.every((one) => said.test(logOf(one))),
        )
        const digests = chain.nodes.map((one) => digestOf(one, height))
        if (digests.includes(undefined) && height < 10 * INTERVAL) continue
        expect(digests).toEqual(digests.map(() => digests[0] ?? 'a digest'))
        return
      }
    })

    it('list, export and serve the same rows', async () => {
      const shownBy = async (node: NodeProcess) => {
        const folder = beside(node, 'tables')
        await run('export', node, '--to', folder, '--format', 'jsonl')
        const token = readFileSync(join(node.folder, 'management.token'), 'utf8').trim()
        const { rpc } = chain.endpoints[chain.nodes.indexOf(node)]!
        const headers = { authorization: `Bearer ${token}` }
        const backup = await fetch(`http://127.0.0.1:${rpc}/backup?group=1`, { headers })
        return {
          tables: await node.client.request('getTables', '', 10),
          first: await node.client.request('getTableRows', 't_fruit', '', 3),
          rest: await node.client.request('getTableRows', 't_fruit', '1:apple', 100),
          lines: readFileSync(join(folder, 't_fruit.jsonl'), 'utf8').split('\n').toSorted(),
          header: (await backup.text()).split('\n', 2),
        }
      }
      const expected = await shownBy(chain.nodes[0]!)
      expect(expected.tables).toMatchObject({ tables: [{ name: 't_fruit' }] })
      for (const engine of ENGINES) expect(await shownBy(nodeOf(engine)), engine).toEqual(expected)
    })

    it.each(ENGINES)('%s joins from a snapshot, and gets the older blocks', async (engine) => {
      const node = nodeOf(engine)
      await node.stop()
      setKeys(settingsOf(node), { 'storage.db_name': 'joined', 'sync.snapshot_from': INTERVAL })
      node.start()
      await until('the older blocks', 120_000, () => logOf(node).includes('Older blocks complete'))
      await addFruit(chain.nodes)
      expect(await run('verify', node)).toMatch(/blocks 0 to/)
    })

    it('do not vote after a restore until the next block', async () => {
      const node = nodeOf(ENGINES.at(-1)!)
      const height = await addFruit(chain.nodes)
      const from = beside(node, 'backups')
      await node.stop()
      await run('backup', node, '--to', from)
      setKeys(settingsOf(node), { 'storage.db_name': 'restored_member' })
      // The second call finds what a call leaves that is killed at its end.
      for (let i = 0; i < 2; i++)
        expect(await run('restore', node, '--from', from)).toMatch(/peers/)
      await start(node)
      const waits = new RegExp(`does not vote yet.*votesAfterBlock=${height + 1}\\b`)
      await until('it waits', HANG_MS, () => waits.test(logOf(node)))
      await addFruit(chain.nodes)
      const resumes = new RegExp(`resumes voting.*height=${height + 1}\\b`)
      await until('it votes', HANG_MS, () => resumes.test(logOf(node)))
    })

    it('have the rows of LevelDB in the end', async () => {
      await Promise.all(chain.nodes.map((node) => node.stop()))
      const expected = await rowsOf(chain.nodes[0]!, canonicalRows)
      for (const engine of ENGINES) {
        expect(await rowsOf(nodeOf(engine), canonicalRows)).toEqual(expected)
      }
    })
  })
})
