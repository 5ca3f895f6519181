// @module-tag long
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { allConnected, until } from '@bcos-ts/chain-builder/internal'
import { bytesToBigInt, fromHex } from '@bcos-ts/common'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { Client, Tables } from '@bcos-ts/sdk'
import { channelTransport } from '@bcos-ts/sdk/channel'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'
import {
  account,
  allReach,
  DAG_TRANSFER,
  expectEqualBlocks,
  heightOf,
  Load,
} from '../support/load.ts'

/** Writes 7 into slot 0, and answers that slot when it is called. */
const STORING = fromHex('6007600055600b6011600039600b6000f360005460005260206000f3')

function sdkOf({ sdkFolder, endpoints }: TestChain): Client {
  const file = (name: string): string => readFileSync(join(sdkFolder, name), 'utf8')
  const transport = channelTransport({
    endpoints: endpoints.map(({ channel }) => `127.0.0.1:${channel}`),
    ca: file('ca.crt'),
    certificate: file('sdk.crt'),
    key: file('sdk.key'),
  })
  return new Client({ transport })
}

describe.each(['2.4.0', '2.0.0'])('four processes of a chain of %s', (supportedVersion) => {
  let chain: TestChain
  beforeAll(async () => {
    chain = await startTestChain({ supportedVersion })
  })
  afterAll(() => chain.dispose())

  it('execute contracts and tables for an SDK on the channel', async () => {
    const client = sdkOf(chain)
    try {
      expect(await client.node.getClientVersion()).toMatchObject({ supportedVersion })
      const { contractAddress: to } = await client.send(account, { data: STORING })
      const stored = await client.read(account.address, to, new Uint8Array(4))
      expect(bytesToBigInt(stored)).toBe(7n)
      const tables = new Tables(client, account)
      await tables.create('t_fruit', 'name', ['price'])
      expect(await tables.insert('t_fruit', 'apple', { price: '5' })).toMatchObject({ code: 1 })
      expect(await tables.select('t_fruit', 'apple')).toEqual([{ name: 'apple', price: '5' }])
    } finally {
      await client.close()
    }
  })

  it('go on without one of them, which catches up', async () => {
    const load = new Load(chain)
    await chain.nodes[3]!.kill()
    const before = await heightOf(chain, 0)
    await until('blocks go on', HANG_MS, async () => (await heightOf(chain, 0)) >= before + 3)
    chain.nodes[3]!.start()
    await allConnected(chain.nodes)
    await load.stop()
    const last = Math.max(await heightOf(chain, 0), ...load.delivered.values())
    await allReach(chain, last)
    await expectEqualBlocks(chain, last)
    expect(load.delivered.size).toBeGreaterThan(0)
  })
})

describe('four processes of an rPBFT chain of 2.5.0', () => {
  let chain: TestChain
  beforeAll(async () => {
    chain = await startTestChain({
      supportedVersion: '2.5.0',
      consensus: 'rpbft',
      prepare({ nodes }) {
        for (const { folder } of nodes) {
          const file = join(folder, 'conf', 'group.1.genesis')
          const text = readFileSync(file, 'utf8')
            .replace('epoch_sealer_num=4', 'epoch_sealer_num=3')
            .replace('epoch_block_num=1000', 'epoch_block_num=2')
          writeFileSync(file, text)
        }
      },
    })
  })
  afterAll(() => chain.dispose())

  it('work in turn, three at a time, each for six blocks', async () => {
    const { client } = chain.nodes[0]!
    while ((await heightOf(chain, 0)) < 9) {
      await client.send(account, { to: DAG_TRANSFER, data: new Uint8Array(4) })
    }
    const all = await client.getSealerList()
    const absent: number[] = []
    for (let number = 1; number <= 9; number++) {
      const { sealerList } = await client.getBlockHeaderByNumber(number, true)
      expect(sealerList).toHaveLength(3)
      absent.push(all.toSorted().findIndex((id) => !sealerList.includes(id)))
    }
    // Block 1 and 2 are those of height 0 and 1, and so on.
    expect(absent).toEqual([3, 3, 0, 0, 1, 1, 2, 2, 3])
    await allReach(chain, 9)
    await expectEqualBlocks(chain, 9)
  })
})
