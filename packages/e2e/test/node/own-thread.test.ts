// @module-tag long
/** Four node processes, of which two run their group on its own thread. */
import { join } from 'node:path'
import { fromHex, systemRandom } from '@bcos-ts/common'
import { eventually, until } from '@bcos-ts/common/internal/testing'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { generateAccount } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { over, questionsFor } from '../consensus/scenario/clients.ts'
import {
  evenHeight,
  type Member,
  mine,
  type Network,
  startNetwork,
} from '../consensus/scenario/network.ts'

/** Creates a contract that emits a log with topic 1. */
const EMITTER = fromHex('67600160006000a10060005260086018f3')
/** Answers that differ from node to node. */
const OF_ONE_NODE: ReadonlySet<string> = new Set(['getNodeIDList', 'getSyncStatus'])

/** Each node keeps the signatures of a quorum, which arrived first. */
function withoutSignatures(answer: unknown): unknown {
  return JSON.parse(JSON.stringify(answer), (key, value: unknown) =>
    key === 'signatureList' ? undefined : value,
  )
}

let network: Network

beforeAll(async () => {
  network = await startNetwork(['node0', 'node2'])
})

afterAll(() => network.chain.dispose())

function member(name: string): Member {
  const found = network.members.find(({ process }) => process.name === name)
  if (found === undefined) throw new Error(`${name} is not in the network`)
  return found
}

describe('a group with its own thread', () => {
  it('answers like one on the thread of its node', async () => {
    const [apart, usual] = [member('node0'), member('node1')]
    const questions = (await questionsFor(usual)).filter(
      ([method, [group]]) => group === 1 && !OF_ONE_NODE.has(method),
    )
    await evenHeight(1, network.members)
    const expectSame = (request: Parameters<Member['post']>[0], name: string): Promise<void> =>
      // The leader of an idle group changes, and the nodes notice it one after the other.
      eventually(async () => {
        const answers = await Promise.all([apart, usual].map((one) => one.post(request)))
        const [first, second] = answers.map(withoutSignatures)
        expect(first, name).toEqual(second)
      })
    for (const [method, params] of questions) {
      await expectSame({ jsonrpc: '2.0', method, params, id: 1 }, method)
    }
    const batch = questions.map(([method, params], id) => ({ jsonrpc: '2.0', method, params, id }))
    await expectSame(batch, 'batch')
  })

  it('sends receipts, blocks and events over the Channel protocol', async () => {
    const apart = member('node0')
    const client = over(network, apart)
    const account = generateAccount(standardSuite, systemRandom)
    const { contractAddress: to } = await client.send(account, { data: EMITTER })
    const events: number[] = []
    const blocks: number[] = []
    client.watchEvents({ from: 1, addresses: [to] }, (logs) => {
      events.push(...logs.map(({ blockNumber }) => blockNumber))
    })
    client.watchBlocks((number) => void blocks.push(number))
    const sent: number[] = []
    for (let i = 0; i < 3; i++) {
      const { blockNumber } = await client.send(account, { to, data: new Uint8Array(0) })
      sent.push(blockNumber)
    }
    await until('all events', async () => events.length >= sent.length)
    expect(events).toEqual(sent)
    await until('the last block', async () => blocks.at(-1) === sent.at(-1))
    await client.close()
    const metrics = await (await fetch(`http://127.0.0.1:${apart.ports.rpc}/metrics`)).text()
    expect(metrics).toMatch(
      /bcos_sdk_bytes_total\{direction="out",group="1",kind="receipt"\} [1-9]/,
    )
    expect(metrics).toMatch(/bcos_block_execution_seconds_count\{group="1"\} [1-9]/)
    expect(metrics).toMatch(/bcos_sync_bytes_total\{direction="in",group="1"\} [1-9]/)
    expect(metrics).toContain(`bcos_block_number{group="1"} ${sent.at(-1)}`)
  })

  it('is read for a backup while it runs', async () => {
    const { folder } = member('node2').process
    const to = join(network.chain.folder, '..', 'backups')
    expect(await bcosTs(['backup', folder, '--to', to])).toMatchObject({ exitCode: 0 })
    expect(await bcosTs(['verify', folder, '--backups', to])).toMatchObject({ exitCode: 0 })
  })

  it('continues after its node was killed, and after it was stopped', async () => {
    const apart = member('node2')
    await apart.killAndRestart()
    await mine(apart, 1)
    await apart.ask('stopGroup', 1)
    expect(
      await apart.post({ jsonrpc: '2.0', method: 'getBlockNumber', params: [1], id: 1 }),
    ).toMatchObject({
      error: { code: -40_001 },
    })
    expect(await apart.ask('startGroup', 1)).toMatchObject({ code: '0x0' })
    await mine(apart, 1)
  })
})
