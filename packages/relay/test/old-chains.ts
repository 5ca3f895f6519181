import { startDevNode } from '@bcos-ts/node'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import { Client, Contract } from '@bcos-ts/sdk'
import { onTestFinished } from 'vitest'
import { plainHttp } from '../../sdk/test/plain-http.ts'
import type { RelayChain } from '../src/chain-port.ts'
import { type ChainToConnect, type ConnectedChain, messengerOf } from '../src/connect.ts'
import { trustIn } from '../src/end-steps.ts'
import code from '../vectors/version-1.json' with { type: 'json' }
import { operator } from './restricted-chains.ts'

const CONSTRUCTOR: AbiItem = {
  type: 'constructor',
  inputs: ['uint256', 'bytes32', 'bytes', 'bool'].map((type) => ({ name: '', type })),
}

/** A chain for one test. */
export async function startChain(name: string): Promise<ChainToConnect & { readonly url: string }> {
  const node = await startDevNode({ refusesUndoneWrites: false })
  onTestFinished(() => node.stop())
  const { url } = node
  return { name, url, client: new Client({ transport: plainHttp(url) }), account: operator }
}

/** Deploys the messenger and the courier of version 1. */
export async function withOldContracts(chain: ChainToConnect): Promise<RelayChain> {
  const deploy = async (bytes: string) =>
    (await Contract.deploy({ ...chain, abi: [] }, bytes)).address
  return { ...chain, messenger: await deploy(code.Messenger), courier: await deploy(code.Courier) }
}

export async function connectOldChains(
  one: ChainToConnect,
  other: ChainToConnect,
): Promise<readonly [ConnectedChain, ConnectedChain]> {
  const [a, b] = [await withOldContracts(one), await withOldContracts(other)]
  for (const [here, there] of [
    [a, b],
    [b, a],
  ] as const) {
    const init = { ...here, abi: [CONSTRUCTOR] as readonly AbiItem[] }
    const client = await Contract.deploy(init, code.LightClient, await trustIn(there))
    await messengerOf(here).send('open', client.address, there.messenger)
    await messengerOf(here).send('connect', 0, 0)
  }
  return [
    { ...a, channel: 0 },
    { ...b, channel: 0 },
  ]
}
