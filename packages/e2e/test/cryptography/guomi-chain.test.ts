// @module-tag system
import { join } from 'node:path'
import { until } from '@bcos-ts/chain-builder/internal'
import { COUNTER_SOURCE } from '@bcos-ts/cli/internal'
import { systemRandom } from '@bcos-ts/common'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { guomiSuite } from '@bcos-ts/crypto'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { accountOf, Client, Contract } from '@bcos-ts/sdk'
import { channelTransport } from '@bcos-ts/sdk/channel'
import { readSdkFiles } from '@bcos-ts/shell/internal'
import { compileText } from '@bcos-ts/solidity'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'

let chain: TestChain

beforeAll(async () => {
  chain = await startTestChain({ isGuomi: true, isGuomiChannel: true })
})

afterAll(() => chain.dispose())

describe('a chain with national cryptography between its processes', () => {
  it('serves an application over national TLS, and brings a node that was killed up to date', async () => {
    const { channel: port } = chain.endpoints[0]!
    const host = '127.0.0.1'
    // The folder has a set for each kind of TLS: the node decides.
    const credentials = await readSdkFiles(chain.sdkFolder, { host, port })
    expect(credentials).toEqual(await readSdkFiles(join(chain.sdkFolder, 'gm'), { host, port }))
    const client = new Client({ transport: channelTransport({ host, port, ...credentials }) })
    const account = accountOf(systemRandom.bytes(32), guomiSuite)
    const { abi, code } = compileText(COUNTER_SOURCE, 'Counter', 'guomi')
    const counter = await Contract.deploy({ client, account, abi }, code, ['national'])

    const victim = chain.nodes[3]!
    await victim.kill()
    const { receipt } = await counter.send('add', 5n)
    expect(await counter.call('count')).toEqual([5n])
    victim.start()
    await until('it catches up', HANG_MS, async () => {
      return ((await victim.height()) ?? -1) >= receipt.blockNumber
    })
    await client.close()
  })

  it('is in order in the eyes of the doctor', async () => {
    const node = await bcosTs(['doctor', chain.nodes[0]!.folder])
    expect(node.out).toMatch(/^Nothing is wrong\.[^]*national TLS/)
    const connect = `127.0.0.1:${chain.endpoints[1]!.channel}`
    const sdk = await bcosTs(['doctor', '--sdk', chain.sdkFolder, '--connect', connect])
    expect(sdk.out).toMatch(/^Nothing is wrong\.[^]*ECDHE-SM4-SM3/)
  })
})
