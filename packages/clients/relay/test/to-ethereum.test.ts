// @module-tag system
import { concatBytes, systemTimers, type Timers } from '@bcos-ts/common'
import { signerOf } from '@bcos-ts/crypto/internal'
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { recordersToEthereum } from '@bcos-ts/fixtures/relay/ethereum-recorder'
import { startDevNode } from '@bcos-ts/node'
import { Client, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ChainPort } from '../src/chain-port.ts'
import type { ChainToConnect } from '../src/connect.ts'
import { integerBytes } from '../src/encode.ts'
import { EthereumNode } from '../src/ethereum/ethereum-node.ts'
import { EthereumPort, NATIONAL_LIMITS } from '../src/ethereum/ethereum-port.ts'
import { connectToEthereum, explainMessage } from '../src/index.ts'
import { relay } from '../src/relay-round.ts'
import { findRoutes } from '../src/routes.ts'
import { ethereumTransport } from './ethereum-transport.ts'

const signer = signerOf(standardSuite.keyPair(new Uint8Array(32).fill(1)), standardSuite)
const ethereum = async () => ({ name: 'public', signer, transport: await ethereumTransport() })

async function bank(isGuomi = false): Promise<ChainToConnect> {
  const node = await startDevNode({ isGuomi })
  onTestFinished(() => node.stop())
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  return { name: 'bank', client, account: generateAccount(await client.suite()) }
}

it.each(['standard', 'guomi'])(
  'messages of a %s chain arrive on an Ethereum chain, once',
  async (suite) => {
    const [source, target] = await connectToEthereum(
      await bank(suite === 'guomi'),
      await ethereum(),
    )
    const [sender, receiver] = await recordersToEthereum(source, target)
    const explain = async () =>
      (await explainMessage([source], { chain: 'bank', channel: 0, sequence: 2 }, [target])).join(
        ' ',
      )
    await sender.send('send', 3)
    expect(await explain()).toMatch(/2 messages before it/)

    const [here, there] = [new ChainPort(source), new EthereumPort(target)]
    const routes = await findRoutes([here, there])
    expect(routes).toHaveLength(1)
    expect(await relay(routes[0]!)).toEqual({ messages: 3, answers: 0, refusals: [] })
    expect(await explain()).toMatch(/has handled it.*No answer returns/)

    const contents = await here.contents(0, { isAnswers: false, first: 0, count: 3 })
    const again = concatBytes(...contents.flatMap((one) => [integerBytes(one.length, 4), one]))
    expect(await there.run([there.messengerCall('deliver', 0, again)])).toEqual([
      'MESSENGER_NOT_PROVEN',
    ])
    expect(await receiver.call('received')).toEqual([3n])
  },
)

it('a national chain with too many sealers is refused before anything is deployed', async () => {
  const source = await bank(true)
  const header = await source.client.getBlockHeaderByNumber(0)
  const sealerList = Array.from(
    { length: NATIONAL_LIMITS.sealers + 1 },
    () => header.sealerList[0]!,
  )
  vi.spyOn(source.client, 'getBlockHeaderByNumber').mockResolvedValue({ ...header, sealerList })
  await expect(connectToEthereum(source, await ethereum())).rejects.toMatchObject({
    code: 'RELAY_NOT_VERIFIABLE',
  })
  expect(await source.client.getBlockNumber()).toBe(0)
})

it.each([
  ['eth_getTransactionReceipt', { status: '0x0' }, 'RELAY_ETHEREUM_TRANSACTION'],
  ['eth_getTransactionReceipt', null, 'RELAY_ETHEREUM_TRANSACTION'],
  ['eth_gasPrice', 7, 'SDK_INVALID_ANSWER'],
  ['eth_sendRawTransaction', '0x1', 'SDK_INVALID_ANSWER'],
])('a node that answers %s with %j causes %s', async (odd, answer, code) => {
  const transport = {
    request: (method: string) => Promise.resolve(method === odd ? answer : '0x01'),
    close: () => Promise.resolve(),
  }
  const timers: Timers = { ...systemTimers, after: (_, run) => systemTimers.after(0, run) }
  const node = new EthereumNode({ name: 'public', signer, transport }, timers)
  await expect(node.send({ data: new Uint8Array() })).rejects.toMatchObject({ code })
})
