import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { groupRegistryOf, readNodeFiles, savePeers, startDevNode, startNode } from '@bcos-ts/node'
import { Client, httpTransport } from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'

const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-start-node-'))
const config = join(parent, 'nodes', '127.0.0.1', 'node0', 'config.ini')

beforeAll(async () => {
  const options = ['-l', '127.0.0.1:1', '-R', '--listen-ip', '127.0.0.1']
  await bcosTs(['build-chain', ...options, '-o', join(parent, 'nodes')])
  // The only peer is the node itself, at a port that this test does not own.
  const problem = savePeers(config, [])
  if (problem !== undefined) throw new Error(problem)
})
afterAll(() => rmSync(parent, { recursive: true }))

it('returns the groups, and the ports that the system has chosen', async () => {
  const node = await startNode(config, { ports: { http: 0, channel: 0, p2p: 0 }, cores: 1 })
  onTestFinished(() => node.stop())
  const { http, channel, p2p } = node.ports
  const client = new Client({ transport: httpTransport({ url: `http://127.0.0.1:${http}` }) })
  expect(await client.node.getGroupList()).toEqual(node.groups().map(({ id }) => id))
  expect(node.groups()).toHaveLength(1)
  expect(Object.values(await client.node.getNodeInfo())).toContain(`127.0.0.1:${p2p}`)
  expect(new Set([http, channel, p2p]).size).toBe(3)
  for (const port of [channel, p2p]) {
    const socket = connect(port, '127.0.0.1')
    await once(socket, 'connect')
    socket.destroy()
  }
})

it.each([0, 1])(
  'refuses a second node on its folder, with %i group threads',
  async (groupThreadsMax) => {
    const options = { ports: { http: 0, channel: 0, p2p: 0 }, cores: 1 }
    const node = await startNode(config, { ...options, groupThreadsMax })
    onTestFinished(() => node.stop())
    await expect(startNode(config, options)).rejects.toMatchObject({
      code: 'STORAGE_OPEN_FAILED',
      message: expect.stringContaining('this process already uses it'),
    })
  },
)

it('gives a group one lane for each planned core', () => {
  const { config: group } = groupRegistryOf(readNodeFiles(config), 5).read(1)
  expect(group.execution.lanes).toBe(5)
})

it.each([{ ports: { http: 70_000 } }, { cores: 0 }])('refuses %j', async (options) => {
  await expect(startNode(config, options)).rejects.toMatchObject({
    code: 'PROTOCOL_INVALID_OPTION',
  })
})

it('gives the accounts of a development chain in the form of answers', async () => {
  const chain = await startDevNode()
  onTestFinished(() => chain.stop())
  expect(chain.accounts[0]?.address0x).toBe('0x8d28a8dd9b362a8866513e7681c6e35d8f144238')
})
