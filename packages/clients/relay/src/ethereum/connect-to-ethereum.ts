import { standardSuite } from '@bcos-ts/crypto'
import type { Address } from '@bcos-ts/protocol'
import { encodeCall } from '@bcos-ts/protocol/abi'
import { TRUST_ABI } from '../abi.ts'
import { compiledContract } from '../artifacts.ts'
import {
  asDeployer,
  type ChainToConnect,
  checkConsensus,
  type ConnectedChain,
  prepare,
} from '../connect.ts'
import {
  connectEnd,
  directly,
  openEnd,
  trustArguments,
  trustIn,
  type TrustOptions,
} from '../end-steps.ts'
import { NotVerifiableError } from '../errors.ts'
import { NO_CLIENT } from '../light-client-tip.ts'
import { functionOf } from '../target-port.ts'
import { type EthereumAccess, EthereumNode } from './ethereum-node.ts'
import { type EthereumChain, EthereumPort, NATIONAL_LIMITS } from './ethereum-port.ts'

/**
 * Opens a one-way channel from a 2.x chain to an Ethereum chain. Not even answers return, because no contract verifies
 * the Ethereum chain. Throws `RELAY_NOT_VERIFIABLE` for a source with national cryptography and too many sealers, and
 * `LIGHT_INVALID_TRUST` for a source with Raft.
 */
export async function connectToEthereum(
  source: ChainToConnect,
  target: EthereumAccess & { readonly messenger?: Address | undefined },
  options: TrustOptions = {},
): Promise<readonly [ConnectedChain, EthereumChain & { readonly channel: number }]> {
  const suite = await source.client.suite()
  const { sealerList } = await source.client.getBlockHeaderByNumber(
    await source.client.getBlockNumber(),
  )
  if (suite.name === 'guomi' && sealerList.length > NATIONAL_LIMITS.sealers)
    throw new NotVerifiableError(source.name, target.name)
  await checkConsensus(source)
  const node = new EthereumNode(target)
  const messenger = target.messenger ?? (await node.deploy(await compiledContract('Messenger')))
  const port = new EthereumPort({ ...target, messenger })
  const sender = await prepare(source)
  const client = await node.deploy(await compiledContract('LightClient'), await trustIn(sender))
  const args = trustArguments(options)
  if (args !== undefined) {
    const data = encodeCall(functionOf(TRUST_ABI, 'configure'), args, standardSuite)
    await node.send({ to: client, data })
  }
  // Predict the new channel's number, because Ethereum's receipts contain no return value. If another account opens a
  // channel first, the call of `connect` below fails.
  const [there] = await port.messenger.call('channelCount')
  await node.send(port.messengerCall('open', client, sender.messenger))
  const take = directly(asDeployer(sender))
  const { result: here } = await openEnd(
    sender,
    { client: NO_CLIENT, remote: messenger, relays: [] },
    take,
  )
  await node.send(port.messengerCall('connect', there, here))
  await connectEnd(sender, [here, Number(there)], take)
  return [
    { ...sender, channel: here },
    { ...target, messenger, channel: Number(there) },
  ]
}
